package archive

import (
	"context"
	"errors"
	"slices"
	"strings"

	"juno"
	"juno/internal/storage/archivefile"
	"juno/objects"
)

// Part is one file of an archive, with entries [From, To). The first part may have a state instead
// of the entries that led to it.
type Part struct {
	Name     string
	From, To juno.Index
	State    bool
}

// newPart returns a part in the timeline of the last listing, or in the first if there was none.
func (o *Options) newPart(from, to juno.Index, state bool) Part {
	if t := o.listing.timeline; t != nil {
		return Part(t.NewPart(from, to, state))
	}
	return Part(archivefile.New(o.ID, from, to, state))
}

// Ledgers returns the ledgers that a place has parts of.
func Ledgers(ctx context.Context, at objects.Store) ([]juno.ClusterID, error) {
	return archivefile.Ledgers(ctx, at)
}

// ErrNone is an archive without a first part.
var ErrNone = errors.New("no archive of that ledger here")

// way is a part that others may continue, up to an end.
type way struct {
	part Part
	end  juno.Index
}

// chain returns the parts that continue each other from entry 1 on and lead furthest. Where several
// processes have archived at once there are others. History goes before a state that stands for it.
func chain(all []Part) (chain []Part) {
	best := ways(all)
	for next, ok := best[1]; ok; next, ok = best[next.part.To] {
		chain = append(chain, next.part)
	}
	return chain
}

// ways returns for each entry that parts begin with the one that leads furthest.
func ways(all []Part) map[juno.Index]way {
	all = slices.Clone(all)
	// From the last part to the first, since how far one leads depends on those that continue it.
	slices.SortFunc(all, func(a, b Part) int {
		if a.From != b.From {
			return int(int64(b.From) - int64(a.From))
		}
		return strings.Compare(a.Name, b.Name)
	})
	best := map[juno.Index]way{}
	for _, p := range all {
		end, before := max(p.To, best[p.To].end), best[p.From]
		if before.end == 0 || before.part.State && !p.State ||
			end > before.end && before.part.State == p.State {
			best[p.From] = way{p, end}
		}
	}
	return best
}

// spareOf reports for each part of a chain whether others can be read instead: one that begins
// where it does, or parts that begin elsewhere and lead as far as the chain.
func spareOf(all, chain []Part) []bool {
	all = slices.Clone(all)
	slices.SortFunc(all, func(a, b Part) int { return int(int64(a.From) - int64(b.From)) })
	best, begin, inChain := ways(all), map[juno.Index]int{}, map[string]bool{}
	for i := range chain {
		inChain[chain[i].Name] = true
	}
	reached := map[juno.Index]bool{1: true}
	var others []Part // that lead from entry 1 to the end of the chain, another way
	for _, p := range all {
		begin[p.From]++
		if !reached[p.From] || p.State && !chain[0].State { // history goes before a state
			continue
		}
		reached[p.To] = true
		if !inChain[p.Name] && max(p.To, best[p.To].end) >= chain[len(chain)-1].To {
			others = append(others, p)
		}
	}
	spare, end := make([]bool, len(chain)), juno.Index(0)
	for i, p := range chain {
		for ; len(others) > 0 && others[0].From < p.To; others = others[1:] {
			end = max(end, others[0].To)
		}
		spare[i] = begin[p.From] > 1
		if end > p.From { // rule: archive-spare
			spare[i] = true
		}
	}
	return spare
}
