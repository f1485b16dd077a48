package audit

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
)

// Shapes lists the kinds of queries for all books.
var Shapes = []string{
	"join", "tags", "prefix", "subquery", "window", "selfJoin", "percentile", "journal", "report",
	"page", "pending", "statement", Limited, Transaction,
}

// The shapes whose queries need a special reader: a limited reader with the accounts of Scope, or a
// transaction that has executed Write.
const (
	Limited, Transaction = "limited", "transaction"

	Scope = "assets:receivable"
	Write = `INSERT INTO postings (reference, date, account, side, amount, currency) VALUES
		('own', '2022-12-30', 'expenses:e03', 'D', 12.5, 'USD'),
		('own', '2022-12-30', 'assets:bank:1', 'C', 12.5, 'USD')`
)

// grammar has the alternatives of each <symbol>, separated by ¦. The alias p is of postings, j of
// journal, g of journal_tags, a of accounts and c of commands. If other databases need another
// text, it follows after ≡, and a symbol has one value in both.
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

	"page": `SELECT p.date, p.reference, p.amount FROM postings p WHERE p.account = <account>
			ORDER BY <byDate> p.log_index DESC, p.op DESC LIMIT 50
		¦ SELECT j.reference, j.date FROM journal j WHERE j.reference > '<number>'
			ORDER BY 1 LIMIT <limit>
		¦ SELECT p.reference, p.account, p.amount FROM postings p WHERE p.reference >= '<number>'
			AND p.side = 'C' ORDER BY p.reference, p.op LIMIT <limit>
		¦ SELECT j.date, j.memo FROM journal j WHERE j.memo LIKE 'r%'
			ORDER BY j.reference LIMIT <limit>`,
	"pending": `SELECT h.reference, h.amount FROM pending_entries h WHERE h.source = <card> <open>
		¦ SELECT h.currency, sum(h.amount) FROM pending_postings h WHERE h.account = <card> <open>
			GROUP BY 1
		¦ SELECT h.state, h.currency, count(*), sum(h.amount) FROM pending_entries h GROUP BY 1, 2
		¦ SELECT c.log_index, h.state FROM commands c LEFT JOIN pending_entries h
			ON h.log_index = c.log_index WHERE c.log_index BETWEEN <indexes>`,
	"statement": `<balanceOn> ¦ <trialBalance> ¦ <incomeByMonth> ¦ <statementPage>`,
	Limited: `SELECT <month>, p.currency, <pAgg> FROM postings p WHERE <inScope> AND <pDate>
			GROUP BY 1, 2
		¦ SELECT p.date, p.account, p.amount FROM postings p WHERE <inScope>
			ORDER BY <byDate> p.log_index DESC, p.op DESC LIMIT 50
		¦ SELECT p.reference, p.amount FROM postings p WHERE p.account = <customer>`,
	Transaction: `SELECT p.account, p.currency, <pAgg> FROM postings p
			WHERE p.account <accountPrefix> AND <pDate> GROUP BY 1, 2
		¦ SELECT <month>, p.currency, <pAgg> FROM postings p <pWhere> GROUP BY 1, 2`,

	"balanceOn": `SELECT currency, net_debit FROM balances(<to>) WHERE account = <customer>
		≡ SELECT p.currency, sum(<signed>) FROM postings p WHERE p.account = <customer>
			AND p.date <= <to> GROUP BY 1 HAVING sum(<signed>) <> 0`,
	"trialBalance": `SELECT account, currency, opening, debits, credits, closing
			FROM trial_balance_for(<from>, <to>) ORDER BY 1, 2
		≡ SELECT p.account, p.currency, coalesce(sum(<signed>) FILTER (WHERE p.date < <from>), 0),
			coalesce(sum(p.amount) FILTER (WHERE p.date >= <from> AND p.side = 'D'), 0),
			coalesce(sum(p.amount) FILTER (WHERE p.date >= <from> AND p.side = 'C'), 0),
			sum(<signed>) FROM postings p WHERE p.date <= <to> GROUP BY 1, 2
			HAVING max(p.date) >= <from> OR sum(<signed>) <> 0 ORDER BY 1, 2`,
	"incomeByMonth": `SELECT first_day, account, currency, amount
			FROM income_statement_by('month', <from>, <to>) WHERE account IS NOT NULL
			AND amount IS NOT NULL
		≡ SELECT <firstDay>, p.account, p.currency, <bookAmount> FROM postings p <accounts>
			WHERE a.kind IN ('income', 'expense') AND p.date BETWEEN <from> AND <to>
			AND <notClosing> GROUP BY 1, 2, 3`,
	"statementPage": `SELECT date, reference, book_balance
			FROM account_statement('assets:bank:1', <from>, <to>)
			WHERE line = 'posting' AND currency = 'USD' LIMIT 100
		≡ SELECT p.date, p.reference, sum(<signed>) OVER (ORDER BY p.date, p.log_index, p.op) +
			(SELECT sum(<signed>) FROM postings p WHERE <ofBank> AND p.date < <from>)
			FROM (SELECT * FROM postings p WHERE <ofBank> AND p.date BETWEEN <from> AND <to>
			ORDER BY p.date, p.log_index, p.op LIMIT 100) p`,
	"bookAmount": `sum(CASE WHEN (p.side = 'D') = (a.kind IN ('asset', 'expense')) THEN p.amount
		ELSE -p.amount END)`,
	"notClosing": `p.log_index NOT IN (SELECT log_index FROM journal_tags WHERE key = 'closing')`,

	"from":     `'2021-07-01' ¦ '2022-01-01' ¦ '2022-04-01'`,
	"to":       `'2022-06-30' ¦ '2022-12-31'`,
	"ofBank":   `p.account = 'assets:bank:1' AND p.currency = 'USD'`,
	"firstDay": `date_trunc('month', p.date::timestamp)::date`,
	"inScope":  `p.account LIKE '` + Scope + `:%'`,
	"byDate":   `¦ p.date DESC,`,
	"limit":    `5 ¦ 50 ¦ 10 OFFSET 10`,
	"open":     `¦ AND h.state = 'pending'`,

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
type Query struct {
	Shape, Text string
	Peer        string // the text for other databases
}

