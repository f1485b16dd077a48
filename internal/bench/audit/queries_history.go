package audit

// historyShapes are the further kinds of queries for books with changes. The generator composes the
// shapes scan and lookup from the schema.
var historyShapes = []string{
	"history", "changes", "past", "smallSide", "flows", "commands", "books", "scan", "lookup",
}

// historyGrammar continues the grammar. The alias h is of accounts_history.
var historyGrammar = map[string]string{
	"history": `SELECT log_index, currency, balance, delta, version FROM accounts_history
			WHERE name = <customer>
		¦ SELECT currency, min(balance), max(balance) FROM accounts_history WHERE name = <bank>
			GROUP BY 1
		¦ SELECT log_index, balance, version FROM accounts_history WHERE name = <bank>
			AND currency = 'USD' ORDER BY log_index DESC LIMIT 20
		¦ SELECT name, currency, min(balance) FROM accounts_history WHERE balance < -20000
			GROUP BY 1, 2
		¦ SELECT <hKey>, h.currency, count(*), max(h.delta) FROM accounts_history h GROUP BY 1, 2
		¦ SELECT <hKey>, h.currency, sum(h.delta) FROM accounts_history h
			WHERE h.name <accountPrefix> GROUP BY 1, 2`,
	"hKey": `h.kind ¦ h.status ¦ h.tags ¦ h.change ¦ h.actor`,

	"changes": `SELECT field, old_value, new_value, log_index FROM account_changes
			WHERE account = <customer>
		¦ SELECT field, count(*) FROM account_changes GROUP BY 1
		¦ SELECT count(*) FROM account_changes c JOIN postings p ON p.account = c.account
			AND p.log_index > c.log_index WHERE c.field = 'tag/risk' AND c.new_value = 'high'
		¦ SELECT event, currency, count(*), sum(delta) FROM pending_changes WHERE side = 'D'
			GROUP BY 1, 2
		¦ SELECT log_index, event, delta FROM pending_changes WHERE account = <card>
		¦ SELECT h.state, count(*), max(j.log_index - h.log_index) FROM journal j
			JOIN pending_entries h ON h.reference = j.captures_reference GROUP BY 1
		¦ SELECT reference, amount FROM pending_entries WHERE state = 'pending' AND currency = 'USD'
			ORDER BY amount DESC, 1 LIMIT 10
		¦ SELECT key, count(*) FROM journal_tags WHERE tagged_index > log_index GROUP BY 1`,

	"past": `<twoMoments> ¦ <balanceAtPayments> ¦ <postingsThen> ¦ <joinThen>`,
	"twoMoments": `SELECT name, currency, a.balance - b.balance FROM accounts AS OF <entries> a
			JOIN accounts AS OF <index> b USING (name, currency)
			WHERE a.balance <> b.balance AND b.version > 0
		≡ WITH a AS (<newestBalances> <entries> <newestFirst>),
			b AS (<newestBalances> <index> <newestFirst>) SELECT name, currency,
			a.balance - b.balance FROM a JOIN b USING (name, currency)
			WHERE a.balance <> b.balance`,
	"newestBalances": `SELECT DISTINCT ON (name, currency) name, currency, balance
		FROM accounts_history WHERE log_index <=`,
	"newestFirst": `ORDER BY name DESC, currency DESC, log_index DESC`,
	"balanceAtPayments": `SELECT p.log_index, p.op, a.balance FROM postings p <accounts>
			AND a.as_of = p.log_index WHERE p.amount > 11900
		≡ SELECT p.log_index, p.op, a.balance FROM postings p JOIN accounts_history a
			ON a.name = p.account AND a.currency = p.currency AND a.log_index = p.log_index
			WHERE p.amount > 11900`,
	"postingsThen": `SELECT <pKey>, p.currency, <pAgg> FROM postings AS OF <index> p WHERE <pCond>
			GROUP BY 1, 2
		≡ SELECT <pKey>, p.currency, <pAgg> FROM postings p WHERE p.log_index <= <index>
			AND <pCond> GROUP BY 1, 2`,
	"joinThen": `SELECT a.kind, p.currency, <pAgg> FROM postings AS OF <index> p
			JOIN accounts AS OF <index> a ON a.name = p.account AND a.currency = p.currency
			GROUP BY 1, 2
		≡ SELECT a.kind, p.currency, <pAgg> FROM postings p <accounts>
			WHERE p.log_index <= <index> GROUP BY 1, 2`,

	"smallSide": `SELECT g.value, p.currency, <pAgg> FROM journal_tags g JOIN postings p <entry>
			WHERE <commonTag> AND <pFew> GROUP BY 1, 2
		¦ SELECT j.reference, g.value FROM journal_tags g JOIN journal j <entry>
			WHERE <commonTag> AND j.reference LIKE '<number>%'
		¦ SELECT j.reference, j.tags, p.amount FROM journal j JOIN postings p <entry>
			WHERE j.date >= <date> AND <pFew>
		¦ SELECT c.client, c.request_id, p.amount FROM commands c JOIN postings p USING (log_index)
			WHERE c.client = 'operator' AND <pFew>
		¦ SELECT q.account, q.currency, sum(q.amount) FROM postings q JOIN postings p <entry>
			WHERE q.account <busy> AND <pFew> GROUP BY 1, 2
		¦ SELECT count(*), max(p.date - i.date) FROM journal i JOIN journal_tags g
			ON g.key = 'invoice' AND g.value = i.reference JOIN journal p
			ON p.log_index = g.log_index AND p.entry = g.entry WHERE i.date BETWEEN <week>`,
	"commonTag": `g.key = 'cc' ¦ g.key = 'cc' AND g.value = 'cc3'`,
	"pFew":      `p.account = <customer> ¦ p.account LIKE '<customers>%' ¦ p.date = <date>`,
	"busy":      `= <bank> ¦ LIKE 'income:%'`,

	"flows": `SELECT count(*) FROM transfers a JOIN transfers b ON b.source = a.target
			AND b.date = a.date WHERE a.source = <bank> AND a.date BETWEEN <week>
		¦ SELECT target, currency, sum(amount) FROM transfers WHERE source LIKE '<customers>%'
			GROUP BY 1, 2
		¦ SELECT reference, refunded FROM journal WHERE refunded > 0
		¦ SELECT r.reference, j.reference, r.date - j.date FROM journal r JOIN journal j
			ON j.log_index = r.reverses AND j.entry = r.reverses_entry
		¦ SELECT p.account, p.currency, min(p.balance_after) FROM postings p
			WHERE p.account <accountPrefix> GROUP BY 1, 2
		¦ SELECT a.name, (SELECT max(<position>) FROM postings p WHERE p.account = a.name)
			FROM accounts a WHERE a.name LIKE '<customers>%'
		¦ SELECT account, min(date), max(date) FROM postings
			WHERE account IN (<customer>, <account>, <account>) GROUP BY 1`,
	"position": `p.log_index ¦ p.date`,

	"commands": `SELECT kind, status, count(*) FROM commands GROUP BY 1, 2
		¦ SELECT log_index, error_code FROM commands WHERE status <> 'applied'
		¦ SELECT client, sum(cost), max(cost) FROM commands GROUP BY 1
		¦ SELECT log_index, status FROM commands WHERE client = 'operator'
			ORDER BY request_id DESC LIMIT 5
		¦ SELECT kind, count(*), sum(bytes) FROM log WHERE log_index <= <index> GROUP BY 1
		¦ SELECT count(*) FROM log a JOIN log b ON b.log_index = a.log_index + 1
			WHERE b.prev_hash <> a.hash`,

	"books": `<balanceSheet> ¦ <balanceSheets> ¦ <incomeStatement> ¦ <movements> ¦ <openItems>
		¦ <closingPostings>`,
	"ofBalanceSheet": `a.kind IN ('asset', 'liability')`,
	"balanceSheet": `SELECT account, currency, amount FROM balance_sheet(<to>)
			WHERE section IN ('asset', 'liability') AND amount <> 0
		≡ SELECT p.account, p.currency, <bookAmount> FROM postings p <accounts>
			WHERE <ofBalanceSheet> AND p.date <= <to> GROUP BY 1, 2 HAVING <bookAmount> <> 0`,
	"balanceSheets": `SELECT last_day, account, currency, amount
			FROM balance_sheet_by('year', '2021-01-01', '2022-12-31')
			WHERE section IN ('asset', 'liability') AND amount <> 0
		≡ SELECT d, p.account, p.currency, <bookAmount> FROM postings p <accounts>
			JOIN (VALUES (date '2021-12-31'), (date '2022-12-31')) y(d) ON p.date <= d
			WHERE <ofBalanceSheet> GROUP BY 1, 2, 3 HAVING <bookAmount> <> 0`,
	"incomeStatement": `SELECT account, currency, amount FROM income_statement(<from>, <to>)
			WHERE account IS NOT NULL AND amount <> 0
		≡ SELECT p.account, p.currency, <bookAmount> FROM postings p <accounts>
			WHERE a.kind IN ('income', 'expense') AND p.date BETWEEN <from> AND <to>
			AND <notClosing> GROUP BY 1, 2 HAVING <bookAmount> <> 0`,
	"movements": `SELECT log_index, counterparty, currency, coalesce(credit, -debit)
			FROM statement(<customer>) WHERE kind = 'transfer'
		≡ SELECT log_index, target, currency, -amount FROM transfers WHERE source = <customer>
			UNION ALL SELECT log_index, source, currency, amount FROM transfers
			WHERE target = <customer>`,
	"openItems": `SELECT date, reference, amount FROM open_items('` + Savings + `', <to>)
		≡ SELECT p.date, p.reference, p.amount FROM postings p WHERE p.account = '` + Savings + `'
			AND p.date <= <to> AND NOT EXISTS (SELECT 1 FROM import_links l
			WHERE l.log_index = p.log_index AND l.entry = p.entry AND l.date <= <to>)`,
	"closingPostings": `SELECT log_index, account, currency, net_debit
			FROM closing_postings('2021-01-01', <to>)
		≡ SELECT log_index, p.account, p.currency, <signed> FROM journal_tags g JOIN postings p
			<entry> WHERE g.key = 'closing' AND p.date BETWEEN '2021-01-01' AND <to>`,
}
