package columns

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"slices"
	"sort"
	"strings"

	"juno"
	"juno/internal/sys/vfs"
)

// This file reads and writes the files of a Store. Blocks are appended to segment files, and the
// dictionaries to a file of their own. Nothing is synced: a header has the checksums of its
// sections and of the dictionaries, so whatever a crash leaves is either found to be intact or
// rebuilt from the log.

const (
	segmentSuffix = ".col"
	namesFile     = "COLUMNS.dict"
	// segmentBlocks is the number of blocks in a full segment file. The file is removed when none
	// of them is needed any more.
	segmentBlocks = 128
)

// Files selects a store's files from the names in a directory. They can be copied in the returned
// order while the store is being written.
func Files(names []string) []string {
	files := segmentsOf(names)
	if slices.Contains(names, namesFile) {
		files = append(files, namesFile)
	}
	return files
}

func segmentsOf(names []string) (segments []string) {
	for _, name := range names {
		if strings.HasSuffix(name, segmentSuffix) {
			segments = append(segments, name)
		}
	}
	slices.Sort(segments)
	return segments
}

func (s *Store) path(name string) string { return filepath.Join(s.o.Dir, name) }

// segmentPath returns the file of the segment that begins with an entry.
func (s *Store) segmentPath(from juno.Index) string {
	return s.path(fmt.Sprintf("%020d%s", from, segmentSuffix))
}

// list brings s.blocks up to date with the log, and returns the log's first entry. On first use it
// reads the headers. It drops the blocks that lie wholly before the log. If the store is writable,
// it removes each file that is left without a block, except the files that readHeaders skipped
// entirely, which removeUnused removes later.
func (s *Store) list(ctx context.Context) (juno.Index, error) {
	if err := ctx.Err(); err != nil {
		return 0, err
	}
	first, end := s.o.Log.Bounds()
	// If the log has dropped entries of the open block, the store begins again from the files.
	if s.open != nil && s.open.from < first {
		s.forget()
	}
	if !s.listed {
		blocks, err := s.readHeaders(ctx, first, end)
		if err != nil {
			return 0, err
		}
		s.blocks, s.listed = blocks, true
	}
	for len(s.blocks) > 0 && s.blocks[0].to <= first {
		file := s.blocks[0].file
		s.blocks = s.blocks[1:]
		if (len(s.blocks) == 0 || s.blocks[0].file != file) && s.o.Writable() == nil {
			_ = s.o.FS.Remove(file) // after a failure, removeUnused tries again
		}
	}
	return first, nil
}

// readHeaders returns the consecutive stored blocks whose chain hashes match the log [first, end).
// The first of them begins at or before the start of that log.
func (s *Store) readHeaders(ctx context.Context, first, end juno.Index) ([]*block, error) {
	names, err := s.o.FS.List(s.o.Dir)
	if err != nil {
		return nil, err
	}
	var blocks []*block
	var hashes []juno.Hash // after each block
	// follows adds a block to blocks, unless it lies beyond the log, is in the wrong file, or
	// begins after first without continuing the previous block.
	follows := func(b *block, c *chain) bool {
		n := len(blocks)
		switch {
		case b.to > end || b.offset == 0 && b.file != s.segmentPath(b.from):
			return false
		case b.from <= first: // earlier blocks are not needed, and may have gaps
			blocks, hashes = blocks[:0], hashes[:0]
		case n == 0 || b.from != blocks[n-1].to || c.before != hashes[n-1]:
			return false
		}
		blocks, hashes = append(blocks, b), append(hashes, c.after)
		return true
	}
	for _, name := range segmentsOf(names) {
		if err := errors.Join(ctx.Err(), s.readSegment(s.path(name), follows)); err != nil {
			return nil, err
		}
	}
	// foreign reports whether a block was built from another log. A chain hash covers all entries
	// before it. So if the last block matches the log, all do, and otherwise a binary search finds
	// the first that does not.
	foreign := func(i int) bool {
		if blocks[i].to <= first {
			return false
		}
		pos, errPos := s.o.Log.Pos(blocks[i].to - 1)
		err = errors.Join(err, errPos)
		return pos.Hash != hashes[i]
	}
	if n := len(blocks); n > 0 && foreign(n-1) {
		blocks = blocks[:sort.Search(n, foreign)]
	}
	return blocks, err
}

// openFile opens a file and returns its size. A file that cannot be opened counts as missing, and f
// is nil. Only a temporary shortage of resources is returned as an error.
func (s *Store) openFile(name string) (f vfs.File, size int64, err error) {
	info, err := s.o.FS.Stat(name)
	if err == nil {
		f, err = s.o.FS.Open(name)
	}
	if err == nil {
		return f, info.Bytes, nil
	}
	if vfs.IsShortage(err) {
		return nil, 0, err
	}
	return nil, 0, nil
}

