package jsons_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"juno/internal/sql/arrays"
	"juno/internal/sql/builtin"
	"juno/internal/sql/jsons"
	"juno/internal/sql/types"
	"juno/internal/test/oracle"
	"juno/internal/test/testenv"
)

const (
	null              = oracle.Null
	json, jsonb, text = types.JSON, types.JSONB, types.Text
)

var texts = text.Array()

func of(args ...types.Type) []types.Type { return args }

// function returns the overload of a name for the types, or else its first one.
func function(name string, args ...types.Type) *types.Signature {
	all := slices.DeleteFunc(jsons.Family().Signatures, func(s *types.Signature) bool {
		return s.Name != name
	})
	return all[max(0, slices.IndexFunc(all, func(s *types.Signature) bool {
		return args != nil && slices.Equal(s.Args, args)
	}))]
}

func evaluate(e *types.Env, s *types.Signature, t []types.Type, args ...string) string {
	out, _ := oracle.Evaluate(s, &types.Call{Env: e, Args: t, Result: s.Result}, args)
	return strings.Join(out, "|")
}

func TestExamples(t *testing.T) {
	expanding := "[" + strings.Repeat("1e-9999,", 999) + "1]"
	type row = []string // the result, then the arguments
	for _, e := range []struct {
		name  string
		types []types.Type
		row   row
	}{
		{"||", of(jsonb, jsonb), row{`{"paid": true, "order": 1}`, `{"order":1}`, `{"paid":true}`}},
		{"||", of(jsonb, jsonb), row{`["x", 1.50, 100]`, `["x",1.50]`, `1e2`}},
		{"-", of(jsonb, text), row{`{"b": 2}`, `{"b":1,"a":1,"b":2}`, "a"}},
		{"@>", of(jsonb, jsonb), row{"t", `{"a":[1,{"b":2.0}]}`, `{"a":[{"b":2}]}`}},
		{"?&", of(jsonb, texts), row{"f", `{"a":1}`, "{a,b}"}},
		{"#>", of(json, texts), row{"{ }", `{"a":[1, { }]}`, "{a,-1}"}},
		{"->>", of(text, text), row{"12345678901234567.891", `{"k":12345678901234567.891}`, "k"}},
		{"->", of(text, text), row{`"é"`, `{"order":"é"}`, "order"}},
		{"->>", of(text, text), row{"error 22P02", "memo", "k"}},
		{"->>", of(text, text), row{"error 0A000", `{"k":1}`, "$.k"}},
		{"jsonb_set", of(jsonb, texts, jsonb), row{`{"a": [1, 2]}`, `{"a":[1]}`, "{a,9}", "2"}},
		{"jsonb_each_text", of(jsonb), row{"(a,)|(b,x)", `{"b":"x","a":null}`}},
		{"json_build_object", of(text, types.Bool), row{`{"paid" : true}`, "paid", "t"}},
		{"json_object", of(texts, texts), row{`{"a" : "10", "b" : "2"}`, "{a,b}", "{10,2}"}},
		{"jsonb_agg", of(types.Numeric), row{"[1.50, null]", "1.50", null}},
		{"jsonb_typeof", of(jsonb), row{"error 0A000", strings.Repeat("[", 1001)}},
		{"jsonb_typeof", of(jsonb), row{"error 54000", expanding}},
	} {
		got := evaluate(builtin.NewEnv(types.Postgres), function(e.name, e.types...), e.types,
			e.row[1:]...)
		if got != e.row[0] {
			t.Errorf("%s of %.80q: got %.80q, want %q", e.name, e.row[1:], got, e.row[0])
		}
	}
}

// ordered has jsonb values in ascending order.
var ordered = []string{
	`[]`, `null`, `""`, `"\n"`, `"\""`, `"B"`, `"a"`, `"aa"`, `"b"`, `-1`, `9`, `10.0`, `false`,
	`true`, `[null]`, `["],"]`, `[2]`, `[[]]`, `[[0]]`, `[{}]`, `[1,2]`, `[[1],2]`, `{}`,
	`{"aa":1}`, `{"b":1}`, `{"b":[]}`, `{"aa":1,"c":1}`, `{"d":1,"e":1}`,
}

