//go:build linux

package postgres

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"juno"
	"juno/db/sql"
	"juno/internal/node"
)

// story is what happens in the ledger that clients ask: who says what.
var story = [][2]string{
	{"bank", "CreateCurrency USD 2"},
	{"alice", "CreateAccount alice"},
	{"bob", "CreateAccount bob"},
	{"bank", "AdjustAccount alice 100 USD"},
	{"alice", `Rent, "March" \ 50 € it's##CODEtransfer(alice->bob, 12.50 USD)`},
	{"alice", "tab\there##CODEtransfer(alice->bob, 0.01 USD)"},
	{"bob", "transfer(bob->alice, 2 USD)"},
	{"bob", "transfer(bob->alice, 1000 USD)"}, // refused
	{"bank", "AdjustAccount alice 123456789012345678901234567890.5 XXX"},
	{"alice", `A "quoted" name##CODEtransfer(alice->bob, 0.000000000000000001 XXX)`},
}

// makeBooks makes the ledger, and returns its directory and the moment that clients travel to.
func makeBooks(t *testing.T, program string) (dir string, past juno.Index) {
	t.Helper()
	dir, indexes := makeLedger(t, program, story, 7)
	return dir, indexes[4]
}

// makeLedger makes a ledger of commands, of which one may be refused. It returns the directory and
// the index of each command.
func makeLedger(
	t *testing.T, program string, commands [][2]string, refused int,
) (dir string, indexes []juno.Index) {
	t.Helper()
	dir = filepath.Join(t.TempDir(), "books")
	out, err := exec.CommandContext(t.Context(), program, "init", dir, "--clients",
		"bank,alice,bob", "--with", "hold").CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	ledger := openBooks(t, dir)
	for i, s := range commands {
		client, err := ledger.Client(s[0])
		if err != nil {
			t.Fatal(err)
		}
		outcomes, err := client.SubmitEach(t.Context(), []string{s[1]}, juno.Single, nil)
		if err != nil {
			t.Fatal(err)
		}
		if r := outcomes[0].Result; (r.Status == juno.StatusOK) != (i != refused) {
			t.Fatalf("%s: %+v", s[1], r)
		}
		indexes = append(indexes, outcomes[0].Index)
	}
	if err := ledger.Close(); err != nil {
		t.Fatal(err)
	}
	return dir, indexes
}

