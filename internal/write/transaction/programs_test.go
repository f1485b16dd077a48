package transaction

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/node"
)

// bank is a session on a real ledger in which the account a has 100 USD.
type bank struct {
	*node.Ledger
	t       testing.TB
	session *Session
	// delay is how long after its last check a command is executed.
	delay atomic.Int64
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func newBank(t testing.TB) *bank {
	o := datadir.Options{Clients: []string{"bank"}}
	dir := must(datadir.Create(t.TempDir(), o))
	b := &bank{t: t}
	b.Ledger = must(node.Open(dir.Path, node.Options{
		Clock: func() juno.Millis { return wallClock() + juno.Millis(b.delay.Load()) },
	}))
	t.Cleanup(func() { must(0, b.Close()) })
	b.session = New(b, new(Coordinator))
	b.do("CreateCurrency USD 2", `Open "a"`, `Open "b"`, `Open "c" floor none`, `Open "d"`,
		"AdjustAccount a 100 USD")
	b.session.Begin(ReadCommitted)
	return b
}

func (*bank) Client() string { return "bank" }

// CheckKey implements Ledger.
func (*bank) CheckKey(context.Context) error { return nil }

func (*bank) Tables(context.Context) []juno.TableInfo { return nil }

func (b *bank) Head(context.Context) (juno.Head, error) { return b.Ledger.Head(), nil }

func (b *bank) Submit(
	ctx context.Context, _ juno.RequestID, texts []string, mode juno.Mode,
) ([]juno.Outcome, error) {
	return must(b.Ledger.Client("bank")).SubmitEach(ctx, texts, mode, nil)
}

func (b *bank) do(texts ...string) { must(b.Submit(b.t.Context(), 0, texts, juno.Batch)) }

func (b *bank) call(text string, untried bool) string {
	st := Statement{Write: &juno.Write{Texts: []string{text}}, Mode: Strict, Untried: untried}
	return must(b.session.Write(b.t.Context(), st)).Rows[0].Outcome.Result.Value
}

// paid returns the payments as the session sees them.
func (b *bank) paid() string {
	q := must(b.session.Read(b.t.Context(), juno.Query{
		Text: "SELECT group_concat(target || '=' || amount, ' ') FROM transfers " +
			"WHERE source IN ('a', 'c')",
	}, Traits{}))
	rows, _, err := b.session.ask(b.t.Context(), q)
	return must(rows, err)[0][0].Text
}

// commitOrConflict wants the commit to pay what was seen, or to fail with 40001 and pay nothing.
func (b *bank) commitOrConflict(seen string) {
	b.t.Helper()
	_, err := b.session.Commit(b.t.Context())
	if e, ok := errors.AsType[*Error](err); ok && e.State == "40001" {
		seen, err = "", nil
	}
	if paid := b.paid(); err != nil || paid != seen {
		b.t.Errorf("paid %q, want %q: %v", paid, seen, err)
	}
}

func TestProgramIsPinnedAgainstTheClock(t *testing.T) {
	for _, program := range []string{
		`(transfer! "a" "b" "USD" (if (< (now) @%s) 1 2))`,
		`(do (transfer! "a" "b" "USD" 1) (if (< (now) @%s) 0 (do (transfer! "c" "d" "USD" 1) 0)))`,
	} {
		b := newBank(t)
		b.call(fmt.Sprintf(program, wallClock()+3000), false)
		seen := b.paid()
		b.delay.Store(3001)
		b.commitOrConflict(seen)
	}
}

// The table trial, a query and the commit each give a program another hash and index.
func TestProgramIsPinnedAgainstItsEntry(t *testing.T) {
	b := newBank(t)
	hash := b.call("(tx-hash)", false)
	target := b.call(`(let ((to (if (= (tx-hash) `+hash+`) "b" "d")))
		(transfer! "a" to "USD" 1) to)`, false)
	b.commitOrConflict(strings.Trim(target, `"`) + "=1")

	b = newBank(t)
	next := b.Ledger.Head().Index + 1
	b.call(fmt.Sprintf(`(transfer! "a" "b" "USD" (if (= (tx-id) %d) 1 2))`, next), false)
	seen := b.paid()
	b.do(`Open "e"`)
	b.commitOrConflict(seen)
}

func TestUntriedProgramIsPinnedByAQuery(t *testing.T) {
	b := newBank(t)
	b.call(`(transfer! "a" "b" "USD" (balance "a" "USD"))`, true)
	seen := b.paid()
	b.do("AdjustAccount a 900 USD")
	b.commitOrConflict(seen)
}

func TestPinnedProgramsCommitWithTheirValues(t *testing.T) {
	const pay = `(do (transfer! "a" "b" "USD" 1.5) 7)`
	const name = `"x /\"é"`
	for _, c := range []struct{ seen, later, value string }{
		{seen: pay, value: "7"},
		{seen: pay, later: pay, value: "1\t7\n2\t7\n"},
		{seen: `(deposit! "b" (mint! "USD" 1))`},
		{seen: `Group { Open ` + name + `; Post debit "a" 1 USD, credit ` + name + ` 1 USD; ` +
			`Do "(require true \"\")" }`},
	} {
		b := newBank(t)
		b.call(c.seen, true)
		b.paid()
		if c.later != "" {
			b.call(c.later, true)
		}
		if o, err := b.session.Commit(t.Context()); err != nil || o.Result.Value != c.value {
			b.t.Errorf("%+v: value %q, %v", c, o.Result.Value, err)
		}
	}
}

func TestReplayOfAPinnedProgramHasItsValue(t *testing.T) {
	b := newBank(t)
	const post = `Post ref "p" run (do (transfer! "a" "b" "USD" 1) 7)`
	b.call(post, false)
	must(b.session.Commit(t.Context()))
	alone := b.call(post, false)
	b.session.Begin(ReadCommitted)
	if inBlock := b.call(post, false); alone != "7" || inBlock != "7" || b.paid() != "b=1" {
		b.t.Errorf("values %q and %q; paid %s", alone, inBlock, b.paid())
	}
}

func TestUntriedProgramHasTheDigestThatAQueryShowed(t *testing.T) {
	b := newBank(t)
	b.call(`(transfer! "a" "b" "USD" 1)`, true)
	b.paid()
	b.call(`(transfer! "a" "d" "USD" 1)`, true)
	const want = "expect moves"
	o := must(b.session.Commit(t.Context()))
	if text, _, err := b.session.Logged(t.Context(), o.Request); !strings.Contains(text, want) {
		b.t.Errorf("the command is %s: %v", text, err)
	}
}
