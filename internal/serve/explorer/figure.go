package explorer

import (
	"cmp"

	"juno"
)

// An amount of a report links to a page whose total is that amount. The statement of an account is
// the most useful such page, but it always includes subaccounts of any kind and closing entries,
// and it does not convert. Whether that makes a difference takes further queries, so a report links
// to figurePath, which runs them only for the amount that the reader has chosen, and redirects.
const figurePath = "/figure"

const (
	// paramReport names the report that has the amount.
	paramReport = "report"
	// paramSince replaces paramFrom if the amount is a balance. Income and expenses count from that
	// day. Other accounts have their whole balance, and only their statement begins on that day.
	paramSince = "since"
)

// figureParams describe an amount. paramRetained is set for the retained earnings of a balance
// sheet, and paramReversed for a sum of debits or of credits.
var figureParams = []string{
	paramReport, paramAccount, paramSubaccounts, paramKind, paramFrom, paramSince, paramTo,
	paramCurrency, paramConvert, paramRetained, paramReversed,
}

// figure is an amount of a report, such as the balance of assets:bank in EUR on 2026-03-31.
type figure struct {
	*visit
	filter
}

// buildFigure redirects to the page that explains an amount.
func buildFigure(v *visit) (any, error) {
	var form report
	if err := form.readForm(v, figureParams); err != nil {
		return nil, err
	}
	if form.filter[paramReport] == "" {
		return nil, wrong("The address names no report. Follow the link of an amount in a report")
	}
	to, err := figure{v, form.filter}.details()
	return redirection(to), err
}

// details returns the address of the most useful page whose total is the amount.
func (g figure) details() (string, error) {
	f, narrowed := g.filter, g.narrowedReport()
	if converts, err := g.converts(); converts || err != nil {
		return narrowed, err
	}
	f[paramCurrency] = cmp.Or(f[paramConvert], f[paramCurrency])
	if err := g.applySince(); err != nil {
		return "", err
	}
	address, statement, err := g.postings()
	if err != nil {
		return narrowed, unlessRefused(err)
	}
	// A ledger that begins with a snapshot lacks postings. It may still have the statement's, and
	// otherwise can only show the amount's accounts.
	retained, err := g.hasHistory("postings WHERE log_index = 1")
	if !retained && err == nil && statement {
		retained, err = g.hasHistory(f.accountStatement())
	}
	if !retained {
		return narrowed, err
	}
	return address, err
}

// hasHistory reports whether the ledger has all entries that the rows of a table need.
func (g figure) hasHistory(table string) (bool, error) {
	g.lacks = 0
	err := g.each("SELECT 1 FROM "+table+" LIMIT 1", func([]juno.Value) {})
	return err == nil && g.lacks == 0, unlessRefused(err)
}

// applySince sets the first day of a balance if its account is income or an expense.
func (g figure) applySince() error {
	f := g.filter
	if f[paramSince] == "" || f[paramSince] > cmp.Or(f[paramTo], lastDate) {
		delete(f, paramSince)
		return nil
	}
	earned, err := g.hasAccount(f.accounts("name"), ofKind(kindEarnings))
	if earned {
		f[paramFrom] = f[paramSince]
	}
	return err
}

// postings returns the address of a page that adds up the amount's postings, and whether that page
// is a statement.
func (g figure) postings() (address string, statement bool, _ error) {
	f := g.filter
	// The income statement leaves out closing entries, and the retained earnings deduct them.
	ofIncome := f[paramReport] == incomeStatement.name
	if ofIncome || f[paramKind] == kindEarnings {
		row, err := g.one("SELECT 1 FROM " + f.closingPostings() + " c" +
			f.accounts("c.account").where() + " LIMIT 1")
		if row != nil && ofIncome {
			f[paramClosing] = without
		}
		if row != nil || err != nil {
			return g.journal(), false, err
		}
		if !ofIncome {
			return g.earlierIncome(), false, nil
		}
	}
	if fits, err := g.fitsStatement(); !fits {
		return g.journal(), false, err
	}
	f[paramFrom] = cmp.Or(f[paramFrom], f[paramSince])
	return g.with("/statement", paramAccount, paramFrom, paramTo, paramCurrency, paramReversed),
		true, nil
}

// converts reports whether the conversion may have changed the amount. It can change equity even in
// the reporting currency, since the value of conversion accounts goes to the exchange difference.
func (g figure) converts() (bool, error) {
	f := g.filter
	switch to := f[paramConvert]; {
	case to == "":
		return false, nil
	case f[paramKind] == "equity" || cmp.Or(f[paramCurrency], to) != to:
		return true, nil
	default:
		return g.hasAccount(f.accounts("name"), "currency <> "+quoted(to))
	}
}

// fitsStatement reports whether the amount covers all accounts that its statement has.
func (g figure) fitsStatement() (bool, error) {
	account := g.filter[paramAccount]
	if account == "" {
		return false, nil
	}
	others, err := g.hasAccount(conditions{within("name", account)},
		"NOT ("+g.filter.accounts("name").and()+")")
	return !others && err == nil, err
}

// hasAccount reports whether a row of the table accounts meets some conditions, and a further one.
func (g figure) hasAccount(c conditions, further string) (bool, error) {
	row, err := g.one("SELECT 1 FROM accounts" + append(c, further).where() + " LIMIT 1")
	return row != nil, err
}

// journal returns the address of the journal with the sums of the amount's postings.
func (g figure) journal() string {
	g.filter[paramOrder], g.filter[paramSums] = "date", allPages
	return g.with("/journal", paramAccount, paramSubaccounts, paramKind, paramFrom, paramTo,
		paramCurrency, paramClosing, paramRetained, paramOrder, paramSums)
}

// narrowedReport returns the address of the amount's report, with only its accounts and its period.
func (g figure) narrowedReport() string {
	f := g.filter
	f[paramSection], f[paramYear] = f[paramKind], cmp.Or(f[paramRetained], f[paramSince])
	if f[paramKind] == kindEarnings && f[paramReport] == balanceSheet.name {
		f[paramSection] = sectionRetained
	}
	return g.with("/"+f[paramReport], paramAccount, paramSubaccounts, paramFrom, paramTo,
		paramCurrency, paramConvert, paramSection, paramYear)
}

// earlierIncome returns the address of the income statement of the years that are retained.
func (g figure) earlierIncome() string {
	if year := g.filter[paramRetained]; year != "" {
		g.filter[paramTo] = addDate(year, 0, -1)
	}
	return g.with("/"+incomeStatement.name, paramTo, paramCurrency)
}

// with is Link with some of the amount's parameters.
func (g figure) with(path string, params ...string) string {
	var pairs []string
	for _, name := range params {
		pairs = append(pairs, name, g.filter[name])
	}
	return g.Link(path, pairs...)
}
