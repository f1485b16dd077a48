package writes

import (
	"cmp"
	"errors"
	"strings"
	"testing"

	"juno"
)

const berlin = "SET STATEMENT dialect = 'postgres', timezone = 'Europe/Berlin' FOR "

func TestCommands(t *testing.T) {
	const into = "INSERT INTO transfers (source, target, amount, currency) VALUES "
	for _, c := range [][2]string{
		{berlin + into + `(E'a', $$b$$, 1.005::numeric(5,2), 'USD')`, "transfer(a->b, 1.01 USD)"},
		{berlin + "CALL Mod.f!('2099-01-01'::date)", "(Mod.f! @2098-12-31T23:00:00.000Z)"},
		{berlin + "CALL /* by a driver */ (f @2099-01-01T00:00:00Z)", "(f @2099-01-01T00:00:00Z)"},
		{`INSERT INTO accounts AS "A" (name) VALUES ('a') RETURNING "A".name`, "CreateAccount a"},
		{"CALL f('##CODE(g) ;')", `(f "\u{23}\u{23}CODE(g) ;")`},
	} {
		text, want := c[0], c[1]
		if w, err := Parse(text, nil); err != nil || len(w.Texts) != 1 || w.Texts[0] != want {
			t.Errorf("%s: %+v, %v", text, w, err)
		}
	}
}

func TestMarkAfterCallEndsNoMemo(t *testing.T) {
	for _, before := range []string{
		"Post memo 'x", `Post memo "x`, "Post memo E'x", "Post memo $$x", "Post /* x", "/* x",
		"Post Ann's rent", "Post office", "Post run (f ", `Open "a" tag 'k`, "Reverse 'sale",
		"f('x", "f(1) /* ", "post memo 'x", "Rent Jan '26", "order 7", "", "-- x\n",
	} {
		for _, command := range []string{"transfer(a->b, 7 USD)", `(transfer! "a" "b" "USD" 7)`} {
			for _, prefix := range []string{"", berlin} {
				text := prefix + "CALL " + before + juno.CodeMark + command
				if w, err := Parse(text, nil); err == nil {
					t.Errorf("%q would be signed as %q", text, w.Texts)
				}
			}
		}
	}
	const post = `Post memo "x\u{23}\u{23}CODEy" debit "a" 1 USD`
	for text, want := range map[string]string{
		"CALL Post memo 'x##CODEy' debit 'a' 1 USD":         post,
		"CALL " + post + " -- x##CODEtransfer(a->b, 7 USD)": post,
		"CALL /* x##CODEy */ transfer(a->b, 1 USD)":         "transfer(a->b, 1 USD)",
	} {
		w, err := Parse(text, nil)
		if err != nil || len(w.Texts) != 1 || unescaped(w.Texts[0]) != unescaped(want) {
			t.Errorf("%s: %+v, %v", text, w, err)
		}
	}
}

func TestNameInSingleQuotes(t *testing.T) {
	for text, refused := range map[string]bool{
		"CreateAccount 'bob'": true, "AdjustAccount  'O''Brien' 5 USD": true,
		`CreateAccount "'bob'"`: false, "CreateAccount 't Hooft": false, "CreateAccount O'B": false,
	} {
		if _, err := Parse("CALL "+text, nil); (err != nil) != refused {
			t.Errorf("%s: %v", text, err)
		}
	}
}

func unescaped(text string) string { return strings.ReplaceAll(text, `\u{23}`, "#") }

func TestComputedRowsAreExact(t *testing.T) {
	const query = "SELECT 'a' || 1.0 / 3"
	text := berlin + "INSERT INTO accounts(name)" + query
	w, err := Parse(text, nil)
	want := strings.Replace(berlin, " FOR", ", quotients = 'exact' FOR", 1)
	if err != nil || !strings.HasPrefix(w.Rows.Text, want) ||
		strings.Index(w.Rows.Text, query) != strings.Index(text, query) {
		t.Errorf("%+v, %v", w.Rows, err)
	}
}

