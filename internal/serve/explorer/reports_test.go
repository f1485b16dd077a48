package explorer_test

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"html"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/contracts"
	"juno/internal/serve/gateway"
	"juno/internal/test/testenv"
	"juno/verify"
)

// oddAccount needs quoting in SQL, in an address and in HTML.
const oddAccount = "expenses:o'<i>&%"

// serveBooks serves the books of a small shop. The comments are the log indexes.
func serveBooks(t *testing.T) *reader {
	s := serveEmpty(t, gateway.Options{})
	for _, text := range []string{
		"CreateCurrency USD 2", "CreateCurrency JPY 0",
		`Group { Open "assets:bank" kind asset floor none; Open "assets:bank:yen" kind asset ` +
			`floor none; Open "assets:bank 2" kind asset floor none; Open "equity:capital" kind ` +
			`equity; Open "income:sales" kind income; Open "liabilities:vat" kind liability; ` +
			`Open "expenses:rent" kind expense floor none; Open "` + oddAccount +
			`" kind expense floor none; Open "expenses:unused" kind expense }`,
		`Post ref "cap" date 2025-01-02 memo "Capital" ` +
			`debit "assets:bank" 9007199254740993.01 USD, ` +
			`credit "equity:capital" 9007199254740993.01 USD`, // 5
		`Post ref "inv-1" date 2025-02-10 memo "Repairs, MÜLLER" tag "order" "17" ` +
			`debit "assets:bank 2" 1190 USD, credit "income:sales" 1000 USD, ` +
			`credit "liabilities:vat" 190 USD`, // 6
		`Post ref "inv-2" date 2025-03-31 memo "Export" tag "order" "18" tag "note" "by ship" ` +
			`debit "assets:bank:yen" 250000 JPY, credit "income:sales" 250000 JPY`, // 7
		`Post ref "rent" date 2025-03-01 memo "=Rent 100%" debit "expenses:rent" 900 USD, debit "` +
			oddAccount + `" 12.50 USD, credit "assets:bank" 500 USD, ` +
			`credit "assets:bank 2" 412.50 USD`, // 8
	} {
		s.submit(t, "bank", text)
	}
	return &reader{t: t, site: s}
}

var markup = regexp.MustCompile(`(<[^>]*>|[\s\x{2007}\x{2008}])+`)

// words returns a page without its markup.
func words(page string) string {
	return markup.ReplaceAllString(strings.ReplaceAll(page, "<wbr>", ""), " ")
}

// text returns what a page says below its frame.
func (r *reader) text(path string) string {
	r.t.Helper()
	_, page, _ := r.get(path)
	_, page, _ = strings.Cut(page, "<main")
	return html.UnescapeString(words(page))
}

// link returns where the first link whose text matches a pattern leads, or "".
func (r *reader) link(path, pattern string) string {
	r.t.Helper()
	_, page, _ := r.get(path)
	m := regexp.MustCompile(`href="([^"]*)"[^>]*>(<bdi>)?` + pattern + `<`).FindStringSubmatch(page)
	if m == nil {
		return ""
	}
	return html.UnescapeString(m[1])
}

// download returns the rows of a page's exact CSV file, without the header.
func (r *reader) download(path string) [][]string {
	r.t.Helper()
	_, file, _ := r.get(r.link(path, "Exact CSV"))
	rows, err := csv.NewReader(strings.NewReader(file)).ReadAll()
	if err != nil || len(rows) == 0 {
		r.t.Fatalf("%s: %v: %s", path, err, file)
	}
	return rows[1:]
}

