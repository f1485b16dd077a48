package diff_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"math/bits"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/embedded/scratch"
	"juno/internal/access/scope"
	"juno/internal/books/diff"
	"juno/internal/query"
	"juno/internal/test/testenv"
)

// books is a ledger, with a model of it that shares no code with the ledger or the comparison.
type books struct {
	*scratch.Ledger
	t testing.TB
	// payments has what was applied, in the order of the log.
	payments []payment
	// points are the entries that can be read: those outside atomic batches, and their ends.
	points  []juno.Index
	queries int
	// executed counts the commands that queries have carried as uncommitted writes.
	executed int
	// remote drops the values of a query's context, as the connection to a cluster does.
	remote bool
}

// payment moves whole dollars, and is dated in a month of 2020.
type payment struct {
	index                   juno.Index
	from, to, amount, month int
}

const accounts = 4

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func newBooks(t testing.TB, accounts int) *books {
	b := &books{Ledger: must(scratch.Start("bank")), t: t}
	t.Cleanup(func() { _ = b.Close() })
	texts := []string{"CreateCurrency USD 2"}
	for i := range accounts {
		texts = append(texts, fmt.Sprintf(`Open "a%d" floor none`, i))
	}
	b.submit(juno.Batch, texts...)
	return b
}

func (b *books) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	b.queries++
	if r := must(query.Decode(q)); r.Writes != nil {
		b.executed += len(r.Writes.Steps)
	}
	if b.remote {
		ctx = b.t.Context()
	}
	return b.Ledger.Query(ctx, q)
}

func (b *books) submit(mode juno.Mode, texts ...string) []juno.Outcome {
	outcomes := must(must(b.Client("bank")).Submit(b.t.Context(), texts, mode, nil))
	b.points = append(b.points, outcomes[len(outcomes)-1].Index)
	return outcomes
}

func (b *books) pay(mode juno.Mode, all ...payment) {
	var texts []string
	for _, p := range all {
		texts = append(texts, fmt.Sprintf(
			`Post date 2020-%02d-15 debit "a%d" %d USD, credit "a%d" %[3]d USD`, p.month, p.from,
			p.amount, p.to))
	}
	for i, outcome := range b.submit(mode, texts...) {
		all[i].index = outcome.Index
	}
	b.payments = append(b.payments, all...)
}

// report is a query, with the model's way to compute its rows from the payments.
type report struct {
	sql  string
	rows func([]payment) []string
}

var reports = []report{
	{"SELECT name, balance FROM accounts WHERE balance <> 0", func(all []payment) []string {
		return balances(all, 12)
	}},
	{"SELECT account, -net_debit FROM balances('2020-03-31')", func(all []payment) []string {
		return balances(all, 3)
	}},
	// This result has repeated rows.
	{"SELECT source, amount FROM transfers WHERE date <'2020-03-01'", func(all []payment) []string {
		var rows []string
		for _, p := range all {
			if p.month < 3 {
				rows = append(rows, fmt.Sprintf("a%d|%d", p.from, p.amount))
			}
		}
		return rows
	}},
	// This one shows log indexes, which the commands of a batch lack while they are searched.
	{"SELECT log_index FROM journal WHERE date = '2020-01-15'", func(all []payment) []string {
		var rows []string
		for _, p := range all {
			if p.month == 1 {
				rows = append(rows, fmt.Sprint(p.index))
			}
		}
		return rows
	}},
}

func balances(all []payment, lastMonth int) (rows []string) {
	sums := map[int]int{}
	for _, p := range all {
		if p.month <= lastMonth {
			sums[p.from] -= p.amount
			sums[p.to] += p.amount
		}
	}
	for account, sum := range sums {
		if sum != 0 {
			rows = append(rows, fmt.Sprintf("a%d|%d", account, sum))
		}
	}
	return rows
}

// difference returns the model's rows of a comparison, sorted.
func (b *books) difference(r report, since, at juno.Index) (rows []string) {
	counts := map[string]int{}
	for sign, index := range map[int]juno.Index{-1: since, 1: at} {
		later := func(p payment) bool { return p.index > index }
		for _, row := range r.rows(slices.DeleteFunc(slices.Clone(b.payments), later)) {
			counts[row] += sign
		}
	}
	for row, n := range maps.All(counts) {
		rows = append(rows, slices.Repeat([]string{"+|" + row}, max(n, 0))...)
		rows = append(rows, slices.Repeat([]string{"-|" + row}, max(-n, 0))...)
	}
	slices.Sort(rows)
	return rows
}

