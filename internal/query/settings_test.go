package query

import (
	"testing"

	"juno"
)

func FuzzPrefix(f *testing.F) {
	f.Add("Europe/Berlin", "o'neil', user = 'x", "SELECT 1")
	f.Fuzz(func(t *testing.T, zone, user, text string) {
		_, _, _ = Cut(text) // must not panic
		want := Settings{Dialect: juno.DialectPostgres, TimeZone: zone, User: user}
		got, start, err := Cut(want.Prefix() + "(" + text)
		if err != nil || got != want || start != len(want.Prefix()) {
			t.Fatalf("%q: %+v, %d, %v", want.Prefix(), got, start, err)
		}
	})
}

func TestFieldsMoveIntoThePrefix(t *testing.T) {
	const own = "set statement TimeZone='UTC'\nfor "
	q, err := Decode(juno.Query{Text: own + "SELECT x", Dialect: "postgres", TimeZone: "CET"})
	const want = "SET STATEMENT dialect = 'postgres', timezone = 'UTC' FOR SELECT x"
	if err != nil || q.Text != want || q.Dialect != "" {
		t.Fatalf("%+v, %v", q, err)
	}
	moved := q.Locate(&juno.QueryError{Offset: len(want) - 1}).(*juno.QueryError)
	if moved.Offset != len(own+"SELECT ") {
		t.Errorf("offset %d", moved.Offset)
	}
	if q, _ := Decode(juno.Query{Text: "SELECT 1", Dialect: "juno"}); q.Text != "SELECT 1" {
		t.Errorf("the default has the prefix %q", q.Text)
	}
}

func TestInvalid(t *testing.T) {
	for _, text := range []string{
		"SET STATEMENT dialect = 'mysql' FOR SELECT 1", "SET STATEMENT zone = 'x' FOR SELECT 1",
		"SET STATEMENT timezone = 'UTC", "SET STATEMENT timezone = 'UTC' SELECT 1",
	} {
		if _, _, err := Cut(text); err == nil {
			t.Errorf("%s is accepted", text)
		}
	}
}
