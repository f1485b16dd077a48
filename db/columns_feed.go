package db

import (
	"context"
	"encoding/binary"
	"sync"
	"unsafe"

	"juno"
	"juno/db/internal/columns"
	"juno/db/internal/views"
	"juno/db/state"
	"juno/internal/effects"
)

// feedBytesMax bounds what execution leaves for the blocks. If they fall further behind it is
// dropped, and they read the log.
const feedBytesMax = 4 << 20

// moves are the movements of the entries [from, to), as execution parsed them. An entry that may
// have moved money has a record: its index (8) and the number of its movements, which is 0 if they
// are to be read from the log; then its time, actor and memo, and the movements.
type moves struct {
	from, to juno.Index
	records  []byte
}

// feed carries moves from execution to the blocks, which saves reading and parsing entries again.
type feed struct {
	staged []byte // owned by the goroutine that applies
	mu     sync.Mutex
	shared moves
	// Owned by whoever adds to the open block: what it took, and the memory of that.
	taken  moves
	memory []byte
}

// executed notes what an entry moved.
func (c *columnBlocks) executed(e *juno.Entry, r *juno.Result, ops []state.Op) {
	if c == nil || e.Type != juno.EntryCommand && r.Gas == 0 || r.Status != juno.StatusOK {
		return
	}
	command, err := juno.ParseCommandHead(e.Payload)
	isVerb := err == nil && command.Language != juno.LanguageJournal && r.Gas == 0
	if isVerb && len(ops) == 0 {
		return
	}
	start := binary.LittleEndian.AppendUint64(c.feed.staged, uint64(e.Index))
	if isVerb && len(start) < feedBytesMax/2 { // a batch may have any number of long memos
		b := binary.AppendUvarint(start, uint64(len(ops)))
		b = binary.LittleEndian.AppendUint64(b, uint64(e.Time))
		actor, _ := c.l.views.Signer(command.Key)
		b = appendText(appendText(b, actor), ops[0].Memo)
		if b, ok := appendOps(b, ops); ok {
			c.feed.staged = b
			return
		}
	}
	c.feed.staged = append(start, 0)
}

func appendText(b []byte, text string) []byte {
	return append(binary.AppendUvarint(b, uint64(len(text))), text...)
}

// appendOps reports false if an amount has more than 64 bits.
func appendOps(b []byte, ops []state.Op) ([]byte, bool) {
	for i := range ops {
		op := &ops[i]
		num, den, ok := op.Amount.Fraction()
		if !ok {
			return nil, false
		}
		b = binary.AppendUvarint(binary.AppendUvarint(b, uint64(op.Number)), uint64(op.Kind))
		b = appendText(appendText(b, op.Source), op.Target)
		b = appendText(appendText(b, op.Currency), op.Label)
		b = binary.AppendUvarint(binary.AppendUvarint(b, uint64(num)), uint64(den))
	}
	return b, true
}

// publish hands over what was noted of a batch, before it is projected.
func (c *columnBlocks) publish(b *batch) {
	if c == nil {
		return
	}
	f := &c.feed
	f.mu.Lock()
	defer f.mu.Unlock()
	s := &f.shared
	if s.to != b.first || len(s.records)+len(f.staged) > feedBytesMax {
		s.from, s.records = b.first, s.records[:0]
	}
	s.to, s.records, f.staged = b.last+1, append(s.records, f.staged...), f.staged[:0]
}

// take replaces f.taken by what was published since.
func (f *feed) take() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.taken = f.shared
	f.shared.from, f.shared.records, f.memory = f.shared.to, f.memory[:0], f.taken.records
}

// Follow implements columns.Log.
func (c *columnBlocks) Follow(ctx context.Context, b *columns.Builder, to juno.Index) (err error) {
	m := &c.feed.taken
	var s effects.Entry
	for err == nil && b.Next() < min(to, b.Limit()) {
		if b.Next() >= m.to {
			c.feed.take()
		}
		switch {
		case b.Next() >= m.to:
			err = c.Read(ctx, b, to)
		case b.Next() < m.from:
			err = c.Read(ctx, b, min(to, m.from))
		case !m.add(b, &s, min(to, m.to)):
			// Where there is one journal entry or program there are mostly more.
			err = c.Read(ctx, b, min(to, b.Next()+views.ReadEntries))
		}
	}
	return err
}

// add adds entries to a builder up to to or its limit. It reports false if it stops before one that
// is to be read from the log. It overwrites s.
func (m *moves) add(b *columns.Builder, s *effects.Entry, to juno.Index) bool {
	for ; ; m.from = b.Next() {
		end := min(to, b.Limit())
		r := movesReader(m.records)
		if len(r) == 0 || juno.Index(binary.LittleEndian.Uint64(r)) >= end {
			b.Advance(end)
			m.from = end
			return true
		}
		index := juno.Index(r.fixed())
		ops := r.number()
		if index >= b.Next() {
			if b.Advance(index); ops == 0 {
				m.from = index
				return false
			}
		}
		var time juno.Millis
		var actor string
		if ops > 0 {
			time, actor = juno.Millis(r.fixed()), r.text()
			r.entry(s, ops)
		}
		if m.records = r; index == b.Next() { // or it was read from the log
			b.Add(time, actor, s)
			b.Advance(index + 1)
		}
	}
}

// movesReader reads records of moves. Its strings are valid until the feed takes the next moves.
type movesReader []byte

func (r *movesReader) fixed() uint64 {
	v := binary.LittleEndian.Uint64(*r)
	*r = (*r)[8:]
	return v
}

func (r *movesReader) number() uint64 {
	v, n := binary.Uvarint(*r)
	*r = (*r)[n:]
	return v
}

func (r *movesReader) text() string {
	n := r.number()
	text := unsafe.String(unsafe.SliceData(*r), n)
	*r = (*r)[n:]
	return text
}

func (r *movesReader) entry(s *effects.Entry, ops uint64) {
	s.Memo, s.Payments = r.text(), s.Payments[:0]
	for range ops {
		t := effects.Payment{
			Op: int(r.number()), Kind: uint8(r.number()), Source: r.text(), Target: r.text(),
			Currency: r.text(), Label: r.text(),
		}
		t.Amount, _ = juno.NewRatio(int64(r.number()), int64(r.number())) // it was an amount
		s.Payments = append(s.Payments, t)
	}
}
