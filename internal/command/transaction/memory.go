package transaction

import (
	"context"

	"juno"
	"juno/internal/sys/budget"
)

// These estimates of memory follow measurements of the live heap.
const (
	// A row takes rowBytes, textCopies times the length of its command, and returnedBytes for each
	// column of RETURNING.
	rowBytes, textCopies, returnedBytes = 960, 3, 96
	// postingBytes is a posting in the copy of an entry that a later statement has continued.
	postingBytes = 160
	// keyBytes is a lock, or a key or balance that a trial or a query has named.
	keyBytes = 200
	// recordedBytes is a query that COMMIT checks, without its text, arguments and keys.
	recordedBytes = 512
)

// growing is the estimate for the first rows of a statement that is not in the buffer yet.
type growing struct {
	write       *juno.Write
	rows, bytes int
}

// UseMemory makes the session reserve the memory of its transactions as a holder.
func (s *Session) UseMemory(h *budget.Holder) { s.memory.Holder = h }

// SettleMemory releases the memory of the statements and transactions that have ended. The caller
// decides when, because the result of a statement is as large as its rows.
func (s *Session) SettleMemory() {
	s.growing = growing{}
	s.memory.Set(s.memoryBytes())
}

// reserve reserves the memory of the block, and of the rows of a statement if w is not nil.
func (s *Session) reserve(ctx context.Context, w *juno.Write) error {
	g := &s.growing
	if g.write != w {
		*g = growing{write: w}
	}
	for ; w != nil && g.rows < len(w.Texts); g.rows++ {
		g.bytes += rowMemory(w, w.Texts[g.rows])
	}
	return s.memory.Grow(ctx, s.memoryBytes()+g.bytes)
}

// memoryBytes estimates the memory of the block.
func (s *Session) memoryBytes() int {
	keys := len(s.locker.held) + len(s.observed.accounts)
	return s.buffer.memory + s.reads.memory + keys*keyBytes
}

// rowMemory estimates the memory of the row of a statement that has this command.
func rowMemory(w *juno.Write, text string) int {
	return rowBytes + textCopies*len(text) + returnedBytes*len(w.Returning)
}

// RowsMemory estimates the memory of a statement whose commands have size bytes together.
func RowsMemory(w *juno.Write, size int) int {
	return len(w.Texts)*rowMemory(w, "") + textCopies*size
}

// memory estimates the part of a finding that its item keeps.
func (f *finding) memory() int {
	keys := len(f.changes) + len(f.sums)
	if f.keys != nil {
		keys += len(f.keys.Read) + len(f.keys.Written)
	}
	return len(f.Result.Value) + keys*keyBytes
}
