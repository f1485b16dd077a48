package db

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"juno/db/internal/columns"
	"juno/db/internal/vector"
	"juno/internal/test/reference"
	"juno/internal/test/testenv"
)

// The tests of this file count the work of queries with few rows, on books in which those rows lie
// far apart.

// sparseAccounts is the number of customers in sparseBooks.
const sparseAccounts = 2500

// sparse is a ledger with engines that have the usual limits.
type sparse struct {
	*testing.T
	comparedEngines
	l   *Ledger
	log *readLog
}

// sparseBooks returns books that begin with the openings of their accounts, and end with as many
// commands that move no money either.
func sparseBooks(t *testing.T) sparse {
	t.Cleanup(columns.SetBlockEntries(1024))
	w := cardBooks(0)
	w.text(`Open "bank" kind asset floor none`)
	for i := range sparseAccounts {
		w.text(`Open "c:%04d" floor none`, i)
	}
	for i := range 3 * sparseAccounts {
		customer := i % sparseAccounts
		w.text(`Post ref "p%04d" date 2020-01-01 debit "bank" 5 USD, credit "c:%04d" 5 USD`, i,
			customer)
		switch {
		case i%500 == 13: // the balances are not in the order of their names
			w.text(`Post debit "c:%04d" 2 USD, credit "c:%04d" 2 USD`, customer+1, customer)
			w.text(`Post debit "c:%04d" 2 USD, credit "c:%04[1]d" 2 USD`, customer)
			w.text(`SetAccount "c:%04d" tag "risk" "r%d"`, customer, i)
			w.text(`Post ref "h%d" pending debit "c:%04d" 1 USD, credit "bank" 1 USD`, i, customer)
		case i%1000 == 7:
			w.text(`Reverse "p%04d" ref "whole%[1]d" date 2020-01-02`, i)
		case i%25 == 0:
			w.text(`Reverse "p%04d" ref "part%[1]d" date 2020-01-02 amount 2 USD`, i)
		case i%60 == 1:
			w.text(`Tag "p%04d" "disputed" "yes"`, i)
		}
	}
	for i := range sparseAccounts {
		w.text(`Tag "p%04d" "seen" "yes"`, i)
	}
	l, _, log := countedLedger(t, w)
	e := newComparedEngines(t, l, vector.LimitsOf(l))
	query(t, e.fast, "SELECT count(*) FROM postings") // which waits for the blocks
	l.columns.stop()
	return sparse{t, e, l, &log.readLog}
}

// keepRows compares the rows of a query with those of the plain path, also in a transaction.
func (s sparse) keepRows(text string) {
	s.Helper()
	const write = `Post debit "c:0013" 1 USD, credit "c:0011" 1 USD`
	for _, writes := range []string{"", write} {
		if err := s.check(s.Context(), s.T, text, writes); err != nil {
			s.Errorf("%s: %v", text, err)
		}
	}
}

// readAtMost checks how many entries of the log each query reads, and its rows.
func (s sparse) readAtMost(entries int64, texts ...string) {
	s.Helper()
	for _, text := range texts {
		if n := entriesRead(s.T, s.fast, s.log, text, false); n > entries {
			s.Errorf("%s reads %d entries, want at most %d", text, n, entries)
		}
		s.keepRows(text)
	}
}

