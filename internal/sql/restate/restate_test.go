package restate

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/embedded"
	"juno/internal/query"
)

func open(t *testing.T) *embedded.Ledger {
	t.Helper()
	path := t.TempDir()
	if _, err := datadir.Create(path, datadir.Options{Clients: []string{"ann"}}); err != nil {
		t.Fatal(err)
	}
	ledger, err := embedded.Open(path, embedded.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { ledger.Close() })
	ann, err := ledger.Client("ann")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := ann.Submit(t.Context(), []string{
		"CreateCurrency USD 2", "CreateAccount ann", "CreateAccount Bob",
		"AdjustAccount ann 99 USD",
		"Rent##CODEtransfer(ann->Bob, 12.5 USD)", "today##CODEtransfer(ann->Bob, 7 USD)",
	}, juno.Single, nil); err != nil {
		t.Fatal(err)
	}
	return ledger
}

// answer returns the names and cells of a result. It is read as nodes of a cluster read it, so
// whatever still reads the clock shows the time of the last entry.
func answer(t *testing.T, ledger *embedded.Ledger, q juno.Query) string {
	t.Helper()
	q.At, q.Shared = ledger.Head().Index, true
	rows, err := ledger.Query(t.Context(), q)
	if err != nil {
		t.Fatalf("%s: %v", q.Text, err)
	}
	defer rows.Close()
	var b strings.Builder
	for _, c := range rows.Columns() {
		b.WriteString(c.Name + "|")
	}
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		for _, v := range row {
			text := v.Plain()
			if v.Kind == juno.Exact && strings.Contains(text, ".") { // only PostgreSQL has a scale
				text = strings.TrimSuffix(strings.TrimRight(text, "0"), ".")
			}
			fmt.Fprintf(&b, " %q", text)
		}
	}
	if err := rows.Err(); err != nil {
		t.Fatalf("%s: %v", q.Text, err)
	}
	return b.String()
}

func asked(with query.Settings, text string, args ...string) juno.Query {
	with.StatementTime, with.TransactionTime = "2200-02-01T00:10:00Z", "2200-01-31T23:30:00Z"
	q := juno.Query{Text: with.Prefix() + text}
	for _, a := range args {
		q.Args = append(q.Args, juno.Arg{Value: juno.TextValue(a)})
	}
	return q
}

var (
	own   = query.Settings{}
	pg    = query.Settings{Dialect: juno.DialectPostgres}
	tokyo = query.Settings{Dialect: juno.DialectPostgres, TimeZone: "Asia/Tokyo"}
)

func declared(names string) query.Settings {
	return query.Settings{Dialect: juno.DialectPostgres, Parameters: names}
}

