package metamorphic

import (
	"fmt"
	"os"
	"strings"

	"juno"
	"juno/internal/sql/schema"
)

// checkShell requires that the model's balances, saved as a European spreadsheet would, join with
// the ledger's through read_csv and a temporary view. It also requires that no column has a value
// of which a warning would say that the column never holds it.
func (w *world) checkShell() {
	const joined = `SELECT account, currency, balance * 100 FROM list
		JOIN accounts USING (currency, balance) WHERE name = account`
	path, text := w.newPath("balances"), "Account;Currency;Balance\r\n"
	for key, balance := range w.model.balances {
		if balance != 0 {
			text += fmt.Sprintf("%s;%s;%s\r\n", key.account, key.currency,
				strings.Replace(decimal(balance), ".", ",", 1))
		}
	}
	check(os.WriteFile(path, []byte(text), 0o600))
	create := "CREATE TEMP VIEW list AS SELECT * FROM read_csv('" + path + "')"
	got := must(runShell(w, operator, []string{create, joined}))
	sameResults.compare("the model", observation{joined: w.model.observe()[balancesQuery]},
		"the view", observation{joined: got[0]})
	if !w.shortened {
		w.checkDomains()
	}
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
