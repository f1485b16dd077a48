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
	charted bool
	// turnover is the report that is shown instead if the filter has a first date.
	turnover *treeReport
	// statement returns the SQL of the downloads and the receipt.
	statement func(f filter) string
	// read is the select list by which the page reads that statement: section, account, currency,
	// amounts.
	read string
	// total names the last section of a financial statement, such as "net income". The page reads
	// only this total from the ledger, and computes the others from the rows that it shows.
	total string
}

// treePage is the data of a treeReport's template.
type treePage struct {
	report
	Chart    *chartPlace
	Sections []shownTree
	Results  []shownTree // sections without accounts, such as the net income
	InOrder  []shownTree // Sections and Results together
	Foldable bool
	Wide     bool   // all sections are in one table
	Totaled  bool   // its last column adds up the periods
	Unit     string // the heading that names the currency of that table, if it has only one
}

// Totals returns the sections whose totals are shown above a report that has results.
func (p *treePage) Totals() []shownTree { return slices.Concat(p.Sections, p.Results) }

// Sides returns the sections in one or two columns. The second begins with the income, if that is
// not first, and otherwise with the second section.
func (p *treePage) Sides() [][]shownTree {
	if len(p.Sections) < 2 {
		return [][]shownTree{p.Sections}
	}
	isIncome := func(t shownTree) bool { return t.Title == "Income" }
	left := max(slices.IndexFunc(p.Sections, isIncome), 1)
	return [][]shownTree{p.Sections[:left], p.Sections[left:]}
}

// sections has the name and the title of the sections of all reports, in their order. The name is
// the value of the SQL column section. The trial balance has only the section with the empty name.
var sections = [][2]string{
	{"", "Accounts"},
	{"asset", "Assets"},
	{"liability", "Liabilities"},
	{"equity", "Equity"},
	{"income", "Income"},
	{"expense", "Expenses"},
	{"unclassified", "Accounts without a kind"},
	{"retained earnings", "Retained earnings"},
	{"current year earnings", "Current year earnings"},
	{"exchange difference", "Exchange difference"},
	{"liabilities and equity", "Liabilities and equity"},
	{"net income", "Net income"},
}

