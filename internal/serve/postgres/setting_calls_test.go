package postgres

import "testing"

func TestSettingsInLedgerStatements(t *testing.T) {
	conn := connectAsAlice(t)
	const tenant = "SELECT name FROM accounts WHERE name = current_setting('app.tenant')"
	wantLines(t, conn, `
		PREPARE p AS `+tenant+` => PREPARE;
		EXECUTE p => 42704
		`+tenant+` => 42704
		SELECT count(*) FROM accounts WHERE name = current_setting('app.tenant', true) => 0;
		SET app.tenant = 'alice'; EXECUTE p => SET;alice;
		BEGIN; SET LOCAL app.tenant = 'bob'; EXECUTE p => BEGIN;SET;bob;
		COMMIT; EXECUTE p => COMMIT;alice;
		SELECT 'current_setting(''a.b'')', current_setting('a.b', true) FROM accounts => current_
		SELECT pg_catalog.current_setting('App.Tenant'), 1 FROM accounts => alice|1;
		SELECT current_setting('app.tenant') FROM accounts ORDER BY current_setting => alice;
		SELECT current_setting('block_size') FROM accounts LIMIT 1 => 8192;
		SELECT set_config('app.tenant', 'x'' OR ''a', false), current_setting('app.tenant') => x' OR
		`+tenant+` => SELECT 0
		SET app.tenant = 'eve' => SET
		INSERT INTO accounts (name) VALUES (current_setting('app.tenant')) => INSERT 0 1
		SET juno.dialect = juno; `+tenant+` => SET;eve;
		SELECT current_setting('app.tenant') => eve;`)
	// The driver prepares the statement once.
	for _, want := range []string{"alice", "bob"} {
		var got string
		simple(t, conn, "SET app.tenant = "+want)
		if err := conn.QueryRow(t.Context(), tenant).Scan(&got); err != nil || got != want {
			t.Errorf("got %q and %v, want %q", got, err, want)
		}
	}
}

func TestSetConstraints(t *testing.T) {
	wantLines(t, connectAsAlice(t), `
		BEGIN; SET CONSTRAINTS ALL IMMEDIATE => BEGIN;SET CONSTRAINTS
		SET CONSTRAINTS ALL DEFERRED; END => SET CONSTRAINTS;COMMIT
		SET CONSTRAINTS fk DEFERRED => 0A000
		SET CONSTRAINTS ALL => 42601`)
}

func TestExportedSnapshot(t *testing.T) {
	conn := connectAsAlice(t)
	const begin = "BEGIN ISOLATION LEVEL REPEATABLE READ; "
	var id string
	simple(t, conn, begin)
	if err := conn.QueryRow(t.Context(), "SELECT pg_export_snapshot()").Scan(&id); err != nil {
		t.Fatal(err)
	}
	set := "SET TRANSACTION SNAPSHOT '" + id + "'"
	const count = "SELECT count(*) FROM accounts WHERE name = 'eve'"
	wantLines(t, conn, `
		COMMIT; CALL Open 'eve' => COMMIT;CALL
		`+begin+set+`; `+count+` => BEGIN;SET;0;
		CALL Open 'fay' => 25006
		ROLLBACK; `+count+` => ROLLBACK;1;
		BEGIN; `+set+` => BEGIN;0A000
		ROLLBACK; `+begin+count+`; `+set+` => ROLLBACK;BEGIN;1;SELECT 1;25001
		ROLLBACK; `+begin+`SET TRANSACTION SNAPSHOT '00000003-1' => ROLLBACK;BEGIN;22023`)
}