func TestPagesPassEntriesWithoutRows(t *testing.T) {
	testenv.Slow(t)
	reference.Exempt(t)
	s := sparseBooks(t)
	s.readAtMost(sparseAccounts/10,
		"SELECT * FROM journal ORDER BY log_index, entry LIMIT 20",
		"SELECT * FROM transfers ORDER BY log_index, op LIMIT 20",
		"SELECT * FROM postings ORDER BY log_index, op LIMIT 20",
		"SELECT * FROM pending_changes ORDER BY log_index LIMIT 2",
		"SELECT * FROM journal ORDER BY log_index DESC, entry DESC LIMIT 20",
		"SELECT * FROM transfers ORDER BY log_index DESC, op DESC LIMIT 20",
		"SELECT * FROM accounts_history ORDER BY log_index DESC LIMIT 20",
		"SELECT * FROM postings WHERE account LIKE 'c:%' ORDER BY log_index DESC, op DESC LIMIT 20")
	// These pages have rows on both sides of the change from the log to the blocks.
	s.keepRows("SELECT memo, reversed_by, tags FROM journal ORDER BY log_index LIMIT 20")
	s.keepRows("SELECT balance_after, date FROM postings ORDER BY log_index DESC LIMIT 20")
	s.keepRows("SELECT transfer_id, amount_minor FROM transfers LIMIT 20")
	for _, table := range []string{"journal", "postings", "transfers", "accounts_history"} {
		s.keepRows("SELECT * FROM " + table + " WHERE log_index > 2445 ORDER BY log_index LIMIT 50")
		s.keepRows(fmt.Sprintf("SELECT * FROM %s AS OF %d ORDER BY log_index DESC LIMIT 50", table,
			s.l.Applied()-sparseAccounts+90))
	}
	var texts []string
	for _, table := range []string{"journal", "postings", "transfers", "accounts_history"} {
		texts = append(texts, "SELECT * FROM "+table+" ORDER BY log_index LIMIT 1",
			"SELECT * FROM "+table+" ORDER BY log_index DESC LIMIT 1")
	}
	checkForReaders(t, smallBooks(t), texts...)
}

func TestHistoryByPrefixReadsItsAccounts(t *testing.T) {
	testenv.Slow(t)
	reference.Exempt(t)
	s := sparseBooks(t)
	const from = " FROM accounts_history WHERE name LIKE 'c:001%'"
	s.readAtMost(30, "SELECT name, currency, change, delta, balance, version, tags, log_index"+from,
		"SELECT name, delta, balance"+from+" AND log_index > 2600 ORDER BY log_index DESC")
	s.readAtMost(100, "SELECT *"+from, "SELECT *"+from+" ORDER BY log_index DESC LIMIT 9",
		"SELECT * FROM accounts_history AS OF 6000 WHERE name BETWEEN 'c:0005' AND 'c:0020'",
		// This account has too many changes to look them up.
		"SELECT * FROM accounts_history WHERE name LIKE 'ban%'")
}

func TestChangesOfAccountsInAShortRange(t *testing.T) {
	testenv.Slow(t)
	reference.Exempt(t)
	sparseBooks(t).readAtMost(10,
		"SELECT * FROM account_changes WHERE log_index BETWEEN 3000 AND 3600")
}

// Partial refunds are payments like any other, and so need no search.
func TestOpenItemsReadOnlyWholeReversals(t *testing.T) {
	testenv.Slow(t)
	reference.Exempt(t)
	s := sparseBooks(t)
	const text = "SELECT * FROM open_items('bank', '2020-12-31')"
	query(t, s.fast, text) // which indexes the dates of the newest entries
	s.readAtMost(50, text)
}

// A page reads the accounts that it shows, as a short range of the log does. Reading others would
// allocate for each.
func TestPagesOfHistoryReadOnlyTheirAccounts(t *testing.T) {
	testenv.Slow(t)
	reference.Exempt(t)
	s := sparseBooks(t)
	allocations := func(text string) float64 {
		return testing.AllocsPerRun(3, func() { query(t, s.fast, text) })
	}
	const all = "SELECT name, kind FROM accounts_history WHERE log_index > 2400 "
	page, short := all+"ORDER BY log_index LIMIT 50", all+"AND log_index <= 2450"
	if got, want := allocations(page), allocations(short); got > 1.2*want {
		t.Errorf("the page allocates %.0f times, and the range %.0f times", got, want)
	}
	s.keepRows(page)
}

