package references

import (
	"errors"
	"fmt"
	"path/filepath"

	"juno"
	"juno/internal/sys/vfs"
)

const (
	// partitionBytes ends a partition of long records, which bounds its index.
	partitionBytes = 512 << 10
	// syncBytes is how much of a run is written between two syncs. With more unsynced data, the
	// syncs of the log would have to wait for it.
	syncBytes = 8 << 20
)

// Writer writes one run. It must be closed.
type Writer struct {
	o    *Options
	span span
	file vfs.File // nil before the first partition, and after the last

	written, synced int64  // bytes of the file
	last            Record // the last record added, without its value
	root            []byte

	// The partition that is being filled.
	blocks, index []byte
	blockStart    int
	keys          int
	filter        filter
}

// NewWriter returns a writer for the first run of a set, which ends at the log position last. No
// Set with the same suffix may be open in the directory. If any record is added, last is the mark
// to pass to Open.
func NewWriter(o *Options, last juno.Pos) *Writer {
	return &Writer{o: o, span: span{base: o.Base, last: last}}
}

// Add adds a record, which must follow the one before in order. It keeps none of its bytes.
func (w *Writer) Add(r *Record) error {
	if w.last.compare(r.Key, r.Index) >= 0 {
		return fmt.Errorf("%w: reference %.80q of entry %d follows %.80q of entry %d", ErrCorrupt,
			r.Key, r.Index, w.last.Key, w.last.Index)
	}
	w.last.Key, w.last.Index = append(w.last.Key[:0], r.Key...), r.Index
	w.blocks = appendRecord(w.blocks, r)
	w.filter.add(probeFor(r.Key))
	if w.keys++; w.keys == w.o.PartitionKeys || len(w.blocks) >= partitionBytes {
		return w.endPartition()
	}
	if len(w.blocks)-w.blockStart >= w.o.BlockBytes {
		w.endBlock()
	}
	return nil
}

func (w *Writer) endBlock() {
	if block := w.blocks[w.blockStart:]; len(block) > 0 {
		value := appendExtent(make([]byte, 0, extentBytes), block)
		w.index = appendRecord(w.index, &Record{w.last.Key, value, w.last.Index})
		w.blockStart = len(w.blocks)
	}
}

func (w *Writer) endPartition() error {
	if w.keys == 0 {
		return nil
	}
	w.endBlock()
	value := appendExtent(juno.AppendU32(nil, uint32(len(w.blocks))), w.index)
	value = juno.AppendU32(value, checksum(w.filter[:]))
	w.root = appendRecord(w.root, &Record{w.last.Key, value, w.last.Index})
	all := append(append(w.blocks, w.index...), w.filter[:]...)
	w.blocks, w.index, w.blockStart, w.keys, w.filter = all[:0], w.index[:0], 0, 0, filter{}
	return w.write(all)
}

func (w *Writer) path() string { return filepath.Join(w.o.Dir, w.span.name(w.o)) }

func (w *Writer) write(b []byte) (err error) {
	if w.file == nil {
		if err := w.o.CheckDir(); err != nil {
			return err
		}
		_ = w.o.FS.Remove(w.path() + unfinishedSuffix) // left by a crash; if it stays, Create fails
		if w.file, err = w.o.FS.Create(w.path() + unfinishedSuffix); err != nil {
			w.file = nil
			return err
		}
	}
	if _, err := w.file.Write(b); err != nil {
		return err
	}
	if w.written += int64(len(b)); w.written-w.synced < syncBytes {
		return nil
	}
	w.synced = w.written
	return w.file.Sync()
}

// Empty reports whether nothing was added.
func (w *Writer) Empty() bool { return len(w.last.Key) == 0 }

// Finish makes the run durable under its name. An empty one gets no file.
func (w *Writer) Finish() error {
	if err := w.endPartition(); err != nil || w.Empty() {
		return err
	}
	if err := w.write(appendFooter(w.root, &w.span, w.root)); err != nil {
		return err
	}
	if err := errors.Join(w.file.Sync(), w.file.Close(), w.o.CheckDir()); err != nil {
		return err
	}
	if err := w.o.FS.Rename(w.path()+unfinishedSuffix, w.path()); err != nil {
		return err
	}
	w.file = nil
	return w.o.FS.SyncDir(w.o.Dir)
}

// Close removes a run that was not finished.
func (w *Writer) Close() {
	if w.file == nil {
		return
	}
	_ = w.file.Close()
	if w.file = nil; w.o.CheckDir() == nil {
		_ = w.o.FS.Remove(w.path() + unfinishedSuffix) // or else the next Open does
	}
}

// writeRun writes the records of a cursor as a run, and opens the run. stop, if not nil, is called
// before each partition with the number of bytes written; an error from it ends the writing.
func writeRun(o *Options, s span, from *Cursor, stop func(written int64) error) (*run, error) {
	w := &Writer{o: o, span: s}
	defer w.Close()
	for {
		r, err := from.Next()
		if r == nil && err == nil {
			break
		}
		if err == nil && w.keys == 0 && stop != nil {
			err = stop(w.written)
		}
		if err == nil {
			err = w.Add(r)
		}
		if err != nil {
			return nil, err
		}
	}
	if err := w.Finish(); err != nil {
		return nil, err
	}
	return openRun(o.FS, w.path())
}
