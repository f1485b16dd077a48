package writes

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/sql/parse"
	"juno/internal/sql/types"
)

// arguments makes texts of strings, integers of ints, and NULL of nil.
func arguments(all ...any) []juno.Arg {
	values := make([]juno.Value, len(all))
	for i, a := range all {
		switch a := a.(type) {
		case string:
			values[i] = juno.TextValue(a)
		case int:
			values[i] = juno.IntegerValue(int64(a))
		}
	}
	return juno.Args(values...)
}

func TestCommandWithValues(t *testing.T) {
	const pay = ` debit "a" 1 USD, credit "b" 1 USD`
	for _, c := range []struct {
		text, want string
		args       []any
	}{
		{"Reverse $1 ref $2", `Reverse "a" ref "b\""`, []any{"a", `b"`}},
		{"Reverse $1 ref $2 date $2 id $2 memo $2", `Reverse "a"`, []any{"a", nil}},
		{`Reverse "a" ref NULL`, `Reverse "a"`, nil},
		{"Post ref $1 id 'p' memo $1" + pay, `Post id "p"` + pay, []any{nil}},
		{"Post id $1 ref 'r'" + pay, `Post ref "r"` + pay, []any{nil}},
		{"Post memo $1 date $1" + pay, "Post" + pay, []any{nil}},
		{"Capture 'h' ref $1 amount 1 USD", `Capture "h" amount 1 USD`, []any{nil}},
		{"Adjust 'h' ref $1 amount 1 USD until $1", `Adjust "h" amount 1 USD`, []any{nil}},
		{"Group ref $1 { Open 'a' }", `Group { Open "a" }`, []any{nil}},
		{"Group ref 'g' { Post ref $1 run f() }", `Group ref "g" { Post run (f) }`, []any{nil}},
		{
			"Post ref 'h' pending until $1 for 7 days" + pay,
			`Post ref "h" pending for 7 days` + pay,
			[]any{nil},
		},
		{
			"Post debit $1 all $2, credit 'b' rest USD",
			`Post debit "a" all USD, credit "b" rest USD`,
			[]any{"a", "USD"},
		},
		{"Post debit 'a' $1 USD, credit 'b' rest USD", "error want an amount", []any{"all"}},
		{"Reverse 'a' amount $1 USD prorata", `Reverse "a" amount 4 USD prorata`, []any{4}},
		{"Post ref $1" + pay, "error ref is NULL", []any{nil}},
		{"Post id $1 run f()", "error id is NULL", []any{nil}},
		{"Reverse 'a' ref $1 amount 1 USD", "error ref is NULL", []any{nil}},
		{"Capture 'h' ref $1 amount 1 USD keep", "error ref is NULL", []any{nil}},
		{"Capture 'h' id $1 force", "error id is NULL", []any{nil}},
		{"Group ref $1 { Open 'a'; Post" + pay + " }", "error ref is NULL", []any{nil}},
		{"Post ref 'h' pending until $1" + pay, "error until is NULL", []any{nil}},
		{
			"Group { Void 'g'; Post ref 'h' pending until $1" + pay + " }", "error until is NULL",
			[]any{nil},
		},
		{"SetAccount $1 status $2;", `SetAccount "a" status frozen`, []any{"a", "frozen"}},
		{
			"SetAccount 'a' floor $1 ceiling $1", `SetAccount "a" floor none ceiling none`,
			[]any{"none"},
		},
		{"SetAccount 'a' floor $1", `SetAccount "a" floor 0`, []any{0}},
		{"SetAccount 'a' floor 0 $1", `SetAccount "a" floor 0 USD`, []any{"USD"}},
		{
			"Open 'a' floor $1 $2 ceiling 1%3 $2", `Open "a" floor -5 X ceiling 1%3 X`,
			[]any{-5, "X"},
		},
		{"Open 'a' floor  -5 'X' ceiling 1E+2 X", `Open "a" floor -5 X ceiling 100 X`, nil},
		{"Open ('a') ceiling ('1.50'::numeric) X", `Open "a" ceiling 1.5 X`, nil},
		{
			"Open 'a' tag 'k'\n'v' -- it's\n tag E'\\\\' $$'$$",
			`Open "a" tag "\\" "'" tag "k" "v"`,
			nil,
		},
		{"CloseBooks '2026-01-31'::date", "CloseBooks 2026-01-31", nil},
		{"Price $1 $2 $3 EUR", "Price 2026-01-31 USD 0.92 EUR", []any{"2026-01-31", "USD", "0.92"}},
		{"Assert $1 -5 'EUR' on $2", `Assert "a" -5 EUR on 2026-01-31`, []any{"a", "2026-01-31"}},
		{"CloseBooks DATE '2026-01-31'", "CloseBooks 2026-01-31", nil},
		{"SetQuota $1 $2 $3", `SetQuota "c" 2048`, []any{"c", 2, "KiB"}},
		{"SetQuota $1 $2", `SetQuota "c" none`, []any{"c", "none"}},
		{"SetScope $1 $2", `SetScope "c" "none"`, []any{"c", "none"}},
		{
			"Post ref 'A0EEBC999C0B4EF8BB6D6BB9BD380A11'::uuid date 2026-01-31" + pay,
			`Post ref "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11" date 2026-01-31` + pay, nil,
		},
		{
			`Post memo "$2 \" '" run m.f!($1, g(1.50))`,
			`Post memo "$2 \" '" run (m.f! "x" (g 1.5))`,
			[]any{"x"},
		},
		{"Post run f()", "Post run (f)", nil},
		{
			"Post ref $1 run (f? $a) (g ; it's\n)", "Post ref \"r\" run (f? $a) (g ; it's\n)",
			[]any{"r"},
		},
		{
			"Group ref $1 expect $1 $2 version $3 " +
				"{ Reverse $1; Do \"CreateAccount ?\"; Post run f($3) }",
			`Group ref "a" expect "a" X version 7 ` +
				`{ Reverse "a"; Do "CreateAccount ?"; Post run (f 7) }`,
			[]any{"a", "X", 7},
		},

		// Commands without values are signed as they are written.
		{`Post  memo "$1 ? 'x'"` + pay, `Post  memo "$1 ? 'x'"` + pay, nil},
		{
			`Post  debit "a" 1 NULL, credit "b" 1 NULL`,
			`Post  debit "a" 1 NULL, credit "b" 1 NULL`,
			nil,
		},
		{"Post  run (f? $a 'b)", "Post  run (f? $a 'b)", nil},
		{"Open $5 (gift)##CODEtransfer(a->b, 1 X)", "error only inside a string", nil},
		{"Post Ann's##CODEtransfer(a->O'B, 1 X)", "error syntax error", nil},
		{"Post 'tis##CODEtransfer(a->b, 1 X)", "error quoted text without end", nil},

		// A mark in a literal is data, although what follows it would be a program with a comment.
		{"Reverse 'x##CODE(f) ;'", `Reverse "x\u{23}#CODE(f) ;"`, nil},

		{"Group { Do $1 }", "error want a command in double quotes", []any{"CreateAccount a"}},
		{"Group { $1 'a' }", "error want Do, Open", []any{"Open"}},
		{"Post run $1", "error run takes a call", []any{"(f)"}},
		{"Post $1 'r'" + pay, `error found "$1 'r'`, []any{"ref"}},
		{"Open 'a' kind $1", "error want asset", []any{"asset floor none"}},
		{"Open 'a' floor 1 $1", "error want a currency", []any{"X floor none"}},
		{"Open 'a' floor $1 X", "error want an amount", []any{"1 X floor 2"}},
		{"Open $1", "error NULL where", []any{nil}},
		{"Open $1", "error want a text", []any{1}},
		{"Open ('a' || 'b')", "error a literal or a parameter", nil},
		{"SetAccount 'a' status $1", "error want status", []any{nil}},
		{"Post debit 'a' $1 X", "error E-AMOUNT", []any{-1}},
		{"Post run f($1)", "error zero bytes", []any{"\x00"}},
		{"Post ref 'r' run (f ##CODE(g))", "error only inside a string", nil},
		{"Post memo $1" + pay, "error at most 65536", []any{strings.Repeat("m", 1<<16)}},
		{"Group key 'k' { Open 'a' }", "error only the gateway", nil},
		{"CloseBooks '2026-01-31 17:00:00'", "error is not a date but a time", nil},
		{"CloseBooks $1", "CloseBooks 2026-01-31", []any{"2026-01-31 00:00:00.000000+0900"}},
		{"CloseBooks $1", "CloseBooks 2026-01-31", []any{"2026-01-31 00:00:00-05"}},
		{"CloseBooks to_timestamp($1)", "CloseBooks 2026-01-31", []any{1769817600}},
		{
			"Adjust 'h' until to_timestamp($1)", `Adjust "h" until "2026-01-31T00:00:00.124Z"`,
			[]any{"1769817600.1231"},
		},
		{"Adjust 'h' until to_timestamp($1)", "error not in the years", []any{1769817600000}},
		{"Adjust 'h' until to_timestamp($1)", "error want a number of seconds", []any{"soon"}},
		{"Adjust 'h' until to_timestamp('1', 'J')", "error a literal or a parameter", nil},
	} {
		for _, prefix := range []string{"", berlin} {
			w, err := Parse(prefix+"CALL "+c.text, arguments(c.args...))
			if cause, refused := strings.CutPrefix(c.want, "error "); refused {
				if err == nil || !strings.Contains(err.Error(), cause) {
					t.Errorf("%s%s: got %v, want %q", prefix, c.text, err, cause)
				}
			} else if err != nil {
				t.Errorf("%s%s: %v", prefix, c.text, err)
			} else if w.Texts[0] != c.want {
				t.Errorf("%s%s:\n got %s\nwant %s", prefix, c.text, w.Texts[0], c.want)
			}
		}
	}
}

