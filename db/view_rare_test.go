package db

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/internal/store"
	"juno/db/sql"
	sqlquery "juno/internal/query"
	"juno/internal/test/testenv"
)

// rareBooks returns an open ledger of payments, among which a few commands make or change an
// account in every possible way, have a cosigner, or emit an event.
func rareBooks(t *testing.T, entries int) *writer {
	w, r := newBookWriter(), rand.New(rand.NewPCG(1, 0))
	cosigner := juno.NewPrivateKey([juno.SeedBytes]byte{77})
	w.genesis.Open = true
	zoe := w.genesis.Clients[0]
	zoe.Name, zoe.Public = "zoe", cosigner.Public()
	w.genesis.Clients = append(w.genesis.Clients, zoe)
	w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
	w.text("CreateCurrency USD 2")
	w.text(`Group { Open "a" floor none; Open "b" }`)
	const pay = `Post debit "a" 1 USD, credit "b" 1 USD`
	for i := 0; len(w.log.entries) < entries; i++ {
		rotate := fmt.Sprintf(`(rotate-guard! "n%d" (client-guard "bob"))`, i)
		switch r.IntN(900) {
		case 0:
			w.text(`Open "n%d" kind asset`, i)
		case 1:
			w.transfer("a", fmt.Sprint("n", i), 1)
		case 2:
			w.text(`Post ref "%d" pending debit "a" 1 USD, credit "n%[1]d" 1 USD`, i)
		case 3:
			w.text(`Group { SetAccount "b" status frozen; SetAccount "b" status open }`)
		case 4, 5:
			w.text(`(create-account! "n%d" (client-guard "alice"))`, i)
			w.text("%s", []string{rotate, inGroup(rotate)}[i%2])
		case 6:
			w.request++
			c := juno.Command{Request: w.request, Language: juno.LanguageJournal, Text: pay}
			err := c.NameCosigners(w.client.Public().ID(), zoe.Public.ID())
			if err = cmp.Or(err, c.Cosign(cosigner, w.genesis.ID())); err != nil {
				t.Fatal(err)
			}
			w.log.append(w.entry(juno.EntryCommand, c.Payload()))
		case 7:
			emit := fmt.Sprintf(`(emit! "seen" %d)`, i)
			w.text("%s", []string{emit, inGroup(emit)}[r.IntN(2)])
		default:
			w.text(pay)
		}
	}
	return w
}

func rowsFrom(t *testing.T, e *sql.Engine, text string, fromLog bool) (all []string) {
	t.Helper()
	r := sqlquery.Request{Query: juno.Query{Text: text}, FromLog: fromLog}
	rows, err := e.Query(t.Context(), r.Encode())
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		all = append(all, fmt.Sprint(row))
	}
	if len(all) == 0 || rows.Err() != nil {
		t.Fatalf("%s: %d rows, %v", text, len(all), rows.Err())
	}
	return all
}

func TestRareEntriesAreIndexed(t *testing.T) {
	testenv.Slow(t)
	const entries = 9000
	l, e, log := countedLedger(t, rareBooks(t, entries))
	l.columns.stop() // building blocks in the background reads the log too
	const first = "SELECT * FROM account_changes LIMIT 1"
	if n := entriesRead(t, e, &log.readLog, first, false); n > entries/4 {
		t.Errorf("the first row reads %d entries", n)
	}
	queries := []string{
		"SELECT * FROM account_changes %s WHERE true %s",
		"SELECT * FROM account_changes %s WHERE field = 'guard' AND old_value IS NOT NULL %s",
		"SELECT *, cosigners FROM commands %s WHERE cosigners IS NOT NULL %s",
		"SELECT * FROM events %s WHERE true %s",
	}
	// The index is first behind the range, then ends within it, and at last is ahead of the view.
	for _, c := range [][2]string{
		{"", "AND log_index > 4000"},
		{"AS OF 3500", ""},
		{"", "ORDER BY log_index DESC"},
		{"AS OF 4200", ""},
		{"", ""},
		{"AS OF 7000", "AND log_index > 2000"},
	} {
		for _, format := range queries {
			text := fmt.Sprintf(format, c[0], c[1])
			got, want := rowsFrom(t, e, text, false), rowsFrom(t, e, text, true)
			if !slices.Equal(got, want) {
				t.Errorf("%s\n got %q\nwant %q", text, got, want)
			}
		}
	}
	for _, format := range queries {
		text := fmt.Sprintf(format, "", "")
		if n := entriesRead(t, e, &log.readLog, text, false); n > entries/30 {
			t.Errorf("%s reads %d entries", text, n)
		}
	}
	// These rules have no stored index of events, but the whole chunks have been searched.
	const events = "SELECT * FROM events WHERE log_index < 8000"
	if n := entriesRead(t, e, &log.readLog, events, false); n > 0 {
		t.Errorf("a repeated query of events reads %d entries", n)
	}
}

