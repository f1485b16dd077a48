package explorer_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"juno/internal/serve/gateway"
	"juno/internal/test/testenv"
)

// workshop returns the commands of two years of books.
func workshop() string {
	var b strings.Builder
	b.WriteString("CreateCurrency EUR 2\nCreateCurrency USD 2\nPrice 2024-01-01 USD 0.92 EUR\n" +
		"Open \"suspense\" floor none\n")
	for pair := range strings.FieldsSeq(`asset/assets:bank asset/assets:cash asset/assets:dollars
		equity/equity:capital liability/liabilities:loan income/income:sales
		expense/expenses:workshop:rent expense/expenses:workshop:parts expense/expenses:wages`) {
		kind, name, _ := strings.Cut(pair, "/")
		fmt.Fprintf(&b, "Open %q kind %s floor none\n", name, kind)
	}
	post := func(date, memo, debit, credit, amount string) {
		fmt.Fprintf(&b, "Post date %s memo %q debit %q %s, credit %q %[4]s\n", date, memo, debit,
			amount, credit)
	}
	post("2024-01-01", "Capital", "assets:cash", "equity:capital", "25000 EUR")
	post("2024-02-01", "Loan", "assets:cash", "liabilities:loan", "8000 EUR")
	for month := range 24 {
		date := fmt.Sprintf("%d-%02d-15", 2024+month/12, 1+month%12)
		post(date, "Sales", "assets:cash", "income:sales", "112000 EUR")
		post(date, "Rent", "expenses:workshop:rent", "assets:cash", "1000 EUR")
		post(date, "Wages", "expenses:wages", "assets:cash", "101000 EUR")
	}
	post("2025-06-01", "Export", "assets:dollars", "income:sales", "1000 USD")
	post("2025-12-10", "Cheque 17", "expenses:workshop:parts", "assets:bank", "265.50 EUR")
	return b.String()
}

// serveWorkshop serves these books with a statement that was imported, undone and imported again.
// They are closed, and restated by a price.
func serveWorkshop(t *testing.T) *reader {
	dir, program := t.TempDir(), testenv.Juno(t)
	run := func(args ...string) string {
		cmd := exec.CommandContext(t.Context(), program, args...)
		cmd.Dir = dir
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("juno %q: %v\n%s", args, err, out)
		}
		return string(out)
	}
	for name, text := range map[string]string{
		"books.txt": workshop(),
		"december.csv": "Date,Description,Amount,Balance\n2025-12-01,Deposit,5000.00,5000.00\n" +
			"2025-12-31,Account fee,-12.00,4988.00\n",
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	run("init", "books", "--clients", "bank")
	run("shell", "books", "-f", "books.txt")
	statement := strings.Fields("import books december.csv --account assets:bank --currency EUR")
	id := regexp.MustCompile(`import id: (\w+)`).FindStringSubmatch(run(statement...))[1]
	run("import", "books", "--undo", id)
	run(statement...)
	run("shell", "books", "-c", "CloseBooks 2025-12-31", "-c", "Price 2025-12-31 USD 0.5 EUR")
	s := &site{}
	s.clock.Store(time.Now().UnixMilli())
	s.serve(t, filepath.Join(dir, "books"), gateway.Options{})
	return &reader{t: t, site: s}
}

const year2025 = "?from=2025-01-01&to=2025-12-31"

