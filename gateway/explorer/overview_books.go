package explorer

import (
	"errors"

	"juno"
	"juno/internal/command/journal"
)

// bookkeeping is the part of the overview for a ledger whose accounts have kinds.
type bookkeeping struct {
	Figures    []bookFigure
	Reconciled Table
}

// bookFigure is a sum of balances in each currency.
type bookFigure struct {
	Name, Href, Note string
	Lines            []moneyLine
}

const (
	// overviewBalancesMax limits the balances that the overview adds up. The overview is reloaded
	// as entries commit, so it must stay cheap.
	overviewBalancesMax = 5000

	// kindsSQL counts the balances up to a limit, and those among them that have a kind.
	kindsSQL = "SELECT count(*), count(kind) FROM " +
		"(SELECT kind FROM accounts WHERE name > '' LIMIT ?) a"
	// cashSQL adds up the assets in whose names a segment begins with a word such as cash or bank.
	// hledger recognizes cash by a similar rule.
	cashSQL = "SELECT currency, sum(book_balance) FROM balances(?1) WHERE kind = 'asset' AND " +
		`regexp('(?i)(^|:)(cash|bank|checking|cheque|savings?|current)\b', account) ` +
		"GROUP BY currency"
	// resultSQL returns the net income from the day ?2 to the day ?1, in each currency.
	// convertedResultSQL takes the first day, the last day and the currency to convert to.
	resultSQL = "SELECT currency, total FROM income_statement(?2, ?1) " +
		"WHERE section = 'net income'"
	convertedResultSQL = "SELECT currency, total FROM income_statement(?, ?, ?) " +
		"WHERE section = 'net income'"
	// mainCurrencySQL returns the currency that most accounts with a kind have.
	mainCurrencySQL = "SELECT currency FROM accounts WHERE kind IS NOT NULL AND currency IS NOT " +
		"NULL GROUP BY currency ORDER BY count(*) DESC, currency LIMIT 1"
	// reconciledSQL returns the newest assertion of each balance, and whether it or an earlier one
	// no longer holds. It reads only the assertions from a given day on. An assertion records the
	// balance of an account on a day, usually from a bank statement. A backdated entry can make it
	// false.
	reconciledSQL = "SELECT account, date, fixed(asserted, currency) AS balance, currency, " +
		"CASE WHEN NOT holds THEN 'changed' WHEN broken > 0 THEN 'earlier one changed' " +
		"ELSE 'holds' END AS assertion FROM (SELECT account, date, asserted, currency, holds, " +
		"count(*) FILTER (WHERE NOT holds) OVER (PARTITION BY account, currency) AS broken, " +
		"row_number() OVER (PARTITION BY account, currency ORDER BY date DESC) AS n " +
		"FROM assertions WHERE date >= ?) a WHERE n = 1 " +
		"ORDER BY holds, account, currency LIMIT ?"
)

// hasKinds reads the first overviewBalancesMax+1 balances. It reports whether one of them has a
// kind, and whether the ledger has at most overviewBalancesMax balances.
func (v *visit) hasKinds() (kinds, few bool, _ error) {
	row, err := v.one(kindsSQL, juno.IntegerValue(overviewBalancesMax+1))
	if row == nil {
		return false, false, unlessRefused(err)
	}
	return row[1].Integer > 0, row[0].Integer <= overviewBalancesMax, nil
}

// unlessRefused returns nil for the error of a statement that the nodes have refused, for example
// because they lack the history. It returns other errors unchanged.
func unlessRefused(err error) error {
	if _, refused := errors.AsType[*juno.QueryError](err); refused {
		return nil
	}
	return err
}

// bookkeeping returns the figures of the books and the latest reconciliations. It returns nil for a
// ledger without kinds, or with too many balances. A figure whose statement is refused is left out.
func (v *visit) bookkeeping() (*bookkeeping, error) {
	if kinds, few, err := v.hasKinds(); !kinds || !few {
		return nil, err
	}
	b, today := &bookkeeping{}, v.today()
	year := yearStart(today)
	suspenseSQL := "SELECT currency, sum(net_debit) FROM balances(?1) WHERE " +
		within("account", journal.Suspense) + " GROUP BY currency"
	figures := []struct {
		bookFigure
		text string
		args []juno.Value
	}{
		{
			bookFigure{"Cash", v.Link("/balance-sheet", paramTo, today), "on " + today, nil},
			cashSQL,
			[]juno.Value{juno.TextValue(today)},
		},
		{
			bookFigure{
				"Net income", v.Link("/income-statement", paramFrom, year, paramTo, today),
				"since " + year, nil,
			},
			resultSQL,
			[]juno.Value{juno.TextValue(today), juno.TextValue(year)},
		},
		{
			bookFigure{
				"Suspense", v.Link("/journal", paramAccount, journal.Suspense),
				"debits less credits that still need an account", nil,
			},
			suspenseSQL,
			[]juno.Value{juno.TextValue(lastDate)},
		},
	}
	// Assertions are shown from the beginning of last year. A date is the number YYYYMMDD, so the
	// subtraction goes back one year.
	since := juno.TextValue(yearStart((journal.DateOf(v.Time) - 1_00_00).String()))
	v.prefetch(reconciledSQL, since, juno.IntegerValue(overviewRows))
	for _, f := range figures {
		v.prefetch(f.text, f.args...)
	}
	for _, f := range figures {
		var err error
		f.Lines, err = v.moneyLines(f.text, f.args)
		if f.text == resultSQL && len(f.Lines) > 1 && err == nil {
			err = v.convertResult(&f.bookFigure, year, today)
		}
		if err == nil {
			b.Figures = append(b.Figures, f.bookFigure)
		} else if unlessRefused(err) != nil {
			return nil, err
		}
	}
	b.Reconciled = Table{
		Caption: "Last reconciliation", Stack: true,
		Empty: "No balance was reconciled this year or last year. The command Assert records " +
			"that an account agrees with the bank's balance.",
	}
	_, err := v.table(&b.Reconciled, overviewRows, reconciledSQL, since,
		juno.IntegerValue(overviewRows))
	return b, unlessRefused(err)
}

// convertResult replaces the net incomes in several currencies by one amount, in the currency that
// most accounts with a kind have. If a price is missing, it leaves them unconverted.
func (v *visit) convertResult(f *bookFigure, from, to string) error {
	row, err := v.one(mainCurrencySQL)
	if row == nil {
		return err
	}
	lines, err := v.moneyLines(convertedResultSQL,
		[]juno.Value{juno.TextValue(from), juno.TextValue(to), row[0]})
	f.Href = v.Link("/income-statement", paramFrom, from, paramTo, to, paramConvert, row[0].Text)
	if err != nil {
		f.Note += ", not converted" // the linked page says why
		return unlessRefused(err)
	}
	f.Lines, f.Note = lines, f.Note+", converted"
	return nil
}

// moneyLines returns the amounts of a statement that selects a currency and an amount.
func (v *visit) moneyLines(text string, args []juno.Value) ([]moneyLine, error) {
	var all sums
	err := v.scan(text, func(row []juno.Value) error {
		amount, err := amountOf(&row[1])
		if err != nil {
			return err
		}
		return all.add(row[0].Text, []juno.Amount{amount})
	}, args...)
	if len(all) == 0 || err != nil {
		return []moneyLine{{Amount: "0"}}, err
	}
	// The amounts are formatted like one cell of a tree with a single column.
	w := &treeWriter{visit: v, shownTree: shownTree{Columns: []string{""}}}
	cells := w.cells(all)
	return cells[0], w.err
}