// Results that are too large to search leave their entries to be read.
func TestEventsAmongLargeResults(t *testing.T) {
	testenv.Slow(t)
	w := rareBooks(t, 1500)
	for i := range 40 {
		w.text(`(emit! "large" "%d%s")`, i, strings.Repeat("x", 4000))
	}
	_, e, _ := countedLedger(t, w)
	const text = "SELECT op FROM events WHERE name = 'large'"
	if rows := rowsFrom(t, e, text, false); len(rows) != 40 {
		t.Errorf("got %d events, want 40", len(rows))
	}
}

// The entries of a busy account are not read from the log to find its few reversals.
func TestOpenItemsOfABusyAccount(t *testing.T) {
	testenv.Slow(t)
	const rounds = 1500
	const pay = `date 2020-01-01 debit "a" 5 USD, credit "bank" 5 USD`
	w := cardBooks(0)
	w.text(`Group { Open "a" floor none; Open "b"; Open "bank" kind asset floor none }`)
	w.text(`Group ref "both" { Post ref "one" %s; Post ref "two" %[1]s }`, pay)
	for i := range rounds {
		w.text(`Post ref "b%d" %s`, i, pay)
		w.text(`Post ref "c%d" debit "a" 1 USD, credit "b" 1 USD`, i)
		w.text(`Reverse "c%d" ref "r%[1]d"`, i)
	}
	w.text(`Reverse "b7" ref "whole" date 2020-01-02`)
	w.text(`Reverse "b8" ref "part" date 2020-01-02 amount 2 USD`)
	w.text(`Reverse "both" ref "group" date 2020-01-02`)
	l, e, log := countedLedger(t, w)
	l.columns.stop()
	const text = "SELECT reference, amount FROM open_items('bank', '2020-12-31')"
	got, want := rowsFrom(t, e, text, false), rowsFrom(t, e, text, true)
	if !slices.Equal(got, want) {
		t.Errorf("%d rows differ from the %d rows of the log", len(got), len(want))
	}
	checkQueries(t, e, []queryCase{
		{text + " WHERE reference NOT LIKE 'b%' OR reference IN ('b7', 'b8')", "b8|-5;part|2"},
	})
	if n := entriesRead(t, e, &log.readLog, text, false); n > rounds/5 {
		t.Errorf("it reads %d entries", n)
	}
}

// The open items of an account do not depend on the reversals of other accounts.
func TestOpenItemsReadOnlyTheirAccount(t *testing.T) {
	testenv.Slow(t)
	const rounds = 1500
	w := rareBooks(t, 0)
	w.text(`Open "bank" kind asset floor none`)
	for _, name := range []string{"cheque", "mistake"} {
		w.text(`Post ref %q date 2020-01-01 debit "a" 5 USD, credit "bank" 5 USD`, name)
	}
	for i := range rounds {
		w.text(`Post ref "c%d" debit "a" 1 USD, credit "b" 1 USD`, i)
		w.text(`Reverse "c%d" ref "r%[1]d"`, i)
	}
	w.text(`Reverse "mistake" ref "undone" date 2020-01-02`)
	l, e, log := countedLedger(t, w)
	l.columns.stop()
	const text = "SELECT reference FROM open_items('bank', '2020-12-31')"
	if rows := rowsFrom(t, e, text, false); len(rows) != 1 || !strings.Contains(rows[0], "cheque") {
		t.Errorf("got %q, want only the cheque", rows)
	}
	if n := entriesRead(t, e, &log.readLog, text, false); n > rounds/10 {
		t.Errorf("it reads %d entries", n)
	}
}

