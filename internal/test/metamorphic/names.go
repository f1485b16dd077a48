package metamorphic

import (
	"strings"

	"juno"
	"juno/internal/query"
)

// collidingNames use the name of a column that is newer than its table. @ stands where a query
// may qualify that name by its nearest table. The table f lists payment ids.
var collidingNames = []struct{ table, text string }{
	{"accounts", "SELECT name, -balance AS available FROM accounts WHERE @available > 0"},
	{"postings", "SELECT name FROM accounts a WHERE EXISTS (SELECT 1 FROM postings " +
		"WHERE account = a.name AND @tags->>'order' IS NOT NULL)"},
	{"transfers", "SELECT * FROM f " +
		"WHERE NOT EXISTS (SELECT 1 FROM transfers WHERE @payment_id = f.payment_id)"},
	{"transfers", "SELECT * FROM f WHERE payment_id IN (SELECT @payment_id FROM transfers)"},
}

// checkNames requires that qualifying a name by its nearest table changes no result, unless the
// unqualified query warns.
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
		rows := must(w.nodes[0].Query(w.ctx, juno.Query{Text: plain}))
		for _, more := rows.Next(); more; _, more = rows.Next() {
			continue // some warnings come after the last row
		}
		warnings := query.Wrap(rows).Warnings()
		rows.Close()
		if len(warnings) == 0 {
			qualified := strings.Replace(text, "@", c.table+".", 1)
			sameNames.compare(qualified, observation{plain: w.ask(qualified)},
				"the unqualified query", observation{plain: w.ask(plain)})
		}
	}
}
