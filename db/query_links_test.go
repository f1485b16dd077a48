package db

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/internal/columns"
	"juno/db/internal/store"
	"juno/internal/access/scope"
	"juno/internal/test/testenv"
)

// reversalBooks returns books in which entries, groups, captures and reversals are reversed in
// every way that the rules have: whole, in part, by id, by another client and in their own command.
func reversalBooks(rules, entries int) *writer {
	w, r := newWriter(), rand.New(rand.NewPCG(uint64(rules), 0))
	w.genesis.Open, w.genesis.Contracts = true, uint8(rules)
	w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
	w.text("CreateCurrency USD 2")
	w.text(`Group { Open "ann" floor none; Open "cy" floor none; Open "shop" floor none }`)
	w.text(`Post ref "kept" debit "ann" 4 USD, credit "cy" 4 USD`)
	shapes := []string{
		`Post ref "$n" $m`, `Post ref "$n" $m`, `Post $m`, `Post id "$n" $m`,
		`Group ref "$n" { Post ref "$nm" $m; Post $m; Post id "$n" $m }`,
		`Group ref "$n" { Post ref "$nm" $m; Post $m }`,
		`Group ref "$n" { Post ref "$nm" $m; Reverse "$nm" amount 1 USD; Post $m }`,
		`Group { Post ref "$n" $m; Reverse "$n" ref "$nm" }`,
		`Group { Post ref "$n" $m; Reverse "$n" ref "$nm"; Reverse "$nm" }`,
		`Post ref "$n" pending for 1 seconds then capture $m`,
		`Group { Post ref "$n" pending $m; Capture "$n" }`, `Capture "$e" amount 1 USD keep`,
		`Reverse "$e"`, `Reverse "$e" ref "$n"`, `Reverse "$e" ref "$n"`, `Reverse "$em" ref "$n"`,
		`Reverse "$e" ref "$n" amount 2 USD`, `Reverse id "$e" ref "$n"`,
		`Reverse "$e" of "alice" ref "$n"`, `Reverse "$e" of "bob" ref "$n"`,
	}
	for n := 0; len(w.log.entries) < entries; n++ {
		payer := []string{"ann", "shop"}[r.IntN(2)]
		moves := fmt.Sprintf(`debit %q 4 USD, credit "cy" 4 USD`, payer)
		text := strings.NewReplacer("$n", fmt.Sprint(n), "$m", moves,
			"$e", fmt.Sprint(n-1-r.IntN(1+[]int{6, n}[r.IntN(4)/3])),
		).Replace(shapes[r.IntN(len(shapes))])
		switch r.IntN(12) {
		case 0:
			w.asBob("%s", text)
		case 1:
			w.time += 1000
			w.log.append(w.entry(juno.EntryNoop, nil))
		default:
			w.text("%s", text)
		}
	}
	return w
}

// linkQueries have $t for AS OF.
const linkQueries = `SELECT log_index, entry, reverses, reversed_by FROM journal $t
SELECT log_index, reversed_by FROM journal $t WHERE reversed_by IS NOT NULL ORDER BY 1 DESC
SELECT reverses, reversed_by, forced FROM journal $t WHERE reverses IS NULL OR reversed_by > 90
SELECT reverses, as_of FROM journal $t WHERE reversed_by IS NULL AND reverses <> 0
SELECT reversed_by, reverses_actor, refunded FROM journal $t WHERE reversed_by < 150
SELECT count(reverses), count(DISTINCT reversed_by), min(reverses), sum(reversed_by) FROM journal $t
SELECT reversed_by, reverses IS NULL, count(*) FROM journal $t GROUP BY 1, 2
SELECT DISTINCT reversed_by - reverses FROM journal $t
SELECT log_index, entry FROM journal $t ORDER BY reversed_by, reverses DESC LIMIT 70
SELECT r.entry, o.entry FROM journal $t r JOIN journal $t o ON o.reversed_by = r.log_index
SELECT sum(amount) FROM postings $t JOIN journal $t USING (log_index, entry) WHERE reverses IS NULL`

