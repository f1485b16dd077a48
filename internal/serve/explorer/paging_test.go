package explorer_test

import (
	"context"
	"fmt"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/serve/gateway"
	"juno/internal/test/testenv"
)

// checkPages follows the links More of a list, whose pages must have some numbers of items. An item
// is a match of a pattern. The links Back must then lead through the same pages, and the print view
// must have all items.
func (r *reader) checkPages(path, pattern string, want ...int) {
	r.t.Helper()
	items := func(path string) []string {
		all := regexp.MustCompile(pattern).FindAllString(r.text(path), -1)
		slices.Sort(all)
		return slices.Compact(all)
	}
	var pages, all []string
	var got []int
	for next := path; next != "" && len(pages) <= len(want); next = r.link(next, "More") {
		shown := items(next)
		pages, got, all = append(pages, next), append(got, len(shown)), append(all, shown...)
	}
	slices.Sort(all)
	if !slices.Equal(got, want) || len(slices.Compact(slices.Clone(all))) != len(all) {
		r.t.Errorf("%s has pages of %v items, want %v different ones", path, got, want)
		return
	}
	back := pages[len(pages)-1]
	for _, page := range slices.Backward(pages[:len(pages)-1]) {
		if back = r.link(back, "Back"); !slices.Equal(items(back), items(page)) {
			r.t.Errorf("%s: Back leads to %q, and not to %s", path, back, page)
		}
	}
	if !strings.HasPrefix(path, "/entries?") && !slices.Equal(items(path+"&format=print"), all) {
		r.t.Errorf("%s: the print has other items than the pages", path)
	}
}

// code returns the name of one of many currencies, such as QAB.
func code(i int) string { return fmt.Sprintf("Q%c%c", 'A'+i/26, 'A'+i%26) }

// TestListsOfTheLog has one row more than two pages in each list that grows with the log.
func TestListsOfTheLog(t *testing.T) {
	testenv.Slow(t)
	r := serveCommands(t, gateway.Options{}, opening("asset/bank"),
		group(101, func(i int) string {
			return fmt.Sprintf(`Open "n%03[1]d" floor none; Post ref "h%03[1]d" pending `+
				`debit "bank" 1 USD, credit "n%03[1]d" 1 USD`, i)
		}))
	for i := range 101 {
		r.site.submit(t, "bank", fmt.Sprintf(`Post memo "m%03[1]d" tag "code" "same" `+
			`debit "bank" 1 USD, credit "n%03[1]d" 1 USD`, i))
	}
	const memo, name = `\bm\d{3}\b`, `\bn\d{3}\b`
	for path, pattern := range map[string]string{
		"/journal?": memo, "/journal?order=date": memo, "/transfers?": memo, "/entries?": memo,
		"/account?name=bank": memo, "/keys?client=bank": memo, "/accounts?prefix=n": name,
		"/pending?": `\bh\d{3}\b`, "/find?q=same": `Code same \d+`,
	} {
		r.checkPages(path, pattern, 50, 50, 1)
	}
	r.checkPages("/statement?account=bank", memo, 100, 1)
	// One entry changes more currencies of an account than two pages have rows.
	r.site.submit(t, "bank", opening("asset/x", "income/y"))
	r.site.submit(t, "bank", group(101, func(i int) string {
		return `Do "CreateCurrency ` + code(i) + ` 0"; ` +
			posting("2025-01-01", "x", "y", "1 "+code(i))
	}))
	r.checkPages("/account?name=x", `\by 1 1 Q[A-Z]{2}`, 50, 50, 1)
	r.checkPages("/open-items?account=bank", memo, 100, 1)
	r.checkPages("/journal?account=bank&rows=1000", memo, 101)
	r.reads("/tree?format=print", "n000…n100")
}

// TestShortLists has one row more than a page in the lists that are usually short.
func TestShortLists(t *testing.T) {
	testenv.Slow(t)
	const currency = `\bQ[A-Z]{2}\b`
	r := serveCommands(t, gateway.Options{}, opening("asset/x", "income/y"),
		group(201, func(i int) string { return `Do "CreateCurrency ` + code(i) + ` 0"` }),
		group(201, func(i int) string { return posting("2025-01-01", "x", "y", "1 "+code(i)) }),
		group(101, func(i int) string { return "Price 2025-01-01 " + code(i) + " 2 USD" }),
		group(13, func(i int) string { return `Assert "x" 1 ` + code(i) + " on 2025-01-01" }),
		"CloseBooks 2025-01-31",
		group(101, func(i int) string { return "Price 2025-01-02 " + code(i) + " 3 USD" }))
	r.checkPages("/currencies?", currency, 200, 1)
	r.checkPages("/statement?account=x&from=2025-02-01", `\bQ[A-Z]{2} 1 0 0 1 0`, 200, 1)
	r.checkPages("/account?name=x&before=2", `\bQ[A-Z]{2} 1 -1`, 200, 1)
	r.checkPages("/prices?to=2025-01-01", currency, 100, 1)
	r.checkPages("/restatements?", currency, 100, 1)
	r.checkPages("/?", `\bQ[A-Z]{2} holds`, 12, 1)
	r.checkPages("/entries/4?", `/Q[A-Z]{2}\b`, 200, 1)

	var postings []string
	for i := range 201 {
		postings = append(postings, fmt.Sprintf(`debit "x" 7 %s, credit "y" 7 %[1]s`, code(i)))
	}
	r.site.submit(t, "bank", `Post ref "all" `+strings.Join(postings, ", "))
	r.checkPages("/journal?reference=all", `\bQ[A-Z]{2} 7 7`, 200, 1)

	var functions string
	for i := range 201 {
		r.site.submit(t, "bank",
			fmt.Sprintf(`(module k%03d (guard-ref "ops") (defpub f ((n Rat)) Rat n))`, i))
		functions += fmt.Sprintf(" (defpub f%03d ((n Rat)) Rat n)", i)
	}
	r.checkPages("/contracts?", `\bk\d{3}\b`, 200, 1)
	r.site.submit(t, "bank", `(module wide (guard-ref "ops")`+functions+")")
	r.reads(r.link("/contract?name=wide", "More"), "Functions…f200")
}

