package metamorphic

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"juno"
)

// sameness says in which observations a table has the same rows.
type sameness int

const (
	// everywhere: in all configurations, apart from positions.
	everywhere sameness = iota
	// perGrouping: where commands were grouped alike, so also before and after a COMMIT.
	perGrouping
	// perLedger: on all nodes and copies of one ledger.
	perLedger
	// perNode: nowhere. The table is only read.
	perNode
)

// table says how a table of the ledger is observed.
type table struct {
	same      sameness
	arguments string // of a table function
	where     string // a clause that the table requires
	// empty is the reason why no script gives it rows.
	empty string
}

const (
	lastDay  = "('2098-12-31')"
	allDays  = "('2024-02-01', '2098-12-31')"
	quarters = "('quarter', '2024-01-01', '2025-03-31')"
	// Below rules version 4 there are no prices.
	inDollars = "('2024-02-01', '2098-12-31', (SELECT max(quote) FROM prices))"
	// The account checking is missing below rules version 3.
	ofChecking = "((SELECT max(name) FROM accounts WHERE name IN ('bob', 'checking')), " +
		"'2098-12-31')"
)

// tables has every table of the product. One that is missing here fails every run.
var tables = map[string]table{
	"accounts": {}, "account_changes": {}, "currencies": {}, "trial_balance": {},
	"transfers": {}, "postings": {}, "journal": {}, "journal_tags": {}, "entry_references": {},
	"pending_entries": {}, "pending_postings": {}, "prices": {}, "assertions": {}, "imports": {},
	"modules": {}, "functions": {}, "guards": {}, "events": {}, "orders.items": {},
	"pending_changes": {},
	"import_links":    {},

	"balances":            {arguments: lastDay},
	"balance_sheet":       {arguments: "('2024-08-31')"},
	"income_statement":    {arguments: allDays},
	"trial_balance_for":   {arguments: allDays},
	"closing_postings":    {arguments: allDays},
	"balance_sheet_by":    {arguments: quarters},
	"income_statement_by": {arguments: quarters},
	"conversions":         {arguments: inDollars},
	"open_items":          {arguments: ofChecking},
	"statement":           {arguments: "('shared')"},
	"account_statement":   {arguments: "('bob', '2024-01-01', '2098-12-31')"},

	"accounts_history": {same: perGrouping}, "operations": {same: perGrouping},
	"diffs": {same: perGrouping},

	"commands": {same: perLedger}, "log": {same: perLedger}, "keys": {same: perLedger},
	"settings": {same: perLedger}, "restatements": {same: perLedger},
	"callers": {same: perLedger},
	"trial": {same: perLedger, where: " WHERE command = 'transfer(bob->ann, 1 USD)' " +
		"AND signers = 'bob'"},

	"proofs": {same: perNode}, "nodes": {same: perNode}, "snapshots": {same: perNode},
	"evidence": {same: perNode}, "denied": {same: perNode},
}

// unobserved has the reasons for the tables that are in no observation.
var unobserved = map[string]string{
	"verify_all verify_balances verify_chain verify_proofs verify_signatures verify_snapshot": "" +
		"every run ends with verify_all(), which calls the others",
	"generate_series json_each json_tree tables columns": "they read no data of the ledger",
}

// listed reports whether a name is among the words in the keys of a map of reasons.
func listed(reasons map[string]string, name string) bool {
	for names := range reasons {
		if slices.Contains(strings.Fields(names), name) {
			return true
		}
	}
	return false
}

var (
	// positionColumns depend on an entry's position, on random keys or on request numbers, besides
	// the columns whose type is a log index or a time.
	positionColumns = strings.Fields(`transfer_id payment_id owner_key key_id public_key request_id
		introduced_by revoked_by payload_hash prev_hash`)
	// groupingColumns count the commands, or the statements within one.
	groupingColumns = strings.Fields("entry reverses_entry op step version")
)

// source is a table with the columns that the product lists for it.
type source struct {
	juno.TableInfo
	table
}

// sources returns the tables that are the same at least as widely as given.
func (w *world) sources(same sameness) (all []source) {
	for _, info := range w.schema().Tables {
		t, ok := tables[info.Name]
		if !ok && !listed(unobserved, info.Name) {
			works.failf("the table %s is not observed: add it to tables, and a generator that "+
				"gives it rows", info.Name)
		}
		if w.engine != nil && info.Name == "log" {
			// A copy does not know the engine, and names the leaders that Juno's own would have.
			info.Columns = slices.DeleteFunc(slices.Clone(info.Columns),
				func(c juno.ColumnInfo) bool { return c.Name == "leader" })
		}
		if ok && t.same <= same {
			all = append(all, source{info, t})
		}
	}
	return all
}

func (s source) has(column string) bool {
	return slices.ContainsFunc(s.Columns, func(c juno.ColumnInfo) bool { return c.Name == column })
}

