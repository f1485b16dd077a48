package explorer

import (
	"cmp"
	"fmt"

	"juno"
)

// register is a page that lists the rows of one statement, with filters and downloads.
type register struct {
	name         string // the name of its downloads
	intro, empty string
	params       []string
	public       bool // a limited reader sees all rows
	statement    func(f filter) string
	// shown is the select list by which the page reads that statement.
	shown string
}

// registerPage is the data of a page that is one list with filters, and possibly a summary.
type registerPage struct {
	report
	Tabs    []NavLink
	Summary *Table
	Rows    Table
}

var importRegister = register{
	name: "imports", params: []string{paramAccount, paramRows},
	intro: "Runs of juno import, newest first. To undo one, run juno import --undo " +
		"with its id.",
	empty: "No file was imported.",
	statement: func(f filter) string {
		var c conditions
		c.within("account", f[paramAccount])
		return "SELECT * FROM imports" + c.where() + "\nORDER BY log_index DESC"
	},
	shown: "log_index, substr(committed_at, 1, 10) AS date, id AS import_id, file_name, " +
		"account, added, matched, known, nullif(recategorized, 0) AS recategorized, signer, " +
		"undone_by",
}

var priceRegister = register{
	name: "prices", public: true, params: []string{paramFrom, paramTo, paramCurrency, paramRows},
	intro: "A price applies from its date until the next price of the same currencies.",
	empty: "There is no price yet. An operator sets one with a command such as " +
		"Price 2026-01-31 USD 0.92 EUR.",
	statement: func(f filter) string {
		var c conditions
		c.compare("date >=", f[paramFrom])
		c.compare("date <=", f[paramTo])
		if code := f[paramCurrency]; code != "" {
			c = append(c, quoted(code)+" IN (base, quote)")
		}
		return "SELECT * FROM prices" + c.where() + "\nORDER BY date DESC, base, quote"
	},
	shown: "date, '1 ' || base || ' = ' || rate || ' ' || quote AS price, actor AS signer, " +
		"log_index",
}

var restatementRegister = register{
	name: "restatements", params: []string{paramFrom, paramTo, paramRows},
	intro: "A restatement alters the reports of a period that was already closed. It is a " +
		"change of a price, of an account's kind, or of the tag that marks a closing entry.",
	empty: "No closed period was restated.",
	statement: func(f filter) string {
		var c conditions
		c.compare("last_day >=", f[paramFrom])
		c.compare("coalesce(first_day, "+quoted(firstDate)+") <=", f[paramTo])
		return "SELECT * FROM restatements" + c.where() + "\nORDER BY log_index DESC, step"
	},
	shown: "log_index, substr(committed_at, 1, 10) AS date, actor AS signer, " +
		"CASE change WHEN 'price' THEN 'Price ' WHEN 'kind' THEN 'Kind of ' ELSE 'Entry ' END || " +
		"subject || ': ' || coalesce(old_value, 'none') || ' → ' || new_value AS restated, " +
		"iif(first_day = last_day, '', coalesce(first_day || ' to ', 'up to ')) || last_day " +
		"AS closed_days, closed_index || ' ' || iif(change = 'price', last_day || ' ' || " +
		"substr(subject, instr(subject, '/') + 1), closed_through) AS as_closed",
}

// openItemRegister lists the open items of a bank account: its entries that no imported bank
// statement has shown yet, such as a cheque that was not cashed. An entry that one has shown is
// cleared.
var openItemRegister = register{
	name: "open-items", params: []string{paramAccount, paramTo, paramRows},
	intro: "Entries of a bank account that no imported statement has cleared. The cleared " +
		"balance should equal the bank's. Amounts have the sign of the account's statement.",
	empty: "No item is open.",
	shown: "*",
}

// openItems returns the call of the table function that lists the open items of the filter's
// account on its last day.
func (f filter) openItems() string {
	return "open_items(" + quoted(f[paramAccount]) + ", " + quoted(cmp.Or(f[paramTo], lastDate)) +
		")"
}

