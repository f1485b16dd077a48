package metamorphic

import (
	"fmt"
	"math/big"
	"strings"
)

// checkPair compares the reports in a pair of currencies, such as 'USD/EUR', with sums of the
// postings in the first currency. Balances have the last day's rate, and income and expenses have
// the rate of each posting's day. The scripts only set prices of EUR in USD.
func (w *world) checkPair(from, to string) {
	const day = "2024-12-31"
	rateOn := func(date string) *big.Rat {
		rate := ratOf(w.ask("SELECT rate FROM prices WHERE base = 'EUR' AND date <= '" + date +
			"' ORDER BY date DESC, log_index DESC LIMIT 1")[0])
		if from == "USD" {
			rate.Inv(rate)
		}
		return rate
	}
	const postings = "SELECT account, date, iif(side = 'D', amount, -amount) FROM postings " +
		"WHERE currency = '%[1]s' AND date <= '" + day + "'"
	const results = "SELECT * FROM (" + postings + " AND date >= '2024-01-01' UNION ALL " +
		"SELECT account, date, -net_debit FROM closing_postings('2024-01-01', '" + day + "') " +
		"WHERE currency = '%[1]s') p " +
		"WHERE account IN (SELECT name FROM accounts WHERE kind IN ('income', 'expense'))"
	for _, c := range []struct {
		report, postings string
		rate             func(date string) *big.Rat
	}{
		{
			"SELECT account, net_debit FROM balances('" + day + "', '%s/%s') WHERE net_debit <> 0",
			postings, func(string) *big.Rat { return rateOn(day) },
		},
		{
			"SELECT account, iif(section = 'income', -amount, amount) FROM income_statement(" +
				"'2024-01-01', '" + day + "', '%s/%s') WHERE account IS NOT NULL AND amount <> 0",
			results, rateOn,
		},
	} {
		sums := map[string]*big.Rat{}
		for _, row := range w.ask(fmt.Sprintf(c.postings, from)) {
			cells := strings.Split(row, "|")
			amount := ratOf(cells[2])
			amount.Mul(amount, c.rate(cells[1]))
			if sum := sums[cells[0]]; sum != nil {
				amount.Add(amount, sum)
			}
			sums[cells[0]] = amount
		}
		text := fmt.Sprintf(c.report, from, to)
		for _, row := range w.ask(text) {
			account, amount, _ := strings.Cut(row, "|")
			if sums[account] == nil {
				staysClosed.failf("%s has %s, which has no postings in %s", text, row, from)
			}
			sums[account].Sub(sums[account], ratOf(amount))
		}
		// What is left is the rounding to cents.
		for account, left := range sums {
			if left.Abs(left).Cmp(big.NewRat(1, 200)) > 0 {
				staysClosed.failf("%s is wrong by %s for %s", text, left.FloatString(4), account)
			}
		}
	}
}

// ratOf reads an exact amount, such as 1.5 or 1%3.
func ratOf(text string) *big.Rat {
	r, ok := new(big.Rat).SetString(strings.Replace(text, "%", "/", 1))
	if !ok {
		works.failf("%q is no amount", text)
	}
	return r
}
