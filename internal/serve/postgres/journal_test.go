package postgres

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

func connectAsAlice(t *testing.T) *pgx.Conn {
	t.Helper()
	ledger := open(t)
	alice, err := ledger.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	return connect(t, listen(t, ledger, Options{Sign: alice}))
}

const onePayment = ` debit "alice" 1 USD, credit "bob" 1 USD`

// The ledger gets a journal command as it was written, by both protocols.
func TestCallJournalCommand(t *testing.T) {
	conn := connectAsAlice(t)
	const newest = "SELECT body FROM commands ORDER BY log_index DESC LIMIT 1"
	for _, command := range []string{
		`Post memo "it's; -- $1 ?1 :a /* $$ \"; \\"` + onePayment,
		`Post memo "x##CODEtransfer(alice->bob, 9 USD)"` + onePayment,
		"Group { Post" + onePayment + ";\n Post memo \"}\"" + onePayment + "; }",
		"Post run (do ; it's $1\n (transfer! \"alice\" \"bob\" \"USD\" 1))",
	} {
		text := "CALL " + command + " /* it's */ -- ;'\n;"
		got := simple(t, conn, text+"COMMIT;"+newest) // a transaction pins a program in a group
		if want := "CALL\nCOMMIT\n…" + command + "…"; !fits(got, want) {
			t.Errorf("simple: got %q, want %q", got, want)
		}
		if _, err := conn.PgConn().ExecParams(t.Context(), text, nil, nil, nil, nil).
			Close(); err != nil {
			t.Errorf("extended: %s: %v", command, err)
		}
		if got := simple(t, conn, newest); !strings.HasPrefix(got, command+"\n") {
			t.Errorf("extended: got %q, want %q", got, command)
		}
		got = simple(t, conn, "EXPLAIN CALL "+command+" /* x */ AS alice; SELECT 7")
		if !strings.Contains(got, "applied") || !strings.Contains(got, "\n7\n") {
			t.Errorf("EXPLAIN CALL %s: %s", command, got)
		}
	}
	_, err := conn.PgConn().Exec(t.Context(), `SELECT 1; CALL Post debit alice`).ReadAll()
	if e := new(pgconn.PgError); !errors.As(err, &e) || e.Code != "42601" || e.Position != 27 {
		t.Errorf("got %#v, want 42601 at 27", err)
	}
}

func TestJournalRefusalStates(t *testing.T) {
	conn := connectAsAlice(t)
	for _, c := range []struct{ command, want string }{
		{`Post ref "r"` + onePayment, "CALL"},
		{`Post ref "r"` + onePayment, "CALL"},
		{`Post ref "r" memo "other"` + onePayment, "23505"},
		{`Post debit "alice" 1 USD`, "23514"},
		{`Group expect unchanged since 1 { Open "x" }`, "40001"},
		{`Open "x\u{200b}"`, "42602"},
		{`Open "small" ceiling 0.5 USD`, "CALL"},
		{`Post debit "alice" 1 USD, credit "small" 1 USD`, "23514"},
		{`SetAccount "small" status frozen`, "CALL"},
		{`Post debit "alice" 0.1 USD, credit "small" 0.1 USD`, "55000"},
		{`CloseBooks 2000-01-01`, "CALL"},
		{`Post date 2000-01-01` + onePayment, "23514"},
	} {
		if got := simple(t, conn, "CALL "+c.command); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: got %q, want %s", c.command, got, c.want)
		}
	}
}

func TestInsertWithReference(t *testing.T) {
	conn := connectAsAlice(t)
	const insert = "INSERT INTO transfers (source, target, amount, currency, reference, date) " +
		"VALUES ('alice', 'bob', 1, 'USD', $1, $2::date) RETURNING log_index, replayed, date"
	var first int64
	for _, again := range []bool{false, true} {
		var index int64
		var replayed bool
		var date time.Time
		day := time.Date(2026, 1, 31, 0, 0, 0, 0, time.UTC)
		err := conn.QueryRow(t.Context(), insert, "r", day).Scan(&index, &replayed, &date)
		if !again {
			first = index
		}
		if err != nil || index != first || replayed != again || !date.Equal(day) {
			t.Errorf("got entry %d, replayed %v, %s, %v", index, replayed, date, err)
		}
	}
}

func TestReturningHasTheTypesOfSelect(t *testing.T) {
	conn := connectAsAlice(t)
	typesOf := func(text string) (all []string) {
		described, err := conn.Prepare(t.Context(), "", text)
		if err != nil {
			t.Fatalf("%s: %v", text, err)
		}
		for _, f := range described.Fields {
			all = append(all, fmt.Sprint(f.Name, " ", f.DataTypeOID))
		}
		return all
	}
	for _, c := range []struct{ table, given, generated string }{
		{
			"transfers",
			"source, target, amount, currency, memo, reference, date, payment_id, tags",
			", log_index, committed_at, op, transfer_id, actor",
		},
		{"postings", "account, side, amount, currency, tags", ", date, memo, reference, op"},
		{"accounts", "name, kind, floor, ceiling, currency, tags, currencies", ""},
	} {
		query := "SELECT " + c.given + " FROM " + c.table
		got := typesOf("INSERT INTO " + c.table + " (" + c.given + ") " + query + " RETURNING " +
			c.given + c.generated)
		want := typesOf("SELECT " + c.given + c.generated + " FROM " + c.table)
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", c.table, got, want)
		}
	}
}

func TestCopyReadsOrRefusesEveryFile(t *testing.T) {
	conn := connectAsAlice(t)
	const row = "alice,bob,1,USD"
	for _, c := range []struct{ options, data, want string }{
		{"csv header", "a,b,c,d\r" + row + "\r" + row + "\r", "COPY 2"},
		{"csv", "\ufeff" + row + "\r\n", "COPY 1"},
		{"csv header", "\xff\xfea\x00\n\x00", "UTF-16"},
		{"csv header", "a,\"b\n" + row + "\n", "a quote is not closed"},
	} {
		tag, err := conn.PgConn().CopyFrom(t.Context(), strings.NewReader(c.data),
			"COPY transfers (source, target, amount, currency) FROM STDIN "+c.options)
		if tag.String() != c.want && (err == nil || !strings.Contains(err.Error(), c.want)) {
			t.Errorf("%q: got %v, %v, want %s", c.data, tag, err, c.want)
		}
	}
}
