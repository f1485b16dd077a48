package metamorphic

import "strings"

// collidingNames use a name that fits both a column and an alias or an outer query's column.
// @ stands where a query may qualify that name by its nearest table. The table f lists payment ids.
var collidingNames = []struct{ table, text string }{
	{"accounts", "SELECT name, -balance AS available FROM accounts WHERE @available > 0"},
	{"accounts", "SELECT DISTINCT account FROM postings p WHERE EXISTS (SELECT 1 FROM accounts " +
		"WHERE name = p.account AND @tags->>'order' IS NULL)"},
	{"transfers", "SELECT * FROM f " +
		"WHERE NOT EXISTS (SELECT 1 FROM transfers WHERE @payment_id = f.payment_id)"},
	{"transfers", "SELECT * FROM f WHERE payment_id IN (SELECT @payment_id FROM transfers)"},
}

// checkNames requires that qualifying a name by its nearest table changes no result.
func (w *world) checkNames() {
	ids := "('absent')"
	for name, e := range w.model.entries {
		if e.hasID {
			ids += ", ('" + name.reference + "')"
		}
	}
	for _, c := range collidingNames {
		text := "WITH f (payment_id) AS (VALUES " + ids + ") " + c.text
		plain := strings.Replace(text, "@", "", 1)
		qualified := strings.Replace(text, "@", c.table+".", 1)
		sameNames.compare(qualified, observation{plain: w.ask(qualified)},
			"the unqualified query", observation{plain: w.ask(plain)})
	}
}
