package importer

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/test/testenv"
)

// payroll returns a payment list in which firm pays 1 USD in each of n rows.
func payroll(n int, memo string) string {
	var text strings.Builder
	text.WriteString("date,source,target,amount,reference,memo\n")
	for i := range n {
		fmt.Fprintf(&text, "2025-03-02,firm,staff,1.00,pay-%d,%s\n", i, memo)
	}
	return text.String()
}

// newFirm returns a ledger in which firm has an amount, and other commands come before the n-th
// batch of an import.
func newFirm(t *testing.T, amount, n int, others ...string) *bench {
	b := newBench(t)
	b.do("CreateCurrency USD 2", `Open "firm"`, `Open "tax"`,
		fmt.Sprintf("AdjustAccount firm %d USD", amount))
	b.send = func(texts []string, submit func([]string) []juno.Outcome) []juno.Outcome {
		if n--; n == 0 {
			b.do(others...)
		}
		return submit(texts)
	}
	return b
}

func (b *bench) wantCells(query, want string) {
	b.t.Helper()
	if got := b.cells(query); got != want {
		b.t.Errorf("%s: %s, want %s", query, got, want)
	}
}

const (
	asWallets = "create; payments wallets"
	paid      = "SELECT count(*) FROM journal WHERE reference LIKE 'pay-%'"
)

func TestImportIsAtomic(t *testing.T) {
	for other, want := range map[string]string{
		"transfer(firm->tax, 3 USD)":      "line 19, column 4 (amount)…E-FUNDS",
		`SetAccount "firm" status frozen`: "line 2, column 2 (source)…E-STATUS",
		"CloseBooks 2025-03-31":           "line 2, column 1 (date)…E-PERIOD",
	} {
		b := newFirm(t, 20, 1, other)
		b.want(payroll(20, ""), asWallets, "nothing was written: …"+want)
		b.wantCells(paid, "0")
		b.wantCells("SELECT count(*) FROM accounts WHERE name = 'staff'", "0")
	}
}

func TestImportPlansAgain(t *testing.T) {
	b := newFirm(t, 20, 0)
	b.send = func(texts []string, submit func([]string) []juno.Outcome) []juno.Outcome {
		b.send = nil
		b.want(payroll(5, ""), asWallets, "5 added, 0 known")
		return submit(texts)
	}
	b.want(payroll(10, ""), asWallets, "5 added, 5 known")
	b.send = func(texts []string, submit func([]string) []juno.Outcome) []juno.Outcome {
		b.send = nil
		b.do(texts[3])
		return submit(texts)
	}
	b.want(payroll(20, ""), asWallets, "9 added, 11 known")
	b.wantCells(paid, "20")
}

func TestImportWhoseOutcomeWasLost(t *testing.T) {
	b := newFirm(t, 20, 0)
	b.send = func(texts []string, submit func([]string) []juno.Outcome) []juno.Outcome {
		b.send = nil
		outcomes := submit(texts)
		outcomes[0].Err = juno.ErrUnknown
		return outcomes
	}
	b.want(payroll(20, ""), asWallets, "20 added, 0 known")
	b.wantCells(paid, "20")
}

func TestImportPastTheLimitOfABatch(t *testing.T) {
	testenv.Long(t)
	const rows = 300
	file := payroll(rows, strings.Repeat("m", 60_000))
	b := newFirm(t, rows, 3, "transfer(firm->tax, 200 USD)")
	b.want(file, asWallets, "stopped after 70 of 300 entries and 1 new…before the entry of line "+
		"72; the same command adds the rest: …line 102, column 4 (amount)…E-FUNDS")
	b.wantCells(paid, "70")
	b.do("transfer(tax->firm, 200 USD)")
	b.want(file, asWallets, "230 added, 70 known")
}

// queryCounter counts the queries of an import.
type queryCounter struct {
	Ledger
	queries int
}

func (c *queryCounter) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	c.queries++
	return c.Ledger.Query(ctx, q)
}

// sendInParts makes the ledger refuse batches of more than five entries as too expensive. It calls
// before with the number of each other batch, from 1.
func (b *bench) sendInParts(before func(part int)) {
	part := 0
	b.send = func(texts []string, submit func([]string) []juno.Outcome) []juno.Outcome {
		if len(texts) > 1+5 {
			refused := juno.Result{Status: juno.StatusRefused, Code: juno.CodeBatch}
			return slices.Repeat([]juno.Outcome{{Result: refused}}, len(texts))
		}
		send := b.send
		b.send, part = nil, part+1
		before(part)
		b.send = send
		return submit(texts)
	}
}

