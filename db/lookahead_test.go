package db

import (
	"fmt"
	"maps"
	"math/rand"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/internal/columns"
	"juno/db/internal/store"
	"juno/internal/test/testenv"
)

// decodedBooks returns random books under a rules version. With static, the text of every command
// but a capture gives its postings.
func decodedBooks(rules uint8, static bool) *bookDraw {
	d := &bookDraw{writer: newBookWriter(), Rand: rand.New(rand.NewSource(int64(rules)))}
	d.genesis.Contracts = rules
	d.log = newMemoryLog(juno.Pos{Hash: d.genesis.ID()})
	d.text("CreateCurrency USD 2")
	for _, name := range bookAccounts {
		d.text("Open %q floor none", name)
	}
	post := func() string {
		for {
			if text := d.post(); !static || !strings.Contains(text, " run ") {
				return text
			}
		}
	}
	d.posted = []string{post()}
	const pays = `debit "plain" 1 USD, credit "income" 1 USD`
	for i := range 3 * windowEntries {
		switch n := d.Intn(40); d.Intn(16) {
		case 0:
			d.text(`Group key "k%d" { Post ref "k%[1]d" memo "%d" %s }`, n, d.Intn(2), pays)
		case 1:
			d.text(`Group ref "g%d" { Post %s; Post ref "m%d" %[2]s }`, n, pays, n+d.Intn(2))
		case 2:
			d.text(`Group { %s; Open "o%d"; %s }`, post(), i, post())
		case 3:
			d.text(`Post debit "plain" 1 USD, debit "expense" 2 USD, credit "income" %d USD`, n%5)
		case 4: // which earlier rules do not read
			d.text(`Post id "01J%023d" %s`, n, pays)
		case 5:
			d.text("%s", labelled("plain", "income", fmt.Sprint("r", n)))
		case 6:
			d.text(`memo %d##CODEtransfer(plain->income->expense, %[1]d USD)`, n)
		case 9: // a text with two readings, and one that is signed with another language
			d.text(`a##CODEtransfer(plain->income, 1 USD)##CODEtransfer(plain->income, 2 USD)`)
			d.writer.command(juno.LanguageHoplite, post())
		case 10:
			d.text(`Post ref "h%d" memo "m" tag "a" "1" tag "e" "" pending %s, `+
				`debit "plain" 0 USD, credit "expense" 0 USD`, i, pays)
			d.text(`Capture "h%d" tag "b" "%d" debit "plain" 0.5 USD, credit "income" 0.5 USD keep`,
				i, n)
			d.text(`Group { Post %s; Capture "h%d" ref "c%[2]d" tag "a" "" }`, pays, i)
		case 7:
			d.text("%s", d.posted[d.Intn(len(d.posted))])
		case 8:
			if !static {
				d.command()
				d.text(`Tag "r%d" "later" "%[1]d"`, n)
				d.text(`Group { Do "transfer(plain->income, 1 USD)"; %s }`, post())
			}
		default:
			d.posted = append(d.posted, post())
			d.text("%s", d.posted[len(d.posted)-1])
		}
	}
	return d
}

// What is decoded ahead gives the results and the state of a machine that decodes by itself, and
// the blocks and indexes that the log gives.
func TestDecodingAheadChangesNothing(t *testing.T) {
	testenv.Long(t)
	for _, rules := range []uint8{juno.RulesJournal, juno.RulesAtomic} {
		for _, static := range []bool{false, true} {
			t.Run(fmt.Sprint(rules, static), func(t *testing.T) {
				checkDecodedBooks(t, decodedBooks(rules, static), static)
			})
		}
	}
}

func checkDecodedBooks(t *testing.T, d *bookDraw, static bool) {
	m := newModel(t, d.genesis, false)
	m.apply(t, d.log.entries...)
	log, o := &readLog{memoryLog: d.log}, d.smallBlocks(t.TempDir(), 100)
	o.Log = log
	l := mustOpen(t, o)
	var results []juno.Result
	for _, n := range []int{1, 40, windowEntries + 1, len(d.log.entries)} {
		rest := d.log.entries[len(results):]
		results = append(results, mustApply(t, l, rest[:min(n, len(rest))]...)...)
	}
	if _, got, err := l.StateHash(t.Context()); err != nil || got != m.hashes[len(results)] ||
		!slices.Equal(results, m.results[1:]) {
		t.Fatalf("other results, or the state hash %s: %v", got.Short(), err)
	}
	if err := l.columns.Build(t.Context(), l.Applied()+1); err != nil {
		t.Fatal(err)
	}
	if n := log.read.Load(); static != (n == 0) {
		t.Errorf("%d entries were read from the log", n)
	}
	checkAllColumns(t, l)
	if err := l.columns.Verify(t.Context()); err != nil {
		t.Error(err)
	}
	want := make(map[string]string)
	for block := range store.BlockOf(l.Applied() + 1) {
		records, err := l.views.IndexBlock(t.Context(), block, l.Applied()+1)
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range records {
			want[string(r.Key)] = string(r.Value)
		}
	}
	if got := indexRecords(t, l); len(want) < 100 || !maps.Equal(got, want) {
		t.Errorf("%d index records, which are not the %d of the log", len(got), len(want))
	}
}

// A refused atomic batch is decoded for its trial, and again for its refusals.
func TestDecodingAheadOfAtomicBatches(t *testing.T) {
	testenv.Slow(t)
	const commands = 2*windowEntries + 7
	w := atomicWriter()
	w.text(`Open "source" floor none`)
	for batch := range 2 {
		all := make([]string, commands)
		for i := range all {
			const text = `Post ref "r%d" memo "%d" debit "source" 1 XXX, credit "payee%[1]d" 1 XXX`
			all[i] = fmt.Sprintf(text, i, batch)
		}
		if batch == 0 { // which is refused
			all[commands-1] = `Post debit "source" 2 XXX, credit "a" 1 XXX`
		}
		w.atomic(all)
	}
	l := mustOpen(t, w.smallBlocks(t.TempDir(), 1000))
	mustApply(t, l, w.log.entries...)
	if _, err := l.Checkpoint(t.Context()); err != nil {
		t.Fatal(err)
	}
	checkQueries(t, mustEngine(t, l), []queryCase{
		{
			"SELECT memo, count(DISTINCT target) FROM transfers WHERE source = 'source' GROUP BY 1",
			fmt.Sprint("1|", commands),
		},
		{"SELECT count(*) FROM commands WHERE status = 'refused'", fmt.Sprint(commands)},
		{"SELECT min(ok) FROM verify_all() WHERE \"check\" IN ('state', 'balances')", "1"},
	})
}

// A plain transfer allocates its text, and nothing else.
func TestDecodingAheadAllocatesOnlyTheText(t *testing.T) {
	const entries, runs = 4 * windowEntries, 5
	w := newWriter()
	for range (runs + 1) * entries {
		w.transfer("a", "b", 0)
	}
	o := w.smallBlocks(t.TempDir(), columns.BlockEntriesMax)
	o.noColumns = true
	l, rest := mustOpen(t, o), w.log.entries
	n := testing.AllocsPerRun(runs, func() {
		defer l.ahead.end(l)
		for i := range entries {
			if c, err := l.ahead.command(l, rest[:entries], i); err != nil || len(c.Moves) == 0 {
				t.Fatal(c, err)
			}
		}
		rest = rest[entries:]
	})
	if n > entries+entries/20 {
		t.Errorf("%v allocations for %d transfers", n, entries)
	}
}
