package bookfile

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"strings"
)

const (
	spoolMemory = 4 << 20  // bytes of rows that are kept in memory before they go to disk
	spoolWindow = 64 << 10 // bytes that are read at once where rows are read in sequence
)

// typedMark is the prefix of a cell that a workbook stores as a number, or that exactCell makes. It
// cannot occur in a text, since a file with NUL is refused.
const typedMark = "\x00"

// row is a record of a file, without its trailing empty cells.
type row struct {
	index int // in the spool
	line  int
	cells []string
	// rounded lists the cells whose amounts are to be rounded to 15 digits; see File.round.
	rounded []string
}

// raw returns a cell with its typedMark, or "" if there is no such column.
func (r *row) raw(column int) string {
	if column < 0 || column >= len(r.cells) {
		return ""
	}
	return r.cells[column]
}

func (r *row) text(column int) string { return strings.TrimPrefix(r.raw(column), typedMark) }

func (r *row) cell(column int) Cell { return Cell{r.index, column} }

// adjoins reports whether no blank line separates r from the row above, whose cells may span lines.
func (r *row) adjoins(above *row) bool {
	return r.line <= above.line+1+strings.Count(strings.Join(above.cells, ""), "\n")
}

// spool stores decoded rows, in memory or in a temporary file, and reads them in any order. A
// stored row is its line number, followed by the length and the text of each cell. The numbers have
// four bytes.
type spool struct {
	ctx     context.Context
	ends    []uint32 // the offset of the end of each row
	file    *os.File // nil while all rows fit in memory
	flushed int      // the number of bytes in file
	pending []byte   // the bytes that follow them

	window      string // the bytes from windowStart on, from which rows are read
	windowStart int
	last        int // the row that was read last
	scratch     []byte
}

// add appends a row unless it is blank. It cleans the cells in place.
func (s *spool) add(line int, cells []string) error {
	cells = cleanRow(cells)
	if len(cells) == 0 {
		return nil
	}
	if len(cells) > columnsMax {
		return tooWide(line)
	}
	if len(s.ends) > rowsMax { // the header does not count
		return &Error{Line: line, Cause: fmt.Sprintf("a file has at most %d rows", rowsMax)}
	}
	start := len(s.pending)
	s.pending = binary.LittleEndian.AppendUint32(s.pending, uint32(line))
	for i, cell := range cells {
		if len(cell) > cellBytesMax {
			cause := fmt.Sprintf("a cell has at most %d KiB", cellBytesMax>>10)
			return &Error{Line: line, Column: i + 1, Value: cell, Cause: cause}
		}
		s.pending = binary.LittleEndian.AppendUint32(s.pending, uint32(len(cell)))
		s.pending = append(s.pending, cell...)
		// The lengths and the line number do not count against the limit.
		if len(s.pending)-start > rowBytesMax+4*(columnsMax+1) {
			return tooLong(line)
		}
	}
	// This limit keeps the offsets in s.ends within 32 bits.
	if s.flushed+len(s.pending) > 2*fileBytesMax {
		return &Error{Line: line, Cause: "the decoded cells of a file have at most 2 GiB"}
	}
	s.ends = append(s.ends, uint32(s.flushed+len(s.pending)))
	if len(s.pending) >= spoolMemory {
		return s.flush()
	}
	return nil
}

func tooWide(line int) error {
	return &Error{Line: line, Cause: fmt.Sprintf("a row has at most %d columns", columnsMax)}
}

func tooLong(line int) error {
	return &Error{Line: line, Cause: fmt.Sprintf("a row has at most %d MiB; is a quotation mark "+
		"not closed?", rowBytesMax>>20)}
}

func (s *spool) flush() (err error) {
	if s.file == nil {
		if s.file, err = ScratchFile(); err != nil {
			return err
		}
	}
	_, err = s.file.Write(s.pending)
	s.flushed += len(s.pending)
	s.pending = s.pending[:0]
	return errors.Join(err, s.ctx.Err())
}

// finish ends the writing. If no file was needed, the window holds all rows.
func (s *spool) finish() (err error) {
	if s.file == nil {
		s.window = string(s.pending)
	} else {
		err = s.flush()
	}
	s.pending = nil
	return err
}

func (s *spool) count() int { return len(s.ends) }

// read fills r with row i. Its cells share memory with their neighbours: clone what is kept.
func (s *spool) read(i int, r *row) error {
	start, end := 0, int(s.ends[i])
	if i > 0 {
		start = int(s.ends[i-1])
	}
	if start < s.windowStart || end > s.windowStart+len(s.window) {
		if err := s.load(i, start, end); err != nil {
			return err
		}
	}
	s.last = i
	data := s.window[start-s.windowStart : end-s.windowStart]
	r.index, r.line, r.cells = i, number32(data), r.cells[:0]
	for data = data[4:]; data != ""; {
		n := 4 + number32(data)
		r.cells, data = append(r.cells, data[4:n]), data[n:]
	}
	return nil
}

// each visits the rows from the index first on. The row is reused.
func (s *spool) each(first int, visit func(*row) error) error {
	var r row
	for i := first; i < s.count(); i++ {
		if err := s.read(i, &r); err != nil {
			return err
		}
		if err := visit(&r); err != nil {
			return err
		}
	}
	return nil
}

// eachOf is like each, for the rows with some indexes.
func (s *spool) eachOf(indexes []int32, visit func(*row) error) error {
	var r row
	for _, i := range indexes {
		if err := s.read(int(i), &r); err != nil {
			return err
		}
		if err := visit(&r); err != nil {
			return err
		}
	}
	return nil
}

// load reads row i, which has the bytes from start to end, into the window. If i is near the last
// row that was read, it also reads ahead in that direction.
func (s *spool) load(i, start, end int) error {
	const near = 64
	switch {
	case i >= s.last && i < s.last+near:
		end = min(end+spoolWindow, s.flushed)
	case i < s.last && i > s.last-near:
		start = max(start-spoolWindow, 0)
	}
	if cap(s.scratch) < end-start {
		s.scratch = make([]byte, end-start+spoolWindow)
	}
	data := s.scratch[:end-start]
	if _, err := s.file.ReadAt(data, int64(start)); err != nil {
		return err
	}
	s.window, s.windowStart = string(data), start
	return s.ctx.Err()
}

func number32(s string) int {
	return int(s[0]) | int(s[1])<<8 | int(s[2])<<16 | int(s[3])<<24
}

// reset empties the spool.
func (s *spool) reset() error {
	err := CloseScratch(s.file)
	*s = spool{ctx: s.ctx}
	return err
}

// ScratchFile returns a temporary file. Where the system allows it, the file has no name, so that
// a killed process leaves nothing behind.
func ScratchFile() (*os.File, error) {
	file, err := os.CreateTemp("", "juno-import-")
	if err == nil {
		_ = os.Remove(file.Name())
	}
	return file, err
}

// CloseScratch closes and removes a ScratchFile, which may be nil.
func CloseScratch(file *os.File) error {
	if file == nil {
		return nil
	}
	err := file.Close()
	_ = os.Remove(file.Name())
	return err
}
