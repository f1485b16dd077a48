package sql

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"juno"
	"juno/internal/query"
	"juno/internal/test/reference"
	"juno/internal/test/testenv"
)

var columnLedgers = flag.Int("column-ledgers", 8, "random ledgers of TestColumnsAgreeWithRows")

// columnGrammar has the alternatives of each <symbol>, separated by " ¦ " or a line break.
var columnGrammar = map[string]string{
	"query": `<groups> ¦ <groups> ¦ <groups> ¦ <totals> ¦ <top> ¦ <top> ¦ <filter> ¦ <distinct>
		<nested> ¦ <nested> ¦ <sets> ¦ <wrapped> ¦ <windows> ¦ <windows> ¦ <aroundWindows>`,
	"windows": `<windowed> <order> ¦ <windowed>
		SELECT log_index, op, <over> OVER (<window>) FROM (<inner>) t <rowOrder>
		SELECT DISTINCT <key>, <number> - lag(<number>) OVER (<window>) FROM <from>`,
	"windowed": `SELECT <key> k, <over> OVER w a, <over> OVER (w <frame>) b FROM <from> <named>`,
	"named":    `WINDOW w AS (<window>)`,
	"aroundWindows": `SELECT * FROM (<windowed>) w WHERE a IS NOT NULL <order>
		SELECT k, max(a) a, count(b) FROM (<windowed>) w GROUP BY k <order>
		WITH v AS (<windowed> <order>) SELECT k, a FROM v WHERE k IS NOT NULL <order>`,
	"over": `row_number() ¦ rank() ¦ dense_rank() ¦ lag(<sort>) ¦ lead(<sort>, <small>) ¦ <sum>
		lag(amount, $2, 0) ¦ first_value(<sort>) ¦ last_value(<sort>) ¦ count(*) ¦ avg(<number>)
		min(<sort>) ¦ max(<sort>) ¦ count(<key>) FILTER (WHERE <cond>) ¦ bool_or(<cond>)`,
	"window": `PARTITION BY <key>, currency <windowOrder> ¦ PARTITION BY currency <windowOrder>
		PARTITION BY <name> <windowOrder> ¦ <windowOrder>`,
	"windowOrder": `¦ ORDER BY <sort> <dir> ¦ ORDER BY <sort> <dir>, <sort> <dir>
		ORDER BY date <dir>, log_index, op ¦ ORDER BY log_index <dir>`,
	"frame": `¦ ¦ ROWS UNBOUNDED PRECEDING ¦ RANGE BETWEEN UNBOUNDED PRECEDING AND CURRENT ROW
		ROWS BETWEEN UNBOUNDED PRECEDING AND UNBOUNDED FOLLOWING ¦ ROWS 2 PRECEDING`,
	"from":  `<table><asof><where>`,
	"asof":  `¦ ¦ ¦ ¦ ¦ ¦ ¦ ¦ ¦ AS OF <index> ¦ AS OF TIMESTAMP '2026-04-02 10:00:00'`,
	"where": `¦ ¦ WHERE <cond> ¦ WHERE <cond> ¦ WHERE <cond> AND <cond>`,
	"groups": `SELECT <key> AS k, <agg> AS a, <agg> FROM <from> GROUP BY 1 <having> <order>
		SELECT <key> AS k, <agg> AS a, <key> FROM <from> GROUP BY 1, 3 <having> <order>
		SELECT <key> AS k, <agg> AS a, currency, <key> FROM <from> GROUP BY 3, 1, 4 <order>
		SELECT <agg> AS a, upper(<name>) AS k FROM <from> GROUP BY <name>, currency <order>
		SELECT <key> AS k, sum(sum(amount)) OVER (ORDER BY count(*)) a FROM <from> GROUP BY 1`,
	"sets": `SELECT <key> AS k, <agg> AS a, currency FROM <from> GROUP BY ROLLUP (3, 1) <order>
		SELECT <name> k, <agg> a, grouping(<name>, op) FROM <from> GROUP BY CUBE (1, op) <order>
		SELECT <key> k, <sum> a FROM <from> GROUP BY GROUPING SETS ((), (1), (date)) <having>`,
	"inner": `SELECT * FROM <from> ¦ SELECT * FROM (SELECT * FROM <from>) i <where>`,
	"wrapped": `SELECT <key> AS k, <agg> AS a FROM (<inner>) t <where> GROUP BY 1 <having> <order>
		WITH t AS (<inner>) SELECT <key> AS k, <agg> AS a FROM t <where> GROUP BY 1 <order>
		SELECT k, sum(n) a FROM (SELECT <key> k, <number> n FROM <from>) t GROUP BY k <order>
		WITH t AS (SELECT <key> k, <number> n FROM <from>) <twice>
		SELECT <shown> FROM (<inner>) t <where> ORDER BY <sort> <dir> <limit>
		SELECT <shown> FROM (<inner>) t WHERE <cond> <rowOrder>
		SELECT DISTINCT <key> FROM (<inner>) t <where>`,
	"twice":  `SELECT max(k) FROM t UNION ALL SELECT min(k) FROM t WHERE n > 1`,
	"totals": `SELECT <agg>, <agg>, <agg> FROM <from> <having> ¦ SELECT <agg> FROM <from>`,
	"having": `¦ ¦ ¦ HAVING count(*) > <small> ¦ HAVING sum(amount) > <amount>
		HAVING count(DISTINCT currency) = 1`,
	"order": `¦ ¦ ORDER BY k <dir> ¦ ORDER BY a <dir> <limit> ¦ ORDER BY a <dir>, k <dir> ¦ <limit>
		ORDER BY count(*) <dir>`,
	"dir":   `¦ DESC ¦ DESC ¦ NULLS LAST ¦ DESC NULLS FIRST`,
	"limit": `LIMIT <small> ¦ LIMIT 10 ¦ LIMIT $2 ¦ LIMIT 3 OFFSET <small>`,
	"top": `SELECT <shown> FROM <from> ORDER BY <sort> <dir> <limit>
		SELECT <shown> FROM <from> ORDER BY <sort> <dir>, <sort> <dir> <limit>
		SELECT <shown> FROM <from> ORDER BY amount <dir>, log_index <dir> <limit>`,
	"shown":  `* ¦ log_index, op, amount ¦ op, <key> ¦ transfer_id, memo`,
	"sort":   `amount ¦ committed_at ¦ date ¦ <key> ¦ <number>`,
	"filter": `SELECT <shown> FROM <table> WHERE <cond> AND <cond> <rowOrder>`,
	"rowOrder": `¦ ¦ ORDER BY <sort> <dir> ¦ ORDER BY log_index <dir>
		ORDER BY log_index <dir> <limit>`,
	"distinct": `SELECT DISTINCT <key> FROM <from>
		SELECT DISTINCT <key>, <key> FROM <from> <limit>
		SELECT DISTINCT <key>, <key> FROM <from> ORDER BY 1 <dir>
		SELECT DISTINCT <key> FROM <from> ORDER BY 1 <dir>`,
	"byName": `SELECT <name> AS k, <sum> AS a FROM <from> GROUP BY 1`,
	"nested": `SELECT count(*), sum(a), max(k) FROM (<byName>) g ¦ SELECT sum(a) FROM (<byName>) g
		SELECT * FROM (<byName>) g WHERE k IN ('hot', 'customer:0003') OR a > 20
		SELECT * FROM (<byName>) g WHERE k IN ('hot', 'customer:0003')
		WITH g AS (<byName>) SELECT * FROM g JOIN (<byName>) h ON g.k = h.k
		WITH g AS (<byName>) SELECT k, a, (SELECT max(a) FROM g) FROM g ORDER BY a <dir>
		SELECT client, g.* FROM commands c JOIN (<byName>) g ON c.log_index = length(g.k)
		SELECT (SELECT <agg> FROM <from>), (SELECT <sum> FROM <from>) + (SELECT <sum> FROM <from>)
		SELECT count(*), sum(amount) FROM (SELECT * FROM <from> ORDER BY amount DESC <limit>) t
		SELECT * FROM (SELECT DISTINCT <key> FROM <from>) d ¦ <byName> UNION ALL <byName>
		SELECT <name>, (SELECT count(*) FROM <table> u WHERE u.<name> = t.<name>) FROM <table> t
		SELECT count(*) FROM <table> WHERE amount > (SELECT avg(amount) FROM <from>)`,
	"agg": `count(*) ¦ <sum> ¦ <sum> ¦ avg(<number>) ¦ min(<sort>) ¦ max(<sort>) ¦ count(<key>)
		count(DISTINCT <key>) ¦ count(*) FILTER (WHERE <cond>) ¦ total(amount) ¦ bool_or(<cond>)
		max(amount) FILTER (WHERE <cond>) ¦ every(<cond>) ¦ round(avg(amount), 2)
		percentile_disc(0.3) WITHIN GROUP (ORDER BY <sort> <dir>)`,
	"sum": `sum(amount) ¦ sum(amount) ¦ sum(<number>) ¦ sum(amount) FILTER (WHERE <cond>)`,
	"number": `amount ¦ -amount ¦ op ¦ amount * 1.10 ¦ round(amount, 1) ¦ amount / 3 ¦ length(memo)
		CASE WHEN <cond> THEN amount ELSE -amount END ¦ CASE WHEN <cond> THEN 1 ELSE 0 END
		CASE <class> WHEN 'D' THEN amount WHEN 'adjust' THEN 0.50 END ¦ log_index + entry
		CASE WHEN op > 0 THEN 6 / op ELSE 1.0 END ¦ 10 / (amount - 7)
		amount * CASE WHEN <cond> THEN 1 WHEN op = 1 THEN 0 ELSE -1 END ¦ -1 * amount ¦ amount * 1.0
		CASE <class> WHEN 'D' THEN -1 WHEN 'adjust' THEN 1 END * amount`,
	"key": `<name> ¦ <name> ¦ <class> ¦ currency ¦ actor ¦ date ¦ memo ¦ reference ¦ amount ¦ op
		<period> ¦ <period> ¦ substr(<name>, 1, 3) ¦ upper(<name>) || <class> ¦ committed_at
		coalesce(reference, actor, '-') ¦ (amount > <amount>) ¦ floor(amount / 5) ¦ log_index / 16
		CASE WHEN amount < 5 THEN 'small' WHEN <cond> THEN memo END ¦ nullif(actor, 'bob')
		CASE WHEN op = 0 THEN 1.0 ELSE 1.00 END ¦ printf('%s', amount) ¦ substr(memo, 2, 3)`,
	"period": `date_trunc('<unit>', <time>) ¦ extract(<unit> FROM <time>) ¦ date(committed_at)
		date_part('<unit>', <time>) ¦ strftime('%Y-%m', <time>) ¦ strftime('%d %H', committed_at)
		to_char(<time>, 'YYYY-MM-DD') ¦ to_char(committed_at, 'DD HH24')
		CAST(committed_at AS date)
		substr(CAST(<time> AS text), 1, 7) ¦ substr(committed_at, 1, <small>)`,
	"unit": `year ¦ month ¦ week ¦ day ¦ day ¦ hour ¦ minute`,
	"time": `committed_at ¦ committed_at ¦ date ¦ CAST(committed_at AS timestamp)`,
	"cond": `amount <op> <amount> ¦ <amount> <op> amount ¦ amount BETWEEN 2 AND <amount>
		<name> <op> <account> ¦ <name> IN (<account>, <account>) ¦ <class> IN ('D', 'adjust')
		currency = 'USD' ¦ log_index <op> <index> ¦ op <op> 1 ¦ date <op> <date>
		committed_at <op> <date> ¦ date BETWEEN '2026-03-01' AND <date> ¦ reference IS NULL
		memo <like> <pattern> ¦ <name> <like> '%01%' ¦ (<cond> OR <cond>) ¦ NOT (<cond>)
		(<cond> AND <cond>) ¦ actor IS DISTINCT FROM 'bob' ¦ reference NOT IN ('r1', <null>)
		actor IN (reference, 'bob') ¦ <number> > 3 ¦ extract(day FROM committed_at) < 12
		amount IN (1, 2.0, <amount>) ¦ committed_at < now() + interval '90 days'`,
	"op":      `= ¦ <> ¦ < ¦ <= ¦ > ¦ > ¦ >=`,
	"like":    `LIKE ¦ LIKE ¦ ILIKE ¦ NOT LIKE`,
	"pattern": `'%12%' ¦ 'rent%' ¦ '%ENT _2' ¦ '%kk%' ¦ '%é' ¦ 'no 1\' ¦ '%'`,
	"amount":  `0 ¦ 5 ¦ 7.50 ¦ 11 ¦ 0.333 ¦ $1 ¦ 9223372036854775807 ¦ -1 ¦ 1e25 ¦ <null>`,
	"account": `'hot' ¦ 'hot' ¦ 'customer:0003' ¦ 'nobody' ¦ '' ¦ $3`,
	"date":    `'2026-03-29' ¦ '2026-04-03' ¦ TIMESTAMP '2026-04-01 12:30:00' ¦ DATE '2026-04-10'`,
	"index":   `30 ¦ 55 ¦ 70 ¦ $2 + 40`,
	"small":   `0 ¦ 1 ¦ 2 ¦ 7 ¦ 10 ¦ 13`,
	"null":    `NULL ¦ '3'`,
}

