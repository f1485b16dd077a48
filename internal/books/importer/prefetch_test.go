package importer

import (
	"context"
	"testing"

	"juno"
	"juno/internal/test/trips"
)

type distantLedger struct {
	Ledger
	link *trips.Link
}

func (l distantLedger) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	return l.link.Query(ctx, l.Ledger.Query, q)
}

func TestRoundTrips(t *testing.T) {
	b := newBench(t)
	file, o := b.read("Date,Description,Amount\n1999-03-01,Order,1.25\n",
		"account assets:bank; currency USD; create true")
	defer file.Close()
	got := trips.Count(t, func(t *testing.T, link *trips.Link) {
		_, err := Check(t.Context(), distantLedger{signed{b, o.As}, link}, file, o.As, o, nil)
		if err != nil {
			t.Error(err)
		}
	})
	if want := 6; got > want {
		t.Errorf("%d round trips, want at most %d", got, want)
	}
}