// handedOver are pages of the workshop. Those with a name are looked at in a browser, too.
var handedOver = []struct{ name, path, want string }{
	{
		"sheet", "/balance-sheet?to=2025-12-31&convert=EUR",
		"At the end of 2025-12-31, converted to EUR; books closed through 2025-12-31…" +
			"Restated: entry…signed by bank…Equity Balance capital 25,000.00 EUR " +
			"Retained earnings 120,000.00 EUR Current year earnings 120,654.50 EUR " +
			"Exchange difference -420.00 EUR Total 265,234.50 EUR Accounts without a kind",
	},
	{"", "/balance-sheet?to=2025-12-31&year=2025-12-01", "Current year earnings 9,734.50 EUR"},
	{
		"prior", "/balance-sheet?to=2025-02-28&by=prior+year",
		"In EUR 2024-02-29 2025-02-28…Equity 45,000.00 165,000.00",
	},
	{"income", "/income-statement" + year2025, "Expenses Amount wages 1,212,000.00 EUR workshop"},
	{"months", "/income-statement" + year2025 + "&by=month&convert=EUR", "Restated…2025-12 Total"},
	{
		"trial", "/trial-balance?from=2025-11-01&to=2025-11-30&currency=EUR",
		"since 2025-01-01…rent 10,000.00 1,000.00 11,000.00…" +
			"Retained earnings -120,000.00 -120,000.00",
	},
	{"", "/trial-balance?to=2025-01-31", "rent 1,000.00…Retained earnings 120,000.00 Total"},
	{"", "/trial-balance?to=2025-01-31&year=2024-07-01", "rent 7,000.00"},
	{"", "/trial-balance?to=2025-01-31&year=2025-07-01", "cannot begin on 2025-07-01"},
	{
		"bank", "/statement?account=assets:bank",
		"without reversed pairs…EUR 0.00 5,000.00 277.50 4,722.50…5,000.00 5,000.00 EUR cleared " +
			"2025-12-10…265.50 4,734.50 EUR open…12.00 4,722.50 EUR cleared Ledger",
	},
	{"", "/statement?account=assets:bank&from=2025-12-05", "EUR 5,000.00 0.00 277.50 4,722.50"},
	{"", "/statement?account=assets:bank&reversed=shown", "EUR 0.00 10,012.00 5,289.50 4,722.50"},
	{"", "/statement?account=suspense&reversed=hidden", "EUR 0.00 12.00 5,000.00 4,988.00"},
	{"cash", "/statement?account=assets:cash&rows=1000", "Capital…2025-12-15"},
	{"imports", "/imports", "Undone in…december.csv assets:bank 2 0 0 bank…december.csv"},
	{"", "/imports?account=income", "No imports match"},
	{"open", "/open-items", "EUR 4,988.00 -265.50 4,722.50…2025-12-10…Cheque 17 -265.50 EUR"},
	{"", "/open-items?to=2025-12-09", "No item is open"},
	{"", "/open-items?account=nobody", `no account "nobody"`},
	{"prices", "/prices?currency=USD", "2025-12-31 1 USD = 0.5 EUR bank…1 USD = 0.92 EUR"},
	{"restatements", "/restatements", "bank Price USD/EUR: none → 0.5 2025-12-31 at entry"},
	{"", "/restatements?to=2025-12-30", "No restatements match"},
}

func TestPagesToHandOver(t *testing.T) {
	testenv.Slow(t)
	r := serveWorkshop(t)
	for _, page := range handedOver {
		r.reads(page.path, page.want)
		if page.name != "" {
			_, text, _ := r.get(page.path)
			if strings.Count(text, `class="warning"`) != strings.Count(page.want, "Restated") {
				t.Errorf("%s has other warnings:\n%s", page.path, words(text))
			}
			got, want := len(r.receipt(text).Rows), len(r.download(page.path))
			if got != want || got == 0 {
				t.Errorf("%s: a receipt of %d rows, and a file of %d", page.path, got, want)
			}
		}
	}
	closed := r.text(r.link("/restatements", `at entry \d+`))
	if strings.Contains(closed, "Restated") || !strings.Contains(closed, "dollars 920.00") {
		t.Errorf("the balance sheet as closed:\n%s", closed)
	}
	r.reads(r.link(handedOver[0].path, `Figures as closed through 2025-12-31, at entry \d+`),
		"converted to EUR…dollars 920.00")
}

func TestOverviewHasOneNetIncome(t *testing.T) {
	r := serveBooks(t)
	r.site.submit(t, "bank", `Post debit "assets:bank:yen" 500 JPY, debit "assets:bank" 7 USD, `+
		`credit "income:sales" 500 JPY, credit "income:sales" 7 USD`)
	r.reads("/", "Net income 500 JPY 7.00 USD since 2026-01-01, not converted")
	r.site.submit(t, "bank", "Price 2025-01-01 JPY 0.01 USD")
	r.reads("/", "Net income 12.00 USD since 2026-01-01, converted to USD")
}