func TestReports(t *testing.T) {
	r := serveBooks(t)
	for _, c := range []struct{ path, want string }{
		{"/tree", "Assets Balance " +
			"bank 250,000 JPY 9,007,199,254,740,493.01 USD " +
			"assets:bank itself 9,007,199,254,740,493.01 USD yen 250,000 JPY " +
			"bank 2 777.50 USD Total"},
		{"/tree", "Expenses Balance o'<i>&% 12.50 USD rent 900.00 USD unused Total 912.50 USD"},
		{"/tree?at=6&account=income", "Balance sales 1,000.00 USD Total 1,000.00 USD"},
		{"/trial-balance?currency=JPY", "sales 250,000 Total 250,000 250,000"},
		{"/trial-balance?to=2025-02-28", "Total 9,007,199,254,742,183.01 9,007,199,254,742,183.01"},
		{"/balance-sheet?currency=USD", "Retained earnings 87.50 USD " +
			"Current year earnings 0.00 USD Total 9,007,199,254,741,080.51 USD " +
			"Liabilities and equity 9,007,199,254,741,270.51 USD"},
		{"/balance-sheet?to=2024-12-31", "No accounts with a balance match"},
		{"/income-statement", "Net income 250,000 JPY 87.50 USD"},
		{"/income-statement?from=2025-03-01&to=2025-03-30", "Net income -912.50 USD"},
		{"/income-statement?from=2025-03-01&at=7", "Net income 250,000 JPY 0.00 USD"},
		{"/statement?account=assets:bank+2&from=2025-02-11", "USD 1,190.00 0.00 412.50 777.50"},
		{"/statement?account=assets:bank+2", "2025-02-10 6 Repairs, MÜLLER inv-1 " +
			"income:sales , " +
			"liabilities:vat 1,190.00 1,190.00 USD 2025-03-01 8 =Rent 100% rent expenses:rent , " +
			oddAccount + " 412.50 777.50 USD"},
		{"/statement?account=assets&currency=JPY", "inv-2 assets:bank:yen income:sales 250,000"},
		{"/statement?account=" + url.QueryEscape(oddAccount), "assets:bank , assets:bank 2 12.50"},
		{"/statement?account=nobody", `no account "nobody"`},
		{"/account?name=expenses", "USD 0.00 912.50 0.00 912.50"},
		{"/account?name=expenses:rent", "8 =Rent 100% assets:bank , assets:bank 2 900.00"},
		{"/transfers?reference=rent", "expenses:rent assets:bank 2 400.00 USD"},
		{"/transfers?reference=rent", "expenses:rent assets:bank 500.00 USD"},
		{"/journal?account=assets:b", `There is no account "assets:b"`},
		{"/journal?min=12,50", "12,50 is not an amount"},
		{"/journal?text=%00", "is not valid text"},
		{"/journal?text=" + strings.Repeat("a", 1024), "No journal entries match"},
		{"/journal?text=" + strings.Repeat("a", 1025), "1025 bytes, and may have at most 1024"},
		{"/statement?account=assets&to=2025-02-30", "2025-02-30 is not a date"},
		{"/income-statement?from=2025-02-01&to=2025-01-01", "ends before it begins"},
		{"/sql?sql=SELECT+amount,currency+FROM+transfers", "1,000.00 USD 190.00 USD 250,000 JPY"},
		{"/sql?sql=SELECT+extract(year+FROM+date),currency+FROM+transfers", "2025 JPY"},
		{"/sql?sql=SELECT+max(committed_at)+FROM+log&timezone=Asia/Tokyo", "01-05 18:00:00 +09:00"},
	} {
		if got := r.text(c.path); !strings.Contains(got, c.want) {
			t.Errorf("%.80s: want %q in\n%s", c.path, c.want, got)
		}
	}
}

