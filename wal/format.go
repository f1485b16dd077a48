package wal

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"strconv"
	"strings"

	"juno"
)

// The directory of a log has these files:
//
//	LOCK           held while a Log is open
//	DURABLE        how far the log was durable; two slots
//	TIP            a copy of the tip and the state; written by a Tolerant log
//	TAIL_LOST      empty; there while [Log.TailLost] is true
//	00000001.wal   segments, numbered without gaps; a new one is written under the name
//	               00000002.wal.tmp, synced, and renamed
//
// The base of a segment is the position that was the tip when the segment was begun. The footer of
// a sealed segment is its index, which locates its entries and records, and its summary, which is
// all that Open needs to know of it (footer.go). DURABLE, which the source calls the marker
// (marker.go), and TIP (tip.go) are the side files. Both record how far the log was synced.
//
// An entry is stored in a long form, with its term and time, or in a short form, which takes them
// from the entry before. A checkpoint is a long-form entry that the segment's index lists with its
// offset and the chain hash before it, so that reading can begin there. The bytes from one
// checkpoint to the next are a block. A checkpoint record is unrelated: it is a history record with
// the voters' signatures on a state hash.
//
// All numbers are big-endian, except uvarint, which is minimal LEB128. Checksums are CRC-32C. The
// seed of a checksum at offset x of a segment is the checksum of its salt, plus x modulo 2^32: a
// sector that belongs elsewhere does not pass. A zero byte begins nothing: it is space that was
// never written.
//
// Segment header, at offset 0:
//
//	offset size field
//	     0    7 "JUNOWAL"
//	     7    1 version: 1, 2 once the log is fenced ([Log.Fence]), or 3 ([Log.FenceTail])
//	     8    8 number of the segment, as in its name
//	    16    8 number of the oldest segment of the log when this one was begun
//	    24   32 cluster id
//	    56    8 index of the tip when the segment was begun
//	    64   32 chain hash at the tip
//	    96    8 salt, random: nobody who can put bytes into an entry can forge a header with it
//	   104    4 checksum of the 104 bytes before, seed 0
//
// Batches follow, each header, records, trailer:
//
//	header  0 1 0xB5
//	        1 4 length of the records in bytes
//	        5 4 offset in this file up to which it was durable, at most the offset of the header
//	        9 4 checksum of the 9 bytes before
//	record  0 1 type
//	        1 n length of the body, uvarint
//	          m body
//	          4 checksum of type, length, and body
//	trailer 0 1 0x03
//	        1 32 chain hash at the tip after this batch
//	       33 4 checksum of the 33 bytes before
//	       37 1 0xE5: no tear leaves this byte
//
// The types of records, and their bodies:
//
//	0x01       truncate: index (8), chain hash at it (32). The tip is there now. Only first
//	           in a batch.
//	0x10–0x1f  state record of that kind: index (uvarint), bytes
//	0x20–0x3f  history record of that kind: index (uvarint), bytes
//	0x40|type  entry: milliseconds since the entry before (uvarint), payload
//	0x80|type  entry: term (8), time (8), payload
//
// The order in a batch is truncate, entries, records in the order given. The index of an entry is
// the tip's plus one. The long form 0x80 is used exactly where the short form cannot be, and where
// a reader may begin: for the first entry of a batch, where the term changes, where the time goes
// back, and at a checkpoint. A checkpoint is due at the first entry of a segment, at the first
// after a truncate, and at the first that is 32 entries or 8 KiB or more after the last one.
//
// The first batch of a segment holds the newest state record of each kind, so the last segment
// alone tells the state.

const (
	segmentMagic  = "JUNOWAL"
	formatVersion = 1
	// fencedVersion has the layout of version 1. See Log.Fence.
	fencedVersion = 2
	// tailVersion has that layout too. See Log.FenceTail.
	tailVersion = 3

	segmentHeaderBytes = 108
	batchHeaderBytes   = 13
	trailerBytes       = 38
	summaryFrameBytes  = 9 // length, checksum, end mark after a summary
	indexFrameBytes    = 5 // mark and length before an index body; its checksum is 4 more
	checksumBytes      = 4
)

// Marks are the first or last byte of a batch, a trailer or a footer. They differ from each other
// in at least two bits, so that one flipped bit cannot turn one into another.
const (
	markBatch      = 0xB5
	markIndex      = 0xEA
	markTrailer    = 0x03
	markBatchEnd   = 0xE5
	markSummaryEnd = 0xFE
)

// Types of records; state and history records have their Kind as the type.
const (
	typeTruncate  = 0x01
	typeShort     = 0x40 // combined with the EntryType
	typeLong      = 0x80 // combined with the EntryType
	typeEntryMask = 0x1f
)