func texts(t *juno.FixedRows) (rows []string) {
	for _, row := range t.Cells {
		var cells []string
		for _, v := range row {
			cells = append(cells, v.Plain())
		}
		rows = append(rows, strings.Join(cells, "|"))
	}
	return rows
}

func (b *books) compare(sql string, since, at juno.Index) (*diff.Comparison, error) {
	return diff.Compare(b.t.Context(),
		diff.Request{Ledger: b, Query: juno.Query{Text: sql}, Since: since, At: at})
}

func (b *books) why(c *diff.Comparison) (all []juno.Index) {
	for _, row := range must(c.Why(b.t.Context())).Cells {
		all = append(all, juno.Index(row[0].Integer))
	}
	return all
}

func TestGeneratedHistories(t *testing.T) {
	singles := 0
	for seed := range uint64(3) {
		random, b := rand.New(rand.NewPCG(seed, 1)), newBooks(t, accounts)
		for range 25 {
			all := make([]payment, 1+random.IntN(5))
			for i := range all {
				from := random.IntN(accounts)
				all[i] = payment{
					from: from, to: (from + 1 + random.IntN(accounts-1)) % accounts,
					amount: 1 + random.IntN(2), month: 1 + random.IntN(12),
				}
			}
			b.pay([]juno.Mode{juno.Single, juno.Batch, juno.Atomic}[random.IntN(3)], all...)
		}
		for range 40 {
			r, first := reports[random.IntN(len(reports))], random.IntN(len(b.points))
			since, at := b.points[first], b.points[min(first+random.IntN(6), len(b.points)-1)]
			name := fmt.Sprintf("seed %d, %s from %d to %d", seed, r.sql, since, at)
			b.remote = !b.remote
			c := must(b.compare(r.sql, since, at))
			got, want := slices.Sorted(slices.Values(texts(c.Rows))), b.difference(r, since, at)
			if !slices.Equal(got, want) {
				t.Fatalf("%s: %q, want %q", name, got, want)
			}
			var causes []juno.Index
			for i := since + 1; i <= at; i++ {
				if b.difference(r, i-1, i) != nil {
					causes = append(causes, i)
				}
			}
			listed := b.why(c)
			innocent := func(i juno.Index) bool { return !slices.Contains(causes, i) }
			if slices.ContainsFunc(listed, innocent) || c.Differs() != (listed != nil) {
				t.Fatalf("%s: the entries %d are listed, want some of %d", name, listed, causes)
			}
			if len(causes) == 1 {
				singles++
			}
		}
	}
	if singles < 10 {
		t.Errorf("%d ranges had a single cause, want at least 10", singles)
	}
}

// TestBackdatedEntry hides one entry among 1,000, also in the middle of an atomic batch.
func TestBackdatedEntry(t *testing.T) {
	for _, mode := range []juno.Mode{juno.Batch, juno.Atomic} {
		b := newBooks(t, accounts)
		b.pay(juno.Single, payment{from: 0, to: 1, amount: 5, month: 3})
		receipt := b.receipt(reports[1].sql)
		all := slices.Repeat([]payment{{from: 1, to: 2, amount: 1, month: 4}}, 1000)
		all[617].month = 2
		b.pay(mode, all...)
		c := must(diff.OfReceipt(t.Context(), b, bytes.NewReader(receipt), 0))
		want := []string{"-|a1|5", "+|a1|4", "+|a2|1"}
		if got := texts(c.Rows); !slices.Equal(got, want) {
			t.Errorf("mode %d: %q, want %q", mode, got, want)
		}
		b.queries = 0
		if got, want := b.why(c), []juno.Index{all[617].index}; !slices.Equal(got, want) {
			t.Errorf("mode %d: entries %d, want %d", mode, got, want)
		}
		if most := bits.Len(1000) + 2; mode == juno.Batch && b.queries > most {
			t.Errorf("the search took %d queries, want at most %d", b.queries, most)
		}
		if b.executed > 0 {
			t.Errorf("mode %d: the search executed %d commands again", mode, b.executed)
		}
	}
}