// TestFilters checks that a list and its download have the same entries.
func TestFilters(t *testing.T) {
	testenv.Slow(t)
	r := serveBooks(t)
	entries := regexp.MustCompile(`href="/entries/(\d+)`)
	for path, want := range map[string]string{
		"/journal":                                 "8 7 6 5",
		"/journal?at=6":                            "6 5",
		"/journal?account=assets:bank":             "8 7 5", // not "assets:bank 2"
		"/journal?from=2025-03-01&to=2025-03-30":   "8",
		"/journal?min=1,000&max=1190&currency=USD": "6",
		"/journal?account=expenses&max=500":        "8",
		"/journal?account=income&max=500":          "",
		"/journal?reference=inv-1":                 "6",
		"/journal?reference=inv-1&account=equity":  "",
		"/journal?tag=order":                       "7 6",
		"/journal?tag=order%3D18&account=income":   "7",
		"/journal?tag=order&to=2025-02-28":         "6",
		"/journal?text=m%C3%BCller":                "6",
		"/journal?text=SHIP":                       "7",
		"/journal?text=%25":                        "8",
		"/journal?text='+OR+''%3D'":                "",
		"/transfers?account=income":                "7 6",
		"/transfers?text=rent&min=500":             "8",
		"/transfers?text=rent&min=501":             "",
		"/transfers?to=2025-01-31":                 "5",
	} {
		_, page, _ := r.get(path)
		var shown, saved []string
		for _, m := range entries.FindAllStringSubmatch(page, -1) {
			shown = append(shown, m[1])
		}
		for _, row := range r.download(path) {
			index, _, _ := strings.Cut(row[0], ".")
			saved = append(saved, index)
		}
		for _, all := range [][]string{shown, saved} {
			if got := strings.Join(slices.Compact(all), " "); got != want {
				t.Errorf("%s: shows %v and saves %v, want %s", path, shown, saved, want)
			}
		}
	}
}

// TestReportDownloads checks that files and receipts stay at the entry that the page showed.
func TestReportDownloads(t *testing.T) {
	r := serveBooks(t)
	for i, c := range []struct{ path, file, want string }{
		{
			"/tree?account=income&currency=JPY", "accounts-income-currency-JPY-at-8",
			`income:sales,account,JPY,250000`,
		},
		{
			"/trial-balance?account=liabilities", "trial-balance-liabilities-at-9",
			`vat,account,USD,,190.00`,
		},
		{
			"/balance-sheet?account=liabilities:vat", "balance-sheet-liabilities-vat-at-10",
			`vat,account,USD,190.00`,
		},
		{
			"/income-statement?to=2025-02-28", "income-statement-to-2025-02-28-at-11",
			`income,Total,total,USD,1000.00`,
		},
		{
			"/journal?reference=rent", "journal-reference-rent-at-12-4-escaped",
			`'=Rent 100%,,expenses:rent,900.00,,USD`,
		},
		{
			"/statement?account=liabilities", "statement-liabilities-at-13",
			`vat,assets:bank 2,,190.00,190.00,USD`,
		},
		{"/sql?sql=SELECT+count(*)+FROM+log", "answer", "\n14\n"},
	} {
		_, page, _ := r.get(c.path)
		link, rows := r.link(c.path, "CSV for spreadsheets"), len(r.download(c.path))
		at := r.site.ledger.Head().Index
		r.site.submit(t, "bank", fmt.Sprintf("CreateAccount later%d", i))
		answer, err := r.Get(r.site.URL + link)
		if err != nil {
			t.Fatal(err)
		}
		file, name := read(t, answer), answer.Header.Get("Content-Disposition")
		if !strings.Contains(strings.ReplaceAll(file, `"`, ""), c.want) ||
			!strings.Contains(name, `"`+c.file+`.csv"`) {
			t.Errorf("%s: %s has\n%s", c.path, name, file)
		}
		receipt := r.receipt(page)
		if receipt.At != at || len(receipt.Rows) != rows {
			t.Errorf("%s: a receipt of %d rows at %d, want %d rows at %d", c.path,
				len(receipt.Rows), receipt.At, rows, at)
		}
	}
}

// receipt sends the request of a page's Receipt button, and returns the verified receipt.
func (r *reader) receipt(page string) *juno.QueryReceipt {
	r.t.Helper()
	body := regexp.MustCompile(`value="([^"]*)" data-receipt`).FindStringSubmatch(page)[1]
	answer, err := r.Post(r.site.URL+"/v1/query/receipt", "application/json",
		strings.NewReader(html.UnescapeString(body)))
	if err != nil {
		r.t.Fatal(err)
	}
	return r.site.verified(r.t, read(r.t, answer))
}