// Shapes returns the kinds of queries, through which the generator rotates.
func (b Books) Shapes() []string {
	if b.Changes {
		return slices.Concat(Shapes, historyShapes)
	}
	return Shapes
}

// Queries returns n queries of the books.
func (b Books) Queries(seed uint64, n int) []Query {
	g := &generator{Books: b, rng: rand.New(rand.NewPCG(seed, 2))}
	all, shapes := make([]Query, n), b.Shapes()
	for i := range all {
		shape := shapes[i%len(shapes)]
		all[i] = g.query(shape, "<"+shape+">")
	}
	return all
}

type generator struct {
	Books
	rng   *rand.Rand
	fixed map[string]string // values that take the place of the grammar's
}

func (g *generator) query(shape, pattern string) Query {
	text, peer, _ := strings.Cut(strings.Join(strings.Fields(g.expand(pattern)), " "), " ≡ ")
	return Query{shape, text, cmp.Or(peer, text)}
}

// expand replaces the symbols of a text.
func (g *generator) expand(text string) string {
	chosen := map[string]string{}
	return symbol.ReplaceAllStringFunc(text, func(name string) string {
		if chosen[name] == "" || !strings.Contains(text, "≡") {
			chosen[name] = g.choose(strings.Trim(name, "<>"))
		}
		return chosen[name]
	})
}

func (g *generator) choose(name string) string {
	if choices := cmp.Or(g.fixed[name], grammar[name], historyGrammar[name]); choices != "" {
		return g.expand(strings.TrimSpace(pick(g.rng, strings.Split(choices, "¦")...)))
	}
	switch name {
	case "scan":
		return g.expand(g.scanOfColumn())
	case "lookup":
		return g.expand(g.lookupOfColumns())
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
	case "week":
		return "'" + day(n%days) + "' AND '" + day(n%days+6) + "'"
	case "entries": // a log index in the last part of the books
		return fmt.Sprint(g.Entries)
	case "index":
		return fmt.Sprint(g.Entries/4 + n%(g.Entries/2))
	case "invoice":
		return "'" + number(n%g.Entries) + "'"
	case "hold":
		return fmt.Sprintf("'hold-%07d'", n%g.Entries/10*10+9)
	case "bank":
		return "'" + bank(n%banks) + "'"
	case "customer":
		return "'" + customer(n%g.customers()) + "'"
	case "card":
		return "'" + card(n%g.cards()) + "'"
	case "indexes":
		return fmt.Sprint(n%g.Entries, " AND ", n%g.Entries+300)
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
