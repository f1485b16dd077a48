package sql

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"juno"
)

func TestDescribe(t *testing.T) {
	l := newLedger()
	l.transfer("bank A 100", "A B 12.50")
	e := l.engine(t, Options{})
	for text, want := range map[string]string{
		"SELECT balance FROM accounts WHERE name = $1":           "[text]",
		"SELECT name FROM accounts WHERE $1 < balance":           "[amount]",
		"SELECT name FROM accounts LIMIT $1 OFFSET $2":           "[integer integer]",
		"SELECT 1 FROM log WHERE log_index > $2 AND kind = $1":   "[text index]",
		"SELECT 1 FROM log WHERE committed_at BETWEEN $1 AND $2": "[time time]",
		"SELECT name FROM accounts AS OF $1":                     "[index]",
		"SELECT name FROM accounts AS OF TIMESTAMP $1":           "[time]",
		"SELECT coalesce(balance, $1) FROM accounts":             "[amount]",
		"SELECT amount * $1, log_index + $2 FROM transfers":      "[amount index]",
		"SELECT name FROM accounts WHERE balance IN ($1, $2)":    "[amount amount]",
		"SELECT name FROM accounts WHERE name LIKE $1":           "[text]",
		"SELECT $1 AS x": "[text]",
		"SELECT 1":       "[]",
		"SELECT value FROM generate_series($1, $2)":                "[integer integer]",
		"SELECT name FROM accounts WHERE name IN (SELECT $1)":      "[text]",
		"SELECT round(balance, $1), sqrt($2) FROM accounts":        "[integer real]",
		"SELECT 1 FROM accounts WHERE (name, balance) = ($1, $2)":  "[text amount]",
		"SELECT balance FROM accounts UNION ALL SELECT $1":         "[amount]",
		"SELECT CASE WHEN $1 THEN 1 END":                           "[boolean]",
		"SELECT 1 FROM accounts WHERE balance = $1 OR balance=-$1": "[amount]",
	} {
		args, _, err := e.Describe(t.Context(), text, nil)
		if got := fmt.Sprint(args); err != nil || got != want {
			t.Errorf("%s: got %s, %v, want %s", text, got, err, want)
		}
	}
	args, columns, err := e.Describe(t.Context(), "SELECT $1 AS x", []juno.ValueKind{juno.Instant})
	if err != nil || args[0] != juno.Instant || columns[0].Kind != juno.Instant {
		t.Errorf("a kind that is given: got %v, %v, %v", args, columns, err)
	}
	tables := []juno.TableInfo{{Name: "hold.holds", Columns: []juno.ColumnInfo{
		{Name: "key", Kind: juno.Text}, {Name: "amt", Kind: juno.Exact},
	}}}
	args, columns, err = Describe("SELECT * FROM hold.holds WHERE amt > ?", nil, tables)
	if err != nil || args[0] != juno.Exact || len(columns) != 2 || columns[1].Kind != juno.Exact {
		t.Errorf("a table of a contract: got %v, %v, %v", args, columns, err)
	}
	if _, _, err := Describe("SELECT :x", nil, nil); err == nil {
		t.Error("a parameter with a name is described")
	}
}

// TestDescribeColumns: the described columns equal the columns of the answer, whatever the
// arguments are, and a statement accepts the arguments that it is described to take.
func TestDescribeColumns(t *testing.T) {
	l := newLedger()
	l.transfer("bank A 100", "A B 12.50")
	e := l.engine(t, Options{})
	samples := map[juno.ValueKind]juno.Value{
		juno.Integer: juno.IntegerValue(1), juno.Text: juno.TextValue("1"),
		juno.Exact: juno.AmountValue(juno.NewAmount(1)), juno.Float: juno.FloatValue(1),
		juno.Boolean: juno.BooleanValue(true), juno.LogIndex: juno.IndexValue(1),
		juno.Instant: juno.TimeValue(firstMillis), juno.Blob: juno.BytesValue([]byte("1")),
	}
	answered := 0
	for _, statement := range append(boundStatements, "SELECT * FROM accounts WHERE name = %s",
		"EXPLAIN SELECT name FROM accounts WHERE name = %s") {
		text := strings.NewReplacer("%[1]s", "$1", "%[2]s", "$2", "%s", "$1").Replace(statement)
		kinds, columns, err := e.Describe(t.Context(), text, nil)
		if err != nil {
			t.Errorf("%s: %v", text, err)
			continue
		}
		var values []juno.Value
		for _, k := range kinds {
			values = append(values, samples[k])
		}
		rows, err := e.Query(t.Context(), juno.Query{Text: text, Args: juno.Args(values...)})
		if err != nil {
			t.Logf("%s of %v: %v", text, kinds, err)
			continue
		}
		if answered++; !slices.Equal(rows.Columns(), columns) {
			t.Errorf("%s: got %v, want %v", text, columns, rows.Columns())
		}
		rows.Close()
	}
	if answered < len(boundStatements)*3/4 {
		t.Errorf("%d of %d statements were answered", answered, len(boundStatements))
	}
}
