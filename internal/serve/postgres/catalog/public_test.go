package catalog

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"juno"
	"juno/internal/access/budget"
	"juno/internal/sql/dialect"
	"juno/internal/sql/pgsystem"
	"juno/internal/test/testenv"
)

func mustNew(t *testing.T, schema juno.Schema) *Catalog {
	c, err := New(schema, "PostgreSQL 15.0 (Juno)")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close() })
	return c
}

// TestPublicQueries: what the dialect calls public has the same result without the tables of
// contracts. That is tried with every relation, and with the queries of all recorded clients.
func TestPublicQueries(t *testing.T) {
	testenv.Slow(t)
	schema := juno.Schema{Tables: slices.Clone(testSchema.Tables)}
	for _, name := range []string{"public.accounts", "pg_catalog.t", "m.accounts"} {
		table := testSchema.Tables[2]
		table.Name = name
		schema.Tables = append(schema.Tables, table)
	}
	full, own := mustNew(t, schema), mustNew(t, juno.Schema{Tables: testSchema.Tables[:2]})
	d := dialect.New(schema)
	var oids []string
	for _, table := range testTables {
		text := "SELECT min(c.oid::int8) || 'x' FROM pg_class c JOIN pg_namespace n ON " +
			"n.oid = relnamespace WHERE nspname <> 'm' AND relname = '" + table + "'"
		oid := strings.Fields(ask(full, d, text))
		oids = append(oids, "$"+table, strings.TrimSuffix(oid[len(oid)-1], "x"))
	}
	public := func(text string) bool {
		text = strings.NewReplacer(oids...).Replace(text)
		s, err := d.Read(text)
		if err != nil || !s.Public || !own.Has(s.Objects) {
			return false
		}
		if got, want := ask(own, d, text), ask(full, d, text); got != want {
			t.Errorf("%s\n got %s\nwant %s", text, got, want)
		}
		return true
	}
	for _, r := range pgsystem.Relations() {
		public("SELECT count(*) FROM " + r.Schema + "." + r.Name)
	}
	datadriven.Walk(t, "testdata/clients", func(t *testing.T, path string) {
		datadriven.RunTest(t, path, func(t *testing.T, test *datadriven.TestData) string {
			in := test.Input
			describes := strings.Contains(in, "$accounts") || strings.Contains(in, "^(accounts)$")
			if !public(in) && describes && strings.HasSuffix(path, "psql.txt") {
				t.Errorf(`%s: this query of \d accounts needs the whole catalog`, test.Pos)
			}
			return test.Expected
		})
	})
	for _, text := range []string{
		"SELECT 'hold.holds'::regclass", "SELECT 'hold'::regnamespace",
		"SELECT attname FROM pg_attribute WHERE attrelid = $holds",
		"SELECT attname FROM pg_attribute WHERE attrelid = $accounts OR attnum = 1",
		"SELECT relname FROM pg_class WHERE NOT pg_table_is_visible(oid)",
		"SELECT 1 FROM pg_class a, pg_class b WHERE a.oid = b.oid",
		"SELECT 1 FROM pg_class c LEFT JOIN pg_am a ON c.oid = $accounts",
		"SELECT (SELECT 1 FROM pg_am WHERE c.oid = $accounts LIMIT 1) FROM pg_class c",
		"SELECT has_table_privilege('hold.holds', 'SELECT')",
		"SELECT has_column_privilege('juno', $holds, 1::int2, 'SELECT')",
		"SELECT has_schema_privilege('hold', 'USAGE')",
		"SELECT obj_description(n) FROM generate_series(1, 9) n",
		"SELECT pg_describe_object(1259, n, 0) FROM generate_series(1, 9) n",
		"SELECT conname FROM pg_constraint WHERE contype = 'p'",
	} {
		if public(text) {
			t.Errorf("%s is taken for public", text)
		}
	}
}

// TestManyContractTables: the whole catalog of many modules can still be asked.
func TestManyContractTables(t *testing.T) {
	testenv.Slow(t)
	schema := juno.Schema{Tables: slices.Clone(testSchema.Tables)}
	for i := range 40 * 50 {
		table := testSchema.Tables[2]
		table.Name = fmt.Sprintf("m%d.t%d", i/50, i%50)
		schema.Tables = append(schema.Tables, table)
	}
	used := budget.Used()
	c := mustNew(t, schema)
	const text = "SELECT count(*) FROM pg_tables WHERE tablename = 't7'"
	if got := ask(c, dialect.New(schema), text); !strings.Contains(got, "\n40") {
		t.Errorf("got %s, want 40", got)
	}
	if kept := budget.Used() - used; kept > 4<<20 {
		t.Errorf("idle connections keep %d MiB", kept>>20)
	}
}

// TestPlannerMemory: merging these queries into one would exceed any memory.
func TestPlannerMemory(t *testing.T) {
	testenv.Slow(t)
	text := "WITH a0 AS (SELECT relname x FROM pg_class)"
	for i := range 30 {
		text += fmt.Sprintf(", a%d AS (SELECT coalesce(x, x, x, x) x FROM a%d)", i+1, i)
	}
	c := mustNew(t, testSchema)
	got := ask(c, dialect.New(testSchema), text+" SELECT upper(x) FROM a30 WHERE x = 'pg_class'")
	if !strings.Contains(got, "\nPG_CLASS") {
		t.Errorf("got %s", got)
	}
}
