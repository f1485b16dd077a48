package explorer_test

import (
	"fmt"
	"html"
	"net/http"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno/internal/node"
	"juno/internal/serve/gateway"
	"juno/internal/test/testenv"
)

// serveAwkwardBooks serves books in which a plain statement would rarely add up to a report's
// amount. They have closing entries, one of which is reversed with its group; parents that have
// postings of their own, or accounts of several kinds; two currencies; and a closed year.
func serveAwkwardBooks(t *testing.T, o gateway.Options) *reader {
	closing := func(date, debit, credit, amount string) string {
		return strings.Replace(posting(date, debit, credit, amount), "Post",
			`Post tag "closing" "x"`, 1)
	}
	return serveCommands(t, o, "CreateCurrency EUR 2", `Open "suspense" floor none`,
		"Price 2024-01-01 EUR 1.1 USD", "Price 2025-02-15 EUR 1.3 USD",
		opening("asset/bank", "expense/bank:fees", "asset/bank:euros", "asset/cash",
			"asset/shop:till", "asset/shop:stock", "income/shop:sales", "expense/Staff",
			"expense/Staff:Wages", "expense/rent", "equity/capital", "equity/equity:conversion",
			"liability/loan", "asset/cash:2", "asset/cash:advance"),
		posting("2024-01-10", "bank", "capital", "5000 USD"),
		posting("2024-03-10", "shop:till", "shop:sales", "900 USD"),
		posting("2024-04-10", "bank:euros", "shop:sales", "70 EUR"),
		posting("2024-05-10", "Staff", "bank", "11 USD"),
		posting("2024-06-10", "bank:fees", "bank", "3 USD"),
		closing("2024-12-31", "shop:sales", "capital", "600 USD"),
		"CloseBooks 2024-12-31",
		posting("2025-01-10", "shop:stock", "loan", "410 USD"),
		posting("2025-01-20", "Staff", "bank", "17 USD"),
		posting("2025-02-10", "Staff:Wages", "bank", "500 USD"),
		posting("2025-02-11", "rent", "cash", "120 USD"),
		posting("2025-02-12", "suspense", "bank", "7.50 USD"),
		`Post date 2025-02-20 debit "bank:euros" 100 EUR, credit "equity:conversion" 100 EUR, `+
			`debit "equity:conversion" 125 USD, credit "bank" 125 USD`,
		closing("2025-03-31", "capital", "Staff", "28 USD"),
		`Group ref "both" { `+closing("2025-04-01", "shop:sales", "capital", "300 USD")+"; "+
			posting("2025-04-01", "shop:till", "shop:sales", "45 USD")+" }",
		`Reverse "both" date 2025-05-01`,
		posting("2025-05-10", "shop:till", "shop:sales", "2000 USD"),
		posting("2025-05-11", "cash:2", "cash:advance", "9 USD"),
		posting("2026-01-02", "cash", "shop:sales", "64 USD"))
}

// reportsWithLinks are all reports whose amounts are links, in each of their forms.
var reportsWithLinks = strings.Fields(`/tree /cash /tree?account=shop /trial-balance
	/trial-balance?to=2024-12-31 /trial-balance?from=2025-02-01&to=2025-04-30
	/trial-balance?from=2025-01-01&account=Staff /trial-balance?from=2024-04-01
	/balance-sheet /balance-sheet?to=2024-06-30 /balance-sheet?to=2025-04-30
	/balance-sheet?to=2025-06-30&convert=USD /balance-sheet?by=year
	/balance-sheet?by=prior+year&to=2025-12-31&year=2024-04-01 /balance-sheet?by=year&convert=EUR
	/balance-sheet?section=equity /balance-sheet?section=retained+earnings
	/income-statement /income-statement?from=2025-01-01&to=2025-03-30
	/income-statement?by=quarter&from=2024-10-01&to=2025-06-30 /income-statement?account=Staff
	/income-statement?by=year&convert=USD /income-statement?currency=EUR&convert=USD
	/income-statement?by=prior+year&to=2025-12-31&at=20`)

var (
	tablePattern  = regexp.MustCompile(`(?s)<table.*?</table>`)
	rowPattern    = regexp.MustCompile(`(?s)<tr( class="[^"]*")?.*?</tr>`)
	cellPattern   = regexp.MustCompile(`(?s)<t[hd][ >].*?</t[hd]>`)
	amountPattern = regexp.MustCompile(`(?:<a href="([^"]*)">)?(?:<bdi>)?(-?[\d,]+\.\d\d)[< ]`)
	currencyCode  = regexp.MustCompile(`\b(USD|EUR)\b`)
)

// tableAmount is an amount in a table of a page.
type tableAmount struct {
	text, href, heading, currency string
	total                         bool // its row is a total, or belongs to a summary
}

// amountsIn returns the amounts in the tables of a page.
func amountsIn(page string) (all []tableAmount) {
	for _, table := range tablePattern.FindAllString(page, -1) {
		var headings []string
		head, _, _ := strings.Cut(table, "</thead>")
		for _, cell := range cellPattern.FindAllString(head, -1) {
			headings = append(headings, strings.TrimSpace(words(cell)))
		}
		for _, row := range rowPattern.FindAllStringSubmatch(table, -1) {
			cells := cellPattern.FindAllString(row[0], -1)
			for i, cell := range cells {
				m := amountPattern.FindStringSubmatch(cell)
				if m == nil || !strings.HasPrefix(cell, `<td class="num`) {
					continue
				}
				all = append(all, tableAmount{
					text: m[2], href: html.UnescapeString(m[1]),
					heading:  headings[max(len(headings)-len(cells)+i, 0)],
					currency: currencyCode.FindString(words(row[0] + head)),
					total:    strings.Contains(row[1], `"total`) || headings[0] == "Currency",
				})
			}
		}
	}
	return all
}

