package explorer

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strconv"

	"juno"
)

// accountsSQL lists the balances in the order of their accounts, beginning after the account ?1 and
// the currency ?2. The names are at least ?3 and less than ?4. Its format argument is a list of
// further columns.
const accountsSQL = "SELECT name, currency, fixed(book_balance, currency) AS balance, %s" +
	"kind, status AS account_status, updated_index, updated_at FROM accounts " +
	"WHERE name >= ?1 AND name >= ?3 AND name < ?4 AND (name > ?1 OR currency > ?2) AND " +
	usedAccount + " ORDER BY name, currency"

// usedAccount leaves out the issuer's account, which every ledger has, until money is issued.
const usedAccount = "(currency IS NOT NULL OR name <> 'sys:issuance')"

// These columns are NULL for an account without pending entries. The table's column available is
// the stored balance less the pending debits. So availableColumn leaves it out for assets and
// expenses, whose book balance has the opposite sign. The page of such an account shows it as
// storedAvailableColumn, next to the stored balance.
const (
	hasPending     = "(pending_debits <> 0 OR pending_credits <> 0)"
	pendingColumns = "fixed(nullif(pending_debits, 0), currency) AS pending_debits, " +
		"fixed(nullif(pending_credits, 0), currency) AS pending_credits, "
	availableColumn = "iif(" + hasPending + " AND coalesce(kind, '') NOT IN " +
		"('asset', 'expense'), fixed(available, currency), NULL) AS available, "
	storedAvailableColumn = "iif(" + hasPending + ", fixed(available, currency), NULL) " +
		"AS stored_available, "
)

// lastRune is the greatest Unicode character. Appended to a prefix, it gives the upper bound for
// the names with that prefix.
const lastRune = "\U0010ffff"

func buildAccounts(v *visit) (any, error) {
	p := &registerPage{Rows: Table{Caption: "Accounts and their balances", Stack: true}}
	return p, p.run(v, []string{paramPrefix}, func() error { return p.readAccounts(v) })
}

// readAccounts reads one page of the balances.
func (p *registerPage) readAccounts(v *visit) error {
	prefix, empty := p.filter[paramPrefix], "There is no account yet."
	if prefix != "" {
		empty = "No account has a name that begins with " + juno.Clean(prefix) + "."
	}
	atomic, err := v.atomicRules()
	if err != nil {
		return err
	}
	// shown and saved are the columns on pending entries for the page and for the downloads.
	shown, saved := "", ""
	if atomic {
		shown = pendingColumns + availableColumn
		saved = ", fixed(pending_debits, currency) AS pending_debits,\n" +
			"  fixed(pending_credits, currency) AS pending_credits"
	}
	more, err := v.list(&p.Rows, v.size(listRows), fmt.Sprintf(accountsSQL, shown),
		juno.TextValue(v.values.Get(paramAfter)), juno.TextValue(v.values.Get(paramIn)),
		juno.TextValue(prefix), juno.TextValue(prefix+lastRune))
	if err != nil {
		return err
	}
	var next []string
	if more {
		next = []string{paramAfter, p.Rows.last[0].Text, paramIn, p.Rows.last[1].Text}
	}
	v.turn(&p.Rows, next...)
	if p.Rows.Empty, err = v.none("accounts", empty); err != nil {
		return err
	}
	c := conditions{usedAccount}
	if prefix != "" {
		c.compare("name >=", prefix)
		c.compare("name <", prefix+lastRune)
	}
	return p.offer(v, "accounts", "SELECT name, currency, fixed(book_balance, currency) AS "+
		"balance, kind, status,\n  updated_index, updated_at"+saved+"\nFROM accounts"+c.where()+
		"\nORDER BY name, currency", &p.Rows)
}

// accountPage is the data of the page of one account, with its history.
type accountPage struct {
	Name     string
	Balances Table
	Facts    []Fact
	History  Table
	Tabs     []NavLink
	Chart    *chartPlace
}

// Heading returns the title of the page.
func (a *accountPage) Heading() string { return a.Name }

const (
	// accountSQL has a list of further columns as its format argument. The floor and the ceiling
	// apply to the stored balance.
	accountSQL = "SELECT currency, fixed(book_balance, currency) AS balance, %s" +
		"fixed(floor, currency) AS floor, fixed(ceiling, currency) AS ceiling, " +
		"version AS changes, updated_index, updated_at " +
		"FROM accounts WHERE name = ? ORDER BY currency"
	storedColumn = "fixed(accounts.balance, currency) AS stored_balance, "
	// accountFactsSQL has a list of further columns as its format argument.
	accountFactsSQL = "SELECT status, kind, %stags, guard AS may_spend, owner_key, opened_index, " +
		"opened_at FROM accounts WHERE name = ? LIMIT 1"
	// currenciesColumn turns the JSON array of the currencies that an account accepts into a plain
	// list. A currency's name has no character that JSON escapes.
	currenciesColumn = `replace(replace(trim(currencies, '[]'), '"', ''), ',', ', ') ` +
		"AS currencies, "
	// sameChange matches the rows x that belong to the change h of historySQL.
	sameChange = "x.log_index = h.log_index AND x.currency = h.currency"
	// chartSQL reads a balance at evenly spaced entries, so its cost does not depend on how often
	// the balance has changed. ?1 is the account, ?2 the currency and ?6 the account's bookSign.
	// The entries go from ?3 to ?4 in steps of ?5.
	chartSQL = "SELECT l.committed_at, approx(coalesce(balance(?1, s.value, ?2), 0) * ?6) " +
		"FROM generate_series(?3, ?4, ?5) s JOIN log l ON l.log_index = s.value"
)

