package client_test

import (
	"context"
	"errors"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/access/scope"
	"juno/internal/test/testcluster"
	"juno/internal/test/testcluster/servers"
	"juno/internal/test/testenv"
	"juno/verify"
)

// namesOf returns the accounts that a client reads.
func namesOf(ctx context.Context, t *testing.T, c *client.Client, how client.Consistency) string {
	t.Helper()
	rows, err := c.Query(ctx, juno.Query{Text: "SELECT DISTINCT name FROM accounts"}, how)
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	var names []string
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		names = append(names, row[0].Text)
	}
	if err := rows.Err(); err != nil {
		t.Fatal(err)
	}
	return strings.Join(names, " ")
}

func applied(ctx context.Context, t *testing.T, c *client.Client, text string) juno.Outcome {
	t.Helper()
	outcomes, err := c.SubmitEach(ctx, []string{text}, juno.Single, nil)
	if err != nil || outcomes[0].Err != nil || outcomes[0].Result.Status != juno.StatusOK {
		t.Fatalf("%s: %+v, %v", text, outcomes, err)
	}
	return outcomes[0]
}

func wantForbidden[T any](t *testing.T, what string) func(T, error) {
	return func(_ T, err error) {
		t.Helper()
		if !errors.Is(err, scope.ErrForbidden) {
			t.Errorf("%s: %v, want it forbidden", what, err)
		}
	}
}

func TestLimitedClientOfFourNodes(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testLimitedClientOfFourNodes)
}

func testLimitedClientOfFourNodes(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	home := filepath.Join(t.TempDir(), "home")
	w := servers.Start(t, 4, datadir.Options{Clients: []string{"bank", "bob"}, Home: home})
	connect := func(name string) *client.Client {
		c, err := client.Connect(ctx, home, client.Options{Name: name})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(c.Close)
		return c
	}
	bank, bob := connect("bank"), connect("bob")
	theirs := applied(ctx, t, bank, `Group { Open "ann" floor none; Open "bob" owner "bob"; `+
		`Open "bob:x" owner "bob"; Post debit "ann" 9 XXX, credit "bob" 9 XXX }`).Index
	if got := namesOf(ctx, t, bob, client.Quorum); got != "ann bob bob:x sys:issuance" {
		t.Errorf("before the limit: %s", got)
	}
	limited := applied(ctx, t, bank, `SetScope "bob" "bob"`).Index
	for _, s := range w.Nodes {
		if err := s.Ledger.AwaitExecuted(ctx, limited); err != nil {
			t.Fatal(err)
		}
	}
	for _, how := range []client.Consistency{client.Quorum, client.Ordered, client.Local} {
		if got := namesOf(ctx, t, bob, how); got != "bob bob:x" {
			t.Errorf("%s, in the session from before: %s", how, got)
		}
	}
	own := applied(ctx, t, bob, "transfer(bob->ann, 2%1)").Index
	checkLimitedRequests(ctx, t, bob, own, theirs)
	checkLimitedReceipts(ctx, t, bank, bob, theirs)
	checkLimitedLookup(ctx, t, bank, bob)

	keys, err := client.OpenKeys(home, client.Options{Name: "bob"})
	if err != nil {
		t.Fatal(err)
	}
	if o, err := keys.Register(ctx, "eve", juno.RoleClient); err == nil && o.Err == nil {
		t.Errorf("a limited client has registered another name: %+v", o)
	}
	o, err := keys.Rotate(ctx)
	if err := errors.Join(err, o.Err, keys.Close()); err != nil {
		t.Fatal(err)
	}
	bob = connect("bob")
	if got := namesOf(ctx, t, bob, client.Quorum); got != "bob bob:x" {
		t.Errorf("with a new key: %s", got)
	}
	if _, err := bob.Receipt(ctx, own); err != nil || len(bob.Evidence()) > 0 {
		t.Errorf("a receipt of its old key: %v; evidence: %v", err, bob.Evidence())
	}
}

