package handover

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/node"
	"juno/internal/query/nearby"
	"juno/internal/test/testenv"
)

// company is three years of books, each recorded in its time and packaged in the next January.
type company struct {
	*node.Ledger
	clock    atomic.Int64
	paths    []string
	packages []content
	reports  []*Report
}

func sale(header string, amount int) string {
	return fmt.Sprintf(`Post %s debit "bank" %d EUR, credit "sales" %[2]d EUR`, header, amount)
}

const closeSales = `tag "closing" "y" debit "sales" 100 EUR, credit "capital" 100 EUR`

// companyYears has the commands of each year, and of the January after it.
var companyYears = [][2][]string{
	{{
		"CreateCurrency EUR 2", "CreateCurrency USD 2", "Price 2019-01-01 USD 0.9 EUR",
		`Group { Open "bank" kind asset floor none; Open "sales" kind income floor none; ` +
			`Open "rent" kind expense floor none; Open "capital" kind equity floor none; ` +
			`Open "loan" floor none }`,
		sale("date 2019-12-01", 7), sale(`ref "s1" date 2020-12-30 tag "invoice" "=1"`, 1000),
		`Post ref "r1" tag "a" "b" debit "rent" 30 USD, credit "loan" 30 USD`, `Tag "r1" "a" ""`,
		sale(`ref "hold" pending`, 50), `Capture "hold" ref "part" amount 20 EUR`,
		sale(`ref "held" pending`, 30),
		sale(`ref "gone" pending`, 5), `Void "gone"`, sale(`ref "late" pending`, 9),
		`Post date 2020-12-31 ` + closeSales,
	}, {`Reverse "s1" ref "undo" date 2021-01-02 amount 400 EUR`, `Void "late"`}},
	{{
		sale(`ref "old" date 2020-11-11 tag "why" "found"`, 5000),
		`Group ref "g" { ` + sale("", 3) + "; Post " + closeSales + " }", `Reverse "g"`,
		`Post ref "r2" debit "rent" 700 EUR, credit "bank" 700 EUR`,
	}, {"CloseBooks 2021-12-31"}},
	{{sale("", 80), `Tag "r2" "closing" "x"`}, {"Price 2022-12-31 USD 0.8 EUR"}},
}

func newCompany(t *testing.T) *company {
	c, path := &company{}, filepath.Join(t.TempDir(), "books")
	setClock := func(year int, day string) {
		c.clock.Store(int64(must(juno.ParseMillis(fmt.Sprintf("%d-%sT12:00:00.000Z", year, day)))))
	}
	now := func() juno.Millis { return juno.Millis(c.clock.Load()) }
	setClock(2020, "01-01")
	must(datadir.Create(path, datadir.Options{Clients: []string{"bank"}, Created: now()}))
	c.Ledger = must(node.Open(path, node.Options{Clock: now}))
	t.Cleanup(func() { _ = c.Close() })
	for i, texts := range companyYears {
		setClock(2020+i, "06-01")
		submit(t, c.Ledger, texts[0]...)
		setClock(2021+i, "01-10")
		submit(t, c.Ledger, texts[1]...)
		path, files := written(t, c, c.options(i))
		c.paths, c.packages = append(c.paths, path), append(c.packages, files)
		c.reports = append(c.reports, must(Verify(t.Context(), path, juno.ClusterID{}, nil)))
	}
	return c
}

func (c *company) id() juno.ClusterID { return c.Directory().Genesis.ID() }

// options are those of the package of the i-th year.
func (c *company) options(i int) Options {
	o := Options{
		Period:   must(ParsePeriod(fmt.Sprint(2020+i, "-01-01"), fmt.Sprint(2020+i, "-12-31"))),
		Currency: "EUR",
	}
	if i > 0 {
		o.After = c.reports[i-1]
	}
	return o
}

// columns returns some columns of a file, with a semicolon between rows.
func (c content) columns(f *file, names string) string {
	var rows []string
	for _, row := range c.rows(f.name) {
		var cells []string
		for name := range strings.FieldsSeq(names) {
			i := slices.IndexFunc(f.columns, func(c column) bool { return c.name == name })
			cells = append(cells, row[i])
		}
		rows = append(rows, strings.Join(cells, "|"))
	}
	return strings.Join(rows, ";")
}

