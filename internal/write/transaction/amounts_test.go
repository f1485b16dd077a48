package transaction

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/query"
	"juno/internal/test/testenv"
)

const amountsSQL = "SELECT name, currency, status, balance, available, pending_credits " +
	"FROM accounts WHERE name IN ('a', 'b', 'd', 'new')"

func (b *bank) read(text string) string {
	q := must(b.session.Read(b.t.Context(), juno.Query{Text: text}, TraitsOf(text)))
	rows, _, err := b.session.ask(b.t.Context(), q)
	var cells []string
	for _, row := range must(rows, err) {
		for _, v := range row {
			cells = append(cells, v.Plain())
		}
	}
	return strings.Join(cells, " ")
}

// withHolds begins a transaction after n holds of a cent on the account a.
func withHolds(t testing.TB, n int, level Isolation) *counting {
	c := &counting{bank: newBank(t)}
	holds := []string{"CreateCurrency EUR 2"}
	for i := range n {
		holds = append(holds,
			fmt.Sprintf(`Post ref "h%d" pending debit "a" 0.01 USD, credit "b" 0.01 USD`, i))
	}
	must(c.Submit(t.Context(), 0, holds, juno.Atomic))
	c.session = New(c, new(Coordinator))
	c.session.Begin(level)
	return c
}

func (c *counting) readAndCapture(n int) {
	for i := range n {
		c.read(amountsSQL)
		c.call(fmt.Sprintf(`Capture "h%d" ref "c%[1]d"`, i), false)
	}
}

// checkAmounts compares a read with one that executes all commands, and returns its steps.
func (c *counting) checkAmounts(after string) int {
	want := c.read(amountsSQL + " AND version >= 0")
	c.steps = 0
	if got := c.read(amountsSQL); got != want {
		c.t.Errorf("after %s:\n got %s\nwant %s", after, got, want)
	}
	return c.steps
}

func TestSumsStandForCommands(t *testing.T) {
	testenv.Slow(t)
	for _, level := range []Isolation{ReadCommitted, RepeatableRead, Serializable} {
		c := withHolds(t, 30, level)
		c.readAndCapture(20)
		for i, text := range []string{
			`Void "h20"`, `Adjust "h21" amount 3 USD`, `Capture "h21" amount 1 USD keep`,
			`Reverse "c0"`, `Post debit "b" 1 USD, credit "d" 1 USD`, `Open "new"`,
			`Post ref "e" pending debit "c" 2 EUR, credit "new" 2 EUR`, `Capture "e"`,
			`(transfer! "a" "new" "USD" 2)`, `Capture "h22" amount 500 USD force`,
		} {
			c.call(text, false)
			if level == ReadCommitted {
				c.do(fmt.Sprintf(`Post ref "o%d" pending debit "c" 1 USD, credit "b" 1 USD`, i))
			}
			if steps := c.checkAmounts(text); steps > 2 {
				t.Errorf("after %s, a read executes %d steps", text, steps)
			}
		}
		must(0, c.session.Savepoint("s", 0))
		for _, text := range []string{`SetAccount "d" status frozen`, `Void "h23"`} {
			c.call(text, false)
			c.checkAmounts(text)
		}
		must(0, c.session.RollbackTo("s"))
		seen := c.read(amountsSQL)
		must(c.session.Commit(t.Context()))
		if got := c.read(amountsSQL); got != seen {
			t.Errorf("committed %s, but read %s", got, seen)
		}
	}
}

func TestSumsFollowAnotherAdjustment(t *testing.T) {
	testenv.Slow(t)
	c := withHolds(t, 21, ReadCommitted)
	c.readAndCapture(20)
	c.call(`Void "h20"`, false)
	c.do(`Adjust "h20" amount 5 USD`)
	c.checkAmounts("another's Adjust")
}

func TestSumsNameNoHiddenAccount(t *testing.T) {
	b := newBank(t)
	b.do(`Post ref "sale" debit "c" 1 USD, credit "b" 1 USD`)
	w := query.Writes{Client: "bank", Steps: []query.Step{{Command: `Reverse "sale"`}}}
	ctx := scope.With(t.Context(), must(scope.New([]string{"b"})).For("bank"))
	rows, _, err := b.session.ask(ctx, w.Ask(&query.Report{Keys: true, Sums: true}, 0))
	sums := must(query.ReadTried(must(rows, err)))[0].Sums
	if len(sums) != 1 || sums[0].Account != "b" {
		t.Errorf("the trial reports %v", sums)
	}
}

// BenchmarkReadsBetweenCaptures divides the time of 800 by that of 200. The goal is at most 5.
func BenchmarkReadsBetweenCaptures(b *testing.B) {
	var took [2]time.Duration
	for b.Loop() {
		for i, n := range []int{200, 800} {
			c, start := withHolds(b, n, ReadCommitted), time.Now()
			c.readAndCapture(n)
			must(c.session.Commit(b.Context()))
			took[i] += time.Since(start)
		}
	}
	b.ReportMetric(took[1].Seconds()/took[0].Seconds(), "800/200")
}
