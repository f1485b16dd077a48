package sql

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/sql/parse"
	"juno/internal/sql/resolve"
	"juno/internal/sql/types"
)

// seeds returns all statements of testdata/sql.
func seeds(t testing.TB) []string {
	t.Helper()
	files, err := filepath.Glob("testdata/sql/*")
	if err != nil || len(files) == 0 {
		t.Fatal("no test data", err)
	}
	var all []string
	for _, file := range files {
		b, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, block := range strings.Split(string(b), "\n\n") {
			text, _, _ := strings.Cut(block, "\n----")
			head, text, ok := strings.Cut(text, "\n")
			for ; ok && strings.HasPrefix(head, "#"); head, text, ok = strings.Cut(text, "\n") {
			}
			if strings.HasPrefix(head, "query") {
				_, text = cutArgs(text)
				for _, s := range Split(text) {
					all = append(all, s.Text)
				}
			}
		}
	}
	return all
}

// anyShape returns arguments for the parameters of a text, of kinds that depend on it.
func anyShape(text string) []resolve.Argument {
	names, positions, err := Parameters(text)
	if err != nil || positions > juno.ArgsMax {
		return nil
	}
	shape := make([]resolve.Argument, len(names)+positions)
	for i := range shape {
		if i < len(names) {
			shape[i].Name = names[i]
		}
		shape[i].Kind = juno.ValueKind((len(text) + i) % (int(juno.Instant) + 1))
	}
	return shape
}

// FuzzRewrite: planning and compiling never panic, and the errors lie in the text.
func FuzzRewrite(f *testing.F) {
	for _, s := range seeds(f) {
		f.Add(s)
		f.Add("SET STATEMENT dialect = 'postgres' FOR " + s)
	}
	l := newLedger()
	l.transfer("bank A 1")
	e := l.engine(f, Options{RowsMax: 10})
	f.Fuzz(func(t *testing.T, text string) {
		_, err := makePlan(text, anyShape(text), noContracts)
		var q *juno.QueryError
		if errors.As(err, &q) && (q.Offset < -1 || q.Offset > len(text)) {
			t.Fatalf("offset %d of %d: %v", q.Offset, len(text), err)
		}
		if err != nil {
			if q != nil && q.Code == stateInternal {
				t.Fatalf("%q: %v", text, err)
			}
			return
		}
		prefix, rest, ok := strings.Cut(text, " FOR ")
		explained := "EXPLAIN " + text
		if ok {
			explained = prefix + " FOR EXPLAIN " + rest
		}
		if _, err := ask(e, explained); errors.As(err, &q) && q.Code == stateInternal {
			t.Fatalf("%q: %v", text, err)
		}
	})
}

// FuzzSplit: the statements of a text, put together again, are the text without what is between
// them; and each of them is one statement.
func FuzzSplit(f *testing.F) {
	for _, s := range seeds(f) {
		f.Add(s + ";" + s)
	}
	for _, s := range []string{"", ";", "'", "SELECT ';' -- ;\n; /* ; */ 2;", "a; /* b", "x'0;"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, text string) {
		end := 0
		for i, s := range Split(text) {
			if s.Offset < end || s.Text != text[s.Offset:s.Offset+len(s.Text)] || s.Text == "" {
				t.Fatalf("%q: statement %d is %q at %d", text, i, s.Text, s.Offset)
			}
			between := parse.NewLexer(text[end:s.Offset], 0, types.Juno)
			for tok := between.Next(); tok.Kind != parse.TokenEnd; tok = between.Next() {
				if got := text[end+tok.Start : end+tok.End]; got != ";" {
					t.Fatalf("%q: %q fell out between statements", text, got)
				}
			}
			end = s.Offset + len(s.Text)
			if again := Split(s.Text); len(again) != 1 || again[0].Text != s.Text {
				t.Fatalf("%q splits again into %v", s.Text, again)
			}
		}
	})
}

// TestSplit shows what the shell relies on.
func TestSplit(t *testing.T) {
	for _, c := range []struct {
		text     string
		want     []string
		complete bool
	}{
		{"", nil, false},
		{" ; ;", nil, false},
		{"SELECT 1", []string{"SELECT 1"}, false},
		{"SELECT 1;", []string{"SELECT 1"}, true},
		{"SELECT ';' ; SELECT \";\";", []string{"SELECT ';'", `SELECT ";"`}, true},
		{"SELECT 1 -- ;\n + 1;", []string{"SELECT 1 -- ;\n + 1"}, true},
		{"SELECT /* ; */ 1; -- done", []string{"SELECT /* ; */ 1"}, true},
		{"SELECT 'it''s;", []string{"SELECT 'it''s;"}, false},
		{"SELECT 1 /* not", []string{"SELECT 1 /* not"}, false},
		{"SELECT 1; /* not", []string{"SELECT 1", "/* not"}, false},
	} {
		var got []string
		complete := false
		for _, s := range Split(c.text) {
			got, complete = append(got, s.Text), s.Complete
		}
		if !slices.Equal(got, c.want) || complete != c.complete {
			t.Errorf("%q: got %q complete %v, want %q %v", c.text, got, complete, c.want,
				c.complete)
		}
	}
}
