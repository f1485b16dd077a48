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