// columns returns the columns that are the same as widely as given, with an alias of the table.
func (s source) columns(alias string, same sameness) (all []string) {
	for _, c := range s.Columns {
		position := c.Kind == juno.LogIndex || c.Kind == juno.Instant ||
			slices.Contains(positionColumns, c.Name)
		grouping := slices.Contains(groupingColumns, c.Name)
		if s.Name == "entry_references" && c.Name == "digest" && same < perLedger {
			// The records of an import have the positions of linked entries.
			all = append(all, fmt.Sprintf("CASE WHEN %s.reference NOT LIKE 'import:run:%%' "+
				"THEN %[1]s.digest END", alias))
		} else if (!position || same >= perLedger) && (!grouping || same >= perGrouping) {
			all = append(all, fmt.Sprintf("%s.%q", alias, c.Name))
		}
	}
	return all
}

// scan returns the query for all rows.
func (s source) scan(same sameness) string {
	return fmt.Sprintf("SELECT %s FROM %s%s a%s", strings.Join(s.columns("a", same), ", "), s.Name,
		s.arguments, s.where)
}

func scans(sources []source, same sameness) (queries []string) {
	for _, s := range sources {
		queries = append(queries, s.scan(same))
	}
	return queries
}

// drawQuery returns a filter of one table, or of a join of two. It shows no position, but its
// conditions use them.
func drawQuery(r *rand.Rand, sources []source, same sameness) string {
	a := oneOf(r, sources...)
	columns, from := a.columns("a", same), a.Name+a.arguments+" a"
	keys := []string{"log_index", oneOf(r, "entry", "reference")}
	if same >= perGrouping {
		keys = keys[:1+r.IntN(2)]
	}
	lacksKey := func(s source) bool { return !s.has(keys[0]) || !s.has(keys[len(keys)-1]) }
	if !lacksKey(a) && r.IntN(3) > 0 {
		b := oneOf(r, slices.DeleteFunc(slices.Clone(sources), lacksKey)...)
		columns = append(columns, oneOf(r, b.columns("b", same)...)+" AS joined")
		from = fmt.Sprintf("%s a %s %s b USING (%s)", a.joined(keys, same),
			oneOf(r, "JOIN", "LEFT JOIN"), b.joined(keys, same), strings.Join(keys, ", "))
	}
	if a.has("log_index") && same >= perGrouping && r.IntN(4) == 0 {
		columns = append(columns, "dense_rank() OVER (ORDER BY a.log_index) AS place")
	}
	return fmt.Sprintf("SELECT %s FROM %s WHERE %s", strings.Join(columns, ", "), from,
		oneOf(r, a.conditions()...))
}

// joined returns the table as an item of a join by some keys. All changes of a pending entry have
// its reference, and the grouping decides which of them share a log index.
func (s source) joined(keys []string, same sameness) string {
	if s.Name == "pending_changes" && same == everywhere && slices.Contains(keys, "reference") {
		return "(SELECT * FROM pending_changes WHERE event = 'placed')"
	}
	return s.Name + s.arguments
}

// conditions returns conditions on the table with the alias a.
func (s source) conditions() []string {
	all := []string{"true"}
	for _, c := range s.Columns {
		var tests []string
		switch {
		case c.Name == "reversed_by" || c.Name == "ended_index":
			tests = []string{"IS NULL", "IS NOT NULL"}
		case c.Kind == juno.LogIndex:
			tests = []string{"> 0"}
		case c.Name == "expires_at": // no run waits for the deadline of an entry that has ended
			tests = []string{"> now() - interval '24 hours'", "<= now() + interval '1 minute'"}
		case c.Kind == juno.Instant:
			tests = []string{"> now() - interval '24 hours'", "<= now()"}
		case c.Name == "amount" || c.Name == "balance":
			tests = []string{"> 20"}
		case slices.Contains([]string{"account", "name", "source", "target", "actor"}, c.Name):
			tests = []string{"= 'ann'", "LIKE 'bob%'"}
		}
		for _, test := range tests {
			all = append(all, fmt.Sprintf("a.%q %s", c.Name, test))
		}
	}
	return all
}

func drawQueries(r *rand.Rand, sources []source, same sameness, n int) (queries []string) {
	for range n {
		queries = append(queries, drawQuery(r, sources, same))
	}
	return queries
}

// transactionQueries returns queries for a transaction. Without the whole history, or in the shell
// of a release, it only reads the balances.
func (w *world) transactionQueries() []string {
	if w.shortened || w.nodes == nil {
		return []string{balancesQuery}
	}
	drawn := drawQueries(w.rand, w.sources(perGrouping), perGrouping, w.rand.IntN(5))
	return append(drawn, oneOf(w.rand, columnQueries...))
}
