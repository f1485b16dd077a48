package node

import (
	"context"
	"errors"
	"iter"
	"slices"
	"sync/atomic"
	"time"

	"juno"
	"juno/db"
	"juno/internal/archive/tier"
	sqlquery "juno/internal/query"
	"juno/wal"
)

// archiveTimeout is how long a query waits for the archive. The download goes on after that, so a
// later query finds it done.
const archiveTimeout = 20 * time.Second

// history reads entries from the log, and the ones before the log from the archive. Queries,
// receipts and exports read committed entries through it. Consensus must never wait for an archive,
// so it reads the log itself.
type history struct {
	*wal.Log
	ledger *Ledger
	// archive is nil if the entries before the log cannot be read.
	archive *tier.Tier
	// ctx and timeout limit the wait for the archive. A timeout of 0 means no limit.
	ctx     context.Context
	timeout time.Duration
	// serving is true if queries read this history. The wait for the archive is then limited by
	// archiveTimeout, and ctx and timeout are ignored. All copies of a history share the flag,
	// because the backfill sets it later, when its state begins to serve.
	serving *atomic.Bool
}

var _ db.Log = history{}

// history returns a history for one operation, which waits for the archive as long as ctx lasts.
func (l *Ledger) history(ctx context.Context) history {
	return history{l.log.wal(), l, l.archive, ctx, 0, new(atomic.Bool)}
}

// queryHistory returns a history for callers that have no context. It waits for the archive for at
// most archiveTimeout.
func (l *Ledger) queryHistory() history {
	h := l.history(context.Background())
	h.serving.Store(true)
	return h
}

// local returns a copy of h that does not read the archive.
func (h history) local() history {
	h.archive = nil
	return h
}

// Archived implements db.Log.
func (h history) Archived() bool { return h.archive != nil }

// Start returns the position before the first entry of the log. For a reader, that is later than
// its own view of the log if startAfter has found that segments are gone.
func (h history) Start() juno.Pos {
	start := h.Log.Start()
	if r := h.ledger.reader; r != nil {
		if later := r.start.Load(); later != nil && later.Index > start.Index {
			return *later
		}
	}
	return start
}

// startAfter is like Start, after a read that has returned failure. Only such an error shows a
// reader that the writer, in another process, has dropped a segment. It then reads the new start
// from the directory.
func (h history) startAfter(failure error) juno.Pos {
	if l := h.ledger; l.reader != nil && errors.As(failure, new(interface{ Dropped() })) {
		if now, err := wal.OpenReader(l.fsys, l.dir.LogPath(), l.cluster); err == nil {
			l.reader.start.Store(new(now.Start()))
			_ = now.Close() // it was only read
		}
	}
	return h.Start()
}

// first returns the first entry that can be read.
func (h history) first() juno.Index {
	if h.Archived() {
		return 1
	}
	return h.FirstIndex()
}

// below returns a reader of the archived entries up to start, the position before the log. It fails
// only if there is no archive.
func (h history) below(start juno.Pos) (tier.Reader, error) {
	if !h.Archived() {
		return tier.Reader{}, errNotHeld("", start.Index)
	}
	if h.serving.Load() {
		return h.archive.Below(context.Background(), start, archiveTimeout), nil
	}
	return h.archive.Below(h.ctx, start, h.timeout), nil
}

// errNotHeld returns the error of an operation that needs the entries up to last, which the log has
// dropped and no archive provides. what is the beginning of the message.
func errNotHeld(what string, last juno.Index) error {
	err := sqlquery.NoEntries(last, sqlquery.ArchiveHint)
	err.Message = what + err.Message
	return notHeld{err}
}

// Entry implements db.Log.
func (h history) Entry(index juno.Index) (juno.Entry, error) {
	e, err := h.Log.Entry(index)
	// Only an entry at or before the start of the log is looked for in the archive.
	if err == nil || index == 0 || index > h.startAfter(err).Index {
		return e, err
	}
	err = h.scan(index, index+1, false, func(c *juno.Chained) bool {
		e = c.Entry
		return true
	})
	return e, err
}

// Pos implements db.Log.
func (h history) Pos(index juno.Index) (juno.Pos, error) {
	pos, err := h.Log.Pos(index)
	// The node may repair a damaged recent entry from its memory. Then read it again.
	if h.ledger.repairedFresh(err, index) {
		pos, err = h.Log.Pos(index)
	}
	start := h.startAfter(err)
	if err == nil || index > start.Index {
		return pos, err
	}
	archive, err := h.below(start)
	if err != nil {
		return pos, err
	}
	return archive.Pos(index)
}

// Entries implements db.Log.
func (h history) Entries(from, to juno.Index) iter.Seq2[juno.Entry, error] {
	return func(yield func(juno.Entry, error) bool) {
		err := h.scan(from, to, false, func(c *juno.Chained) bool { return yield(c.Entry, nil) })
		if err != nil {
			yield(juno.Entry{}, err)
		}
	}
}

// Chain implements db.Log.
func (h history) Chain(from, to juno.Index) iter.Seq2[juno.Chained, error] {
	return func(yield func(juno.Chained, error) bool) {
		err := h.scan(from, to, true, func(c *juno.Chained) bool { return yield(*c, nil) })
		if err != nil {
			yield(juno.Chained{}, err)
		}
	}
}

// backward yields the entries [from, to), descending.
func (h history) backward(from, to juno.Index) iter.Seq2[juno.Entry, error] {
	const step = 64
	return func(yield func(juno.Entry, error) bool) {
		for to := to; to > from; {
			// A step does not cross the beginning of the log, so that the archive is read only if
			// the caller goes on that far.
			lo := to - min(step, to-from)
			if first := h.FirstIndex(); to > first {
				lo = max(lo, first)
			}
			var all []juno.Entry
			for e, err := range h.Entries(lo, to) {
				if err != nil {
					yield(e, err)
					return
				}
				all = append(all, e)
			}
			for _, e := range slices.Backward(all) {
				if !yield(e, nil) {
					return
				}
			}
			to = lo
		}
	}
}

