package resolve

import (
	"errors"
	"testing"

	"juno"
	"juno/internal/sql/schema"
)

// attemptCounter has one table, which each attempt looks up once.
type attemptCounter struct{ attempts int }

func (c *attemptCounter) Table(name string) (*schema.Table, error) {
	c.attempts++
	columns := []juno.ColumnInfo{{Name: "k", Kind: juno.Text}}
	return schema.Contract(&juno.TableInfo{Name: name, Columns: columns}), nil
}

func (*attemptCounter) Names() []string { return nil }

func TestReleasesThatCannotHelpAreNotTried(t *testing.T) {
	for _, c := range []struct {
		results  string
		attempts int
		hint     string
	}{
		{"p.account", 1, ""},
		{"p.tags", 2, ""},
		{"p.date, p.tags", 3, ""}, // the oldest release also lacks the date
		{"p.tags, p.acount", 3, "did you mean account?"},
		{"p.acount", 1, "did you mean account?"},
	} {
		counter := &attemptCounter{}
		o := Options{Rules: juno.RulesVersion(), Contracts: counter}
		_, err := Text("SELECT "+c.results+" FROM m.t, postings p", o)
		hint := ""
		if refusal, ok := errors.AsType[*juno.QueryError](err); ok {
			hint = refusal.Hint
		}
		if counter.attempts != c.attempts || hint != c.hint || (err == nil) != (c.hint == "") {
			t.Errorf("%s: %d attempts, want %d: %v", c.results, counter.attempts, c.attempts, err)
		}
	}
}
