package explorer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/journal"
)

// statementPage is the postings of an account and its subaccounts in a period, by accounting date.
type statementPage struct {
	report
	Account string
	Tabs    []NavLink
	Summary Table
	Chart   *chartPlace
	Lines   Table

	bank   bankView
	parent bool // there are accounts below it
}

// Heading returns the title of the page.
func (s *statementPage) Heading() string {
	if s.Account == "" {
		return "Statement"
	}
	return s.Account
}

const (
	// statementRows is how many rows a statement or a register shows on a page, unless paramRows
	// says otherwise.
	statementRows = 100

	// summarySQL returns the opening balance, the debits, the credits and the closing balance of
	// each currency. Its format argument is the source of the lines, a call of account_statement.
	// That function marks each line as opening, posting or closing.
	summarySQL = "SELECT currency, " +
		"fixed(total(iif(line = 'opening', book_balance, NULL)), currency) AS opening, " +
		"fixed(total(debit), currency) AS debits, fixed(total(credit), currency) AS credits, " +
		"fixed(total(iif(line = 'closing', book_balance, NULL)), currency) AS closing, " +
		"fixed(total(iif(line = 'closing', book_balance, NULL)) - " +
		"total(iif(line = 'opening', book_balance, NULL)), currency) AS net_change " +
		"FROM %s GROUP BY currency ORDER BY currency"
	// sumsSQL returns the same rows as summarySQL, but avoids sorting all lines. It reads only the
	// opening balances, which are the first lines, and adds up the postings. Its format arguments
	// are the source of the lines, the conditions on postings, and the sign of a credit.
	sumsSQL = "SELECT currency, fixed(total(opening), currency) AS opening, " +
		"fixed(total(debit), currency) AS debits, fixed(total(credit), currency) AS credits, " +
		"fixed(total(opening) + %[3]d * (total(credit) - total(debit)), currency) AS closing, " +
		"fixed(%[3]d * (total(credit) - total(debit)), currency) AS net_change " +
		"FROM (SELECT currency, book_balance AS opening, NULL AS debit, NULL AS credit " +
		"FROM (SELECT line, currency, book_balance FROM %[1]s " +
		"LIMIT (SELECT count(*) FROM currencies)) a WHERE line = 'opening' " +
		"UNION ALL SELECT currency, NULL, iif(side = 'D', sum(amount), NULL), " +
		"iif(side = 'C', sum(amount), NULL) FROM postings p%[2]s GROUP BY currency, side) b " +
		"GROUP BY currency ORDER BY currency"
	// linesSQL has two format arguments: the expression for the counterparties, and the source of
	// the lines.
	linesSQL = "SELECT s.date, s.line, s.log_index, s.reference, s.memo, s.account,\n" +
		"  %s AS counterparties,\n" +
		"  fixed(s.debit, s.currency) AS debit, fixed(s.credit, s.currency) AS credit,\n" +
		"  fixed(s.book_balance, s.currency) AS balance, s.currency\nFROM %s"
	// shownLinesSQL has the format arguments of linesSQL, and optional columns in two places: the
	// reference and the account, and whether a line is cleared.
	shownLinesSQL = "SELECT s.date, s.log_index, s.memo, %[3]s %[1]s AS counterparties, " +
		"fixed(s.debit, s.currency) AS debit, fixed(s.credit, s.currency) AS credit, " +
		"fixed(s.book_balance, s.currency) AS balance, s.currency%[4]s FROM %[2]s"
)

func buildStatement(v *visit) (any, error) {
	s := &statementPage{}
	params := []string{paramAccount, paramFrom, paramTo, paramCurrency, paramReversed, paramRows}
	return s, s.run(v, params, func() error {
		if account := s.filter[paramAccount]; account != "" {
			s.Account = juno.Clean(account)
			return s.read(v, account)
		}
		return nil
	})
}

func (s *statementPage) read(v *visit, account string) (err error) {
	s.Subtitle, s.Summary.Caption = s.filter.period(), "Summary"
	s.Summary.Empty = "The account has no postings in this period or before it."
	s.Summary.Stack = true
	v.prefetch(accountExistsSQL, juno.TextValue(account))
	v.prefetch(childSQL, childRange(account)...)
	v.prefetch(firstKindSQL(account))
	var c conditions
	c.compare("s.currency =", s.filter[paramCurrency])
	if s.bank, err = v.bankView(s.filter); err != nil {
		return err
	}
	if s.parent, err = v.isParent(account); err != nil {
		return err
	}
	if s.bank.hides {
		s.Subtitle += ", without reversed pairs"
	}
	source := s.bank.source(s.filter.accountStatement())
	if err := s.summary(v, account, source+c.where()); err != nil {
		return err
	}
	if s.Tabs, err = v.accountTabs(account); err != nil {
		return err
	}
	if s.bank.imported {
		s.Tabs = append(s.Tabs,
			NavLink{"Open items", v.dated("/open-items", paramAccount, account), false})
	}
	text := fmt.Sprintf(linesSQL, lineCounterparties("group_concat"), source+c.where())
	if err := s.offer(v, "statement", text, &s.Lines, &s.Summary); err != nil {
		return err
	}
	var currencies []string
	for _, row := range s.Summary.Rows {
		currencies = append(currencies, row[0].Text)
	}
	s.Chart = v.chartOf("statement", s.filter, currencies)
	// The list leaves out the opening and closing lines, which the summary shows.
	err = s.lines(v, source+append(c, "s.line = 'posting'").where())
	if len(s.Summary.Warnings)+len(s.Lines.Warnings) > 0 && err == nil {
		s.AsClosed, err = v.asClosedLinks(cmp.Or(s.filter[paramTo], lastDate))
	}
	return err
}

