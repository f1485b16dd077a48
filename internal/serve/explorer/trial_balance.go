package explorer

import (
	"cmp"
	"fmt"
	"time"
)

// Income and expenses begin each year at zero. Traditional books achieve that with a closing entry,
// which Juno does not need. So the trial balance moves the balances that these accounts had before
// its year into one row, the retained earnings.

const (
	trialName = "trial-balance"

	// retainedName is the text in the column account of that row, in the downloads.
	retainedName = "'(retained earnings)'"
	// carriedSQL begins a subquery, and defines its table carried: the amounts that cancel the
	// earlier balance of each income and expense account, and add it to the retained earnings. Its
	// format argument is the last day of the previous year.
	carriedSQL = "(WITH earlier AS (SELECT account, currency, net_debit FROM balances(%s)\n" +
		"    WHERE kind IN ('income', 'expense')),\n" +
		"  carried AS (SELECT account, currency, -net_debit AS amount FROM earlier\n" +
		"    UNION ALL SELECT " + retainedName + ", currency, net_debit FROM earlier)\n"
	// carriedBalancesSQL and carriedTurnoversSQL complete that subquery. They add those amounts to
	// the rows of the report's table function, which is their second format argument.
	carriedBalancesSQL = carriedSQL + "  SELECT account, currency, sum(net_debit) AS net_debit\n" +
		"  FROM (SELECT account, currency, net_debit FROM %s\n" +
		"    UNION ALL SELECT * FROM carried) b\n" +
		"  GROUP BY account, currency HAVING sum(b.net_debit) <> 0) t"
	carriedTurnoversSQL = carriedSQL + "  SELECT account, currency, sum(opening) AS opening,\n" +
		"    sum(debits) AS debits, sum(credits) AS credits, sum(closing) AS closing\n" +
		"  FROM (SELECT account, currency, opening, debits, credits, closing FROM %s\n" +
		"    UNION ALL SELECT account, currency, amount, 0, 0, amount FROM carried) b\n" +
		"  GROUP BY account, currency\n" +
		"  HAVING sum(b.opening) <> 0 OR sum(b.debits) <> 0 OR sum(b.credits) <> 0) t"

	// trialRead begins the select list by which the page reads the report's statement (see
	// treeReport.read). There are no sections, and the row of retained earnings gets a NULL name.
	trialRead = "SELECT '' AS section, nullif(account, " + retainedName + ") AS name, currency, "
)

// trialBalance shows each account's balance on one day as a debit or a credit. If the filter has a
// first date, the report in the field turnover is shown instead: the opening balance, debits,
// credits and closing balance of the period. A trial balance has no sections, so both pass the
// empty SQL string to ofTree, which writes the WHERE clause.
var trialBalance = treeReport{
	name:    trialName,
	params:  []string{paramAccount, paramFrom, paramTo, paramYear, paramCurrency},
	columns: []string{"Debit", "Credit"},
	statement: func(f filter, _ layout) string {
		function := "balances(" + quoted(cmp.Or(f[paramTo], lastDate)) + ")"
		return "SELECT account, currency,\n" +
			"  iif(net_debit > 0, fixed(net_debit, currency), NULL) AS debit,\n" +
			"  iif(net_debit < 0, fixed(-net_debit, currency), NULL) AS credit\n" +
			"FROM " + f.carried(carriedBalancesSQL, function) +
			f.ofTree("account", "''") + "\nORDER BY account, currency"
	},
	read: trialRead + "debit, credit",
	turnover: &treeReport{
		name: trialName, columns: []string{"Opening", "Debits", "Credits", "Closing"},
		statement: func(f filter, _ layout) string {
			function := "trial_balance_for(" + quoted(f[paramFrom]) + ", " +
				quoted(cmp.Or(f[paramTo], lastDate)) + ")"
			return "SELECT account, currency, fixed(opening, currency) AS opening,\n" +
				"  fixed(debits, currency) AS debits, fixed(credits, currency) AS credits,\n" +
				"  fixed(closing, currency) AS closing\nFROM " +
				f.carried(carriedTurnoversSQL, function) +
				f.ofTree("account", "''") + "\nORDER BY account, currency"
		},
		read: trialRead + "opening, debits, credits, closing",
	},
}

// carried returns the FROM item of a trial balance. function is the call of the table function that
// yields the amounts. carried wraps it in format, which moves the income and the expenses of
// earlier years to the retained earnings.
func (f filter) carried(format, function string) string {
	// There are no earlier years if the financial year begins on the first possible date, or is not
	// set: the empty string sorts before every date.
	if f[paramYear] <= firstDate {
		return function
	}
	return fmt.Sprintf(format, quoted(addDate(f[paramYear], 0, -1)), function)
}

// chooseTrialYear validates the first day of the financial year. If the filter has none, it chooses
// the latest January 1 that follows a closed year and is not after the report's date. By default,
// income and expenses thus count as retained earnings only once their calendar year is closed.
// closedThrough is the date through which the books are closed. If it is empty, no year is chosen.
func (f filter) chooseTrialYear(closedThrough string) error {
	day := cmp.Or(f[paramFrom], f[paramTo], lastDate)
	if f[paramYear] > day {
		return wrong("The year of %s cannot begin on %s", day, f[paramYear])
	}
	if f[paramYear] == "" && closedThrough != "" {
		f[paramYear] = yearStart(min(day, addDate(closedThrough, 0, 1)))
	}
	return nil
}

// addDate adds years and days to a valid date.
func addDate(date string, years, days int) string {
	t, _ := time.Parse(time.DateOnly, date)
	return t.AddDate(years, 0, days).Format(time.DateOnly)
}
