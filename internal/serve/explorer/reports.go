package explorer

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"juno"
)

// treeReport is a report whose rows are accounts, shown as a tree with subtotals. Its rows are
// divided into sections, such as assets and liabilities, and each section is a tree of its own.
type treeReport struct {
	name    string // the name of its downloads
	params  []string
	columns []string // the headings of the amounts
	intro   string
	charted bool
	// turnover is the report that is shown instead if the filter has a first date.
	turnover *treeReport
	// statement returns the SQL of the downloads and the receipt.
	statement func(f filter, l layout) string
	// read is the select list by which the page reads that statement: section, account, currency,
	// amounts.
	read string
	// total names the last section of a financial statement, such as "net income". The page reads
	// only this total from the ledger, and computes the others from the rows that it shows.
	total string
}

// These sections are computed by the ledger, and have no accounts.
const (
	sectionRetained  = "retained earnings"
	sectionEarnings  = "current year earnings"
	sectionExchange  = "exchange difference"
	sectionNetIncome = "net income"

	sectionLiabilitiesAndEquity = "liabilities and equity"
)

// sections has the name and the title of the sections of all reports, in their order. The name is
// the value of the SQL column section. The trial balance has only the section with the empty name.
var sections = [][2]string{
	{"", "Accounts"},
	{"asset", "Assets"},
	{"liability", "Liabilities"},
	{"equity", "Equity"},
	{"income", "Income"},
	{"expense", "Expenses"},
	{kindNone, "Accounts without a kind"},
	{sectionMaybeCash, "Not counted, but may be cash"},
	{sectionRetained, "Retained earnings"},
	{sectionEarnings, "Current year earnings"},
	{sectionExchange, "Exchange difference"},
	{sectionLiabilitiesAndEquity, "Liabilities and equity"},
	{sectionNetIncome, "Net income"},
}

var accountTree = treeReport{
	name: "accounts", params: []string{paramAccount, paramCurrency}, columns: []string{"Balance"},
	statement: func(f filter, _ layout) string {
		return "SELECT coalesce(kind, 'unclassified') AS section, name AS account, currency,\n" +
			"  fixed(book_balance, currency) AS balance\nFROM accounts" +
			f.ofTree("name", "coalesce(kind, 'unclassified')", usedAccount) +
			"\nORDER BY name, currency"
	},
	read: "SELECT section, account, currency, balance",
}

const (
	// financialColumns is the select list of the balance sheet and the income statement. amount is
	// an account's own, and total includes its subaccounts. A row without an account is the total
	// of its section.
	financialColumns = "section, account, currency, fixed(amount, currency) AS amount,\n" +
		"  fixed(total, currency) AS total\nFROM "
	financialRead = "SELECT section, account, currency, coalesce(amount, total)"
)

var financialParams = []string{
	paramAccount, paramFrom, paramTo, paramCurrency, paramConvert, paramBy,
}

var balanceSheet = treeReport{
	name: "balance-sheet", params: slices.Concat(financialParams, []string{paramYear}),
	columns: []string{"Balance"}, charted: true, read: financialRead,
	total: sectionLiabilitiesAndEquity,
	statement: func(f filter, l layout) string {
		switch {
		case f[paramBy] != "" && f[paramYear] != "":
			return f.sheetsByFinancialYear(l)
		case f[paramBy] != "":
			return f.byPeriods("balance_sheet")
		}
		return "SELECT " + financialColumns + f.sheet(cmp.Or(f[paramTo], lastDate), f[paramYear]) +
			f.ofTree("account", "section")
	},
}

var incomeStatement = treeReport{
	name: "income-statement", params: financialParams,
	columns: []string{"Amount"}, charted: true, read: financialRead, total: sectionNetIncome,
	statement: func(f filter, _ layout) string {
		if f[paramBy] != "" {
			return f.byPeriods("income_statement")
		}
		return "SELECT " + financialColumns + "income_statement(" +
			quoted(cmp.Or(f[paramFrom], firstDate)) + ", " + quoted(cmp.Or(f[paramTo], lastDate)) +
			f.converted() + ")" + f.ofTree("account", "section")
	},
}

// sheet returns the call of the balance sheet of a day. year is the first day of its financial
// year, or empty.
func (f filter) sheet(day, year string) string {
	args := quoted(day) + f.converted()
	if year != "" {
		args = quoted(day) + cmp.Or(f.converted(), ", NULL") + ", " + quoted(year)
	}
	return "balance_sheet(" + args + ")"
}

// ofTree returns the WHERE clause of a treeReport, given the expressions for its account and its
// section, and further conditions.
func (f filter) ofTree(account, section string, further ...string) string {
	c := append(f.accounts(account), further...)
	if f[paramConvert] == "" {
		c.compare("currency =", f[paramCurrency])
	}
	c.compare(section+" =", f[paramSection])
	return c.where()
}