func checkLimitedRequests(
	ctx context.Context, t *testing.T, bob *client.Client, own, theirs juno.Index,
) {
	if names, err := bob.Accounts(ctx, "", 9); err != nil || len(names) != 2 {
		t.Errorf("completion: %q, %v", names, err)
	}
	if _, err := bob.Receipt(ctx, own); err != nil {
		t.Errorf("its own receipt: %v", err)
	}
	wantForbidden[[]byte](t, "another's receipt")(bob.Receipt(ctx, theirs))
	wantForbidden[[]juno.SnapshotInfo](t, "snapshots")(bob.Snapshots(ctx))
	wantForbidden[*client.Rows](t, "verification")(
		bob.Query(ctx, juno.Query{Text: "SELECT * FROM verify_all()"}, client.Quorum))
	for _, s := range bob.Status(ctx) {
		if r := s.Report; s.Err != nil || r.Executed == 0 || r.State != (juno.Hash{}) ||
			!slices.ContainsFunc(r.Peers, func(p juno.PeerReport) bool { return p.Connected }) {
			t.Errorf("status: %+v, %v", r, s.Err)
		}
	}
	// The current scope holds for the past, and the answer cannot be made a receipt.
	rows, err := bob.Query(ctx, juno.Query{Text: "SELECT count(*) FROM accounts", At: theirs},
		client.Quorum)
	if err != nil {
		t.Fatal(err)
	}
	if row, _ := rows.Next(); row[0].Integer != 2 || rows.Head().Hash != (juno.Hash{}) {
		t.Errorf("at entry %d: %v, with the head %v", theirs, row, rows.Head())
	}
}

func checkLimitedReceipts(
	ctx context.Context, t *testing.T, bank, bob *client.Client, theirs juno.Index,
) {
	narrow, _ := scope.New([]string{"bob:x", "ann"})
	token, q := scope.With(ctx, narrow), juno.Query{Text: "SELECT count(*) FROM accounts"}
	for _, c := range []struct {
		ctx   context.Context
		by    *client.Client
		scope string
		count int64
	}{
		{ctx, bank, "", 4},
		{ctx, bob, `"bob" as "bob"`, 2},
		{token, bank, `"ann" "bob:x"`, 2},
		{token, bob, `"bob:x"`, 1},
	} {
		r, err := c.by.QueryReceipt(c.ctx, q)
		if err != nil || r.Settings["scope"] != c.scope || r.Rows[0][0].Integer != c.count {
			t.Fatalf("receipt in the scope %s: %+v, %v", c.scope, r, err)
		}
		if _, err := verify.QueryReceipt(r, bob.Cluster()); err != nil {
			t.Error(err)
		}
		delete(r.Settings, "scope")
		if _, err := verify.QueryReceipt(r, bob.Cluster()); (err == nil) != (c.scope == "") {
			t.Errorf("without the scope %s: %v", c.scope, err)
		}
	}
	q.At = theirs
	wantForbidden[*juno.QueryReceipt](t, "another's header")(bob.QueryReceipt(ctx, q))
	wantForbidden[[]byte](t, "a receipt for a token")(bank.Receipt(token, theirs))
	wantForbidden[[]juno.Outcome](t, "a result for a token")(bank.Ask(token, 1))

	// Whoever sends a command again is sent its result.
	text, err := bank.Receipt(ctx, theirs)
	if err != nil {
		t.Fatal(err)
	}
	r, _ := juno.ParseReceipt(text)
	o, err := bob.Carry(ctx, r.Entry.Payload)
	if !errors.Is(errors.Join(err, o.Err), juno.ErrRefused) {
		t.Errorf("the command of another client: %+v, %v", o, err)
	}
}

// checkLimitedLookup requires a payee to find the same with a limited key as with a limited token.
func checkLimitedLookup(ctx context.Context, t *testing.T, bank, bob *client.Client) {
	last := applied(ctx, t, bank, `Group { Open "cem"; `+
		`Post ref "paid" debit "ann" 1 XXX, credit "bob" 1 XXX; `+
		`Post ref "held" pending debit "ann" 1 XXX, credit "bob" 1 XXX; `+
		`Post ref "hidden" debit "ann" 1 XXX, credit "cem" 1 XXX }`).Index
	if err := bob.AwaitExecuted(ctx, last); err != nil {
		t.Fatal(err)
	}
	accounts, _ := scope.New([]string{"bob"})
	for reference, want := range map[string]struct {
		entries int
		err     error
	}{"paid": {1, nil}, "held": {0, juno.ErrPending}, "hidden": {}, "unused": {}} {
		byKey, err := bob.LookupAll(ctx, reference)
		if len(byKey) != want.entries || !errors.Is(err, want.err) {
			t.Errorf("%s with a key: %+v, %v, want %+v", reference, byKey, err, want)
		}
		byToken, err := bank.LookupAll(scope.With(ctx, accounts), reference)
		if !reflect.DeepEqual(byToken, byKey) || !errors.Is(err, want.err) {
			t.Errorf("%s with a token: %+v, %v, want %+v", reference, byToken, err, byKey)
		}
	}
}
