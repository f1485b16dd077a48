package compat

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var record = flag.String("record", "",
	"let TestRecord write the missing expectations of the release with this `commit`")

// sampleQueries are asked of every copy of a ledger: directories, exports, archives and clusters.
var sampleQueries = []query{
	{SQL: "SELECT name, currency, balance, owner_key, status FROM accounts" +
		" ORDER BY name, currency"},
	{SQL: "SELECT currency, sum(balance) AS total FROM accounts GROUP BY currency" +
		" ORDER BY currency"},
	{SQL: "SELECT name, currency, balance FROM accounts AS OF 18 WHERE balance <> 0" +
		" ORDER BY name, currency"},
	{SQL: "SELECT transfer_id, source, target, currency, amount, kind, memo, actor, committed_at" +
		" FROM transfers ORDER BY log_index, op"},
	{SQL: "SELECT log_index, status, error_code, body FROM commands ORDER BY log_index"},
	{SQL: "SELECT log_index, name, currency, delta, balance FROM accounts_history" +
		" WHERE delta <> 0 ORDER BY log_index, name, currency, balance"},
	{SQL: "SELECT log_index, kind, hash FROM log WHERE log_index <= 50 ORDER BY log_index"},
	{SQL: "SELECT key_id, subject, role FROM keys ORDER BY key_id"},
}

// booksQueries are asked of ledgers with journal entries. The first two read column blocks.
var booksQueries = []query{
	{SQL: "SELECT source, target, currency, count(*) AS n, sum(amount) AS total FROM transfers" +
		" GROUP BY 1, 2, 3 ORDER BY 1, 2, 3"},
	{SQL: "SELECT account, side, currency, count(*) AS n, sum(amount) AS total FROM postings" +
		" GROUP BY 1, 2, 3 ORDER BY 1, 2, 3"},
	{SQL: "SELECT name, currency, balance, book_balance, kind, status, owner_key FROM accounts" +
		" ORDER BY name, currency"},
	{SQL: "SELECT log_index, entry, date, reference, memo, tags, reverses_reference FROM journal" +
		" WHERE reference IS NOT NULL ORDER BY log_index, entry"},
}

// unrecordedTables describe the program or one node, not the ledger's history.
var unrecordedTables = strings.Fields(
	"tables columns functions settings nodes snapshots evidence denied proofs")