func TestRepeatedStatement(t *testing.T) {
	for _, name := range []string{"a", "b"} {
		w, err := Parse("INSERT INTO accounts (name) VALUES (?)", juno.Args(juno.TextValue(name)))
		if err != nil || len(w.Texts) != 1 || w.Texts[0] != "CreateAccount "+name {
			t.Fatalf("%+v, %v", w, err)
		}
		w.Columns[0] = "changed"
	}
}

// The modifier of a cast rounds a constant in the dialect juno, as it does in a query.
func TestCastModifiers(t *testing.T) {
	const into = "INSERT INTO transfers (source, target, amount, currency) VALUES ('a', 'b', "
	at := juno.TimeValue(1_767_225_600_600)
	for _, c := range []struct {
		text, want string // want is empty if the statement is left to a query
		args       []juno.Arg
	}{
		{into + "1.005::numeric(5,2), 'USD')", "transfer(a->b, 1.01 USD)", nil},
		{into + "'1.005'::decimal(5,2), 'USD')", "transfer(a->b, 1.01 USD)", nil},
		{into + "'2%3'::numeric(5,2), 'USD')", "transfer(a->b, 0.67 USD)", nil},
		{into + "1.005::numeric, 'USD')", "transfer(a->b, 1.005 USD)", nil},
		{into + "1000::numeric(5,2), 'USD')", "", nil},
		{into + "?::numeric(5,2), 'USD')", "", juno.Args(juno.IntegerValue(1000))},
		{"CALL f(1.005::numeric(5,2), 'abc'::varchar(2))", `(f 1.01 "abc")`, nil},
		{"CALL f(?::timestamptz(0))", "(f @2026-01-01T00:00:01.000Z)", juno.Args(at)},
		{"CALL f(?::timestamp(3))", "(f @2026-01-01T00:00:00.600Z)", juno.Args(at)},
		{
			"SET STATEMENT timezone = 'Europe/Berlin' FOR CALL f(?::timestamp(3))",
			"(f @2026-01-01T00:00:00.600Z)", juno.Args(at),
		},
	} {
		w, err := Parse(c.text, c.args)
		if err != nil || strings.Join(w.Texts, ";") != c.want {
			t.Errorf("%s: %+v, %v", c.text, w, err)
		}
	}
}

// TestStatesOfInvalidWrites: only a statement that is no valid SQL has the state of a syntax error.
func TestStatesOfInvalidWrites(t *testing.T) {
	const (
		insert = "INSERT INTO transfers (source, target, amount, currency) VALUES "
		valid  = insert + "('a', 'b', 1, 'USD') RETURNING "
	)
	for text, want := range map[string]string{
		valid + "amount::text":             "0A000",
		valid + "amount + 1":               "0A000",
		valid + "1 + amount":               "0A000",
		valid + "-amount":                  "0A000",
		valid + "'1'::int":                 "0A000",
		valid + "upper(source)":            "0A000",
		valid + "(amount)":                 "0A000",
		valid + "CAST(amount AS text)":     "0A000",
		valid + "amount IS NULL AS absent": "0A000",
		valid + "amount +":                 "42601",
		valid + "amount a b":               "42601",
		valid + "unknown_name":             "42703",

		insert + "('a', 'b', NULL, 'USD')": "23502",
		insert + "('a', NULL, 1, 'USD')":   "23502",
		insert + "('a', 'b', -1, 'USD')":   "22023",
		insert + "('a', 'b', 'x', 'USD')":  "22023",
		insert + "('a', 'b', 1)":           "42601",
	} {
		_, err := Parse(text, nil)
		if e, ok := errors.AsType[*juno.QueryError](err); !ok || cmp.Or(e.Code, "42601") != want {
			t.Errorf("%s: %#v, want SQLSTATE %s", text, err, want)
		}
	}
}