// TestTouchedAccounts compares the balances across single entries of every kind, for which only the
// touched accounts are read, with the comparison of all accounts.
func TestTouchedAccounts(t *testing.T) {
	b := newBooks(t, 1600)
	first := b.Head().Index
	for _, text := range []string{
		"CreateCurrency EUR 2", `Open "new"`, "CreateAccount old", "AdjustAccount old 5 EUR",
		`Post debit "a1" 0 EUR, credit "a2" 0 EUR`, "transfer(a3->a4, 2 USD)",
		`Post ref "p" debit "a1" 2 USD, debit "a2" 2 USD, credit "a3" 1 USD, credit "a4" 3 USD`,
		`Reverse "p"`, `Post debit "a9" 2 USD, credit "a9" 2 USD`,
		`Post ref "h" pending debit "a5" 9 USD, credit "a6" 9 USD`, `Adjust "h" amount 8 USD`,
		`Capture "h" amount 3 USD keep`, `Void "h"`,
		`Post ref "i" pending for 1 hours debit "a7" 9 USD, credit "a8" 9 USD`,
		`SetAccount "a10" status frozen`, `SetAccount "new" status closed`,
		`Open "t:a:b"`, `Open "t"`, `Open "t:a"`, `SetAccount "t" status frozen`,
		`SetAccount "t:a" status blocked`, `SetAccount "t" status open`,
		"Group { " + strings.Repeat(`Open "g" if not exists; `, 2) + `Open "h" }`,
	} {
		b.submit(juno.Single, text)
	}
	for rest := 0; rest < 1100; rest += 100 {
		var text string
		for i := range 100 {
			text += fmt.Sprintf(`, credit "a%d" 1 USD`, 100+rest+i)
		}
		b.submit(juno.Single, `Post debit "a0" 100 USD`+text)
	}
	if err := b.Advance(t.Context(), 2*time.Hour); err != nil {
		t.Fatal(err)
	}
	last := b.Head().Index
	check := func(since, at juno.Index) {
		got := texts(must(b.compare("", since, at)).Rows)
		if want := texts(must(b.compare(diff.Balances, since, at)).Rows); !slices.Equal(got, want) {
			t.Errorf("from %d to %d: %.500q, want %.500q", since, at, got, want)
		}
	}
	for since := first; since < last; since++ {
		check(since, since+1)
	}
	check(first, last) // This range has more accounts than one query can name.
}

func (b *books) receipt(sql string) []byte {
	return must(juno.FormatQueryReceipt(must(b.QueryReceipt(b.t.Context(), juno.Query{Text: sql}))))
}

func hasNote(c *diff.Comparison, part string) bool {
	return strings.Contains(fmt.Sprint(c.Notes), part)
}

func TestEntriesBoundary(t *testing.T) {
	b := newBooks(t, accounts)
	b.pay(juno.Batch, slices.Repeat([]payment{{from: 0, to: 1, amount: 1, month: 1}}, 21)...)
	for n, more := range map[int]bool{20: false, 21: true} {
		c := must(b.compare("", b.points[0], b.payments[n-1].index))
		got := b.why(c)
		if len(got) != 20 || got[19] != b.payments[19].index || hasNote(c, "first 20") != more {
			t.Errorf("%d changes: the entries %d, with the notes %v", n, got, c.Notes)
		}
	}
}

func TestCellsBoundary(t *testing.T) {
	testenv.Slow(t)
	b := newBooks(t, 0)
	const sql = "SELECT 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 FROM generate_series(1, %d)"
	if c, err := b.compare(fmt.Sprintf(sql, 100_000), 1, 0); err != nil || c.Differs() {
		t.Errorf("at the limit: %v", err)
	}
	if _, err := b.compare(fmt.Sprintf(sql, 100_001), 1, 0); !says(err, "narrower query") {
		t.Errorf("beyond the limit: %v", err)
	}
}

func says(err error, part string) bool { return err != nil && strings.Contains(err.Error(), part) }