// scan calls visit for the entries [from, to) until it returns false. If hashes is true, the
// entries come with their chain hashes. The log may drop entries during the scan, which then
// continues in the archive.
func (h history) scan(from, to juno.Index, hashes bool, visit func(*juno.Chained) bool) error {
	more := true
	// next advances from, so that each round of the loop continues where the last one ended.
	next := func(c *juno.Chained) bool {
		from, more = c.Index+1, visit(c)
		return more
	}
	for {
		var err error
		// The entries up to the start of the log are in the archive. The index 0 is no entry, and
		// is left to the log, which refuses it.
		if start := h.Start(); 0 < from && from <= start.Index && from < to {
			var archive tier.Reader
			if archive, err = h.below(start); err == nil {
				err = archive.Scan(from, min(to, start.Index+1), hashes, next)
			}
			if err != nil {
				return err
			}
		} else if from != to {
			err = h.scanLog(from, to, hashes, next)
			if h.ledger.repairedFresh(err, from) {
				err = h.scanLog(from, to, hashes, next)
			}
		}
		// If the log has dropped the next entry meanwhile, another round reads it from the archive.
		dropped := errors.Is(err, wal.ErrOutOfRange) && 0 < from && from < to &&
			from <= h.startAfter(err).Index
		if !dropped && (err != nil || !more || from >= to) {
			return err
		}
	}
}

// scanLog is like scan, but reads only the log.
func (h history) scanLog(from, to juno.Index, hashes bool, visit func(*juno.Chained) bool) error {
	var c juno.Chained
	var err error
	if hashes {
		for c, err = range h.Log.Chain(from, to) {
			if err != nil || !visit(&c) {
				break
			}
		}
		return err
	}
	for c.Entry, err = range h.Log.Entries(from, to) {
		if err != nil || !visit(&c) {
			break
		}
	}
	return err
}

// Records yields the records of a kind for the entries [from, to), like wal.Log.Records. If to is
// 0, there is no upper limit. The only records of archived entries are certificates.
func (h history) Records(k juno.RecordKind, from, to juno.Index) iter.Seq2[juno.Record, error] {
	if !h.Archived() || k != juno.RecordProof {
		return h.Log.Records(k, from, to)
	}
	return func(yield func(juno.Record, error) bool) {
		// Each round reads either the archive or the log. Another round follows after the archive,
		// or if the log has dropped the records that were being read.
		for from, again := max(from, 1), true; again && (to == 0 || from < to); {
			// The log's iterator yields the records that it had at this call, or fails.
			records, start := h.Log.Records(k, from, to), h.Start()
			// end is the log's first entry. Records before it come from the archive.
			end := start.Index + 1
			again = from < end
			if again {
				if to != 0 {
					end = min(end, to)
				}
				// below cannot fail, because there is an archive.
				archive, _ := h.below(start)
				records = archive.Proofs(from, end)
			}
			for r, err := range records {
				if errors.Is(err, wal.ErrOutOfRange) && h.startAfter(err) != start {
					again, end = true, from
					break
				}
				if !yield(r, err) || err != nil {
					return
				}
				from = r.Index + 1
			}
			from = max(from, end)
		}
	}
}

// Epochs implements db.Log.
func (h history) Epochs() ([]juno.EpochChange, error) { return h.ledger.log.epochs() }

// Certificates implements db.Log.
func (h history) Certificates(from, to juno.Index) iter.Seq2[*juno.QuorumCertificate, error] {
	return func(yield func(*juno.QuorumCertificate, error) bool) {
		for r, err := range h.Records(juno.RecordProof, from, to) {
			if err != nil {
				yield(nil, err)
				return
			}
			c, err := juno.ParseProof(r.Bytes)
			if !yield(c, err) || err != nil {
				return
			}
		}
	}
}

// proofFrom returns the first certificate of an entry or a later one; nil if there is none.
func (h history) proofFrom(index juno.Index) (*juno.QuorumCertificate, error) {
	for c, err := range h.Certificates(index, 0) {
		return c, err
	}
	return nil, nil
}

// headers adapts a history to juno.History, whose methods return no errors. err is the first error
// that they met.
type headers struct {
	history
	err error
	// ahead has the headers from the entry from on, if readAhead was called.
	from  juno.Index
	ahead []juno.EntryHeader
}

// readAhead reads the headers of the entries [from, to) in one pass. Each entry by itself would
// cost a read of its whole block of the log.
func (h *headers) readAhead(from, to juno.Index) error {
	h.from, h.ahead = from, nil
	for e, err := range h.Entries(from, max(from, to)) {
		if err != nil {
			return err
		}
		h.ahead = append(h.ahead, e.Header())
	}
	return nil
}

// HashAt implements juno.History.
func (h *headers) HashAt(index juno.Index) (juno.Hash, bool) {
	pos, err := h.Pos(index)
	return pos.Hash, h.note(err)
}

// HeaderAt implements juno.History.
func (h *headers) HeaderAt(index juno.Index) (juno.EntryHeader, bool) {
	if h.from <= index && index < h.from+juno.Index(len(h.ahead)) {
		return h.ahead[index-h.from], true
	}
	e, err := h.Entry(index)
	return e.Header(), h.note(err)
}

// note keeps err if it is the first error, and reports whether it is nil.
func (h *headers) note(err error) bool {
	if h.err == nil {
		h.err = err
	}
	return err == nil
}
