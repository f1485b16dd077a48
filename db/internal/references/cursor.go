package references

import (
	"bytes"
	"math"
	"slices"

	"juno"
)

// source is a run or a buffer, read in order by one goroutine. Each method sets r, whose bytes stay
// valid until the next call, and reports whether there is a record. After an error it reports
// false.
type source interface {
	// seek goes to the first record at or after a key and an index.
	seek(key []byte, index juno.Index, r *Record) (bool, error)
	// next goes to the following record. Call it only if the previous call found one.
	next(r *Record) (bool, error)
}

// input is a source with its current record.
type input struct {
	source
	Record
}

// Cursor returns records in order, from all runs and buffers as they were when it was made. It must
// be closed.
type Cursor struct {
	runs   []*run // released by Close
	inputs []*input
	prefix []byte
	// If newest is set, the cursor returns only the newest record of each key up to the entry at.
	newest bool
	at     juno.Index

	sought  bool     // whether Seek has been called
	pending []*input // the inputs that are not exhausted, ordered by their current records
	taken   bool     // whether the current record of pending[0] has been consumed
	last    []byte   // with newest: the key of the last record returned
	err     error
}

// State returns a cursor over the newest record, up to the entry at, of each key with the prefix.
func (s *Set) State(prefix []byte, at juno.Index) *Cursor {
	return s.cursor(&Cursor{prefix: bytes.Clone(prefix), newest: true, at: at})
}

// Changes returns all records with a prefix. It also checks that lookups would find them.
func (s *Set) Changes(prefix []byte) *Cursor {
	return s.cursor(&Cursor{prefix: bytes.Clone(prefix), at: math.MaxUint64})
}

func (s *Set) cursor(c *Cursor) *Cursor {
	s.mu.RLock()
	if s.closed {
		c.err = ErrClosed
	}
	for _, r := range s.runs {
		// A run that begins after the entry c.at has nothing to show. Only Changes, which skips no
		// older record, audits the runs.
		if r.after.Index < c.at {
			c.addRun(r, !c.newest)
		}
	}
	buffers, now := s.buffers, make([]contents, len(s.buffers))
	for i, b := range buffers {
		now[i] = b.contents
	}
	s.mu.RUnlock()
	for i, b := range buffers {
		c.addBuffer(b.inOrder(now[i]))
	}
	return c
}

// addRun adds a run to the inputs, and keeps its file open until Close. If audited is true, the
// cursor also checks that a lookup would find each record of the run.
func (c *Cursor) addRun(r *run, audited bool) {
	r.users.Add(1)
	from := &runCursor{run: r}
	if audited {
		from.audited = new(audit)
	}
	c.runs, c.inputs = append(c.runs, r), append(c.inputs, &input{source: from})
}

func (c *Cursor) addBuffer(sorted sortedLists) {
	for _, list := range []contents{sorted.older, sorted.newer} {
		c.inputs = append(c.inputs, &input{source: &bufferCursor{contents: list}})
	}
}

// Close releases the runs.
func (c *Cursor) Close() {
	for _, r := range c.runs {
		r.release()
	}
	c.runs, c.err = nil, ErrClosed
}

// Seek makes Next go on with the first key at or after key.
func (c *Cursor) Seek(key []byte) {
	if bytes.Compare(key, c.prefix) < 0 {
		key = c.prefix
	}
	key = bytes.Clone(key) // key may point into a record whose bytes are about to be replaced
	c.sought, c.taken, c.pending, c.last = true, false, c.pending[:0], c.last[:0]
	for i := 0; i < len(c.inputs) && c.err == nil; i++ {
		in, ok := c.inputs[i], false
		if ok, c.err = in.seek(key, math.MaxUint64, &in.Record); ok {
			c.pending = append(c.pending, in)
		}
	}
	slices.SortFunc(c.pending, func(a, b *input) int { return a.compare(b.Key, b.Index) })
}

// Next returns the next record, which stays until the cursor moves, or nil at the end.
func (c *Cursor) Next() (*Record, error) {
	if !c.sought {
		c.Seek(nil)
	}
	for steps := 1; ; steps++ {
		if c.taken && c.err == nil {
			c.advance(steps%skippedMax == 0)
		}
		if c.taken = c.err == nil && len(c.pending) > 0 &&
			bytes.HasPrefix(c.pending[0].Key, c.prefix); !c.taken {
			return nil, c.err
		}
		r := &c.pending[0].Record
		if !c.newest {
			return r, nil
		}
		if r.Index <= c.at && !bytes.Equal(r.Key, c.last) {
			c.last = append(c.last[:0], r.Key...)
			return r, nil
		}
	}
}

// skippedMax is the number of unwanted records after which a cursor seeks instead of stepping. One
// key can have millions of records, for example the key for the sums that are pending on a busy
// account.
const skippedMax = 64

// advance moves the first pending input forward, and restores the order of the inputs, which are
// few. If seek is set, the input's current record is unwanted, and the input skips all unwanted
// records of that key.
func (c *Cursor) advance(seek bool) {
	all, ok := c.pending, false
	in := all[0]
	switch {
	case !seek:
		ok, c.err = in.next(&in.Record)
	// If the record is too new, seek to the key's newest record up to c.at. Otherwise the key has
	// been returned already, so seek to the next key.
	case in.Index > c.at:
		ok, c.err = in.seek(bytes.Clone(in.Key), c.at, &in.Record)
	default:
		ok, c.err = in.seek(append(bytes.Clone(in.Key), 0), math.MaxUint64, &in.Record)
	}
	if !ok {
		c.pending = slices.Delete(all, 0, 1)
		return
	}
	i := 0
	for ; i+1 < len(all) && all[i+1].compare(in.Key, in.Index) < 0; i++ {
		all[i] = all[i+1]
	}
	all[i] = in
}
