package client_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/client"
	"juno/cluster"
	"juno/datadir"
	"juno/internal/test/testcluster"
	"juno/internal/test/testcluster/servers"
	"juno/internal/test/testenv"
)

// testTimeout bounds these tests; nothing here takes so long unless it is broken.
const testTimeout = 4 * time.Minute

// town is a cluster with the operations that the tests of clients share.
type town struct {
	*servers.Cluster
	t *testing.T
}

// townLedger returns the options of a town's ledger.
func townLedger() datadir.Options {
	return datadir.Options{
		Clients: []string{"bank", "alice"}, Open: true, Admins: []string{"admin"},
	}
}

func newTown(t *testing.T, n int) *town { return &town{servers.Start(t, n, townLedger()), t} }

func (w *town) client(ctx context.Context, name string) *client.Client {
	w.t.Helper()
	c, err := client.Connect(ctx, w.Paths[0], client.Options{Name: name})
	if err != nil {
		w.t.Fatal(err)
	}
	w.t.Cleanup(c.Close)
	return c
}

// pay submits payments and wants all of them executed.
func (w *town) pay(ctx context.Context, c *client.Client, n int, mode juno.Mode) {
	w.t.Helper()
	texts := make([]string, n)
	for i := range texts {
		texts[i] = "transfer(000->001, 1%1)"
	}
	outcomes, err := c.SubmitEach(ctx, texts, mode, nil)
	if err != nil {
		w.t.Fatal(err)
	}
	for i, o := range outcomes {
		if o.Err != nil || o.Result.Status != juno.StatusOK {
			w.t.Fatalf("payment %d: %v, %v", i, o.Err, o.Result)
		}
	}
}

// balance asks a quorum for the balance of an account.
func (w *town) balance(ctx context.Context, c *client.Client, account string) string {
	w.t.Helper()
	rows, err := c.Query(ctx, juno.Query{
		Text: "SELECT balance FROM accounts WHERE name = :account",
		Args: []juno.Arg{juno.Named("account", juno.TextValue(account))},
	}, client.Quorum)
	if err != nil {
		w.t.Fatal(err)
	}
	defer rows.Close()
	row, ok := rows.Next()
	if !ok {
		w.t.Fatalf("no account %s: %v", account, rows.Err())
	}
	return row[0].Text
}

func TestTown(t *testing.T) {
	for _, n := range []int{1, 4} {
		testcluster.Subtest(t, fmt.Sprint(n), func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
			defer cancel()
			w := newTown(t, n)
			c := w.client(ctx, "bank")
			w.pay(ctx, c, 10, juno.Single)
			w.pay(ctx, c, 3000, juno.Batch)
			if got, want := w.balance(ctx, c, "001"), "3010"; got != want {
				t.Errorf("balance of 001: %s, want %s", got, want)
			}
			if n == 1 {
				return
			}
			w.Stop(1) // the first leader
			w.pay(ctx, c, 10, juno.Single)
			w.Start(1)
			w.pay(ctx, c, 10, juno.Batch)
			if got, want := w.balance(ctx, c, "001"), "3030"; got != want {
				t.Errorf("balance of 001: %s, want %s", got, want)
			}
			w.own(ctx, c)
			if all := c.Evidence(); len(all) > 0 {
				t.Errorf("honest nodes are accused: %v", all[0])
			}
		})
	}
}

// own reads, by quorum, what every node has of its own: one answers, and nobody is accused.
func (w *town) own(ctx context.Context, c *client.Client) {
	w.t.Helper()
	for text, want := range map[string]string{
		"SELECT count(*) FROM nodes":                                  "4",
		"SELECT count(DISTINCT node) > 2 FROM proofs":                 "1",
		"SELECT sum(NOT ok) FROM verify_chain()":                      "0",
		"SELECT count(*) FROM nodes JOIN accounts WHERE name = '001'": "4",
	} {
		rows, err := c.Query(ctx, juno.Query{Text: text}, client.Quorum)
		if err != nil {
			w.t.Errorf("%s: %v", text, err)
			continue
		}
		row, ok := rows.Next()
		if !ok || fmt.Sprint(row[0].Integer) != want {
			w.t.Errorf("%s: %v, want %s; %v", text, row, want, rows.Err())
		}
		rows.Next()
		if p := rows.Proof(); !p.Own || len(p.Nodes) != 1 {
			w.t.Errorf("%s: proven by %+v", text, p)
		}
	}
}