// closedSQL reads the date through which the books are closed.
const closedSQL = "SELECT value FROM settings WHERE name = 'closed_through'"

func (r *treeReport) build(v *visit) (any, error) {
	p, params := &treePage{report: report{Intro: r.intro}}, r.params
	if r.name == "balance-sheet" && v.values.Get(paramBy) == "" { // it has one date, and no period
		params = []string{paramAccount, paramTo, paramYear, paramCurrency, paramConvert, paramBy}
	}
	params = slices.Concat(params, v.ifGiven(paramSubaccounts))
	v.prefetch(closedSQL)
	return p, p.run(v, params, func() error {
		for _, s := range sections[1:] { // only links set this parameter
			if s[0] == v.values.Get(paramSection) {
				p.filter[paramSection], p.Filtered = s[0], true
				p.Fields = append(p.Fields,
					filterField{Name: paramSection, Label: "Section", Type: "hidden", Value: s[0]})
			}
		}
		if r.turnover != nil && p.filter[paramFrom] != "" {
			return r.turnover.fill(v, p)
		}
		return r.fill(v, p)
	})
}

// layout completes the dates of a filter, and returns the columns. closedThrough is the date
// through which the books are closed, or "".
func (r *treeReport) layout(v *visit, f filter, closedThrough string) (layout, error) {
	if f[paramBy] != "" {
		return v.periodLayout(f, r.name == "balance-sheet")
	}
	if f[paramConvert] != "" { // a conversion needs a day for its closing rate
		f[paramTo] = cmp.Or(f[paramTo], max(v.today(), f[paramFrom]))
	}
	l := layout{headings: r.columns}
	var err error
	switch r.name {
	case "balance-sheet":
		// Without a last day, the sheet also has the entries that are dated after today.
		day := cmp.Or(f[paramTo], max(v.today(), f[paramYear]))
		f[paramYear] = financialYear(f[paramYear], day)
	case trialName:
		err = f.chooseTrialYear(closedThrough)
		l.since = f[paramYear]
	}
	l.year, l.spans = f[paramYear], r.spans(f, l.since)
	return l, err
}

// spans describes the columns of a report that is not by period. since is as in layout.
func (r *treeReport) spans(f filter, since string) []span {
	whole := span{since, f[paramTo], sumOfAll}
	switch {
	case r.total == sectionNetIncome:
		return []span{{f[paramFrom], f[paramTo], sumOfPeriod}}
	case f[paramFrom] != "": // the columns of the turnover
		side := span{f[paramFrom], f[paramTo], sumOfSide}
		return []span{{since, addDate(f[paramFrom], 0, -1), sumOfAll}, side, side, whole}
	}
	return slices.Repeat([]span{whole}, len(r.columns))
}

// fill reads the report for the page's filter, and adds its sections, subtitle, chart and downloads
// to the page.
func (r *treeReport) fill(v *visit, p *treePage) error {
	f, closedThrough := p.filter, ""
	err := v.each(closedSQL,
		func(row []juno.Value) { closedThrough = row[0].Text })
	if err != nil {
		return err
	}
	// layout may fill in the first day of the year. If the ledger then refuses the report, it is
	// read again without that day, unless the reader chose it or asked for a conversion.
	chosenYear := f[paramYear]
	l, err := r.layout(v, f, closedThrough)
	if err != nil {
		return err
	}
	trees, err := r.sum(v, f, l)
	refused := err != nil && unlessRefused(err) == nil
	if refused && f[paramYear] != chosenYear && f[paramConvert] == "" {
		delete(f, paramYear) // the ledger may lack the history of the year
		l.year, l.since, l.spans = "", "", r.spans(f, "")
		trees, err = r.sum(v, f, l)
	}
	if err == nil && r.name == "balance-sheet" {
		l.hasClosing, err = v.hasClosing(trees, cmp.Or(f[paramTo], lastDate))
		err = cmp.Or(err, addEarnings(trees))
	}
	if err != nil {
		return err
	}
	if r.name != accountTree.name {
		p.Subtitle = r.subtitle(f, closedThrough)
	}
	table := &treeTable{trees, f, l}
	p.parts = []filePart{table.part(v)}
	if err := p.offer(v, r.name, r.statement(f, l)); err != nil || isFile(v.format) {
		return err
	}
	if err := p.show(v, table); err != nil {
		return err
	}
	if f[paramConvert] == "" && r.charted && p.Grids == nil && len(p.Sections) > 0 {
		p.Chart = v.chartOf(r.name, f, usedCurrencies(trees))
	}
	p.Empty, err = p.none(v, "accounts with a balance", "No account of these kinds has a balance.")
	if len(v.notes) > 0 && closedThrough != "" && err == nil {
		p.AsClosed, err = v.asClosedLinks(cmp.Or(f[paramTo], lastDate))
	}
	return err
}

