package embedded

import (
	"context"
	"errors"
	"iter"
	"slices"
	"sync/atomic"
	"time"

	"juno"
	"juno/db"
	sqlquery "juno/internal/query"
	"juno/internal/storage/tier"
	"juno/internal/sys/optional"
	"juno/wal"
)

// archiveTimeout is how long a query waits for the archive. The fetch goes on after that, so a
// later query finds it done.
const archiveTimeout = 20 * time.Second

// history is the log with its archived past. Everything that reads committed entries for a user
// reads them here; only consensus, which must never wait for an archive, reads the log itself.
type history struct {
	*wal.Log
	ledger *Ledger
	// archive is nil if the entries before the log cannot be read.
	archive *tier.Tier
	ctx     context.Context
	timeout time.Duration
	// serving says that it is read by queries, which wait for archiveTimeout and not for ctx.
	serving *atomic.Bool
}

var (
	_ db.Log               = history{}
	_ optional.ArchivedLog = history{}
)

// history returns the reader for one operation, which waits for the archive as long as ctx lasts.
func (l *Ledger) history(ctx context.Context) history {
	return history{l.log.wal(), l, l.archive, ctx, 0, new(atomic.Bool)}
}

// queryHistory returns the reader for callers that have no context.
func (l *Ledger) queryHistory() history {
	h := l.history(context.Background())
	h.serving.Store(true)
	return h
}

// local returns the reader of the log alone.
func (h history) local() history {
	h.archive = nil
	return h
}

// Archived implements optional.ArchivedLog.
func (h history) Archived() bool { return h.archive != nil }

// Start returns the position before the first entry of the log.
func (h history) Start() juno.Pos {
	start := h.Log.Start()
	if r := h.ledger.reader; r != nil {
		if later := r.start.Load(); later != nil && later.Index > start.Index {
			return *later
		}
	}
	return start
}

// startAfter is Start after a read has failed. A reader learns only so that the writer, in another
// process, has dropped a segment.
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

// below returns the reader of the entries up to the start of the log.
func (h history) below(start juno.Pos) (tier.Reader, error) {
	if !h.Archived() {
		return tier.Reader{}, errNotHeld("", start.Index)
	}
	if h.serving.Load() {
		return h.archive.Below(context.Background(), start, archiveTimeout), nil
	}
	return h.archive.Below(h.ctx, start, h.timeout), nil
}

// lacking is the error of what needs the entries up to last, which are gone for good.
func errNotHeld(what string, last juno.Index) error {
	err := sqlquery.NoEntries(last, sqlquery.ArchiveHint)
	err.Message = what + err.Message
	return notHeld{err}
}

// Entry implements db.Log.
func (h history) Entry(index juno.Index) (juno.Entry, error) {
	e, err := h.Log.Entry(index)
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
			// A step ends where the log does, so that only what is needed comes from the archive.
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

// scan visits the entries [from, to) until visit returns false. The log may drop some meanwhile.
func (h history) scan(from, to juno.Index, hashes bool, visit func(*juno.Chained) bool) error {
	more := true
	next := func(c *juno.Chained) bool {
		from, more = c.Index+1, visit(c)
		return more
	}
	for {
		var err error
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
		dropped := errors.Is(err, wal.ErrOutOfRange) && 0 < from && from < to &&
			from <= h.startAfter(err).Index
		if !dropped && (err != nil || !more || from >= to) {
			return err
		}
	}
}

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

// Records yields the records of a kind about [from, to), as the log does; to 0 is no end. Of
// archived entries there are only certificates.
func (h history) Records(k juno.RecordKind, from, to juno.Index) iter.Seq2[juno.Record, error] {
	if !h.Archived() || k != juno.RecordProof {
		return h.Log.Records(k, from, to)
	}
	return func(yield func(juno.Record, error) bool) {
		for from, again := max(from, 1), true; again && (to == 0 || from < to); {
			// The log shows the records that it had at this call, or fails.
			records, start := h.Log.Records(k, from, to), h.Start()
			end := start.Index + 1
			again = from < end
			if again {
				if to != 0 {
					end = min(end, to)
				}
				archive, _ := h.below(start) // there is one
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

// headers is a history for those who take a juno.History, which has no errors. It keeps the first.
type headers struct {
	history
	err error
}

// HashAt implements juno.History.
func (h *headers) HashAt(index juno.Index) (juno.Hash, bool) {
	pos, err := h.Pos(index)
	return pos.Hash, h.note(err)
}

// HeaderAt implements juno.History.
func (h *headers) HeaderAt(index juno.Index) (juno.EntryHeader, bool) {
	e, err := h.Entry(index)
	return e.Header(), h.note(err)
}

func (h *headers) note(err error) bool {
	if h.err == nil {
		h.err = err
	}
	return err == nil
}