func TestPackagesOmitNothing(t *testing.T) {
	testenv.Slow(t)
	c := newCompany(t)
	for _, w := range []struct {
		year          int
		file          *file
		columns, want string
	}{
		{0, &reversalsFile, "account debit reverses_reference", "bank||s1;sales|400|s1"},
		{0, &backdatedFile, "date debit", "2019-12-01|7;2019-12-01|"},
		{0, &tagsFile, "key value posted_value", "invoice|'=1|'=1;a||b;closing|y|y"},
		{0, &linksFile, "captures_reference forced", "hold|0"},
		{0, &closingPostingsFile, "account debit credit", "capital||100;sales|100|"},
		{
			0, &pendingFile, "reference state side amount",
			"held|pending|D|30;held|pending|C|30;late|voided|D|0;late|voided|C|0",
		},
		{0, &pricesFile, "date base rate quote", "2019-01-01|USD|0.9|EUR"},
		{1, &backdatedFile, "reference credit", "old|;old|5000"},
		{1, &tagsFile, "key", "why;closing"},
		{1, &linksFile, "reverses_reference reverses_entry", "s1|0;g|"},
		{1, &reversalsFile, "date", ""},
		{2, &backdatedFile, "date", ""},
		{2, &restatementsFile, "change subject actor last_day", "closing|r2|bank|2021-06-01"},
	} {
		if got := c.packages[w.year].columns(w.file, w.columns); got != w.want {
			t.Errorf("%s of %d has %q, want %q", w.file.name, 2020+w.year, got, w.want)
		}
	}
	const restated = `signed by bank, changed the tag closing of "r2"`
	_, again := written(t, c, c.options(1))
	for i, text := range []string{c.packages[2][readmeName], again[readmeName]} {
		noEquity := strings.Contains(text, "no equity account: 1,")
		if !strings.Contains(text, restated) || noEquity != (i == 1) {
			t.Errorf("the warnings are wrong:\n%s", text)
		}
	}
	if got := slices.Concat(c.reports[0].Warnings, c.reports[1].Warnings); got != nil {
		t.Errorf("warnings before the restatement: %q", got)
	}
	o := c.options(0)
	o.At, o.pageRows = c.reports[0].Proof.At, 1
	_, paged := written(t, c, o)
	for _, f := range c.reports[0].files() {
		if got, want := paged[f.name], c.packages[0][f.name]; got != want {
			t.Errorf("%s in small pages:\n%s\nwant\n%s", f.name, got, want)
		}
	}
}

// statementLines returns the sorted lines of a statement that are not zero.
func statementLines(rows [][]string) (lines []string) {
	for _, row := range rows {
		if amount := must(juno.ParseAmount(strings.Join(row[3:], ""))); amount.Sign() != 0 {
			lines = append(lines, fmt.Sprint(row[:3], amount))
		}
	}
	slices.Sort(lines)
	return lines
}

// statement returns statementLines of a SQL function, at the position of the i-th package.
func (c *company) statement(t *testing.T, i int, function string) []string {
	r := c.reports[i]
	function = strings.NewReplacer("FROM", r.From.String(), "TO", r.To.String()).Replace(function)
	var rows [][]string
	for _, row := range must(c.QueryReceipt(t.Context(), juno.Query{
		At: r.Proof.At, Text: "SELECT section, account, currency, total FROM " + function,
	})).Rows {
		rows = append(rows, []string{row[0].Text, row[1].Text, row[2].Text, row[3].Plain()})
	}
	return statementLines(rows)
}

func TestStatementsAreThoseOfSQL(t *testing.T) {
	testenv.Slow(t)
	c := newCompany(t)
	for i, files := range c.packages {
		for f, function := range map[*file]string{
			&incomeFile:          "income_statement('FROM', 'TO')",
			&sheetFile:           "balance_sheet('TO')",
			&convertedIncomeFile: "income_statement('FROM', 'TO', 'EUR')",
			&convertedSheetFile:  "balance_sheet('TO', 'EUR')",
		} {
			got, want := statementLines(files.rows(f.name)), c.statement(t, i, function)
			if !slices.Equal(got, want) || len(got) == 0 {
				t.Errorf("%s of %d:\n got %q\nwant %q", f.name, 2020+i, got, want)
			}
		}
	}
}

// wantRefused requires that the chain does not verify with other files as its i-th package.
func (c *company) wantRefused(t *testing.T, what string, i int, files content) {
	t.Helper()
	paths := slices.Clone(c.paths)
	paths[i] = files.save(t)
	defer os.RemoveAll(paths[i])
	_, err := VerifyChain(t.Context(), paths, Checks{Pinned: c.id()})
	if !errors.Is(err, ErrInvalid) {
		t.Errorf("package %d, %s: got %v, want ErrInvalid", i, what, err)
	}
}

func TestNoEditOfAChainVerifies(t *testing.T) {
	testenv.Slow(t)
	c := newCompany(t)
	chain := must(VerifyChain(t.Context(), c.paths, Checks{Pinned: c.id(), Against: c}))
	if text := chain.String(); !strings.Contains(text, "the 3 packages are of one history") {
		t.Fatal(text)
	}
	for seed := range uint64(*forgeries) {
		i := int(seed % 3)
		files := maps.Clone(c.packages[i])
		if what := edit(rand.New(rand.NewPCG(seed, 1)), files); !sameValues(files, c.packages[i]) {
			c.wantRefused(t, fmt.Sprintf("seed %d: %s", seed, what), i, files)
		}
	}
	for name, text := range c.packages[1] {
		files := maps.Clone(c.packages[1])
		files[name] = c.packages[2][name]
		if files[name] != text {
			c.wantRefused(t, name+" of the next year", 1, files)
		}
	}
}

