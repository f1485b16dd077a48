package postgres

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgtype"

	"juno"
	"juno/internal/test/pgreference"
	"juno/internal/test/testenv"
)

// The limit on settings refuses only a further name that the server does not know.
func TestSettingsAtTheirLimit(t *testing.T) {
	conn := connect(t, listen(t, open(t), Options{}))
	for i := range settingsMax {
		wantAnswer(t, conn, fmt.Sprintf("SET app.s%d = 1", i), "…SET\n")
	}
	wantAnswer(t, conn, "SET app.more = 1", "54000…")
	wantAnswer(t, conn, "SET app.s0 = 2; SHOW app.s0", "…2\nSHOW\n")
	wantAnswer(t, conn, "RESET app.s1", "…RESET\n")
	wantAnswer(t, conn, "SET statement_timeout = '1h'; SET juno.as_of = 2", "SET\nSET\n")
	wantAnswer(t, conn, "RESET ALL; SET app.more = 1", "…SET\n")
}

// A setting is accepted if Juno implements it, or if its value makes no difference.
func TestSettingsAreNotIgnored(t *testing.T) {
	url := listen(t, open(t), Options{})
	conn := connect(t, url)
	for want, all := range map[string][]string{
		"SET": {
			"enable_seqscan = off", "work_mem = '64MB'", "deadlock_timeout = '2s'", "jit = off",
			"app.tenant = 7", "extra_float_digits = 3", "synchronous_commit = off",
			"DateStyle = ISO", "DateStyle = 'iso, mdy'", "bytea_output = 'HEX'",
			"standard_conforming_strings = true", "transform_null_equals = 0", "ROLE NONE",
			"ROLE someone", "SESSION AUTHORIZATION DEFAULT", "SESSION AUTHORIZATION someone",
			"transaction_timeout = 0", "lc_monetary = 'C'", "lc_time = 'en_US.UTF-8'",
			"search_path = ''", "search_path = shop, public", "client_min_messages = DEBUG",
			"row_security = off", "default_with_oids = false", "IntervalStyle = ISO_8601",
			"seed TO DEFAULT", "role TO someone", "role = none", "work_mem TO DEFAULT",
		},
		"42704": {"default_transaction_isolaton = serializable", "nothing TO DEFAULT"},
		"42501": {"ROLE nobody", "SESSION AUTHORIZATION nobody"},
		"55P02": {"max_connections = 5", "fsync = off", "juno.head = 1", "is_superuser = on"},
		"22023": {"DateStyle = 'DMY, MDY'", "DateStyle = 'ISO, DYM'", "client_min_messages = x"},
		"0A000": {
			"DateStyle = German", "DateStyle = 'SQL, DMY'", "IntervalStyle = sql_standard",
			"bytea_output = escape", "standard_conforming_strings = off", "array_nulls = off",
			"transform_null_equals = on", "lc_numeric = 'de_DE.UTF-8'", "seed = 0.5",
			"transaction_timeout = '5s'", "session_replication_role = replica",
			"timezone_abbreviations = 'Australia'",
		},
	} {
		for _, text := range all {
			wantAnswer(t, conn, "SET "+text, want+"…")
		}
	}
	wantAnswer(t, conn, "SELECT set_config('role', 'nobody', false)", "42501…")
	wantAnswer(t, conn, "RESET ROLE; RESET DateStyle; RESET lc_time", "RESET\nRESET\nRESET\n")
	_, err := pgx.Connect(t.Context(), url+"?statment_timeout=5")
	if got, want := stateAndHint(err), "42704 Did you mean statement_timeout?"; got != want {
		t.Errorf("at connection: got %q, want %q", got, want)
	}
}

