package explorer_test

import (
	"context"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/access/scope"
	"juno/internal/node"
	"juno/internal/serve/gateway"
	"juno/internal/test/oldrules"
)

// books is a ledger in this process, as a gateway wants it.
type books struct {
	*node.Ledger
	asked func(juno.Query) // is told of every statement, if it is not nil
}

func (b books) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	if b.asked != nil {
		b.asked(q)
	}
	return b.Ledger.Query(ctx, q)
}

// Guards admits limited tokens: the ledger confines each query to the scope of its context.
func (books) Guards(scope.Scope) {}

func (b books) Genesis() *juno.Genesis { return b.Directory().Genesis }

func (b books) ClientOf(_ context.Context, key juno.KeyID) (string, error) {
	name, _ := b.Ledger.ClientOf(key)
	return name, nil
}

func (b books) NextRequest(_ context.Context, key juno.KeyID) (juno.RequestID, error) {
	_, next := b.Ledger.ClientOf(key)
	return next, nil
}

func (books) ConfirmsByDefault() bool                              { return false }
func (books) Confirm(ctx context.Context) (context.Context, error) { return ctx, nil }
func (books) Stale(context.Context) string                         { return "" }
func (books) Writers() string                                      { return "" }

func (b books) Carry(ctx context.Context, payload []byte) (juno.Outcome, error) {
	return b.SubmitSigned(ctx, juno.EntryCommand, payload)
}

func (b books) Receipt(ctx context.Context, index juno.Index) ([]byte, error) {
	r, err := b.Ledger.Receipt(ctx, index)
	if err != nil {
		return nil, err
	}
	return juno.FormatReceipt(r)
}

// Names that a page has to survive. Nobody can type the second one, but anybody can sign it.
const (
	scriptName = `<script>alert(1)</script>`
	turnedName = "a\u202egpj.exe" // what follows the control is shown from right to left
	pathName   = "../a?b&c=d#e/"
	longName   = "an-account-with-a-name-that-is-longer-than-any-column-of-any-table-is-wide"
)

// scene is what happened in the ledger of the tests.
var scene = []struct{ client, text string }{
	{"bank", "CreateCurrency USD 2"},
	{"bank", "CreateCurrency EUR 2"},
	{"alice", "CreateAccount alice"},
	{"bob", "CreateAccount bob"},
	{"bob", "CreateAccount shop"},
	{"bank", "AdjustAccount alice 1250 USD"},
	{"bank", "AdjustAccount alice 80 EUR"},
	{"bank", "AdjustAccount bob 300.50 EUR"},
	{"bank", "AdjustAccount shop 1%3"},
	{"alice", "Rent for March##CODEtransfer(alice->bob, 412.50 USD)"},
	{"alice", "transfer(alice->shop, 23.95 USD)"},
	{"bob", "transfer(bob->alice, 5 EUR)"},
	{"alice", "transfer(alice->bob, 99999 USD)"}, // refused
	{"alice", `CreateAccount "` + scriptName + `"`},
	{"alice", `CreateAccount "` + turnedName + `"`},
	{"alice", `CreateAccount "` + pathName + `"`},
	{"alice", "CreateAccount " + longName},
	{"alice", `transfer(alice->"` + scriptName + `", 12.30 USD)`},
	{"alice", `transfer(alice->"` + turnedName + `", 0.05 USD)`},
	{"alice", "transfer(alice->" + longName + ", 1 USD)"},
	{"bob", "transfer(bob->shop, 19.99 USD)"},
	{"bob", "transfer(bob->shop, 7.20 USD)"},
	{"bank", `(module tip (guard-ref "ops")
  (doc "A tenth on top.")
  (defpub tip ((amt Rat)) Rat (/ amt 10)))`},
	{"bank", `(module tip (guard-ref "ops")
  (doc "A fifth on top.")
  (defpub tip ((amt Rat)) Rat (/ amt 5)))`},
}

// site is a gateway over a ledger.
type site struct {
	*httptest.Server
	ledger books
	sent   juno.RequestID
	clock  atomic.Int64 // of the node, in milliseconds
}

// begin is when the ledgers of these tests begin.
const begin = juno.Millis(1_767_603_600_000) // 2026-01-05 09:00

func (s *site) pass(d time.Duration) { s.clock.Add(d.Milliseconds()) }

// submit signs a command for a client, and hands it to the ledger.
func (s *site) submit(t testing.TB, client, text string) {
	t.Helper()
	key, err := s.ledger.Directory().ClientKey(client)
	if err != nil {
		t.Fatal(err)
	}
	s.sent++
	c := juno.Command{Request: s.sent, Language: juno.CommandLanguage(text), Text: text}
	c.Sign(key, s.ledger.Genesis().ID())
	outcome, err := s.ledger.Carry(t.Context(), c.Payload())
	if err != nil || outcome.Err != nil {
		t.Fatalf("%s: %v, %v", text, err, outcome.Err)
	}
}

// serve serves a ledger with the scene. A command comes every seven hours. Its rules are those
// that accept turnedName: ledgers that began with them keep such names.
func serve(t testing.TB, o gateway.Options) *site {
	t.Helper()
	s := serveRules(t, o, juno.ContractsVersion)
	for _, step := range scene {
		s.submit(t, step.client, step.text)
		s.pass(7 * time.Hour)
	}
	return s
}

func serveEmpty(t testing.TB, o gateway.Options) *site {
	t.Helper()
	return serveRules(t, o, juno.RulesVersion())
}

func serveRules(t testing.TB, o gateway.Options, rules uint8) *site {
	t.Helper()
	return serveClients(t, o, rules, "bank", "alice", "bob")
}

func serveClients(t testing.TB, o gateway.Options, rules uint8, clients ...string) *site {
	t.Helper()
	s := &site{}
	s.clock.Store(int64(begin))
	path := t.TempDir()
	_, err := oldrules.Create(path, datadir.Options{Clients: clients, Created: begin}, rules)
	if err != nil {
		t.Fatal(err)
	}
	s.serve(t, path, o)
	return s
}

// serve opens the ledger in a directory, and starts its gateway.
func (s *site) serve(t testing.TB, path string, o gateway.Options) {
	t.Helper()
	ledger, err := node.Open(path, node.Options{
		Clock: func() juno.Millis { return juno.Millis(s.clock.Load()) },
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := ledger.Close(); err != nil {
			t.Error(err)
		}
	})
	s.ledger = books{Ledger: ledger}
	o.QueryReceipt = ledger.QueryReceipt
	s.Server = httptest.NewServer(gateway.New(s.ledger, o))
	t.Cleanup(s.Close)
}
