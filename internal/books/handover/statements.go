package handover

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"juno"
)

// The financial statements in the accounts' own currencies are computed here, as sums over the
// package's other files. So they need not fit the memory of a query, as the results of the SQL
// functions must. A test compares the two. The converted statements come from the SQL functions.

var (
	closingPostingsStatement = statement{
		text: "SELECT log_index, entry, date, account, kind, currency, net_debit " +
			"FROM closing_postings(:from, :to) WHERE " + inPage +
			" ORDER BY 1, 2, 4, 6, 7 LIMIT :rows",
		columns: 7, ofLog: true,
	}
	convertedIncomeStatement = convertedStatement("income_statement(:from, :to, :currency)")
	convertedSheetStatement  = convertedStatement("balance_sheet(:to, :currency)")
)

// convertedStatement returns the query of a financial statement in the reporting currency. function
// is the call of the SQL function that computes it. The query keeps the amounts of the accounts and
// the totals of the sections (depth 0), and leaves out the subtotals.
func convertedStatement(function string) statement {
	return statement{
		text: "SELECT coalesce(account, '') AS name, section, currency, " +
			"coalesce(amount, total) AS figure FROM " + function +
			" WHERE (amount IS NOT NULL OR depth = 0) AND coalesce(account, '') >= :first " +
			"ORDER BY 1, 2 LIMIT :rows",
		columns: 4,
	}
}

// sections lists the sections of the income statement and the balance sheet, in the order in which
// they are written.
var sections = []string{
	"asset", "liability", "equity", "income", "expense", "retained earnings",
	"current year earnings", "exchange difference", "unclassified", "liabilities and equity",
	"net income",
}

// figure is what the package's files say about one account in one currency. The amounts are debits
// less credits.
type figure struct {
	kind string // the kind of the account, such as "asset"
	// backdated is the sum of the backdated entries, and closedOut the sum of the closing entries.
	opening, closing, backdated, closedOut juno.Amount
}

// isResult reports whether accounts of a kind belong to the income statement.
func isResult(kind string) bool { return kind == "income" || kind == "expense" }

func (f *figure) isResult() bool { return isResult(f.kind) }

// turnover returns what the period has added to the balance, without the closing entries.
func (f *figure) turnover() (juno.Amount, error) {
	change, errChange := f.closing.Sub(f.opening)
	change, err := change.Sub(f.closedOut)
	return change, cmp.Or(errChange, err)
}

type figures map[balance]*figure

// of returns the figure of an account in a currency, and adds it if it is missing.
func (all figures) of(account, currency string) *figure {
	f := all[balance{account, currency}]
	if f == nil {
		f = &figure{}
		all[balance{strings.Clone(account), strings.Clone(currency)}] = f
	}
	return f
}

// moved returns the figures whose turnover is not zero. Only these contribute to the period's
// result, which is all that is needed once the next package has been checked against this one.
func (all figures) moved() figures {
	kept := figures{}
	for of, f := range all {
		if net, err := f.turnover(); err != nil || net.Sign() != 0 {
			kept[of] = f
		}
	}
	return kept
}

// closingPostings writes closing_postings.csv, adds its amounts to the figures, and warns of
// closing entries that post to income or expenses but to no equity account.
func (b *builder) closingPostings() error {
	// kinds says, for the closing entry at a log index, whether it posts to a result account and to
	// an equity account.
	type kinds struct {
		index          int64
		result, equity bool
	}
	var entries []kinds
	var count entryCount
	r, name := &b.report, closingPostingsFile.name
	err := b.table(&closingPostingsFile, func(t *table) error {
		return b.each(name, closingPostingsStatement, func(row []juno.Value) error {
			f := r.figures.of(row[3].Text, row[5].Text)
			f.kind = strings.Clone(row[4].Text)
			net, err := juno.ParseAmount(row[6].Plain())
			if err == nil {
				f.closedOut, err = f.closedOut.Add(net)
			}
			if err != nil {
				return b.folder.wrong(fmt.Errorf("%s: %w", name, err))
			}
			if count.add(row) || entries == nil {
				entries = append(entries, kinds{index: row[0].Integer})
				r.amends.noteClosing(placeOf(row))
			}
			if e := &entries[len(entries)-1]; net.Sign() != 0 {
				e.result, e.equity = e.result || f.isResult(), e.equity || f.kind == "equity"
			}
			debit, credit := sides(net.Sign() > 0, juno.AmountValue(net.Abs()))
			return t.add(row[2], row[3], row[5], debit, credit, row[0], row[1])
		}, r.args()...)
	})
	entries = slices.DeleteFunc(entries, func(e kinds) bool { return e.equity || !e.result })
	if len(entries) > 0 {
		r.Warnings = append(r.Warnings,
			fmt.Sprintf(noEquityWarning, len(entries), entries[0].index))
	}
	return err
}

