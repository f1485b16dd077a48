package audit

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
)

// Shapes are the kinds of queries, which take turns.
var Shapes = []string{
	"join", "tags", "prefix", "subquery", "window", "selfJoin", "percentile", "journal", "report",
}

// grammar has the alternatives of each <symbol>, separated by ¦. The alias p is of postings, j of
// journal, g of journal_tags, a of accounts and c of commands.
var grammar = map[string]string{
	"join": `SELECT <aKey>, p.currency, <pAgg> FROM postings p <accounts> <pWhere> GROUP BY 1, 2
		¦ SELECT <aKey>, <pKey>, count(*) FROM postings p <accounts> WHERE <aCond> GROUP BY 1, 2
		¦ SELECT <jKey>, p.currency, <pAgg> FROM journal j JOIN postings p <entry>
			WHERE <jCond> AND <pCond> GROUP BY 1, 2
		¦ SELECT c.client, c.status, p.currency, <pAgg> FROM postings p
			JOIN commands c ON c.log_index = p.log_index <pWhere> GROUP BY 1, 2, 3
		¦ SELECT p.log_index, p.op, a.kind, p.amount FROM postings p <accounts>
			WHERE <pCond> AND <aCond> ORDER BY p.amount DESC, 1, 2 LIMIT 20`,
	"tags": `SELECT g.value, p.currency, <pAgg> FROM journal_tags g JOIN postings p <entry>
			WHERE g.key = 'cc' AND <pCond> GROUP BY 1, 2
		¦ SELECT <pKey>, p.currency, <pAgg> FROM journal_tags g JOIN postings p <entry>
			WHERE <gCond> GROUP BY 1, 2
		¦ SELECT g.value, a.kind, count(*) FROM postings p LEFT JOIN journal_tags g
			ON g.log_index = p.log_index AND g.entry = p.entry AND g.key = 'cc' <accounts>
			<pWhere> GROUP BY 1, 2
		¦ SELECT g.key, count(*), count(DISTINCT g.value) FROM journal_tags g GROUP BY 1
		¦ SELECT j.reference, j.date, j.memo FROM journal j JOIN journal_tags g <entry>
			WHERE <gCond> AND <jCond> ORDER BY 1 LIMIT 50`,
	"prefix": `SELECT j.reference, j.date, j.memo FROM journal j WHERE j.reference <reference>
		¦ SELECT p.account, p.side, p.amount FROM postings p WHERE p.reference <reference>
		¦ SELECT p.account, p.currency, <pAgg> FROM postings p WHERE p.account <accountPrefix>
			GROUP BY 1, 2
		¦ SELECT p.log_index, p.account, p.amount FROM postings p
			WHERE p.account LIKE '<customers>%' AND <pDate>`,
	"subquery": `SELECT <pKey>, p.currency, <pAgg> FROM postings p
			WHERE p.account IN (SELECT a.name FROM accounts a WHERE <aCond>) GROUP BY 1, 2
		¦ SELECT count(*), min(j.date) FROM journal j WHERE j.reference LIKE 'inv-%' AND <jCond>
			AND NOT EXISTS (SELECT 1 FROM journal_tags g
				WHERE g.key = 'invoice' AND g.value = j.reference)
		¦ SELECT <pKey>, count(*) FROM postings p WHERE <pCond> AND <not> EXISTS (SELECT 1
			FROM journal_tags g WHERE g.log_index = p.log_index AND g.entry = p.entry AND <gCond>)
			GROUP BY 1
		¦ SELECT <pKey>, count(*) FROM postings p WHERE p.currency = 'USD' AND p.amount >
			(SELECT 3 * avg(p.amount) FROM postings p WHERE p.currency = 'USD' AND <pCond>)
			GROUP BY 1
		¦ SELECT p.account, p.side, p.amount FROM postings p WHERE p.log_index IN
			(SELECT g.log_index FROM journal_tags g WHERE g.key = 'project' AND g.value = <project>)
		¦ WITH s AS <materialized> (SELECT p.account, p.currency, sum(<signed>) AS net
			FROM postings p <pWhere> GROUP BY 1, 2) SELECT <aKey>, p.currency, sum(p.net)
			FROM s p <accounts> GROUP BY 1, 2`,
	"window": `SELECT count(*), max(n), min(n) FROM (SELECT sum(<signed>)
			OVER (ORDER BY p.date, p.log_index, p.op) AS n FROM postings p
			WHERE p.account = <account> AND p.currency = 'USD' AND <pDate>) w
		¦ SELECT * FROM (SELECT p.account, p.reference, p.amount, row_number() OVER
			(PARTITION BY p.account ORDER BY p.amount DESC, p.log_index, p.op) AS n FROM postings p
			WHERE p.account <accountPrefix> AND p.currency = 'EUR' AND <pCond>) w WHERE n <= 3
		¦ SELECT count(*), max(gap) FROM (SELECT j.log_index - lag(j.log_index)
			OVER (ORDER BY j.log_index, j.entry) AS gap FROM journal j WHERE <jCond> AND <jCond>) w
		¦ SELECT <month>, p.currency, sum(sum(p.amount)) OVER
			(PARTITION BY p.currency ORDER BY min(p.date)) FROM postings p <pWhere> GROUP BY 1, 2`,
	"selfJoin": `SELECT count(*) FROM postings p JOIN postings q ON q.amount = p.amount
			AND q.currency = p.currency AND q.date = p.date AND q.log_index > p.log_index
			WHERE p.account = <bank> AND q.account = <bank>
		¦ SELECT p.reference, q.reference FROM postings p JOIN postings q ON q.account = p.account
			AND q.currency = p.currency AND q.amount = p.amount AND q.side = p.side
			AND q.log_index > p.log_index WHERE p.account LIKE 'expenses:%' AND <pDate>
		¦ SELECT substr(q.account, 1, 12), p.currency, <pAgg> FROM postings p JOIN postings q
			<entry> WHERE p.account = <account> AND q.side <> p.side GROUP BY 1, 2
		¦ WITH x AS <materialized> (SELECT * FROM postings p WHERE p.account = <bank> AND <pDate>)
			SELECT count(*) FROM x JOIN x y ON x.amount = y.amount AND x.currency = y.currency
			AND x.side <> y.side`,
	"percentile": `SELECT p.currency, <quantile> FROM postings p
			WHERE p.account <accountPrefix> AND <pCond> GROUP BY 1
		¦ SELECT <pKey>, <quantile> FROM postings p WHERE p.currency = 'EUR' AND <pCond> GROUP BY 1
		¦ SELECT a.kind, <quantile> FROM postings p <accounts>
			WHERE p.currency = 'USD' AND <pDate> GROUP BY 1`,
	"journal": `SELECT <jKey>, count(*), max(j.reference) FROM journal j WHERE <jCond> GROUP BY 1
		¦ SELECT j.reference, j.memo, j.tags FROM journal j WHERE <jCond> AND <jCond>
			ORDER BY j.log_index DESC, j.entry DESC LIMIT 50
		¦ SELECT c.client, c.status, count(*), max(c.log_index) FROM commands c GROUP BY 1, 2
		¦ SELECT count(*) FROM journal j WHERE j.reversed_by IS NOT NULL AND <jCond>
		¦ SELECT j.memo, count(*) FROM journal j WHERE <jCond> GROUP BY 1
			ORDER BY 2 DESC, 1 LIMIT 10`,
	"report": `SELECT <pKey>, p.currency, <pAgg>, <pAgg> FROM postings p <pWhere> GROUP BY 1, 2
		¦ SELECT p.date, p.reference, p.amount FROM postings p
			WHERE p.account = <customer> AND <pDate>
		¦ SELECT p.log_index, p.op, p.amount FROM postings p WHERE <pCond> AND p.currency = 'USD'
			ORDER BY p.amount DESC, 1, 2 LIMIT 10`,

	"accounts": `JOIN accounts a ON a.name = p.account AND a.currency = p.currency`,
	"entry":    `USING (log_index, entry)`,
	"pWhere":   `¦ WHERE <pCond> ¦ WHERE <pCond> AND <pCond>`,
	"pCond": `<pDate> ¦ <pDate> ¦ p.side = 'D' ¦ p.amount > <amount> ¦ p.memo LIKE <memo>
		¦ p.account <accountPrefix> ¦ extract(dow FROM p.date) IN (0, 6)`,
	"pDate": `p.date BETWEEN <period> ¦ p.date >= <date>`,
	"pKey":  `<month> ¦ p.side ¦ split_part(p.account, ':', 1) ¦ p.actor ¦ p.date`,
	"month": `to_char(p.date, 'YYYY-MM')`,
	"pAgg": `count(*) ¦ sum(p.amount) ¦ sum(<signed>) ¦ max(p.amount) ¦ round(avg(p.amount), 2)
		¦ count(DISTINCT p.account)`,
	"signed":   `CASE p.side WHEN 'D' THEN p.amount ELSE -p.amount END`,
	"quantile": `percentile_disc(<fraction>) WITHIN GROUP (ORDER BY p.amount)`,
	"fraction": `0.5 ¦ 0.9 ¦ 0.99`,
	"aKey":     `a.kind ¦ a.kind ¦ a.tags ¦ a.balance > 0`,
	"aCond":    `a.kind = 'expense' ¦ a.kind <> 'asset' ¦ a.tags LIKE '%r3%' ¦ a.balance < -5000`,
	"jKey":     `j.actor ¦ to_char(j.date, 'YYYY-MM') ¦ left(j.reference, 3)`,
	"jCond": `j.date BETWEEN <period> ¦ j.memo ILIKE <memo> ¦ j.tags LIKE '%project%'
		¦ j.date < CAST(j.committed_at AS date) - 30 ¦ extract(dow FROM j.date) = 0`,
	"gCond": `g.key = 'cc' AND g.value = 'cc3' ¦ g.key = 'project' AND g.value = <project>
		¦ g.key = 'project' ¦ g.key = 'disputed'`,
	"reference": `LIKE '<number>%' ¦ ILIKE '<number>%' ¦ BETWEEN <references>`,
	"accountPrefix": `LIKE 'expenses:%' ¦ LIKE 'income:sales:s0%' ¦ LIKE '<customers>%'
		¦ LIKE 'assets:bank:%'`,
	"account":      `<bank> ¦ <customer> ¦ 'expenses:e07'`,
	"amount":       `50 ¦ 400 ¦ 9000`,
	"not":          `¦ NOT`,
	"materialized": `¦ MATERIALIZED`,
}

