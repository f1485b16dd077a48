package numbers_test

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/sql/builtin"
	"juno/internal/sql/numbers"
	"juno/internal/sql/types"
)

var family = numbers.Family()

// find returns a signature by its name and the types of its arguments, as in "round numeric int4".
func find(t *testing.T, e *types.Env, words string) (*types.Signature, *types.Call) {
	t.Helper()
	names, c := strings.Fields(words), &types.Call{Env: e}
	for _, name := range names[1:] {
		c.Args = append(c.Args, types.Named(name))
	}
	if names[0] == "cast" {
		c.Result, c.Args = c.Args[1], c.Args[:1]
		return &types.Signature{Scalar: builtin.Cast(e.Profile, c.Args[0], c.Result).Convert}, c
	}
	i := slices.IndexFunc(family.Signatures, func(s *types.Signature) bool {
		return s.Name == names[0] && slices.Equal(s.Args, c.Args)
	})
	if i < 0 {
		t.Fatalf("no signature %s", words)
	}
	c.Result = family.Signatures[i].Result
	return family.Signatures[i], c
}

// argument takes a numeric as it is stored, and reads every other type.
func argument(t *testing.T, c *types.Call, i int, text string) types.Value {
	t.Helper()
	if c.Args[i] == types.Numeric {
		return types.Str(text)
	}
	v, err := c.Input(c.Args[i], text)
	if err != nil {
		t.Fatal(err)
	}
	return v
}

func shown(c *types.Call, v types.Value, err error) string {
	text := "NULL"
	if err == nil && !v.IsNull() {
		text, err = c.Output(c.Result, v)
	}
	if q, ok := errors.AsType[*juno.QueryError](err); ok {
		return q.Code + " " + q.Message
	}
	return text
}

func TestCalls(t *testing.T) {
	for _, test := range []struct{ signature, args, postgres, juno string }{
		{"+ numeric numeric", "1.50 2.5", "4.00", "4"},
		{"+ numeric numeric", "1%3 1%6", "0.5", "0.5"},
		{"* numeric numeric", "1%3 2", "0.66666666666666666667", "2%3"},
		{
			"* numeric numeric", "9223372036854775807 0.10", "922337203685477580.70",
			"922337203685477580.7",
		},
		{"/ numeric numeric", "1 3", "0.33333333333333333333", "1%3"},
		{"/ numeric numeric", "10 -4", "-2.5000000000000000", "-2.5"},
		{"/ numeric numeric", "1 0", "22012 division by zero", ""},
		{"% numeric numeric", "7%3 0.5", "0.33333333333333333333", "1%3"},
		{"gcd numeric numeric", "1%3 0.5", "0.16666666666666666667", "1%6"},
		{
			"+ int8 int8", "9223372036854775807 1", "22003 bigint out of range",
			"22003 add: integer overflow",
		},
		{"<< int8 int4", "1 64", "1", "0"},
		{"round numeric int4", "12.5 2", "12.50", "12.5"},
		{"round numeric int4", "-2%3 2", "-0.67", ""},
		{"round numeric int4", "1 -101", "0", "22023 round: -101 places, at most 100"},
		{"round float8", "2.5", "2", "3"},
		{"floor numeric", "-1%3", "-1", ""},
		{"power numeric numeric", "1.05 10", "1.6288946267774414", ""},
		{"power numeric numeric", "0.5 17", "0.0000076293945313", ""},
		{
			"power numeric numeric", "10 131072", "22003 value overflows numeric format",
			"22003 power: amount out of range: more than 512 bits",
		},
		{"sqrt numeric", "2", "1.414213562373095", ""},
		{"ln numeric", "2", "0.6931471805599453", ""},
		{"log numeric", "1000", "3.0000000000000000", "3"},
		{"/ float8 float8", "1 0", "22012 division by zero", "NULL"},
		{
			"- float8 float8", "inf inf", "0A000 the floating-point value NaN is not supported",
			"NULL",
		},
		{"+ float8", "1e23", "9.999999999999999e+22", ""},
		{"sin float8", "1e22", "-0.8522008497671888", ""},
		{
			"cbrt float8", "-27",
			"0A000 the cube root of a floating-point number is not supported", "-3",
		},
		{"to_char numeric text", "-1234.5 FM9G999D00PR", "<1,234.50>", ""},
		{"to_char int4 text", "7 0000", " 0007", ""},
		{"to_number text text", "12,454.8- 99G999D9S", "-12454.8", ""},
		{"cast numeric int8", "2.7", "3", "2"},
		{"cast float8 numeric", "0.30000000000000004", "0.3", "0.30000000000000004"},
		{"cast bool text", "t", "true", "1"},
		{"sum numeric", "1%3 2%3 0.50", "1.50", "1.5"},
		{"avg numeric", "1 1 2", "1.3333333333333333", "4%3"},
		{"sum int8", "9223372036854775807 9223372036854775807 2", "18446744073709551616", ""},
		{"var_samp numeric", "1 2 4", "2.3333333333333333", "7%3"},
		{"stddev numeric", "1 2 4", "1.5275252316519467", ""},
		{"sum float8", "1e16 1 1", "1e+16", "1.0000000000000002e+16"},
	} {
		for i, profile := range []*types.Profile{types.Postgres, types.Juno} {
			want := cmp.Or([]string{test.postgres, test.juno}[i], test.postgres)
			s, c := find(t, builtin.NewEnv(profile), test.signature)
			if got := evaluate(t, s, c, strings.Fields(test.args)); got != want {
				t.Errorf("%s: %s of %s is %q, want %q", profile.Name, test.signature,
					test.args, got, want)
			}
		}
	}
}

