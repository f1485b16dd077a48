package wal

import (
	"errors"
	"io/fs"
	"iter"
	"path/filepath"

	"juno"
	"juno/vfs"
)

// OpenReadOnly opens a log for reading as it is now, beside whoever has it open. It takes no lock,
// and writes no byte, so it works on a medium that cannot be written, and for any user who may read
// the files. Everything that it shows is durable; after a failed sync of the writer that takes
// Linux and a file system with direct I/O. The errors are those of Open.
func OpenReadOnly(o Options) (*Log, error) {
	if err := o.complete(); err != nil {
		return nil, err
	}
	l := &Log{options: o, files: newFiles(o.FS)}
	if err := beside(l.look); err != nil {
		return nil, errors.Join(err, l.files.close())
	}
	l.tell(l.Damage())
	return l, nil
}

// look reads the log as it is now.
func (l *Log) look() error {
	c, err := l.options.load()
	if err != nil {
		return err
	}
	// A power failure must not take back what somebody was shown.
	if err := c.keepStored(l.options.FS); err != nil {
		return err
	}
	l.cluster = c.parser.header.cluster
	l.recovery = Recovery{TornBytes: c.tornBytes, Segments: len(c.segments)}
	return l.show(c)
}

// Refresh shows what was written since to a log from OpenReadOnly, and reports whether there was
// anything. held is a position that the caller holds, and that the log must still go through.
// Nobody may be reading meanwhile. It costs a read of DURABLE, and one of the last segment if that
// has changed.
func (l *Log) Refresh(held juno.Pos) (news bool, err error) {
	if l.closed || l.lock != nil {
		return false, ErrClosed
	}
	m, err := readMarker(l.options.FS, filepath.Join(l.options.Dir, markerName))
	if before := l.unmended.marker; err == nil && m.number == before.number {
		return false, nil
	}
	l.options.Held = held
	err = beside(l.look)
	return true, err
}

// looksMax bounds how often beside looks. One look takes some milliseconds, and a writer begins a
// segment every 32 MiB.
const looksMax = 10

// beside looks at a log that somebody may be writing, who may begin, seal or drop a segment between
// two steps of the look. Then it looks like damage; but damage is there at the next look, too, and
// at the same place.
func beside(look func() error) error {
	before := ""
	for n := 1; ; n++ {
		err := look()
		moves := errors.Is(err, ErrCorrupt) || errors.Is(err, fs.ErrNotExist)
		if !moves || err.Error() == before || n == looksMax {
			return err
		}
		before = err.Error()
	}
}

func loadBeside(fsys vfs.FS, dir string, cluster juno.ClusterID) (c *contents, err error) {
	err = beside(func() error {
		c, err = load(fsys, dir, cluster)
		return err
	})
	return c, err
}

// Reader reads a log that nobody needs to have open. It changes nothing in the directory, takes no
// lock, and sees the log as it was when it was opened. One goroutine uses it.
type Reader struct {
	log       *Log
	cluster   juno.ClusterID
	tornBytes int64
}

// OpenReader reads the last segment of the log in dir, and the headers of the others. The errors
// are those of Verify. Close must be called.
func OpenReader(fsys vfs.FS, dir string, cluster juno.ClusterID) (*Reader, error) {
	c, err := loadBeside(fsys, dir, cluster)
	if err != nil {
		return nil, err
	}
	r := &Reader{
		log: &Log{files: newFiles(fsys)}, cluster: c.last().header.cluster, tornBytes: c.tornBytes,
	}
	r.log.view.Store(c.view())
	return r, nil
}

// Close lets go of the files.
func (r *Reader) Close() error { return r.log.files.close() }

// Start returns the position before the first entry of the log.
func (r *Reader) Start() juno.Pos { return r.log.view.Load().start }

// Tip returns the position of the last entry.
func (r *Reader) Tip() juno.Pos { return r.log.view.Load().tip }

// Records returns the records of a kind of history that speak about [lo, hi), as Log.Records.
func (r *Reader) Records(k juno.RecordKind, lo, hi juno.Index) iter.Seq2[juno.Record, error] {
	return r.log.Records(k, lo, hi)
}

// Chain returns the entries [lo, hi) with the chain hash at each, as Log.Chain.
func (r *Reader) Chain(lo, hi juno.Index) iter.Seq2[juno.Chained, error] {
	return r.log.Chain(lo, hi)
}

// HashAt implements juno.History. An entry that cannot be read is not held.
func (r *Reader) HashAt(index juno.Index) (juno.Hash, bool) {
	pos, err := r.log.Pos(index)
	return pos.Hash, err == nil
}

// HeaderAt implements juno.History. An entry that cannot be read is not held.
func (r *Reader) HeaderAt(index juno.Index) (juno.EntryHeader, bool) {
	e, err := r.log.Entry(index)
	if err != nil {
		return juno.EntryHeader{}, false
	}
	return e.Header(), true
}
