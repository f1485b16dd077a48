package numbers_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"juno/internal/sql/numbers"
	"juno/internal/sql/types"
	"juno/internal/test/oracle"
	"juno/internal/test/testenv"
)

var edges = map[types.Type]string{
	types.Bool: "t f",
	types.Oid:  "0 1 2147483648 4294967295",
	types.Int2: "0 1 -1 2 7 -12 31 181 32767 -32768",
	types.Int4: "0 1 -1 2 3 -3 7 -12 33 65 1200 46341 2147483647 -2147483648",
	types.Int8: "0 1 -1 2 20 -12 4294967296 3037000500 9007199254740993 9223372036854775807 " +
		"-9223372036854775808",
	types.Float4: "0 -0 1 -1.5 2.5 0.1 1234567 1e6 1e-5 3e38 1e-45 16777216 2147483648 inf -inf",
	types.Float8: "0 -0 1 -1 2 0.5 -2.5 3.5 0.1 10 1000 -3 1234.567 1e15 1e23 1e-5 0.0001 1e308 " +
		"5e-324 9223372036854775808 2147483647.5 inf -inf",
	types.Numeric: "0 0.00 1 -1 2 3 10 100 0.5 -2.5 1.05 0.9 1.1 0.999 12.50 -17 17 9999 10000 " +
		"0.0001 0.00001234 1234567.891 1.000000000000000000001 9223372036854775807 1e40 1e-40 " +
		"-9223372036854775808 922337203685477580.75 99999999999999999999.995 2147483647.5",
}

var spellings = []string{
	"", " ", " 12 ", "+5", "- 5", "--1", "1.", ".5", ".", "1e", "1e3", "1E+2", "1.50e-1",
	"1e 2", "1_0",
	"0x10", "1%3", "99999999999x", "32768", "-2147483649", "4294967296", "1e400", "1e-400", "1e39",
	"1e131071", "1e131072", "1e-16383", "1e-16384", "0e99999", "1e9999999999", "NaN", "Infinity",
	"+inf", "infinit", "TRUE", " ye", "o", "of", "on", "tx", "-0.0", "007", "1 2", "1.2.3",
}

func randomNumber(r *rand.Rand) string {
	digits := func(most int) string {
		b := make([]byte, r.IntN(most))
		for i := range b {
			b[i] = "01234567890099"[r.IntN(14)]
		}
		return string(b)
	}
	most := []int{3, 3, 7, 22}[r.IntN(4)]
	return []string{"", "", "-"}[r.IntN(3)] + "0" + digits(most) + "." + digits(most)
}

// libraryFunctions are those whose last bit depends on PostgreSQL's C library.
var libraryFunctions = strings.Fields(
	"^ pow power exp ln log log10 sin cos tan cot asin acos atan atan2")

func samples(name string, position int, t types.Type) []string {
	list := strings.Fields(edges[t])
	switch {
	case name == "input":
		return slices.Concat(list, spellings)
	case (name == "to_char" || name == "to_number") && position == 1:
		return templates()
	case name == "to_number":

		return strings.Split("|1|12|-12|12-|+7| 42|1,234.56|12,454.8-|<485>|$1,234.5|"+
			".5|-.05|5.|1 234|"+
			"123456789|0.001|abc|12th|  -3.14159|é12|12.5+|1.2.3|00012", "|")
	case name == "to_char" && t == types.Numeric:

		return strings.Fields("0 1 -1 0.5 -0.004 -0.1 12 113 22.10 -485 " +
			"999.995 1234.5 -1234567.891")
	case name == "generate_series" && t == types.Numeric:
		return strings.Fields("0 1 -2.50 0.7 4.000")
	case name == "generate_series":
		return strings.Fields("0 1 -3 2 7")
	case t.Element() != 0:
		return strings.Fields("{} {1,3,3,100} {7,2,1} {1,NULL}")
	case t == types.Text:
		return strings.Fields("0 3 a")
	case t == types.Numeric || t == types.Float8 && !slices.Contains(libraryFunctions, name):
		r := rand.New(rand.NewPCG(uint64(position), 1))
		for range *combinations / 2 {
			list = append(list, randomNumber(r))
		}
	}
	return list
}

func templates() []string {
	r := rand.New(rand.NewPCG(4, 5))
	list := []string{"", "x", "9.9.9", "S9S", "9PR9", "9V9", `"9\"x"9\"`, "9MIPR", "S9MI"}
	for range *combinations {
		var b strings.Builder
		for _, choices := range []string{
			"|||FM|fm", `||||||S|MI|PL|SG|L|$|"a9"`,
			"9|0|99|990|099|9,999|9G999G990|0,000|9 999|9S9|9,|",
			"|||.9|.99|D00|.09|.90|.9999|.9 9|.", "|||||S|MI|PR|PL|SG|th|TH|L|%| x|FM",
		} {
			choices := strings.Split(choices, "|")
			b.WriteString(choices[r.IntN(len(choices))])
		}
		list = append(list, b.String())
	}
	return list
}

