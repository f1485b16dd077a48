package wal

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"

	"juno"
	"juno/internal/sys/vfs"
)

// contents is what load found in a directory, before anything in it was changed.
type contents struct {
	segments  []*segment // all but the last are sealed, and the last too if parser.sealed
	parser    *parser    // the parser that has read the last segment
	spans     []span     // the live entries as the last segment began, or ended if damaged
	temporary []string   // files that a crash left, to be removed
	dropped   []uint64   // segments that an interrupted Drop has left, to be removed
	bytes     int64      // the file size of the last segment
	tornBytes int64      // the length of its torn tail, to be removed; 0 if it is damaged
	// marker is the content of the file DURABLE.
	marker *marker
	// unsynced is a copy of the last segment's bytes from durableEnd to parser.end, which are not
	// known to be durable.
	unsynced []byte

	batchesEnd int64         // where the last segment's batches end, before any footer
	states     []juno.Record // the newest state records, if the last segment is damaged
	sideDamage []Damage      // damage to DURABLE
	tailLost   bool          // see Log.TailLost
}

// load reads the directory of a log: with loadTolerant if the log is Tolerant, and otherwise with
// the function load.
func (o *Options) load() (*contents, error) {
	if o.Tolerant {
		return loadTolerant(o)
	}
	return load(o.FS, o.Dir, o.Cluster)
}

// durableEnd returns the offset up to which the last segment is known to be durable. Unless the
// segment is damaged, that covers at least its first batch, which was synced before the file got
// its name.
func (c *contents) durableEnd() int64 {
	end := c.parser.firstBatchEnd
	if c.marker.segment == c.last().number() {
		end = max(end, c.marker.offset)
	}
	return min(end, c.parser.end)
}

// view returns the first view of the log. The last segment holds the newest state records.
func (c *contents) view() *view {
	base := c.segments[0].header.base
	v := &view{start: base, spans: c.spans, segments: c.segments, sideDamage: c.sideDamage}
	v.noteStates(c.states)
	v.noteStates(c.parser.states())
	v.grow(&c.parser.encoder)
	return v
}

// newest returns the index of the newest history record of kind number k, counted from
// juno.RecordHistoryMin. It returns 0 if there is none.
func (v *view) newest(k int) juno.Index {
	if marks := v.index.history[k]; len(marks) > 0 {
		return marks[len(marks)-1].index
	}
	index, _ := newestHistory(v.segments, juno.RecordHistoryMin+juno.RecordKind(k))
	return index
}

func (c *contents) last() *segment { return c.segments[len(c.segments)-1] }

// load reads a directory: all headers and summaries, and the whole of the last segment. It
// decides whether what follows the last good batch is a torn tail or damage. It changes nothing.
func load(fsys vfs.FS, dir string, cluster juno.ClusterID) (*contents, error) {
	numbers, temporary, err := listSegments(fsys, dir)
	if err != nil {
		return nil, err
	}
	c := &contents{temporary: temporary}
	path := filepath.Join(dir, markerName)
	c.marker, err = readMarker(fsys, path)
	// Without any segment, DURABLE tells a log whose files are lost from no log at all.
	switch {
	case errors.Is(err, fs.ErrNotExist) && len(numbers) > 0:
		return nil, corruptAt(path, 0, errMarkerMissing)
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return nil, err
	case len(numbers) == 0 && c.marker != nil && c.marker.segment > 0:
		return nil, missingSegment(dir, c.marker.segment)
	case len(numbers) == 0:
		return nil, fmt.Errorf("%w: %s", ErrNoLog, dir)
	}
	number := numbers[len(numbers)-1]
	if err := c.openLast(fsys, segmentPath(dir, number), number); err != nil {
		return nil, err
	}
	h := &c.parser.header
	if cluster != (juno.ClusterID{}) && cluster != h.cluster {
		return nil, fmt.Errorf("%w: %s is a log of %v, want %v",
			ErrCluster, dir, h.cluster, cluster)
	}
	// Segments below the oldest one that the last header names are left over from a Drop.
	for numbers[0] < h.oldest {
		c.dropped = append(c.dropped, numbers[0])
		numbers = numbers[1:]
	}
	if err := c.readSealed(fsys, dir, numbers); err != nil {
		return nil, err
	}
	// DURABLE names a later segment than the last file, so the end of the log is missing.
	if c.marker.segment > number {
		return nil, missingSegment(dir, number+1)
	}
	if err := c.readLast(); err != nil {
		return nil, err
	}
	return c, nil
}

// openLast reads the file of the last segment, and its header.
func (c *contents) openLast(fsys vfs.FS, path string, number uint64) error {
	f, err := fsys.Open(path)
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }() // only read from
	b, err := readWhole(f)
	if err != nil {
		return err
	}
	if c.parser, err = newParser(b, visitor{}); err != nil {
		return corruptAt(path, 0, err)
	}
	c.bytes = int64(len(b))
	s := &segment{path: path, header: c.parser.header, seed: c.parser.seed}
	if s.number() != number {
		// The number is at byte 8 of the header.
		return s.corrupt(8, fmt.Errorf("header of segment %d", s.number()))
	}
	c.segments = []*segment{s}
	return nil
}

// readSealed reads the headers and summaries of the segments before the last. It checks that none
// is missing, and that each begins where the previous one ends.
func (c *contents) readSealed(fsys vfs.FS, dir string, numbers []uint64) error {
	last := c.last()
	cluster, base := last.header.cluster, last.header.base
	c.segments = nil
	for i := range numbers[:len(numbers)-1] {
		if want := last.header.oldest + uint64(i); numbers[i] != want {
			return missingSegment(dir, want)
		}
		s, err := readSealed(fsys, segmentPath(dir, numbers[i]))
		if err != nil {
			return err
		}
		tip := s.header.base
		if i > 0 {
			tip = c.last().summary.tip
		}
		if err := s.follows(numbers[i], tip, cluster); err != nil {
			return err
		}
		c.segments = append(c.segments, s)
		c.spans = addRuns(c.spans, numbers[i], s.summary.runs, s.summary.tip.Index)
	}
	if want := last.header.oldest + uint64(len(numbers)-1); last.number() != want {
		return missingSegment(dir, want)
	}
	if len(c.segments) > 0 {
		base = c.last().summary.tip
	}
	c.segments = append(c.segments, last)
	return last.follows(last.number(), base, cluster)
}

func missingSegment(dir string, number uint64) error {
	return corruptAt(segmentPath(dir, number), 0, errors.New("the file is missing"))
}

// readLast parses the batches of the last segment. If anything but zeros or an intact footer
// follows the last good batch, it either records that as a torn tail or returns a CorruptError.
func (c *contents) readLast() error {
	p, s := c.parser, c.last()
	t := tail{b: p.b, seed: p.seed}
	if err := p.segment(); err != nil && !errors.As(err, &t.cause) {
		return err
	}
	t.start, t.batches = p.end, p.batches
	if c.marker.segment == s.number() {
		t.durable = c.marker.offset
	}
	// The parser has already compared a sealed segment with its footer, so such a segment needs no
	// test for damage.
	evidence := ""
	if !p.sealed {
		evidence = t.damage()
	}
	if evidence == "" {
		if t.cause != nil {
			c.tornBytes = int64(len(p.b)) - p.end
		}
		return nil
	}
	e := &CorruptError{File: s.path, Offset: t.start, Index: p.tip.Index + 1, Reason: evidence}
	if t.cause != nil {
		e.Offset, e.Index = t.cause.offset, t.cause.index
		e.Reason = fmt.Sprintf("%v; %s", t.cause.err, evidence)
	}
	return e
}
