package decoded

import (
	"encoding/binary"
	"slices"

	"juno"
	"juno/db/effects"
	"juno/internal/command/journal"
)

// Records holds the journal entries of consecutive log entries, encoded without pointers. The
// encoding is never stored or sent. A log entry that has moved no money needs no record.
//
// A record has the log index (8 bytes), the length of the rest (4), the commit time (8), the actor
// (usually the client that signed the command), and the output of AppendEntry for each journal
// entry. A record with an empty rest means that the entry must be read from the log.
type Records []byte

const recordHeadBytes = 8 + 4

// Append appends the record of a log entry. moves is its journal entries, encoded by AppendEntry.
func (r Records) Append(index juno.Index, time juno.Millis, actor string, moves []byte) Records {
	b := r.AppendUnknown(index)
	rest := len(b)
	b = append(juno.AppendText(juno.AppendU64(b, uint64(time)), actor), moves...)
	binary.LittleEndian.PutUint32(b[rest-4:], uint32(len(b)-rest))
	return b
}

// AppendUnknown appends the record of an entry that is to be read from the log.
func (r Records) AppendUnknown(index juno.Index) Records {
	return append(binary.LittleEndian.AppendUint64(r, uint64(index)), 0, 0, 0, 0)
}

// Before reports whether there is a record of an entry before an index.
func (r Records) Before(index juno.Index) bool { return len(r) > 0 && r.Index() < index }

// Index returns the entry of the first record.
func (r Records) Index() juno.Index { return juno.Index(binary.LittleEndian.Uint64(r)) }

// Known reports whether the first record has the journal entries.
func (r Records) Known() bool { return r.size() > recordHeadBytes }

func (r Records) size() int { return recordHeadBytes + int(binary.LittleEndian.Uint32(r[8:])) }

// Rest returns the records after the first.
func (r Records) Rest() Records { return r[r.size():] }

// From returns the records of the entries from an index on.
func (r Records) From(index juno.Index) Records {
	for r.Before(index) {
		r = r.Rest()
	}
	return r
}

// Read decodes each journal entry of the first record into e, and calls add after each. Known must
// be true.
func (r Records) Read(e *effects.Entry, add func(time juno.Millis, actor string)) {
	body := r[recordHeadBytes:r.size()]
	d := &reader{*juno.NewDecoder(body), string(body)}
	time, actor := juno.Millis(d.U64()), d.text()
	for d.Rest() > 0 && d.Err() == nil {
		readEntry(d, e)
		add(time, actor)
	}
	if err := d.Done(); err != nil {
		panic("decoded: a record that was not written here: " + err.Error())
	}
}

// AppendEntry appends a journal entry.
func AppendEntry(b []byte, e *effects.Entry) []byte {
	b = juno.AppendUvarint(juno.AppendUvarint(b, uint64(e.Place)), uint64(e.Date))
	b = juno.AppendText(juno.AppendText(b, e.Reference), e.Memo)
	b = juno.AppendText(juno.AppendText(b, e.Reverses), e.Captures)
	b = appendTags(append(b, byte(e.Mark)), e.Tags)
	b = juno.AppendUvarint(b, uint64(len(e.Payments)))
	for i := range e.Payments {
		p := &e.Payments[i]
		b = append(juno.AppendUvarint(b, uint64(p.Op)), p.Kind)
		b = juno.AppendText(juno.AppendText(b, p.Source), p.Target)
		b = juno.AppendText(juno.AppendAmount(b, p.Amount), p.Currency)
		b = juno.AppendText(juno.AppendText(b, p.Label), p.ID)
	}
	// A flag follows the payments. If it is true, the postings are left out, because linesOf gives
	// them.
	if len(e.Payments) == 1 {
		if pair := linesOf(&e.Payments[0]); slices.Equal(e.Lines, pair[:]) {
			return juno.AppendBool(b, true)
		}
	}
	b = juno.AppendUvarint(juno.AppendBool(b, false), uint64(len(e.Lines)))
	for i := range e.Lines {
		l := &e.Lines[i]
		b = juno.AppendUvarint(b, uint64(l.Op))
		// Payment may be effects.NoPayment, which is negative, so it is shifted to be unsigned.
		b = juno.AppendUvarint(b, uint64(l.Payment-effects.NoPayment))
		b = juno.AppendBool(juno.AppendText(b, l.Account), l.Debit)
		b = juno.AppendText(juno.AppendAmount(b, l.Amount), l.Currency)
	}
	return b
}

func appendTags(b []byte, tags []journal.Tag) []byte {
	b = juno.AppendUvarint(b, uint64(len(tags)))
	for _, t := range tags {
		b = juno.AppendText(juno.AppendText(b, t.Key), t.Value)
	}
	return b
}

// linesOf returns the two postings that a payment usually has: the debit of its source, and then
// the credit of its target. AppendEntry omits them for an entry that has a single payment with
// exactly these postings.
func linesOf(p *effects.Payment) [2]effects.Line {
	debit := journal.Posting{Account: p.Source, Debit: true, Amount: p.Amount, Currency: p.Currency}
	credit := journal.Posting{Account: p.Target, Amount: p.Amount, Currency: p.Currency}
	return [2]effects.Line{
		{Posting: debit, Op: p.Op, Payment: p.Op}, {Posting: credit, Op: p.Op + 1, Payment: p.Op},
	}
}

// readEntry is the inverse of AppendEntry. It reuses the slices of e.
func readEntry(d *reader, e *effects.Entry) {
	*e = effects.Entry{
		Place: int(d.Uvarint()), Date: journal.Date(d.Uvarint()), Reference: d.text(),
		Memo: d.text(), Reverses: d.text(), Captures: d.text(), Mark: effects.Mark(d.U8()),
		Tags: e.Tags[:0], Payments: e.Payments[:0], Lines: e.Lines[:0],
	}
	for range d.Uvarint() {
		e.Tags = append(e.Tags, journal.Tag{Key: d.text(), Value: d.text()})
	}
	for range d.Uvarint() {
		e.Payments = append(e.Payments, effects.Payment{
			Op: int(d.Uvarint()), Kind: d.U8(), Source: d.text(), Target: d.text(),
			Amount: d.Amount(), Currency: d.text(), Label: d.text(), ID: d.text(),
		})
	}
	if d.Bool() {
		pair := linesOf(&e.Payments[0])
		e.Lines = append(e.Lines, pair[:]...)
		return
	}
	for range d.Uvarint() {
		e.Lines = append(e.Lines, effects.Line{
			Op: int(d.Uvarint()), Payment: int(d.Uvarint()) + effects.NoPayment,
			Posting: journal.Posting{
				Account: d.text(), Debit: d.Bool(), Amount: d.Amount(), Currency: d.text(),
			},
		})
	}
}

// reader decodes a record. It has one copy of the record as a string, and returns each text as a
// substring of it, so that a text needs no allocation.
type reader struct {
	juno.Decoder
	record string
}

func (d *reader) text() string {
	n := len(d.Bytes(d.Rest()))
	end := len(d.record) - d.Rest()
	return d.record[end-n : end]
}
