package explorer

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/journal"
)

// bookkeeping is the part of the overview for a ledger whose accounts have kinds.
type bookkeeping struct {
	Figures    []bookFigure
	Reconciled Table
}

// moneyLine is an amount with its currency, such as {"1,200.00", "EUR"}.
type moneyLine struct{ Amount, Currency string }

// bookFigure is a sum of balances in each currency.
type bookFigure struct {
	Name, Href, Note string
	Lines            []moneyLine
	// counted and doubtful are the accounts of the cash, and those that may be cash too.
	counted, doubtful []string
}

const (
	// overviewBalancesMax limits the balances that the overview adds up. The overview is reloaded
	// as entries commit, so it must stay cheap.
	overviewBalancesMax = 5000

	// kindsSQL counts the balances up to a limit, and those among them that have a kind.
	kindsSQL = "SELECT count(*), count(kind) FROM " +
		"(SELECT kind FROM accounts WHERE name > '' LIMIT ?) a"
	// resultSQL returns the net income from the day ?2 to the day ?1, in each currency.
	// convertedResultSQL takes the first day, the last day and the currency to convert to.
	resultSQL = "SELECT currency, total FROM income_statement(?2, ?1) " +
		"WHERE section = 'net income'"
	convertedResultSQL = "SELECT currency, total FROM income_statement(?, ?, ?) " +
		"WHERE section = 'net income'"
	// mainCurrencySQL returns the currency that most accounts with a kind have.
	mainCurrencySQL = "SELECT currency FROM accounts WHERE kind IS NOT NULL AND currency IS NOT " +
		"NULL GROUP BY currency ORDER BY count(*) DESC, currency LIMIT 1"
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
	b.Reconciled = Table{Caption: "Last balance assertions", Stack: true}
	year := yearStart(today)
	suspenseSQL := "SELECT currency, sum(book_balance) FROM balances(?1) WHERE " +
		within("account", journal.Suspense) + " GROUP BY currency"
	figures := []struct {
		bookFigure
		text string
		args []juno.Value
	}{
		{
			bookFigure{Name: "Cash", Href: v.Link("/cash", paramTo, today), Note: "on " + today},
			"SELECT currency, book_balance, account, section FROM " + fmt.Sprintf(cashSQL, "?1") +
				" WHERE section IS NOT NULL",
			[]juno.Value{juno.TextValue(today)},
		},
		{
			bookFigure{
				Name: "Net income", Note: "since " + year,
				Href: v.Link("/income-statement", paramFrom, year, paramTo, today),
			},
			resultSQL,
			[]juno.Value{juno.TextValue(today), juno.TextValue(year)},
		},
		{
			bookFigure{
				Name: "Suspense", Note: "still to be assigned to accounts",
				Href: v.Link("/journal", paramAccount, journal.Suspense, paramSums, allPages),
			},
			suspenseSQL,
			[]juno.Value{juno.TextValue(lastDate)},
		},
	}
	// Assertions are shown from the beginning of last year. A date is the number YYYYMMDD, so the
	// subtraction goes back one year.
	since := juno.TextValue(yearStart((journal.DateOf(v.Time) - 1_00_00).String()))
	v.prefetch(limitedSQL)
	v.prefetch(reconciledSQL+v.limit(&b.Reconciled, overviewRows), since)
	for _, f := range figures {
		v.prefetch(f.text, f.args...)
	}
	for _, f := range figures {
		err := f.read(v, f.text, f.args)
		if f.text == resultSQL && len(f.Lines) > 1 && err == nil {
			err = v.convertResult(&f.bookFigure, year, today)
		}
		// A limited reader's zero may only mean that the accounts are hidden.
		if err == nil && (f.Href != "" || !v.Limited) {
			b.Figures = append(b.Figures, f.bookFigure)
		} else if unlessRefused(err) != nil {
			return nil, err
		}
	}
	var err error
	if b.Reconciled.Empty, err = v.none("balance assertions", notAsserted); err != nil {
		return nil, err
	}
	return b, unlessRefused(v.paged(&b.Reconciled, overviewRows, reconciledSQL, since))
}

const notAsserted = "No balance was asserted this year or last year. The command Assert " +
	"records that an account agrees with the bank's balance."

// convertResult replaces the net incomes in several currencies by one amount, in the currency that
// most accounts with a kind have. If a price is missing, it leaves them unconverted.
func (v *visit) convertResult(f *bookFigure, from, to string) error {
	row, err := v.one(mainCurrencySQL)
	if row == nil {
		return err
	}
	var converted bookFigure
	err = converted.read(v, convertedResultSQL,
		[]juno.Value{juno.TextValue(from), juno.TextValue(to), row[0]})
	if err != nil {
		f.Note += ", not converted"
		return unlessRefused(err)
	}
	f.Href = v.Link("/income-statement", paramFrom, from, paramTo, to, paramConvert, row[0].Text)
	f.Lines, f.Note = converted.Lines, f.Note+", converted to "+juno.Clean(row[0].Text)
	return nil
}

// read adds up the rows of a statement that selects a currency and an amount. For the cash, an
// account and its section follow, and the note names the accounts.
func (f *bookFigure) read(v *visit, text string, args []juno.Value) error {
	var all sums
	err := v.scan(text, func(row []juno.Value) error {
		amount, err := amountOf(&row[1])
		if err != nil {
			return err
		}
		if len(row) > 2 && row[3].Text == sectionMaybeCash {
			f.doubtful = append(f.doubtful, juno.Clean(row[2].Text))
			return nil
		} else if len(row) > 2 {
			f.counted = append(f.counted, juno.Clean(row[2].Text))
		}
		return all.add(sum{row[0].Text, []juno.Amount{amount}})
	}, args...)
	if err != nil {
		return err
	}
	if f.counted != nil {
		f.Note += ", in " + someAccounts(f.counted)
	}
	if f.doubtful != nil {
		f.Note += ", without " + someAccounts(f.doubtful) + ", which may be cash"
	}
	switch {
	case len(all) > 0:
	case f.doubtful != nil:
		f.Lines = []moneyLine{{Amount: "Not known"}}
	default: // there is nothing to show, and the account suspense need not even exist
		f.Lines, f.Href = []moneyLine{{Amount: "0"}}, ""
	}
	for i, s := range all {
		if i == currenciesMax {
			f.Lines = append(f.Lines, moneyLine{Amount: counted(len(all)-i, "other")})
			break
		}
		amount, err := v.money(s.amounts[0], s.currency)
		if err != nil {
			return err
		}
		f.Lines = append(f.Lines, moneyLine{amount, juno.Clean(s.currency)})
	}
	return nil
}

// someAccounts names the accounts of some balances, or counts them if they are many.
func someAccounts(names []string) string {
	if names = slices.Compact(names); len(names) > namesMax {
		return counted(len(names), "account")
	}
	return strings.Join(names, ", ")
}
