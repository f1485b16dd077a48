//go:build integration

package explorer_test

import (
	"bytes"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"juno/internal/serve/gateway"
)

// generatedBooks has 300 accounts with long names and large amounts, in two currencies and 36
// months. income has the cents that each month has earned in each currency, as in "2024-03 USD".
func generatedBooks(t *testing.T) (r *reader, income map[string]int64) {
	const long = " of the subsidiary in Llanfairpwllgwyngyllgogerychwyrndrobwllllantysiliogogogoch"
	accounts := []string{"asset/Assets:Bank", "equity/Equity:Capital"}
	for i := range 298 {
		parent := []string{
			"expense/Expenses:Staff:Person", "income/Income:Shop", "expense/Expenses:Staff:Person",
			"asset/Assets:Current Assets:Customer", "liability/Liabilities:=Loan <b>",
		}[i%5]
		accounts = append(accounts, fmt.Sprint(parent, " ", i, long[:len(long)*(i%7/6)]))
	}
	r = serveCommands(t, gateway.Options{}, "CreateCurrency EUR 2", "Price 2023-01-01 USD 0.9 EUR",
		opening(accounts...), posting("2023-01-01", "Assets:Bank", "Equity:Capital", "5000 EUR"),
		`Post ref "hold" pending debit "Assets:Bank" 1234567.89 USD, `+
			`credit "Equity:Capital" 1234567.89 USD`,
		`Post ref "ended" pending debit "Assets:Bank" 70 USD, credit "Equity:Capital" 70 USD`,
		`Capture "ended" 30 USD`)
	random, income := rand.New(rand.NewPCG(1, 2)), map[string]int64{}
	for first := 0; first < 432; first += 108 {
		r.site.submit(t, "bank", group(108, func(i int) string {
			i += first
			kind, name, _ := strings.Cut(accounts[2+i%298], "/")
			month := fmt.Sprintf("%d-%02d", 2023+i%36/12, 1+i%12)
			cents, currency := random.Int64N(1e12), []string{"EUR", "USD"}[(i/298+i%298/3)%2]
			amount := fmt.Sprintf("%d.%02d %s", cents/100, cents%100, currency)
			income[month+" "+currency] += map[string]int64{"income": cents, "expense": -cents}[kind]
			if kind == "asset" || kind == "expense" {
				return posting(month+"-15", name, "Assets:Bank", amount)
			}
			return posting(month+"-15", "Assets:Bank", name, amount)
		}))
	}
	return r, income
}

// figures is a set of amounts, each after the last word of its heading, as in "Debit 1200.00".
type figures map[string]bool

var (
	shownAmount = regexp.MustCompile(`^-?[\d,]+\.\d\d$`)
	unitSuffix  = regexp.MustCompile(` \(?(EUR|USD)\)?$`)
)

func lastWord(heading string) string {
	heading = unitSuffix.ReplaceAllString(heading, "")
	return heading[strings.LastIndex(heading, " ")+1:]
}

// add adds a text if it is an amount. Some tables leave a zero empty, so zeros do not count.
func (f figures) add(heading, text string) {
	text = unitSuffix.ReplaceAllString(strings.TrimSpace(text), "")
	if shownAmount.MatchString(text) && text != "0.00" {
		f[lastWord(heading)+" "+strings.ReplaceAll(text, ",", "")] = true
	}
}

// ofFile returns the figures of a CSV file, and the last words of its headings.
func ofFile(rows [][]string) (all figures, headingWords map[string]bool) {
	all, headingWords = figures{}, map[string]bool{}
	var headings []string
	for _, row := range rows {
		switch {
		case strings.Join(row, "") == "": // another table follows
			headings = nil
		case headings == nil:
			headings = row
		default:
			for i, text := range row[:min(len(row), len(headings))] {
				all.add(headings[i], text)
				headingWords[lastWord(headings[i])] = true
			}
		}
	}
	return all, headingWords
}

// cellsOnScreen returns each visible cell of the page's tables with the heading that a reader sees
// above it, or in it on a phone. The rows that add up omitted accounts are left out. The totals
// above a report belong to its only column.
const cellsOnScreen = `[...document.querySelectorAll(".scroll table")].flatMap(table => {
	const heads = [...table.tHead.rows[0].cells].map(
		h => [h.getBoundingClientRect(), h.textContent]);
	let omitted;
	return [...table.querySelectorAll("tr")].flatMap(row => {
		if (!row.matches(".continued"))
			omitted = /^[\d,]+ (more|earlier) account/.test(row.innerText);
		return omitted ? [] : [...row.querySelectorAll("td.num")].map(cell => {
			const label = getComputedStyle(cell, "::before").content.match(/^"(.*?) ?"/);
			const right = cell.getBoundingClientRect().right;
			const above = heads.find(([box]) => Math.abs(box.right - right) < 2);
			return [label?.[1] ?? above?.[1] ?? "nothing", cell.textContent];
		});
	});
}).concat([...document.querySelectorAll(".totals dd div")].map(
	total => [document.querySelector("th.num").textContent, total.textContent]))`

// nextPages returns the addresses at which the page's lists continue.
const nextPages = `[...document.querySelectorAll("main a")].filter(
	a => /^(More|[\d,]+ more accounts?)$/.test(a.textContent)).map(a => a.href)`

