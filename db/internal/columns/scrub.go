package columns

import (
	"context"
	"errors"
	"io/fs"
	"sort"

	"juno"
	"juno/internal/sys/stored"
	"juno/internal/sys/vfs"
)

// namesPartBytes is how much of the dictionaries a scrub reads at a time.
const namesPartBytes = 1 << 20

// Bytes returns the size of the files.
func (s *Store) Bytes() (sum int64) {
	names, _ := s.o.FS.List(s.o.Dir) // it is an estimate
	for _, name := range Files(names) {
		if info, err := s.o.FS.Stat(s.path(name)); err == nil {
			sum += info.Bytes
		}
	}
	return sum
}

// Scrub does one step of a scrub, which reads all files again to find damage before a query does.
// The caller begins with from 0, and passes each result to the next call until it gets 0.
//
// If from is 0, Scrub rereads the dictionary file and returns 1. Otherwise it rereads from the disk
// the block that blockAfter finds for the log entry from, and returns the index after that block,
// or 0 if there is no such block. Damaged data is rebuilt from the log. pace is called before each
// of these reads, but not during a rebuild. It may wait or cancel.
func (s *Store) Scrub(
	ctx context.Context, from juno.Index, pace func(bytes int64) error,
) (next juno.Index, err error) {
	if from == 0 {
		if err := s.scrubNames(ctx, pace); err != nil {
			return 0, err
		}
	}
	_, end := s.o.Log.Bounds()
	if err := s.Build(ctx, end); err != nil { // this rebuilds the blocks that damage made unusable
		return 0, err
	}
	if from == 0 {
		return 1, nil
	}
	b, n, err := s.blockAfter(ctx, from)
	if b == nil {
		return 0, err
	}
	if err := pace(int64(b.size)); err != nil {
		return 0, err
	}
	cause := s.verifyStored(b)
	// A shortage of file descriptors says nothing about the block.
	if vfs.IsShortage(cause) {
		return 0, cause
	}
	if cause != nil {
		_, err = s.repair(ctx, b, n, cause)
	}
	return b.to, err
}

// ready lists the blocks and reads their dictionaries. It returns the first entry of the log. The
// caller holds s.mu.
func (s *Store) ready(ctx context.Context) (first juno.Index, err error) {
	if first, err = s.list(ctx); err == nil && s.open == nil {
		err = s.readNames(ctx, first)
	}
	return first, err
}

// blockAfter returns the first block that ends after the entry from, or nil, and a snapshot of the
// dictionaries. It skips a block that begins before the log, which no scan reads.
func (s *Store) blockAfter(ctx context.Context, from juno.Index) (*block, *names, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	first, err := s.ready(ctx)
	i := sort.Search(len(s.blocks), func(i int) bool {
		return s.blocks[i].to > from && s.blocks[i].from >= first
	})
	if err != nil || i == len(s.blocks) {
		return nil, nil, err
	}
	return s.blocks[i], s.names.snapshot(), nil
}

// verifyStored verifies all checksums of a block as the disk has it.
func (s *Store) verifyStored(b *block) error {
	f, err := s.o.FS.Open(b.file)
	if err != nil {
		return err
	}
	defer f.Close()
	read := *b
	read.data = make([]byte, b.size)
	if n, err := stored.ReadAt(f, read.data, b.offset); n < len(read.data) {
		return err
	}
	var d decoder
	d.begin(&read)
	for i := range sections {
		d.section(i)
	}
	return d.err
}

// scrubNames compares the dictionary file with its checksum in memory. If they differ, it removes
// the file. The blocks hold codes of that file, so the next Build makes them again.
func (s *Store) scrubNames(ctx context.Context, pace func(bytes int64) error) error {
	s.mu.Lock()
	_, err := s.ready(ctx)
	n, want := s.names, namesMark{}
	if err == nil {
		want = n.written
	}
	s.mu.Unlock()
	if err != nil {
		return err
	}
	got, err := s.storedMark(want.bytes, pace)
	if err != nil || got == want {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.names != n { // the file was written again meanwhile
		return nil
	}
	if err := s.o.Writable(); err != nil {
		return err
	}
	if err := s.o.FS.Remove(s.path(namesFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	s.forget()
	_, err = s.ready(ctx) // it reports the damage
	return err
}

// storedMark reads the dictionary file up to the given length, and returns the mark of the part
// that could be read.
func (s *Store) storedMark(bytes uint32, pace func(bytes int64) error) (m namesMark, err error) {
	f, _, err := s.openFile(s.path(namesFile))
	if f == nil {
		return m, err
	}
	defer f.Close()
	var part []byte
	for m.bytes < bytes {
		part = resize(part, int(min(bytes-m.bytes, namesPartBytes)))
		if err := pace(int64(len(part))); err != nil {
			return m, err
		}
		if n, err := stored.ReadAt(f, part, int64(m.bytes)); vfs.IsShortage(err) {
			return m, err
		} else if n < len(part) {
			break
		}
		m = m.after(part)
	}
	return m, nil
}
