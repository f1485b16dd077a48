package explorer_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"juno/internal/serve/gateway"
	"juno/internal/test/testenv"
)

// reads wants the parts of a text, between ellipses, on a page.
func (r *reader) reads(path, want string) {
	r.t.Helper()
	page := r.text(path)
	rest := page
	for part := range strings.SplitSeq(want, "…") {
		var found bool
		if _, rest, found = strings.Cut(rest, part); !found {
			r.t.Errorf("%s lacks %q:\n%s", path, part, page)
			return
		}
	}
}

func TestReportsByPeriod(t *testing.T) {
	r := serveBooks(t)
	const quarter = "?from=2025-01-01&to=2025-03-31"
	r.reads("/income-statement?by=month&currency=USD",
		"In USD 2025-01 2025-02 2025-03 Total Income 1,000.00 1,000.00…"+
			"Expenses 912.50…Net income 1,000.00 -912.50 87.50")
	r.reads("/income-statement"+quarter+"&convert=USD",
		"no price of JPY in USD on or before 2025-03-31…Price 2025-03-31 JPY RATE USD")
	r.site.submit(t, "bank", "Price 2025-03-31 JPY 0.007 USD")
	r.site.submit(t, "bank", "Price 2025-04-30 JPY 0.006 USD")
	r.site.submit(t, "bank", `Post date 2025-04-30 tag "closing" "x" `+
		`debit "income:sales" 1000 USD, credit "equity:capital" 1000 USD`)
	r.reads("/income-statement?by=quarter&convert=USD",
		"2025 Q1 2025 Q2 Total Income 2,750.00…Exchange difference -250.00 -250.00 "+
			"Net income 1,837.50 -250.00 1,587.50")
	r.reads("/income-statement?from=2025-01-01&to=2025-04-30&convert=USD", "Net income 1,587.50")
	r.reads("/income-statement"+quarter+"&currency=JPY&convert=USD",
		"only amounts in JPY, converted to USD…sales 1,750.00 USD…Net income 1,750.00 USD")
	r.reads("/income-statement?by=quarter&currency=jpy&convert=usd", "Net income 1,750.00 -250.00")
	r.reads("/balance-sheet?by=quarter&currency=USD", "2025 Q1 2025 Q2 Assets")
	r.reads("/balance-sheet?to=2025-04-30&convert=USD",
		"Current year earnings 1,837.50 USD Exchange difference -250.00 USD")
	r.reads("/income-statement?from=2026-01-01&to=2026-12-31&by=prior+year&currency=USD",
		"2025-01-01 to 2025-12-31 2026-01-01 to 2026-12-31 Income 1,000.00")
	if _, chart, _ := r.get("/chart?report=income-statement&currency=USD"); strings.Contains(chart,
		"-1,000.00") || !strings.Contains(chart, "1,000.00") {
		t.Errorf("the chart has the closing entry: %s", chart)
	}
	r.reads("/trial-balance?from=2025-03-01&to=2025-03-31&account=assets:bank+2",
		"Opening Debits Credits Closing Total 1,190.00 412.50 777.50")
	r.reads("/income-statement?by=month&from=2023-01-01&to=2025-12-31", "2023-01 2023-02")
	r.reads("/income-statement?by=month&from=2022-12-31&to=2025-12-31", "more than 36 months")
	if status, _, _ := r.get("/balance-sheet?by=week"); status != http.StatusBadRequest {
		t.Errorf("columns by week: status %d", status)
	}
}

func TestAmountsLinkToTheirPostings(t *testing.T) {
	r := serveBooks(t)
	const path = "/income-statement?by=month&currency=USD&from=2025-02-05&to=2025-03-20"
	for amount, want := range map[string]string{
		"1,000.00": "/journal?currency=USD&from=2025-02-05&kind=income&order=date&sums=all&" +
			"to=2025-02-28", // the total
		"900.00": "/statement?account=expenses%3Arent&currency=USD&from=2025-03-01&to=2025-03-20",
	} {
		if _, _, got := r.get(r.link(path, amount)); got != want {
			t.Errorf("%s leads to %q, want %s", amount, got, want)
		}
	}
}

