package postgres

import (
	"strings"
	"testing"
)

// Django discards the error of a ROLLBACK, so the error that causes one has to name what stays.
func TestErrorInBlockNamesCommittedWrites(t *testing.T) {
	ledger, alice := shop(t)
	conn := connect(t, listen(t, ledger, Options{Sign: alice}))
	const note = " (earlier statements stay committed: entry 10)\n"
	for _, step := range [][2]string{
		{"BEGIN; SAVEPOINT a; PAY <1> RETURNING log_index; SAVEPOINT b", "…\n10\n…"},
		{"PAY <99>", "23514 …" + note},
		{"ROLLBACK TO b; SELECT missing", "ROLLBACK\n42703 …" + note},
		{"ROLLBACK TO a", "25000 cannot roll back what is already committed: entry 10\n"},
		{"ROLLBACK", "25000 cannot roll back what is already committed: entry 10\n"},
	} {
		wantAnswer(t, conn, step[0], step[1])
	}
	if got := simple(t, conn, "BEGIN; SELECT missing"); strings.Contains(got, "committed") {
		t.Errorf("the next block: %s", got)
	}
}

func TestOperatorIsWarnedOfWritesThatStay(t *testing.T) {
	for text, want := range map[string]string{
		"BEGIN; PAY <1> RETURNING log_index; ROLLBACK": "ROLLBACK: …committed: entry 10",
		"BEGIN; PAY <1> RETURNING log_index":           "connection ended …committed: entry 10",
		"BEGIN; PAY <1> RETURNING log_index; COMMIT":   "",
		"BEGIN; PAY <1>; ROLLBACK":                     "",
		"BEGIN; PAY <1>":                               "",
	} {
		ledger, alice := shop(t)
		var warnings []string
		t.Run(text, func(t *testing.T) { // whose cleanup waits for the session to end
			warn := func(text string) { warnings = append(warnings, text) }
			conn := connect(t, listen(t, ledger, Options{Sign: alice, Warn: warn}))
			simple(t, conn, shorthands.Replace(text))
		})
		if got := strings.Join(warnings, "\n"); !fits(got, want) {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}