// summary reads the totals of each currency. It prefers the faster sums of the postings. It adds up
// the statement's lines instead if reversed pairs are hidden, if the node lacks early postings, or
// if it refuses the sums.
func (s *statementPage) summary(v *visit, account, lines string) error {
	if !s.bank.hides {
		sums := s.Summary
		err := s.readSums(v, &sums, account, lines)
		if err == nil && sums.Lacks == 0 {
			s.Summary = sums
			return nil
		}
		if err := unlessRefused(err); err != nil {
			return err
		}
	}
	return v.paged(&s.Summary, partsMax, fmt.Sprintf(summarySQL, lines))
}

// readSums reads the summary into t by sumsSQL. lines is the source of the statement's lines.
func (s *statementPage) readSums(v *visit, t *Table, account, lines string) error {
	sign, err := v.bookSign(account, true)
	if err != nil {
		return err
	}
	var c conditions
	if s.parent {
		c.within("p.account", account)
	} else {
		c.compare("p.account =", account)
	}
	c.compare("p.currency =", s.filter[paramCurrency])
	c.compare("p.date >=", s.filter[paramFrom])
	c.compare("p.date <=", s.filter[paramTo])
	return v.paged(t, partsMax, fmt.Sprintf(sumsSQL, lines, c.where(), sign))
}

// lines reads one page of the postings.
func (s *statementPage) lines(v *visit, source string) error {
	own := "s.reference, "
	if s.parent || isFile(v.format) {
		own += "s.account, "
	}
	read := func(cleared string) error {
		s.Lines = Table{Caption: "Postings by date", Empty: "No postings.", Stack: true}
		return v.paged(&s.Lines, statementRows, fmt.Sprintf(shownLinesSQL,
			lineCounterparties("json_group_array"), source, own, cleared))
	}
	err := read(s.bank.clearedColumn(s.filter))
	if err != nil && unlessRefused(err) == nil && s.bank.imported {
		err = read("") // the nodes' release may lack open_items
	}
	// A warning that the summary already shows is not repeated.
	s.Lines.Warnings = slices.DeleteFunc(s.Lines.Warnings,
		func(text string) bool { return slices.Contains(s.Summary.Warnings, text) })
	return err
}

// accountStatement returns the call of the table function that has the lines of the statement.
func (f filter) accountStatement() string {
	return "account_statement(" + quoted(f[paramAccount]) + ", " + quotedOrNull(f[paramFrom]) +
		", " + quotedOrNull(f[paramTo]) + ")"
}

func quotedOrNull(s string) string {
	if s == "" {
		return "NULL"
	}
	return quoted(s)
}

// lineCounterparties is counterparties for the line s of a statement.
func lineCounterparties(aggregate string) string {
	return counterparties(aggregate, "s.account", "s.debit IS NOT NULL",
		"x.log_index = s.log_index AND x.entry = s.entry AND x.currency = s.currency")
}

// counterparties returns a SQL expression that lists the accounts on the other side of a posting.
// aggregate is the SQL function that joins their names. The other arguments are SQL expressions.
// account is the posting's account. If the condition paid holds, the result has the accounts that
// it paid; otherwise, the accounts that paid it. The condition same selects the rows x that belong
// to the same journal entry or log entry, and have the same currency.
//
// The transfers name those accounts, unless the posting shares its side with another account.
// Juno has then paired the postings by itself, possibly through the transit account, and the
// expression lists the whole other side instead. A transfer whose other account is hidden from the
// reader is no such pair.
func counterparties(aggregate, account, paid, same string) string {
	own, other := "iif("+paid+", x.source, x.target)", "iif("+paid+", x.target, x.source)"
	transfers := " FROM transfers x\n      WHERE " + same
	paired := "CASE WHEN " + own + " = " + account + " THEN " + other + " = " +
		quoted(journal.Transit) + "\n      WHEN " + other + " IS NOT NULL THEN EXISTS (SELECT 1 " +
		"FROM operations o WHERE o.log_index = x.log_index AND o.op = x.op " +
		"AND o.kind <> 'transfer') END"
	return "CASE WHEN EXISTS (SELECT 1" + transfers + "\n      AND " + paired + ")\n" +
		"    THEN (SELECT " + aggregate + "(DISTINCT x.account) FROM postings x\n      WHERE " +
		same + "\n      AND x.side = iif(" + paid + ", 'C', 'D') AND EXISTS (SELECT 1 " +
		"FROM postings y\n      WHERE y.log_index = x.log_index AND y.entry = x.entry " +
		"AND y.account = " + account + "))\n    ELSE (SELECT " + aggregate + "(DISTINCT " + other +
		")" + transfers + "\n      AND " + own + " = " + account + ") END"
}

const accountExistsSQL = "SELECT name FROM accounts WHERE name = ? LIMIT 1"

// accountTabs returns the links between the pages of an account, or of a parent of accounts.
func (v *visit) accountTabs(name string) ([]NavLink, error) {
	tabs := []NavLink{
		{"Statement", v.dated("/statement", paramAccount, name), v.page == "/statement"},
		{"Journal", v.dated("/journal", paramAccount, name), false},
	}
	row, err := v.one(accountExistsSQL, juno.TextValue(name))
	if row != nil {
		tabs = append(tabs, NavLink{"Account", toAccount(v, name), v.page == "/account"})
	}
	if i := strings.LastIndex(name, separator); i > 0 {
		tabs = append(tabs, NavLink{"Parent", v.dated("/statement", paramAccount, name[:i]), false})
	}
	return tabs, err
}