func TestOrder(t *testing.T) {
	e, less := builtin.NewEnv(types.Postgres), arrays.Comparison("<", jsonb)
	for i, a := range ordered {
		for j, b := range ordered {
			if got := evaluate(e, less, less.Args, a, b); (got == "t") != (i < j) {
				t.Errorf("%s < %s: %s", a, b, got)
			}
		}
	}
	if e.Compare(jsonb, types.Str(`{"a": 1.0}`), types.Str(`{"a": 1}`)) != 0 {
		t.Error("the scale of a number counts")
	}
	for _, malformed := range []string{"", "]", `[1, `, `"\u12"`} {
		if e.Compare(jsonb, types.Str(malformed), types.Str("{}")) <= 0 {
			t.Errorf("%q is not last", malformed)
		}
	}
}

// steps is a budget of work alone.
type steps int

func (*steps) Borrow(int) error { return nil }
func (*steps) Keep(int) error   { return nil }

func (s *steps) Work(n int) error {
	if *s -= steps(n); *s < 0 {
		return types.Errorf("57014", "out of time")
	}
	return nil
}

func TestContainmentCountsItsWork(t *testing.T) {
	e, s := builtin.NewEnv(types.Postgres), function("@>")
	e.Budget = new(steps(100_000))
	got := evaluate(e, s, s.Args,
		"["+strings.Repeat("0,", 999)+"1]", "["+strings.Repeat("1,", 999)+"1]")
	if got != "error 57014" {
		t.Errorf("got %s", got)
	}
}

var documents = []string{
	`null`, ` true`, ` 1.50 `, `-2.5`, `1e2`, `40000`, ` "a"`, `"\u00e9\n\/"`, `[]`, `{ }`, `["a"]`,
	`[1, "a", null, [2, {"a":null}], "b"]`, `{"a":1.5}`, `{"b":null,"a":{"b":[1,2],"c":null},"":0}`,
	`{"a":{"b":1},"a":{"c":2},"0":"x"}`, `[[2]]`, `{"a":{"b":[2]}}`, `{"a":[],"b":{"a":{}}}`,
	`["\u0000"]`, `{"\ud83d":1}`, `{"\u0061":"\ud83d\ude00\u001f"}`, `[1.5,100]`,
}

