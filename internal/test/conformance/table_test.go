package conformance

import (
	"fmt"
	"strings"

	"juno"
)

func command(text, want string, except ...exception) step {
	return step{request{command: text}, want, except}
}

func insert(text, want string, except ...exception) step {
	return step{request{insert: text}, want, append(except, noSQLWrites)}
}

func query(text, want string, except ...exception) step {
	return step{request{query: text}, want, except}
}

func typed(c *call, want string) step { return step{request: request{call: c}, want: want} }

// block runs statements in one session.
func block(want string, statements ...string) step {
	return step{request: request{block: strings.Join(statements, "\n")}, want: want}
}

// row is an INSERT of a payment from @a to @b.
func row(amount int) string {
	return fmt.Sprintf("%sVALUES ('@a', '@b', %d, 'USD')", intoTransfers, amount)
}

var sessionFronts = limitation{"shell postgres", "HTTP and Go have no sessions; they send a Group"}

// post is a typed payment from @a to @b.
func post(reference string, debit, credit int64) *call {
	return &call{Method: "Post", Reference: reference, Debit: debit, Credit: credit}
}

var typedFronts = limitation{"http go", "the shell and the PostgreSQL port take SQL instead"}

// funded opens the accounts @a, with 100 USD, and @b.
var funded = command(
	`Group { Open "@a"; Open "@b"; Post debit "bank" 100 USD, credit "@a" 100 USD }`, "applied")

// pay is a payment from @a to @b, after the clauses in header.
func pay(header string, amount int) string {
	return fmt.Sprintf(`Post %s debit "@a" %d USD, credit "@b" %[2]d USD`, header, amount)
}

const received = "SELECT coalesce(sum(balance), 0) AS seen FROM accounts WHERE name = '@b'"

// paid checks what @b has received. Go sends no INSERT, so after one it is in an exception.
func paid(want string, except ...exception) step { return query(received, want, except...) }

const intoTransfers = "INSERT INTO transfers (source, target, amount, currency) "

const twoPayments = intoTransfers +
	"SELECT '@a', '@b', n, 'USD' FROM (SELECT 1 AS n UNION ALL SELECT 2) t"

const (
	referenced = "INSERT INTO transfers (source, target, amount, currency, reference) " +
		"VALUES ('@a', '@b', 10, 'USD', '@r')"
	returning = " RETURNING log_index, replayed"
)

// padded is a payment of 1 USD whose text has a given length.
func padded(bytes int) string {
	text := `Post debit "bank" 1 USD, credit "bank" 1 USD`
	return strings.Replace(text, " ", strings.Repeat(" ", bytes-len(text)+1), 1)
}

var (
	noSQLWrites = exception{"go", unsupported, "Go has methods for writes, and no INSERT"}
	noInsert    = exception{"go", "0", "Go has sent no INSERT"}
	silentCall  = exception{"postgres", "applied", "CALL returns no row, unlike INSERT"}
	twoReadings = exception{"http go", "invalid E-SYNTAX", "the error has a code"}
	noCSV       = exception{"go", unsupported, "Go returns values"}
)

var cases = append(pendingCases, generalCases...)