// The indexes of callers and events begin with the upgrade of the rules.
func TestCallersAndEventsAroundAnUpgrade(t *testing.T) {
	testenv.Slow(t)
	const entries = 3000
	w := rareBooks(t, entries)
	w.text(`(emit! "early" 1)`)
	w.text(`Post by "refused" debit "a" 1 USD, credit "b" 1 USD`)
	upgrade := juno.ModeChange{Rules: juno.RulesShares, Nonce: 1}
	w.log.append(w.entry(juno.EntryMode, upgrade.Payload()))
	for i := range entries {
		switch i % 1000 {
		case 0:
			w.text(`Post by "ann" debit "a" %d USD, credit "b" 1 USD`, 1+i%3)
		case 1:
			w.text(`(emit! "long" %q)`, strings.Repeat("x", 300))
		case 2:
			w.text(`Group { %s Do "(emit! \"late\" 1)" }`,
				strings.Repeat(`Post debit "a" 1 USD, credit "b" 1 USD; `, 31+i/1000))
		default:
			w.text([]string{
				`(emit! "short" %d)`, `Post memo "by %d" debit "a" 1 USD, credit "b" 1 USD`,
			}[i%2], i)
		}
	}
	l, e, log := countedLedger(t, w)
	l.columns.stop()
	for _, table := range []string{"callers", "events"} {
		for _, rest := range []string{
			"", "ORDER BY 1 DESC", "AS OF 3500", "WHERE log_index BETWEEN 2900 AND 4200",
		} {
			text := "SELECT * FROM " + table + " " + rest
			got, want := rowsFrom(t, e, text, false), rowsFrom(t, e, text, true)
			if !slices.Equal(got, want) {
				t.Errorf("%s\n got %.999q\nwant %.999q", text, got, want)
			}
			if n := entriesRead(t, e, &log.readLog, text, false); n > entries/30 {
				t.Errorf("%s reads %d entries", text, n)
			}
		}
	}
	checkQueries(t, e, []queryCase{
		{"SELECT count(*) FROM callers", "3"},
		{"SELECT sum(op) FROM events WHERE name = 'late'", "192"},
	})
	// Release 0.9.0 compares the records of a ledger whose rules it knows.
	for _, r := range secondaryRecords(t, l) {
		index := store.SecondaryIndexOf(r.Key)
		if (index == store.IndexCalled || index == store.IndexEvents) && r.Version < entries+4 {
			t.Errorf("the record %q precedes the upgrade", r.Key)
		}
	}
}

// A view that reads only the log takes every value of diffs from the store, and parses each command
// in memory of its own.
func TestLongScansOfDiffsAndOperations(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	w := holdBooks(7, 1100)
	for i := range 5 {
		w.text(`(transfer! "ann" "shop" "USD" 0.25)`)
		w.text(`Post debit "ann" 1.05 USD, credit "shop" 1.05 USD`)
		w.text(`Post debit "ann" 1 USD, credit "ann" 1 USD`)
		w.text(`Group { Do "(transfer! \"ann\" \"cy\" \"USD\" 0.5)"; Open "o%d" }`, i)
		w.transfer("ann", fmt.Sprint("o", i), 1)
	}
	_, e, _ := countedLedger(t, w)
	checkQueries(t, e, []queryCase{
		{"SELECT max(status) FROM commands WHERE log_index > last_index() - 25", "applied"},
	})
	for _, text := range []string{
		"SELECT * FROM operations",
		"SELECT * FROM operations ORDER BY log_index DESC, op DESC",
		"SELECT * FROM diffs",
		"SELECT log_index, item FROM diffs",
		"SELECT * FROM diffs AS OF 500 WHERE log_index > 300",
		"SELECT * FROM diffs ORDER BY log_index DESC",
		"SELECT d.* FROM commands c JOIN diffs d USING (log_index) WHERE c.kind = 'Capture'",
	} {
		got, want := rowsFrom(t, e, text, false), rowsFrom(t, e, text, true)
		if !slices.Equal(got, want) {
			t.Errorf("%s\n got %.999q\nwant %.999q", text, got, want)
		}
	}
}

// The blocks of journal lack every second command here. Those are read from the log in one pass.
func TestBlocksOfCommandsReadTheLogOnce(t *testing.T) {
	testenv.Slow(t)
	const entries = 6000
	w := rareBooks(t, 0)
	for i := range entries {
		w.text(`Post memo %q debit "a" 1 USD, credit "b" %d USD`, strings.Repeat("x", 100), 1+i%2)
	}
	l, e, log := countedLedger(t, w)
	l.columns.stop()
	const text = "SELECT status, count(*) FROM commands GROUP BY 1"
	if n := entriesRead(t, e, &log.readLog, text, false); n > entries*5/4 {
		t.Errorf("it reads %d entries", n)
	}
}
