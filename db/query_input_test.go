package db

import (
	"strings"
	"testing"
	"time"

	"juno"
	"juno/db/sql"
	"juno/internal/test/reference"
)

// inputCase is a query without its SELECT, and either its rows or, after an exclamation mark, a
// part of its error. Cells are joined by "|", and rows by ";".
type inputCase struct{ text, want string }

// wantAnswers runs each query after a prefix.
func wantAnswers(
	t *testing.T, e *sql.Engine, prefix string, cases []inputCase, args ...juno.Value,
) {
	t.Helper()
	for _, c := range cases {
		q := juno.Query{Text: prefix + "SELECT " + c.text, Args: juno.Args(args...)}
		reference.Check(t.Context(), t, e, q, reference.Small)
		rows, err := reference.ReadAll(e.Query(t.Context(), q))
		var lines []string
		for _, row := range rows {
			var cells []string
			for _, v := range row {
				cells = append(cells, v.Plain())
			}
			lines = append(lines, strings.Join(cells, "|"))
		}
		got := strings.Join(lines, ";")
		part, refused := strings.CutPrefix(c.want, "!")
		if refused != (err != nil) || refused && !strings.Contains(err.Error(), part) ||
			!refused && got != c.want {
			t.Errorf("%s with %v: got %q, %v; want %q", q.Text, args, got, err, c.want)
		}
	}
}

// salesAroundMarch has sales of 11 USD in March, of 1,000 on the day before, and of 100 on the day
// after.
func salesAroundMarch(t *testing.T) *sql.Engine {
	w := newestBookWriter()
	w.text(`Open "till" kind asset floor none`)
	w.text(`Open "sold" kind income`)
	for _, sale := range [][3]string{
		{"2023-02-28", "1000", "approved"},
		{"2023-03-30", "1", "2nd attempt failed"},
		{"2023-03-31", "10", "yes"},
		{"2023-04-01", "100", "0"},
	} {
		w.text(`Post ref %q date %[1]s memo "sale" tag "ok" %[3]q debit "till" %[2]s USD, `+
			`credit "sold" %[2]s USD`, sale[0], sale[1], sale[2])
	}
	l := mustOpen(t, w.options(t.TempDir()))
	mustApply(t, l, w.log.entries...)
	return mustEngine(t, l)
}

const fromSales = " FROM transfers WHERE target = 'sold' AND currency = 'USD'"

func TestATextThatIsNoNumberGivesNoFigure(t *testing.T) {
	const invalid = "!invalid input syntax"
	wantAnswers(t, salesAroundMarch(t), "", []inputCase{
		{"CAST('1,250.50' AS integer)", invalid},
		{"CAST('12abc' AS integer)", invalid},
		{"CAST('' AS integer)", invalid},
		{"CAST(x'31ff' AS integer)", invalid},
		{"CAST('n/a' AS real)", invalid},
		{"CAST('1,5' AS real)", invalid},
		{"CAST('9223372036854775808' AS integer)", "!out of range"},
		{"CAST(json_extract('[1e30]', '$[0]') AS integer)", "!out of range"},
		{"CAST('1e999' AS real)", "!out of range"},
		{"sum(memo::int)" + fromSales, invalid},
		{"sum(CAST(tags->>'ok' AS real))" + fromSales, invalid},
		{"'3 items' & 1", invalid},
		{"sqrt('4 m')", invalid},
		{"sqrt(memo)" + fromSales, invalid},
		{"substr('hello', 'two')", invalid},
		{"substr('hello', 1, memo)" + fromSales, invalid},
		{"char('A')", invalid},
		{"printf('%.2f', '1,250.50')", "!printf cannot print"},
		{"printf('%s %*d', 'a', 3, memo)" + fromSales, "!printf cannot print"},
		{"printf('%d', '1e3')", "!printf cannot print"},

		{"CAST(' 12 ' AS integer), CAST('-12.7' AS integer), CAST('+007' AS integer)", "12|-12|7"},
		{"CAST('1e3' AS integer), CAST('7%2' AS integer), CAST(x'3132' AS integer)", "1000|3|12"},
		{"CAST('-9223372036854775808' AS integer)", "-9223372036854775808"},
		{"CAST('-2.7'::real AS integer), CAST(NULL AS integer) IS NULL", "-2|1"},
		{"CAST(' 1.5e1 ' AS real) = 15, CAST('1%4' AS real) = 0.25, sqrt('4') = 2", "1|1|1"},
		{"substr('hello', '2', '3'), substr('hello', NULL) IS NULL", "ell|1"},
		{"printf('%s: %5.2f%% %02d', 'n/a', '12.5', '7')", "n/a: 12.50% 07"},
		{"sum(CASE WHEN tags->>'ok' GLOB '[0-9]' THEN (tags->>'ok')::int END)" + fromSales, "0"},
	})
}