var generalCases = []testCase{
	{name: "outcomes", steps: []step{
		funded,
		command(pay("", 1000), "refused E-FUNDS"),
		command(pay("", 30), "applied"),
		paid("30"),
	}},
	{name: "payment ids", steps: []step{
		funded,
		command(pay(`id "@p"`, 30), "applied"),
		insert("INSERT INTO transfers (payment_id, source, target, amount, currency) "+
			"VALUES ('@p', '@a', '@b', 1, 'USD')", "refused E-ID"),
		query("SELECT amount AS seen FROM transfers WHERE payment_id = '@p'", "30"),
	}},
	{name: "refusals", long: true, steps: []step{
		funded,
		command(`Post debit "@a" 1 USD, credit "@nobody" 1 USD`, "refused E-NOACCT"),
		command(`Post debit "@a" 0.001 USD, credit "@b" 0.001 USD`, "refused E-SCALE"),
		command(`Open "@a"`, "refused E-ACCT-EXISTS"),
		insert(intoTransfers+"VALUES ('@a', '@b', 1000, 'USD')", "refused E-FUNDS"),
		paid("0"),
	}},
	{name: "syntax errors", long: true, steps: []step{
		command(`Post debit "@a"`, invalid, exception{
			"http go", "refused E-SYNTAX", "a program's text is signed and logged as it is",
		}),
		query("SELECT FROM WHERE", invalid),
		insert(intoTransfers+"VALUES (", invalid),
	}},
	{name: "two readings", steps: []step{
		funded,
		command(`(f)) ; ##CODEtransfer(@a->@b, 1 USD)`, invalid, twoReadings),
		command(`Post memo "x##CODEtransfer(@a->@b, 2 USD)`, invalid, twoReadings),
		command(`(transfer! "@a" "@b" "USD" 50) ; ##CODEtransfer(@a->@b, 4 USD)`, invalid,
			twoReadings),
		paid("0"),
		insert("INSERT INTO transfers (source, target, amount, currency, memo) "+
			"VALUES ('@a', '@b', 8, 'USD', '(f)) ; ')", "applied"),
		paid("8", noInsert),
	}},
	{name: "a transfer that does not parse", steps: []step{
		command(`transfer(@a->@b, x)`, invalid, exception{
			"http go", "refused E-SYNTAX", "a program's text is signed and logged as it is",
		}),
	}},
	{name: "retry by request number", long: true, steps: []step{
		funded,
		command(pay("", 10), "applied"),
		{request{command: pay("", 10), again: true}, "replayed", []exception{silentCall}},
		{request: request{command: pay("", 11), again: true}, want: reused},
		paid("10"),
	}},
	{name: "retry by reference", steps: []step{
		funded,
		command(pay(`ref "@r"`, 10), "applied"),
		command(pay(`ref "@r"`, 10), "replayed", silentCall),
		command(pay(`ref "@r"`, 11), "refused E-REFERENCE"),
		paid("10"),
	}},
	{name: "equal commands are two payments", long: true, steps: []step{
		funded,
		command(pay("", 10), "applied"),
		command(pay("", 10), "applied"),
		paid("20"),
	}},
	{name: "retry of an INSERT", long: true, steps: []step{
		funded,
		insert(referenced+returning, "applied"),
		insert(referenced+returning, "replayed"),
		paid("10", noInsert),
	}},
	{name: "a used reference is a unique violation", long: true, only: sessionFronts, steps: []step{
		funded,
		block("10; refused E-REFERENCE", referenced, received, referenced),
		block("10", referenced+" ON CONFLICT DO NOTHING", received),
	}},
	{name: "retry by Idempotency-Key", only: limitation{"http", "it is a header"}, steps: []step{
		funded,
		{request: request{command: pay("", 10), key: "@k"}, want: "applied"},
		{request: request{command: pay("", 10), key: "@k"}, want: "replayed"},
		{request: request{command: pay("", 11), key: "@k"}, want: reused},
		{request: request{call: post("", 5, 5), key: "@l"}, want: "applied"},
		{request: request{call: post("", 5, 5), key: "@l"}, want: "replayed"},
		{request: request{insert: twoPayments, key: "@m"}, want: "applied"},
		{request: request{insert: twoPayments, key: "@m"}, want: "replayed"},
		paid("18"),
	}},
	{name: "typed entries", only: typedFronts, steps: []step{
		funded,
		typed(post("@r", 10, 10), "applied"),
		typed(post("@r", 10, 10), "replayed"),
		typed(post("@r", 11, 11), "refused E-REFERENCE"),
		typed(post("", 1000, 1000), "refused E-FUNDS"),
		typed(post("", 2, 1), "invalid E-BALANCE"),
		typed(post("", -1, -1), "invalid E-AMOUNT"),
		typed(post("", 1, 1), "applied"),
		typed(post("", 1, 1), "applied"),
		typed(&call{Method: "Balances", Name: "@b"}, "@b|''|USD|12|12"),
		typed(&call{Method: "Lookup", Name: "@r"}, "alice|@r|2024-01-31|''|false|debit @a 10 USD, "+
			"credit @b 10 USD"),
		typed(&call{Method: "Reverse", Name: "@r", Reference: "@s"}, "applied"),
		typed(&call{Method: "Reverse", Name: "@r"}, "refused E-REVERSED"),
		typed(&call{Method: "Lookup", Name: "@r"}, "alice|@r|2024-01-31|''|true|debit @a 10 USD, "+
			"credit @b 10 USD"),
		typed(&call{Method: "Lookup", Name: "@s"}, "alice|@s|2024-02-01|@r|false|"+
			"credit @a 10 USD, debit @b 10 USD"),
		typed(&call{Method: "Lookup", Name: "@t"}, ""),
		paid("2"),
	}},
	{name: "typed accounts", only: typedFronts, steps: []step{
		typed(&call{Method: "OpenAccount", Name: "@a", Kind: "asset", NoFloor: true}, "applied"),
		typed(&call{Method: "OpenAccount", Name: "@b"}, "applied"),
		typed(&call{Method: "OpenAccount", Name: "@b"}, "refused E-ACCT-EXISTS"),
		typed(&call{Method: "OpenAccount", Name: "@\n"}, "invalid E-SYNTAX"),
		typed(post("", 3, 3), "applied"),
		typed(&call{Method: "Balances", Name: "@a"}, "@a|asset|USD|-3|3"),
		typed(&call{Method: "SetAccount", Name: "@b", Status: "frozen"}, "applied"),
		typed(post("", 3, 3), "refused E-STATUS"),
	}},
	{name: "commit and rollback", only: sessionFronts, steps: []step{
		funded,
		block("1; 0", "BEGIN", row(1), received, "ROLLBACK", received),
		block("2; 6", "BEGIN", row(2), received, row(4), "COMMIT", received),
		query("SELECT count(*), count(DISTINCT log_index) FROM transfers WHERE target = '@b'",
			"2|1"),
	}},
	{name: "failed transactions", long: true, only: sessionFronts, steps: []step{
		funded,
		block("80; refused E-FUNDS", "BEGIN", row(80), received, row(80), "COMMIT"),
		block("refused E-BALANCE", "BEGIN",
			"INSERT INTO postings (account, side, amount, currency) VALUES ('@b', 'C', 1, 'USD')",
			"COMMIT"),
		{
			request{block: "BEGIN\n" + row(1) + "\n" + received}, "1", // and the session ends
			[]exception{{"shell", "1; " + uncommitted, "it has an exit code to say so"}},
		},
		paid("0"),
	}},
	{name: "savepoints and calls", long: true, only: sessionFronts, steps: []step{
		funded,
		block("3; 1; 5", "BEGIN ISOLATION LEVEL SERIALIZABLE", row(1), "SAVEPOINT s", row(2),
			received, "ROLLBACK TO s", received, "CALL "+pay("", 4), "COMMIT", received),
	}},
	{name: "a group is atomic", long: true, steps: []step{
		funded,
		command("Group { "+pay("", 80)+"; "+pay("", 80)+" }", "refused E-FUNDS"),
		paid("0"),
	}},
	{name: "several rows, one refused", long: true, steps: []step{
		funded,
		insert(row(80)+", ('@a', '@b', 80, 'USD')", "refused E-FUNDS"),
		paid("0"),
	}},
	{name: "NULL and empty text", steps: []step{
		query("SELECT NULL AS a, '' AS b, 1 AS c", "NULL|''|1"),
		{
			request{query: `SELECT NULL AS a, '' AS b, 1 AS c, 'x,"y' AS d`, csv: true},
			"a,b,c,d\n" + `,"",1,"x,""y"` + "\n",
			[]exception{noCSV},
		},
	}},
	{name: "read consistency", long: true, steps: []step{
		funded,
		command(pay("", 7), "applied"),
		{request: request{query: received, level: "quorum"}, want: "7"},
		{request: request{query: received, level: "ordered"}, want: "7"},
		// A local read may be stale, so it asks for what every node has always had.
		{request: request{query: "SELECT min(log_index) FROM log", level: "local"}, want: "1"},
		{
			request{query: received, level: "eventual"},
			invalid,
			[]exception{{"go", unsupported, "the levels are constants"}},
		},
	}},
	{name: "read your writes", long: true, steps: []step{
		funded,
		command(pay("", 1), "applied"), paid("1"),
		command(pay("", 1), "applied"), paid("2"),
		command(pay("", 1), "applied"), paid("3"),
		query("SELECT count(*) FROM transfers WHERE target = '@b'", "3"),
	}},
	{name: "command size", steps: []step{
		command(padded(juno.CommandTextBytesMax), "applied"),
		command(padded(juno.CommandTextBytesMax+1), tooLarge),
	}},
	{name: "row limit", steps: []step{
		{request{query: twoRows, rowsMax: 2}, "1; 2", []exception{noRowLimit}},
		{request{query: twoRows, rowsMax: 1}, tooManyRows, []exception{noRowLimit}},
	}},
	{name: "INSERT SELECT", long: true, steps: []step{
		funded,
		{
			request{insert: intoTransfers + "SELECT '@a', '@b', 100 / 10, 'USD'", level: "local"},
			"applied",
			[]exception{noSQLWrites},
		},
		insert(intoTransfers+"SELECT name, '@b', balance - 80, currency FROM accounts "+
			"WHERE name = '@a'", "applied"),
		insert(twoPayments, "applied"),
		paid("23", noInsert),
	}},
}