// A checkpoint is an entry at which reading can begin. One is due after this many entries or bytes.
// Closer checkpoints make the index larger, and more distant ones make Pos hash more entries. A
// distance of 32 costs Pos 5 µs on average, and the index one byte per entry.
const (
	checkpointEntries = 32
	checkpointBytes   = 8 << 10
)

const truncateBodyBytes = 8 + juno.HashBytes

// bodyBytesMax bounds the body of any record in a batch.
const bodyBytesMax = RecordBytesMax + binary.MaxVarintLen64

// This fails to compile unless the largest entry, with 16 bytes for its term and time, fits within
// the limit of a record.
const _ = uint(RecordBytesMax - juno.EntryPayloadBytesMax - 16)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// seed is the initial value of a segment's checksums. It comes from the segment's salt, so bytes
// from another segment fail their checksum.
type seed uint32

func seedOf(salt uint64) seed {
	return seed(crc32.Checksum(binary.BigEndian.AppendUint64(nil, salt), castagnoli))
}

// sum returns the checksum of b, which is at offset in the segment.
func (s seed) sum(offset int64, b []byte) uint32 {
	return crc32.Update(uint32(s)+uint32(offset), castagnoli, b)
}

// appendSum appends the checksum of b[from:]. base is the offset of b[0] in the segment.
func (s seed) appendSum(b []byte, from int, base int64) []byte {
	return juno.AppendU32(b, s.sum(base+int64(from), b[from:]))
}

// check verifies the checksum of b[:n], which is stored at b[n:]. offset is the offset of b[0] in
// the segment.
func (s seed) check(offset int64, b []byte, n int) error {
	stored := binary.BigEndian.Uint32(b[n:])
	if got := s.sum(offset, b[:n]); got != stored {
		return fmt.Errorf("checksum %08x, stored %08x", got, stored)
	}
	return nil
}

// segmentHeader is the beginning of a segment file.
type segmentHeader struct {
	number  uint64
	oldest  uint64 // the oldest segment of the log when this one was begun
	cluster juno.ClusterID
	base    juno.Pos // the tip when the segment was begun
	salt    uint64
	fences  byte // how far the format was raised above formatVersion; see Log.Fence
}

func (h *segmentHeader) version() byte { return formatVersion + h.fences }

func appendSegmentHeader(b []byte, h *segmentHeader) []byte {
	from := len(b)
	b = append(b, segmentMagic...)
	b = append(b, h.version())
	b = juno.AppendU64(b, h.number)
	b = juno.AppendU64(b, h.oldest)
	b = append(b, h.cluster[:]...)
	b = juno.AppendPos(b, h.base)
	b = juno.AppendU64(b, h.salt)
	return juno.AppendU32(b, crc32.Checksum(b[from:], castagnoli))
}

// parseSegmentHeader reads the beginning of a segment file. The error is ErrVersion for a newer
// format; any other error describes damage.
func parseSegmentHeader(b []byte) (h segmentHeader, err error) {
	if len(b) < segmentHeaderBytes {
		return h, fmt.Errorf("segment of %d bytes, its header alone has %d",
			len(b), segmentHeaderBytes)
	}
	b = b[:segmentHeaderBytes]
	if string(b[:7]) != segmentMagic {
		return h, fmt.Errorf("segment begins with %q, want %q", b[:7], segmentMagic)
	}
	// Check the version first, because a newer format may keep its checksum elsewhere.
	if v := b[7]; v > tailVersion {
		return h, fmt.Errorf("%w: format %d, this program knows %d", ErrVersion, v, tailVersion)
	}
	stored := binary.BigEndian.Uint32(b[segmentHeaderBytes-checksumBytes:])
	if got := crc32.Checksum(b[:segmentHeaderBytes-checksumBytes], castagnoli); got != stored {
		return h, fmt.Errorf("segment header: checksum %08x, stored %08x", got, stored)
	}
	d := juno.NewDecoder(b[7 : segmentHeaderBytes-checksumBytes])
	h.fences = max(b[7], formatVersion) - formatVersion
	d.Version(h.version(), "segment")
	h.number, h.oldest = d.U64(), d.U64()
	h.cluster = d.Hash()
	h.base = d.Pos()
	h.salt = d.U64()
	if err := d.Done(); err != nil {
		return h, err
	}
	if h.oldest == 0 || h.oldest > h.number {
		return h, fmt.Errorf("segment %d of a log whose oldest segment is %d", h.number, h.oldest)
	}
	return h, nil
}

// segmentSuffix and temporarySuffix end the names of segment files. A temporary one is not part
// of the log yet.
const (
	segmentSuffix   = ".wal"
	temporarySuffix = ".tmp"
)

func segmentName(number uint64) string { return fmt.Sprintf("%08d%s", number, segmentSuffix) }

// parseSegmentName returns the number of a segment file, false for another file.
func parseSegmentName(name string) (uint64, bool) {
	digits, ok := strings.CutSuffix(name, segmentSuffix)
	number, err := strconv.ParseUint(digits, 10, 64)
	return number, ok && err == nil && number != 0 && segmentName(number) == name
}