// historySQL lists the balance changes of the account ?1 before the entry ?2, newest first. It
// names the other side of each change, and the date and the memos of its postings. ?3 is the
// account's bookSign, and ?4 and ?5 choose the rows.
//
// One subquery finds the date and the memos, and joins them, because each subquery reads the entry
// again.
var historySQL = "SELECT substr(posted, 1, 10) AS date, log_index, " +
	"nullif(substr(posted, 11), '') AS memo, counterparties, delta, balance, currency, " +
	"committed_at, actor FROM (SELECT h.log_index, (SELECT max(x.date) || " +
	"coalesce(group_concat(DISTINCT x.memo), '') FROM postings x WHERE " + sameChange +
	" AND x.account = h.name) AS posted, " +
	counterparties("json_group_array", "h.name", "h.delta < 0", sameChange) +
	" AS counterparties, fixed(h.delta * ?3, h.currency) AS delta, " +
	"fixed(h.balance * ?3, h.currency) AS balance, h.currency, h.committed_at, h.actor " +
	"FROM accounts_history h WHERE h.name = ?1 AND h.log_index < ?2 " +
	"AND h.currency IS NOT NULL ORDER BY h.log_index DESC LIMIT ?4 OFFSET ?5) r"

// chartPoints is how many points a chart aims at. A short range of entries has fewer, and since the
// step is rounded down, a chart can have up to twice as many.
const chartPoints = 160

func buildAccount(v *visit) (any, error) {
	name := v.values.Get("name")
	who := juno.TextValue(name)
	a := &accountPage{
		Name: juno.Clean(name), Balances: Table{Caption: "Balances", Stack: true},
		History: Table{
			Caption: "Changes, the newest first", Stack: true,
			Empty: "The balance has never changed.",
		},
	}
	atomic, err := v.atomicRules()
	if err != nil {
		return nil, err
	}
	further := ""
	if atomic {
		further = currenciesColumn
	}
	if a.Facts, err = v.facts(fmt.Sprintf(accountFactsSQL, further), who); err != nil {
		return nil, err
	}
	if a.Facts == nil {
		// A name such as assets need not be an account itself. Its statement shows the accounts
		// below it.
		if parent, err := v.isParent(name); parent || err != nil {
			return redirection(v.Link("/statement", paramAccount, name)), err
		}
		return nil, v.absentAccount(name)
	}
	if a.Tabs, err = v.accountTabs(name); err != nil {
		return nil, err
	}
	sign, err := v.bookSign(name, false)
	if err != nil {
		return nil, err
	}
	if err := a.balances(v, name, sign, atomic); err != nil {
		return nil, err
	}
	if err := a.history(v, name, sign); err != nil {
		return nil, err
	}
	return a, a.chart(v, name)
}

// history reads one page of the changes. An entry has a row for each currency that it changes, so a
// page can end inside it. The position then says how many of its rows are on earlier pages.
func (a *accountPage) history(v *visit, name string, sign int64) (err error) {
	before, size := v.At+1, v.size(listRows)
	if text := v.values.Get(paramBefore); text != "" {
		if before, err = entryNumber(text); err != nil {
			return err
		}
	}
	shown, err := strconv.ParseUint(cmp.Or(v.values.Get(paramIn), "0"), 10, 31)
	if err != nil {
		return wrong("%s is not the number of a line", oneLine(v.values.Get(paramIn)))
	}
	more, err := v.table(&a.History, size, historySQL, juno.TextValue(name),
		juno.IndexValue(before), juno.IntegerValue(sign), juno.IntegerValue(int64(size+1)),
		juno.IntegerValue(int64(shown)))
	if err == nil {
		err = v.addCosigners(&a.History, 1)
	}
	if !more {
		v.turn(&a.History)
		return err
	}
	last := juno.Index(a.History.last[1].Integer)
	if last+1 != before {
		shown = 0
	}
	for _, row := range a.History.Rows {
		if row[1].Text == indexText(last) {
			shown++
		}
	}
	v.turn(&a.History, paramBefore, indexText(last+1), paramIn, fmt.Sprint(shown))
	return err
}