const twoRows = "SELECT 1 UNION ALL SELECT 2"

var noRowLimit = exception{
	"shell postgres", unsupported, "only the setting query_rows_max limits their results",
}

var onlyWhole = exception{"cluster", notHeld, "nodes sign rows, and could lack different entries"}

const total = "SELECT sum(amount) FROM transfers"

// partialCases run on a ledger that lacks a payment of 100 USD, and holds one of 5 USD.
var partialCases = []testCase{
	{name: "a total", steps: []step{
		query(total, "5 (lacks #)", onlyWhole, exception{
			"postgres", notHeld, "drivers hide warnings, and a result has no other place for one",
		}),
		{request{query: total, partial: true}, "5 (lacks #)", []exception{onlyWhole}},
		{
			request{query: "SELECT sum(amount) AS s FROM transfers", csv: true, partial: true},
			"s\n5\n (lacks #)",
			[]exception{noCSV, onlyWhole},
		},
	}},
	{name: "complete answers", steps: []step{
		query("SELECT balance FROM accounts WHERE name = 'a'", "105"),
		query("SELECT amount FROM transfers ORDER BY log_index DESC LIMIT 1", "5"),
	}},
	{name: "entries that are not held", steps: []step{
		{request: request{query: total + " WHERE log_index < 3", partial: true}, want: notHeld},
	}},
	{name: "a reference before the snapshot", steps: []step{
		command(`Post ref "old" debit "bank" 1 USD, credit "a" 1 USD`, "refused E-REFERENCE"),
	}},
	{name: "a lookup before the snapshot", only: typedFronts, steps: []step{
		typed(&call{Method: "Lookup", Name: "old"}, notHeld),
		typed(&call{Method: "Lookup", Name: "unused"}, ""),
		typed(&call{Method: "Balances", Name: "a"}, "a|''|USD|105|105"),
	}},
	{name: "no payment is computed from it", steps: []step{
		{
			request{
				insert:  intoTransfers + "SELECT 'a', 'bank', sum(amount), 'USD' FROM transfers",
				partial: true,
			},
			notHeld,
			[]exception{noSQLWrites},
		},
	}},
}
