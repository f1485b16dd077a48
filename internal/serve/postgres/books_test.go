package postgres

import (
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"juno/internal/serve/postgres/catalog"
)

func connectToBooks(t *testing.T) *pgx.Conn {
	b := open(t)
	b.send(t, `Open "assets:bank" kind asset floor none`, `Open "sales" kind income`,
		`Post ref "a" date 2024-01-31 tag "k" "v" debit "assets:bank" 8 USD, credit "sales" 8 USD`,
		`Post ref "b" date 2024-01-15 debit "assets:bank" 2 USD, credit "sales" 2 USD`)
	return connect(t, listen(t, b, Options{}))
}

func TestReportsByDate(t *testing.T) {
	conn := connectToBooks(t)
	first := simple(t, conn, "SELECT log_index FROM journal WHERE reference = 'a'")
	first = first[:len(first)-len("\nSELECT 1\n")]
	const sales = " WHERE account = 'sales'"
	for _, c := range []struct{ text, want string }{
		{"SELECT net_debit FROM balances('2024-1-20')" + sales, "-2\nSELECT 1\n"},
		{"SELECT net_debit FROM balances('today')" + sales, "-10\nSELECT 1\n"},
		{"SELECT net_debit FROM balances(current_date - 1)" + sales, "-10\nSELECT 1\n"},
		{
			"SELECT b.net_debit FROM balances(DATE '2024-12-31') AS OF " + first + " b" + sales,
			"-8\nSELECT 1\n",
		},
		{
			"SELECT b.total FROM balance_sheet('2024-12-31') b AS OF " + first +
				" WHERE section = 'retained earnings'", "8\nSELECT 1\n",
		},
		{"SELECT total FROM income_statement('2024-01-16', '2024-01-31')" + sales, "8\nSELECT 1\n"},
		{
			"SELECT date, date + 1, book_balance FROM account_statement('assets') " +
				"WHERE line = 'posting'",
			"2024-01-15|2024-01-16|2\n2024-01-31|2024-02-01|10\nSELECT 2\n",
		},
		{
			"SELECT extract(day FROM date), tags->>'k' FROM journal " +
				"WHERE date BETWEEN '2024-01-16' AND '2024-01-31'::date",
			"31|v\nSELECT 1\n",
		},
		{
			"SELECT to_char(date_trunc('month', date), 'YYYY-MM'), count(*) FROM postings " +
				"WHERE date < now() - interval '2 days' GROUP BY 1",
			"2024-01|4\nSELECT 1\n",
		},
		{"SELECT key, value FROM journal_tags", "k|v\nSELECT 1\n"},
		{
			"SELECT * FROM balances('2024-02-30')",
			"22008 date/time field value out of range: \"2024-02-30\"\n",
		},
		{
			"SELECT data_type FROM information_schema.columns " +
				"WHERE table_name = 'journal' AND column_name = 'date'",
			"date\nSELECT 1\n",
		},
	} {
		if got := simple(t, conn, c.text); got != c.want {
			t.Errorf("%s\n got %q\nwant %q", c.text, got, c.want)
		}
	}
}

func TestDateParameters(t *testing.T) {
	conn, day := connectToBooks(t), time.Date(2024, 1, 15, 0, 0, 0, 0, time.UTC)
	for _, text := range []string{
		"SELECT date FROM journal WHERE date <= $1",
		"SELECT date FROM transfers WHERE date = $1::date",
		"SELECT date FROM account_statement('sales', $1, $1) WHERE line = 'posting'",
		"SELECT date FROM journal, balances($1) WHERE reference = 'b' AND net_debit = 2",
	} {
		d, err := conn.Prepare(t.Context(), "", text)
		if err != nil || d.ParamOIDs[0] != catalog.Date || d.Fields[0].DataTypeOID != catalog.Date {
			t.Fatalf("%s: %+v, %v; want dates", text, d, err)
		}
		for _, arg := range []any{day, "2024-01-15", "2024-01-15 +01"} {
			rows, _ := conn.Query(t.Context(), text, arg)
			got, err := pgx.CollectExactlyOneRow(rows, pgx.RowTo[time.Time])
			if err != nil || !got.Equal(day) {
				t.Errorf("%s with %v: %v, %v", text, arg, got, err)
			}
		}
		if _, err := conn.Exec(t.Context(), text, "2024-02-30"); stateOf(err) != "22008" {
			t.Errorf("%s with February 30: %v", text, err)
		}
	}
}