// TestNodeKeyIsRotated draws a key in a node's directory while the node runs: it votes with it
// from the membership on that names it.
func TestNodeKeyIsRotated(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testNodeKeyIsRotated)
}

func testNodeKeyIsRotated(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	w := newTown(t, 4)
	c := w.client(ctx, "bank")
	w.pay(ctx, c, 10, juno.Single)
	const i = 2
	dir, err := datadir.Open(w.Paths[i])
	if err != nil {
		t.Fatal(err)
	}
	before, err := dir.NodePublic()
	if err != nil {
		t.Fatal(err)
	}
	next := w.rotate(ctx, c, i, dir)
	w.Stop(1) // now it has to vote
	w.pay(ctx, c, 10, juno.Single)
	w.Stop(i + 1)
	if now, err := dir.NodePublic(); err != nil || now != next || now == before {
		t.Errorf("the directory's key: %s, %v, want %s", now, err, next)
	}
	w.Start(i + 1)
	w.pay(ctx, c, 10, juno.Single)
}

// rotate gives a node a new key, and waits until it votes with it.
func (w *town) rotate(
	ctx context.Context, c *client.Client, i int, dir *datadir.Directory,
) juno.PublicKey {
	w.t.Helper()
	m, _, _ := c.Members().Member(juno.NodeID(i + 1))
	var err error
	if m.Public, err = dir.DrawNodeKey(); err != nil {
		w.t.Fatal(err)
	}
	if again, err := dir.DrawNodeKey(); err != nil || again != m.Public {
		w.t.Errorf("drawn again: %s, %v, want %s", again, err, m.Public)
	}
	w.change(ctx, c, juno.ReplaceMember(m), dir.PossessNext)
	if err := w.Nodes[i].Ledger.Watch(ctx, func(s *cluster.Status) bool {
		return s.Term.Epoch() == 1 && !s.Observing
	}); err != nil {
		w.t.Fatalf("the node does not vote with its new key: %v", err)
	}
	return m.Public
}

// change brings a change of the membership into force.
func (w *town) change(
	ctx context.Context, c *client.Client, do func(*juno.EpochConfig) error,
	possess func(*juno.ConfigChange) error,
) {
	w.t.Helper()
	change, err := w.Nodes[1].Ledger.Draft(do)
	if err != nil {
		w.t.Fatal(err)
	}
	if err := possess(change); err != nil {
		w.t.Fatal(err)
	}
	change.Approve(w.adminKey(), c.Cluster())
	if err := c.Admin(ctx, juno.KindConfig, change.Payload()); err != nil {
		w.t.Fatal(err)
	}
	if err := w.Nodes[1].Ledger.Watch(ctx, func(s *cluster.Status) bool {
		return s.Config.Epoch == change.Next.Epoch
	}); err != nil {
		w.t.Fatal(err)
	}
}

// TestHaltedLedgerRefuses wants a command that comes while the ledger is halted to end at once.
func TestHaltedLedgerRefuses(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testHaltedLedgerRefuses)
}

func testHaltedLedgerRefuses(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	w := newTown(t, 4)
	c := w.client(ctx, "bank")
	w.pay(ctx, c, 10, juno.Single)
	w.mode(ctx, c, &juno.ModeChange{Halted: true, Nonce: 1, Reason: "test"})
	for _, mode := range []juno.Mode{juno.Single, juno.Batch} {
		texts := []string{"transfer(000->001, 1%1)", "transfer(000->001, 1%1)"}
		outcomes, err := c.SubmitEach(ctx, texts, mode, nil)
		if err != nil {
			t.Fatal(err)
		}
		for _, o := range outcomes {
			if !errors.Is(o.Err, juno.ErrRefused) || !errors.Is(o.Err, juno.ErrHalted) {
				t.Errorf("a command while the ledger is halted: %v", o.Err)
			}
		}
	}
	w.mode(ctx, c, &juno.ModeChange{Nonce: 2})
	w.pay(ctx, c, 10, juno.Single)
	if got, want := w.balance(ctx, c, "001"), "20"; got != want {
		t.Errorf("balance of 001: %s, want %s", got, want)
	}
	// Half of the nodes are down. Those that are left obey, and the administrator is told how many.
	w.Stop(3)
	w.Stop(4)
	halt := &juno.ModeChange{Halted: true, Nonce: 3}
	halt.Approve(w.adminKey(), c.Cluster())
	voters, err := 0, error(nil)
	for wait := 3 * time.Second; voters < 2 && ctx.Err() == nil; wait *= 2 {
		within, cancelWait := context.WithTimeout(ctx, wait)
		voters, err = c.ChangeMode(within, halt)
		cancelWait()
	}
	if voters != 2 || !errors.Is(err, juno.ErrUnknown) || !strings.Contains(err.Error(),
		"2 of 4 voters have obeyed") {
		t.Errorf("a halt that half of the nodes hear of: %d voters, %v", voters, err)
	}
}