// TestNoOtherPackageFitsAChain exchanges whole packages, each of which has genuine receipts.
func TestNoOtherPackageFitsAChain(t *testing.T) {
	testenv.Slow(t)
	c, twin := newCompany(t), newCompany(t)
	for i := range c.packages {
		c.wantRefused(t, "another ledger", i, twin.packages[i])
		c.wantRefused(t, "another year", i, c.packages[(i+1)%3])
	}
	for _, paths := range [][]string{{c.paths[0], c.paths[2]}, {c.paths[1], c.paths[0]}} {
		if _, err := VerifyChain(t.Context(), paths, Checks{}); !errors.Is(err, errChain) {
			t.Errorf("a gap, or the wrong order: %v", err)
		}
	}
	first, second := c.reports[0].Proof.Head.Pos, c.reports[1].Proof.Head.Pos
	for what, change := range map[string]func(*Report, *writer){
		"no predecessor":           func(r *Report, _ *writer) { r.After = juno.Pos{} },
		"no backdated entries":     func(r *Report, _ *writer) { r.After = second },
		"a later index":            func(r *Report, _ *writer) { r.After.Index += 3 },
		"version 1":                func(r *Report, _ *writer) { r.Version, r.Currency = 1, "" },
		"a later first day":        func(r *Report, _ *writer) { r.From += 2 },
		"an earlier last day":      func(r *Report, _ *writer) { r.To-- },
		"an earlier position":      func(_ *Report, w *writer) { w.at-- },
		"before its predecessor's": func(_ *Report, w *writer) { w.at = first.Index - 1 },
	} {
		claim := Report{Period: c.reports[1].Period, First: 1, After: first}
		w := &writer{
			receipts: nearby.NewPrefetcher(t.Context(), c.QueryReceipt),
			path:     t.TempDir(), rows: pageRows, at: second.Index,
		}
		change(&claim, w)
		must(0, os.Mkdir(filepath.Join(w.path, receiptsName), 0o777))
		must(newBuilder(t.Context(), careless{w}, claim, nil).build())
		c.wantRefused(t, what, 1, contentOf(w.path))
	}
	_, err := Write(t.Context(), twin, filepath.Join(t.TempDir(), "out"), c.options(1))
	if !errors.Is(err, errChain) {
		t.Errorf("continuing the package of another history: %v", err)
	}
	c.reports[1].figures.of("bank", "EUR").backdated = juno.Amount{}
	if err := c.reports[1].checkContinues(c.reports[0]); !errors.Is(err, errChain) {
		t.Errorf("an unexplained opening balance: %v", err)
	}
}

// rewritten is a ledger that answers another statement than it is asked.
type rewritten struct {
	*node.Ledger
	old, text string
}

func (r rewritten) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	q.Text = strings.Replace(q.Text, r.old, r.text, 1)
	return r.Ledger.Query(ctx, q)
}

func TestAgainstAnotherLedger(t *testing.T) {
	testenv.Slow(t)
	c := newCompany(t)
	for what, ledger := range map[string]Queried{
		"another history": newCompany(t), "other rows": rewritten{c.Ledger, " rate,", " 2 * rate,"},
	} {
		_, err := VerifyChain(t.Context(), c.paths, Checks{Against: ledger})
		if !errors.Is(err, ErrInvalid) || !strings.Contains(err.Error(), what) {
			t.Errorf("%s: %v", what, err)
		}
	}
}

func TestAPackageWarnsOfAnOpenExchange(t *testing.T) {
	c := newCompany(t)
	submit(t, c.Ledger, `Open "fx" kind equity floor none`,
		`Post date 2022-12-29 debit "fx" 900 EUR, credit "bank" 900 EUR`)
	path, files := written(t, c, c.options(2))
	income := convertedFiles[0].name
	if got, want := files[income], c.packages[2][income]; got != want {
		t.Errorf("the result is\n%s\nwant\n%s", got, want)
	}
	warnings := must(Verify(t.Context(), path, juno.ClusterID{}, nil)).Warnings
	if !strings.Contains(fmt.Sprint(warnings), "900 EUR on 2022-12-29 lacks") {
		t.Errorf("the warnings are %q", warnings)
	}
}

func TestAPackageWarnsOfPairedSidesAndOfCapital(t *testing.T) {
	testenv.Slow(t)
	for account, want := range map[string]string{"fx": "a loss of 30 EUR", "swap": "as capital"} {
		c := newCompany(t)
		submit(t, c.Ledger, `Open "`+account+`" kind equity floor none`,
			"Price 2022-12-29 USD 0.9 EUR",
			`Post date 2022-12-29 debit "`+account+`" 1000 USD, credit "bank" 1000 USD`,
			`Post date 2022-12-30 credit "`+account+`" 870 EUR, debit "bank" 870 EUR`)
		path, files := written(t, c, c.options(2))
		warnings := fmt.Sprint(must(Verify(t.Context(), path, juno.ClusterID{}, nil)).Warnings)
		rows := files[conversionsFile.name]
		if !strings.Contains(warnings, want) || !strings.Contains(rows, ",-30") {
			t.Errorf("the warnings are %q for\n%s", warnings, rows)
		}
	}
}
