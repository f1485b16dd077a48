//go:build linux

package postgres

import (
	"slices"
	"strings"
)

// difference is what clients see on Juno and not on PostgreSQL, by intent.
type difference struct {
	clients []string // nil: all
	check   string
	reason  string // for the page
	// replace has what PostgreSQL answers, and what Juno does instead, in pairs.
	replace []string
}

// differences has one element for each such answer. At present there is none.
var differences []difference

// expect returns what Juno has to answer where PostgreSQL answers so, and marks for the reasons of
// differences, which are footnotes of the page.
func expect(client, check, answer string) (expected, marks string) {
	for i, d := range differences {
		if d.check != check || d.clients != nil && !slices.Contains(d.clients, client) {
			continue
		}
		changed := strings.NewReplacer(d.replace...).Replace(answer)
		if changed != answer {
			answer, marks = changed, marks+letter(i)
		}
	}
	return answer, marks
}

// letter is the footnote mark of a difference.
func letter(i int) string { return string(rune('a' + i)) }

// deviation is how the programs of a scenario end on Juno, and not on PostgreSQL.
type deviation struct {
	scenario string
	reason   string // for the page
	balances string
	message  string            // a part of the exception's
	printed  map[string]string // by library; the others are not affected
}

var deviations = []deviation{{
	scenario: "log_index key", balances: "100 0 0",
	reason:  "the `INSERT` is refused with `0A000`, and nothing is written",
	message: "is not known before COMMIT",
	printed: map[string]string{
		"Django": `"NotSupportedError 0A000"`, "SQLAlchemy ORM": `"NotSupportedError 0A000"`,
		"SQLAlchemy Core": `"NotSupportedError 0A000"`, "knex": `"DatabaseError 0A000"`,
		"Drizzle": `"DrizzleQueryError 0A000"`, "JDBC": `"PSQLException 0A000"`,
	},
}}

// expectOutcome returns how a scenario has to end on Juno if it ends so on PostgreSQL, and the
// footnote mark of the reason if that differs.
func expectOutcome(library, scenario string, o outcome) (outcome, string) {
	for i, d := range deviations {
		if d.scenario == scenario && d.printed[library] != "" {
			return outcome{d.printed[library], d.balances, d.message}, letter(i)
		}
	}
	return outcome{printed: o.printed, balances: o.balances}, ""
}