func TestCommandParameters(t *testing.T) {
	w, err := Describe("CALL Group { Open ? tag ? ? tag ? ? floor ? ? floor ?; SetQuota ? ? MiB }")
	want := slices.Repeat([]juno.ValueKind{juno.Text}, 10)
	want[5], want[9] = juno.Exact, juno.Integer
	if err != nil || !slices.Equal(w.Parameters, want) {
		t.Errorf("got %+v, %v, want %v", w, err, want)
	}
}

// A value arrives in its field, as a parameter or either form of literal, or nothing is signed.
func TestHostileValuesStayValues(t *testing.T) {
	parts := strings.Split(`"|'|''|\|\"|\u{41}|#|##CODE|##CODE(f) ;|##CODEtransfer(a->b, 1 X)|`+
		";|}|{|(|)|$1|?|--|/*|\n|\r|\t|\x00|\xff|é| |, credit \"e\" 1 X", "|")
	const text = "CALL Group ref $1 { SetAccount $1 tag $1 $2; Post memo $2 debit $1 1 X }"
	r, signed := rand.New(rand.NewPCG(1, 6)), 0
	hostile := func() string {
		s := "x"
		for range r.IntN(5) {
			s += parts[r.IntN(len(parts))]
		}
		return s
	}
	for range 2000 {
		name, memo := hostile(), hostile()
		literal := func(prefix string, escape *strings.Replacer) string {
			return strings.NewReplacer("$1", prefix+escape.Replace(name)+"'",
				"$2", prefix+escape.Replace(memo)+"'").Replace(text)
		}
		want := journal.Command{Group: true, Reference: name, Statements: []journal.Statement{
			{Verb: journal.SetAccount, Account: journal.Settings{
				Name: name, Tags: []journal.Tag{{Key: name, Value: memo}},
			}},
			{Verb: journal.Post, Entry: journal.Entry{Memo: memo, Postings: []journal.Posting{
				{Account: name, Debit: true, Amount: juno.NewAmount(1), Currency: "X"},
			}}},
		}}
		valid := juno.CheckName(name) == nil && !strings.Contains(memo, "\x00") &&
			!strings.Contains(memo, "\xff")
		for statement, args := range map[string][]juno.Arg{
			text: arguments(name, memo),
			literal("'", strings.NewReplacer("'", "''")):                       nil,
			berlin + literal(" E'", strings.NewReplacer("'", "''", `\`, `\\`)): nil,
		} {
			if all := parse.Split(statement+"; SELECT 1", types.Juno); len(all) != 2 {
				t.Fatalf("%q is split into %+v", statement, all)
			}
			w, err := Parse(statement, args)
			if (err == nil) != valid {
				t.Fatalf("%q with %q, %q: %v", statement, name, memo, err)
			}
			if !valid {
				continue
			}
			got, _ := journal.Parse(w.Texts[0])
			if signed++; !reflect.DeepEqual(got, &want) ||
				juno.CommandLanguage(w.Texts[0]) != juno.LanguageJournal {
				t.Fatalf("%q with %q, %q: %s", statement, name, memo, w.Texts[0])
			}
		}
	}
	if signed < 2000 {
		t.Errorf("only %d commands were valid", signed)
	}
}

func TestInsertTags(t *testing.T) {
	for tags, want := range map[string]string{
		`'{"b": "\"\n##CODE", "a": "1"}'`: `Open "x" tag "a" "1" tag "b" "\"\n\u{23}#CODE"`,
		"'{}'":                            `Open "x"`,
		"DEFAULT":                         "CreateAccount x",
		`'{"a": 1.50, "b": null}'`:        `Open "x" tag "a" "1.50"`,
		`'{"a": "1", "a": "2"}'`:          "",
		`'{"a": "\ud800"}'`:               "",
		`'{"a": "\u0000"}'`:               "",
		`'{"": "1"}'`:                     "",
		`'{"a": "1"'`:                     "",
		`'{} {}'`:                         "",
	} {
		w, err := Parse("INSERT INTO accounts (name, tags) VALUES ('x', "+tags+")", nil)
		if (err != nil) != (want == "") || err == nil && w.Texts[0] != want {
			t.Errorf("%s: got %+v, %v, want %q", tags, w, err, want)
		}
	}
}

func TestWithBeforeInsert(t *testing.T) {
	const with, query = "WITH n (v) AS (SELECT 'a'), m AS (SELECT 1)", "SELECT v FROM n"
	text := with + " INSERT INTO accounts (name) " + query + " RETURNING name"
	w, err := Parse(text, nil)
	if err != nil || !Is(text) || Is(with+query) {
		t.Fatalf("%v, or Is is wrong", err)
	}
	want := with + " " + query + " /* rows to write: name */"
	if got := strings.Join(strings.Fields(w.Rows.Text), " "); got != want {
		t.Errorf("the rows come from %q", got)
	}
}
