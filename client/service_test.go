package client_test

import (
	"errors"
	"fmt"
	"iter"
	"slices"
	"testing"

	"juno"
	"juno/client"
	"juno/client/api"
	"juno/datadir"
	"juno/internal/test/testcluster"
	"juno/internal/test/testcluster/servers"
	"juno/internal/test/testenv"
)

// eachServiceClient runs a test with the client of a cluster, and with an embedded one. It is bank,
// which owns the account card. alice owns the account shop.
func eachServiceClient(t *testing.T, test func(*testing.T, api.Methods, juno.PrivateKey)) {
	for _, kind := range []string{"cluster", "embedded"} {
		testcluster.Subtest(t, kind, func(t *testing.T) {
			names := datadir.Options{Clients: []string{"bank", "alice"}}
			w := &town{servers.Start(t, 1, names), t}
			var c api.Methods = w.client(t.Context(), "bank")
			wantRefusal(t, "")(c.ApplyAll(t.Context(), []api.Command{
				api.Text("CreateCurrency USD 2"),
				api.OpenAccount("card", juno.AccountSettings{}, "USD"),
				api.SetAccount("card", juno.AccountSettings{Floor: juno.AccountLimit{None: true}}),
				api.Call("Open ? owner 'alice'", juno.TextValue("shop")),
			}))
			alice, err := w.Nodes[0].Ledger.Directory().ClientKey("alice")
			if err == nil && kind == "embedded" {
				c, err = w.Nodes[0].Ledger.Client("bank")
			}
			if err != nil {
				t.Fatal(err)
			}
			test(t, c, alice)
		})
	}
}

// wantRefusal returns a function that wants an error with a code, or none for the empty code.
func wantRefusal(t *testing.T, code juno.Code) func(any, error) {
	return func(_ any, err error) {
		t.Helper()
		refusal, refused := errors.AsType[*juno.RefusalError](err)
		if code == "" && err != nil || code != "" && (!refused || refusal.Code != code) {
			t.Fatalf("error %v, want the code %q", err, code)
		}
	}
}

func purchase(reference string) juno.JournalEntry {
	return juno.JournalEntry{Reference: reference, NoReference: true, Postings: []juno.Posting{
		{Account: "card", Side: juno.Debit, Amount: juno.NewAmount(10), Currency: "USD"},
		{Account: "shop", Side: juno.Credit, Amount: juno.NewAmount(10), Currency: "USD"},
	}}
}

func TestServiceWrites(t *testing.T) {
	eachServiceClient(t, func(t *testing.T, c api.Methods, alice juno.PrivateKey) {
		ctx, succeeds, invalid := t.Context(), wantRefusal(t, ""), wantRefusal(t, juno.CodeSyntax)
		four := juno.Amendment{Amount: juno.NewAmount(4), Currency: "USD", NoReference: true}
		refund := api.Refund("sale", four)
		mixed := []api.Command{
			api.Post(purchase("sale")), refund,
			api.PostPending(purchase("auth"), juno.Hold{NoDeadline: true}),
		}
		wantRefusal(t, juno.CodeAuth)(c.ApplyAll(ctx, mixed))
		invalid(c.ApplyEach(ctx, append(mixed, api.Command{})))
		each, err := c.ApplyEach(ctx, mixed)
		if err != nil || each[0].Replayed || each[1].Result.Code != juno.CodeAuth {
			t.Fatalf("ApplyEach: %+v, %v", each, err)
		}
		invalid(c.CapturePart(ctx, "auth", juno.Amendment{Postings: nil}))
		invalid(c.Apply(ctx, api.CaptureAll("auth", four)))
		succeeds(c.CapturePart(ctx, "auth", four))

		wantRefusal(t, juno.CodeAuth)(c.DryRun(ctx, refund))
		trial, err := c.DryRun(ctx, refund, alice)
		change := api.Change{Item: "bal/shop/USD", Before: "14.0", After: "10.0"}
		if err != nil || !slices.Contains(trial.Changes, change) {
			t.Errorf("DryRun: %+v, %v", trial, err)
		}
		trial, err = c.DryRun(ctx, api.Text(`Group { Do "(+ 1 1)"; Do "(+ 1 2)" }`))
		if err != nil || trial.Value != "1\t2\n2\t3" {
			t.Errorf("DryRun of a value with two lines: %+v, %v", trial, err)
		}
		succeeds(c.Apply(ctx, api.RefundAll("sale", juno.Amendment{Reference: "back"}), alice))
		succeeds(c.RefundAll(ctx, "back", juno.Amendment{}))
		succeeds(c.Apply(ctx, refund, alice))
		funds, err := c.Balance(ctx, "shop", "USD")
		if err != nil || funds.Available.String() != "10" {
			t.Errorf("Balance: %+v, %v", funds, err)
		}
		deposit := api.Text(`AdjustAccount shop 1 USD`).Expect(
			api.Version("shop", "USD", funds.Version))
		o, err := c.Apply(ctx, deposit)
		succeeds(o, err)
		wantRefusal(t, juno.CodeConflict)(c.Apply(ctx, deposit))
		left, err := c.BalancesAfter(ctx, o.Index)
		if err != nil || len(left) == 0 || left[0].Account != "shop" ||
			left[0].Balance.String() != "11" || left[0].Version != funds.Version+1 {
			t.Errorf("BalancesAfter: %+v, %v", left, err)
		}
		succeeds(c.Balance(ctx, "shop", "XXX"))
		wantRefusal(t, juno.CodeAccount)(c.Balance(ctx, "typo", "USD"))
		wantRefusal(t, juno.CodeCurrency)(c.Balance(ctx, "shop", "usd"))
	})
}

