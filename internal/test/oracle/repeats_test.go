package oracle

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/sql"
	"juno/internal/query"
	"juno/internal/sql/schema"
)

// taggedBooks has two payments of 30 USD to ev, with two tags each, and a payment of 5 EUR.
var taggedBooks = []string{
	"CreateCurrency USD 2", "CreateCurrency EUR 2", `Open "cash" kind asset floor none`,
	`Open "ev" kind liability`, `Open "fx" kind liability`, `Price 2025-03-01 USD 0.5 EUR`,
	`Price 2025-03-02 USD 2 EUR`,
	`Post id "p1" ref "s1" date 2025-03-03 tag "event" "rock" tag "seat" "1" ` +
		`debit "cash" 30 USD, credit "ev" 30 USD`,
	`Post id "p2" ref "s2" date 2025-03-03 tag "event" "rock" tag "seat" "2" ` +
		`debit "cash" 30 USD, credit "ev" 30 USD`,
	`Post ref "s3" date 2025-03-03 debit "cash" 5 EUR, credit "fx" 5 EUR`,
}

// TestRepeatedRows holds joins that repeat rows, their remedies, and right queries that come close.
// They run as the queries of writes.
func TestRepeatedRows(t *testing.T) {
	checkMeanings(t, taggedBooks, "testdata/repeats.txt", query.AsPayout(""))
}

// TestJoinKeys checks the keys by which the query of a write counts the uses of a row. They must
// tell the rows of a ledger apart.
func TestJoinKeys(t *testing.T) {
	ledger := openWith(t, append(slices.Clone(collidingBooks),
		`Post ref "split" debit "cash" 7 USD, debit "cash" 3 USD, credit "shop" 6 USD, `+
			`credit "shop" 4 USD`))
	for _, table := range sql.Tables() {
		if key := schema.Ledger(table.Name).Key; key != nil && !table.Function {
			text := fmt.Sprintf(`SELECT 1 FROM %s WHERE "%s" IS NOT NULL GROUP BY "%s" `+
				"HAVING count(*) > 1", table.Name, strings.Join(key, `" IS NOT NULL AND "`),
				strings.Join(key, `", "`))
			o, _ := cellsAndWarnings(t, ledger, juno.Query{Text: text})
			if o.message != "" || len(o.rows) > 0 {
				t.Errorf("%s: %v %s; want no row", text, o.rows, o.message)
			}
		}
	}
}