func TestListOfKeys(t *testing.T) {
	testenv.Slow(t)
	clients := []string{"bank"}
	for i := range 201 {
		clients = append(clients, fmt.Sprintf("a%03d", i))
	}
	r := &reader{t: t, site: serveClients(t, gateway.Options{}, juno.RulesVersion(), clients...)}
	r.checkPages("/keys?", `\ba\d{3} client`, 200, 1)
}

func TestPrintLimit(t *testing.T) {
	testenv.Slow(t)
	r := serveCommands(t, gateway.Options{})
	for first := 0; first <= 5000; first += 1000 {
		r.site.submit(t, "bank", group(min(1000, 5001-first), func(i int) string {
			return fmt.Sprintf(`Open "n%04d"`, first+i)
		}))
	}
	r.says(map[string][]string{
		"/accounts?format=print": {"n4999", "!n5000", "more rows than are printed"},
		"/tree?format=print":     {"n4999", "!n5000", "1 more account"},
	})
	for _, path := range []string{"/accounts", "/tree"} {
		if !strings.Contains(r.saved(path, "CSV for spreadsheets"), "n5000") {
			t.Errorf("the file of %s lacks the last account", path)
		}
	}
}

// TestHistoryOfAPayment has one event more than a page.
func TestHistoryOfAPayment(t *testing.T) {
	testenv.Slow(t)
	r := serveCommands(t, gateway.Options{}, `Group { Open "a" floor none; Open "b" }`,
		`Post ref "h" pending debit "a" 1001 USD, credit "b" 1001 USD`,
		group(200, func(i int) string { return fmt.Sprintf(`Adjust "h" amount %d USD`, 1002+i) }))
	r.checkPages("/entries/4?", `(placed|adjusted) h 1,\d{3}`, 200, 1)
}

func TestListOfImports(t *testing.T) {
	testenv.Slow(t)
	r := serveCommands(t, gateway.Options{})
	for i := range 101 {
		r.site.submit(t, "bank", fmt.Sprintf(
			`Group ref "import:run:%08[1]d:1" { Do "(do \"file=f%03[1]d.csv\")" }`, i))
	}
	r.checkPages("/imports?", `\bf\d{3}\.csv`, 100, 1)
}

func TestTransfersOfAnEntry(t *testing.T) {
	testenv.Slow(t)
	r := serveCommands(t, gateway.Options{}, `Group { Open "a" floor none; Open "b" }`)
	var transfers string
	for i := range 201 {
		transfers += fmt.Sprintf(` (transfer! "a" "b" "USD" %d)`, 100+i)
	}
	r.site.submit(t, "bank", "(do"+transfers+")")
	r.checkPages("/entries/4?", `\ba b \d{3}\.00 USD`, 200, 1)
}

func TestListOfDeniedCommands(t *testing.T) {
	testenv.Slow(t)
	r := serveCommands(t, gateway.Options{})
	bank, errBank := r.site.ledger.Client("bank")
	bob, err := r.site.ledger.Client("bob")
	if errBank != nil || err != nil {
		t.Fatal(errBank, err)
	}
	if _, err := bank.Revoke(t.Context(), bob.KeyID()); err != nil {
		t.Fatal(err)
	}
	for i := range 201 {
		_, err := bob.SubmitEach(t.Context(), []string{fmt.Sprint("CreateAccount c", i)},
			juno.Single, nil)
		if err != nil {
			t.Fatal(err)
		}
	}
	r.checkPages("/evidence?", `\b[0-9a-f]{64} `, 200, 1)
	if more := r.link("/evidence?at=2", "More"); !strings.Contains(more, "at=2&") {
		t.Errorf("the link More loses the point in time: %q", more)
	}
	if _, page, _ := r.get("/evidence"); !strings.Contains(page, " data-print=") {
		t.Error("the browser would print only the first page of the list")
	}
}

// crowdedBooks has 201 rows in the tables proofs and evidence. Real rows would take as many nodes,
// or as many lies of a node.
type crowdedBooks struct{ books }

func (b crowdedBooks) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	for table, columns := range map[string]string{
		"proofs":   "'' AS key_id, 1 AS covers_from, '' AS signed_hash",
		"evidence": "'2026-01-05T09:00:00.000Z' AS found_at, 'lie' AS kind, '' AS evidence_id",
	} {
		q.Text = strings.Replace(q.Text, "FROM "+table+" ", "FROM (SELECT 'v' || n AS node, "+
			"2 AS log_index, "+columns+" FROM generate_series(100, 300) g(n)) crowd ", 1)
	}
	return b.books.Query(ctx, q)
}

func TestListsOfNodes(t *testing.T) {
	testenv.Slow(t)
	r := serveCommands(t, gateway.Options{})
	r.site.Server = httptest.NewServer(gateway.New(crowdedBooks{r.site.ledger}, gateway.Options{}))
	t.Cleanup(r.site.Close)
	r.checkPages("/evidence?", `\bv\d{3}\b`, 200, 1)
	r.checkPages("/entries/2?", `\bv\d{3}\b`, 200, 1)
}
