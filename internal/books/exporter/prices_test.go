package exporter

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/internal/test/testenv"
)

// company returns the commands of two years with three currencies. JPY has only inverse prices.
func company(random *rand.Rand) []string {
	texts := []string{
		"CreateCurrency EUR 2", "CreateCurrency USD 2", "CreateCurrency JPY 0",
		"Price 2023-12-31 USD 0.9 EUR", "Price 2023-12-31 EUR 160 JPY",
	}
	accounts := strings.Fields(`asset:bank asset:receivable liability:loan equity:capital
		income:sales income:fees expense:rent expense:travel`)
	for _, name := range accounts {
		kind, _, _ := strings.Cut(name, ":")
		texts = append(texts, fmt.Sprintf("Open %q kind %s floor none", name, kind))
	}
	for range 200 {
		date := time.Date(2024, 1, 1+random.IntN(730), 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
		cents := 1 + random.IntN(500_000)
		amount := fmt.Sprintf("%d.%02d %s", cents/100, cents%100, []string{"EUR", "USD"}[cents%2])
		switch random.IntN(8) {
		case 0:
			texts = append(texts, fmt.Sprintf("Price %s USD 0.%d EUR", date, 8000+cents%1999))
		case 1:
			texts = append(texts, fmt.Sprintf("Price %s EUR %d.5 JPY", date, 150+cents%20))
		case 2:
			amount = fmt.Sprint(cents, " JPY")
		}
		texts = append(texts, fmt.Sprintf("Post date %s debit %q %s, credit %q %[3]s", date,
			accounts[random.IntN(len(accounts))], amount, accounts[random.IntN(len(accounts))]))
	}
	for i, amount := range []string{"700 EUR", "300 USD"} {
		texts = append(texts, fmt.Sprintf(`Post ref "close-%d" date 2025-06-30 `+
			`tag "closing" "2025" debit "income:sales" %s, credit "equity:capital" %[2]s`,
			i, amount))
	}
	return texts
}

// amounts returns the names and the amounts in EUR that a query selects.
func (b books) amounts(query string) balances {
	b.t.Helper()
	all := balances{}
	if err := each(b.t.Context(), b, 0, query, func(row []juno.Value) error {
		all.add(b.t, row[0].Text, "EUR", row[1].Plain())
		return nil
	}); err != nil {
		b.t.Fatalf("%s: %v", query, err)
	}
	return all
}

// A converted sheet balances, and its result is that of the income statement but for rounding. With
// -clients, hledger must compute the same amount for every account from the export.
func TestConvertedReports(t *testing.T) {
	testenv.Slow(t)
	for seed := range *seeds {
		b := newBooks(t)
		texts := company(rand.New(rand.NewPCG(seed, 1)))
		b.do(texts, make([]juno.Code, len(texts))...)
		const (
			sheet  = "balance_sheet('2025-09-30', 'EUR')"
			income = "income_statement('2025-01-01', '2025-09-30', 'EUR')"
		)
		if left := b.amounts("SELECT 'sheet', sum(iif(section = 'asset', total, -total)) FROM " +
			sheet + " WHERE depth = 0 AND section IN ('asset', 'liabilities and equity') " +
			"UNION ALL SELECT 'result', gap FROM (SELECT (SELECT sum(total) FROM " + sheet +
			" WHERE section IN ('current year earnings', 'exchange difference')) - total AS gap " +
			"FROM " + income + " WHERE section = 'net income') " +
			"WHERE abs(gap) > 0.04"); len(left) > 0 {
			t.Errorf("seed %d: the reports differ by %v", seed, left)
		}
		if *clients {
			b.compareConverted("2025-09-30", "2025-10-01")
		}
	}
}

// compareConverted compares the reports of 2025 up to a day, in EUR, with those of hledger.
func (b books) compareConverted(day, next string) {
	t, sheet := b.t, "balance_sheet('"+day+"', 'EUR')"
	income := "income_statement('2025-01-01', '" + day + "', 'EUR')"
	path := filepath.Join(t.TempDir(), "books.journal")
	if err := os.WriteFile(path, []byte(b.export()), 0o600); err != nil {
		t.Fatal(err)
	}
	const lines = "SELECT account, iif(section IN ('asset', 'expense'), amount, -amount) FROM "
	const own = " WHERE amount IS NOT NULL AND account IS NOT NULL"
	for query, words := range map[string]string{
		"SELECT account, net_debit FROM balances('" + day + "', 'EUR')": "-X EUR",

		lines + sheet + own + " AND section <> 'equity'": "-X EUR ^asset ^liability",
		lines + sheet + own + " AND section = 'equity'":  "--value=then,EUR ^equity",
		lines + income + own: "--value=then,EUR -b 2025-01-01 " +
			"^income ^expense not:tag:closing",
	} {
		want := balances{}
		for _, row := range hledger(t, append([]string{
			"-f", path, "balance", "-N", "--layout=bare", "-c", "1.00 EUR", "-e", next,
		}, strings.Fields(words)...)...) {
			want.add(t, row[0], row[1], row[2])
		}
		if got := b.amounts(query); len(want) == 0 && !strings.Contains(words, "equity") ||
			!maps.Equal(got, want) {
			t.Errorf("%s\n%v\nhledger has\n%v", query, got, want)
		}
	}
}