func (r *register) build(v *visit) (any, error) {
	p := &registerPage{report: report{Intro: r.intro}}
	return p, p.run(v, r.params, func() error { return r.fill(v, p, r.statement(p.filter)) })
}

// fill reads one page of the rows of the register's statement, and adds its downloads.
func (r *register) fill(v *visit, p *registerPage, statement string) (err error) {
	if f := p.filter; f[paramFrom] != "" || f[paramTo] != "" {
		p.Subtitle = f.period()
	}
	p.Rows = Table{Caption: capital(r.name), Empty: r.empty, Stack: true}
	tables := []*Table{&p.Rows}
	switch {
	// Open items, the only register with a summary, use the account to choose the list and not to
	// narrow it.
	case p.Summary != nil:
		tables = append(tables, p.Summary)
	case r.public && p.Filtered:
		p.Rows.Empty = "No " + r.name + " match the filters."
	case !r.public:
		p.Rows.Empty, err = p.none(v, r.name, r.empty)
	}
	if err == nil {
		err = v.paged(&p.Rows, statementRows, "SELECT "+r.shown+" FROM ("+statement+") r")
	}
	if err != nil {
		return err
	}
	return p.offer(v, r.name, statement, tables...)
}

const (
	// bankAccountsSQL lists the accounts that have an import which was not undone.
	bankAccountsSQL = "SELECT DISTINCT account FROM imports WHERE account IS NOT NULL " +
		"AND undone_by IS NULL ORDER BY account LIMIT ?"
	// openItemsSQL and clearedSQL have two format arguments: a call of open_items, and the sign
	// that the account's statement gives to a debit.
	openItemsSQL = "SELECT date, log_index, reference, memo, " +
		"fixed(%[2]d * amount, currency) AS amount, currency, cleared_on\nFROM %[1]s"
	// clearedSQL computes the cleared balance, which is the book balance less the open items.
	clearedSQL = "SELECT ?2 AS account, currency, " +
		"fixed(%[2]d * (sum(book) - sum(item)), currency) AS cleared_balance, " +
		"fixed(%[2]d * sum(item), currency) AS open_items, " +
		"fixed(%[2]d * sum(book), currency) AS book_balance " +
		"FROM (SELECT currency, net_debit AS book, 0 AS item FROM balances(?1) " +
		"WHERE account = ?2 UNION ALL SELECT currency, 0, amount FROM %[1]s) b " +
		"GROUP BY currency ORDER BY currency"
)

// buildOpenItems shows the chosen account, or else the first for which a statement was imported.
func buildOpenItems(v *visit) (any, error) {
	r := &openItemRegister
	p := &registerPage{report: report{Intro: r.intro}}
	return p, p.run(v, r.params, func() error {
		f := p.filter
		err := v.each(bankAccountsSQL, func(row []juno.Value) {
			name := row[0].Text
			f[paramAccount] = cmp.Or(f[paramAccount], name)
			p.Tabs = append(p.Tabs, NavLink{
				juno.Clean(name), v.dated(v.path, paramAccount, name), name == f[paramAccount],
			})
		}, juno.IntegerValue(overviewRows+1))
		if err != nil {
			return err
		}
		if len(p.Tabs) > overviewRows {
			p.Tabs[overviewRows] = NavLink{Title: "More accounts", Href: v.Link("/imports")}
		}
		if f[paramAccount] == "" {
			p.Rows.Empty, err = v.none("bank statements", "No bank statement was imported.")
			return err
		}
		credit, err := v.bookSign(f[paramAccount], false)
		if err != nil {
			return err
		}
		// The form's first field is the account. It must show the default that was chosen above.
		p.Fields[0].Value, p.Fields[0].Placeholder = f[paramAccount], ""
		p.Summary = &Table{Caption: "Balances", Empty: "The balance is zero.", Stack: true}
		err = v.paged(p.Summary, partsMax, fmt.Sprintf(clearedSQL, f.openItems(), -credit),
			juno.TextValue(cmp.Or(f[paramTo], lastDate)), juno.TextValue(f[paramAccount]))
		if err != nil {
			return err
		}
		return r.fill(v, p, fmt.Sprintf(openItemsSQL, f.openItems(), -credit))
	})
}
