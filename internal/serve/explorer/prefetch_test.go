package explorer_test

import (
	"context"
	"net/http/httptest"
	"testing"

	"juno"
	"juno/internal/serve/explorer"
	"juno/internal/serve/gateway"
	"juno/internal/test/testenv"
	"juno/internal/test/trips"
)

type distantBooks struct {
	books
	link *trips.Link
}

func (b *distantBooks) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	if b.link == nil {
		return b.books.Query(ctx, q)
	}
	return b.link.Query(ctx, b.books.Query, q)
}

func (*distantBooks) Report(context.Context) (*juno.NodeReport, error) {
	return new(juno.NodeReport), nil
}

func TestRoundTrips(t *testing.T) {
	testenv.Slow(t)
	s := serveEmpty(t, gateway.Options{})
	for _, text := range []string{
		"CreateCurrency USD 2", `Open "cash" kind asset floor none`, `Open "sales" kind income`,
		`Post debit "cash" 1 USD, credit "sales" 1 USD`,
	} {
		s.submit(t, "bank", text)
	}
	far := &distantBooks{books: s.ledger}
	distant, local := explorer.New(far, ""), explorer.New(&distantBooks{books: s.ledger}, "")
	for _, path := range []string{
		"/accounts", "/", "/journal", "/trial-balance", "/balance-sheet", "/statement?account=cash",
	} {
		page := func(e *explorer.Explorer) string {
			w := httptest.NewRecorder()
			if err := e.Serve(w, httptest.NewRequest("GET", path, nil)); err != nil {
				t.Error(err)
			}
			return w.Body.String()
		}
		got, want := "", page(local)
		n := trips.Count(t, func(_ *testing.T, link *trips.Link) {
			far.link = link
			got = page(distant)
		})
		if n > 4 || got != want {
			t.Errorf("%s: %d round trips, want at most 4; the same page: %t", path, n, got == want)
		}
	}
}