func TestPartsFollowEachOtherWithoutQueries(t *testing.T) {
	b := newFirm(t, 20, 0)
	b.do(`Open "staff"`)
	file, o := b.read(payroll(20, ""), asWallets)
	defer file.Close()
	ledger := &queryCounter{Ledger: signed{b, o.As}}
	var queries []int
	b.sendInParts(func(int) { queries = append(queries, ledger.queries) })
	plan, err := Check(t.Context(), ledger, file, o.As, o, nil)
	if err != nil {
		t.Fatal(err)
	}
	if r, err := plan.Apply(t.Context(), nil); err != nil || r.Added != 20 {
		t.Fatalf("%+v, %v", r, err)
	}
	if want := slices.Repeat(queries[:1], 4); !slices.Equal(queries, want) {
		t.Errorf("the queries so far, before each part: %v, want %v", queries, want)
	}
}

// References belong to one client, so only the turn keeps the second part from paying twice.
func TestImportIsOvertakenBetweenParts(t *testing.T) {
	b := newJointAccount(t)
	const first = "1, 2, 3, 4, 5, 6, 7, 8,"
	b.sendInParts(func(part int) {
		if part == 2 {
			b.want(list("memo", first), "as ann", "3 added, 5 known")
		}
	})
	b.want(list("memo", first+" 9, 10,"), "", "7 added, 3 known")
	b.wantCells(received, "55")
}

// Two processes that run the same command send the same first part. The slower one must then plan
// again, and not log a replay of each further part.
func TestImportDoesNotReplayAnother(t *testing.T) {
	b := newFirm(t, 20, 0)
	b.do(`Open "staff"`)
	parts := 0
	b.sendInParts(func(part int) {
		if parts = part; part == 1 {
			b.sendInParts(func(int) {})
			b.want(payroll(20, ""), asWallets, "20 added, 0 known")
		}
	})
	b.want(payroll(20, ""), asWallets, "0 added, 20 known")
	b.wantCells(paid, "20")
	if parts != 1 {
		t.Errorf("%d parts were sent, want 1", parts)
	}
}

func TestRefusalNamesTheAccountsCell(t *testing.T) {
	const text = "entry,date,account,amount,currency\n" +
		"1,2025-03-02,a,1,USD\n1,,a b,1,USD\n1,,c,-2,USD\n"
	file, err := bookfile.Read(t.Context(), strings.NewReader(text), bookfile.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	p := &Plan{file: file}
	err = p.explain(&refusedError{code: juno.CodeStatus, message: "account a b is frozen"})
	if want := "line 3, column 3"; !strings.Contains(err.Error(), want) {
		t.Errorf("%v, want %s", err, want)
	}
}

// References are those of one client, so they do not keep another from posting the same rows.
func TestTwoClientsImportAtOnce(t *testing.T) {
	testenv.Slow(t)
	const day = "2026-01-10,a,b,3,\n"
	for first, want := range map[string]string{
		list("memo", "1, 2,") + day: "0 added, 3 known",
		list("memo", "1,"):          "2 added, 1 known",
		list("memo", "") + day:      "2 added, 1 known",
		list("memo", "2,"):          "2 added, 1 known",
		list("id", "1,k 2,l"):       "1 added, 2 known",
	} {
		b := newJointAccount(t)
		b.interrupt(func() { b.want(first, "as ann", "added, 0 known") })
		b.want(list("memo", "1, 2,")+day, "", want)
		b.wantCells(received, "6")
	}
}

func TestImportWaitsForAnyNumberOfOthers(t *testing.T) {
	b, others := newWallets(t), 0
	b.send = func(texts []string, submit func([]string) []juno.Outcome) []juno.Outcome {
		if others++; others <= 9 {
			other := bench{Ledger: b.Ledger, t: t}
			other.want(list("id", fmt.Sprintf("%d,k%[1]d", others)), "", "1 added")
		}
		return submit(texts)
	}
	b.want(list("memo", "100, 9,"), "", "1 added, 1 known")
	b.wantCells(received, "145")
}

func (b *bench) keyOf(client string) string {
	return "k:" + b.cells("SELECT public_key FROM keys WHERE subject = '"+client+"'")
}

func TestNotesOfANewPlanAreReported(t *testing.T) {
	b := newJointAccount(t)
	b.interrupt(func() { b.want(list("id", "1,k"), "", "1 added") })
	b.want(list("memo", "1, 2,"), "", "1 added, 1 known…line 2 is known by its content")
}

// newJointAccount returns a ledger in which two clients can pay from a.
func newJointAccount(t *testing.T) *bench {
	b := newBench(t)
	b.do("CreateCurrency USD 2", "CreateAccount b")
	b.do(`(create-account! "a" (keys-any (list `+b.keyOf("ann")+" "+b.keyOf("bank")+")))",
		"AdjustAccount a 100 USD")
	return b
}

// interrupt calls f once, just before an import sends its first batch.
func (b *bench) interrupt(f func()) {
	b.send = func(texts []string, submit func([]string) []juno.Outcome) []juno.Outcome {
		b.send = nil
		f()
		return submit(texts)
	}
}
