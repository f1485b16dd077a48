package sql

import (
	"strings"
	"testing"

	"juno"
)

func TestStatementDoesNotSilentlyLeaveOutItsLastDay(t *testing.T) {
	l := newLedger()
	l.transfer("a b 1")
	last := l.transfer("c d 1")
	l.log[last-1].CommittedAt += 100 * millisPerDay
	e := l.engine(t, Options{})
	const (
		tokyo = "SET STATEMENT timezone = 'Asia/Tokyo' FOR "
		count = "SELECT count(*) FROM statement('b', ?, ?)"
	)
	days := func(from, to string) []juno.Arg {
		return juno.Args(juno.TextValue(from), juno.TextValue(to))
	}
	for _, prefix := range []string{"", tokyo} {
		for _, args := range [][]juno.Arg{
			days("2026-01-18", "2026-01-18"), days("2026-01-18", "2026-01-17"),
		} {
			got, err := ask(e, prefix+count, args...)
			if err == nil || !strings.Contains(err.Error(), "is empty") {
				t.Errorf("%s%v: got %q, %v; want an error", prefix, args, got, err)
			}
		}
		for _, c := range []struct {
			from, to string
			warns    bool
		}{
			{"2026-01-02", "2026-01-31", true},
			{"2026-02-01", "2026-02-28", true},
			{"2026-02-01", "2026-03-01", false},
			{"2026-01-02", "2026-01-30", false},
			{"2026-01-30", "2026-01-31", false},
			{"2026-01-02", "2026-01-31 23:59:59", false},
			{"2026-01-18 12:00", "2026-01-18 12:00", false},
		} {
			_, got := askWarned(t, e, juno.Query{Text: prefix + count, Args: days(c.from, c.to)})
			if strings.Contains(got, "leaves out") != c.warns {
				t.Errorf("%s%v: the warnings are %q", prefix, c, got)
			}
		}
	}
}
