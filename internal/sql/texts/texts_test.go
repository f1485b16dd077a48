package texts_test

import (
	"errors"
	"strconv"
	"strings"
	"testing"

	"juno"
	"juno/internal/sql/builtin"
	"juno/internal/sql/texts"
	"juno/internal/sql/types"
)

// steps is a budget of work alone.
type steps int

func (s *steps) Work(n int) error {
	if *s -= steps(n); *s < 0 {
		return types.Errorf("57014", "no time left")
	}
	return nil
}
func (*steps) Borrow(int) error { return nil }
func (*steps) Keep(int) error   { return nil }

// evaluate returns the text of a call whose arguments are texts or integers, or its SQLSTATE.
func evaluate(t *testing.T, name string, args ...any) string {
	budget := steps(1 << 24)
	c := &types.Call{Env: builtin.NewEnv(types.Postgres)}
	c.Budget = &budget
	var values []types.Value
	for _, arg := range args {
		if n, ok := arg.(int); ok {
			c.Args, values = append(c.Args, types.Int4), append(values, types.Int(int64(n)))
		} else {
			c.Args, values = append(c.Args, types.Text), append(values, types.Str(arg.(string)))
		}
	}
next:
	for _, s := range builtin.Overloads(types.Postgres, name, len(args)) {
		for i, want := range s.Args {
			if want != c.Args[i] && want != types.Any {
				continue next
			}
		}
		c.Result = s.Result
		v, err := s.Scalar(c, values)
		if e, ok := errors.AsType[*juno.QueryError](err); ok {
			return e.Code
		}
		if v.Class == types.Integer {
			return strconv.FormatInt(v.Int, 10)
		}
		return v.Text
	}
	t.Fatalf("no overload of %s for %v", name, c.Args)
	return ""
}

func TestFunctions(t *testing.T) {
	long := strings.Repeat("a", 30_000)
	for _, c := range [][]any{ // the result, the name and the arguments
		{"1", "~", "café", `caf\w$`},
		{"0", "~", "a fee", `\bfee`},
		{"0", "~", "éfee", `\mfee`},
		{"1001", "substring", "INV-1001", `INV-(\d+)`},
		{"ab", "substring", "abc", "a|ab"},
		{"1", "substring", "XY1234Z", "Y*?([0-9]{1,3})"},
		{"oob", "substring", "foobar", `%#"o_b#"%`, "#"},
		{"[ab|c|d]", "regexp_replace", "abcd", "(a|ab)(c|bcd)(d*)", `[\1|\2|\3]`},
		{"-a--c-", "regexp_replace", "abc", "b*", "-", "g"},
		{"2201B", "~", "a", "a**"},
		{"0A000", "~", "aa", `(a)\1`},
		{"1", "~~*", "ÉCOLE", "é_o%"},
		{"22025", "~~", "ab", `a\`},
		{"é", "substr", "éa", 0, 2},
		{"xyxé", "lpad", "é", 4, "xy"},
		{"b", "split_part", "a,b,c", ",", -2},
		{"Élan 1st_X", "initcap", "éLAN 1ST_x"},
		{`"user"|E'a\\b'|  7`, "format", "%I|%L|%3s", "user", `a\b`, 7},

		{"54000", "repeat", "ab", 1 << 30},
		{"54000", "rpad", "ab", 1 << 30},
		{"54000", "replace", long, "a", long},
		{"54000", "format", "%999999999s", "a"},
		{"54000", "regexp_replace", long[:1000], "", long[:10_000], "g"},
		{"57014", "~~", long, "%" + long[:1000] + "b"},
		{"57014", "~", long, "a{250}a{250}b"},
		{"57014", "~", long, "(?=a*b)"},
		{"0A000", "~", "a", "((){255}){255}"},
		{"0A000", "~", "a", strings.Repeat("(", 1000)},
	} {
		if got := evaluate(t, c[1].(string), c[2:]...); got != c[0] {
			t.Errorf("%.40q: got %.40q, want %q", c[1:], got, c[0])
		}
	}
}

func TestStringAggSkipsNull(t *testing.T) {
	var state types.Aggregator
	for _, s := range texts.Family().Signatures {
		if s.Name == "string_agg" && s.Result == types.Text {
			state = s.Aggregate()
		}
	}
	c := &types.Call{Env: builtin.NewEnv(types.Postgres), Result: types.Text}
	comma, null := types.Str(","), types.Value{}
	for _, row := range [][]types.Value{
		{null, comma}, {types.Str(""), comma}, {types.Str("a"), comma}, {types.Str("b"), null},
	} {
		if err := state.Step(c, row); err != nil {
			t.Fatal(err)
		}
	}
	if got, err := state.Result(c); got != types.Str(",ab") || err != nil {
		t.Errorf("got %v, %v", got, err)
	}
}