// balances reads the balances, and links to the pending entries of the account. sign is the
// account's bookSign. If it is negative, the stored balance differs from the book balance, and is
// shown too.
func (a *accountPage) balances(v *visit, name string, sign int64, atomic bool) error {
	stored, available := "", availableColumn
	if sign < 0 {
		stored, available = storedColumn, storedAvailableColumn
	}
	further := stored
	if atomic {
		further += pendingColumns + available
	}
	if bounds, err := v.hasRules(juno.RulesControls); err != nil {
		return err
	} else if bounds {
		further += `fixed("min", currency) AS tree_min, fixed("max", currency) AS tree_max, `
	}
	err := v.paged(&a.Balances, partsMax, fmt.Sprintf(accountSQL, further), juno.TextValue(name))
	if err != nil || !atomic {
		return err
	}
	row, err := v.one("SELECT 1 FROM accounts WHERE name = ? AND "+hasPending+" LIMIT 1",
		juno.TextValue(name))
	// If no entry is open, the link leads to those that have ended.
	state := anyState
	if row != nil {
		state = openState
	}
	a.Tabs = append(a.Tabs, NavLink{
		Title: "Pending entries", Href: v.Link("/pending", paramAccount, name, paramState, state),
	})
	return err
}

// bookSign returns the factor, 1 or -1, that turns an account's stored amounts into book amounts.
// If subaccounts is false, the account's own kind decides. If it is true, the first kind among the
// account and its subaccounts decides, as in the SQL function account_statement.
func (v *visit) bookSign(name string, subaccounts bool) (int64, error) {
	text := "SELECT kind FROM accounts WHERE name = ? LIMIT 1"
	args := []juno.Value{juno.TextValue(name)}
	if subaccounts {
		text, args = firstKindSQL(name), nil
	}
	row, err := v.one(text, args...)
	if row != nil && slices.Contains(debitKinds, row[0].Text) {
		return -1, err
	}
	return 1, err
}

// firstKindSQL returns a statement that reads the first kind among an account and its subaccounts.
func firstKindSQL(name string) string {
	return "SELECT kind FROM accounts WHERE " + within("name", name) +
		" AND kind IS NOT NULL ORDER BY name LIMIT 1"
}

// chart sets the account's chart. It shows the requested currency, or else the one that changed
// most often.
func (a *accountPage) chart(v *visit, name string) error {
	row, err := v.one("SELECT currency, opened_index, kind FROM accounts WHERE name = ? AND "+
		"currency IS NOT NULL ORDER BY currency = ? DESC, version DESC LIMIT 1",
		juno.TextValue(name), juno.TextValue(v.values.Get("currency")))
	if err != nil || row == nil {
		return err
	}
	c := &chartPlace{Currency: row[0].Text}
	a.Chart, c.Href = c, v.Link("/chart", "name", name, "currency", c.Currency, "from",
		strconv.FormatInt(row[1].Integer, 10))
	parent, err := v.isParent(name)
	if err != nil {
		return err
	}
	// Books are often entered long after their dates, so an account with a kind is charted by
	// accounting date instead of commit time. A parent is not, because that chart would include its
	// subaccounts.
	if row[2].Kind != juno.Null && !parent {
		c.Href = v.chartOf("statement", filter{paramAccount: name}, []string{c.Currency}).Href
	}
	for _, row := range a.Balances.Rows {
		if currency := row[0].Text; currency != "" {
			c.Currencies = append(c.Currencies,
				NavLink{currency, v.here("currency", currency), currency == c.Currency})
		}
	}
	return nil
}

// serveChart responds with the points of a chart: times in seconds since 1970, and balances. The
// browser fetches them after it has shown the page. They are only drawn, so floating point does no
// harm.
func (v *visit) serveChart(w http.ResponseWriter) error {
	from, err := entryNumber(v.values.Get("from"))
	if err != nil {
		return err
	}
	to := v.At
	from = min(from, to)
	step := max((to-from)/chartPoints, 1)
	from = to - (to-from)/step*step // the last point must be the entry that is shown
	sign, err := v.bookSign(v.values.Get("name"), false)
	if err != nil {
		return err
	}
	points := [2][]float64{{}, {}}
	err = v.each(chartSQL, func(row []juno.Value) {
		at, err := juno.ParseMillis(row[0].Text)
		balance := row[1].Float
		if row[1].Kind == juno.Integer {
			balance = float64(row[1].Integer)
		}
		if err == nil {
			points[0] = append(points[0], float64(at)/1000)
			points[1] = append(points[1], balance)
		}
	}, juno.TextValue(v.values.Get("name")), juno.TextValue(v.values.Get("currency")),
		juno.IndexValue(from), juno.IndexValue(to), juno.IndexValue(step), juno.IntegerValue(sign))
	if err != nil {
		return err
	}
	return serveJSON(w, points)
}
