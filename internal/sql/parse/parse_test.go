package parse

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/internal/sql/types"
)

const postgres = "SET STATEMENT dialect = 'postgres' FOR "

var opNames = map[Op]string{
	OpNull: "null", OpBytes: "x", OpIs: "is ", OpDistinct: "distinct", OpBetween: "between",
	OpIn: "in", OpAny: "any", OpAll: "all", OpElement: "[]", OpZone: "zone", OpOverlaps: "overlaps",
	OpArray: "array", OpQuery: "query", OpField: ".", OpCollate: "collate ", OpString: "'",
}

// show writes an expression in prefix notation.
func show(e *Expr) string {
	if e == nil {
		return "_"
	}
	s := opNames[e.Op] + e.Text
	if e.Not {
		s = "not " + s
	}
	for _, name := range e.Names {
		s += name.Text
	}
	if t := e.Type; t != nil {
		s = fmt.Sprint("::", t.Name, t.Modifier.Args, t.Modifier.Fields,
			map[bool]string{true: "*"}[t.Array])
	}
	if e.Call != nil {
		s = e.Call.Name.Text
	}
	if len(e.Args) == 0 {
		return s
	}
	for _, a := range e.Args {
		s += " " + show(a)
	}
	return "(" + s + ")"
}

// expressions have their tree or SQLSTATE in Juno's dialect, and in PostgreSQL's if that differs.
var expressions = [][3]string{
	{"1 * 2 || 3", "(* 1 (|| 2 3))", "(|| (* 1 2) 3)"},
	{"a = b < c", "(= a (< b c))", "42601"},
	{"a = b IN (1)", "(in (= a b) 1)", "(= a (in b 1))"},
	{"~1 + 2", "(+ (~ 1) 2)", "(~ (+ 1 2))"},
	{"~1 & 2", "(& (~ 1) 2)"},
	{"-2 ^ 2 * 3", "(* (^ (- 2) 2) 3)"},
	{"a IS NOT b", "(distinct a b)", "42601"},
	{"a IS NOT TRUE", "(not is true a)"},
	{"Abc", "Abc", "abc"},
	{"[a b]", "a b", "42601"},
	{"a[1:2][:n]", "([] ([]: a 1 2) :n)", "([]: ([]: a 1 2) _ n)"},
	{"a<@b", "(< a @b)", "(<@ a b)"},
	{"x'00' || 0xff", "(|| x00 255)", "42601"},
	{"x'00'", "x00", "x00"},
	{"name 'x'", "name", "(::name[] 'x)"},
	{`E'\n' || $a$'$a$`, "(|| '\n '')"},
	{"1::numeric(5,-2)[]", "(::numeric[5 -2]* 1)"},
	{"timestamp(3) with time zone 'x'", "(::timestamptz[3] 'x)"},
	{"interval '1:30' minute to second(2)", "(::interval[2]minute to second '1:30)"},
	{"CAST(a AS char)", "(::bpchar[] a)", "(::bpchar[1] a)"},
	{"a NOT ILIKE ALL (ARRAY['x'])", "(all!~~* a (array 'x))"},
	{"a SIMILAR TO b ESCAPE c", "(similar a b c)"},
	{"a OPERATOR(pg_catalog.~) 'x' COLLATE b", "(~ a (collate b 'x))"},
	{"(a, b) OVERLAPS (c, d)", "(overlaps a b c d)"},
	{"a + b AT TIME ZONE c", "(+ a (zone b c))"},
	{"substring(a FOR 2 FROM 3)", "(substring a 3 2)"},
	{"substring(a SIMILAR b ESCAPE c)", "(substring a b c)"},
	{"overlay(a PLACING b FROM 1 FOR 2)", "(overlay a b 1 2)"},
	{"position(a IN b)", "(position b a)"},
	{"trim(LEADING a FROM b)", "(ltrim b a)"},
	{"trim(a, b)", "(trim a b)", "(btrim a b)"},
	{"extract(YEAR FROM a)", "(extract 'year a)"},
	{"f(1, days => 2)", "(f 1 2)"},
	{"f(days => 2, 1)", "42601"},
	{"((SELECT 1) + 2)", "(+ query 2)"},
	{"((SELECT 1) UNION SELECT 2)", "query"},
	{"(ROW(1)).f1", "(.f1 (row 1))"},
	{"ARRAY[[1]]", "0A000"},
	{"('a' /* */\n'b')", "42601"},
	{"1 FROM a JOIN b", "1", "42601"},
	{"1 FROM ONLY a, LATERAL f(a.x) WITH ORDINALITY AS t(x, n) FETCH FIRST ROW ONLY", "1"},
	{"1 FROM a AS OF DATE '2026-01-01' b FOR UPDATE", "1"},
	{"1 GROUP BY GROUPING SETS ((), (a, b), ROLLUP (a)) EXCEPT ALL TABLE t", "1"},
	{"1 FROM t x TABLESAMPLE system (1)", "0A000"},
	{strings.Repeat("(", 200) + "1", "54001"},
	{"1" + strings.Repeat(" OR 1", ExprDepthMax), "54001"},
	{"1" + strings.Repeat(" UNION SELECT 1", ChainMax), "54001"},
}