func TestSameMeaning(t *testing.T) {
	ledger := open(t)
	for oldest, queries := range map[Node][]juno.Query{
		WithoutClock: {
			asked(tokyo, "SELECT current_date, localtimestamp(0), localtime, date 'tomorrow'"),
			asked(tokyo, "SELECT 'now'::timestamptz, age(date '2199-01-01'), now()::date"),
			asked(own, "SELECT count(*) FROM transfers WHERE date < 'yesterday'"),
			asked(own, "SELECT count(*) FROM transfers WHERE date = 'today'"),
			asked(pg, "SELECT DISTINCT(now()), (SELECT current_date) UNION SELECT now(), NULL"),
		},
		WithoutSettings: {
			asked(own, "SELECT now(), current_date, clock_timestamp() AS c, (now()), current_time"),
			asked(own, "SELECT date(), date('now', '+1 day'), strftime('%Y'), unixepoch('NOW')"),
			asked(own, "SELECT date(?)", "now"),
			asked(own, "SELECT amount FROM transfers WHERE memo = 'today' OR memo = ?", "now"),
			asked(own, "SELECT name FROM accounts AS OF now() ORDER BY 1"),
			asked(pg, "SELECT now() + interval '1 month', current_date - 1, 'today'::date"),
			asked(pg, "SELECT date_trunc('month', now()), extract(year FROM now()) / 16"),
			asked(pg, "SELECT memo, memo LIKE 'r%', memo ILIKE 'r%' FROM transfers ORDER BY 1"),
			asked(pg, "SELECT 2.7::int, 7 / 2, 'a' || 1 + 2, substr('hello', -1, 4), true::text"),
			asked(pg, "SELECT sum(log_index) / 2, count(*) > '2' FROM transfers"),
			asked(pg, "SELECT 1 AS n UNION SELECT 2 INTERSECT SELECT 3"),
			asked(pg, "SELECT n, lag(n) OVER (ORDER BY n DESC) FROM generate_series(1, 3) n"),
			asked(pg, "SELECT greatest(1, NULL, 3), now()::text FROM (VALUES (1)) v(x) OFFSET 0"),
			asked(tokyo, "SELECT name FROM accounts WHERE updated_at < now() - interval '1 hour'"),
			asked(declared("int8,numeric"),
				"SELECT count(*) > $1, sum(amount) + $2 FROM transfers", "1", "0.5"),
			asked(declared("_text"),
				"SELECT name FROM accounts WHERE name = ANY ($1)", `{x,"Bob"}`),
			asked(declared("_int8"), "SELECT 2 <> ALL ($1), 3 = ANY ($1)", "{1,2}"),
			asked(declared("_int8"), "SELECT 2 <> ALL ($1), 3 = ANY ($1)", "{}"),
		},
	} {
		for _, q := range queries {
			want := answer(t, ledger, q)
			for node := WithoutClock; node <= oldest; node++ {
				older, err := forNode(q, node)
				if err != nil {
					t.Fatalf("%s: %v", q.Text, err)
				}
				with, start, _ := query.Cut(older.Text)
				if with.HasClock() || node == WithoutSettings && start > 0 {
					t.Errorf("%s keeps its settings", older.Text)
				}
				if got := answer(t, ledger, older); got != want {
					t.Errorf("%s\nas %s\n got %s\nwant %s", q.Text, older.Text, got, want)
				}
			}
		}
	}
}

func TestRefusedWithoutSettings(t *testing.T) {
	for _, q := range []juno.Query{
		asked(tokyo, "SELECT current_date"),
		asked(tokyo, "SELECT committed_at::date FROM transfers"),
		asked(tokyo, "SELECT committed_at || '' FROM transfers"),
		asked(tokyo, "SELECT 1 FROM transfers WHERE committed_at < '2026-03-31 12:00'"),
		asked(tokyo, "SELECT 1 FROM transfers WHERE committed_at < $1", "2026-03-31"),
		asked(tokyo, "SELECT now() - interval '1 day'"),
		asked(query.Settings{TimeZone: "Asia/Tokyo"},
			"SELECT * FROM accounts AS OF DATE ?", "x"),
		asked(query.Settings{Scope: `"bob"`}, "SELECT * FROM accounts"),
		asked(pg, "SELECT now() - committed_at FROM transfers"),
		asked(query.Settings{}, "SELECT CAST(committed_at AS date) FROM transfers"),
		asked(pg, "SELECT format('%s', 1)"),
		asked(pg, "SELECT DISTINCT ON (source) * FROM transfers"),
		asked(pg, "SELECT "+strings.Repeat("right(", 40)+"'a'"+strings.Repeat(", 1)", 40)),
	} {
		older, err := forNode(q, WithoutSettings)
		if e, ok := errors.AsType[*juno.QueryError](err); !ok || e.Hint != upgradeHint {
			t.Errorf("%s: %.200s, %v", q.Text, older.Text, err)
		}
	}
}

// A current node must not be taken for an old one, or a misspelled setting would be sent again.
func TestRefuser(t *testing.T) {
	_, _, err := query.Cut("SET STATEMENT clock = 'x' FOR SELECT 1")
	if got := Refuser(err); err == nil || got != Current {
		t.Errorf("%v: got %d", err, got)
	}
}

func forNode(q juno.Query, node Node) (juno.Query, error) {
	r, err := query.Decode(q)
	if err == nil {
		r, err = ForNode(r, node)
	}
	return r.Encode(), err
}
