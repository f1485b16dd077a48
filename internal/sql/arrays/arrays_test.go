package arrays_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"juno/internal/sql/arrays"
	"juno/internal/sql/builtin"
	"juno/internal/sql/types"
	"juno/internal/test/oracle"
	"juno/internal/test/testenv"
)

const null = oracle.Null

var (
	integers, decimals = types.Int4.Array(), types.Numeric.Array()
	texts              = types.Text.Array()
)

func of(args ...types.Type) []types.Type { return args }

func function(name string, args ...types.Type) *types.Signature {
	for _, s := range builtin.Named(name) {
		if slices.Equal(s.Args, args) {
			return s
		}
	}
	panic(name)
}

// example is an expression with %s for each argument, and the signature that computes it.
type example struct {
	sql    string
	s      *types.Signature
	types  []types.Type
	result types.Type
	args   []string
	want   string
}

func examples() (all []example) {
	add := func(sql string, s *types.Signature, t []types.Type, r types.Type, rows ...[]string) {
		for _, row := range rows {
			all = append(all, example{sql, s, t, r, row[1:], row[0]})
		}
	}
	type row = []string // the result, then the arguments
	add("ARRAY[%s, %s]", arrays.Construct(types.Text), of(types.Text, types.Text), texts,
		row{`{"a b",NULL}`, "a b", null}, row{`{"","NULL"}`, "", "NULL"})
	add("ROW(%s, %s)", arrays.Row(nil), of(types.Text, decimals), types.Record,
		row{`("a""\\","{1.50,2}")`, `a"\`, "{1.50,2}"}, row{`("",)`, "", null})
	add("%s[%s]", arrays.Subscript(decimals), of(decimals, types.Int4), types.Numeric,
		row{"0.20", "{0.1,0.20}", "2"}, row{null, "{1}", "0"}, row{"7", "[0:0]={7}", "0"})
	add("%s[%s:%s]", arrays.Slice(texts, true, true), of(texts, types.Int4, types.Int4), texts,
		row{"{b,c}", "{a,b,c}", "2", "9"}, row{"{}", "{a}", "2", "1"}, row{null, "{a}", null, "1"})
	add("%s[:%s]", arrays.Slice(texts, false, true), of(texts, types.Int4), texts,
		row{"{a,b}", "[0:2]={a,b,c}", "1"})
	add("%s::int2[]", arrays.Cast(types.Int2vector, types.Int2.Array(), nil),
		of(types.Int2vector), types.Int2.Array(), row{"[0:1]={3,1}", "3 1"})
	read := func(c *types.Call, a []types.Value) (types.Value, error) {
		return c.Input(c.Result, a[0].Text)
	}
	add("%s::int4[]", arrays.Cast(texts, integers, read), of(texts), integers,
		row{"{1,NULL}", "{01,null}"}, row{"error 22P02", "{x}"})
	add("%s = ANY (%s)", arrays.Quantified(false, arrays.Comparison("=", types.Numeric)),
		of(types.Numeric, decimals), types.Bool, row{"t", "1.0", "{NULL,1}"},
		row{null, "2", "{NULL,1}"}, row{"f", null, "{}"}, row{null, null, "{1}"},
		row{null, "1", null})
	add("%s < ALL (%s)", arrays.Quantified(true, arrays.Comparison("<", types.Numeric)),
		of(types.Numeric, decimals), types.Bool, row{"t", "9.5", "{10.5}"},
		row{"f", "2", "{NULL,1}"}, row{null, "0", "{NULL,1}"}, row{"t", null, "{}"})
	add("%s < %s", arrays.Comparison("<", decimals), of(decimals, decimals), types.Bool,
		row{"t", "{9.5}", "{10}"}, row{"t", "{1}", "{NULL}"}, row{"f", "{1.0}", "{1}"},
		row{"t", "{}", "{0}"}, row{"t", "[0:0]={1}", "{1}"})
	add("%s < %s", arrays.Comparison("<", types.Oidvector), of(types.Oidvector, types.Oidvector),
		types.Bool, row{"t", "9", "1 1"})
	add("array_agg(x) FROM (VALUES (%s), (%s)) t(x)", function("array_agg", types.AnyNonArray),
		of(types.Numeric), decimals, row{"{1.50,NULL}", "1.50", null})
	add("unnest(%s)", function("unnest", types.AnyArray), of(decimals), types.Numeric,
		row{"0.1|0.20", "{0.1, 0.20}"}, row{"error 22P02", "{1,}"}, row{"error 0A000", "{{1}}"})
	add("%s @> %s", function("@>", types.AnyArray, types.AnyArray), of(decimals, decimals),
		types.Bool, row{"t", "{3,1,2}", "{1.0,2,2,3}"}, row{"f", "{NULL}", "{NULL}"})
	jsons := types.JSON.Array()
	add("%s && %s", function("&&", types.AnyArray, types.AnyArray), of(jsons, jsons),
		types.Bool, row{"error 42883", "{1}", "{1}"})
	return all
}

func TestExamples(t *testing.T) {
	for _, e := range examples() {
		c := &types.Call{Env: builtin.NewEnv(types.Postgres), Args: e.types, Result: e.result}
		if got, err := oracle.Evaluate(e.s, c, e.args); strings.Join(got, "|") != e.want {
			t.Errorf("%s of %q: got %q (%v), want %q", e.sql, e.args, got, err, e.want)
		}
	}
}

func TestFieldsAndDepth(t *testing.T) {
	c := &types.Call{Env: builtin.NewEnv(types.Postgres), Args: of(types.Int4)}
	v, err := arrays.Row(nil).Scalar(c, []types.Value{types.Int(7)})
	if field, _ := arrays.Field(0, types.Int4).Scalar(c, []types.Value{v}); field != types.Int(7) {
		t.Errorf("the field is %v", field)
	}
	if _, err := arrays.Field(1, types.Int4).Scalar(c, []types.Value{v}); err == nil {
		t.Error("a missing field was selected")
	}
	depth := 0
	for c.Args = of(types.Record); err == nil && depth < 100; depth++ {
		v, err = arrays.Row(nil).Scalar(c, []types.Value{v})
	}
	if depth != 32 {
		t.Errorf("records nest %d deep: %v", depth, err)
	}
}

func TestOneCallSeesSeveralArrays(t *testing.T) {
	s := arrays.Quantified(false, arrays.Comparison("=", types.Int4))
	c := &types.Call{Env: builtin.NewEnv(types.Postgres), Args: s.Args, Result: s.Result}
	var got []string
	for _, array := range []string{"{1}", "{1}", null, "{2}", "{}", "{1}"} {
		out, _ := oracle.Evaluate(s, c, []string{"1", array})
		got = append(got, out...)
	}
	if want := []string{"t", "t", null, "f", "f", "t"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func samples(name string, _ int, t types.Type) []string {
	switch {
	case t == types.Int2vector || t == types.Oidvector:
		return []string{"", "1", " 1  2 ", "1,2", "70000", "x", "-1"}
	case name == "input" && t == texts:
		return []string{
			"", "{", "}", "{}", " { } ", "{a} x", "{a}}", "{,}", "{a,}", `{"a"b}`, `{a"b"}`,
			`{"a""b"}`, `{""}`, "{a,{b}}",
			`{ a b , "c" }`, `{\ a\ }`, `{a\`, `{"a\"\\"}`, `{null,"null",nul\l}`,
			"{{a}}", "[2]={a,b}", "[0:1] = {a,b}", "[1:2]={a}", "[2:1]={}", "[1:1]={}", "[1:1]{a}",
			"[:1]={a}", "[ 1]={a}", "[-3:-3]={é}", "[1", "{a\tb,\n}", `{"a" ,b}`, "{a;b}", `{"{"}`,
		}
	case name == "input" && strings.HasPrefix(t.Name(), "_reg") || t == types.Record ||
		t.Element() == types.Record:
		return nil
	case name == "input":
		return []string{"{}", "{NULL}", "{1}", `{"2026-01-31 10:00"}`}
	case t == texts:
		return []string{null, "{}", "{a}", `{b,NULL,a,"",a}`, "[0:1]={a,b}", `{"x y",1}`}
	case t == decimals:
		return []string{null, "{}", "{1.0}", "{10,NULL,1,2.50,1}", "[-1:0]={2,1}", "{NULL}"}
	case t == integers:
		return []string{null, "{}", "{1}", "{3,NULL,1,2,1}", "[3:4]={2,1}", "{1,1,2,3,3}"}
	case t == types.Text:
		return []string{null, "", "a", ", "}
	case t == types.Bool:
		return []string{"t", "f"}
	}
	return []string{null, "-1", "0", "1", "2", "4"}
}

func TestAgainstPostgreSQL(t *testing.T) {
	testenv.Long(t)
	c := oracle.Start(t)
	c.Signatures(arrays.Family(), samples, 60)
	for _, e := range examples() {
		var literals []any
		for i, text := range e.args {
			literals = append(literals, oracle.Literal(e.types[i%len(e.types)], text))
		}
		c.Compare(fmt.Sprintf(e.sql, literals...), e.s, e.types, e.result, e.args)
	}
}