func (r *treeReport) subtitle(f filter, closedThrough string) string {
	text := f.period()
	ofDay := r.name == "balance-sheet" || r.name == cashName
	if ofDay && f[paramTo] != "" && monthsOf[f[paramBy]] == 0 {
		text = "At the end of " + f[paramTo]
	}
	if f[paramConvert] != "" && f[paramCurrency] != "" {
		text += ", only amounts in " + juno.Clean(f[paramCurrency])
	}
	if f[paramConvert] != "" {
		text += ", converted to " + juno.Clean(f[paramConvert])
	}
	if r.name == trialName && f[paramYear] != "" {
		text += "; income and expenses since " + f[paramYear]
	}
	if closedThrough != "" {
		text += "; books closed through " + closedThrough
	}
	if r.name == "balance-sheet" && f[paramBy] == "" && f[paramYear] != "" {
		text += "; current year since " + f[paramYear]
	}
	return text
}

// closingSQL finds a closing entry that is dated up to a day.
const closingSQL = "SELECT 1 FROM journal_tags t JOIN journal j USING (log_index, entry) " +
	"WHERE t.key = 'closing' AND j.date <= ? LIMIT 1"

// hasClosing reports whether closing entries have reduced the retained earnings of a balance sheet.
func (v *visit) hasClosing(trees map[string]*tree, day string) (bool, error) {
	if trees[sectionRetained] == nil {
		return false, nil
	}
	row, err := v.one(closingSQL, juno.TextValue(day))
	return row != nil, unlessRefused(err)
}

// addEarnings moves the earnings and the exchange difference of a balance sheet into its equity.
// The ledger computes them as sections without accounts; the page shows each as one row.
func addEarnings(trees map[string]*tree) error {
	for _, section := range []string{sectionRetained, sectionEarnings, sectionExchange} {
		earnings := trees[section]
		if earnings == nil {
			continue
		}
		equity := cmp.Or(trees["equity"], &tree{section: "equity", limits: earnings.limits})
		trees["equity"], equity.computed = equity, append(equity.computed, earnings)
		delete(trees, section)
		for _, s := range earnings.root.total {
			if err := equity.root.total.add(s); err != nil {
				return err
			}
		}
	}
	return nil
}

// sum reads a report, and returns the tree of each section by the section's name. A row has the
// section, the account and the currency, followed either by an amount for each column, or by one
// amount and the period to which it belongs.
func (r *treeReport) sum(v *visit, f filter, l layout) (map[string]*tree, error) {
	trees, read := map[string]*tree{}, r.read
	if l.periods != nil {
		read += ", period"
	}
	read += " FROM r"
	if r.total != "" {
		read += " WHERE amount IS NOT NULL OR section = " + quoted(r.total)
	}
	amounts := make([]juno.Amount, len(l.headings))
	text := "WITH r AS (" + r.statement(f, l) + ") " + read + " ORDER BY " + treeOrder("account")
	err := v.scan(text, func(row []juno.Value) (err error) {
		t := trees[row[0].Text]
		if t == nil {
			t = &tree{
				section: row[0].Text, root: branch{name: f[paramAccount]},
				after: v.values.Get(paramAfter), limits: v.treeLimits(),
			}
			trees[t.section] = t
		}
		clear(amounts)
		// In a report by period, the one amount goes into the column of its period, and also into
		// the column of the totals, if there is one.
		for i := 0; i < len(amounts) && err == nil; i++ {
			if l.periods == nil {
				amounts[i], err = amountOf(&row[3+i])
			} else if l.totaled && i == len(l.periods) || l.periods[i] == row[4].Text {
				amounts[i], err = amountOf(&row[3])
			}
		}
		before := t.bytes
		if err == nil {
			err = t.add(&balance{row[1].Text, sum{row[2].Text, amounts}})
		}
		return cmp.Or(err, v.keep(t.bytes-before))
	})
	return trees, err
}

// usedCurrencies returns the currencies of a report, the one that most rows have first.
func usedCurrencies(trees map[string]*tree) []string {
	uses := map[string]int{}
	var count func(n *branch)
	count = func(n *branch) {
		for _, s := range n.total {
			uses[s.currency]++
		}
		for _, child := range n.children {
			count(child)
		}
	}
	for _, t := range trees {
		count(&t.root)
	}
	all := sortedKeys(uses)
	slices.SortStableFunc(all, func(a, b string) int { return uses[b] - uses[a] })
	return all
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

// counted returns a number with a noun: "1 account", "1,200 accounts".
func counted(n int, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return grouped(strconv.Itoa(n)) + " " + noun
}