// ofScreen returns the figures of a report on a screen, including its further pages.
func (b *browser) ofScreen(url string, screen look) figures {
	all := figures{}
	b.look(screen)
	for waiting := []string{url}; len(waiting) > 0; waiting = waiting[1:] {
		b.open(waiting[0])
		for _, cell := range eval[[][2]string](b, cellsOnScreen) {
			all.add(cell[0], cell[1])
		}
		waiting = append(waiting, eval[[]string](b, nextPages)...)
	}
	return all
}

var printedWord = regexp.MustCompile(`xMax="([\d.]+)" yMax="([\d.]+)">([^<]*)</word>`)

// ofPrint returns the figures of a PDF file. An amount belongs to the latest heading that ends
// where it does, since both are aligned to the right.
func ofPrint(t *testing.T, pdf []byte, headingWords map[string]bool) figures {
	extract := exec.CommandContext(t.Context(), "pdftotext", "-bbox", "-", "-")
	extract.Stdin = bytes.NewReader(pdf)
	out, err := extract.Output()
	if err != nil {
		t.Fatal(err)
	}
	type word struct {
		right, bottom float64
		text          string
	}
	all, headings := figures{}, []word{}
	for page := range strings.SplitSeq(string(out), "<page ") {
		var words []word
		for _, m := range printedWord.FindAllStringSubmatch(page, -1) {
			right, _ := strconv.ParseFloat(m[1], 64)
			bottom, _ := strconv.ParseFloat(m[2], 64)
			words = append(words, word{right, bottom, m[3]})
		}
		// A currency right after an amount or a heading is a part of it.
		for _, w := range words {
			for _, unit := range words {
				gap := unit.right - w.right
				if gap > 0 && gap < 36 && math.Abs(unit.bottom-w.bottom) < 2 &&
					unitSuffix.MatchString(" "+unit.text) {
					words = append(words, word{unit.right, w.bottom, w.text})
				}
			}
		}
		slices.SortStableFunc(words, func(a, b word) int { return int(a.bottom) - int(b.bottom) })
		for _, w := range words {
			if headingWords[w.text] {
				headings = append(headings, w)
			}
			for _, h := range slices.Backward(headings) {
				if math.Abs(h.right-w.right) < 1 {
					all.add(h.text, w.text)
					break
				}
			}
		}
	}
	return all
}

// checkAgreement compares each figure of a report on a laptop and on a phone with its CSV, its
// workbook and its print.
func (b *browser) checkAgreement(r *reader, name, path string) {
	b.t.Helper()
	r.checkWorkbook(path)
	want, headingWords := ofFile(r.csvRows(path))
	compare := func(where string, got figures) {
		for _, pair := range [][2]figures{{want, got}, {got, want}} {
			extra := slices.DeleteFunc(slices.Sorted(maps.Keys(pair[0])),
				func(figure string) bool { return pair[1][figure] })
			if len(extra) > 0 {
				b.t.Errorf("%s: the CSV has %d figures and the %s %d; only one has %d such as %q",
					path, len(want), where, len(got), len(extra), extra[:min(len(extra), 4)])
			}
		}
	}
	compare("phone", b.ofScreen(r.site.URL+path, screens[1]))
	b.glance("agreement-" + name + "-390.png")
	compare("laptop", b.ofScreen(r.site.URL+path, screens[0]))
	b.open(r.site.URL + path)
	b.glance("agreement-" + name + "-1280.png")
	compare("print", ofPrint(b.t, b.pdf("agreement-"+name), headingWords))
}

func TestBrowserAgreement(t *testing.T) {
	b := openBrowser(t)
	r, income := generatedBooks(t)
	const years = "?from=2023-01-01&to=2025-12-31"
	for name, path := range map[string]string{
		"tree": "/tree", "trial": "/trial-balance", "turnover": "/trial-balance?from=2024-01-01",
		"sheet": "/balance-sheet?to=2025-06-30", "income": "/income-statement" + years,
		"months":    "/income-statement" + years + "&by=month",
		"sheets":    "/balance-sheet" + years + "&by=month&convert=EUR",
		"quarters":  "/income-statement?from=2025-01-01&to=2025-12-31&by=quarter",
		"statement": "/statement?account=Assets:Bank&from=2024-01-01", "cash": "/cash",
		"journal":   "/journal?from=2025-07-01&sums=all",
		"transfers": "/transfers?from=2025-07-01",
		"accounts":  "/accounts?prefix=Income", "pending": "/pending?state=all",
	} {
		t.Run(name, func(t *testing.T) {
			parent := b.t
			defer func() { b.t, r.t = parent, parent }()
			b.t, r.t = t, t
			b.checkAgreement(r, name, path)
		})
	}
	// The renderings could agree on wrong figures, so the net incomes are compared with the sums
	// that the generator has kept.
	rows := r.csvRows("/income-statement" + years + "&by=month")
	for _, row := range rows {
		for i := 4; i < 4+36 && row[0] == "Net income"; i++ {
			cents, _ := strconv.ParseInt(strings.Replace(row[i], ".", "", 1), 10, 64)
			income[rows[0][i]+" "+row[3]] -= cents
		}
	}
	for month, difference := range income {
		if difference != 0 {
			t.Errorf("the net income of %s is wrong by %d cents", month, difference)
		}
	}
}

func TestBrowserAgreementOfImports(t *testing.T) {
	b, r := openBrowser(t), serveWorkshop(t)
	for _, name := range []string{"open-items", "imports", "prices", "restatements"} {
		b.checkAgreement(r, name, "/"+name)
	}
}