// statementLine identifies a line of a financial statement: an account's amount, or, if the account
// is empty, the total of a section.
type statementLine struct {
	section string
	balance
}

// financialStatement holds the amounts of an income statement or a balance sheet.
type financialStatement struct {
	lines map[statementLine]juno.Amount
	err   error // the first error, such as a sum that is too large
}

func newFinancialStatement() *financialStatement {
	return &financialStatement{lines: map[statementLine]juno.Amount{}}
}

// add adds net, which is debits less credits, to a line and to the total of its section. Sections
// other than assets and expenses show credits as positive.
func (s *financialStatement) add(section string, of balance, net juno.Amount) {
	if net.Sign() == 0 {
		return
	}
	if section != "asset" && section != "expense" {
		net = net.Neg()
	}
	for _, account := range slices.Compact([]string{of.account, ""}) {
		line := statementLine{section, balance{account, of.currency}}
		sum, err := s.lines[line].Add(net)
		s.lines[line], s.err = sum, cmp.Or(s.err, err)
	}
}

// statements writes the income statement and the balance sheet, in the accounts' own currencies.
func (b *builder) statements() error {
	income, sheet := newFinancialStatement(), newFinancialStatement()
	// An account other than an asset also counts in the total "liabilities and equity". The balance
	// of a result account appears on the balance sheet only as part of the retained earnings.
	for _, of := range slices.SortedFunc(maps.Keys(b.report.figures), compareBalances) {
		f, total := b.report.figures[of], balance{currency: of.currency}
		if f.kind != "asset" {
			sheet.add("liabilities and equity", total, f.closing)
		}
		if !f.isResult() {
			sheet.add(cmp.Or(f.kind, "unclassified"), of, f.closing)
			continue
		}
		sheet.add("retained earnings", total, f.closing)
		change, err := f.turnover()
		income.err = cmp.Or(income.err, err)
		income.add(f.kind, of, change)
		income.add("net income", total, change)
	}
	if err := b.writeStatement(&incomeFile, income); err != nil {
		return err
	}
	return b.writeStatement(&sheetFile, sheet)
}

// converted writes the statements in the reporting currency, if the package has one. The nodes
// compute them.
func (b *builder) converted() error {
	if b.report.Currency == "" {
		return nil
	}
	args := append(b.report.args(), textArg("currency", b.report.Currency))
	for i, text := range []statement{convertedIncomeStatement, convertedSheetStatement} {
		f, s := convertedFiles[i], newFinancialStatement()
		err := b.each(f.name, text, func(row []juno.Value) error {
			amount, err := juno.ParseAmount(row[3].Plain())
			s.lines[statementLine{row[1].Text, balance{row[0].Text, row[2].Text}}] = amount
			s.err = cmp.Or(s.err, err)
			return nil
		}, args...)
		if err == nil {
			err = b.writeStatement(f, s)
		}
		if err != nil {
			return err
		}
	}
	return b.conversions(args)
}

// writeStatement writes the lines of s, ordered by section, account and currency.
func (b *builder) writeStatement(f *file, s *financialStatement) error {
	if s.err != nil {
		return b.folder.wrong(fmt.Errorf("%s: %w", f.name, s.err))
	}
	rank := func(l statementLine) int { // a total follows its accounts
		return 2*slices.Index(sections, l.section) - min(len(l.account), 1)
	}
	lines := slices.SortedFunc(maps.Keys(s.lines), func(x, y statementLine) int {
		return cmp.Or(cmp.Compare(rank(x), rank(y)), cmp.Compare(x.section, y.section),
			compareBalances(x.balance, y.balance))
	})
	return b.table(f, func(t *table) (err error) {
		for _, l := range lines {
			// The figure of an account goes into the column amount, and the figure of a section
			// into the column total.
			amount, total := sides(l.account != "", juno.AmountValue(s.lines[l]))
			err = cmp.Or(err, t.add(juno.TextValue(l.section), optional(l.account),
				juno.TextValue(l.currency), amount, total))
		}
		return err
	})
}
