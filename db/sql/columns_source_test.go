package sql

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"testing"

	"juno"
	"juno/db/internal/columns"
	"juno/db/internal/vector"
	"juno/internal/command/journal"
)

// blockLedger is a ledger whose views have column blocks of random sizes and scales.
type blockLedger struct {
	*ledger
	postings     []PostingRow
	blockRowsMax int
	seed         uint64
	reads, open  atomic.Int64 // of blocks; scans and readers
	scans        atomic.Int64
	onRead       func()
}

func pick[T any](rng *rand.Rand, list ...T) T { return list[rng.IntN(len(list))] }

// newBlockLedger returns a random ledger. Its times cross a change of the clocks in Europe.
func newBlockLedger(seed uint64, entries int) *blockLedger {
	rng := rand.New(rand.NewPCG(seed, 1))
	l := &blockLedger{ledger: newLedger(), seed: seed, blockRowsMax: pick(rng, 3, 40, 3000)}
	currencies := []string{"USD", "EUR", "BTC"}[:pick(rng, 1, 1, 2, 3)]
	wild, at := seed%2 == 1, firstMillis+85*24*3600_000
	account := func() string { return pick(rng, "hot", fmt.Sprint("customer:000", rng.IntN(12))) }
	for range entries {
		i := l.append("command", CommandRow{Client: pick(rng, "alice", "bob")})
		at += juno.Millis(pick(rng, 0, 1, rng.Int64N(3600_000), rng.Int64N(20*3600_000)))
		l.log[i-1].CommittedAt = at
		for op := range uint32(pick(rng, 0, 1, 1, 1, 3)) {
			day := journal.DateOf(at - juno.Millis(pick(rng, 0, 0, rng.Int64N(90)))*24*3600_000)
			t := TransferRow{
				LogIndex: i, Op: op, Entry: op / 2, Source: pick(rng, account(), account(), ""),
				Target: account(), Currency: pick(rng, currencies...), Scale: 2, CommittedAt: at,
				Amount: randomBlockAmount(rng, wild), Kind: pick(rng, "transfer", "adjust"),
				Reference: pick(rng, "", fmt.Sprint("r", rng.IntN(9))), Date: day.String(),
				Memo: pick(rng, "", "Rent 12", "rent", "K\u212a é",
					fmt.Sprint("no ", rng.IntN(200))),
				Actor: pick(rng, "alice", "bob", ""),
			}
			l.transfers = append(l.transfers, t)
			for _, side := range []byte("DCC")[:2+rng.IntN(2)] {
				l.postings = append(l.postings, PostingRow{
					LogIndex: i, Op: uint32(len(l.postings) % 1000), Account: account(), Side: side,
					Currency: t.Currency, Amount: t.Amount, Actor: t.Actor, CommittedAt: at,
					Date: t.Date, Reference: t.Reference, Memo: t.Memo, Entry: t.Entry,
				})
			}
		}
	}
	for i := range l.postings { // which numbers them within their entry
		if l.postings[i].Op = 0; i > 0 && l.postings[i-1].LogIndex == l.postings[i].LogIndex {
			l.postings[i].Op = l.postings[i-1].Op + 1
		}
	}
	return l
}

func randomBlockAmount(rng *rand.Rand, wild bool) juno.Amount {
	text := pick(rng, fmt.Sprint(rng.IntN(12)), fmt.Sprintf("%d.%02d", rng.IntN(30), rng.IntN(100)))
	if wild && rng.IntN(6) == 0 {
		text = pick(rng, "1%3", "7%6", "9223372036854775807", "92233720368547758.07",
			"123456789012345678901234567890.5", "0.000000000000000001", "0.0000000000000000000025")
	}
	a, err := juno.ParseAmount(text)
	if err != nil {
		panic(err)
	}
	return a
}

// engines returns one that uses the blocks whenever it can, and one that never does.
func (l *blockLedger) engines(t testing.TB, o Options) (on, off *Engine) {
	on, off = l.engine(t, o), l.engine(t, o)
	on.source, off.source = l, l
	on.limits = vector.Limits{RowsMin: 1, EntriesPerRow: 1 << 30, EntriesPerLookup: 1}
	on.limits.HashCostMin = 1
	off.limits.EntriesMin, off.limits.HashCostMin = 1<<40, 0
	t.Cleanup(func() {
		if n := l.open.Load(); n != 0 {
			t.Errorf("%d scans and readers left open", n)
		}
	})
	return on, off
}

func (l *blockLedger) View(ctx context.Context, at juno.Index) (View, error) {
	v, err := l.ledger.View(ctx, at)
	return &blockView{v.(*ledgerView), l}, err
}

type blockView struct {
	*ledgerView
	blocks *blockLedger
}

func (v *blockView) Postings(s PostingScan) (Cursor[PostingRow], error) {
	rows := entries(v.blocks.postings, s.Range,
		func(r *PostingRow) juno.Index { return r.LogIndex })
	c := cursorOf(v.l, rows).backward(s.Descending)
	c.keep = func(r *PostingRow) bool { return s.Account == "" || r.Account == s.Account }
	return c, nil
}