var combinations = flag.Int("combinations", 25, "how many calls of each signature are compared")

func TestFunctionsEqualPostgres(t *testing.T) {
	testenv.Long(t)
	c := oracle.Start(t)
	c.Signatures(numbers.Family(), samples, *combinations)
	checkAggregates(t, c)
}

// checkAggregates compares each aggregate over moving frames, or if ordered over all rows.
func checkAggregates(t *testing.T, c *oracle.Checker) {
	r := rand.New(rand.NewPCG(2, 3))
	for _, s := range numbers.Family().Signatures {
		if s.Aggregate == nil || s.Only == types.Juno {
			continue
		}
		for range 1 + *combinations/20 {
			call := &types.Call{Env: c.Env, Args: slices.Clone(s.Args), Result: s.Result}
			if last := len(s.Args) - 1; s.Args[last] == types.AnyElement {
				call.Args[last], call.Result = types.Numeric, types.Numeric
				if s.Result == types.AnyArray {
					call.Result = types.Numeric.Array()
				}
			}
			query, rows := aggregateQuery(r, s, call)
			want := c.Exec(query)
			for i, got := range frames(t, s, call, rows) {
				if got != string(want[i][0]) {
					t.Errorf("%s: row %d: got %s, want %s", query, i, got, want[i][0])
				}
			}
		}
	}
}

func ordered(s *types.Signature) bool { return s.Direct > 0 || s.Name == "mode" }

const frameRows = 4

func aggregateQuery(r *rand.Rand, s *types.Signature, c *types.Call) (string, [][]string) {
	rows, values := make([][]string, 1+r.IntN(12)), []string{}
	direct := fmt.Sprint(float64(r.IntN(21)) / 20)
	if c.Args[0].Element() != 0 {
		direct = "{0,NULL," + direct + ",1}"
	}
	for i := range rows {
		value := fmt.Sprint("(", i)
		for j, t := range c.Args {
			choices := strings.Fields(edges[t])
			text := direct
			switch {
			case j < s.Direct:
			case s.Name == "mode":
				text = fmt.Sprint(r.IntN(4))
			case t == types.Float4 || t == types.Float8 || t == types.Numeric && r.IntN(3) > 0:
				text = randomNumber(r) + "1" // 0 and -0 have no order
			default:
				text = choices[r.IntN(len(choices))]
			}
			rows[i] = append(rows[i], text)
			value += fmt.Sprintf(", '%s'::%s", text, t)
		}
		values = append(values, value+")")
	}
	columns := []string{"a", "a, b"}[len(c.Args)-1]
	text := fmt.Sprintf("(%s) OVER (ORDER BY i ROWS %d PRECEDING)", columns, frameRows-1)
	if s.Direct > 0 {
		text = fmt.Sprintf("('%s'::%s) WITHIN GROUP (ORDER BY b)", direct, c.Args[0])
	} else if ordered(s) {
		text = "() WITHIN GROUP (ORDER BY a)"
	}
	return fmt.Sprintf("SELECT %s%s FROM (VALUES %s) t(i, %s)", s.Name, text,
		strings.Join(values, ", "), columns), rows
}

// frames returns the result for each row of a moving frame, with "" for NULL.
func frames(t *testing.T, s *types.Signature, c *types.Call, texts [][]string) (out []string) {
	t.Helper()
	must := func(err error) {
		if err != nil {
			t.Fatalf("%s of %v: %v", s.Name, texts, err)
		}
	}
	rows := make([][]types.Value, len(texts))
	for i, row := range texts {
		for j, text := range row {
			v, err := c.Input(c.Args[j], text)
			must(err)
			rows[i] = append(rows[i], v)
		}
	}
	if last := len(c.Args) - 1; ordered(s) {
		slices.SortStableFunc(rows, func(a, b []types.Value) int {
			return c.Compare(c.Args[last], a[last], b[last])
		})
	}
	state := s.Aggregate()
	for i, row := range rows {
		if inverter, ok := state.(types.Inverter); ok && i >= frameRows {
			must(inverter.Inverse(c, rows[i-frameRows]))
		} else if i >= frameRows && !ordered(s) {
			state = s.Aggregate()
			for _, row := range rows[i-frameRows+1 : i] {
				must(state.Step(c, row))
			}
		}
		must(state.Step(c, row))
		v, err := state.Result(c)
		must(err)
		text := ""
		if !v.IsNull() {
			text, err = c.Output(c.Result, v)
			must(err)
		}
		out = append(out, text)
	}
	if ordered(s) {
		return out[len(out)-1:]
	}
	return out
}
