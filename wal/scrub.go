package wal

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"path/filepath"
	"slices"

	"juno/internal/sys/vfs"
)

// scrubPieceBytes is how much Scrub reads at a time.
const scrubPieceBytes = 1 << 20

// scrub rereads and verifies a segment that is not known to be damaged. Only a sealed segment must
// have exactly the expected size: the last one has preallocated space, and may have grown.
func (l *Log) scrub(v *view, s *segment, pace func(int64) error) error {
	w := verifier{files: l.files, view: v}
	size := w.bytesOf(s)
	b, err := l.readStored(s, size, s != v.last(), pace)
	if err != nil {
		return err
	}
	if h, err := parseSegmentHeader(b); err != nil || h != s.header {
		return s.corrupt(0, errors.New("the header is damaged"))
	}
	check := segmentVerifier{verifier: &w, segment: s}
	return located(s.path, check.verifyBytes(b))
}

// readStored reads the first size bytes of a segment, bypassing the page cache if possible. If all
// is set, the file must have exactly that size.
func (l *Log) readStored(s *segment, size int64, all bool, pace func(int64) error) ([]byte, error) {
	f, err := l.options.FS.Open(s.path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, l.missing(s)
	}
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // only read from
	if n, err := f.Size(); err != nil {
		return nil, err
	} else if n < size || all && n > size {
		return nil, s.corrupt(min(n, size), errors.New("the file has changed its length"))
	}
	b := make([]byte, size)
	device, direct := f.(storedReader)
	for at := int64(0); at < size; at += scrubPieceBytes {
		piece := b[at:min(at+scrubPieceBytes, size)]
		if direct {
			_, err = device.ReadStoredAt(piece, at)
			direct = !errors.Is(err, errors.ErrUnsupported)
		}
		if !direct {
			_, err = f.ReadAt(piece, at)
		}
		if err != nil && err != io.EOF {
			return nil, err
		}
		if err := pace(int64(len(piece))); err != nil {
			return nil, err
		}
	}
	return b, nil
}

// syncedView syncs a writable log and returns its view. Bytes that are not on the device yet cannot
// be scrubbed.
func (l *Log) syncedView() (*view, error) {
	l.writing.Lock()
	defer l.writing.Unlock()
	if l.unrecovered != nil && !l.closed {
		return l.view.Load(), nil
	}
	err := l.syncAppended()
	return l.view.Load(), err
}

// scrubSideFiles compares DURABLE and TIP with the bytes that were last written to them. It adds
// any new damage to the view, and returns it. It checks nothing in a log that cannot be written.
func (l *Log) scrubSideFiles() (news []Damage, err error) {
	l.writing.Lock()
	defer l.writing.Unlock()
	if l.usable() != nil {
		return nil, nil
	}
	m, v := l.marker, *l.view.Load()
	for _, side := range []struct {
		name   string
		offset int64
		want   []byte
	}{{markerName, int64(m.number%2) * markerSlotSpacing, m.buf[:]}, {tipName, 0, l.tipBuf}} {
		path := filepath.Join(l.options.Dir, side.name)
		b, err := readRemains(l.options.FS, path)
		if err != nil {
			return nil, err
		}
		intact := bytes.HasPrefix(b[min(side.offset, int64(len(b))):], side.want) &&
			(side.name != markerName || len(b) == markerFileBytes)
		known := slices.ContainsFunc(v.sideDamage, func(d Damage) bool { return d.File == path })
		if !intact && !known {
			news = append(news, Damage{File: path, Reason: "the file is not what was written"})
		}
	}
	v.sideDamage = slices.Concat(v.sideDamage, news)
	l.view.Store(&v)
	return news, nil
}

// repairSideFiles rewrites DURABLE and TIP if either is damaged.
func (l *Log) repairSideFiles() (repaired []Damage, err error) {
	if len(l.view.Load().sideDamage) == 0 {
		return nil, nil
	}
	err = l.change(func() error {
		if err := l.syncAppended(); err != nil {
			return err
		}
		// Rewrite TIP first, and then DURABLE with its position already in it. Unless both are
		// damaged, one of the two says how far the log was synced after a crash at any point.
		old := l.tipFile
		if err := errors.Join(l.openTip(), old.Close()); err != nil {
			return err
		}
		m, b := l.marker, make([]byte, markerFileBytes)
		copy(b[m.number%2*markerSlotSpacing:], m.buf[:])
		path := filepath.Join(l.options.Dir, markerName)
		if err := vfs.WriteFile(l.options.FS, path, b); err != nil {
			return err
		}
		f, err := l.options.FS.OpenReadWrite(path)
		if err != nil {
			return err
		}
		old, m.file = m.file, f
		v := *l.view.Load()
		repaired, v.sideDamage = v.sideDamage, nil
		l.view.Store(&v)
		return old.Close()
	})
	return repaired, err
}
