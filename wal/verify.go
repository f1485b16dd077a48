package wal

import (
	"bytes"
	"errors"
	"runtime"
	"sync"

	"juno"
	"juno/internal/sys/vfs"
)

// VerifyOptions name the log to verify, and the callbacks that receive its contents.
type VerifyOptions struct {
	FS  vfs.FS
	Dir string
	// Cluster, unless zero, is the cluster that the log must belong to.
	Cluster juno.ClusterID
	// Workers is how many segments are verified at once, 0 for one per core.
	Workers int
	// Visit, unless nil, receives the live entries of the log, a few hundred at a time. The calls
	// for one segment are in order. Segments are begun in order, but verified concurrently.
	// Truncated entries are verified, but not visited. The slice and the payloads are valid only
	// during the call. An error ends the verification.
	Visit func(entries []juno.Chained) error
	// Record, unless nil, receives the history records, under the same rules.
	Record func(juno.Record) error
	// Progress, unless nil, receives the number of bytes verified. Only one worker calls it at a
	// time.
	Progress func(done, total int64)
}

// Report says what was verified.
type Report struct {
	Cluster     juno.ClusterID
	Start, Tip  juno.Pos
	Segments    int
	Entries     int64 // live entries
	DeadEntries int64 // entries that a later truncate has discarded
	Bytes       int64
	// TornBytes is the length of the torn tail, which the next Open will remove.
	TornBytes int64
}

// Verify verifies every byte of every segment of a log, the hash chain through all of them, and the
// indexes. It changes nothing, and does not need the log to be open. It returns damage as a
// *CorruptError with file, offset and index. Damage that OpenReader finds comes first; otherwise it
// is the first by segment and offset. If Visit or Record fails, it returns the error from the
// lowest segment that had one. A log that is being written may seem to have a torn tail.
func Verify(o VerifyOptions) (Report, error) {
	r, err := OpenReader(o.FS, o.Dir, o.Cluster)
	if err != nil {
		return Report{}, err
	}
	report, err := r.Verify(o)
	return report, errors.Join(err, r.Close())
}

// Verify is like the function Verify, for the log as it was when the Reader was opened. It ignores
// the options FS, Dir and Cluster.
func (r *Reader) Verify(o VerifyOptions) (Report, error) {
	v := r.log.view.Load()
	w := verifier{
		files: r.log.files, view: v, workers: o.Workers,
		visit: o.Visit, record: o.Record, progress: o.Progress,
	}
	err := w.run(v.segments)
	return Report{
		Cluster: r.cluster, Start: v.start, Tip: v.tip, Segments: len(v.segments),
		Entries: w.entries, DeadEntries: w.dead, Bytes: w.done, TornBytes: r.tornBytes,
	}, err
}

// Check verifies everything that was appended to an open log before the call. It may run
// concurrently with the writer.
func (l *Log) Check(progress func(done, total int64)) error {
	v := l.view.Load()
	if all := v.damage(); len(all) > 0 {
		return all[0].errorAt(all[0].First)
	}
	w := verifier{files: l.files, view: v, progress: progress}
	return w.run(v.segments)
}

// verifier verifies segments of a view, several at once.
type verifier struct {
	files    *files
	view     *view
	workers  int
	visit    func([]juno.Chained) error
	record   func(juno.Record) error
	progress func(done, total int64)
	verified *sync.Map // unless nil, collects the numbers of the good segments

	mu            sync.Mutex // guards the fields below
	next          int        // segment to begin next
	done, total   int64      // bytes
	entries, dead int64      // the numbers of live and dead entries
	failedAt      int        // lowest segment with an error, len(segments) if none
	err           error
}

// run verifies segments of the view, ascending.
func (w *verifier) run(segments []*segment) error {
	w.failedAt = len(segments)
	for _, s := range segments {
		w.total += w.bytesOf(s)
	}
	workers := w.workers
	if workers <= 0 {
		workers = runtime.GOMAXPROCS(0)
	}
	var group sync.WaitGroup
	for range min(workers, len(segments)) {
		group.Go(func() { w.work(segments) })
	}
	group.Wait()
	return w.err
}

// bytesOf returns how many bytes of a segment there are to verify.
func (w *verifier) bytesOf(s *segment) int64 {
	if s == w.view.last() {
		return w.view.end
	}
	return s.bytes
}

// work verifies one segment after another. It stops when none is left, or when an earlier segment
// has failed.
func (w *verifier) work(segments []*segment) {
	for {
		w.mu.Lock()
		n := w.next
		w.next++
		stop := n >= w.failedAt
		w.mu.Unlock()
		if stop {
			return
		}
		v := segmentVerifier{verifier: w, segment: segments[n]}
		err := v.verify()
		if err == nil && w.verified != nil {
			w.verified.Store(segments[n].number(), true)
		}
		w.mu.Lock()
		w.entries += v.parser.entries - v.dead
		w.dead += v.dead
		if err != nil && n < w.failedAt {
			w.failedAt, w.err = n, located(segments[n].path, err)
		}
		w.done += w.bytesOf(segments[n])
		if err == nil && w.progress != nil {
			w.progress(w.done, w.total)
		}
		w.mu.Unlock()
	}
}

// visitEntriesMax is how many entries Visit is given at a time.
const visitEntriesMax = 512