var symbol = regexp.MustCompile(`<[a-zA-Z]+>`)

// Query is a generated query.
type Query struct{ Shape, Text string }

// Queries returns n queries of the books.
func (b Books) Queries(seed uint64, n int) []Query {
	g := &generator{b, rand.New(rand.NewPCG(seed, 2))}
	all := make([]Query, n)
	for i := range all {
		shape := Shapes[i%len(Shapes)]
		all[i] = Query{shape, strings.Join(strings.Fields(g.expand("<"+shape+">")), " ")}
	}
	return all
}

type generator struct {
	Books
	rng *rand.Rand
}

func (g *generator) expand(name string) string {
	name = strings.Trim(name, "<>")
	if choices, ok := grammar[name]; ok {
		text := strings.TrimSpace(pick(g.rng, strings.Split(choices, "¦")...))
		return symbol.ReplaceAllStringFunc(text, g.expand)
	}
	return g.constant(name)
}

// constant returns a value that the books are likely to have.
func (g *generator) constant(name string) string {
	number := func(n int) string { return fmt.Sprintf("inv-%07d", n) }
	switch n := g.rng.IntN(1 << 30); name {
	case "date":
		return "'" + day(n%days) + "'"
	case "period":
		return "'" + day(n%days) + "' AND '" + day(n%days+pick(g.rng, 6, 30, 90, 365)) + "'"
	case "bank":
		return "'" + bank(n%banks) + "'"
	case "customer":
		return "'" + customer(n%g.customers()) + "'"
	case "customers":
		text := customer(n % g.customers())
		return text[:len(text)-pick(g.rng, 1, 2)]
	case "project":
		return fmt.Sprintf("'p%d'", n%g.projects())
	case "memo":
		return pick(g.rng, "'"+pick(g.rng, memoWords...)+"%'", fmt.Sprintf("'%% %d%%'", n%1000))
	case "number":
		text := number(n % g.Entries)
		return text[:len(text)-pick(g.rng, 1, 2, 3)]
	case "references":
		return "'" + number(n%g.Entries) + "' AND '" + number(n%g.Entries+200) + "'"
	}
	panic("audit: the grammar has no " + name)
}
