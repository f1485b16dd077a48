package main

// query is one question in the SQL of each system. In its text, {hot}, {ordinary}, {prefix},
// {index} and {date} stand for constants of the ledger, and {999} for that amount.
type query struct {
	id, text string
	ordered  bool
	// columns has a letter for each column of Juno's answer: t for text, a for an amount, m for a
	// month, and - for one that the peers do not store.
	columns string
	sql     string
	// peers, if not empty, replaces sql for the peers; sqlite and duckdb replace that.
	peers, sqlite, duckdb string
}

const (
	// postingColumns describes SELECT * FROM postings, whose later columns are not compared.
	postingColumns = "t--t-taa"
	peerPostings   = "SELECT log_index, account, side, amount, balance_after FROM postings "
	statement      = "SELECT log_index, side, amount, balance_after FROM postings WHERE account = "
	join           = " FROM transfers t JOIN commands c ON c.log_index = t.log_index " +
		"GROUP BY c.client"
)

var queries = []query{
	{id: "1", text: "count", columns: "t", sql: "SELECT count(*) FROM transfers"},
	{
		id: "2", text: "GROUP BY account", columns: "tta",
		sql: "SELECT source, count(*), sum(amount) FROM transfers GROUP BY source",
	},
	{
		id: "3", text: "top ten", ordered: true, columns: "ttta",
		sql: "SELECT log_index, source, target, amount FROM transfers " +
			"ORDER BY amount DESC, log_index LIMIT 10",
	},
	{
		id: "4", text: "amount filter", columns: "ta",
		sql: "SELECT count(*), sum(amount) FROM transfers WHERE amount > {999}",
	},
	{
		id: "5", text: "memo filter", columns: "t",
		sql: "SELECT count(*) FROM transfers WHERE memo LIKE '%12345%'",
	},
	{
		id: "6", text: "monthly sums", ordered: true, columns: "ma",
		sql: "SELECT date_trunc('month', committed_at) AS month, sum(amount) FROM transfers " +
			"GROUP BY 1 ORDER BY 1",
		sqlite: "SELECT substr(committed_at, 1, 7), sum(amount) FROM transfers " +
			"GROUP BY 1 ORDER BY 1",
	},
	{
		id: "7", text: "last 20 postings, hot account", ordered: true, columns: postingColumns,
		sql:   "SELECT * FROM postings WHERE account = '{hot}' ORDER BY log_index DESC LIMIT 20",
		peers: peerPostings + "WHERE account = '{hot}' ORDER BY log_index DESC LIMIT 20",
	},
	{
		id: "8", text: "statement, ordinary account", ordered: true, columns: "ttaa",
		sql: statement + "'{ordinary}' ORDER BY log_index",
	},
	{
		id: "9", text: "statement, hot account", ordered: true, columns: "ttaa",
		sql: statement + "'{hot}' ORDER BY log_index",
	},
	{
		id: "10", text: "sums of the hot account", columns: "ta",
		sql: "SELECT side, sum(amount) FROM postings WHERE account = '{hot}' GROUP BY side",
	},
	{
		id: "11a", text: "trial balance AS OF an index", columns: "ta",
		sql: "SELECT name, balance FROM accounts AS OF {index}",
		peers: "SELECT name, (SELECT balance_after FROM postings WHERE account = name AND " +
			"log_index <= {index} ORDER BY log_index DESC LIMIT 1) FROM accounts",
		duckdb: "SELECT account, arg_max(balance_after, log_index) FROM postings " +
			"WHERE log_index <= {index} GROUP BY account",
	},
	{
		id: "11b", text: "trial balance at a date", columns: "ta",
		sql: "SELECT account, net_debit FROM balances('{date}')",
		peers: "SELECT * FROM (SELECT account, sum(CASE side WHEN 'D' THEN amount " +
			"ELSE -amount END) AS net FROM postings WHERE date <= '{date}' GROUP BY account) b " +
			"WHERE net <> 0",
	},
	{
		id: "12", text: "names by prefix", columns: "ta",
		sql: "SELECT name, balance FROM accounts WHERE name LIKE '{prefix}%'",
	},
	{
		id: "13", text: "names by range", columns: "ta",
		sql: "SELECT name, balance FROM accounts " +
			"WHERE name >= '{prefix}00' AND name <= '{prefix}99'",
	},
	{
		id: "14a", text: "join with commands", columns: "tta",
		sql: "SELECT c.client, count(*), sum(t.amount)" + join,
	},
	{
		id: "14b", text: "the same with request numbers", columns: "ttta",
		sql: "SELECT c.client, count(*), max(c.request_id), sum(t.amount)" + join,
	},
}