// segmentVerifier verifies one segment.
type segmentVerifier struct {
	*verifier
	segment *segment
	parser  *parser
	live    []span         // the segment's spans that the parser has not passed yet
	dead    int64          // the number of dead entries seen
	entries []juno.Chained // the entries for the next call of visit
}

func (v *segmentVerifier) verify() error {
	// work reads the parser's counters even after an error, so the parser must not be nil.
	v.parser = &parser{}
	b, err := v.read()
	if err != nil {
		return err
	}
	return v.verifyBytes(b)
}

// verifyBytes parses and verifies b, the bytes of the segment, and calls the callbacks.
func (v *segmentVerifier) verifyBytes(b []byte) (err error) {
	for _, s := range append(v.view.spans[:len(v.view.spans):len(v.view.spans)], v.view.growing) {
		if s.first != 0 && s.segment == v.segment.number() {
			v.live = append(v.live, s)
		}
	}
	visit := visitor{entry: v.entry, record: v.record}
	if v.visit == nil {
		visit.entry = v.count
	}
	if v.parser, err = newParser(b, visit); err != nil {
		v.parser = &parser{}
		return err
	}
	if err := v.parser.segment(); err != nil {
		return errors.Join(err, v.flushIntact(err))
	}
	if err := v.flush(); err != nil {
		return err
	}
	return v.crossCheck()
}

func (v *segmentVerifier) read() ([]byte, error) {
	h, err := v.files.acquire(v.segment)
	if err != nil {
		return nil, err
	}
	defer v.files.release(h)
	return readRange(h.file, 0, v.bytesOf(v.segment))
}

// isLive reports whether the entry that was just parsed is live, and counts it if it is dead.
func (v *segmentVerifier) isLive(index juno.Index) bool {
	// The number of runs that have ended is the number of the present run.
	run := len(v.parser.index.closed)
	for len(v.live) > 0 && v.live[0].run < run {
		v.live = v.live[1:]
	}
	if len(v.live) > 0 && v.live[0].run == run && index <= v.live[0].last {
		return true
	}
	v.dead++
	return false
}

// count is the visitor for entries if there is no callback. It only counts the dead ones.
func (v *segmentVerifier) count(e *juno.Entry, _ juno.Hash) error {
	v.isLive(e.Index)
	return nil
}

func (v *segmentVerifier) entry(e *juno.Entry, h juno.Hash) error {
	if !v.isLive(e.Index) {
		return nil
	}
	v.entries = append(v.entries, juno.Chained{Entry: *e, Hash: h})
	if len(v.entries) < visitEntriesMax {
		return nil
	}
	return v.flush()
}

func (v *segmentVerifier) flush() error {
	if len(v.entries) == 0 {
		return nil
	}
	err := v.visit(v.entries)
	v.entries = v.entries[:0]
	return err
}

// flushIntact visits the entries of the good batches before a fault, because they may be all that
// is left. It does nothing if err came from a callback.
func (v *segmentVerifier) flushIntact(err error) error {
	var visit *visitError
	if errors.As(err, &visit) {
		return nil
	}
	v.entries = upTo(v.entries, v.parser.tip.Index)
	return v.flush()
}

func (v *segmentVerifier) record(r juno.Record) error {
	if v.verifier.record == nil || !r.Kind.History() {
		return nil
	}
	return v.verifier.record(r)
}

// crossCheck compares the parsed segment with the view: the size and the summary, or the end and
// the tip if it is the last segment. It also checks the truncates to positions before the segment,
// which need the earlier segments.
func (v *segmentVerifier) crossCheck() error {
	p, s := v.parser, v.segment
	if s == v.view.last() {
		if p.end != v.view.end || p.tip != v.view.tip {
			return p.fail(p.end, "segment ends at %v, want byte %d, %v",
				p.tip, v.view.end, v.view.tip)
		}
	} else {
		if !p.sealed || p.end != s.bytes {
			return p.fail(p.end, "segment ends at byte %d, the file has %d", p.end, s.bytes)
		}
		body := appendSummaryBody(nil, p.index.summarize(s.summary.indexOffset, p.tip))
		if !bytes.Equal(body, appendSummaryBody(nil, s.summary)) {
			return p.fail(s.summaryOffset, "summary changed while it was verified")
		}
	}
	return v.checkCuts(s, p)
}

// checkCuts checks the hash of each truncate to a position before segment s, against the chain as
// it was when s was begun.
func (w *verifier) checkCuts(s *segment, p *parser) error {
	if len(p.cuts) == 0 {
		return nil
	}
	at := view{start: w.view.start, tip: s.header.base}
	n := s.number() - w.view.segments[0].number()
	// Build the view as it was then. s is its last segment, and has no entries in it.
	at.segments, at.spans = w.view.segments[:n+1], layout(w.view.segments[:n])
	l := Log{files: w.files}
	for _, cut := range p.cuts {
		got, err := l.posIn(&at, cut.to.Index)
		// Known damage hides the hash, so it cannot be compared.
		if errors.As(err, new(knownError)) {
			continue
		}
		if err != nil {
			return err
		}
		if got != cut.to {
			return p.fail(cut.offset, "truncate to entry %d with hash %v, the chain has %v",
				cut.to.Index, cut.to.Hash, got.Hash)
		}
	}
	return nil
}
