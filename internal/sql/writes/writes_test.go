package writes

import (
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