func TestATextThatIsNoTruthValueIsNoCondition(t *testing.T) {
	const invalid = "!invalid input syntax for type boolean"
	wantAnswers(t, salesAroundMarch(t), "", []inputCase{
		{"amount" + fromSales + " AND date = '2023-02-28' AND tags->>'ok'", invalid},
		{"amount" + fromSales + " AND date = '2023-03-30' AND tags->>'ok'", invalid},
		{"count(*) FILTER (WHERE NOT memo)" + fromSales, invalid},
		{"iif(memo, 1, 2)" + fromSales, invalid},
		{"CAST('paid' || '' AS boolean)", invalid},
		{"amount" + fromSales + " AND date > '2023-03-30' AND tags->>'ok'", "10"},
		{"iif('2' || '', 1, 0), iif('0.0' || '', 1, 0), iif('OFF' || '', 1, 0)", "1|0|0"},
		{"count(*)" + fromSales + " AND tags->>'missing'", "0"},
	})
}

func TestNoColumnComesFromAnArbitraryRow(t *testing.T) {
	const varies, tied = "!is not the same in all rows", "!several rows have the min or max"
	const byTarget = fromSales + " GROUP BY target"
	wantAnswers(t, salesAroundMarch(t), "", []inputCase{
		{"sum(amount) AS amount" + byTarget + " HAVING amount > 5", "!not the alias"},
		{"sum(amount) AS amount, min(date)" + byTarget + " HAVING amount > 5", "!not the alias"},
		{"sum(amount)" + byTarget + " HAVING date > '2023-03-01'", varies},
		{"sum(amount)" + byTarget + " ORDER BY date", varies},
		{"*" + byTarget, varies},
		{"b FROM (VALUES (1, 2)) AS t(a, b) GROUP BY a", "!b is not the same in all rows"},
		{"reference, min(amount), max(amount)" + fromSales, varies},
		{"sum(amount), (SELECT date)" + fromSales, varies},
		{"sum(amount) OVER ()" + byTarget, varies},
		{"DISTINCT target" + fromSales + " ORDER BY date", "!must appear in select list"},
		{"amount, max(memo)" + fromSales, tied},
		{"amount, max(memo)" + byTarget, tied},
		{"amount, max(date) FILTER (WHERE amount < 0)" + fromSales, tied},

		{"sum(amount) AS total" + byTarget + " HAVING total > 5", "1111"},
		{"sum(amount) AS amount" + byTarget + " HAVING sum(amount) > 5 ORDER BY amount", "1111"},
		{"max(amount) AS amount" + byTarget + " HAVING amount > 5", "1000"},
		{"count(*)" + fromSales + " ORDER BY date", "4"},
		{"amount, max(date)" + fromSales, "100|2023-04-01"},
		{"source, max(memo)" + fromSales, "till|sale"},
		{"sum(sum(amount)) OVER (), (SELECT target)" + byTarget, "1111|sold"},
		{"DISTINCT target" + fromSales + " ORDER BY upper(target)", "sold"},
		{"balance FROM accounts WHERE name = 'sold' GROUP BY name, currency", "1111"},
	})
}

