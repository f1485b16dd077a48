package db

import (
	"fmt"
	"math/rand"
	"slices"
	"testing"

	"juno"
	"juno/db/internal/columns"
	"juno/db/internal/views"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/command/journal"
	"juno/internal/test/testenv"
)

// oddAmounts fit one scale, only another, or none.
var oddAmounts = []string{
	"0", "1", "12.5", "0.000000000000000001", "1%3", "22%7", "4611686018427387904",
	"99999999999999", "9223372036854775807", "123456789012345678901234567890", "0.0009765625",
}

// randomMovements returns a log with every way of moving money.
func randomMovements(seed int64, n int) *writer {
	if seed%3 == 0 {
		w := newWriter()
		w.someEntries(n, rand.New(rand.NewSource(seed)).Intn)
		return w
	}
	d := randomBooks(seed, 0)
	for range n {
		amount := oddAmounts[d.Intn(len(oddAmounts))]
		switch a, b, c := d.account(), d.account(), d.account(); d.Intn(14) {
		case 0:
			d.text("memo %d##CODEtransfer(%q->%q->%q, %s XXX)", d.Intn(3), a, b, c, amount)
		case 1:
			d.text(`Post memo "m%d" credit %q %s XXX, debit %q %[3]s XXX`, d.Intn(9), a, amount, b)
		case 2:
			d.text(`Post debit %q %s XXX, debit %q 1 XXX, credit %q 1 XXX, `+
				`credit "plain" %[2]s XXX`, a, amount, b, c)
		case 3:
			d.text(`why##CODEAdjustAccount %q %d USD`, a, d.Intn(9)-4)
		case 4:
			d.text(`pay##CODE(do (deposit! %q (mint! "USD" 4)) (transfer! %[1]q %q "USD" 1))`, a, b)
		case 5:
			d.text(`Open "new%d" floor none`, d.request)
			d.text(`Post debit "new%d" 2 USD, credit %q 2 USD`, d.request-1, a)
		default:
			d.command()
		}
	}
	return d.writer
}

// smallBlocks returns options with blocks of some entries.
func (w *writer) smallBlocks(dir string, entries int) Options {
	o := w.options(dir)
	o.blockEntries = entries
	return o
}

// logView returns a view that reads no block.
func logView(t *testing.T, l *Ledger, at juno.Index) *views.View {
	t.Helper()
	if err := l.Flush(t.Context()); err != nil {
		t.Fatal(err)
	}
	v := l.views.NewView(t.Context(), at)
	v.UseLog()
	return v
}

// scanned returns the rows of a scan by column as texts, and checks them against the summaries.
func scanned(
	t *testing.T, v *views.View, table columns.Table, from, to juno.Index,
) (rows []string) {
	t.Helper()
	scan, err := v.Columns(table, from, to)
	if scan == nil {
		t.Fatalf("no scan: %v", err)
	}
	defer scan.Close()
	r := scan.NewReader()
	defer r.Close()
	for block := range scan.Blocks() {
		s := scan.Summary(block)
		b, err := r.Read(block, 1<<columns.Count-1)
		if err != nil || b.Rows != s.Rows || b.Rows == 0 {
			t.Fatalf("block %d of %d rows: %v", block, s.Rows, err)
		}
		for i := range b.Rows {
			var row []any
			for c := range columns.Count {
				switch {
				case b.Ints[c] != nil:
					n := b.Ints[c][i]
					if row = append(row, n); n < s.Min[c] || n > s.Max[c] {
						t.Fatalf("column %d of %v is outside %+v", c, row, s)
					}
				case b.Codes[c] != nil:
					row = append(row, scan.Dictionary(c).Text(b.Codes[c][i]))
				case b.Texts[c].Starts != nil:
					row = append(row, string(b.Texts[c].At(i)))
				}
			}
			a := b.Amounts.At(i)
			if a.Cmp(s.AmountMin) < 0 || a.Cmp(s.AmountMax) > 0 ||
				s.OneCurrency && b.Codes[columns.Currency][i] != s.Currency {
				t.Fatalf("%v %s is outside %+v", row, a, s)
			}
			rows = append(rows, fmt.Sprintln(append(row, a)...))
		}
	}
	return rows
}

