package db

import (
	"slices"
	"strings"
	"testing"
)

// A foreign key holds only between two tables at the same point in time. So a join along one must
// not be removed if either table is read AS OF an earlier entry.
func TestJoinsAlongKeysKeepTheirPointsInTime(t *testing.T) {
	w := newBookWriter()
	for _, text := range []string{
		`CreateCurrency USD 2`,
		`Group { Open "cash" kind asset floor none; Open "early" floor none }`,
		`Post memo "first" debit "cash" 1 USD, credit "early" 1 USD`, // entry 3
		`Open "late" floor none`,
		`Post memo "second" debit "late" 2 USD, credit "early" 2 USD`,
		`Post memo "third" debit "cash" 4 USD, credit "late" 4 USD`,
		`SetAccount "early" kind income`,
	} {
		w.text("%s", text)
	}
	e := mustEngine(t, applyAll(t, mustOpen(t, w.options(t.TempDir()))))
	// $s and $n follow a text and a number. They are empty, or hide the key from the planner.
	const (
		ofEntry   = "journal b $b ON b.log_index $n = a.log_index AND b.entry $n = a.entry"
		ofAccount = "accounts b $b ON b.currency $s = a.currency AND b.name $s = a."
	)
	for _, pattern := range []string{
		"SELECT a.amount, b.memo FROM postings a $a $join " + ofEntry,
		"SELECT a.amount, b.memo FROM transfers a $a $join " + ofEntry,
		"SELECT a.amount, b.name, b.kind FROM postings a $a $join " + ofAccount + "account",
		"SELECT a.amount, b.name, b.kind FROM transfers a $a $join " + ofAccount + "source",
		"SELECT a.amount, b.name, b.kind FROM transfers a $a $join " + ofAccount + "target",
	} {
		for _, join := range []string{"JOIN", "LEFT JOIN"} {
			var present []string
			for _, at := range [][2]string{
				{"", ""}, {"", "AS OF 3"}, {"AS OF 3", ""}, {"AS OF 3", "AS OF 3"},
			} {
				ask := func(afterText, afterNumber string) []string {
					text := strings.NewReplacer("$a", at[0], "$b", at[1], "$join", join,
						"$s", afterText, "$n", afterNumber).Replace(pattern)
					return slices.Sorted(slices.Values(query(t, e, text)))
				}
				got, want := ask("", ""), ask("|| ''", "+ 0")
				if !slices.Equal(got, want) {
					t.Errorf("%s, with %s and %q\n got %q\nwant %q", pattern, join, at, got, want)
				}
				if present == nil {
					present = want
				} else if len(want) == 0 || slices.Equal(want, present) {
					t.Errorf("%s, with %q: the rows %q do not show the past", pattern, at, want)
				}
			}
		}
	}
}
