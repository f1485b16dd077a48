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
	Foldable bool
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
	name: "trial-balance", params: []string{paramAccount, paramTo, paramCurrency},
	columns: []string{"Debit", "Credit"},
	statement: func(f filter) string {
		return "SELECT account, currency,\n" +
			"  iif(net_debit > 0, fixed(net_debit, currency), NULL) AS debit,\n" +
			"  iif(net_debit < 0, fixed(-net_debit, currency), NULL) AS credit\n" +
			"FROM balances(" + quoted(cmp.Or(f[paramTo], lastDate)) + ")" +
			f.ofTree("account", "''") + "\nORDER BY account, currency"
	},
	read: "SELECT '' AS section, account, currency, debit, credit FROM r",
}

const (
	financialSQL = "SELECT section, account, currency, fixed(amount, currency) AS amount,\n" +
		"  fixed(total, currency) AS total\nFROM "
	// financialRead leaves out subtotals, which the tree computes for the rows that it shows.
	financialRead = "SELECT section, account, currency, coalesce(amount, total) FROM r " +
		"WHERE amount IS NOT NULL OR section IN ('liabilities and equity', 'net income')"
)

var balanceSheet = treeReport{
	name: "balance-sheet", params: []string{paramAccount, paramTo, paramCurrency},
	columns: []string{"Balance"}, charted: true, read: financialRead,
	statement: func(f filter) string {
		return financialSQL + "balance_sheet(" + quoted(cmp.Or(f[paramTo], lastDate)) + ")" +
			f.ofTree("account", "section")
	},
}

var incomeStatement = treeReport{
	name: "income-statement", params: []string{paramAccount, paramFrom, paramTo, paramCurrency},
	columns: []string{"Amount"}, charted: true, read: financialRead,
	statement: func(f filter) string {
		return financialSQL + "income_statement(" + quoted(cmp.Or(f[paramFrom], firstDate)) + ", " +
			quoted(cmp.Or(f[paramTo], lastDate)) + ")" + f.ofTree("account", "section")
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
	p := &treePage{}
	return p, p.run(v, r.params, func() error {
		if slices.Contains(r.params, paramTo) {
			p.Subtitle = p.filter.period()
		}
		for _, s := range sections[1:] { // only the link to further accounts sets it
			if s[0] == v.values.Get(paramSection) {
				p.filter[paramSection], p.Filtered = s[0], true
			}
		}
		text := r.statement(p.filter)
		trees, err := r.sum(v, text, p.filter[paramAccount])
		if err != nil {
			return err
		}
		if err := p.show(v, trees, r.columns); err != nil {
			return err
		}
		if r.charted && len(p.Sections) > 0 {
			p.Chart = v.chartOf(r.name, p.filter, usedCurrencies(trees))
		}
		p.Export, err = v.export(r.name, juno.Query{Text: text})
		return err
	})
}

// sum returns the sections of a report by name.
func (r *treeReport) sum(v *visit, text, root string) (map[string]*tree, error) {
	trees := map[string]*tree{}
	text = "WITH r AS (" + text + ") " + r.read + " ORDER BY " + treeOrder("account")
	err := v.scan(text, func(row []juno.Value) (err error) {
		t := trees[row[0].Text]
		if t == nil {
			t = &tree{section: row[0].Text, root: node{name: root}, after: v.values.Get(paramAfter)}
			trees[t.section] = t
		}
		b := balance{account: row[1].Text, currency: row[2].Text}
		for i := range r.columns {
			if b.amounts[i], err = amountOf(&row[3+i]); err != nil {
				return err
			}
		}
		return t.add(&b)
	})
	return trees, err
}

func (p *treePage) show(v *visit, trees map[string]*tree, columns []string) error {
	for _, s := range sections {
		t := trees[s[0]]
		if t == nil {
			continue
		}
		shown, err := v.showTree(t, s[1], columns)
		switch {
		case err != nil:
			return err
		case len(shown.Rows) == 0 && t.root.name == "":
			p.Results = append(p.Results, shown)
		default:
			p.Sections = append(p.Sections, shown)
		}
		p.Foldable = p.Foldable || t.levels[1] > 0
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