var (
	grammarSymbol = regexp.MustCompile(`<[a-zA-Z]+>`)
	grammarBreak  = regexp.MustCompile(`¦|\n`)
)

func randomColumnQuery(rng *rand.Rand) juno.Query {
	own := pick(rng, []string{"transfers", pick(rng, "source", "target"), "kind"},
		[]string{"postings", "account", "side"})
	var expand func(symbol string) string
	expand = func(symbol string) string {
		if i := strings.Index("<table><name> <class>", symbol); i >= 0 {
			return own[i/len("<table>")]
		}
		name := strings.Trim(symbol, "<>")
		text := strings.TrimSpace(pick(rng, grammarBreak.Split(columnGrammar[name], -1)...))
		if name == "asof" || name == "where" {
			text = " " + text
		}
		return grammarSymbol.ReplaceAllStringFunc(text, expand)
	}
	q := juno.Query{Text: expand("<query>"), Whole: rng.IntN(8) == 0}
	for i, v := range []juno.Value{
		{Kind: juno.Exact, Text: "4.25"}, {Kind: juno.Integer, Integer: 5}, juno.TextValue("hot"),
	} {
		if name := fmt.Sprint("$", i+1); strings.Contains(q.Text, name) {
			q.Args = append(q.Args, juno.Arg{Value: v})
			q.Text = strings.ReplaceAll(q.Text, name, fmt.Sprint("$", len(q.Args)))
		}
	}
	q.Text = query.Settings{
		Dialect:  pick(rng, juno.DialectJuno, juno.DialectPostgres),
		TimeZone: pick(rng, "UTC", "Europe/Berlin", "Asia/Kathmandu"),
	}.Prefix() + q.Text
	return q
}

