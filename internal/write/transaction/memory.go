package transaction

import (
	"context"
	"slices"

	"juno"
	"juno/internal/access/budget"
	"juno/internal/command/written"
	"juno/internal/sql/writes"
)

// These estimates of memory follow measurements of the live heap.
const (
	// A row takes rowBytes, textCopies times the length of its command, and returnedBytes for each
	// column of RETURNING.
	rowBytes, textCopies, returnedBytes = 960, 3, 96
	// A column that RETURNING names again is sent again, and may be as long as the row's command.
	// So each repetition takes repeatedCopies times that length.
	repeatedCopies = 2
	// postingBytes is a further posting of an entry, or one in the copy of an entry that a later
	// statement has continued.
	postingBytes = 160
	// A row of a packed statement takes packedBytes besides its text. With RETURNING it also takes
	// resultBytes, and cellBytes for each column that is inserted or returned.
	packedBytes, resultBytes, cellBytes = 56, 248, 64
	// A short row counts as packedBytesMin. The slices of millions of rows leave gaps in the heap
	// as they grow, and those count against ulimit -d.
	packedBytesMin = 256
	// itemBytes is the item of a packed command with its outcome, and outcomeBytes is a command
	// that is sent by itself, without its item.
	itemBytes, outcomeBytes = 768, 288
	// keyBytes is a lock, or a key or balance that a trial or a query has named.
	keyBytes = 200
	// recordedBytes is a query that COMMIT checks, without its text, arguments and keys.
	recordedBytes = 512
)

// Growing follows a statement as rows are added to it, and estimates their memory. It packs a
// statement that outgrows an atomic batch. The zero value is ready for any statement.
type Growing struct {
	write           *juno.Write
	rows, textBytes int
	repeated        int     // the columns of RETURNING that repeat an earlier one
	packed          *packed // nil until the statement is packed
}

// follow takes note of the rows that were added to w, which may be nil.
func (g *Growing) follow(w *juno.Write) {
	if g.write != w {
		*g = Growing{write: w, repeated: repeatedColumns(w)}
	}
	if w == nil {
		return
	}
	for ; g.rows < len(w.Texts); g.rows++ {
		g.textBytes += len(w.Texts[g.rows])
	}
	long := g.rows > juno.AtomicCommandsMax || g.textBytes > juno.AtomicTextBytesMax
	// The fields are missing if an embedding application has set the texts itself.
	if g.packed == nil && long && len(*written.Of(w)) == g.rows {
		g.packed = &packed{write: w, entries: make(map[string]int32)}
	}
	if g.packed != nil {
		g.packed.take()
	}
}

// repeatedColumns counts the columns of RETURNING that repeat an earlier one. w may be nil.
func repeatedColumns(w *juno.Write) (n int) {
	if w == nil {
		return 0
	}
	for i := range w.Returning {
		same := func(c juno.Returned) bool { return c.Of == w.Returning[i].Of }
		if w.Returning[i].Of != "" && slices.ContainsFunc(w.Returning[:i], same) {
			n++
		}
	}
	return n
}

// memory estimates the rows so far. For a packed statement it leaves out the items.
func (g *Growing) memory() int {
	w, repetitions := g.write, repeatedCopies*g.repeated*g.textBytes
	switch {
	case w == nil:
		return 0
	case g.packed == nil:
		return g.rows*rowMemory(w, "") + textCopies*g.textBytes + repetitions
	}
	// Go's allocator rounds the size of a text up. The estimate allows an eighth for that.
	n := g.rows*packedBytes + g.textBytes/8*9 + len(g.packed.entries)*keyBytes/2
	if len(w.Returning) > 0 {
		n += g.rows*(resultBytes+cellBytes*(len(w.Columns)+len(w.Returning))) + g.textBytes
		n += g.rows * constantsMemory(w)
	}
	return max(n, g.rows*packedBytesMin) + repetitions
}

// itemsMemory estimates the items of a packed statement.
func (g *Growing) itemsMemory() int {
	commands := len(g.packed.commands)
	return commands*itemBytes + (g.rows-commands)*postingBytes + g.textBytes
}

// WholeMemory follows w, and estimates the memory that it takes once all its commands are built.
func (g *Growing) WholeMemory(w *juno.Write) int {
	g.follow(w)
	if g.packed == nil {
		return g.memory()
	}
	return g.memory() + g.itemsMemory()
}

// UseMemory makes the session reserve the memory of its transactions as a holder.
func (s *Session) UseMemory(h *budget.Holder) {
	s.memory.Holder, s.memory.MayExceed = h, true
}

// SettleMemory releases the memory of the statements and transactions that have ended. The caller
// decides when, because the result of a statement is as large as its rows.
func (s *Session) SettleMemory() {
	s.growing = Growing{}
	s.memory.Set(s.memoryBytes())
}

// reserve reserves the memory of the block, and of the rows of a statement if w is not nil.
func (s *Session) reserve(ctx context.Context, w *juno.Write) error {
	s.growing.follow(w)
	return s.reserveBeside(ctx, 0)
}

// reserveBeside reserves n bytes besides the block and the rows of the running statement.
func (s *Session) reserveBeside(ctx context.Context, n int) error {
	return s.memory.Grow(ctx, s.memoryBytes()+s.growing.memory()+s.skipped.memory()+n)
}

// memoryBytes estimates the memory of the block.
func (s *Session) memoryBytes() int {
	keys := len(s.locker.held) + len(s.observed.accounts)
	return s.buffer.memory + s.reads.memory + keys*keyBytes
}

// rowMemory estimates the memory of the row of a statement that has this command.
func rowMemory(w *juno.Write, text string) int {
	return rowBytes + textCopies*len(text) + returnedMemory(w)
}

// returnedMemory estimates the memory of one row of RETURNING.
func returnedMemory(w *juno.Write) int {
	return returnedBytes*len(w.Returning) + constantsMemory(w)
}

// constantsMemory estimates the memory to send the constants of RETURNING in one row.
func constantsMemory(w *juno.Write) (n int) {
	for _, c := range w.Returning {
		n += repeatedCopies * len(writes.Constant(c).Text)
	}
	return n
}

// memory estimates the part of a finding that its item keeps.
func (f *finding) memory() int {
	keys := len(f.changes) + len(f.sums)
	if f.keys != nil {
		keys += len(f.keys.Read) + len(f.keys.Written)
	}
	return len(f.Result.Value) + keys*keyBytes
}
