package sql

import (
	"encoding/binary"
	"slices"
	"unsafe"

	"juno/db/internal/vector"
	"juno/internal/sql/types"
	"juno/internal/sys/budget"
)

// rowFile is a sequence of rows that lives as long as a statement. A row and each of its values
// begin with their length. The newest rows are in memory, and the others in a temporary file.
type rowFile struct {
	file temporaryFile
	tail []byte
	held budget.Buffer
}

const lengthBytes = 4

func (r *run) newRowFile() *rowFile {
	return &rowFile{file: temporaryFile{run: r}, held: budget.Buffer{Account: r.memory}}
}

func (f *rowFile) size() int64 { return f.file.size + int64(len(f.tail)) }

func (f *rowFile) add(row []types.Value) error {
	setLength := func(b []byte) { binary.LittleEndian.PutUint32(b, uint32(len(b))) }
	start := len(f.tail)
	f.tail = append(f.tail, make([]byte, lengthBytes)...)
	for _, v := range row {
		at := len(f.tail)
		f.tail = vector.AppendValue(append(f.tail, make([]byte, lengthBytes)...), v)
		setLength(f.tail[at:])
	}
	setLength(f.tail[start:])
	if len(f.tail) >= blockBytes/4 && f.file.run.disk.Disk != nil {
		if err := f.file.write(f.tail, f.file.size); err != nil {
			return err
		}
		f.tail = f.tail[:0]
	}
	return f.held.Grow(int64(cap(f.tail)))
}

func (f *rowFile) close() {
	_ = f.file.leaveDisk() // nobody needs the bytes any more
	f.held.Release()
}

// fileRows reads the rows in a range of bytes of a rowFile.
type fileRows struct {
	of             *rowFile
	from, to       int64 // not yet in the buffer
	buffer, unread []byte
	// row and its bytes are valid until the next call of next.
	row     []types.Value
	encoded []byte
}

func (c *fileRows) seek(of *rowFile, from, to int64) {
	c.of, c.from, c.to, c.unread = of, from, to, nil
}

// fill makes n bytes unread at least.
func (c *fileRows) fill(n int) error {
	had := len(c.unread)
	if had >= n {
		return nil
	}
	more := int(min(int64(max(n, cursorBytes)-had), c.to-c.from))
	c.buffer = slices.Grow(append(c.buffer[:0], c.unread...), more)[:had+more]
	stored := c.of.file.size
	_, err := c.of.file.read(c.buffer[had:], c.from)
	if start := max(c.from, stored); start < c.from+int64(more) {
		copy(c.buffer[had+int(start-c.from):], c.of.tail[start-stored:])
	}
	c.unread, c.from = c.buffer, c.from+int64(more)
	return err
}

func (c *fileRows) next() (bool, error) {
	if len(c.unread) == 0 && c.from == c.to {
		return false, nil
	}
	if err := c.fill(lengthBytes); err != nil {
		return false, err
	}
	n := int(binary.LittleEndian.Uint32(c.unread))
	if err := c.fill(n); err != nil {
		return false, err
	}
	c.encoded, c.unread, c.row = c.unread[:n], c.unread[n:], c.row[:0]
	for rest := c.encoded[lengthBytes:]; len(rest) > 0; rest = rest[n:] {
		n = int(binary.LittleEndian.Uint32(rest))
		value := rest[lengthBytes:n]
		c.row = append(c.row, vector.ParseValue(unsafe.String(&value[0], len(value))))
	}
	return true, nil
}

func (c *fileRows) column(i int, out *result) {
	if out.typed(&c.row[i]) != nil {
		out.null()
	}
}

func (c *fileRows) close() {}
