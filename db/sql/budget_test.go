package sql

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"juno"
	"juno/internal/sql/builtin"
	"juno/internal/sql/resolve"
	"juno/internal/sql/types"
	"juno/internal/test/testenv"
)

// processorTime is what this process has used. Other processes on the machine do not change it.
func processorTime(t *testing.T) time.Duration {
	t.Helper()
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		t.Fatal(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// overtimeMax is how much processor time a statement may use after its time is over. The longest
// step that nothing interrupts is one function of SQLite on a text of 8 MiB.
const overtimeMax = raceFactor * 2 * time.Second

// within runs a statement and wants it to end within its budget.
func within(t *testing.T, e *Engine, text string) {
	t.Helper()
	before := processorTime(t)
	_, err := ask(e, text)
	used := processorTime(t) - before
	if most := e.options.Timeout + overtimeMax; used > most {
		t.Errorf("%.300s\nused %s of the processor, at most %s: %v", text, used, most, err)
	}
	var q *juno.QueryError
	if err != nil && !errors.As(err, &q) {
		t.Errorf("%.300s: %v is no QueryError", text, err)
	}
}

// hostileArguments are values at the limit of what a function takes.
var hostileArguments = []string{
	"hex(zeroblob(4000000))", "zeroblob(8000000)", "randomblob(4000000)",
	"lower(hex(randomblob(3000000)))",
	"replace(hex(zeroblob(2000000)), '0', 'a')||'b'", "'%a%a%a%a%a%a%a%a%a%a%a%b'",
	"'*a*a*a*a*a*a*a*a*a*a*a*b'", "'(a?){1000}(a|b|ab)*c'", "'(?:" + strings.Repeat("a?", 400) +
		"){1000}'",
	"replace(hex(zeroblob(1000000)), '0', '%a')",
	"'[' || replace(hex(zeroblob(400000)), '0', '[1,2],') || '1]'",
	"replace(hex(zeroblob(400)), '0', '[')", "'$[#-1]'", "'$.a.b'", "-9223372036854775808",
	"9223372036854775807",
	"8000000", "0", "1", "1%3", "'1%3'", "'1%' || value", "NULL", "'x'", "''", "'%*.*s'",
	"'%8000000d'", "value",
	"'2026-01-01'", "'+99999 years'",
}

// TestEveryFunctionEnds calls every function and aggregate with arguments at the limit, again and
// again in one row and over rows without end.
func TestEveryFunctionEnds(t *testing.T) {
	testenv.Long(t)
	l := randomLedger(30, 5, true)
	e := l.engine(t, Options{Timeout: 20 * time.Millisecond})
	rng := rand.New(rand.NewPCG(7, 8))
	draw := func(s *types.Signature) string {
		n := len(s.Args)
		if s.Variadic {
			n += rng.IntN(4)
		}
		args := make([]string, n)
		for i := range args {
			args[i] = hostileArguments[rng.IntN(len(hostileArguments))]
		}
		return strings.Join(args, ", ")
	}
	for _, name := range functionNames() {
		overloads := builtin.Named(name)
		if overloads == nil { // coalesce and the like
			overloads = builtin.Named("concat_ws")
		}
		for range 2 {
			s, over := overloads[rng.IntN(len(overloads))], ""
			if s.Role == types.WindowRole {
				over = " OVER (ORDER BY value ROWS 1000 PRECEDING)"
			}
			call := name + "(" + draw(s) + ")" + over
			within(t, e, "SELECT "+call+" FROM generate_series(1)")
			if over == "" {
				within(t, e, "SELECT count(x) FROM (SELECT "+call+" AS x FROM generate_series(1))")
			}
		}
	}
}

// TestStraightLine: SQLite looks at the clock between rows only, so one row must not be long.
func TestStraightLine(t *testing.T) {
	testenv.Slow(t)
	e := randomLedger(30, 5, true).engine(t, Options{Timeout: 20 * time.Millisecond})
	for _, part := range []string{
		"length(hex(zeroblob(4000000-%d)))", "hex(x) = hex(x || %d)", "upper(x || %d)",
		"length(x) + %d",
		"x = y AND x < %d || y", "max(x, y, x, y, x, y, x, y, x, y, x, y, x, y, x, y, x, y, '%d')",
		"json_valid('[' || x || '1]') + %d", "x || %d || x", "quote(x || %d)",
		"x LIKE '%%0%%0%%0%%1%%%d'",
	} {
		var columns []string
		for i := range resolve.ColumnsMax {
			columns = append(columns, fmt.Sprintf(part, i))
		}
		with := "WITH t AS MATERIALIZED (SELECT " +
			"hex(zeroblob(2000000)) AS x, hex(zeroblob(2000000)) AS y) SELECT "
		within(t, e, with+strings.Join(columns, ", ")+" FROM t")
		within(t, e, with+"max("+strings.Join(columns[:90], ", ")+") FROM t")
	}
}

// TestPatternThatExplodes: a pattern of 990 bytes can make a million steps.
func TestPatternThatExplodes(t *testing.T) {
	e := randomLedger(30, 5, true).engine(t, Options{})
	pattern := "(?:" + strings.Repeat("a?", 490) + "){1000}"
	_, err := ask(e, "SELECT regexp('"+pattern+"', 'aab')")
	if err == nil || !strings.Contains(err.Error(), "repeats too much") {
		t.Errorf("got %v, want the pattern refused", err)
	}
}

// TestAggregatesAreCounted: what aggregates keep in Go's memory is part of the statement's budget.
func TestAggregatesAreCounted(t *testing.T) {
	testenv.Slow(t)
	const budget = 16 << 20
	e := randomLedger(30, 5, true).engine(t, Options{MemoryBytesMax: statementShare * budget})
	columns := strings.Repeat("median(exact('1%' || (value * 1000003))), ", 30)
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	_, err := ask(e, "SELECT "+columns+"1 FROM generate_series(1)")
	runtime.ReadMemStats(&after)
	if err == nil || !strings.Contains(err.Error(), "16 MiB that one may take") {
		t.Errorf("got %v, want an error about memory", err)
	}
	if grown := int64(after.HeapSys) - int64(before.HeapSys); grown > 8*budget {
		t.Errorf("the heap grew by %d MiB for a budget of %d MiB", grown>>20, budget>>20)
	}
	got, err := ask(e, "SELECT median(value) FROM generate_series(1, 1000)")
	if want := "=500.5\n"; got != want || err != nil {
		t.Errorf("afterwards: %q, %v; want %q", got, err, want)
	}
}
