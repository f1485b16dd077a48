package postgres

import (
	"fmt"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgtype"
)

// warned returns a connection to a shop, and what takes the warnings that it has got.
func warned(t *testing.T) (*pgx.Conn, func() string) {
	ledger, alice := shop(t)
	return warnedAt(t, listen(t, ledger, Options{Sign: alice}))
}

func warnedAt(t *testing.T, url string) (*pgx.Conn, func() string) {
	config, err := pgx.ParseConfig(url)
	if err != nil {
		t.Fatal(err)
	}
	var all strings.Builder
	config.OnNotice = func(_ *pgconn.PgConn, n *pgconn.Notice) {
		if n.Severity == "WARNING" {
			all.WriteString(n.Message + "\n")
		}
	}
	conn, err := pgx.ConnectConfig(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.PgConn().Conn().Close() })
	return conn, func() string {
		defer all.Reset()
		return all.String()
	}
}

func TestRepeatedPostingsWarn(t *testing.T) {
	conn, warnings := warned(t)
	const debit, credit = "('alice', 'D', 1, 'USD', 'e')", "('bob', 'C', 1, 'USD', 'e')"
	const pair, warning = debit + ", " + credit, `the postings of reference "e" repeat…`
	for statements, want := range map[string]string{
		pair + "; POST " + pair:                                 warning,
		pair + "; POST " + credit + ", " + debit:                warning,
		pair + "; POST " + debit + "; POST " + credit:           warning,
		pair + ", " + pair:                                      "",
		pair + "; POST " + strings.ReplaceAll(pair, "1", "1.0"): warning,
		pair + "; POST " + strings.ReplaceAll(pair, "bob", "alice") +
			"; POST " + pair: "",
	} {
		wantAnswer(t, conn, "BEGIN; POST "+statements+"; BALANCE; ROLLBACK",
			"…\n85.5\nSELECT 1\nROLLBACK\n")
		if got := warnings(); !fits(got, want) {
			t.Errorf("%s: got %q, want %q", statements, got, want)
		}
	}
}

func TestNumberEndsWithAFailedWrite(t *testing.T) {
	conn, warnings := warned(t)
	insert := shorthands.Replace("PAY <$1>")
	for name, write := range map[string]func() error{
		"Parse": func() error {
			_, err := conn.Prepare(t.Context(), "", insert+" RETURNING nothing")
			return err
		},
		"Bind": func() error {
			return conn.PgConn().ExecParams(t.Context(), insert, nil, nil, nil, nil).Read().Err
		},
		"COPY": func() error {
			_, err := conn.PgConn().CopyFrom(t.Context(), strings.NewReader("x\n"),
				"COPY transfers (source, target, amount, currency) FROM STDIN")
			return err
		},
		"encoding": func() error { return conn.PgConn().Exec(t.Context(), insert+"\xff").Close() },
	} {
		simple(t, conn, "SET juno.request = 900")
		err := write()
		if got := warnings(); err == nil || !fits(got, "juno.request = 900 has ended…") {
			t.Errorf("%s: %v, warnings %q", name, err, got)
		}
		wantAnswer(t, conn, "PAY <1> RETURNING replayed", "f\nINSERT 0 1\n")
	}
	// A driver prepares a statement before it sends it.
	simple(t, conn, "SET juno.request = 900")
	if _, err := conn.Exec(t.Context(), insert, "1"); err != nil {
		t.Fatal(err)
	}
	wantAnswer(t, conn, "SET juno.request = 900; PAY <1> RETURNING replayed", "SET\nt\n…")
}

func TestDateWithTwoReadingsIsNotWritten(t *testing.T) {
	conn, warnings := warned(t)
	const insert = "INSERT INTO transfers (source, target, amount, currency, date) " +
		"VALUES ('alice', 'bob', 1, 'USD', $1)"
	for date, want := range map[string]string{
		"01.03.2020": "read month first, as 2020-01-03", "01/31/2020": "", "2020-03-01": "",
	} {
		for _, prefix := range []string{"", "SET STATEMENT warnings = 'accept' FOR "} {
			err := conn.PgConn().ExecParams(t.Context(), prefix+insert, [][]byte{[]byte(date)},
				[]uint32{pgtype.DateOID}, nil, nil).Read().Err
			refused := err != nil && strings.Contains(err.Error(), "SQLSTATE 22000")
			if refused != (want != "" && prefix == "") || err != nil && !refused {
				t.Errorf("%s%s: %v", prefix, date, err)
			}
			if got := warnings(); !strings.Contains(got, want) || want == "" && got != "" {
				t.Errorf("%s: warnings %q, want %q", date, got, want)
			}
		}
	}
	wantAnswer(t, conn,
		"SELECT count(*) FROM transfers WHERE date BETWEEN '2020-01-01' AND '2020-12-31'",
		"5\n…")
}