var accountTree = treeReport{
	name: "accounts", params: []string{paramAccount, paramCurrency}, columns: []string{"Balance"},
	statement: func(f filter) string {
		return "SELECT coalesce(kind, 'unclassified') AS section, name AS account, currency,\n" +
			"  fixed(book_balance, currency) AS balance\nFROM accounts" +
			f.ofTree("name", "coalesce(kind, 'unclassified')") + "\nORDER BY name, currency"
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
	name: "balance-sheet", params: financialParams,
	columns: []string{"Balance"}, charted: true, read: financialRead,
	total: "liabilities and equity",
	statement: func(f filter) string {
		if f[paramBy] != "" {
			return f.byPeriods("balance_sheet")
		}
		args := quoted(cmp.Or(f[paramTo], lastDate))
		if f[paramYear] != "" {
			args += cmp.Or(f.converted(), ", NULL") + ", " + quoted(f[paramYear])
		}
		return "SELECT " + financialColumns + "balance_sheet(" + args + ")" +
			f.ofTree("account", "section")
	},
}

var incomeStatement = treeReport{
	name: "income-statement", params: financialParams,
	columns: []string{"Amount"}, charted: true, read: financialRead, total: "net income",
	statement: func(f filter) string {
		if f[paramBy] != "" {
			return f.byPeriods("income_statement")
		}
		return "SELECT " + financialColumns + "income_statement(" +
			quoted(cmp.Or(f[paramFrom], firstDate)) + ", " + quoted(cmp.Or(f[paramTo], lastDate)) +
			f.converted() + ")" + f.ofTree("account", "section")
	},
}

// ofTree returns the WHERE clause of a treeReport, given the expressions for its account and its
// section.
func (f filter) ofTree(account, section string) string {
	var c conditions
	c.within(account, f[paramAccount])
	c.compare("currency =", f[paramCurrency])
	c.compare(section+" =", f[paramSection])
	return c.where()
}

// closedSQL reads the date through which the books are closed.
const closedSQL = "SELECT value FROM settings WHERE name = 'closed_through'"

func (r *treeReport) build(v *visit) (any, error) {
	p, params := &treePage{}, r.params
	if r.name == "balance-sheet" && v.values.Get(paramBy) == "" { // it has one date, and no period
		params = []string{paramAccount, paramTo, paramYear, paramCurrency, paramConvert, paramBy}
	}
	v.prefetch(closedSQL)
	return p, p.run(v, params, func() error {
		for _, s := range sections[1:] { // only the link "more accounts" sets this parameter
			if s[0] == v.values.Get(paramSection) {
				p.filter[paramSection], p.Filtered = s[0], true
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
	switch r.name {
	case "balance-sheet":
		f[paramYear] = cmp.Or(f[paramYear], yearStart(cmp.Or(f[paramTo], v.today())))
	case "trial-balance":
		return layout{headings: r.columns}, f.chooseTrialYear(closedThrough)
	}
	return layout{headings: r.columns}, nil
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
		trees, err = r.sum(v, f, l)
	}
	if err == nil && r.name == "balance-sheet" {
		err = addEarnings(trees)
	}
	if err != nil {
		return err
	}
	if err := p.show(v, trees, l); err != nil {
		return err
	}
	if r.name != accountTree.name {
		p.Subtitle = r.subtitle(f, closedThrough)
	}
	if f[paramConvert] == "" && r.charted && !p.Wide && len(p.Sections) > 0 {
		p.Chart = v.chartOf(r.name, f, usedCurrencies(trees))
	}
	p.Export, err = v.export(r.name, juno.Query{Text: r.statement(f)})
	return err
}

func (r *treeReport) subtitle(f filter, closedThrough string) string {
	text := f.period()
	if r.name == "balance-sheet" && f[paramTo] != "" && monthsOf[f[paramBy]] == 0 {
		text = "At the end of " + f[paramTo]
	}
	if f[paramConvert] != "" {
		text += ", converted to " + juno.Clean(f[paramConvert])
	}
	if r.name == "trial-balance" && f[paramYear] != "" {
		text += "; income and expenses since " + f[paramYear]
	}
	if closedThrough != "" {
		text += "; books closed through " + closedThrough
	}
	return text
}

// addEarnings moves the earnings and the exchange difference of a balance sheet into its equity.
// The ledger computes them as sections without accounts; the page shows each as one row.
func addEarnings(trees map[string]*tree) error {
	for _, section := range []string{
		"retained earnings", "current year earnings", "exchange difference",
	} {
		earnings := trees[section]
		if earnings == nil {
			continue
		}
		equity := cmp.Or(trees["equity"], &tree{section: "equity"})
		trees["equity"], equity.computed = equity, append(equity.computed, earnings)
		delete(trees, section)
		for _, currency := range sortedKeys(earnings.root.total) {
			if err := equity.root.total.add(currency, earnings.root.total[currency]); err != nil {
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
	text := "WITH r AS (" + r.statement(f) + ") " + read + " ORDER BY " + treeOrder("account")
	err := v.scan(text, func(row []juno.Value) (err error) {
		t := trees[row[0].Text]
		if t == nil {
			t = &tree{
				section: row[0].Text, root: node{name: f[paramAccount]},
				after: v.values.Get(paramAfter),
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
		return cmp.Or(err, t.add(&balance{row[1].Text, row[2].Text, amounts}))
	})
	return trees, err
}

// show formats the trees as the sections of the page, in the order of the list sections.
func (p *treePage) show(v *visit, trees map[string]*tree, l layout) error {
	columns, currencies := l.headings, usedCurrencies(trees)
	p.Wide, p.Totaled = l.periods != nil || len(columns) > 2, l.totaled
	// bare says that the amounts are shown without their currency, because there is only one and a
	// heading names it.
	bare := (p.Wide || len(columns) > 1) && len(currencies) == 1
	if bare && p.Wide {
		p.Unit = "In " + juno.Clean(currencies[0])
	} else if bare {
		// A report that is not wide and has several columns has exactly two, such as Debit and
		// Credit.
		unit := " (" + juno.Clean(currencies[0]) + ")"
		columns = []string{columns[0] + unit, columns[1] + unit}
	}
	for _, s := range sections {
		t := trees[s[0]]
		if t == nil {
			continue
		}
		shown, err := v.showTree(t, s[1], columns, l.spans, bare)
		switch {
		case err != nil:
			return err
		case len(shown.Rows) == 0 && t.root.name == "":
			p.Results = append(p.Results, shown)
		default:
			p.Sections = append(p.Sections, shown)
		}
		p.InOrder, p.Foldable = append(p.InOrder, shown), p.Foldable ||
			slices.ContainsFunc(shown.Rows, func(r shownRow) bool { return r.Parent })
	}
	return nil
}

// usedCurrencies returns the currencies of a report, the one that most rows have first.
func usedCurrencies(trees map[string]*tree) []string {
	uses := map[string]int{}
	var count func(n *node)
	count = func(n *node) {
		for currency := range n.total {
			uses[currency]++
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