func TestJournalByDate(t *testing.T) {
	r := serveBooks(t)
	r.reads("/journal", "2025-03-01…2025-03-31…2025-02-10")
	r.reads("/journal?order=date", "2025-03-31…2025-03-01…2025-02-10")
	r.reads("/journal?order=date&tag=order", "2025-03-31…2025-02-10")
	var posts []string
	for day := range 52 {
		posts = append(posts, fmt.Sprintf(`Post date 2024-%02d-01 memo "m%d." debit "assets:bank" `+
			`1 USD, credit "income:sales" 1 USD`, 12-day/5, day))
	}
	r.site.submit(t, "bank", "Group { "+strings.Join(posts, "; ")+" }")
	next := r.link("/journal?order=date", "More")
	if r.reads(next, "m48.…m45.…m51.…m50."); strings.Contains(r.text(next), "m49.") {
		t.Errorf("%s repeats an entry", next)
	}
}

// A page that ends with the only entry of its day must not shorten the next one.
func TestJournalPagesOfOneEntryADay(t *testing.T) {
	testenv.Slow(t)
	r := serveBooks(t)
	const page = 50
	for day := range 2*page + 1 {
		r.site.submit(t, "bank", fmt.Sprintf(`Post date %s memo "m%d." tag "daily" "yes" `+
			`debit "assets:bank" 7777 USD, credit "income:sales" 7777 USD`,
			time.Date(2024, 1, 1+day, 0, 0, 0, 0, time.UTC).Format(time.DateOnly), day))
	}
	for _, filter := range []string{"tag=daily", "min=7777&max=7777", "to=2024-12-31"} {
		for _, order := range []string{"", "&order=date"} {
			second := r.link("/journal?"+filter+order, "More")
			r.reads(second, fmt.Sprintf("m%d.…m1.", page))
			r.reads(r.link(second, "More"), "m0.")
		}
	}
}

func TestOverviewOfBooks(t *testing.T) {
	r := serveBooks(t)
	for _, text := range []string{
		`Open "suspense" floor none`, `Assert "assets:bank 2" 1190 USD on 2025-02-28`,
		`Assert "assets:bank 2" 777.50 USD on 2025-03-31`,
		`Assert "assets:bank:yen" 250000 JPY on 2025-03-31`,
		`Post date 2025-03-05 debit "suspense" 7.50 USD, credit "assets:bank 2" 7.50 USD`,
		`Post debit "assets:bank:yen" 5 JPY, credit "income:sales" 5 JPY`,
	} {
		r.site.submit(t, "bank", text)
	}
	r.reads("/", "Cash 9,007,199,254,741,263.01 USD…Net income 5 JPY…"+
		"Suspense -7.50 USD…Last balance assertions…"+
		"assets:bank 2 2025-03-31 777.50 USD changed assets:bank:yen 2025-03-31 250,000 JPY holds")
	r.reads("/transfers", "debited to the expense…Debited Credited")
}

func TestOverviewOfManyAccounts(t *testing.T) {
	testenv.Slow(t)
	r := &reader{t: t, site: serveEmpty(t, gateway.Options{})}
	for group := range 5 {
		var opens []string
		for i := range 1000 - group/4 { // sys:issuance has a row too
			opens = append(opens, fmt.Sprintf(`Open "a%d-%d" kind asset`, group, i))
		}
		r.site.submit(t, "bank", "Group { "+strings.Join(opens, "; ")+" }")
	}
	r.reads("/", "Cash 0")
	if r.site.submit(t, "bank", `Open "b"`); strings.Contains(r.text("/"), "Cash") {
		t.Error("the overview sums 5,001 balances")
	}
}
