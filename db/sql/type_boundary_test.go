package sql

import (
	"strings"
	"testing"
)

func TestTypeBoundaries(t *testing.T) {
	e := newLedger().engine(t, Options{})
	nest := func(open, inner, end string, n int) string {
		return strings.Repeat(open, n) + inner + strings.Repeat(end, n)
	}
	for _, c := range []struct {
		name  string
		limit int
		expr  func(n int) string
	}{
		{"digits", 131072, func(n int) string { return "repeat('9', " + itoa(n) + ")::numeric" }},
		{"scale", 16383, func(n int) string {
			return "('0.' || repeat('9', " + itoa(n) + "))::numeric"
		}},
		{"JSON", 1000, func(n int) string { return "'" + nest("[", "", "]", n) + "'::jsonb" }},
		{"pattern bytes", 32 << 10, func(n int) string {
			return "'a' ~ '[" + strings.Repeat("a", n-2) + "]'"
		}},
		{"pattern depth", 99, func(n int) string {
			return "'a' ~ '" + nest("(", "a", ")", n) + "'"
		}},
		{"grouping sets", 12, func(n int) string {
			return "1 FROM (SELECT 1 AS a) t GROUP BY CUBE (" + listOf("a", n) + ")"
		}},
	} {
		const prefix = "SET STATEMENT dialect = 'postgres' FOR SELECT "
		at := discard(t.Context(), e, prefix+c.expr(c.limit))
		above := discard(t.Context(), e, prefix+c.expr(c.limit+1))
		if at != nil || above == nil {
			t.Errorf("%s: at %d: %v; above: %v", c.name, c.limit, at, above)
		}
	}
}