func TestBadInput(t *testing.T) {
	b, other := newBooks(t, accounts), newBooks(t, accounts)
	last := b.points[0]
	for _, c := range []struct {
		sql       string
		since, at juno.Index
		want      string
	}{
		{"SELECT random()", 1, 0, "cannot be compared"},
		{"INSERT INTO accounts (name) VALUES ('x')", 1, 0, "only reads"},
		{"", last, 1, "is after the later one"},
		{"", 1, last + 1, fmt.Sprint(last + 1)},
	} {
		if _, err := b.compare(c.sql, c.since, c.at); !says(err, c.want) {
			t.Errorf("%+v: %v", c, err)
		}
	}
	genuine, foreign := b.receipt("SELECT 'one'  AS n"), other.receipt("SELECT 1")
	other.pay(juno.Single, payment{from: 0, to: 1, amount: 1, month: 1})
	for name, text := range map[string][]byte{
		"edited":  bytes.Replace(genuine, []byte(`["one"]`), []byte(`["two"]`), 1),
		"cut":     genuine[:len(genuine)/2],
		"foreign": foreign,
		"later":   other.receipt("SELECT 1"),
	} {
		c, err := diff.OfReceipt(t.Context(), b, bytes.NewReader(text), 0)
		if c != nil || !errors.Is(err, diff.ErrUnproven) {
			t.Errorf("the %s receipt: %v", name, err)
		}
	}
}

// TestTimeIsNoCause requires that the search does not blame the entry at which a payment became
// older than an hour.
func TestTimeIsNoCause(t *testing.T) {
	b := newBooks(t, accounts)
	b.pay(juno.Single, payment{from: 0, to: 1, amount: 1, month: 1})
	if err := b.Advance(t.Context(), 2*time.Hour); err != nil {
		t.Fatal(err)
	}
	b.pay(juno.Single, payment{from: 0, to: 1, amount: 2, month: 1})
	const recent = "SELECT amount FROM transfers WHERE committed_at > now() - interval '1 hour'"
	c := must(b.compare(recent, b.points[1], 0))
	if got, want := texts(c.Rows), []string{"-|1", "+|2"}; !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
	if got := b.why(c); !slices.Equal(got, b.points[2:]) || !hasNote(c, "time alone") {
		t.Errorf("entries %d with the notes %v, want %d", got, c.Notes, b.points[2:])
	}
	c = must(b.compare("SELECT committed_at::date FROM transfers", b.points[1], 0))
	if hasNote(c, "time alone") {
		t.Errorf("a cast has the notes %v", c.Notes)
	}
}

// TestOldRowComesFirst has a text that changes before the first figure, in both directions.
func TestOldRowComesFirst(t *testing.T) {
	b := newBooks(t, accounts)
	b.submit(juno.Single, `SetAccount "a1" status frozen`)
	b.submit(juno.Batch, `SetAccount "a1" status open`, `SetAccount "a2" status frozen`)
	got := texts(must(b.compare("SELECT name, status, balance FROM accounts", b.points[1], 0)).Rows)
	want := []string{"-|a1|frozen|0", "+|a1|open|0", "-|a2|open|0", "+|a2|frozen|0"}
	if !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
}

// TestLimitedReader requires that a genuine receipt of other accounts is not called unverified.
func TestLimitedReader(t *testing.T) {
	b := newBooks(t, accounts)
	own := b.receipt(`SET STATEMENT scope = '"a1"' FOR SELECT name FROM accounts`)
	all := b.receipt("SELECT name FROM accounts")
	ctx := scope.With(t.Context(), must(scope.Decode(`"a1"`)))
	if _, err := diff.OfReceipt(ctx, b, bytes.NewReader(own), 0); err != nil {
		t.Errorf("its own receipt: %v", err)
	}
	_, err := diff.OfReceipt(ctx, b, bytes.NewReader(all), 0)
	if errors.Is(err, diff.ErrUnproven) || !says(err, "your access is limited") {
		t.Errorf("the receipt of all accounts: %v", err)
	}
}

func TestDeadlineIsACause(t *testing.T) {
	b := newBooks(t, accounts)
	b.submit(juno.Single, `Post ref "h" pending for 1 hours debit "a0" 9 USD, credit "a1" 9 USD`)
	if err := b.Advance(t.Context(), 2*time.Hour); err != nil {
		t.Fatal(err)
	}
	got := texts(must(must(b.compare("", b.points[1], 0)).Why(t.Context())))
	if len(got) != 1 || !strings.HasSuffix(got[0], "|noop: h expired|") {
		t.Errorf("%q, want the entry in which h has expired", got)
	}
}

func TestNumbersCompareByValue(t *testing.T) {
	b := newBooks(t, accounts)
	c := must(b.compare("SET STATEMENT dialect = 'postgres' FOR SELECT CASE WHEN last_index() = 1 "+
		"THEN 1.5 ELSE 1.50 END", 1, 0))
	if c.Differs() {
		t.Errorf("%q, want no rows", texts(c.Rows))
	}
}