// A caller that reads only the error must learn of a refusal, and must never conclude from it that
// nothing was applied when something was.
func TestSubmitReturnsRefusals(t *testing.T) {
	eachServiceClient(t, func(t *testing.T, c api.Methods, _ juno.PrivateKey) {
		const good, bad = "transfer(card->shop, 1 USD)", "transfer(card->nobody, 1 USD)"
		ctx := t.Context()
		for _, call := range []struct {
			texts  []string
			mode   juno.Mode
			code   juno.Code
			inPart bool
		}{
			{[]string{good}, juno.Single, "", false},
			{[]string{good, good}, juno.Batch, "", false},
			{[]string{bad}, juno.Single, juno.CodeAccount, false},
			{[]string{bad, bad}, juno.Batch, juno.CodeAccount, false},
			{[]string{good, bad}, juno.Atomic, juno.CodeAccount, false},
			{[]string{good, bad}, juno.Single, juno.CodeAccount, true},
			{[]string{bad, good}, juno.Batch, juno.CodeAccount, true},
		} {
			outcomes, err := c.Submit(ctx, call.texts, call.mode, nil)
			wantRefusal(t, call.code)(outcomes, err)
			if len(outcomes) != len(call.texts) || errors.Is(err, juno.ErrUnknown) != call.inPart {
				t.Errorf("%+v: %+v, %v", call, outcomes, err)
			}
		}
		const number = 1 << 40
		for range 2 {
			wantRefusal(t, juno.CodeAccount)(c.SubmitAt(ctx, number, []string{bad},
				juno.Single, nil))
		}
		_, err := c.SubmitAt(ctx, number, []string{good}, juno.Single, nil)
		if !errors.Is(err, juno.ErrReused) {
			t.Errorf("another command under a used number: %v", err)
		}
		funds, err := c.Balance(ctx, "shop", "USD")
		if err != nil || funds.Balance.String() != "5" {
			t.Errorf("Balance: %+v, %v", funds, err)
		}
	})
}

func collected[T any](items iter.Seq2[T, error]) (all []T, err error) {
	for item, failed := range items {
		all, err = append(all, item), failed
	}
	return all, err
}

func TestServiceLists(t *testing.T) {
	testenv.Slow(t)
	eachServiceClient(t, func(t *testing.T, c api.Methods, _ juno.PrivateKey) {
		const count = 1001 // more than a page
		ctx, succeeds := t.Context(), wantRefusal(t, "")
		var all []api.Command
		for i := range count {
			all = append(all, api.Post(purchase("")),
				api.PostPending(purchase(fmt.Sprint(i)), juno.Hold{NoDeadline: true}))
		}
		succeeds(c.ApplyAll(ctx, all))
		holds := 0
		for hold, err := range c.OpenHolds(ctx, "card") {
			if err != nil || hold.Reference != fmt.Sprint(holds) || hold.Side != juno.Debit {
				t.Fatalf("hold %d: %+v, %v", holds, hold, err)
			}
			if holds == 0 { // the second page must not see this
				succeeds(c.Apply(ctx, api.Void(fmt.Sprint(count-1), juno.Amendment{})))
			}
			holds++
		}
		postings, err := collected(c.Postings(ctx, "shop", 0))
		if err != nil || holds != count || len(postings) != count {
			t.Fatalf("%d holds, %d postings, %v", holds, len(postings), err)
		}
		last, err := collected(c.Postings(ctx, "shop", postings[count-1].Index))
		if err != nil || len(last) != 1 || last[0].BalanceAfter.String() != "10010" {
			t.Errorf("the last posting: %+v, %v", last, err)
		}
		wantRefusal(t, juno.CodeAccount)(collected(c.OpenHolds(ctx, "typo")))
	})
}

func TestNamedRows(t *testing.T) { testcluster.Run(t, testNamedRows) }

func testNamedRows(t *testing.T) {
	c := newTown(t, 1).client(t.Context(), "bank")
	for text, valid := range map[string]bool{
		"SELECT 1 AS a, 2 AS b": true, "SELECT 1 AS b, 2 AS b": false, "SELECT b": false,
	} {
		q := juno.Query{Text: text}
		rows, err := collected(api.NamedRows(c.Query(t.Context(), q, client.Quorum)))
		if (err == nil) != valid || valid && rows[0]["b"].Integer != 2 {
			t.Errorf("%s: %v, %v", text, rows, err)
		}
	}
}
