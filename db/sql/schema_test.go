package sql

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/sql/schema"
	"juno/internal/sql/types"
)

var writeSchema = flag.Bool("write-schema", false,
	"regenerate internal/sql/schema/ledger.txt, and the lists of tables in other packages")

const regenerate = "go test ./db/sql -run Schema -write-schema"

// TestSchemaFile keeps what the resolver knows of the tables equal to their implementations.
func TestSchemaFile(t *testing.T) {
	const path = "../../internal/sql/schema/ledger.txt"
	var want strings.Builder
	for _, table := range catalog() {
		described := describeTable(table)
		encoded, err := json.Marshal(described)
		if err != nil {
			t.Fatal(err)
		}
		fmt.Fprintf(&want, "%s %s\n", described.Name, encoded)
	}
	if *writeSchema {
		if err := os.WriteFile(path, []byte(want.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if got, err := os.ReadFile(path); err != nil || string(got) != want.String() {
		t.Fatalf("%s is outdated (%v): %s", path, err, regenerate)
	}
}

func TestTablesDeclareOnlyTheirOwnColumns(t *testing.T) {
	for _, table := range catalog() {
		for name := range strings.FieldsSeq(strings.Join([]string{
			table.notNull, table.historic, table.historicIfLimited, table.rare, table.sparse,
			table.costly, table.unkept,
		}, " ")) {
			if table.column(name) < 0 {
				t.Errorf("%s has no column %s", table.name, name)
			}
		}
	}
}

func describeTable(t *tableInfo) *schema.Table {
	d := &schema.Table{Name: t.name, Usage: t.usage, ArgsMin: t.args[0], Unique: t.unique}
	d.Key = slices.Concat(t.keys())
	for flag, set := range map[schema.Flags]bool{
		schema.Past: t.timeTravel, schema.PastArgs: t.pastArgs, schema.Local: t.local,
		schema.Foreign: t.foreign,
	} {
		if set {
			d.Flags |= flag
		}
	}
	for _, c := range t.columns {
		column := schema.Column{Name: c.name, Kind: c.kind.valueKind(), Hidden: c.hidden}
		if column.Type = schema.TypeOf(column.Kind); c.kind.date {
			column.Type = types.Date
		}
		column.NotNull = slices.ContainsFunc(t.info().Columns, func(i juno.ColumnInfo) bool {
			return i.Name == c.name && i.NotNull
		})
		d.Columns = append(d.Columns, column)
	}
	if d.CurrencyColumn() >= 0 {
		d.Flags |= schema.Amounts
	}
	for i := 0; i < t.args[1] && !t.timeTravel; i++ {
		takes := map[kind]schema.Argument{
			kindInteger: schema.Integer, kindText: schema.Text, kindDate: schema.Date,
			kindMoment: schema.Moment,
		}[t.argument(i)]
		if t.foreign {
			takes = schema.Value
		}
		d.Args = append(d.Args, takes)
	}
	return d
}