func openBooks(t *testing.T, dir string) *node.Ledger {
	t.Helper()
	ledger, err := node.Open(dir, node.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return ledger
}

// types are what PostgreSQL calls the kinds of columns.
var types = map[juno.ValueKind]string{
	juno.Null: "text", juno.Integer: "bigint", juno.Text: "text", juno.Exact: "numeric",
	juno.Float: "double precision", juno.Blob: "bytea", juno.Boolean: "boolean",
	juno.LogIndex: "bigint", juno.Instant: "timestamp with time zone",
}

// copyBooks makes the tables of a ledger in a schema of a PostgreSQL server, with the rows that
// they have at a moment, or now if that is 0. It makes all tables, or only some.
func copyBooks(
	t *testing.T, conn *pgx.Conn, schema, dir string, at juno.Index, only ...string,
) {
	t.Helper()
	ledger := openBooks(t, dir)
	defer ledger.Close()
	for _, table := range tablesOf(t, ledger) {
		if table.Function || only != nil && !slices.Contains(only, table.Name) {
			continue
		}
		if table.Name == "trial" {
			continue // it has rows for EXPLAIN CALL alone, and no client is told of it
		}
		name := schema + "." + table.Name
		if of, _, contract := strings.Cut(table.Name, "."); contract {
			if schema != "public" {
				continue
			}
			must(t, conn, "CREATE SCHEMA IF NOT EXISTS "+of)
			name = table.Name
		}
		must(t, conn, createTable(name, &table))
		all := juno.Query{Text: "SELECT * FROM " + table.Name, At: at}
		rows, err := ledger.Query(t.Context(), all)
		if err != nil {
			t.Fatal(err)
		}
		into := fmt.Sprintf("COPY %s FROM STDIN (FORMAT csv)", name)
		_, err = conn.PgConn().CopyFrom(t.Context(), strings.NewReader(csv(t, rows)), into)
		if err != nil {
			t.Fatalf("%s: %v", table.Name, err)
		}
	}
}

// tablesOf returns the tables of a ledger and, with a dot in their names, of its contracts, whose
// first columns are keys.
func tablesOf(t *testing.T, ledger *node.Ledger) []juno.TableInfo {
	t.Helper()
	tables := sql.Tables()
	rows, err := ledger.Query(t.Context(), juno.Query{
		Text: "SELECT table_name, name, type, doc FROM columns WHERE table_name LIKE '%.%'",
	})
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	for row, more := rows.Next(); more; row, more = rows.Next() {
		kind, err := juno.ParseValueKind(row[2].Text)
		if err != nil {
			t.Fatal(err)
		}
		column := juno.ColumnInfo{Name: row[1].Text, Kind: kind, Doc: row[3].Text}
		if last := &tables[len(tables)-1]; last.Name == row[0].Text {
			last.Columns = append(last.Columns, column)
			continue
		}
		column.NotNull = true
		tables = append(tables, juno.TableInfo{
			Name: row[0].Text, Columns: []juno.ColumnInfo{column}, Key: []string{column.Name},
		})
	}
	if err := rows.Err(); err != nil {
		t.Fatal(err)
	}
	return tables
}

// createTable returns the statements that make a table as it is in the ledger.
func createTable(name string, table *juno.TableInfo) string {
	var text strings.Builder
	fmt.Fprintf(&text, "CREATE TABLE %s (", name)
	for i, c := range table.Columns {
		if i > 0 {
			text.WriteString(", ")
		}
		typ := types[c.Kind]
		// The protocol of Juno's own clients has no such kind.
		if slices.Contains(dateColumns, c.Name) {
			typ = "date"
		}
		fmt.Fprintf(&text, "%q %s", c.Name, typ)
		if c.NotNull {
			text.WriteString(" NOT NULL")
		}
	}
	key, unique := table.Key, table.Unique
	if table.Name == "transfers" { // the key of Go's schema is NULL before COMMIT
		key, unique = []string{"payment_id"}, key
	}
	if key != nil {
		fmt.Fprintf(&text, ", PRIMARY KEY (%s)", strings.Join(key, ", "))
	}
	if slices.ContainsFunc(table.Columns, func(c juno.ColumnInfo) bool {
		return !c.NotNull && slices.Contains(unique, c.Name)
	}) {
		fmt.Fprintf(&text, ", UNIQUE NULLS NOT DISTINCT (%s)", strings.Join(unique, ", "))
	} else if unique != nil {
		fmt.Fprintf(&text, ", UNIQUE (%s)", strings.Join(unique, ", "))
	}
	text.WriteString(");")
	if table.Doc != "" {
		fmt.Fprintf(&text, "COMMENT ON TABLE %s IS %s;", name, quote(table.Doc))
	}
	for _, c := range table.Columns {
		fmt.Fprintf(&text, "COMMENT ON COLUMN %s.%q IS %s;", name, c.Name, quote(c.Doc))
	}
	return text.String()
}

func quote(s string) string { return "'" + strings.ReplaceAll(s, "'", "''") + "'" }

// csv returns rows as PostgreSQL reads them: an empty field is NULL, "" is an empty text.
func csv(t *testing.T, rows juno.Rows) string {
	t.Helper()
	defer rows.Close()
	var text strings.Builder
	for {
		row, more := rows.Next()
		if !more {
			break
		}
		for i := range row {
			if i > 0 {
				text.WriteByte(',')
			}
			if row[i].Kind != juno.Null {
				text.WriteString(`"` + strings.ReplaceAll(cell(&row[i]), `"`, `""`) + `"`)
			}
		}
		text.WriteByte('\n')
	}
	if err := rows.Err(); err != nil {
		t.Fatal(err)
	}
	return text.String()
}

// cell returns the text of a value. Tables have neither floating-point numbers nor bytes.
func cell(v *juno.Value) string {
	if v.Kind == juno.Integer {
		return strconv.FormatInt(v.Integer, 10)
	}
	return v.Text
}

// fillPostgres copies a ledger into the database books, and once more into the database travel,
// with its past in a schema. In the database shop is a table that takes transfers as a ledger does.
func fillPostgres(t *testing.T, s *server, dir string, past juno.Index) {
	t.Helper()
	books := s.connect(t, "books")
	defer books.Close(context.Background())
	must(t, books, `
		CREATE ROLE auditor LOGIN;
		CREATE ROLE alice LOGIN;
		GRANT CREATE ON SCHEMA public TO auditor;
		GRANT CREATE ON DATABASE books TO auditor;
		SET ROLE auditor`)
	copyBooks(t, books, "public", dir, 0)
	must(t, books, `
		CREATE UNIQUE INDEX ON transfers (reference);
		RESET ROLE;
		UPDATE pg_index SET indisvalid = false
			WHERE indexrelid = 'transfers_reference_idx'::regclass`)
	travel := s.connect(t, "travel")
	defer travel.Close(context.Background())
	must(t, travel, "CREATE SCHEMA past; GRANT USAGE ON SCHEMA past TO auditor")
	copyBooks(t, travel, "public", dir, 0)
	copyBooks(t, travel, "past", dir, past)
	must(t, travel, "GRANT SELECT ON ALL TABLES IN SCHEMA public, past TO auditor")
	shop := s.connect(t, "shop")
	defer shop.Close(context.Background())
	must(t, shop, `
		CREATE TABLE transfers (log_index serial8, source text, target text, amount numeric,
			currency text, memo text, status text DEFAULT 'applied');
		GRANT ALL ON transfers, transfers_log_index_seq TO alice`)
}

// must executes statements.
func must(t *testing.T, conn *pgx.Conn, text string) {
	t.Helper()
	if _, err := conn.Exec(context.Background(), text); err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
}

var dateColumns = []string{"date", "entry_date", "first_day", "last_day", "closed_through"}
