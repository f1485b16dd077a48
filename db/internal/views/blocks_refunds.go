package views

import (
	"sort"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/columns"
)

// The column refunded comes from the entry's reference in the state. But few entries are ever the
// target of a reversal, and any other has refunded nothing. Its postings then decide whether that
// shows as zero or as NULL, and column blocks have them.

// unrefunded fills in the refunds of the journal entries that no reversal names.
type unrefunded struct {
	v    *View
	plan *opPlan
	rows int // how many rows were offered

	// The next fields are set once enough rows were offered to pay for them.
	targets           spans
	scan              columns.Scan // the postings of all accounts; nil if there are no blocks
	reader            columns.Reader
	currencies, names columns.Dictionary

	batch *columns.Batch // the block of postings that was read last
	block span           // its log entries
	zero  juno.Amount
}

func (u *unrefunded) close() {
	if u.scan != nil {
		u.reader.Close()
		u.scan.Close()
	}
}

// fill fills in the refunds of a row, or returns false if the state must be asked.
func (u *unrefunded) fill(r *books.Entry) (filled bool, err error) {
	// Finding the targets costs about one lookup for every entriesPerLookup entries of the log.
	const entriesPerLookup = 128
	u.rows++
	if u.rows == 1+int(u.v.at/entriesPerLookup) {
		err = u.open()
	}
	if u.scan == nil || u.targets.has(r.LogIndex) {
		return false, err
	}
	// An entry without a reference shows no refund of zero (see fillReversed).
	if r.Reference == "" {
		return true, nil
	}
	from, to, err := u.postingsOf(r)
	if from == to {
		return false, err
	}
	currencies, shown := u.batch.Codes[columns.Currency][from:to], true
	for _, code := range currencies {
		shown = shown && code == currencies[0]
	}
	// With more than two postings, a refunded sum would reveal the hidden ones to a limited reader.
	if l := u.plan.q.reader; l != nil && to-from != 2 {
		for _, code := range u.batch.Codes[columns.Account][from:to] {
			shown = shown && l.scope.Covers(u.names.Text(code))
		}
	}
	if shown {
		r.Refunded, r.RefundedCurrency = &u.zero, u.currencies.Text(currencies[0])
	}
	return true, nil
}

func (u *unrefunded) open() (err error) {
	if u.targets, err = u.v.targetsOfReversals(); err != nil {
		return err
	}
	u.scan, err = u.v.columns(nil, columns.Postings, u.plan.r.From, u.plan.r.To, 0)
	if u.scan != nil {
		u.reader = u.scan.NewReader()
		u.currencies = u.scan.Dictionary(columns.Currency)
		u.names = u.scan.Dictionary(columns.Account)
	}
	return err
}

// postingsOf returns the rows [from, to) of u.batch that are the postings of a journal entry.
func (u *unrefunded) postingsOf(r *books.Entry) (from, to int, err error) {
	if r.LogIndex < u.block.from || r.LogIndex >= u.block.to {
		block := sort.Search(u.scan.Blocks(), func(block int) bool {
			return u.scan.Summary(block).Max[columns.LogIndex] >= int64(r.LogIndex)
		})
		if block == u.scan.Blocks() {
			return 0, 0, nil
		}
		read := entryKey | 1<<columns.Currency | when(u.plan.q.reader != nil, columns.Account)
		if u.batch, err = u.reader.Read(block, read); err != nil {
			return 0, 0, err
		}
		s := u.scan.Summary(block)
		u.block = span{juno.Index(s.Min[columns.LogIndex]), juno.Index(s.Max[columns.LogIndex]) + 1}
	}
	indexes, entries := u.batch.Ints[columns.LogIndex], u.batch.Ints[columns.Entry]
	index, entry := int64(r.LogIndex), int64(r.Entry)
	from = sort.Search(len(indexes), func(i int) bool {
		return indexes[i] > index || indexes[i] == index && entries[i] >= entry
	})
	to = from
	for to < len(indexes) && indexes[to] == index && entries[to] == entry {
		to++
	}
	return from, to, nil
}
