package archivefile

import (
	"context"
	"math/rand/v2"
	"slices"
	"testing"

	"juno"
	"juno/internal/archive/objects"
)

// named is a store that has only the names of some parts.
type named struct {
	objects.Store
	names []string
}

func (n named) List(context.Context) ([]string, error) { return n.names, nil }

// The model is the list of all parts. A listing around an entry must show a part with that entry
// whenever the model has one, however long before the entry that part begins.
func TestListAroundAgreesWithTheModel(t *testing.T) {
	const entries = 200
	for seed := range uint64(60) {
		random := rand.New(rand.NewPCG(seed, 3))
		var model []Part
		for from := juno.Index(1); from <= entries; {
			to := from + 1 + juno.Index(random.IntN(9))
			if random.IntN(4) > 0 {
				model = append(model, New(ledger, from, to, false))
			}
			if random.IntN(20) == 0 {
				model = append(model, New(ledger, from, to+juno.Index(random.IntN(entries)), false))
			}
			from = to
		}
		var at named
		for _, p := range model {
			at.names = append(at.names, p.Name)
		}
		slices.Sort(at.names)
		for range 20 {
			index := juno.Index(1 + random.IntN(2*entries))
			holds := func(p Part) bool { return p.From <= index && index < p.To }
			l, err := ListAround(t.Context(), at, ledger, index)
			got, want := slices.ContainsFunc(l.Parts, holds), slices.ContainsFunc(model, holds)
			if err != nil || got != want {
				t.Fatalf("seed %d: entry %d listed: %v, %v; want %v", seed, index, got, err, want)
			}
		}
	}
}
