package client_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/client/api"
)

// No zero value lets a call pay, reserve or show more, and each error names a remedy that works.
func TestUnsetValuesWidenNoCall(t *testing.T) {
	eachServiceClient(t, func(t *testing.T, c api.Methods, alice juno.PrivateKey) {
		ctx, succeeds := t.Context(), wantRefusal(t, "")
		names := func(remedy string) func(any, error) {
			return func(_ any, err error) {
				t.Helper()
				if err == nil || !strings.Contains(err.Error(), remedy) {
					t.Errorf("error %v, want one that names %s", err, remedy)
				}
			}
		}
		shopHas := func(want string) {
			t.Helper()
			funds, err := c.Balance(ctx, "shop", "USD")
			if got := funds.Balance.String(); err != nil || got != want {
				t.Fatalf("shop has %s, want %s: %v", got, want, err)
			}
		}
		unnamed := juno.JournalEntry{Postings: purchase("").Postings}
		one := juno.Amendment{Amount: juno.NewAmount(1), Currency: "USD"}
		kept := one
		kept.Keep = true
		succeeds(c.Post(ctx, purchase("sale")))
		for _, name := range []string{"auth", "second"} {
			succeeds(c.PostPending(ctx, purchase(name), juno.Hold{For: time.Hour}))
		}

		names("NoReference")(c.Post(ctx, unnamed))
		names("NoReference")(c.PostAll(ctx, []juno.JournalEntry{purchase("named"), unnamed}))
		names("NoReference")(c.Apply(ctx, api.Post(unnamed)))
		names("NoReference")(c.Refund(ctx, "sale", one))
		names("NoReference")(c.Apply(ctx, api.Refund("sale", one), alice))
		names("NoReference")(c.CapturePart(ctx, "auth", kept))
		names("NoReference")(c.CaptureAll(ctx, "auth", juno.Amendment{Force: true}))
		names("CaptureAll")(c.CapturePart(ctx, "auth", juno.Amendment{}))
		names("NoDeadline")(c.PostPending(ctx, purchase("open"), juno.Hold{}))
		names("NoDeadline")(c.Apply(ctx, api.PostPending(purchase("open"), juno.Hold{})))
		names("leave out Expect")(c.Apply(ctx, api.Post(purchase("checked")).Expect()))
		names("AllBalances")(c.Balances(ctx, juno.BalanceQuery{}))
		names("use Balances")(c.AllBalances(ctx, juno.BalanceQuery{Account: "shop"}))
		names("LookupAll")(c.Lookup(ctx, "sale", ""))
		names("LookupAllPending")(c.LookupPending(ctx, "auth", ""))
		shopHas("10")

		// These writes name the wider behavior, or cannot pay twice.
		succeeds(c.Post(ctx, juno.JournalEntry{NoReference: true, Postings: unnamed.Postings}))
		succeeds(c.Post(ctx, juno.JournalEntry{ID: "p-1", Postings: unnamed.Postings}))
		succeeds(c.Apply(ctx, api.Post(purchase("checked")).Expect([]api.Condition{}...)))
		kept.NoReference = true
		succeeds(c.CapturePart(ctx, "auth", kept))
		succeeds(c.CaptureAll(ctx, "auth", juno.Amendment{}))
		succeeds(c.CapturePart(ctx, "second", one))
		succeeds(c.Apply(ctx, api.RefundAll("sale", juno.Amendment{}), alice))
		succeeds(c.PostPending(ctx, purchase("open"), juno.Hold{NoDeadline: true}))
		shopHas("41")

		all, errAll := c.AllBalances(ctx, juno.BalanceQuery{})
		own, errOwn := c.Balances(ctx, juno.BalanceQuery{Account: "shop"})
		posted, errPosted := c.LookupAll(ctx, "sale")
		pending, errPending := c.LookupAllPending(ctx, "open")
		if err := errors.Join(errAll, errOwn, errPosted, errPending); err != nil ||
			len(all.Balances) != 2 || len(own.Balances) != 1 || len(posted) != 1 ||
			len(pending) != 1 || pending[0].ExpiresAt != 0 {
			t.Errorf("got %+v, %+v, %+v, %+v, %v", all, own, posted, pending, err)
		}
	})
}