func TestWarningStopsAWholeTransaction(t *testing.T) {
	conn, _ := warned(t)
	const (
		pay = "INSERT INTO transfers (source, target, amount, currency, memo) " +
			"SELECT 'alice', 'bob', 1, 'USD', 'doubt' FROM currencies WHERE name = 'USD'"
		doubtful = pay + " OR name = NULL"
		accepted = "SET STATEMENT warnings = 'accept' FOR " + doubtful
	)
	for _, step := range []struct{ text, want, payments string }{
		{doubtful, "22000…", "0"},
		{pay + "; " + doubtful, "…22000…", "0"},
		{"BEGIN; " + accepted + "; " + doubtful, "…22000…", "0"},
		{"/* payout */ " + accepted, "INSERT 0 1\n", "1"},
		{"BEGIN; " + accepted + "; " + pay, "BEGIN\nINSERT 0 1\nINSERT 0 1\n", "3"},
	} {
		wantAnswer(t, conn, step.text, step.want)
		simple(t, conn, "COMMIT")
		wantAnswer(t, conn, "SELECT count(*) FROM transfers WHERE memo = 'doubt'",
			step.payments+"\n…")
	}
}

func TestUnlockedRowsAreWritten(t *testing.T) {
	conn, warnings := warned(t)
	wantAnswer(t, conn, "INSERT INTO transfers (source, target, amount, currency) "+
		"SELECT 'alice', 'bob', 1, 'USD' FROM log LIMIT 1 FOR UPDATE", "INSERT 0 1\n")
	if got := warnings(); !fits(got, "not every row of this query can be locked…") {
		t.Errorf("warnings %q", got)
	}
}

func TestSkippingOtherContentWarns(t *testing.T) {
	conn, warnings := warned(t)
	for i, form := range []string{
		"[%s, %s]", "[%s]; [%s]", "BEGIN; [%s]; [%s]; COMMIT", "[%s]|[%s]", "[%s]|BEGIN; [%s]; END",
		"[%s]|[%[1]s, %[1]s, %s]",
	} {
		for amount, want := range map[int]string{1: "", 2: "row … was skipped, and is not paid…"} {
			row := func(n int) string {
				return fmt.Sprintf("('alice', 'bob', %d, 'USD', '%d-%d')", n, i, amount)
			}
			texts := strings.NewReplacer("]", " ON CONFLICT DO NOTHING", "[",
				"INSERT INTO transfers (source, target, amount, currency, reference) VALUES ").
				Replace(fmt.Sprintf(form, row(1), row(amount)))
			for text := range strings.SplitSeq(texts, "|") {
				wantAnswer(t, conn, text, "…INSERT 0 …")
			}
			if got := warnings(); !fits(got, want) {
				t.Errorf("%s: got %q, want %q", texts, got, want)
			}
		}
	}
}

func TestSkippingAnotherClientsIDWarns(t *testing.T) {
	ledger := open(t, "zeta")
	zeta, err := ledger.Client("zeta")
	if err != nil {
		t.Fatal(err)
	}
	conn, warnings := warnedAt(t, listen(t, ledger, Options{Sign: zeta}))
	wantAnswer(t, conn, `CALL Open "c"`, "…")
	ledger.send(t, "AdjustAccount c 100 USD")
	for i, form := range []string{
		"[%s]", "[%s, %[1]s]", "BEGIN; [%s]; COMMIT", "BEGIN; [%s]; [%[1]s]; COMMIT",
	} {
		insert := func(id string) string {
			return strings.NewReplacer("]", " ON CONFLICT DO NOTHING", "[",
				"INSERT INTO transfers (source, target, amount, currency, payment_id) VALUES ").
				Replace(fmt.Sprintf(form, "('c', 'bob', 1, 'USD', '"+id+"')"))
		}
		own, other := fmt.Sprint("own-", i), fmt.Sprint("other-", i)
		ledger.send(t, fmt.Sprintf(`Post id %q debit "alice" 2 USD, credit "bob" 2 USD`, other))
		for _, c := range [][2]string{
			{own, ""},
			{own, ""},
			{other, `row 1 was skipped, and is not paid: its id "` + other + `" is in use…`},
		} {
			wantAnswer(t, conn, insert(c[0]), "…INSERT 0 …")
			if got := warnings(); !fits(got, c[1]) {
				t.Errorf("%s: got %q, want %q", insert(c[0]), got, c[1])
			}
		}
	}
}

func TestInsertedTags(t *testing.T) {
	conn, _ := warned(t)
	const (
		pay = "INSERT INTO transfers (source, target, amount, currency, tags) " +
			"VALUES ('alice', 'bob', 1, 'USD', '%s')"
		post = "INSERT INTO postings (account, side, amount, currency, tags) " +
			`VALUES ('alice', 'D', 1, 'USD', %s), ('bob', 'C', 1, 'USD', '{"order": "2"}')`
	)
	long := func(n int) string { return `{"a": "` + strings.Repeat("x", n) + `"}` }
	for _, c := range [][3]string{
		{pay, `{"order": "1\" force"}`, "INSERT 0 1\n"},
		{pay, `["order"]`, "…tags…"},
		{pay, long(2000), "…at most 1024…"},
		{pay, long(70_000), "…do not fit…"},
		{post, "NULL", "INSERT 0 2\n"},
		{post, `'{"order": "3"}'`, "…the same tags…"},
		{post, "'" + long(2000) + "'", "…at most 1024…"},
	} {
		tag, err := conn.Exec(t.Context(), fmt.Sprintf(c[0], c[1]))
		got := tag.String() + "\n"
		if err != nil {
			got = err.Error()
		}
		if !fits(got, c[2]) {
			t.Errorf("%.40s: got %.200q, want %q", c[1], got, c[2])
		}
	}
	wantAnswer(t, conn, "SELECT value FROM journal_tags ORDER BY 1", "1\" force\n2\nSELECT 2\n")
}