// TestRecord writes what a release says about the data that testdata/make.sh made with it. It
// leaves existing files alone.
func TestRecord(t *testing.T) {
	if *record == "" {
		t.Skip("needs -releases -record COMMIT")
	}
	r := release(*record)
	p := r.program(t)
	f := facts{Contracts: true}
	copies := map[string]*hashes{
		"backup": &f.Backup, "held": &f.Held, "rewound": &f.Rewound, "continued": &f.Continued,
		"second": &f.Second, "standby": &f.Standby, "auditor": &f.Auditor, "sandbox": &f.Sandbox,
	}
	ledgers := map[string]*hashes{
		"indexes": &f.Indexes, "unfinished": &f.Unfinished, "units": &f.Units,
		"conditions": &f.Conditions, "shares": &f.Shares, "openings": &f.Openings,
		"tails": &f.Tails, "managed": &f.Managed, "attached": &f.Attached,
	}
	for _, file := range rowFiles {
		if !r.has(file.fixture+".tar.gz") || r.has(file.name) && r.has("facts.json") {
			continue
		}
		dir := filepath.Join(r.unpackInPlace(t, file.fixture), file.inside)
		queries := sampleQueries
		switch {
		case strings.HasSuffix(file.name, "tables.json"):
			queries = wholeTables(t, p, dir)
		case file.fixture == "single":
			f.Single = hashesOf(t, p, dir)
		case file.fixture == "cluster":
			f.Cluster = hashesOf(t, p, dir)
		case file.fixture == "books":
			queries, f.Books = booksQueries, hashesOf(t, p, dir)
		case file.fixture == "payments":
			queries, f.Payments = withPayments[0].expected(t, file.name), hashesOf(t, p, dir)
		case file.fixture == "tiered":
			queries, f.Tiered = withPayments[0].expected(t, file.name), hashesOf(t, p, dir)
		case file.fixture == "quarters":
			queries, f.Quarters = withQuarters[0].expected(t, file.name), hashesOf(t, p, dir)
		case file.fixture == "copies":
			queries = withQuarters[0].expected(t, file.name)
			*copies[file.inside] = hashesOf(t, p, dir)
		case file.fixture == "parties":
			queries, f.Parties = withParties[0].expected(t, file.name), hashesOf(t, p, dir)
		case file.fixture == "sites":
			queries = withParties[0].expected(t, file.name)
			*copies[file.inside] = hashesOf(t, p, dir)
		case file.fixture == "halts":
			queries, f.Halts = withHalts[0].expected(t, file.name), hashesOf(t, p, dir)
		case file.fixture == "joins":
			queries, f.Joins = withHalts[0].expected(t, file.name), hashesOf(t, p, dir)
		case ledgers[file.fixture] != nil:
			queries = withShares[0].expected(t, file.name)
			*ledgers[file.fixture] = hashesOf(t, p, dir)
		default:
			queries, f.Recovered = booksQueries, hashesOf(t, p, dir)
			f.Founded.Ledger = ledgerHash.FindString(p.run(t, "genesis", r.file("founded.genesis")))
		}
		var elements []string
		for _, q := range p.ask(t, alone(dir), queries) {
			elements = append(elements,
				fmt.Sprintf(`{"sql": %s, "rows": %s}`, encode(t, q.SQL), rowLines(q.Rows)))
		}
		if !r.has(file.name) {
			writeList(t, r.file(file.name), elements)
		}
	}
	if !r.has("facts.json") {
		text, err := json.MarshalIndent(f, "", " ")
		check(t, err)
		check(t, os.WriteFile(r.file("facts.json"), append(text, '\n'), 0o644))
	}
}

// wholeTables returns a query for all columns of each table.
func wholeTables(t *testing.T, p program, dir string) (queries []query) {
	t.Helper()
	results := p.shell(t, alone(dir), "SELECT name, usage FROM tables",
		"SELECT table_name, name FROM columns")
	for _, table := range results[0] {
		var columns []string
		for _, c := range results[1] {
			if c["table_name"] == table["name"] {
				columns = append(columns, fmt.Sprintf("%q", c["name"]))
			}
		}
		name := fmt.Sprint(table["name"])
		if !takesArguments(table) && !slices.Contains(unrecordedTables, name) {
			queries = append(queries,
				query{SQL: "SELECT " + strings.Join(columns, ", ") + " FROM " + name})
		}
	}
	return queries
}

// takesArguments reports whether a row of the table "tables" is of a table-valued function.
func takesArguments(table row) bool {
	name := fmt.Sprint(table["name"])
	usage, _ := table["usage"].(string)
	return usage != "" || name == "trial" || strings.HasPrefix(name, "verify_")
}

// submatches returns the first group of every match.
func submatches(re *regexp.Regexp, text string) (all []string) {
	for _, m := range re.FindAllStringSubmatch(text, -1) {
		all = append(all, m[1])
	}
	return all
}

var (
	stateHash  = regexp.MustCompile(`state hash at the end is (\w+)`)
	ledgerHash = regexp.MustCompile(`[0-9a-f]{64}`)
)

func hashesOf(t *testing.T, p program, dir string) hashes {
	t.Helper()
	states := submatches(stateHash, p.run(t, "verify", dir, pinTo(t, dir)))
	if len(states) == 0 {
		t.Fatal("juno verify prints no state hash")
	}
	status := decodeAll[[]row](t, p.run(t, "status", dir, "--format", "json"))
	return hashes{State: states[0], Ledger: fmt.Sprint(status[0][0]["ledger"])}
}
