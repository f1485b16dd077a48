package explorer

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"juno"
)

// treeReport is a report whose rows are accounts.
type treeReport struct {
	name    string // of its files
	params  []string
	columns []string // of the amounts
	charted bool
	// turnover takes its place if the filter has a first date.
	turnover *treeReport
	// statement returns the SQL of the downloads and the receipt.
	statement func(f filter) string
	// read selects from that statement, which is called r: section, account, currency, amounts.
	read string
}

// treePage is a treeReport as people read it.
type treePage struct {
	report
	Chart    *chartPlace
	Sections []shownTree
	Results  []shownTree // sections without accounts, such as the net income
	InOrder  []shownTree // both
	Foldable bool
	Wide     bool   // all sections are in one table
	Unit     string // says there what all amounts are in
}

// Totals returns the sections whose totals stand above a report that has results.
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

// sections are the titles of the sections of all reports, in their order.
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
	read: "SELECT section, account, currency, balance FROM r",
}

var trialBalance = treeReport{
	name: "trial-balance", params: []string{paramAccount, paramFrom, paramTo, paramCurrency},
	columns: []string{"Debit", "Credit"},
	statement: func(f filter) string {
		return "SELECT account, currency,\n" +
			"  iif(net_debit > 0, fixed(net_debit, currency), NULL) AS debit,\n" +
			"  iif(net_debit < 0, fixed(-net_debit, currency), NULL) AS credit\n" +
			"FROM balances(" + quoted(cmp.Or(f[paramTo], lastDate)) + ")" +
			f.ofTree("account", "''") + "\nORDER BY account, currency"
	},
	read: "SELECT '' AS section, account, currency, debit, credit FROM r",
	turnover: &treeReport{
		name: "trial-balance", columns: []string{"Opening", "Debits", "Credits", "Closing"},
		statement: func(f filter) string {
			return "SELECT account, currency, fixed(opening, currency) AS opening,\n" +
				"  fixed(debits, currency) AS debits, fixed(credits, currency) AS credits,\n" +
				"  fixed(closing, currency) AS closing\nFROM trial_balance_for(" +
				quoted(f[paramFrom]) + ", " + quoted(cmp.Or(f[paramTo], lastDate)) + ")" +
				f.ofTree("account", "''") + "\nORDER BY account, currency"
		},
		read: "SELECT '' AS section, account, currency, opening, debits, credits, closing FROM r",
	},
}

const (
	financialColumns = "section, account, currency, fixed(amount, currency) AS amount,\n" +
		"  fixed(total, currency) AS total\nFROM "
	// financialRows leaves out subtotals, which the tree computes for the rows that it shows.
	financialRows = " FROM r WHERE amount IS NOT NULL OR " +
		"section IN ('liabilities and equity', 'net income')"
	financialRead = "SELECT section, account, currency, coalesce(amount, total)" + financialRows
	periodsRead   = "SELECT section, account, currency, coalesce(amount, total), period" +
		financialRows

	// keyYear is in the filter of a balance sheet: the first day of its current year.
	keyYear = "year"
)

var financialParams = []string{
	paramAccount, paramFrom, paramTo, paramCurrency, paramConvert, paramBy,
}

var balanceSheet = treeReport{
	name: "balance-sheet", params: financialParams,
	columns: []string{"Balance"}, charted: true, read: financialRead,
	statement: func(f filter) string {
		if f[paramBy] != "" {
			return f.byPeriods("balance_sheet")
		}
		args := quoted(cmp.Or(f[paramTo], lastDate))
		if f[keyYear] != "" {
			args += cmp.Or(f.converted(), ", NULL") + ", " + quoted(f[keyYear])
		}
		return "SELECT " + financialColumns + "balance_sheet(" + args + ")" +
			f.ofTree("account", "section")
	},
}

var incomeStatement = treeReport{
	name: "income-statement", params: financialParams,
	columns: []string{"Amount"}, charted: true, read: financialRead,
	statement: func(f filter) string {
		if f[paramBy] != "" {
			return f.byPeriods("income_statement")
		}
		return "SELECT " + financialColumns + "income_statement(" +
			quoted(cmp.Or(f[paramFrom], firstDate)) + ", " + quoted(cmp.Or(f[paramTo], lastDate)) +
			f.converted() + ")" + f.ofTree("account", "section")
	},
}