// batchHeader is the beginning of a batch.
type batchHeader struct {
	bodyBytes int
	durable   int64 // offset up to which the file was durable when the batch was written
}

func putBatchHeader(b []byte, s seed, offset int64, h batchHeader) {
	b[0] = markBatch
	binary.BigEndian.PutUint32(b[1:], uint32(h.bodyBytes))
	binary.BigEndian.PutUint32(b[5:], uint32(h.durable))
	binary.BigEndian.PutUint32(b[9:], s.sum(offset, b[:9]))
}

// parseBatchHeader reads the header at the start of b, which is at offset in the segment.
func parseBatchHeader(b []byte, s seed, offset int64) (h batchHeader, err error) {
	if len(b) < batchHeaderBytes {
		return h, fmt.Errorf("batch header of %d bytes, %d are left", batchHeaderBytes, len(b))
	}
	if b[0] != markBatch {
		return h, fmt.Errorf("batch begins with %#02x, want %#02x", b[0], markBatch)
	}
	if err := s.check(offset, b, batchHeaderBytes-checksumBytes); err != nil {
		return h, fmt.Errorf("batch header: %w", err)
	}
	h.bodyBytes = int(binary.BigEndian.Uint32(b[1:]))
	h.durable = int64(binary.BigEndian.Uint32(b[5:]))
	if h.bodyBytes > BatchBytesMax {
		return h, fmt.Errorf("batch of %d bytes, at most %d", h.bodyBytes, BatchBytesMax)
	}
	if h.durable > offset {
		return h, fmt.Errorf("batch says that byte %d after it is durable", h.durable)
	}
	return h, nil
}

func appendTrailer(b []byte, s seed, base int64, tip juno.Hash) []byte {
	from := len(b)
	b = append(b, markTrailer)
	b = append(b, tip[:]...)
	return append(s.appendSum(b, from, base), markBatchEnd)
}

// parseTrailer reads the trailer at the start of b, which is at offset in the segment.
func parseTrailer(b []byte, s seed, offset int64) (tip juno.Hash, err error) {
	if len(b) < trailerBytes {
		return tip, fmt.Errorf("batch trailer of %d bytes, %d are left", trailerBytes, len(b))
	}
	if b[0] != markTrailer || b[trailerBytes-1] != markBatchEnd {
		return tip, fmt.Errorf("batch trailer %#02x…%#02x, want %#02x…%#02x",
			b[0], b[trailerBytes-1], markTrailer, markBatchEnd)
	}
	if err := s.check(offset, b, 1+juno.HashBytes); err != nil {
		return tip, fmt.Errorf("batch trailer: %w", err)
	}
	return juno.Hash(b[1 : 1+juno.HashBytes]), nil
}

// appendRecord appends a record whose body is head and tail, one after the other.
func appendRecord(b []byte, s seed, base int64, kind byte, head, tail []byte) []byte {
	from := len(b)
	b = append(b, kind)
	b = juno.AppendUvarint(b, uint64(len(head)+len(tail)))
	b = append(b, head...)
	b = append(b, tail...)
	return s.appendSum(b, from, base)
}

// parseRecord reads the record at the start of b, which is at offset in the segment. It returns the
// record's type, its body, which aliases b, and its total length n. If b ends before the record
// does, it returns an error, and n is the length needed, as far as it is known.
func parseRecord(b []byte, s seed, offset int64) (kind byte, body []byte, n int, err error) {
	if body, n, err = frameRecord(b); err != nil {
		return 0, nil, n, err
	}
	if err := s.check(offset, b, n-checksumBytes); err != nil {
		return 0, nil, 0, fmt.Errorf("record of type %#02x: %w", b[0], err)
	}
	return b[0], body, n, nil
}

// frameRecord is like parseRecord, but does not verify the checksum.
func frameRecord(b []byte) (body []byte, n int, err error) {
	if len(b) < 2 {
		return nil, 2, fmt.Errorf("record cut off after %d bytes", len(b))
	}
	length, head := uvarint(b[1:])
	if head <= 0 || length > bodyBytesMax {
		return nil, 0, fmt.Errorf("record of type %#02x with a bad length", b[0])
	}
	end := 1 + head + int(length)
	if n = end + checksumBytes; n > len(b) {
		return nil, n, fmt.Errorf("record of %d bytes, %d are left", n, len(b))
	}
	return b[1+head : end : end], n, nil
}

// uvarint reads a minimal LEB128 number. n is 0 if there is none.
func uvarint(b []byte) (v uint64, n int) {
	v, n = binary.Uvarint(b)
	if n <= 0 || (n > 1 && b[n-1] == 0) {
		return 0, 0
	}
	return v, n
}