func TestTimesWhereADayIsWanted(t *testing.T) {
	e := salesAroundMarch(t)
	const (
		report  = "total FROM income_statement($1, $2) WHERE account = 'sold'"
		between = "sum(amount)" + fromSales + " AND date BETWEEN $1 AND $2"
		printed = "sum(amount)" + fromSales + " AND date(date) BETWEEN $1 AND $2"
		stored  = "total FROM (SELECT $1 || '' AS a, $2 || '' AS b) p, income_statement(a, b) " +
			"WHERE account = 'sold'"
		berlin   = "SET STATEMENT timezone = 'Europe/Berlin' FOR "
		postgres = "SET STATEMENT dialect = 'postgres' FOR "
		noDay    = "!not a day"
	)
	all := func(want string) []inputCase {
		return []inputCase{{report, want}, {between, want}, {stored, want}}
	}
	for _, days := range [][2]string{
		{"2023-03-01", "2023-03-31"},
		{"2023-03-01 00:00", "2023-03-31T00:00:00.000Z"},
		{"2023-03-01T00:00:00+01:00", "2023-03-31T00:00:00+02:00"},
		{"2023-03-01T00:00:00-08:00", "2023-03-31T23:59:59-07:00"},
		{"2023-03-01 +01", "2023-03-31 +02"},
	} {
		from, to := juno.TextValue(days[0]), juno.TextValue(days[1])
		wantAnswers(t, e, "", append(all("11"), inputCase{printed, "11"}), from, to)
		wantAnswers(t, e, berlin, all("11"), from, to)
		wantAnswers(t, e, postgres, all("11"), from, to)
		literals := strings.NewReplacer("$1", "'"+days[0]+"'", "$2", "'"+days[1]+"'")
		for _, prefix := range []string{"", postgres} {
			wantAnswers(t, e, prefix, []inputCase{
				{literals.Replace(report), "11"}, {literals.Replace(between), "11"},
			})
		}
	}

	// These are midnights in Berlin, as Python and JavaScript send them.
	first := juno.Millis(time.Date(2023, 2, 28, 23, 0, 0, 0, time.UTC).UnixMilli())
	last := juno.Millis(time.Date(2023, 3, 30, 22, 0, 0, 0, time.UTC).UnixMilli())
	for _, args := range [][]juno.Value{
		{juno.TimeValue(first), juno.TimeValue(last)},
		{juno.TextValue(first.String()), juno.TextValue(last.String())},
	} {
		wantAnswers(t, e, "", all(noDay), args...)
		wantAnswers(t, e, berlin, all("11"), args...)
		wantAnswers(t, e, postgres, []inputCase{{report, noDay}}, args...)
	}

	const sold = ") WHERE account = 'sold'"
	for _, prefix := range []string{"", postgres} {
		wantAnswers(t, e, prefix, []inputCase{
			{"book_balance FROM balances('2023-03-31 00:01'" + sold, noDay},
			{"book_balance FROM balances(timestamp '2023-03-31 12:00'" + sold, noDay},
			{"book_balance FROM balances('2023-03-31T00:00+02:00'::timestamptz" + sold, noDay},
			{"count(*) FROM accounts AS OF DATE ('2023-03-31 12:00Z'::timestamptz)", noDay},
			{"book_balance FROM balances('2023-03-31 12:00'::date" + sold, "1011"},
			{"book_balance FROM balances(timestamp '2023-03-31 00:00'" + sold, "1011"},
			{"book_balance FROM balances(now()" + sold, "1111"},
			{"book_balance FROM balances('now'" + sold, "1111"},
			{"book_balance FROM balances(current_timestamp + interval '1 hour'" + sold, "1111"},
			{"sum(amount)" + fromSales + " AND date <= '2023-03-31 23:59:59'", "1011"},
			{"sum(amount)" + fromSales + " AND date < timestamptz '2023-03-31 12:00Z'", "1011"},
		})
	}
}