// checkLinks compares the links of blocks with those of the log: at the head, at an earlier entry,
// in a transaction, and for a limited reader.
func checkLinks(t *testing.T, l *Ledger, r *rand.Rand) {
	t.Helper()
	const writes = `Group { Reverse "kept"; Post ref "u" debit "ann" 1 USD, credit "cy" 1 USD; ` +
		`Reverse "u" }`
	engines, head := eagerEngines(t, l)[:2], l.Applied()
	ann, _ := scope.New([]string{"ann"})
	for pattern := range strings.Lines(linkQueries) {
		e, now := engines[r.IntN(2)], strings.ReplaceAll(pattern, "$t", "")
		earlier := strings.ReplaceAll(pattern, "$t",
			fmt.Sprint("AS OF ", head-juno.Index(r.IntN(int(head-l.FirstEntry())))))
		limited := scope.With(t.Context(), ann.For("alice"))
		for _, err := range []error{
			e.check(t.Context(), t, now, ""), e.check(t.Context(), t, earlier, ""),
			e.check(t.Context(), t, now, writes), e.check(limited, t, now, ""),
		} {
			if err != nil {
				t.Fatalf("%s: %v", pattern, err)
			}
		}
	}
}

func TestLinksOfBlocksAgreeWithTheLog(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	for rules := juno.RulesJournal; rules <= int(juno.RulesVersion()); rules++ {
		w, r := reversalBooks(rules, 300), rand.New(rand.NewPCG(1, 1))
		l := mustOpen(t, w.smallBlocks(t.TempDir(), 30))
		for entries := range slices.Chunk(w.log.entries, 150) {
			mustApply(t, l, entries...)
			checkLinks(t, l, r)
		}
		checkQueries(t, mustEngine(t, l), []queryCase{
			{"SELECT count(reversed_by) > 30 AND count(reverses) > 30 FROM journal", "1"},
		})
		want := secondaryRecords(t, l)
		closeUnindexed(t, l, 0)
		checkLinks(t, applyAll(t, mustOpen(t, asReader(t, l.options))), r)
		if got := secondaryRecords(t, mustOpen(t, l.options)); !sameRecords(got, want) {
			t.Errorf("rules %d: %d records were built, want %d others", rules, len(got), len(want))
		}
	}
}

func TestLinksAfterASnapshot(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	w, r := reversalBooks(int(juno.RulesVersion()), 300), rand.New(rand.NewPCG(2, 1))
	whole := applyAll(t, mustOpen(t, w.options(t.TempDir())))
	o := baseAt(t, w, 100)
	o.blockEntries = 30
	l := applyInParts(t, mustOpen(t, o), w.log.LastIndex(), r)
	checkLinks(t, l, r)
	want := secondaryRecords(t, l)
	closeUnindexed(t, l, 0)
	if got := secondaryRecords(t, mustOpen(t, l.options)); !sameRecords(got, want) {
		t.Errorf("%d records were built, want %d others", len(got), len(want))
	}
	if err := whole.Close(); err != nil {
		t.Fatal(err)
	}
	o.Dir = whole.options.Dir
	if f := compared(t, o); !f.OK {
		t.Errorf("a store with the whole history: %+v", f)
	}
	lost := want[slices.IndexFunc(want, func(r store.Record) bool {
		return store.SecondaryIndexOf(r.Key) == store.IndexReversed &&
			r.Version > store.Version(200)
	})]
	lost.Value = []byte{2}
	if forged, s := forgedCopy(t, o, lost); s.Close() != nil || compared(t, forged).OK {
		t.Error("a changed record is not found")
	}
}

// The links of entries with references need no log, also in the first statement of a process.
func TestLinksAreNotReadFromTheLog(t *testing.T) {
	testenv.Slow(t)
	defer columns.SetBlockEntries(512)()
	w := auditBooks(1, 20)
	for i := range 1500 {
		w.text(`Post ref "p%d" debit "expenses:e01" 1 USD, credit "assets:bank:0" 1 USD`, i)
		w.text(`Reverse "p%d" ref "r%[1]d"`, i)
	}
	l, _, log := countedLedger(t, w)
	e := mustEngine(t, tunedLedger{l, eagerLimits})
	query(t, e, "SELECT count(*) FROM postings") // which waits for the blocks
	for _, text := range []string{
		"SELECT count(reverses), max(reversed_by) FROM journal",
		"SELECT memo, reversed_by FROM journal WHERE reverses IS NULL",
		"SELECT max(reverses_actor), max(reverses_entry), count(refunded) FROM journal",
	} {
		if n := entriesRead(t, e, &log.readLog, text, false); n > 600 {
			t.Errorf("%s reads %d entries", text, n)
		}
	}
}