// TestConsoleSettings: the dialect and the time zone reach the result, the files and the receipt.
func TestConsoleSettings(t *testing.T) {
	r := &reader{t: t, site: serveEmpty(t, gateway.Options{})}
	path := "/sql?dialect=postgres&timezone=Pacific/Kiritimati&sql=" +
		url.QueryEscape("SELECT '2026-02-05 12:00Z'::timestamptz::date, 10.0 / 3")
	_, page, _ := r.get(path)
	_, file, _ := r.get(r.link(path, "CSV for spreadsheets"))
	for _, got := range []string{
		words(page), file, fmt.Sprint(r.download(path)), fmt.Sprint(r.receipt(page).Rows),
	} {
		if !strings.Contains(got, "2026-02-06") || !strings.Contains(got, "3.3333333333333333") {
			t.Errorf("without the settings: %s", got)
		}
	}
	if got := r.text("/sql?sql=SELECT+1&timezone=Mars"); !strings.Contains(got, `"Mars"`) {
		t.Errorf("a zone that does not exist: %s", got)
	}
}

func read(t *testing.T, answer *http.Response) string {
	t.Helper()
	defer answer.Body.Close()
	var b bytes.Buffer
	if _, err := b.ReadFrom(answer.Body); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// verified returns a query receipt that holds for the site's ledger.
func (s *site) verified(t *testing.T, text string) *juno.QueryReceipt {
	t.Helper()
	receipt, err := juno.ParseQueryReceipt([]byte(text))
	if err == nil {
		_, err = verify.QueryReceipt(receipt, s.ledger.Genesis().ID())
	}
	if err != nil {
		t.Fatalf("%v: %s", err, text)
	}
	return receipt
}

func TestReportCharts(t *testing.T) {
	r := serveBooks(t)
	for query, want := range map[string]string{
		"income-statement": "{[2025-01 2025-02 2025-03] [{[0.00 1,000.00 0.00]} " +
			"{[0.00 0.00 912.50]} {[0.00 1,000.00 -912.50]}]}",
		"income-statement&from=2025-03-01&to=2025-03-02": "{[2025-03-01 2025-03-02] " +
			"[{[0.00 0.00]} {[912.50 0.00]} {[-912.50 0.00]}]}",
		"balance-sheet&account=liabilities&at=6&from=2025-02-10": "{[2025-02-10] " +
			"[{[0.00]} {[190.00]} {[-190.00]}]}",
		"statement&account=expenses&from=2020-11-30": "2024 Q4 2025 Q1] [{[0.00 0.00",
		"statement&account=income&from=0001-01-01":   "{[1978 1979 ",
		"statement&account=income&from=2025-01-01":   "[{[0.00 1,000.00 1,000.00]}]",
	} {
		var chart struct {
			Labels []string
			Series []struct{ Texts []string }
		}
		_, text, _ := r.get("/chart?currency=USD&report=" + query)
		if err := json.Unmarshal([]byte(text), &chart); err != nil ||
			!strings.Contains(fmt.Sprint(chart), want) {
			t.Errorf("%s: %v, %v, want %s", query, text, err, want)
		}
	}
}

// TestLongReports pages through reports that have more rows than a page shows.
func TestLongReports(t *testing.T) {
	testenv.Slow(t)
	r := serveBooks(t)
	var statements []string
	for i := range 230 {
		statements = append(statements, fmt.Sprintf(`Open "debts:c%03[1]d" kind liability; `+
			`Post debit "assets:bank" 10 USD, credit "debts:c%03[1]d" 10 USD`, i))
	}
	for group := range slices.Chunk(statements, 70) {
		r.site.submit(t, "bank", "Group { "+strings.Join(group, "; ")+" }")
	}
	if got := r.text("/balance-sheet"); !strings.Contains(got, "debts 2,300.00 USD c000") ||
		!strings.Contains(got, "130 more accounts 1,300.00 USD liabilities:vat 190.00 USD") {
		t.Errorf("the balance sheet does not add up: %s", got)
	}
	name := regexp.MustCompile(`\bc\d{3}\b`) // a random hash can end like a name
	for path, pages := range map[string]int{
		"/tree": 3, "/trial-balance": 3, "/journal?account=debts": 5, "/transfers": 5,
		"/statement?account=assets:bank": 3, "/statement?account=assets:bank&rows=1000": 1,
	} {
		var seen []string
		for next := path; next != ""; next = r.link(next, `(More|\d+ more accounts)`) {
			seen, pages = append(seen, name.FindAllString(r.text(next), -1)...), pages-1
		}
		n := len(seen)
		if slices.Sort(seen); n != 230 || len(slices.Compact(seen)) != n || pages != 0 {
			t.Errorf("%s: %d accounts, %d pages too few", path, n, pages)
		}
	}
}

// TestContractPayments: a payment into a contract is one transfer, to the contract's vault.
func TestContractPayments(t *testing.T) {
	testenv.Slow(t)
	r := serveBooks(t)
	hold, _ := contracts.Text("hold")
	for _, text := range []string{
		hold, "CreateAccount ann", "CreateAccount bob", "AdjustAccount ann 100 USD",
		`(hold.place! "stay" "ann" "bob" @2099-01-01 (withdraw! "ann" "USD" 50))`,
	} {
		r.site.submit(t, "bank", text)
	}
	rows := r.download("/transfers?from=2026-01-01&max=50")
	if len(rows) != 1 || strings.Join(rows[0][3:6], " ") != "ann v:hold/stay 50.00" {
		t.Errorf("the hold is the transfers %q", rows)
	}
	if got := r.text("/account?name=ann"); !strings.Contains(got, "v:hold/stay -50.00 50.00") {
		t.Errorf("the history of the payer: %s", got)
	}
	for _, path := range []string{
		"/transfers", "/entries/8", "/account?name=ann", "/statement?account=assets",
		"/sql?sql=SELECT+source,target+FROM+transfers",
	} {
		_, page, _ := r.get(path)
		for _, m := range links.FindAllStringSubmatch(page, -1) {
			if link := html.UnescapeString(m[1]); strings.HasPrefix(link, "/account?") {
				if status, _, _ := r.get(link); status != http.StatusOK {
					t.Errorf("%s links to %s: status %d", path, link, status)
				}
			}
		}
	}
}

func TestOverviewOmitsTermStarts(t *testing.T) {
	r := serveBooks(t)
	if strings.Contains(r.text("/"), "begins its term") ||
		!strings.Contains(r.text("/entries"), "begins its term") {
		t.Errorf("the overview:\n%s\nthe entries:\n%s", r.text("/"), r.text("/entries"))
	}
}

// The summary comes from sums, unless lines are to be hidden. These books have none to hide.
func TestStatementSummaryAgreesWithLines(t *testing.T) {
	r := serveBooks(t)
	checkSummaries(t, r, "", "&from=2025-02-11", "&from=2025-03-01&to=2025-03-01",
		"&currency=USD&at=7")

	// A copy from a snapshot has only the sums of the postings that were dated ahead.
	r.site.submit(t, "bank",
		`Post date 2026-01-20 debit "assets:bank" 3 USD, credit "income:sales" 3 USD`)
	r = r.shortened()
	checkSummaries(t, r, "&from=2026-01-15")
	if got := r.text("/statement?account=income&from=2026-01-15"); !strings.Contains(got,
		"USD 1,000.00 0.00 3.00 1,003.00") || !strings.Contains(got, "not retained") {
		t.Error(got)
	}
}

func checkSummaries(t *testing.T, r *reader, filters ...string) {
	t.Helper()
	summary := func(path string) string {
		_, page, _ := r.get(path)
		return regexp.MustCompile(`(?s)<table.*?</table>|has no postings`).FindString(page)
	}
	for _, account := range []string{"assets", "assets:bank", "income:sales", "expenses:unused"} {
		for _, filter := range filters {
			path := "/statement?account=" + account + filter
			got, want := words(summary(path)), words(summary(path+"&reversed=hidden"))
			if got != want || got == "" {
				t.Errorf("%s:\n got %s\nwant %s", path, got, want)
			}
		}
	}
}
