package execute

import (
	"encoding/binary"
	"slices"
)

// spool is a sequence of records that moves to a temporary file if it outgrows its memory. All
// operators spill through it. Its bytes never change, so the texts that are read need no copy.
type spool struct {
	memory
	file File
	// written is the size of the file. tail has the records that follow it, in memory.
	written int64
	tail    []byte
	// cold is true if the records are known not to fit into memory, so that they go to the file
	// early. registered is true once closeFile is due at the end of the execution.
	cold, registered bool
	buffer           []byte
}

// pageBytes is how much of a file is read or written at once.
const pageBytes = 32 << 10

func (m *machine) newSpool() *spool { return &spool{memory: memory{m: m}} }

func (s *spool) size() int64 { return s.written + int64(len(s.tail)) }

// add appends the values of some slots as a record.
func (s *spool) add(slots []*value) {
	s.buffer = s.m.appendSlots(s.buffer[:0], slots)
	s.addRecord(stringOf(s.buffer))
}

// addRow appends a row as a record.
func (s *spool) addRow(row []value) {
	s.buffer = s.buffer[:0]
	for _, v := range row {
		s.buffer = appendValue(s.buffer, v)
	}
	s.addRecord(stringOf(s.buffer))
}

func (s *spool) addRecord(record string) {
	if need := len(record) + binary.MaxVarintLen32; need > cap(s.tail)-len(s.tail) {
		s.grow(need)
	}
	s.tail = append(binary.AppendUvarint(s.tail, uint64(len(record))), record...)
}

// grow replaces the tail by one with space for need more bytes. It flushes the tail first if the
// spool should spill.
func (s *spool) grow(need int) {
	const leastBytes = 128
	// The tail grows by half while it stays in memory. Once the spool has a file, a small tail is
	// enough.
	size := max(len(s.tail)*3/2+need, min(2*s.used, smallBytes), leastBytes)
	if (s.cold || s.written > 0 || s.full()) && len(s.tail) > 0 && s.flush() {
		size = max(need, min(2*pageBytes, int(s.m.WorkBytes/leastShare)))
	}
	s.charge(size + cap(s.buffer) - s.used)
	s.tail = append(make([]byte, 0, size), s.tail...)
}

// flush moves the tail to the file, and reports whether that worked. If the disk is full, the
// statement goes on in memory.
func (s *spool) flush() bool {
	if !s.registered {
		s.registered = true
		s.m.atEnd(s.closeFile)
	}
	if s.file == nil {
		s.file = s.m.TemporaryFile()
	}
	err := s.file.Append(s.tail)
	if err == nil {
		s.written, s.tail = s.size(), nil
	} else {
		s.m.diskError = err
	}
	return err == nil
}

func (s *spool) closeFile() {
	if s.file != nil {
		_ = s.file.Close() // nobody needs the bytes any more
		s.file, s.written = nil, 0
	}
}

// reset removes all records.
func (s *spool) reset() {
	s.closeFile()
	// Earlier readers may still point into the old bytes, so only the unused capacity is reused.
	s.tail = s.tail[len(s.tail):]
	if s.used > 4*pageBytes {
		s.tail, s.buffer = nil, nil
		s.release()
	}
}

// spoolReader reads the records in a range of a spool.
type spoolReader struct {
	of *spool
	// from and to are the offsets of the bytes that are left to read. ahead has the bytes at from
	// that were fetched already.
	from, to int64
	ahead    string
}

func (s *spool) between(from, to int64) spoolReader {
	return spoolReader{of: s, from: from, to: to}
}
func (s *spool) all() spoolReader { return s.between(0, s.size()) }

func (r *spoolReader) more() bool { return r.from < r.to }

func (r *spoolReader) next() (record string) {
	r.of.m.tick()
	if len(r.ahead) < binary.MaxVarintLen32 {
		r.fetch(0)
	}
	length, rest := readUvarint(r.ahead)
	start := len(r.ahead) - len(rest)
	end := start + int(length)
	if end > len(r.ahead) {
		r.fetch(end)
	}
	record, r.ahead, r.from = r.ahead[start:end], r.ahead[end:], r.from+int64(end)
	return record
}

// fetch refills ahead, with at least the given number of bytes. A record is either wholly in the
// file or wholly in the tail.
func (r *spoolReader) fetch(bytes int) {
	s := r.of
	if r.from >= s.written {
		r.ahead = stringOf(s.tail[r.from-s.written:])
		return
	}
	page := make([]byte, min(int64(max(bytes, pageBytes)), min(r.to, s.written)-r.from))
	must(s.file.ReadAt(page, r.from))
	r.ahead = stringOf(page)
}

// replay loads each record into slots.
func (s *spool) replay(slots []*value, next step) bool {
	r := s.all()
	return r.replayTo(r.to, slots, next)
}

// replayTo loads the records before an offset into slots.
func (r *spoolReader) replayTo(end int64, slots []*value, next step) bool {
	for r.from < end {
		decode(r.next(), slots)
		if !next() {
			return false
		}
	}
	return true
}

// A value is encoded as one byte with its tag (value.go), to which a text adds its flags. A number
// follows as a varint, and a text as its length and its bytes. NULL is the single byte encodedNull.
const encodedNull = 0xff

func appendValue(b []byte, v value) []byte {
	switch tag := v.tag(); {
	case v.isNull():
		return append(b, encodedNull)
	case tag < tagText:
		return binary.AppendVarint(append(b, byte(tag)), v.n)
	}
	b = append(b, tagText+byte(v.n>>flagShift))
	return append(binary.AppendUvarint(b, uint64(v.size())), v.text()...)
}

func (m *machine) appendSlots(b []byte, slots []*value) []byte {
	bytes := 0
	for _, s := range slots {
		bytes += s.size()
	}
	// The slots may share one long text that was charged only once. Check that there is memory for
	// all its copies.
	if bytes > pageBytes {
		m.general.charge(bytes)
		m.general.charge(-bytes)
		b = slices.Grow(b, bytes+len(slots)*valueBytes)
	}
	for _, s := range slots {
		b = appendValue(b, *s)
	}
	return b
}

func readUvarint(s string) (n uint64, rest string) {
	for i := 0; ; i++ {
		n |= uint64(s[i]&0x7f) << (7 * uint(i) & 63)
		if s[i] < 0x80 {
			return n, s[i+1:]
		}
	}
}

// decode loads encoded values into slots, and returns the rest.
func decode(s string, slots []*value) string {
	for _, slot := range slots {
		tag := s[0]
		if tag == encodedNull {
			*slot, s = value{}, s[1:]
			continue
		}
		n, rest := readUvarint(s[1:])
		if tag < tagText {
			// Undo the zigzag encoding of binary.AppendVarint.
			*slot, s = value{&tags[tag], int64(n>>1) ^ -int64(n&1)}, rest
		} else {
			*slot, s = value{text(rest[:n]).p, int64(n) | int64(tag-tagText)<<flagShift}, rest[n:]
		}
	}
	return s
}
