package postgres

import (
	"context"
	"fmt"
	"runtime"
	"testing"

	"github.com/jackc/pgx/v5"

	"juno"
	"juno/internal/test/testenv"
)

// withTables is a ledger with a fixed schema.
type withTables struct {
	books
	schema juno.Schema
}

func (w withTables) Schema(context.Context) (juno.Schema, error) { return w.schema, nil }

// TestDescribeBesideContracts: psql's \d accounts allocates the same beside 220 modules of 50
// tables as beside one, and a table of a contract is still found.
func TestDescribeBesideContracts(t *testing.T) {
	testenv.Slow(t)
	ledger := open(t)
	connectBeside := func(modules int) (ask func(string) string) {
		schema, _ := ledger.Schema(t.Context())
		for i := range modules * 50 {
			schema.Tables = append(schema.Tables, juno.TableInfo{
				Name: fmt.Sprintf("m%d.t%d", i/50, i%50), Key: []string{"key"},
				Columns: []juno.ColumnInfo{{Name: "key", Kind: juno.Text, NotNull: true}},
			})
		}
		conn := connect(t, listen(t, withTables{ledger, schema}, Options{}))
		return func(text string) (got string) {
			err := conn.QueryRow(t.Context(), text, pgx.QueryExecModeSimpleProtocol).Scan(&got)
			if err != nil {
				t.Fatalf("%s: %v", text, err)
			}
			return got
		}
	}
	const columns = "SELECT attname FROM pg_catalog.pg_attribute WHERE attnum = 1 AND attrelid = "
	allocations := func(ask func(string) string) uint64 {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		oid := ask(`SELECT c.oid::text FROM pg_catalog.pg_class c
			LEFT JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
			WHERE c.relname OPERATOR(pg_catalog.~) '^(accounts)$' COLLATE pg_catalog.default
			AND pg_catalog.pg_table_is_visible(c.oid)`)
		if got := ask(columns + "'" + oid + "'"); got != "name" {
			t.Errorf("the first column of accounts is %q", got)
		}
		runtime.ReadMemStats(&after)
		return after.Mallocs - before.Mallocs
	}
	ask := connectBeside(1)
	if few, many := allocations(ask), allocations(connectBeside(220)); many > few+few/2 {
		t.Errorf("%d allocations beside 220 modules, %d beside one", many, few)
	}
	if got := ask(columns + ask("SELECT 'm0.t7'::regclass::oid::text")); got != "key" {
		t.Errorf("the first column of m0.t7 is %q", got)
	}
}
