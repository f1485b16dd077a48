package transaction

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/query"
)

// counting counts the commands that queries execute.
type counting struct {
	*bank
	steps int
}

func (c *counting) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	if w := must(query.Decode(q)).Writes; w != nil {
		c.steps += len(w.All())
	}
	return c.bank.Query(ctx, q)
}

// longTransaction has placed holds of 1 USD on the account a, so many that the node keeps them.
func longTransaction(t *testing.T) *counting {
	c := &counting{bank: newBank(t)}
	c.do(`Open "till" kind asset floor none`, `SetQuota "bank" 100000000`,
		`Post ref "old" pending debit "a" 10 USD, credit "b" 10 USD`)
	c.session = New(c, new(Coordinator))
	c.session.Begin(ReadCommitted)
	for i := range 20 {
		c.call(fmt.Sprintf(`Post ref "h%d" pending debit "a" 1 USD, credit "b" 1 USD`, i), false)
	}
	c.steps = 0
	return c
}

func (b *bank) wantRefusal(text, state string) {
	b.t.Helper()
	st := Statement{Write: &juno.Write{Texts: []string{text}}, Mode: Strict}
	_, err := b.session.Write(b.t.Context(), st)
	if e, ok := errors.AsType[*Error](err); !ok || e.State != state {
		b.t.Errorf("%s: %v, want %s", text, err, state)
	}
}

func TestKeptWritesFollowOtherPayments(t *testing.T) {
	c := longTransaction(t)
	const fromTill = `Post debit "till" 1 USD, credit "a" 1 USD`
	c.do(fromTill)
	for i := range 10 {
		c.call(fromTill, false)
		c.call(fmt.Sprintf(`Capture "h%d"`, i), false)
		c.do(fromTill, fmt.Sprintf(`Post ref "o%d" pending debit "a" 3 USD, credit "b" 3 USD`, i))
	}
	// Of 100 + 21 USD, 10 + 20 + 30 are captured or pending.
	c.wantRefusal(`Post debit "a" 61.01 USD, credit "b" 61.01 USD`, "23514")
	c.call(`Post debit "a" 61 USD, credit "b" 61 USD`, false)
	// Only the captures are executed again, since their trials add a precondition to their texts.
	if c.steps > 22+10 {
		t.Errorf("22 statements have executed %d commands", c.steps)
	}
	must(c.session.Commit(t.Context()))
}

func TestKeptWritesAreMadeAgain(t *testing.T) {
	c := longTransaction(t)
	c.call(`Capture "old" amount 1 USD keep`, false)
	c.call(`Void "h0"`, false)
	c.do(`Capture "old" amount 4 USD keep`)
	c.wantRefusal(`Capture "old" amount 6 USD keep`, "23514")

	k := &c.session.buffer.summary.kept
	k.name[0]++ // as after a restart of the node
	k.withTried[0]++
	c.wantRefusal(`Void "h0"`, "55000")

	must(0, c.session.Savepoint("s", 0))
	c.call(`Void "h1"`, false)
	c.call(`Void "h2"`, false)
	must(0, c.session.RollbackTo("s"))
	c.call(`Capture "h1"`, false)
	must(c.session.Commit(t.Context()))
	if paid := c.paid(); paid != "b=4 b=1 b=1" {
		t.Errorf("paid %s", paid)
	}
}

// A tried step that the transaction does not take must leave nothing in the kept writes.
func TestKeptWritesLeaveOutDroppedSteps(t *testing.T) {
	c := longTransaction(t)
	// Of 100 USD, 10 + 20 are pending. The statement fails after its first command has applied.
	const rest = `Post ref "rest" pending debit "a" 70 USD, credit "b" 70 USD`
	must(0, c.session.Savepoint("s", 0))
	st := Statement{Write: &juno.Write{Texts: []string{rest, `Void "none"`}}, Mode: Strict}
	if _, err := c.session.Write(t.Context(), st); err == nil {
		t.Fatal("a missing entry was voided")
	}
	must(0, c.session.RollbackTo("s"))
	c.call(rest, false)
	must(0, c.session.RollbackTo("s"))
	c.call(rest, false)
	c.call(`Capture "rest"`, false)
	c.wantRefusal(`Post debit "a" 0.01 USD, credit "b" 0.01 USD`, "23514")
	must(c.session.Commit(t.Context()))
	if paid := c.paid(); paid != "b=70" {
		t.Errorf("paid %s", paid)
	}
}

func TestQueryOfOtherKeysExecutesNothing(t *testing.T) {
	c := longTransaction(t)
	for reference, steps := range map[string]bool{"old": false, "h3": true} {
		c.steps = 0
		rows, _, err := c.session.ask(t.Context(), must(c.session.Read(t.Context(), juno.Query{
			Text: "SELECT state FROM pending_entries WHERE reference = '" + reference + "'",
		}, Traits{})))
		if len(rows) != 1 || err != nil || steps != (c.steps > 0) {
			t.Errorf("%s: %d rows after %d steps: %v", reference, len(rows), c.steps, err)
		}
	}
}

// overtaken commits a command just before the session's.
type overtaken struct {
	*bank
	by string
}

func (o overtaken) Submit(
	ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode,
) ([]juno.Outcome, error) {
	o.do(o.by)
	return o.bank.Submit(ctx, first, texts, mode)
}

func TestWriteBetweenCheckAndCommit(t *testing.T) {
	const pay = `Post ref "x" debit "a" 1 USD, credit "b" 1 USD`
	for other, conflicts := range map[string]bool{
		pay: true, `(#transfer "c" "d" (% 1 1) "x")`: true,
		`Post ref "y" debit "a" 1 USD, credit "b" 1 USD`: false,
	} {
		b := newBank(t)
		b.session = New(overtaken{b, other}, new(Coordinator))
		b.session.Begin(Serializable)
		must(b.session.Read(t.Context(),
			juno.Query{Text: "SELECT 1 FROM transfers WHERE reference = 'x'"}, Traits{}))
		b.call(pay, false)
		before := b.Ledger.Head().Index
		o, err := b.session.Commit(t.Context())
		e, failed := errors.AsType[*Error](err)
		if conflicts != (failed && e.State == "40001") || !conflicts && o.Index > before+3 {
			t.Errorf("after %s: entry %d follows %d: %v", other, o.Index, before, err)
		}
	}
}

func TestTrialNamesNoHiddenAccount(t *testing.T) {
	b := newBank(t)
	b.do(`Open "payer" floor none`, `Post ref "sale" debit "payer" 1 USD, credit "b" 1 USD`)
	w := query.Writes{Client: "bank", Steps: []query.Step{{Command: `Reverse "sale"`}}}
	ctx := scope.With(t.Context(), must(scope.New([]string{"b"})).For("bank"))
	rows, _, err := b.session.ask(ctx, w.Ask(&query.Report{Keys: true}, 0))
	tried := must(query.ReadTried(must(rows, err)))[0]
	if text := fmt.Sprint(tried.Changes, tried.Keys); len(tried.Changes) != 1 ||
		strings.Contains(text, "payer") {
		t.Errorf("the trial reports %s", text)
	}
}
