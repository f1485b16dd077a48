package wal

import (
	"errors"
	"io/fs"
	"iter"
	"path/filepath"

	"juno"
	"juno/internal/sys/vfs"
)

// OpenReadOnly opens a log for reading as it is now, even while another process writes it. It takes
// no lock and writes nothing, so it works on a read-only medium, and for any user who may read the
// files. Unless the last segment is damaged, everything that it shows is durable. After a failed
// sync of the writer, that guarantee needs Linux and a file system with direct I/O. It returns the
// errors of Open, except a *vfs.LockedError.
func OpenReadOnly(o Options) (*Log, error) {
	if err := o.complete(); err != nil {
		return nil, err
	}
	l := &Log{options: o, files: newFiles(o.FS)}
	if err := retryLoad(l.reload); err != nil {
		return nil, errors.Join(err, l.files.close())
	}
	l.notify(l.Damage())
	return l, nil
}

// reload reads the log as it is now, and publishes its view.
func (l *Log) reload() error {
	c, err := l.options.load()
	if err != nil {
		return err
	}
	// Show only durable batches: a power failure must not take back what a reader has seen.
	if err := c.keepStored(l.options.FS); err != nil {
		return err
	}
	l.cluster = c.parser.header.cluster
	l.recovery = Recovery{TornBytes: c.tornBytes, Segments: len(c.segments)}
	return l.publishLoaded(c)
}

// Refresh makes a log from OpenReadOnly show what was written since it was last loaded, and reports
// whether there may be anything new. held replaces Options.Held, so the log must still pass through
// that position. No read may run concurrently. Refresh reads DURABLE, and loads the log again only
// if that has changed or cannot be read.
func (l *Log) Refresh(held juno.Pos) (news bool, err error) {
	// A log that holds the lock is not from OpenReadOnly.
	if l.closed || l.lock != nil {
		return false, ErrClosed
	}
	m, err := readMarker(l.options.FS, filepath.Join(l.options.Dir, markerName))
	if before := l.unrecovered.marker; err == nil && m.number == before.number {
		return false, nil
	}
	l.options.Held = held
	err = retryLoad(l.reload)
	return true, err
}

// loadAttemptsMax limits the attempts of retryLoad. A writer rarely begins a segment: by default,
// after every 32 MiB.
const loadAttemptsMax = 10

// retryLoad calls attempt, which loads a log that another process may be writing. The writer may
// begin, seal or drop a segment between two steps of the load, which then looks like damage. Real
// damage gives the same error again, so retryLoad repeats the load after such an error, unless it
// is the same as the previous one or loadAttemptsMax is reached.
func retryLoad(attempt func() error) error {
	before := ""
	for n := 1; ; n++ {
		err := attempt()
		mayBeRace := errors.Is(err, ErrCorrupt) || errors.Is(err, fs.ErrNotExist)
		if !mayBeRace || err.Error() == before || n == loadAttemptsMax {
			return err
		}
		before = err.Error()
	}
}

func loadWithRetry(fsys vfs.FS, dir string, cluster juno.ClusterID) (c *contents, err error) {
	err = retryLoad(func() error {
		c, err = load(fsys, dir, cluster)
		return err
	})
	return c, err
}

// Reader reads a log, whether or not another process has it open. It changes nothing in the
// directory, takes no lock, and sees the log as it was when it was opened. It is not safe for
// concurrent use.
type Reader struct {
	log       *Log
	cluster   juno.ClusterID
	tornBytes int64
}

// OpenReader reads the last segment of the log in dir, and the headers and summaries of the others.
// It returns the same errors as Verify. The caller must call Close.
func OpenReader(fsys vfs.FS, dir string, cluster juno.ClusterID) (*Reader, error) {
	c, err := loadWithRetry(fsys, dir, cluster)
	if err != nil {
		return nil, err
	}
	r := &Reader{
		log: &Log{files: newFiles(fsys)}, cluster: c.last().header.cluster, tornBytes: c.tornBytes,
	}
	r.log.view.Store(c.view())
	return r, nil
}

// Close closes the files.
func (r *Reader) Close() error { return r.log.files.close() }

// Start returns the position before the first entry of the log.
func (r *Reader) Start() juno.Pos { return r.log.view.Load().start }

// Tip returns the position of the last entry.
func (r *Reader) Tip() juno.Pos { return r.log.view.Load().tip }

// Records returns the history records of a kind whose indexes are in [lo, hi), as Log.Records does.
func (r *Reader) Records(k juno.RecordKind, lo, hi juno.Index) iter.Seq2[juno.Record, error] {
	return r.log.Records(k, lo, hi)
}

// Chain returns the entries [lo, hi) with the chain hash at each, as Log.Chain.
func (r *Reader) Chain(lo, hi juno.Index) iter.Seq2[juno.Chained, error] {
	return r.log.Chain(lo, hi)
}

// HashAt implements juno.History. It returns false if the hash cannot be read.
func (r *Reader) HashAt(index juno.Index) (juno.Hash, bool) {
	pos, err := r.log.Pos(index)
	return pos.Hash, err == nil
}

// HeaderAt implements juno.History. It returns false for an entry that cannot be read.
func (r *Reader) HeaderAt(index juno.Index) (juno.EntryHeader, bool) {
	e, err := r.log.Entry(index)
	if err != nil {
		return juno.EntryHeader{}, false
	}
	return e.Header(), true
}
