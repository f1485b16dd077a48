package db

import (
	"cmp"
	"context"
	"errors"
	"math"
	"runtime"
	"runtime/debug"
	"sync/atomic"

	badger "github.com/dgraph-io/badger/v4"

	"juno"
	"juno/db/audit"
	"juno/internal/budget"
)

// A client decides how large entries and their results are. So a scan reads as many at a time as
// fit into a number of bytes, and counts them against the memory of its statement.

const (
	// stretchBytesMax bounds the decoded entries of one read while memory is plentiful, and
	// stretchBytesScarce otherwise. A single entry is read whatever its size.
	stretchBytesMax    = 2 << 20
	stretchBytesScarce = 128 << 10
	// entryBytes is about what a decoded entry takes without its text.
	entryBytes = 640
	// decodedFactor is how many times its length a text takes once it is parsed into statements or
	// values and those are made into rows.
	decodedFactor = 16
	// uncountedBytes is what the budget of every open cursor covers.
	uncountedBytes = 8 << 10
)

// errStretchTooLong says that entries do not fit into the bytes that a decoder may use.
var errStretchTooLong = errors.New("db: too many bytes in one read of the log")

// count adds the memory of something that is read to that of the stretch.
func (d *decoder) count(bytes int) error {
	if d.bytes += int64(bytes); d.bytesMax > 0 && d.bytes > d.bytesMax {
		return errStretchTooLong
	}
	return nil
}

// countResult counts a stored result of some length.
func (d *decoder) countResult(bytes int) error {
	if d.depth == depthOps {
		bytes *= decodedFactor
	}
	return d.count(bytes)
}

// countDecoded counts what an entry takes beyond its payload and its result.
func (d *decoder) countDecoded(e *decoded) error {
	if len(e.statements) == 0 && (len(e.moves) == 0 || len(e.moves[0].Payments) == 1) {
		return nil
	}
	return d.count(decodedFactor * len(e.Payload))
}

// rowBytes returns about what the rows of an entry take. They outlive the window that it is in.
func (e *decoded) rowBytes(d depth) int64 {
	n := int64(len(e.Payload) + resultBytes(&e.result))
	if d == depthOps {
		n *= decodedFactor
	}
	return n
}

// hold makes a buffer count as n bytes, unless they are too few to matter.
func hold(b *budget.Buffer, n int64) error {
	if n < uncountedBytes {
		n = 0
	}
	return b.Resize(n)
}

// buffer returns an empty buffer of the view's statement.
func (v *view) buffer() budget.Buffer { return budget.Buffer{Account: v.memory} }

// resultBytes returns the length of the texts of a result.
func resultBytes(r *juno.Result) int { return len(r.Program) + len(r.Value) + len(r.Message) }

// workersOf returns how many cores a statement or an audit may use: for a client of a node, its share.
func workersOf(ctx context.Context) int {
	if c := budget.ClientOf(ctx); c != nil {
		return cap(c.Running)
	}
	return runtime.GOMAXPROCS(0)
}

// auditing has an element while an audit for a client runs outside the budget of its statement.
var auditing = make(chan struct{}, 1)

// limitAudit bounds an audit for a client of a node, until release. It holds the whole state, which
// may be larger than any statement: so audits run one at a time, in a quarter of the heap's limit.
// Where memory is scarce it counts against the budget of its statement instead.
// Whoever opens a directory audits with all that the machine has.
func limitAudit(ctx context.Context, o *audit.Options) (release func(), err error) {
	if budget.ClientOf(ctx) == nil {
		return func() {}, nil
	}
	if !budget.Scarce() {
		o.Workers, o.StateBytesMax = workersOf(ctx), debug.SetMemoryLimit(-1)/4
		select {
		case auditing <- struct{}{}:
			return func() { <-auditing }, nil
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
	account := budget.AccountOf(ctx)
	var taken atomic.Int64
	o.Workers, o.Reserve = workersOf(ctx), func(bytes int64) error {
		err := account.Take(bytes)
		if err == nil {
			taken.Add(bytes)
		}
		return cmp.Or(ctx.Err(), err)
	}
	return func() { account.Drop(taken.Load()) }, o.Reserve(programBytes + 4*stretchBytesMax)
}

// resultsEnd returns how far from an index on the stored results fit into some bytes: at least one
// entry, and at most to.
func (s *store) resultsEnd(from, to juno.Index, bytes int64) juno.Index {
	it, err := s.iterate(math.MaxUint64, badger.IteratorOptions{Prefix: []byte{spaceResult}})
	if err != nil {
		return from + 1 // reading that result reports it
	}
	defer it.Close()
	for it.Seek(appendResultKey(nil, from)); it.Valid(); it.Next() {
		index := juno.Index(juno.NewDecoder(it.Item().Key()[1:]).U64())
		if bytes -= valueBytes(it.Item()); index >= to || bytes < 0 {
			return min(index+1, to)
		}
	}
	return to
}
