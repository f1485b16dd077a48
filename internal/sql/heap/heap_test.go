package heap_test

import (
	"database/sql"
	"errors"
	"path/filepath"
	"testing"

	_ "modernc.org/sqlite"

	"juno"
	"juno/datadir"
	"juno/internal/access/budget"
	"juno/internal/node"
)

// This is the package's only test, because the program's database must be the first of the process.
func TestLedgerBesideTheProgramsOwnDatabase(t *testing.T) {
	own, err := sql.Open("sqlite", ":memory:")
	must(t, err)
	defer own.Close()
	own.SetMaxOpenConns(1)
	_, err = own.Exec("CREATE TABLE scans (image BLOB)")
	must(t, err)

	path := filepath.Join(t.TempDir(), "books")
	_, err = datadir.Create(path, datadir.Options{})
	must(t, err)
	ledger, err := node.Open(path, node.Options{})
	must(t, err)
	defer ledger.Close()
	query := func(text string) error {
		rows, err := ledger.Query(t.Context(), juno.Query{Text: text})
		if err != nil {
			return err
		}
		defer rows.Close()
		for _, more := rows.Next(); more; _, more = rows.Next() {
		}
		return rows.Err()
	}

	t.Run("the program's database has no limit", func(t *testing.T) {
		_, err := own.Exec("INSERT INTO scans VALUES (zeroblob(?))", budget.TotalBytesDefault+1)
		must(t, err)
		must(t, query("SELECT substr('ledger', 1, 3)"))
		_, err = own.Exec("SELECT length(hex(zeroblob(40000000)))")
		must(t, err)
	})
	t.Run("a function of SQLite is stopped at the limit of a statement", func(t *testing.T) {
		// SQLite would build all 400 MB before it compares the result with the limit of a text.
		err := query("SELECT length(json_pretty('[' || repeat('1,', 4000) || '1]', " +
			"repeat(' ', 100000)))")
		var refused *juno.QueryError
		if !errors.As(err, &refused) || refused.Code != budget.StateOutOfMemory {
			t.Errorf("got %v, want SQLSTATE %s", err, budget.StateOutOfMemory)
		}
	})
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