func (v *blockView) Columns(table columns.Table, from, to juno.Index) (columns.Scan, error) {
	if table > columns.Postings {
		return nil, nil
	}
	l := v.blocks
	l.scans.Add(1)
	rows := l.transfers
	if table == columns.Postings {
		rows = nil
		for _, p := range l.postings {
			rows = append(rows, TransferRow{
				LogIndex: p.LogIndex, Op: p.Op, Source: p.Account, Kind: string(p.Side),
				Currency: p.Currency, Amount: p.Amount, Actor: p.Actor, CommittedAt: p.CommittedAt,
				Date: p.Date, Reference: p.Reference, Memo: p.Memo, Entry: p.Entry,
			})
		}
	}
	rows = entries(rows, Range{From: from, To: to},
		func(r *TransferRow) juno.Index { return r.LogIndex })
	s := &blockScan{l: l, codes: map[string]uint32{}}
	rng := rand.New(rand.NewPCG(l.seed, uint64(l.reads.Load())))
	for len(rows) > 0 {
		n := min(len(rows), rng.IntN(l.blockRowsMax+1))
		s.add(rows[:n], pick(rng, 0, 2, 2, 2, 3, 18))
		rows = rows[n:]
	}
	l.open.Add(1)
	return s, nil
}

// blockScan is a columns.Scan, and its one dictionary.
type blockScan struct {
	l         *blockLedger
	batches   []*columns.Batch
	summaries []*columns.Summary
	texts     []string
	codes     map[string]uint32
}

func (s *blockScan) add(rows []TransferRow, scale int) {
	b := &columns.Batch{Rows: len(rows), Amounts: columns.Amounts{Scale: scale}}
	sum := &columns.Summary{Rows: len(rows)}
	for i, r := range rows {
		day, _ := journal.ParseDate(r.Date)
		for c, n := range []int64{
			columns.LogIndex: int64(r.LogIndex), columns.Op: int64(r.Op), columns.Date: int64(day),
			columns.Entry: int64(r.Entry), columns.CommittedAt: int64(r.CommittedAt),
		} {
			b.Ints[c] = append(b.Ints[c], n)
			if i == 0 {
				sum.Min[c], sum.Max[c] = n, n
			}
			sum.Min[c], sum.Max[c] = min(sum.Min[c], n), max(sum.Max[c], n)
		}
		for c, text := range []string{
			columns.SourceName: r.Source, columns.TargetName: r.Target, columns.Account: r.Source,
			columns.Kind: r.Kind, columns.Side: r.Kind, columns.Currency: r.Currency,
			columns.Actor: r.Actor,
		}[columns.SourceName:] {
			if _, ok := s.codes[text]; !ok {
				s.codes[text], s.texts = uint32(len(s.texts)), append(s.texts, text)
			}
			c += int(columns.SourceName)
			b.Codes[c] = append(b.Codes[c], s.codes[text])
		}
		for c, text := range []string{r.Reference, r.Memo} {
			t := &b.Texts[int(columns.Reference)+c]
			t.Starts, t.Bytes = append(t.Starts, uint32(len(t.Bytes))), append(t.Bytes, text...)
			t.Ends = append(t.Ends, uint32(len(t.Bytes)))
		}
		a := &b.Amounts
		units, ok := r.Amount.Minor(uint8(scale))
		if !ok {
			units = 0
			a.ExactRows, a.Exact = append(a.ExactRows, uint32(i)), append(a.Exact, r.Amount)
		}
		if a.Units = append(a.Units, units); i == 0 || r.Amount.Cmp(sum.AmountMin) < 0 {
			sum.AmountMin = r.Amount
		}
		if r.Amount.Cmp(sum.AmountMax) > 0 {
			sum.AmountMax = r.Amount
		}
	}
	if codes := b.Codes[columns.Currency]; len(codes) > 0 {
		sum.Currency, sum.OneCurrency = codes[0], slices.Min(codes) == slices.Max(codes)
	}
	s.batches, s.summaries = append(s.batches, b), append(s.summaries, sum)
}

func (s *blockScan) Blocks() int                                  { return len(s.batches) }
func (s *blockScan) Summary(block int) *columns.Summary           { return s.summaries[block] }
func (s *blockScan) Dictionary(columns.Column) columns.Dictionary { return s }
func (s *blockScan) Len() int                                     { return len(s.texts) }
func (s *blockScan) Text(code uint32) string                      { return s.texts[code] }
func (s *blockScan) Close()                                       { s.l.open.Add(-1) }

func (s *blockScan) Code(text string) (uint32, bool) {
	code, ok := s.codes[text]
	return code, ok
}

func (s *blockScan) NewReader() columns.Reader {
	s.l.open.Add(1)
	return &blockReader{blockScan: s}
}

// blockReader returns only the columns that are asked for, and overwrites the texts of the last.
type blockReader struct {
	*blockScan
	last columns.Batch
}

func (r *blockReader) Read(block int, set columns.Set) (*columns.Batch, error) {
	if r.l.reads.Add(1); r.l.onRead != nil {
		r.l.onRead()
	}
	all, b := r.batches[block], &r.last
	clear(b.Texts[columns.Memo].Bytes)
	clear(b.Texts[columns.Reference].Bytes)
	*b = columns.Batch{Rows: all.Rows}
	for c := range columns.Count {
		if set.Has(c) {
			b.Ints[c], b.Codes[c], b.Texts[c] = all.Ints[c], all.Codes[c], all.Texts[c]
			b.Texts[c].Bytes = slices.Clone(b.Texts[c].Bytes)
		}
	}
	if set.Has(columns.Amount) {
		b.Amounts = all.Amounts
	}
	return b, nil
}
