package handover

import (
	"context"
	"testing"

	"juno"
	"juno/internal/test/testenv"
	"juno/internal/test/trips"
)

type distantLedger struct {
	Ledger
	link *trips.Link
}

func (l distantLedger) QueryReceipt(
	ctx context.Context, q juno.Query,
) (r *juno.QueryReceipt, err error) {
	l.link.Call(ctx, func(ctx context.Context) { r, err = l.Ledger.QueryReceipt(ctx, q) })
	return r, err
}

func TestRoundTrips(t *testing.T) {
	testenv.Slow(t)
	s := newSample(t, 1)
	got := trips.Count(t, func(t *testing.T, link *trips.Link) {
		written(t, distantLedger{s, link}, Options{Period: year})
	})
	if want := 12; got > want {
		t.Errorf("%d round trips, want at most %d", got, want)
	}
}
