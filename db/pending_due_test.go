package db

import (
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/db/sql"
	sqlquery "juno/internal/query"
)

// If a statement has no memory for all passed deadlines, it must not show the rest as pending.
func TestTooManyPassedDeadlinesAreAnError(t *testing.T) {
	const holds = 4000
	w := newestBookWriter()
	for i := range holds {
		w.text(`Post ref "%d" pending for 1000 hours debit "plain" 0.01 USD, `+
			`credit "income" 0.01 USD`, i)
	}
	w.commit()
	l := mustOpen(t, w.options(t.TempDir()))
	mustApply(t, l, w.log.entries...)
	// The first engine sets the memory of the whole process, so that must not be the small one.
	first, err := sql.New(l, sql.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer first.Close()
	e, err := sql.New(l, sql.Options{MemoryBytesMax: 6 << 20})
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()
	const year = 365 * 24 * 3600 * 1000
	last := w.log.entries[len(w.log.entries)-1]
	ctx := sqlquery.WithClock(t.Context(), sqlquery.Clock{Deadlines: last.Time + year})
	ask := func(from string) string {
		rows, err := e.Query(ctx, juno.Query{Text: "SELECT count(*) FROM " + from})
		if err != nil {
			return err.Error()
		}
		defer rows.Close()
		if row, ok := rows.Next(); ok {
			return row[0].Plain()
		}
		return fmt.Sprint(rows.Err())
	}
	if got := ask("pending_entries"); !strings.Contains(got, "more deadlines have passed") {
		t.Errorf("got %s, want an error", got)
	}
	for from, want := range map[string]int{
		fmt.Sprintf("pending_entries AS OF %d WHERE state = 'pending'", last.Index): holds,
		"settings WHERE name = 'rules_version'":                                     1,
	} {
		if got := ask(from); got != fmt.Sprint(want) {
			t.Errorf("%s: got %s, want %d", from, got, want)
		}
	}
}