// Every setting of PostgreSQL is known by name. A session may set it to the default unless no
// session of PostgreSQL may change it.
func TestSettingsOfPostgres(t *testing.T) {
	testenv.Long(t)
	conn := connect(t, listen(t, open(t), Options{}))
	// Debian adds extension_destdir. This connection cannot leave its read-only mode.
	rows, _ := connect(t, pgreference.Start(t).URL()).Query(t.Context(), `SELECT name,
		coalesce(boot_val, setting), context IN ('internal', 'postmaster', 'sighup')
		FROM pg_settings WHERE name <> ALL ('{extension_destdir, default_transaction_read_only}')`)
	var name, value string
	var ofServer bool
	_, err := pgx.ForEachRow(rows, []any{&name, &value, &ofServer}, func() error {
		got := simple(t, conn, fmt.Sprintf("SET %s = '%s'", name, value))
		if strings.HasPrefix(got, "42704") || !ofServer && got != "SET\n" {
			t.Errorf("%s = %s: %s", name, value, got)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

// withOwnAccounts is a ledger with a contract that has a table named accounts.
type withOwnAccounts struct{ books }

func (l withOwnAccounts) Schema(ctx context.Context) (juno.Schema, error) {
	schema, err := l.books.Schema(ctx)
	columns := []juno.ColumnInfo{{Name: "key", Kind: juno.Text}}
	schema.Tables = append(slices.Clip(schema.Tables),
		juno.TableInfo{Name: "shop.accounts", Columns: columns},
		juno.TableInfo{Name: "hold.holds", Columns: columns})
	return schema, err
}

func TestSearchPathCannotHideATable(t *testing.T) {
	conn := connect(t, listen(t, withOwnAccounts{open(t)}, Options{}))
	wantAnswer(t, conn, "SET search_path = shop, public", "0A000…")
	wantAnswer(t, conn, `SET search_path = '"$user", "shop"'`, "0A000…")
	wantAnswer(t, conn, "SET search_path = public, shop; SET search_path = hold", "SET\nSET\n")
}

// The order of DateStyle applies wherever a text becomes a date.
func TestDateStyleOrder(t *testing.T) {
	ledger, alice := shop(t)
	conn, warnings := warnedAt(t, listen(t, ledger, Options{Sign: alice})+"?DateStyle=ISO,DMY")
	if got := conn.PgConn().ParameterStatus("DateStyle"); got != "ISO, DMY" {
		t.Errorf("the server reports %q", got)
	}
	const into = "transfers (source, target, amount, currency, memo, date) "
	const insert = "INSERT INTO " + into + "VALUES ('alice', 'bob', 1, 'USD', 'dated', %s)"
	wantAnswer(t, conn, fmt.Sprintf(insert, "'01/03/2020'::date"), "INSERT 0 1\n")
	for value, oid := range map[string]uint32{"$1": pgtype.DateOID, "$1::date": pgtype.TextOID} {
		err := conn.PgConn().ExecParams(t.Context(), fmt.Sprintf(insert, value),
			[][]byte{[]byte("01.03.2020")}, []uint32{oid}, nil, nil).Read().Err
		if err != nil {
			t.Errorf("%s: %v", value, err)
		}
	}
	// COPY takes only ISO dates, so it cannot mistake the order.
	_, err := conn.PgConn().CopyFrom(t.Context(),
		strings.NewReader("alice,bob,1,USD,dated,01/03/2020\n"), "COPY "+into+"FROM STDIN CSV")
	if got := stateAndHint(err); !strings.HasPrefix(got, "22P04") {
		t.Errorf("COPY: got %q", got)
	}
	wantAnswer(t, conn, "SELECT date, count(*) FROM transfers WHERE memo = 'dated' "+
		"AND date = '1/3/2020' GROUP BY 1", "2020-03-01|3\n…")
	wantAnswer(t, conn, "SELECT x::date FROM pg_database, (VALUES ('1/3/2020')) v (x) LIMIT 1",
		"2020-03-01\n…")
	wantAnswer(t, conn, "SET juno.as_of = '13/01/2000 12:00'", "22023…2000-01-13…")
	if got := warnings(); got != "" {
		t.Errorf("warnings: %s", got)
	}
	const date = "SELECT '01/03/20'::date"
	wantAnswer(t, conn, "SET DateStyle = ISO; "+date, "SET\n2020-03-01\n…")
	wantAnswer(t, conn, "BEGIN; SET LOCAL DateStyle = YMD; "+date+"; COMMIT; "+date,
		"…2001-03-20\n…2020-03-01\n…")
	wantAnswer(t, conn, "SET DateStyle = US; SHOW DateStyle; "+date,
		"SET\nISO, MDY\n…2020-01-03\n…")
}
