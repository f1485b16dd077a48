package metamorphic

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/sql/schema"
)

// joinedList has the rows of the view list that are balances of the ledger.
const joinedList = `SELECT account, currency, balance * 100 FROM list
	JOIN accounts USING (currency, balance) WHERE name = account`

// checkShell requires that the model's balances, saved as a European spreadsheet would, join with
// the ledger's through read_csv and a temporary view: for the operator, for a limited reader, in a
// transaction and on a restored copy. It also requires that no column has a value of which a
// warning would say that the column never holds it.
func (w *world) checkShell() {
	create, want := w.listView(w.model.balances)
	got := must(runShell(w, operator, []string{create, joinedList}))
	compareList("the view", want, got[0])
	w.checkLimitedList(create, want)
	w.checkListInTransaction()
	w.checkOneCommandText()
	if w.events { // the reference run makes no copies
		w.checkRestoredList(create, want)
	}
	if !w.shortened {
		w.checkDomains()
		w.checkPast()
	}
}

// listView saves balances in a file. It returns the statement that makes the view list of it, and
// the rows of joinedList in a ledger with these balances.
func (w *world) listView(balances map[balanceKey]int) (create string, rows []string) {
	text := "Account;Currency;Balance\r\n"
	for key, balance := range balances {
		if balance != 0 {
			text += fmt.Sprintf("%s;%s;%s\r\n", key.account, key.currency,
				strings.Replace(decimal(balance), ".", ",", 1))
			rows = append(rows, fmt.Sprintf("%s|%s|%d", key.account, key.currency, balance))
		}
	}
	return "CREATE TEMP VIEW list AS SELECT * FROM " + w.savedCSV(text), normalize(rows)
}

// savedCSV writes a file, and returns the call that reads it.
func (w *world) savedCSV(text string) string {
	path := w.newPath("list")
	check(os.WriteFile(path, []byte(text), 0o600))
	return "read_csv('" + path + "')"
}

func compareList(name string, want, got []string) {
	sameResults.compare("the model", observation{joinedList: want},
		name, observation{joinedList: got})
}

// checkLimitedList requires that a file with every balance confirms only those within the scope.
func (w *world) checkLimitedList(create string, all []string) {
	want := slices.DeleteFunc(slices.Clone(all), func(row string) bool {
		root := row[:strings.IndexAny(row, ":|")]
		return !strings.Contains(limitedScope, strconv.Quote(root))
	})
	got := must(runShell(w, limited, []string{create, limitedPrefix + joinedList}))
	compareList("the limited reader's view", want, got[0])
}

// checkListInTransaction pays the rows of a file between new accounts, which no earlier step can
// have restricted. The view must show the payments until they are rolled back.
func (w *world) checkListInTransaction() {
	balances := maps.Clone(w.model.balances)
	balances[balanceKey{"payer", "USD"}], balances[balanceKey{"payee", "USD"}] = -375, 375
	create, want := w.listView(balances)
	got := must(runShell(w, operator, []string{
		"BEGIN", `Open "payer" floor none`, `Open "payee"`, create,
		"INSERT INTO transfers (source, target, amount, currency) " +
			"SELECT 'payer', payee, amount, 'USD' FROM " +
			w.savedCSV("Payee;Amount\r\npayee;1,25\r\npayee;2,50\r\n"),
		joinedList, "ROLLBACK", joinedList,
	}))
	compareList("the view in a transaction", want, got[0])
	compareList("the view after ROLLBACK", w.model.observe()[balancesQuery], got[1])
}

// checkOneCommandText requires that a -c whose last statement fails leaves none of its writes, and
// that its variables compare as numbers until then.
func (w *world) checkOneCommandText() {
	_, err := runShell(w, operator, []string{`\set cap 9`, `\set amount 100`, `
		Open "payer" floor none;
		Open "payee";
		INSERT INTO transfers (source, target, amount, currency)
			VALUES ('payer', 'payee', least(:amount, :cap), 'USD');
		INSERT INTO transfers (source, target, amount, currency)
			VALUES ('payee', 'payer', 10, 'USD')`})
	if err == nil {
		sameResults.failf("an account has paid 10 USD after it has received least(100, 9)")
	}
	const opened = "SELECT name FROM accounts WHERE name IN ('payer', 'payee')"
	if got := must(runShell(w, operator, []string{opened})); len(got[0]) > 0 {
		sameResults.failf("a -c has failed with %v, and has opened %v", err, got[0])
	}
}

func (w *world) checkRestoredList(create string, want []string) {
	path := w.newPath("copy")
	w.certify() // the directory of one voter does not show that a later entry is committed
	w.juno(w.restoreCommand(w.nodes[0], path)...)
	got := must(w.shellProcess([]string{create, joinedList}, path))
	compareList("the view on a restored copy", want, got[0])
	workbook := w.newPath("list") + ".xlsx"
	w.juno("export", path, "--table", "accounts", workbook)
	create = "CREATE TEMP VIEW list AS SELECT name AS account, currency, balance " +
		"FROM read_csv('" + workbook + "') WHERE balance <> 0 AND name NOT LIKE 'sys:%'"
	got = must(runShell(w, operator, []string{create, joinedList}))
	compareList("the view of the copy's workbook", want, got[0])
}

func (w *world) checkDomains() {
	for _, table := range schema.LedgerNames() {
		for _, c := range schema.Ledger(table).Columns {
			domain := schema.DomainOf(table, c.Name)
			if domain == nil || schema.Ledger(table).ArgsMin > 0 {
				continue
			}
			text := fmt.Sprintf("SELECT DISTINCT %s FROM %s WHERE %[1]s IS NOT NULL", c.Name, table)
			rows, _, err := w.query(w.nodes[0], juno.Query{Text: text})
			for _, value := range must(rows, err) {
				if !domain.Contains(value) {
					sameResults.failf("%s.%s has %q, want one of %s", table, c.Name, value, domain)
				}
			}
		}
	}
}
