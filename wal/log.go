package wal

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"sync"
	"sync/atomic"

	"juno"
	"juno/vfs"
)

// Log is an open write-ahead log. One goroutine may write, any number may read; see the package
// doc. A Log holds its directory locked until Close.
type Log struct {
	options Options
	cluster juno.ClusterID
	lock    io.Closer
	files   *files
	view    atomic.Pointer[view] // what readers see; replaced, never changed
	durable atomic.Pointer[juno.Pos]
	floor   atomic.Uint64 // index up to which entries are committed

	tailLost   atomic.Bool
	mendedOnce atomic.Bool
	repairing  sync.Mutex // held by Offer, Repair and Close; taken before writing

	// writing guards the rest, and the replacing of view. Beside the writer, whoever finds or
	// repairs damage takes it.
	writing       sync.Mutex
	tipFile       vfs.File // nil unless the log is Tolerant
	tipBuf        []byte   // what was written there last
	tipSynced     bool
	encoder       encoder
	file          *handle // the last segment
	marker        *marker
	buf           []byte // of the batch that is written
	allocated     int64  // length of the file of the last segment
	firstBatchEnd int64  // up to where the last segment was synced before it had a name
	durableEnd    int64  // up to where it is known to be durable
	busySyncs     int    // how many of the next syncs are those of a busy node
	newest        [historyKinds]juno.Index
	recovery      Recovery
	unmended      *contents // what Mend has still to do; nil after it
	failed        error     // sticky; wraps ErrFailed
	closed        bool
}

// Recovery says what Open had to do.
type Recovery struct {
	TornBytes int64 // what a crash left of batches that were not promised, and Open cut
	Segments  int
}

// view is a state of the log as readers see it. Nothing that it refers to changes.
type view struct {
	start, tip juno.Pos
	spans      []span     // live entries; the last one of the last segment is in growing
	growing    span       // first is 0 if there is none
	segments   []*segment // ascending; all but the last are sealed
	index      segmentIndex
	end        int64 // of the last segment: where its last batch ends
	states     [stateKinds]juno.Record
	hasState   [stateKinds]bool
	sideDamage []Damage // in DURABLE and TIP
	cuts       *cutList
	edition    int // counts how often segments were found damaged or replaced
}

func (v *view) last() *segment { return v.segments[len(v.segments)-1] }

// Create makes an empty log that begins after start: {0, cluster id} for a new ledger, or the
// position of the snapshot that the caller has. The directory is made if it is not there. It is
// durable when Create returns. A crash before leaves no log; Create can be called again.
func Create(o Options, start juno.Pos) (*Log, error) {
	if err := o.complete(); err != nil {
		return nil, err
	}
	if origin := cmp.Or(o.Origin, o.Cluster); start.Index == 0 && start.Hash != origin {
		return nil, fmt.Errorf("%w: a log that begins at 0 has the cluster id %v as hash, not %v",
			ErrOptions, origin, start.Hash)
	}
	if err := vfs.MkdirAllSync(o.FS, o.Dir); err != nil {
		return nil, err
	}
	lock, err := o.FS.Lock(o.Dir)
	if err != nil {
		return nil, err
	}
	if err := create(&o, start); err != nil {
		return nil, errors.Join(err, lock.Close())
	}
	l, err := open(&o, lock)
	if err != nil {
		return nil, err
	}
	return l.mended()
}

func create(o *Options, start juno.Pos) error {
	_, temporary, err := listSegments(o.FS, o.Dir)
	if err != nil {
		return err
	}
	if _, err := load(o.FS, o.Dir, juno.ClusterID{}); !errors.Is(err, ErrNoLog) {
		// Whatever is there, and be it damaged, is not to be replaced by an empty log.
		return fmt.Errorf("%w: %s", ErrExists, o.Dir)
	}
	if err := removeAll(o, temporary); err != nil {
		return err
	}
	// DURABLE first: a log is there as soon as its first segment has a name.
	if err := createMarker(o.FS, o.Dir); err != nil {
		return err
	}
	salt, err := o.salt()
	if err != nil {
		return err
	}
	h := segmentHeader{
		number: 1, oldest: 1, cluster: o.Cluster, base: start, salt: salt, fenced: o.Fenced,
	}
	_, err = createSegment(o, &h, nil)
	return err
}

// Open opens a log, recovers it after a crash, and verifies it as far as Options.Held asks. It
// returns ErrNoLog, ErrVersion, ErrCluster, ErrDiverged, a *CorruptError, a *vfs.LockedError, or
// an error of the file system.
func Open(o Options) (*Log, error) {
	l, err := OpenUnmended(o)
	if err != nil {
		return nil, err
	}
	return l.mended()
}

// OpenUnmended is Open for a caller who may find a reason not to go on: it changes nothing on the
// disk, and neither does Close, until Mend was called. Before that the log can only be read.
func OpenUnmended(o Options) (*Log, error) {
	if err := o.complete(); err != nil {
		return nil, err
	}
	if _, _, err := listSegments(o.FS, o.Dir); err != nil {
		return nil, err // there is no directory to lock
	}
	lock, err := o.FS.Lock(o.Dir)
	if err != nil {
		return nil, err
	}
	return open(&o, lock)
}

// open loads what the directory holds, and verifies it. It takes over the lock.
func open(o *Options, lock io.Closer) (*Log, error) {
	c, err := o.load()
	if err != nil {
		return nil, errors.Join(err, lock.Close())
	}
	l := &Log{
		options: *o, cluster: c.parser.header.cluster, lock: lock, files: newFiles(o.FS),
		recovery: Recovery{TornBytes: c.tornBytes, Segments: len(c.segments)},
	}
	if err := l.show(c); err != nil {
		return nil, errors.Join(err, l.closeFiles(), lock.Close())
	}
	l.tell(l.Damage())
	return l, nil
}

// mended returns the log ready to be written.
func (l *Log) mended() (*Log, error) {
	if err := l.Mend(); err != nil {
		return nil, errors.Join(err, l.Close())
	}
	return l, nil
}

func removeAll(o *Options, names []string) error {
	for _, name := range names {
		if err := o.FS.Remove(filepath.Join(o.Dir, name)); err != nil {
			return err
		}
	}
	return nil
}

// Cluster returns the id of the cluster that the log belongs to.
func (l *Log) Cluster() juno.ClusterID { return l.cluster }

// Start returns the position before the first entry.
func (l *Log) Start() juno.Pos { return l.view.Load().start }

// FirstIndex returns the index of the first entry that the log holds, or will hold.
func (l *Log) FirstIndex() juno.Index { return l.Start().Index + 1 }

// Tip returns the position of the newest entry that was appended, durable or not.
func (l *Log) Tip() juno.Pos { return l.view.Load().tip }

// LastIndex returns the index of the newest entry that was appended, durable or not.
func (l *Log) LastIndex() juno.Index { return l.Tip().Index }

// Durable returns the tip as of the last sync.
func (l *Log) Durable() juno.Pos { return *l.durable.Load() }

// Recovery returns what Open had to do.
func (l *Log) Recovery() Recovery { return l.recovery }