// ofTree returns the WHERE clause of a treeReport, given its account and its section.
func (f filter) ofTree(account, section string) string {
	var c conditions
	c.within(account, f[paramAccount])
	c.compare("currency =", f[paramCurrency])
	c.compare(section+" =", f[paramSection])
	return c.where()
}

func (r *treeReport) build(v *visit) (any, error) {
	p, params := &treePage{}, r.params
	if r.name == "balance-sheet" && v.values.Get(paramBy) == "" { // which is of one day
		params = slices.DeleteFunc(slices.Clone(params),
			func(p string) bool { return p == paramFrom })
	}
	return p, p.run(v, params, func() error {
		for _, s := range sections[1:] { // only the link to further accounts sets it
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

// layout completes the dates of a filter, and returns the columns.
func (r *treeReport) layout(v *visit, f filter) (layout, error) {
	if f[paramBy] != "" {
		return v.periodLayout(f)
	}
	if f[paramConvert] != "" { // the closing rate is that of a day
		f[paramTo] = cmp.Or(f[paramTo], max(v.today(), f[paramFrom]))
	}
	if r.name == "balance-sheet" {
		f[keyYear] = yearStart(cmp.Or(f[paramTo], v.today()))
	}
	return layout{headings: r.columns}, nil
}

func (r *treeReport) fill(v *visit, p *treePage) error {
	f := p.filter
	l, err := r.layout(v, f)
	if err != nil {
		return err
	}
	if r.name != accountTree.name {
		p.Subtitle = f.period()
	}
	trees, err := r.sum(v, f, l)
	if err != nil && unlessRefused(err) == nil && f[keyYear] != "" && f[paramConvert] == "" {
		delete(f, keyYear) // the ledger may lack the history of the year
		trees, err = r.sum(v, f, l)
	}
	if err != nil {
		return err
	}
	if err := p.show(v, trees, l); err != nil {
		return err
	}
	if f[paramConvert] != "" {
		p.Subtitle += ", converted to " + juno.Clean(f[paramConvert])
	} else if r.charted && !p.Wide && len(p.Sections) > 0 {
		p.Chart = v.chartOf(r.name, f, usedCurrencies(trees))
	}
	p.Export, err = v.export(r.name, juno.Query{Text: r.statement(f)})
	return err
}

// sum returns the sections of a report by name.
func (r *treeReport) sum(v *visit, f filter, l layout) (map[string]*tree, error) {
	trees, read := map[string]*tree{}, r.read
	if l.periods != nil {
		read = periodsRead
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
		for i := 0; i < len(amounts) && err == nil; i++ {
			if l.periods == nil {
				amounts[i], err = amountOf(&row[3+i])
			} else if l.periods[i] == row[4].Text {
				amounts[i], err = amountOf(&row[3])
			}
		}
		return cmp.Or(err, t.add(&balance{row[1].Text, row[2].Text, amounts}))
	})
	return trees, err
}

func (p *treePage) show(v *visit, trees map[string]*tree, l layout) error {
	columns, currencies := l.headings, usedCurrencies(trees)
	p.Wide = l.periods != nil || len(columns) > 2
	bare := (p.Wide || len(columns) > 1) && len(currencies) == 1
	if bare && p.Wide {
		p.Unit = "In " + juno.Clean(currencies[0])
	} else if bare {
		unit := " (" + juno.Clean(currencies[0]) + ")"
		columns = []string{columns[0] + unit, columns[1] + unit}
	}
	for _, s := range sections {
		t := trees[s[0]]
		if t == nil {
			continue
		}
		shown, err := v.showTree(t, s[1], columns, bare)
		switch {
		case err != nil:
			return err
		case len(shown.Rows) == 0 && t.root.name == "":
			p.Results = append(p.Results, shown)
		default:
			p.Sections = append(p.Sections, shown)
		}
		p.InOrder, p.Foldable = append(p.InOrder, shown), p.Foldable || t.levels[1] > 0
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