func samples(name string, _ int, t types.Type) []string {
	switch {
	case name == "input":
		return append([]string{
			"", " ", "01", "-", "1.", ".5", "1e", "-0", "-0.00", "1E+3", "1.20e-2",
			"1e999999", "0e9", "[1,]", "[1 2]", `{"a"}`, `{"a":1,}`, `{a:1}`, "truex", "nul",
			"True", `"a`, `"\x"`, `"\u12"`, "\"\t\"", `"\ude00"`, `"\ud83dx"`, `"\ud83d\u0041"`,
			`"\ufffd"`, "1 1", "[}", "\f1", `"\`,
		}, documents...)
	case t == json || t == jsonb:
		return documents
	case t == texts:
		return []string{
			"{}", "{a}", "{a,b}", "{a,b,0}", "{a,b,-1}", "{a,b,-9}", "{a,b,9}",
			"{0}", "{3,1,a}", "{-1}", "{NULL}", "{a,NULL}", "{NULL,a}", `{" +1"}`,
			"{z,NULL}", "{b,a,c}", "{a,0}", "{9999999999}",
		}
	case t == text:
		return []string{"a", "b", "", "0", "-1", "q\"\n", null}
	case t == types.Int4:
		return []string{"0", "1", "3", "-1", "-5", "-6", "9", "-2147483648"}
	case t == types.Bool:
		return []string{"t", "f"}
	case t == types.Numeric:
		return []string{"1.50", "-1e-30", null}
	case t.Element() != 0:
		return []string{"{}", "{1,NULL,2}"}
	}
	return nil
}

// values has texts of the types that are converted to JSON.
var values = map[types.Type][]string{
	types.Bool: {"t", "f", null}, types.Float8: {"1e20", "-0", "-inf", "1.5e-7"}, types.Oid: {"1"},
	types.Bytea: {"ab"}, types.Date: {"2026-01-31", "infinity"}, types.Time: {"09:00"},
	types.Timestamp: {"2026-01-31 10:00:00.12", "-infinity"}, types.Interval: {"1 day 2 hours"},
	types.Timestamptz: {"2026-01-31 10:00+05:30"}, types.Bpchar: {"a "}, types.Int2vector: {"1 2"},
	json: {` {"b":1, "a":2}`, `"\u0000"`}, jsonb: {`"a"`, `{"b":1}`}, texts: {"{a,NULL}", null},
}

func TestAgainstPostgreSQL(t *testing.T) {
	testenv.Long(t)
	c, f := oracle.Start(t), jsons.Family()
	f.Signatures = slices.DeleteFunc(f.Signatures, func(s *types.Signature) bool {
		return len(s.Args) > 0 && s.Args[0] == text || strings.HasSuffix(s.Name, "_build_object")
	})
	c.Signatures(f, samples, 50)
	for t, all := range values {
		for _, v := range all {
			compareBuilders(c, t, v)
		}
	}
	c.Exec("SET timezone = 'Asia/Kolkata'")
	c.Env.Zone = time.FixedZone("", 19800)
	compareBuilders(c, types.Timestamptz, "2026-01-31 23:00:00.000001Z")
	for _, document := range documents {
		for _, t := range of(text, types.Int4) {
			for _, index := range samples("", 0, t)[:4] {
				c.Compare(oracle.Literal(jsonb, document)+"["+oracle.Literal(t, index)+"]",
					jsons.Subscript(t), of(jsonb, t), jsonb, []string{document, index})
			}
		}
	}
	list := "'" + strings.Join(ordered, "', '") + "'"
	sorted := c.Exec("SELECT x FROM unnest(ARRAY[" + list + "]) x ORDER BY x::jsonb")
	for i, row := range sorted {
		if string(row[0]) != ordered[i] {
			t.Errorf("PostgreSQL has %s in the place of %s", row[0], ordered[i])
		}
	}
}

func compareBuilders(c *oracle.Checker, t types.Type, v string) {
	literal := oracle.Literal(t, v)
	for _, result := range of(json, jsonb) {
		name := result.Name()
		c.Call(function("to_"+name), of(t), result, []string{v})
		c.Call(function(name+"_build_array"), of(t, t), result, []string{v, v})
		c.Call(function(name+"_build_object"), of(t), result, []string{v})
		c.Call(function(name+"_build_object"), of(t, t, t, text), result, []string{v, v, v, null})
		from := fmt.Sprintf(" FROM (VALUES (%s), (%[1]s)) t(x)", literal)
		c.Compare(name+"_agg(x)"+from, function(name+"_agg"), of(t), result, []string{v, v})
		c.Compare(name+"_object_agg(x, x)"+from, function(name+"_object_agg"), of(t, t), result,
			[]string{v, v, v, v})
	}
	row := &types.Signature{Flags: types.TakesNull}
	row.Scalar = func(call *types.Call, args []types.Value) (types.Value, error) {
		record, err := arrays.Row(nil).Scalar(call, args)
		if err != nil {
			return record, err
		}
		return function("row_to_json").Scalar(&types.Call{Env: call.Env, Args: of(types.Record)},
			[]types.Value{record, types.Boolean(true)})
	}
	c.Compare(fmt.Sprintf("row_to_json(ROW(%s, %[1]s), true)", literal), row, of(t, t), json,
		[]string{v, v})
}
