// Package audit generates a company's books, and queries of the kinds that auditors run on them.
// Both are functions of a seed, so a new seed gives queries for which nobody has tuned the engine.
// Read books.go first, then queries.go and tables.go.
//
// The queries of [Books.Queries] are in PostgreSQL's dialect. One with a LIMIT orders its rows
// completely, so every engine must return the same set of rows. BenchmarkAgainstPostgres compares
// their CPU time.
package audit

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"time"
)

// Books describes the books of two years.
type Books struct {
	Seed    uint64
	Entries int  // about how many journal entries they have
	Holds   bool // they have pending entries, which need rules version 4
	// Changes adds refunds, changes of accounts, prices, a contract, refused commands and a closed
	// year. It needs Holds and rules version 6.
	Changes bool
}

const (
	days        = 730
	banks       = 3
	revenues    = 12
	costs       = 30
	costCentres = 8
)

func (b Books) customers() int { return max(b.Entries/20, 10) }

func (b Books) projects() int { return max(b.Entries/400, 3) }

func (b Books) cards() int { return max(b.Entries/250, 3) }

func day(n int) string {
	return time.Date(2021, 1, 1+n, 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
}

func bank(n int) string     { return fmt.Sprint("assets:bank:", n) }
func customer(n int) string { return fmt.Sprintf("assets:receivable:c%06d", n) }
func card(n int) string     { return fmt.Sprintf("liabilities:card:k%05d", n) }
func revenue(n int) string  { return fmt.Sprintf("income:sales:s%02d", n) }
func cost(n int) string     { return fmt.Sprintf("expenses:e%02d", n) }

func money(cents int, currency string) string {
	return fmt.Sprintf("%d.%02d %s", cents/100, cents%100, currency)
}

func pick[T any](rng *rand.Rand, list ...T) T { return list[rng.IntN(len(list))] }

var memoWords = []string{"rent", "repairs", "licence", "freight", "advice", "Travel", "goods"}

// Commands returns the commands that make the books, for an operator. All of them are applied,
// except those that name [Unknown].
func (b Books) Commands() []string {
	commands, _ := b.CommandsAndStatement()
	return commands
}

// CommandsAndStatement also returns the bank's statement of [Savings] as CSV, for books with
// changes. An import matches each of its rows with an entry.
func (b Books) CommandsAndStatement() (commands []string, statement string) {
	k := &bookkeeper{Books: b, rng: rand.New(rand.NewPCG(b.Seed, 1))}
	k.add("CreateCurrency USD 2")
	k.add("CreateCurrency EUR 2")
	k.open(1, "liability", func(int) string { return "liabilities:tax" })
	k.open(banks, "asset", bank)
	k.open(revenues, "income", revenue)
	k.open(costs, "expense", cost)
	k.open(b.customers(), "asset", customer)
	if b.Holds {
		k.open(b.cards(), "liability", card)
	}
	if b.Changes {
		k.prepareChanges()
	}
	for k.number = range b.Entries {
		if b.Changes {
			k.change()
		}
		switch n := k.rng.IntN(200); {
		case b.Holds && k.number%10 == 9:
			k.hold()
		case n < 80 || len(k.unpaid) == 0:
			k.add("%s", k.invoice())
		case n < 150:
			k.add("%s", k.payment())
		case n < 194:
			k.add("%s", k.expense())
		case n < 198:
			k.add("Group { %s; %s }", k.expense(), k.invoice())
		case n < 199:
			k.add(`Reverse %q ref "rev-%07d" date %s`, k.take().reference, k.number, k.date())
		default:
			k.add(`Tag %q %q %q`, pick(k.rng, k.unpaid...).reference, pick(k.rng, "cc", "disputed"),
				pick(k.rng, "", "cc1", "yes"))
		}
	}
	if b.Changes {
		k.closeYear()
	}
	return k.commands, k.statement.String()
}

// bookkeeper writes the commands.
type bookkeeper struct {
	Books
	rng       *rand.Rand
	number    int
	unpaid    []invoice
	commands  []string
	statement strings.Builder
}

type invoice struct{ reference, customer, total string }

func (k *bookkeeper) add(format string, args ...any) {
	k.commands = append(k.commands, fmt.Sprintf(format, args...))
}

func (k *bookkeeper) open(n int, kind string, name func(int) string) {
	for i := range n {
		k.add(`Open %q kind %s floor none tag "region" "r%d"`, name(i), kind, i%5)
	}
}

// date returns the day that the books have reached, and for three entries in ten an earlier one.
func (k *bookkeeper) date() string {
	n := k.number * days / k.Entries
	if k.rng.IntN(10) < 3 {
		n = max(0, n-1-k.rng.IntN(90))
	}
	return day(n)
}

// amount returns a random amount, which is usually small and occasionally large.
func (k *bookkeeper) amount() (cents int, currency string) {
	return 100 + k.rng.IntN(pick(k.rng, 5_000, 50_000, 50_000, 1_000_000)),
		pick(k.rng, "USD", "USD", "USD", "EUR")
}

func (k *bookkeeper) head(prefix string) string {
	return fmt.Sprintf(`Post ref "%s-%07d" date %s memo "%s %d"`, prefix, k.number, k.date(),
		pick(k.rng, memoWords...), k.rng.IntN(10_000))
}

func (k *bookkeeper) invoice() string {
	net, currency := k.amount()
	i := invoice{
		fmt.Sprintf("inv-%07d", k.number), customer(k.rng.IntN(k.customers())),
		money(net+net/5, currency),
	}
	k.unpaid = append(k.unpaid, i)
	return fmt.Sprintf(`%s tag "cc" "cc%d" debit %q %s, credit %q %s, credit "liabilities:tax" %s`,
		k.head("inv"), k.rng.IntN(costCentres), i.customer, i.total,
		revenue(k.rng.IntN(revenues)), money(net, currency), money(net/5, currency))
}

// take removes an invoice from the unpaid ones, and returns it.
func (k *bookkeeper) take() invoice {
	at, last := k.rng.IntN(len(k.unpaid)), len(k.unpaid)-1
	i := k.unpaid[at]
	k.unpaid[at], k.unpaid = k.unpaid[last], k.unpaid[:last]
	return i
}

func (k *bookkeeper) payment() string {
	i := k.take()
	return fmt.Sprintf(`%s tag "invoice" %q debit %q %s, credit %q %[4]s`, k.head("pay"),
		i.reference, bank(k.rng.IntN(banks)), i.total, i.customer)
}

func (k *bookkeeper) expense() string {
	tags := pick(k.rng, "", fmt.Sprintf(`tag "cc" "cc%d"`, k.rng.IntN(costCentres)))
	if k.rng.IntN(10) == 0 {
		tags += fmt.Sprintf(` tag "project" "p%d"`, k.rng.IntN(k.projects()))
	}
	return fmt.Sprintf(`%s %s debit %q %s, credit %q %[4]s`, k.head("exp"), tags,
		cost(k.rng.IntN(costs)), money(k.amount()), bank(k.rng.IntN(banks)))
}

// hold reserves the amount of a card payment, and in nine cases of ten captures it.
func (k *bookkeeper) hold() {
	k.add(`Post ref "hold-%07d" pending debit %q %s, credit %q %[3]s`, k.number,
		card(k.rng.IntN(k.cards())), money(k.amount()), bank(banks-1))
	if k.rng.IntN(10) > 0 {
		k.add(`Capture "hold-%07d" %s`, k.number, strings.TrimPrefix(k.head("cap"), "Post "))
	}
}