func dateNumber(text string) uint32 {
	d, _ := journal.ParseDate(text)
	return uint32(d)
}

// checkColumns compares the scans by column of a range with the rows of the log.
func checkColumns(t *testing.T, l *Ledger, at juno.Index, r sql.Range) {
	t.Helper()
	log, v := logView(t, l, at), l.views.NewView(t.Context(), at)
	var want []string
	transfers, err := log.Transfers(sql.TransferScan{Range: r})
	for _, r := range all(t, transfers, err) {
		want = append(want, fmt.Sprintln(r.LogIndex, r.Op, r.Entry, int64(r.CommittedAt),
			dateNumber(r.Date), r.Source, r.Target, r.Kind, r.Currency, r.Actor, r.Reference,
			r.Memo, r.ID, r.Amount))
	}
	same(t, "transfers", scanned(t, v, columns.Transfers, r.From, r.To), want)
	want = nil
	postings, err := log.Postings(sql.PostingScan{Range: r, NoBalance: true})
	for _, r := range all(t, postings, err) {
		want = append(want, fmt.Sprintln(r.LogIndex, r.Op, r.Entry, int64(r.CommittedAt),
			dateNumber(r.Date), int32(r.Op)+r.TransferShift, r.Account, string(r.Side), r.Currency,
			r.Actor, r.Reference, r.Memo, r.Amount))
	}
	same(t, "postings", scanned(t, v, columns.Postings, r.From, r.To), want)
}

func checkAllColumns(t *testing.T, l *Ledger) {
	t.Helper()
	checkColumns(t, l, l.Applied(), sql.Range{From: 1, To: l.Applied() + 1})
}

// checkCursors compares a random scan of each table with the same of the log.
func checkCursors(t *testing.T, l *Ledger, at juno.Index, r sql.Range, rng *rand.Rand) {
	t.Helper()
	log, v := logView(t, l, at), l.views.NewView(t.Context(), at)
	sometimes := func(texts ...string) string {
		if rng.Intn(4) > 0 {
			return ""
		}
		return texts[rng.Intn(len(texts))]
	}
	accounts := []string{
		"plain", "income", "A", "nobody", state.IssuanceAccount, state.TransitAccount,
	}
	r.Descending = rng.Intn(2) == 0
	ts := sql.TransferScan{
		Range: r, Source: sometimes(accounts...), Target: sometimes(accounts...),
		Account: sometimes(accounts...), Entry: rng.Intn(3) * rng.Intn(2),
	}
	got, errGot := v.Transfers(ts)
	want, errWant := log.Transfers(ts)
	same(t, fmt.Sprintf("%+v", ts), all(t, got, errGot), all(t, want, errWant))
	ps := sql.PostingScan{
		Range: r, Account: sometimes(accounts...), NoBalance: rng.Intn(4) == 0, Entry: ts.Entry,
		DateFrom: sometimes("2023-11-10"), DateTo: sometimes("2023-11-30"),
	}
	postings, errGot := v.Postings(ps)
	wantPostings, errWant := log.Postings(ps)
	same(t, fmt.Sprintf("%+v", ps), all(t, postings, errGot), all(t, wantPostings, errWant))
}

func TestBlocksHaveTheRowsOfTheLog(t *testing.T) {
	testenv.Slow(t)
	for seed := range int64(5) {
		w, rng := randomMovements(seed, 250), rand.New(rand.NewSource(seed))
		l := mustOpen(t, w.smallBlocks(t.TempDir(), []int{7, 1, 16, 40, 1000}[seed]))
		for entries := range slices.Chunk(w.log.entries, 45) {
			mustApply(t, l, entries...)
			for range 4 {
				at := l.Applied() - juno.Index(rng.Intn(2)*rng.Intn(40))
				r := sql.Range{From: 1 + juno.Index(rng.Intn(int(at))), To: at + 1}
				r.To -= juno.Index(rng.Intn(2) * rng.Intn(int(r.To-r.From)+1))
				checkColumns(t, l, at, r)
				checkCursors(t, l, at, r, rng)
			}
			if rng.Intn(5) == 0 {
				l = restart(t, l, false)
			}
		}
		checkAllColumns(t, l)
	}
}