// readSegment yields the blocks of a file up to the first whose header or length is wrong.
func (s *Store) readSegment(name string, yield func(*block, *chain) bool) error {
	f, size, err := s.openFile(name)
	if f == nil {
		return err
	}
	defer f.Close()
	header := make([]byte, headerBytesMax)
	for offset := int64(0); offset < size; {
		n, _ := f.ReadAt(header, offset) // a header that is cut short makes parseHeader fail
		if strings.HasPrefix(string(header[:min(n, directoryAt)]), staleMagic) {
			break // an old format is not damage; the block is rebuilt like a missing one
		}
		b, c, err := parseHeader(header[:n])
		if err != nil {
			s.noteDamage(name)
			break
		}
		b.file, b.offset = name, offset
		if offset += int64(b.size); offset > size || !yield(b, &c) {
			break
		}
	}
	return nil
}

// readNames reads the dictionary file, drops the blocks that were built with other dictionaries,
// and begins the open block.
func (s *Store) readNames(ctx context.Context, first juno.Index) error {
	f, size, err := s.openFile(s.path(namesFile))
	if err != nil {
		return err
	}
	n, usable := &names{}, 0
	if f != nil {
		defer f.Close()
	}
	var records []byte
	// The header of each block has the mark of the dictionary file at the time when the block was
	// sealed. Read the file from mark to mark, and stop at the first block that it does not match.
	for _, b := range s.blocks {
		if err := ctx.Err(); err != nil {
			return err
		}
		if b.names.bytes < n.written.bytes || int64(b.names.bytes) > size {
			break
		}
		if records = resize(records, int(b.names.bytes-n.written.bytes)); len(records) > 0 {
			part := io.NewSectionReader(f, int64(n.written.bytes), int64(len(records)))
			if _, err := io.ReadFull(part, records); err != nil {
				break
			}
		}
		before := n.of
		if n.written.after(records) != b.names || n.push(records) != nil ||
			b.oneCurrency && int64(b.currency) >= int64(n.of[currencyNames].Len()) {
			n.of = before
			break
		}
		n.written, usable = b.names, usable+1
	}
	if !n.index() {
		// A text occurs twice, so no code can be trusted, and all blocks are rebuilt.
		n, usable = &names{}, 0
	}
	if usable < len(s.blocks) {
		s.noteDamage(namesFile)
	}
	s.blocks, s.names = s.blocks[:usable:usable], n
	s.open = newBuilder(n, s.stored(first), s.o.BlockEntries)
	return nil
}

// seal writes the open block, and begins the next one.
func (s *Store) seal() error {
	if err := s.o.Writable(); err != nil {
		return err
	}
	c, err := s.chainOf(s.open.from, s.open.next)
	if err != nil {
		return err
	}
	n := s.names
	records := slices.Concat(n.pending[:]...)
	mark := n.written.after(records)
	b, err := s.open.encode(s.buffer, mark, c)
	if err != nil {
		return err
	}
	s.buffer, b.data, b.file = b.data, nil, s.segmentPath(b.from)
	if all := s.blocks; len(all) > 0 {
		// Append to the last segment file, unless segmentBlocks of the blocks in s.blocks are
		// already in it.
		last := all[len(all)-1]
		if len(all) < segmentBlocks || all[len(all)-segmentBlocks].file != last.file {
			b.file, b.offset = last.file, last.offset+int64(last.size)
		}
	}
	err = s.write(s.path(namesFile), int64(n.written.bytes), records, true)
	if err == nil {
		err = s.write(b.file, b.offset, s.buffer, true)
	}
	if errors.Is(err, errLost) {
		// Earlier blocks or names are gone. The next use reads the files again and rebuilds them.
		s.forget()
		return nil
	}
	if err != nil {
		return err
	}
	n.written, n.pending = mark, [dictionaries][]byte{}
	s.blocks, s.newest = append(s.blocks, b), nil
	s.open.reset()
	// Remove leftover segment files once after reading the files, and whenever a segment begins.
	if b.offset == 0 || !s.cleaned {
		s.cleaned = s.removeUnused() == nil
	}
	return nil
}

var errLost = errors.New("columns: a file was removed or cut short")

// write writes data at offset. It returns errLost if the file lacks the bytes before offset.
//
// If last is true, data is the new end of the file: the file is truncated so that it ends with
// data, and is created if offset is 0. If last is false, data replaces a part of an existing file,
// as in a repair.
func (s *Store) write(name string, offset int64, data []byte, last bool) (err error) {
	if offset == 0 && last {
		_ = s.o.FS.Remove(name) // the old file may be one that cannot be opened
	}
	var f vfs.File
	info, err := s.o.FS.Stat(name)
	switch missing := errors.Is(err, fs.ErrNotExist); {
	case missing && (offset > 0 || !last) || err == nil && info.Bytes < offset:
		return errLost
	case missing:
		f, err = s.o.FS.Create(name)
	case err == nil:
		f, err = s.o.FS.OpenReadWrite(name)
	}
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	if last && info.Bytes > offset {
		if err := f.Truncate(offset); err != nil {
			return err
		}
	}
	_, err = f.WriteAt(data, offset)
	return err
}

// removeUnused removes the segment files that have none of the blocks.
func (s *Store) removeUnused() error {
	names, err := s.o.FS.List(s.o.Dir)
	used := map[string]bool{}
	for _, b := range s.blocks {
		used[b.file] = true
	}
	for _, name := range segmentsOf(names) {
		if !used[s.path(name)] {
			err = errors.Join(err, s.o.FS.Remove(s.path(name)))
		}
	}
	return err
}
