package references

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"hash/crc32"

	"juno"
)

// Record is the value that the entry at Index gave to a key.
type Record struct {
	Key, Value []byte
	Index      juno.Index
}

// compare orders records by key, and then the newest first.
func (r *Record) compare(key []byte, index juno.Index) int {
	if order := bytes.Compare(r.Key, key); order != 0 {
		return order
	}
	return cmp.Compare(index, r.Index)
}

func appendRecord(b []byte, r *Record) []byte {
	b = juno.AppendUvarint(juno.AppendBytes(b, r.Key), uint64(r.Index))
	return juno.AppendBytes(b, r.Value)
}

// cut reads the record at the beginning of b, and returns the rest; false if there is none.
func (r *Record) cut(b []byte) (rest []byte, ok bool) {
	// A fast path for keys and values whose length fits one byte, as most do. Merges spend most of
	// their time here. b[i]-1 < 0x7f tests for a length from 1 to 127. An index that ends with a
	// zero byte may not be canonical, and is left to the decoder.
	if len(b) > 0 && b[0]-1 < 0x7f && int(b[0]) < len(b) {
		keyEnd := 1 + int(b[0])
		index, n := binary.Uvarint(b[keyEnd:])
		if at := keyEnd + n; n > 0 && b[at-1] != 0 && at < len(b) && b[at]-1 < 0x7f &&
			at+int(b[at]) < len(b) {
			end := at + 1 + int(b[at])
			r.Key, r.Index, r.Value = b[1:keyEnd:keyEnd], juno.Index(index), b[at+1:end:end]
			return b[end:], true
		}
	}
	d := juno.NewDecoder(b)
	r.Key, r.Index, r.Value = d.Bytes(len(b)), juno.Index(d.Uvarint()), d.Bytes(len(b))
	return b[d.Offset():], d.Err() == nil && len(r.Key) > 0 && len(r.Value) > 0
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

func checksum(b []byte) uint32 { return crc32.Checksum(b, castagnoli) }

// extent is a part of a file with its checksum.
type extent struct {
	offset      int64
	length, sum uint32
}

const extentBytes = 8

// appendExtent appends the length and the checksum of some bytes.
func appendExtent(b, of []byte) []byte {
	return juno.AppendU32(juno.AppendU32(b, uint32(len(of))), checksum(of))
}

func parseExtent(b []byte, offset int64) extent {
	return extent{offset, binary.BigEndian.Uint32(b), binary.BigEndian.Uint32(b[4:])}
}

func (e extent) end() int64 { return e.offset + int64(e.length) }

// span describes the contents of a run: the changes after the log position after, up to and
// including last, in a store whose history begins at base.
type span struct {
	base        juno.Index
	after, last juno.Pos
}

const (
	runVersion  = 1
	footerBytes = 1 + 8 + 2*(8+juno.HashBytes) + extentBytes + 4
)

func appendFooter(b []byte, s *span, root []byte) []byte {
	start := len(b)
	b = juno.AppendU64(append(b, runVersion), uint64(s.base))
	b = appendExtent(juno.AppendPos(juno.AppendPos(b, s.after), s.last), root)
	return juno.AppendU32(b, checksum(b[start:]))
}

// parseFooter reads the footer that begins at an offset of its file.
func parseFooter(b []byte, offset int64) (s span, root extent, err error) {
	d := juno.NewDecoder(b)
	d.Version(runVersion, "run of references")
	s = span{juno.Index(d.U64()), d.Pos(), d.Pos()}
	root = extent{length: d.U32(), sum: d.U32()}
	root.offset = offset - int64(root.length)
	if sum := d.U32(); d.Err() == nil && sum != checksum(b[:footerBytes-4]) {
		d.Fail("footer with a wrong checksum")
	}
	if root.offset < 0 || root.length == 0 {
		d.Fail("root of %d bytes", root.length)
	}
	return s, root, d.Done()
}
