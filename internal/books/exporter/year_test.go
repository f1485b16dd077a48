package exporter

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/books/importer"
	"juno/internal/node"
	"juno/internal/test/testenv"
)

// bankRow is a movement at the bank, in cents.
type bankRow struct {
	date            time.Time
	text            string
	amount, balance int
}

// year is what a company books by hand in each month, and what its bank knows.
type year struct {
	commands [12][]string
	rows     map[string][]bankRow
}

var bankAccounts = [][2]string{
	{"asset:bank", "EUR"}, {"asset:savings", "EUR"}, {"asset:usd", "USD"},
}

func cents(n int) string {
	a, _ := juno.NewRatio(int64(n), 100)
	return a.String()
}

func (y *year) move(account string, date time.Time, text string, amount int) {
	balance := amount
	if rows := y.rows[account]; len(rows) > 0 {
		balance += rows[len(rows)-1].balance
	}
	y.rows[account] = append(y.rows[account], bankRow{date, text, amount, balance})
}

func inventYear(random *rand.Rand) *year {
	y := &year{rows: map[string][]bankRow{}}
	for day := range 365 {
		date := time.Date(2025, 1, 1+day, 0, 0, 0, 0, time.UTC)
		amount, commands := 1000*(1+random.IntN(12)), &y.commands[date.Month()-1]
		account := bankAccounts[2*random.IntN(2)]
		post := func(reference, debit, credit string, early int) {
			*commands = append(*commands, fmt.Sprintf("Post %s date %s debit %q %s %s, "+
				"credit %q %[4]s %[5]s", reference,
				date.AddDate(0, 0, -early).Format(time.DateOnly), debit, cents(amount), account[1],
				credit))
		}
		switch kind := random.IntN(8); kind {
		case 0, 1, 2: // an invoice, whose payment the statement names, or is booked by hand
			post(fmt.Sprintf(`ref "inv-%d"`, day), "asset:receivable", "income:sales", 0)
			if kind > 0 {
				post([]string{"", fmt.Sprintf(`ref "pay-%d"`, day)}[kind-1], account[0],
					"asset:receivable", random.IntN(min(4, date.Day())))
			}
			y.move(account[0], date, fmt.Sprint("Invoice ", day), amount)
		case 3:
			y.move("asset:bank", date, "To savings", -amount)
			y.move("asset:savings", date, "From checking", amount)
		case 4:
			*commands = append(*commands, fmt.Sprintf("Price %s USD 0.%d EUR",
				date.Format(time.DateOnly), 8500+random.IntN(1000)))
		default:
			y.move(account[0], date, "Travel", -amount)
		}
	}
	return y
}

// statement returns a month and some days before it. Each quarter has another wording.
func (y *year) statement(account string, month time.Month, overlap int) string {
	text := "Date,Text,Amount,Balance\n"
	from := time.Date(2025, month, 1-overlap, 0, 0, 0, 0, time.UTC)
	for _, r := range y.rows[account] {
		if !r.date.Before(from) && r.date.Month() <= month {
			text += fmt.Sprintf("%s,%s Q%d,%s,%s\n", r.date.Format(time.DateOnly), r.text,
				(month+2)/3, cents(r.amount), cents(r.balance))
		}
	}
	return text
}

type importingClient struct {
	queried
	*node.Client
}

type queried struct{ books }

// importText imports a statement with options, and returns the id of the import if it wrote.
func (b books) importText(ledger importer.Ledger, text string, options ...string) []string {
	b.t.Helper()
	var o importer.Options
	for _, option := range options {
		if name, value, _ := strings.Cut(option, " "); o.Set(name, value) != nil {
			b.t.Fatal(option)
		}
	}
	file, err := bookfile.Read(b.t.Context(), strings.NewReader(text), o.File)
	if err != nil {
		b.t.Fatal(err)
	}
	defer file.Close()
	plan, err := importer.Check(b.t.Context(), ledger, file, "bank", o, nil)
	if err != nil {
		b.t.Fatalf("%s%q: %v", text, options, err)
	}
	r, err := plan.Apply(b.t.Context(), nil)
	if err != nil {
		b.t.Fatal(err)
	}
	return r.IDs
}

// A company imports overlapping statements, some of them wrongly at first. Each must then agree
// with the books, and nothing may be left of the mistakes.
func TestAYearOfStatements(t *testing.T) {
	testenv.Slow(t)
	for seed := range (*seeds + 1) / 2 {
		random, b := rand.New(rand.NewPCG(seed, 2)), newBooks(t)
		y := inventYear(random)
		texts := []string{
			"CreateCurrency EUR 2", "CreateCurrency USD 2", "Price 2024-12-31 USD 0.9 EUR",
		}
		for name := range strings.FieldsSeq(`asset:bank asset:savings asset:usd asset:receivable
			income:sales expense:travel equity:suspense`) {
			kind, _, _ := strings.Cut(name, ":")
			texts = append(texts, fmt.Sprintf("Open %q kind %s floor none", name, kind))
		}
		b.do(texts, make([]juno.Code, len(texts))...)
		for month, texts := range y.commands {
			b.do(texts, make([]juno.Code, len(texts))...)
			for _, i := range random.Perm(len(bankAccounts)) {
				account := bankAccounts[i]
				text := y.statement(account[0], time.Month(month+1), random.IntN(10))
				if strings.Count(text, "\n") > 1 {
					b.importMonth(random, text, "account "+account[0], "currency "+account[1])
				}
			}
		}
		want := balances{}
		for _, account := range bankAccounts {
			rows := y.rows[account[0]]
			want.add(t, account[0], "EUR", cents(rows[len(rows)-1].balance))
		}
		got := b.amounts("SELECT account, net_debit FROM balances('2025-12-31') " +
			"WHERE kind NOT IN ('income', 'expense')")
		if fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("seed %d: the books have %v, and the bank %v", seed, got, want)
		}
		if *clients {
			b.compareConverted("2025-12-31", "2026-01-01")
		}
	}
}

func (b books) importMonth(random *rand.Rand, text string, options ...string) {
	client, err := b.Client("bank")
	if err != nil {
		b.t.Fatal(err)
	}
	ledger := importingClient{queried{b}, client}
	options = append(options, "counter-account equity:suspense")
	mistakes := [][]string{{"negate"}, {}, {"account asset:receivable"}}
	if n := random.IntN(2 * len(mistakes)); n < len(mistakes) {
		wrong := strings.ReplaceAll(text, " Q", " W")
		// The import would refuse most mistakes, unless its checks are switched off. Without the
		// balances, a row of a short statement can look like the sum of the others.
		forced := append(mistakes[n], "match none", "columns Balance=-", "balance-rows post")
		for _, id := range b.importText(ledger, wrong, append(options, forced...)...) {
			_, err := importer.Undo(b.t.Context(), ledger, "bank", id, importer.Options{})
			if err != nil {
				b.t.Fatal(err)
			}
		}
	}
	b.importText(ledger, text, append(options, "match invoice -> asset:receivable",
		"match travel -> expense:travel", "match to savings -> asset:savings",
		"match from checking -> asset:bank")...)
}