func TestLastAccountsAreFoundByTheirNames(t *testing.T) {
	testenv.Slow(t)
	reference.Exempt(t)
	s := sparseBooks(t)
	for _, text := range []string{
		"SELECT name, balance FROM accounts ORDER BY name DESC, currency DESC LIMIT 20",
		"SELECT * FROM accounts WHERE name ILIKE 'C:1%' ORDER BY name DESC LIMIT 20",
		"SELECT * FROM trial_balance ORDER BY account DESC LIMIT 20",
	} {
		counts := &countedViews{Ledger: s.l, limits: vector.LimitsOf(s.l)}
		if query(t, mustEngine(t, counts), text); counts.accounts > 250 {
			t.Errorf("%s reads %d rows", text, counts.accounts)
		}
		s.keepRows(text)
	}
}

// The index of references cannot skip those of pending entries, which have no row in these tables.
func TestPagesRankBlocksAfterManyPendingReferences(t *testing.T) {
	testenv.Slow(t)
	reference.Exempt(t)
	defer columns.SetBlockEntries(1024)()
	w := cardBooks(0)
	for i := range 2500 {
		w.text(`Post ref "hold-%d" pending debit "ann" 5 USD, credit "shop" 5 USD`, i)
		w.text(`Post ref "paid-%d" debit "ann" 5 USD, credit "shop" 5 USD`, i)
	}
	w.text(`Post ref "a" debit "ann" 5 USD, credit "shop" 5 USD`)
	w.text(`Post debit "ann" 5 USD, credit "shop" 5 USD`)
	l, _, _ := countedLedger(t, w)
	e := newComparedEngines(t, l, vector.LimitsOf(l))
	query(t, e.fast, "SELECT count(*) FROM postings") // which waits for the blocks
	for _, text := range []string{
		"SELECT reference, date FROM journal j ORDER BY reference NULLS LAST LIMIT 20",
		"SELECT reference, side FROM postings j WHERE reference > 'b' ORDER BY 1, op LIMIT 20",
	} {
		if n := rowsOfStep(t, e.fast, text, "SCAN j"); n > 100 {
			t.Errorf("%s: %d rows are sorted", text, n)
		}
		if err := e.check(t.Context(), t, text, ""); err != nil {
			t.Errorf("%s: %v", text, err)
		}
	}
}

// The tag has too many entries for the search of ENTRIES OF EXISTS.
func TestExistsSkipsEntriesWithoutItsRows(t *testing.T) {
	testenv.Slow(t)
	reference.Exempt(t)
	s := sparseBooks(t)
	const exists = "EXISTS (SELECT 1 FROM journal_tags g WHERE g.log_index = p.log_index AND " +
		"g.entry = p.entry AND g.key = 'disputed')"
	const text = "SELECT p.account, p.log_index FROM postings p WHERE p.amount > 1 AND " + exists
	plan := strings.Join(query(t, s.fast, "EXPLAIN ANALYZE "+text), "\n")
	found := regexp.MustCompile(`CORRELATED SUBQUERY.*loops=(\d+)`).FindStringSubmatch(plan)
	if found == nil {
		t.Fatalf("the plan has no subquery:\n%s", plan)
	}
	if n, _ := strconv.Atoi(found[1]); n > 1000 {
		t.Errorf("the subquery runs %d times:\n%s", n, plan)
	}
	for _, text := range []string{
		text, text + " ORDER BY log_index DESC", text + " ORDER BY log_index, account DESC",
		strings.Replace(text, "AND EXISTS", "AND NOT EXISTS", 1),
		strings.Replace(text, "AND EXISTS", "AND op = 0 OR EXISTS", 1),
		strings.Replace(text, "g.key = 'disputed'", "g.key IN ('disputed', 'seen')", 1),
		strings.Replace(text, "g.entry = p.entry", "g.entry = p.op AND g.value > p.account", 1),
		"SELECT p.log_index, " + exists + " FROM postings p WHERE " + exists,
	} {
		s.keepRows(text)
	}
}
