package objects

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
)

const (
	// spoolMemoryBytes is the size up to which an object is kept in memory. The files of an archive
	// that is extended continuously are usually far smaller, so a standby can read the newest ones
	// and take over even if TMPDIR is unusable.
	spoolMemoryBytes = 4 << 20
	// spoolMemoryMax is the size up to which an object is kept in memory if TMPDIR is missing,
	// read-only or full.
	spoolMemoryMax = 256 << 20
)

// spool holds the bytes of one object on their way to or from a bucket.
type spool struct {
	memory []byte
	file   *os.File // nil while the bytes are in memory
	size   int64
	noFile error // why no temporary file can be used
}

// Write implements io.Writer.
func (s *spool) Write(p []byte) (int, error) {
	end := s.size + int64(len(p))
	if s.file == nil && s.noFile == nil && end > spoolMemoryBytes {
		s.noFile = s.spill()
	}
	if s.file != nil {
		_, s.noFile = s.file.WriteAt(p, s.size)
	}
	if s.noFile != nil && end > spoolMemoryMax {
		return 0, fmt.Errorf("a file of more than %d MiB needs space in TMPDIR: %w",
			spoolMemoryMax>>20, s.noFile)
	}
	// The temporary file has failed, so move its bytes back into memory.
	if s.file != nil && s.noFile != nil {
		s.memory = make([]byte, s.size)
		_, err := s.file.ReadAt(s.memory, 0)
		if err = errors.Join(err, s.Close()); err != nil {
			return 0, err
		}
	}
	if s.file == nil {
		s.memory = append(s.memory[:s.size], p...)
	}
	s.size = end
	return len(p), nil
}

// spill moves the bytes to a temporary file. It unlinks the file at once, so that a killed process
// leaves nothing. On a system that forbids that, Close removes it.
func (s *spool) spill() (err error) {
	if s.file, err = os.CreateTemp("", "juno-object-*"); err != nil {
		return err
	}
	_ = os.Remove(s.file.Name())
	if _, err := s.file.Write(s.memory[:s.size]); err != nil {
		return errors.Join(err, s.Close())
	}
	s.memory = nil
	return nil
}

// ReadAt implements Reader.
func (s *spool) ReadAt(p []byte, at int64) (int, error) {
	var from io.ReaderAt = s.file
	if s.file == nil {
		from = bytes.NewReader(s.memory)
	}
	return io.NewSectionReader(from, 0, s.size).ReadAt(p, at)
}

// Size implements Reader.
func (s *spool) Size() (int64, error) { return s.size, nil }

// Close implements Reader.
func (s *spool) Close() error {
	f := s.file
	if f == nil {
		return nil
	}
	s.file = nil
	err := f.Close()
	if gone := os.Remove(f.Name()); gone != nil && !errors.Is(gone, fs.ErrNotExist) {
		return errors.Join(err, gone)
	}
	return err
}
