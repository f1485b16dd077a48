package sql

import (
	"strings"
	"testing"

	"juno"
)

// TestLooseTexts has texts that stand for something else: layouts, digests, dates and infinity.
func TestLooseTexts(t *testing.T) {
	l := newLedger()
	l.transfer("a b 1")
	e := l.engine(t, Options{})
	const frame = "count(*) OVER (ORDER BY d RANGE $1::interval PRECEDING) FROM (VALUES " +
		"('2026-01-01'::date), ('2026-01-03'::date), ('2026-01-09'::date)) t(d)"
	for _, c := range []struct{ query, arg, want, refusal string }{
		{query: "format('%s|%L|%s', 'a', 'b', 'c')", want: "a|'b'|c"},
		{query: "format('%5.1f%%|%lld|%Q', 1, 2, 'c'), printf(NULL)", want: "  1.0%|2|'c'|NULL"},
		{query: "format('%y', 1)", refusal: "type specifier"},
		{query: "printf(?, 'a', 'b')", arg: "%s|%L", refusal: `directive "%L"`},
		{query: "encode(sha256('abc'), 'hex') = sha256('abc')", want: "1"},
		{query: "encode(h, 'hex') FROM (SELECT sha256('abc') AS h)", refusal: "wants bytes"},
		{query: "date '2025-03-31' - '2025-01-01', '2025-01-02' - date '2025-01-01'", want: "89|1"},
		{query: "date '2025-03-31' - ?", arg: "2025-01-01", want: "89"},
		{query: "? + 30", arg: "12", want: "=42"},
		{query: "? + 30", arg: "2025-01-01", want: "2025-01-31"},
		{query: "? + interval '1 day'", arg: "2025-01-01", want: "2025-01-02 00:00:00"},
		{
			query: "? - interval '1 day'", arg: "2025-01-02T03:00:00.000Z",
			want: "2025-01-01T03:00:00.000Z",
		},
		{query: "'Infinity'::float > 1e100, '-inf'::float < 0", want: "1|1"},
		{query: frame, arg: "2 days", want: "1\n2\n1"},
		{query: frame, arg: "6 days", want: "1\n2\n2"},
		{query: frame, arg: "-1 day", refusal: "invalid preceding"},
		{query: frame, arg: "1 month", want: "1\n2\n3"},
	} {
		var args []juno.Arg
		if c.arg != "" {
			args = juno.Args(juno.TextValue(c.arg))
		}
		got, err := ask(e, "SELECT "+c.query, args...)
		if c.refusal == "" && (err != nil || got != c.want+"\n") ||
			c.refusal != "" && (err == nil || !strings.Contains(err.Error(), c.refusal)) {
			t.Errorf("%s with %q: got %q, %v; want %q", c.query, c.arg, got, err, c.want+c.refusal)
		}
	}
}