// evaluate calls a function with the texts, or an aggregate with one row for each.
func evaluate(t *testing.T, s *types.Signature, c *types.Call, texts []string) string {
	var args []types.Value
	for i, text := range texts {
		args = append(args, argument(t, c, min(i, len(c.Args)-1), text))
	}
	if s.Scalar != nil {
		v, err := s.Scalar(c, args)
		return shown(c, v, err)
	}
	state := s.Aggregate()
	for i := range args {
		if err := state.Step(c, args[i:i+1]); err != nil {
			return shown(c, types.Value{}, err)
		}
	}
	v, err := state.Result(c)
	return shown(c, v, err)
}

func TestModifier(t *testing.T) {
	c := &types.Call{Env: builtin.NewEnv(types.Postgres), Result: types.Numeric}
	for _, test := range []struct {
		value            string
		precision, scale int
		want             string
	}{
		{"12", 5, 2, "12.00"},
		{"999.994", 5, 2, "999.99"},
		{"999.995", 5, 2, "22003 numeric field overflow"},
		{"1250", 2, -2, "1300"},
		{"0.0099", 2, 4, "0.0099"},
		{"0.01", 2, 4, "22003 numeric field overflow"},
		{"2%3", 3, 3, "0.667"},
		{"1", 0, 0, "22023 NUMERIC precision 0 must be between 1 and 1000"},
	} {
		m := types.Modifier{Args: []int{test.precision, test.scale}}
		v, err := c.Codec(types.Numeric).Modify(c.Env, types.Str(test.value), m)
		if got := shown(c, v, err); got != test.want {
			t.Errorf("%s as numeric%v is %q, want %q", test.value, m.Args, got, test.want)
		}
	}
}

func TestCompareIsATotalOrder(t *testing.T) {
	long := strings.Repeat("9", 600)
	ranks := [][]string{
		{"-" + long},
		{"-1%3"},
		{"-0.3"},
		{"0", "-0.00", "0%5"},
		{"0.333333333333333333333333"},
		{"1%3", "2%6"},
		{"0.5", "1%2", "0.50000000000000000000000"},
		{"10"},
		{long},
		{long + "0"},
		{""},
		{"1%0"},
		{"x"},
	}
	for i, rank := range ranks {
		for j, other := range ranks {
			for _, a := range rank {
				for _, b := range other {
					if got := numbers.Compare(a, b); got != cmp.Compare(i, j) {
						t.Errorf("Compare(%.30q, %.30q) = %d", a, b, got)
					}
				}
			}
		}
	}
}

func TestSumDoesNotAllocate(t *testing.T) {
	s, c := find(t, builtin.NewEnv(types.Postgres), "sum numeric")
	state, row := s.Aggregate(), []types.Value{types.Str("1234.56")}
	if n := testing.AllocsPerRun(99, func() { _ = state.Step(c, row) }); n != 0 {
		t.Errorf("%v allocations per row", n)
	}
	if v, err := state.Result(c); shown(c, v, err) != "123456.00" {
		t.Errorf("the sum is %s", shown(c, v, err))
	}
}

func TestEveryFunctionIsDescribed(t *testing.T) {
	described := map[string]bool{}
	for _, s := range family.Signatures {
		described[s.Name] = described[s.Name] || s.Doc != ""
		if isFunction := s.Name[0] >= 'a' && s.Name[0] <= 'z'; isFunction && s.Refused == "" &&
			!described[s.Name] {
			t.Errorf("%s has no description", s.Name)
		}
	}
}

func TestExactNumbersEqualAmounts(t *testing.T) {
	texts := strings.Fields("0 1 -3 12.5 0.001 1%3 -22%7 1%1099511627776 9223372036854775807 " +
		"-9223372036854775808 0.000000000000000001 1%9223372036854775807 1" +
		strings.Repeat("0", 99))
	for symbol, f := range map[string]func(x, y juno.Amount) (juno.Amount, error){
		"+": juno.Amount.Add, "-": juno.Amount.Sub, "*": juno.Amount.Mul, "/": juno.Amount.Quo,
	} {
		s, c := find(t, builtin.NewEnv(types.Juno), symbol+" numeric numeric")
		for _, a := range texts {
			for _, b := range texts {
				x, _ := juno.ParseAmount(a)
				y, _ := juno.ParseAmount(b)
				want, wantErr := f(x, y)
				got, err := s.Scalar(c, []types.Value{types.Str(a), types.Str(b)})
				if (err != nil) != (wantErr != nil) || err == nil && got.Text != want.String() {
					t.Errorf("%s %s %s is %s (%v), want %s", a, symbol, b, got.Text, err, want)
				}
			}
		}
	}
}

func TestParseLongNumbers(t *testing.T) {
	for _, pattern := range []string{"9", "10", "18446744073709551616", "1000000000000000000"} {
		all := strings.Repeat(pattern, 2100)
		for n := 1; n <= 2100; n += 1 + n/60 {
			if got, err := numbers.Parse(all[:n]); err != nil || got.String() != all[:n] {
				t.Fatalf("got %s, %v, want %s", got, err, all[:n])
			}
		}
	}
}