// observe returns all that a client sees of a statement, and whether it turned to column blocks.
func observe(t testing.TB, e *Engine, q juno.Query) (text string, usedColumns bool, err error) {
	reference.Check(t.Context(), t, e, q, reference.Small)
	scans := &e.source.(*blockLedger).scans
	before := scans.Load()
	rows, err := e.Query(t.Context(), q)
	if err != nil {
		return fmt.Sprintf("%#v", err), false, err
	}
	defer rows.Close()
	var b strings.Builder
	fmt.Fprintln(&b, rows.Columns())
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		for _, v := range row {
			fmt.Fprintf(&b, "%d:%s|", v.Kind, show(v))
		}
		b.WriteByte('\n')
	}
	a := rows.(*answer)
	fmt.Fprintf(&b, "lacks %d, %v", a.Lacks(), a.Err())
	return b.String(), scans.Load() > before, a.Err()
}

func TestColumnsAgreeWithRows(t *testing.T) {
	testenv.Slow(t)
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(3))
	const queries = 60
	answered, used, windows := 0, 0, 0 // the executor computes windows itself
	for seed := range uint64(*columnLedgers) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			rng := rand.New(rand.NewPCG(seed, 2))
			l := newBlockLedger(seed, 80)
			if seed%12 == 3 {
				l = newBlockLedger(seed, 500)
				l.blockRowsMax = 3000 // more than one chunk
			} else if seed%6 == 4 {
				l.low = 20
			}
			on, off := l.engines(t, Options{RunningMax: 1 + rng.IntN(3)})
			for range queries {
				q := randomColumnQuery(rng)
				want, _, err := observe(t, off, q)
				got, usedColumns, _ := observe(t, on, q)
				if got != want {
					t.Errorf("%s\nwith columns:\n%.600s\nwith rows:\n%.600s", q.Text, got, want)
				}
				if err == nil {
					answered++
				}
				if err == nil && strings.Contains(q.Text, " OVER ") && !usedColumns {
					windows++
				}
				if err == nil && usedColumns {
					used++
				}
			}
		})
	}
	t.Logf("%d answered, %d with columns", answered, used)
	if 2*answered < queries**columnLedgers || 3*used < 2*(answered-windows) {
		t.Error("too few statements test the columns")
	}
}