func TestExpressions(t *testing.T) {
	for _, c := range expressions {
		if c[2] == "" {
			c[2] = c[1]
		}
		for i, prefix := range []string{"", postgres} {
			s, err := Parse(prefix+"SELECT "+c[0], nil)
			var got string
			if q, ok := errors.AsType[*juno.QueryError](err); ok {
				got = q.Code
			} else if b := s.Query.Body; b.Left != nil {
				got = show(b.Left.Select.Results[0].Expr)
			} else {
				got = show(b.Select.Results[0].Expr)
			}
			if got != c[i+1] {
				t.Errorf("%s%.80s: %s (%v), want %s", prefix, c[0], got, err, c[i+1])
			}
		}
	}
}

func TestSetPrecedence(t *testing.T) {
	for prefix, want := range map[string]string{"": "INTERSECT", postgres: "UNION"} {
		s, err := Parse(prefix+"SELECT 1 UNION SELECT 2 INTERSECT SELECT 3", nil)
		if err != nil || s.Query.Body.SetOp != want {
			t.Errorf("%q: %+v, %v", prefix, s, err)
		}
	}
}

func TestSplitFollowsThePrefix(t *testing.T) {
	const first = postgres + "SELECT /* /* */ ; */ a [1]"
	got := Split(first+"; SELECT [;]; /* x", types.Juno)
	if len(got) != 3 || got[0].Text != first || got[1].Text != "SELECT [;]" || got[2].Complete {
		t.Errorf("%+v", got)
	}
}

type meter int

func (m *meter) Spend(n int) error {
	if *m -= meter(n); *m < 0 {
		return juno.ErrBusy
	}
	return nil
}

func TestMeter(t *testing.T) {
	if _, err := Parse("SELECT 1, 2, 3", new(meter(3*tokenBytes))); !errors.Is(err, juno.ErrBusy) {
		t.Error(err)
	}
}

// FuzzParse: every text gives a tree whose places are in the text, or an error that is no bug.
func FuzzParse(f *testing.F) {
	for _, c := range expressions {
		f.Add("SELECT " + c[0])
	}
	f.Fuzz(func(t *testing.T, text string) {
		for _, text := range []string{text, postgres + text} {
			for _, s := range Split(text, types.Juno) {
				if !strings.HasPrefix(text[s.Offset:], s.Text) {
					t.Fatalf("%q is split into %+v", text, s)
				}
			}
			s, err := Parse(text, nil)
			if q, ok := errors.AsType[*juno.QueryError](err); ok {
				if q.Code == internalCode || q.Offset > len(text) {
					t.Fatalf("%q: %+v", text, q)
				}
				continue
			}
			(&Walker{Expr: func(e *Expr) bool {
				if e.Start > e.At || e.At > e.End || e.End > len(text) {
					t.Fatalf("%q: %+v", text, e)
				}
				return true
			}}).WalkQuery(s.Query)
		}
	})
}