// mode halts the ledger, or resumes it, and waits until all nodes have heard of it.
func (w *town) mode(ctx context.Context, c *client.Client, change *juno.ModeChange) {
	w.t.Helper()
	change.Approve(w.adminKey(), c.Cluster())
	if err := c.Admin(ctx, juno.KindMode, change.Payload()); err != nil {
		w.t.Fatal(err)
	}
	for _, s := range w.Nodes {
		if err := s.Ledger.Watch(ctx, func(s *cluster.Status) bool {
			return s.Halted == change.Halted
		}); err != nil {
			w.t.Fatal(err)
		}
	}
}

func (w *town) adminKey() juno.PrivateKey {
	w.t.Helper()
	dir, err := datadir.Open(w.Paths[0])
	if err != nil {
		w.t.Fatal(err)
	}
	key, err := dir.AdminKey("admin")
	if err != nil {
		w.t.Fatal(err)
	}
	return key
}

// TestCarry hands in through one client what another one has signed: it is executed once, whatever
// is sent again, and a refusal by a quorum is believed.
func TestCarry(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testCarry)
}

func testCarry(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	w := newTown(t, 4)
	c := w.client(ctx, "bank")
	w.pay(ctx, c, 1, juno.Single)
	dir, err := datadir.Open(w.Paths[0])
	if err != nil {
		t.Fatal(err)
	}
	key, err := dir.ClientKey("alice")
	if err != nil {
		t.Fatal(err)
	}
	signed := func(request juno.RequestID, text string) []byte {
		k := juno.Command{Request: request, Language: juno.DetectLanguage(text), Text: text}
		k.Sign(key, c.Cluster())
		return k.Payload()
	}
	payment := signed(1, "transfer(000->001, 1%1)")
	first, err := c.Carry(ctx, payment)
	if err != nil || first.Result.Status != juno.StatusOK || first.Request != 1 {
		t.Fatalf("carried: %+v, %v", first, err)
	}
	w.Stop(1) // the leader
	again, err := c.Carry(ctx, payment)
	if err != nil || again.Index != first.Index {
		t.Errorf("carried again: %+v, %v, want entry %d", again, err, first.Index)
	}
	_, err = c.Carry(ctx, signed(1, "transfer(000->001, 2%1)"))
	if !errors.Is(err, juno.ErrReused) {
		t.Errorf("another command under the same number: %v", err)
	}
	forged := signed(2, "transfer(000->001, 3%1)")
	forged[len(forged)-1] ^= 1
	if _, err := c.Carry(ctx, forged); !errors.Is(err, juno.ErrRefused) {
		t.Errorf("a forged command: %v", err)
	}
	if next, err := c.Carry(ctx, signed(2, "transfer(000->001, 3%1)")); err != nil ||
		next.Index <= first.Index {
		t.Errorf("the next one: %+v, %v", next, err)
	}
	if got, want := w.balance(ctx, c, "001"), "5"; got != want {
		t.Errorf("balance of 001: %s, want %s", got, want)
	}
	if all := c.Evidence(); len(all) > 0 {
		t.Errorf("honest nodes are accused: %v", all[0])
	}
	w.Stop(2) // no quorum is left
	short, done := context.WithTimeout(ctx, 3*time.Second)
	defer done()
	_, err = c.Carry(short, signed(3, "transfer(000->001, 1%1)"))
	if !errors.Is(err, juno.ErrUnknown) {
		t.Errorf("without a quorum: %v", err)
	}
}
