package dialect

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"juno"
	"juno/internal/sql/pgsystem"
)

// TestRead reads the statements of testdata and compares everything that is known of each.
func TestRead(t *testing.T) {
	datadriven.Walk(t, "testdata/read", func(t *testing.T, path string) {
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			s, err := testDialect.Read(d.Input)
			if err != nil {
				return describeError(d.Input, err)
			}
			return describe(s)
		})
	})
}

var testDialect = New(juno.Schema{})

// describeError shows an error with the text that it is about.
func describeError(client string, err error) string {
	var q *juno.QueryError
	if !errors.As(err, &q) {
		return "not a QueryError: " + err.Error()
	}
	at := "no place"
	if q.Offset >= 0 {
		at, _, _ = strings.Cut(client[q.Offset:], " ")
	}
	out := fmt.Sprintf("%s at %q: %s\n", State(err), at, q.Message)
	if q.Hint != "" {
		out += "hint: " + q.Hint + "\n"
	}
	return out
}

const prefix = "SET STATEMENT dialect = 'postgres' FOR "

// describe shows what differs from an empty statement.
func describe(s *Statement) string {
	var b strings.Builder
	fmt.Fprintf(&b, "%q", s.Tag)
	show := func(name string, value any, set bool) {
		if set {
			fmt.Fprintf(&b, " %s=%v", name, value)
		}
	}
	show("name", s.Name, s.Name != "")
	show("value", s.Value, s.Value != "")
	show("count", s.Count, s.Count != 0)
	show("types", typeNames(s.Types), len(s.Types) > 0)
	show("params", fmt.Sprint(s.Params, " ", typeNames(s.ParamTypes)), s.Params != 0)
	show("arrays", s.Arrays, len(s.Arrays) > 0)
	show("copy", fmt.Sprintf("%+v", s.Copy), s.Verb == Copy)
	for _, flag := range []struct {
		name string
		set  bool
	}{
		{"catalog", s.Catalog},
		{"all", s.All},
		{"local", s.Local},
		{"default", s.Default},
		{"readonly", s.ReadOnly},
		{"readwrite", s.ReadWrite},
		{"hold", s.Hold},
		{"scroll", s.Scroll},
		{"binary", s.Binary},
		{"absolute", s.Absolute},
		{"relative", s.Relative},
	} {
		if flag.set {
			b.WriteString(" " + flag.name)
		}
	}
	for _, arg := range s.Args {
		if arg == nil {
			b.WriteString(" NULL")
			continue
		}
		fmt.Fprintf(&b, " %q", *arg)
	}
	b.WriteString("\n")
	if s.Text != "" {
		b.WriteString(strings.TrimPrefix(s.Text, prefix) + "\n")
	}
	return b.String()
}

func typeNames(oids []uint32) string {
	var names []string
	for _, oid := range oids {
		name := "?"
		if t := pgsystem.TypeOf(oid); t != nil {
			name = t.Name
		}
		names = append(names, name)
	}
	return strings.Join(names, ",")
}

func TestOffset(t *testing.T) {
	const client = " DECLARE c CURSOR FOR SELECT  balance::text FROM  accounts WHERE name = $1"
	s, err := Read(client)
	if err != nil {
		t.Fatal(err)
	}
	for _, word := range []string{"balance", "accounts", "name"} {
		got := s.Offset(strings.Index(s.Text, word))
		if want := strings.Index(client, word); got != want {
			t.Errorf("%s of %q: got %d, want %d", word, s.Text, got, want)
		}
	}
}

func TestSpread(t *testing.T) {
	s, err := Read("SELECT 1 AS x FROM accounts " +
		"WHERE name = ANY($2) AND balance > $1 AND name <> ALL($3)")
	if err != nil {
		t.Fatal(err)
	}
	text, values := s.Spread([]juno.Value{juno.IntegerValue(5), {}, {}}, map[int][]juno.Value{
		2: {juno.TextValue(`a"`), {}}, 3: {},
	})
	if text != s.Text || len(values) != 3 || values[1].Text != `{"a\"",NULL}` ||
		values[2].Text != "{}" {
		t.Errorf("%s with %v", text, values)
	}
}

func TestSettingsOfText(t *testing.T) {
	const given = "SET STATEMENT timezone = 'CET', user = 'ann', database = 'books' FOR "
	for query, want := range map[string]string{
		"SELECT 1":            "timezone = 'CET' FOR SELECT 1",
		"SELECT CURRENT_USER": "timezone = 'CET', user = 'ann' FOR SELECT CURRENT_USER",
	} {
		s, err := Read(given + query)
		if err != nil || s.Text != "SET STATEMENT dialect = 'postgres', "+want {
			t.Errorf("%+v, %v", s, err)
		}
	}
}