// checkLink follows the link of an amount, and requires that amount as a total of the page. It
// returns the path of that page.
func (r *reader) checkLink(from string, a tableAmount) string {
	r.t.Helper()
	status, page, led := r.get(a.href)
	path, _, _ := strings.Cut(led, "?")
	trial := strings.HasPrefix(from, "/trial-balance")
	headings := []string{"Net change", "Closing balance"}
	if a.heading == "Debits" || a.heading == "Credits" {
		headings = []string{a.heading}
	}
	var totals []string
	for _, b := range amountsIn(page) {
		if !b.total || b.currency != a.currency && b.currency != "" ||
			(path == "/journal" || path == "/statement") && !slices.Contains(headings, b.heading) {
			continue
		}
		totals = append(totals, b.text)
		// A trial balance shows debits and credits, whereas other pages have the sign of a kind.
		if trial && path != "/trial-balance" {
			totals = append(totals, strings.TrimPrefix("-"+b.text, "--"))
		}
	}
	if status != http.StatusOK || strings.Contains(page, `<div class="warning"`) ||
		!slices.Contains(totals, a.text) && (a.text != "0.00" || totals != nil) {
		r.t.Errorf("%s: %s %s under %q leads to %s, with status %d and the totals %q", from, a.text,
			a.currency, a.heading, led, status, totals)
	}
	return path
}

// checkLinksOf follows the link of every amount of some reports. It counts the pages that they lead
// to by their paths, and the amounts that are no links under the empty path.
func (r *reader) checkLinksOf(paths ...string) map[string]int {
	r.t.Helper()
	led, seen := map[string]int{}, map[tableAmount]bool{}
	for _, path := range paths {
		_, page, _ := r.get(path)
		amounts := amountsIn(page)
		if amounts == nil {
			r.t.Errorf("%s has no amounts: %s", path, r.text(path))
		}
		for _, a := range amounts {
			if a.href == "" {
				led[""]++
			} else if !seen[a] {
				seen[a] = true
				led[r.checkLink(path, a)]++
			}
		}
	}
	return led
}

func TestEveryFigureLeadsToItsTotal(t *testing.T) {
	testenv.Slow(t)
	r := serveAwkwardBooks(t, gateway.Options{})
	led := r.checkLinksOf(reportsWithLinks...)
	if led["/statement"] < 50 || led["/journal"] < 50 || led[""] > 80 {
		t.Errorf("the amounts lead to %v", led)
	}
	_, page, _ := r.get("/")
	figures := regexp.MustCompile(`<dt><a href="([^"]*)">[^<]*</a></dt><dd><div>([^ ]*) `).
		FindAllStringSubmatch(page, -1)
	for _, m := range figures {
		r.checkLink("/", tableAmount{text: m[2], href: html.UnescapeString(m[1]), currency: "USD"})
	}
	if len(figures) != 3 {
		t.Errorf("the overview has the figures %q", figures)
	}
}

func TestFiguresOfALimitedReader(t *testing.T) {
	testenv.Slow(t)
	s := serveAwkwardBooks(t, withTokens(t, shopToken)).site
	signIn(t, s.URL, "testpassword").checkLinksOf("/tree", "/trial-balance?from=2025-02-01",
		"/balance-sheet?to=2025-06-30", "/income-statement?by=year")
}

// shortened serves a copy of the ledger that begins with a snapshot of the present.
func (r *reader) shortened() *reader {
	t := r.t
	export, copied := filepath.Join(t.TempDir(), "export"), filepath.Join(t.TempDir(), "copy")
	if _, err := r.site.ledger.Export(t.Context(), export, false); err != nil {
		t.Fatal(err)
	}
	_, err := node.Import(t.Context(), export, copied, node.ImportOptions{})
	if err != nil {
		t.Fatal(err)
	}
	s := &site{}
	s.clock.Store(r.site.clock.Load())
	s.serve(t, copied, gateway.Options{})
	return &reader{t: t, site: s}
}

func TestFiguresAfterASnapshot(t *testing.T) {
	testenv.Slow(t)
	serveAwkwardBooks(t, gateway.Options{}).shortened().checkLinksOf("/tree", "/trial-balance",
		"/balance-sheet")
}

func TestSumsOfTheJournal(t *testing.T) {
	r := serveCommands(t, gateway.Options{}, opening("asset/bank", "income/sales"),
		group(51, func(i int) string {
			return posting(fmt.Sprintf("2025-01-%02d", 1+i/50), "bank", "sales", "2 USD")
		}), `Post memo "back" tag "a" "b" debit "sales" 5 USD, credit "bank" 5 USD`)
	r.says(map[string][]string{
		"/journal":                        {"!Sums of"},
		r.link("/journal", "Add up[^<]*"): {"Currency Debits Credits USD 107.00 107.00"},
		"/journal?format=print":           {"USD 107.00 107.00"},
		"/journal?to=2025-01-01":          {"USD 100.00 100.00"},
		"/journal?tag=a&account=bank":     {"Net change USD 0.00 5.00 -5.00"},
		"/journal?text=back&sums=all":     {"USD 5.00 5.00"},
		"/journal?account=sales&sums=all": {"USD 5.00 102.00 97.00"},
	})
	r.checkFile("/journal?account=sales", "Currency,Debits,Credits,Net change",
		"USD,5.00,102.00,97.00")
}
