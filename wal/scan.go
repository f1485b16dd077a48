package wal

import (
	"errors"
	"io"
	"io/fs"
	"syscall"

	"juno"
	"juno/internal/sys/vfs"
)

// item is a batch header, a record or a trailer whose checksum is right, or a hole between them. A
// damaged segment is read as a sequence of items, because its batches may not parse as a whole.
type item struct {
	offset, end int64
	mark        byte // its first byte; 0 for a hole
	// A hole is plain if it is known to be exactly one batch header, one trailer or one entry, so
	// that it hides no truncate and no state or history record. oneEntry says that it is one entry.
	plain, oneEntry bool
}

func isEntry(mark byte) bool {
	form := mark &^ typeEntryMask
	return (form == typeShort || form == typeLong) && juno.EntryType(mark&typeEntryMask).Valid()
}

func isStateOrHistory(mark byte) bool { return juno.RecordKind(mark).Valid() }

func isRecord(mark byte) bool {
	return isEntry(mark) || isStateOrHistory(mark) || mark == typeTruncate
}

// scan divides a damaged segment, from its header up to the offset end, into intact items and
// holes. If b is shorter than end, the missing bytes are part of a hole.
func scan(b []byte, s seed, end int64) []item {
	b = b[:min(end, int64(len(b)))]
	var items []item
	// trailerAt is where the last intact batch header says that its trailer is.
	at, trailerAt := int64(segmentHeaderBytes), int64(0)
	for at < end {
		n := itemBytes(b, s, at)
		if n > 0 {
			items = append(items, item{offset: at, end: at + n, mark: b[at]})
			if b[at] == markBatch {
				h, _ := parseBatchHeader(b[at:], s, at) // it was just parsed
				trailerAt = at + n + int64(h.bodyBytes)
			}
			at += n
			continue
		}
		// The hole reaches to the next intact data, or to the end.
		hole := item{offset: at, end: end}
		for next := at + 1; next < int64(len(b)); next++ {
			if resumesAt(b, s, next) {
				hole.end = next
				break
			}
		}
		if hole.end <= int64(len(b)) {
			// Decide whether the hole is plain. At a boundary between batches, a batch header is
			// due. A trailer counts only if its last byte is not zero, because zeros are also what
			// remains of bytes that were never written.
			boundary := len(items) == 0 || items[len(items)-1].mark == markTrailer
			hole.oneEntry = !boundary && at != trailerAt && isOneEntry(b, s, hole)
			oneHeader := boundary && hole.end-at == batchHeaderBytes
			oneTrailer := at == trailerAt && hole.end-at == trailerBytes && b[hole.end-1] != 0
			hole.plain = hole.oneEntry || oneHeader || oneTrailer
		}
		items = append(items, hole)
		at = hole.end
	}
	return items
}

// itemBytes returns the length of the intact item at an offset, 0 if there is none.
func itemBytes(b []byte, s seed, at int64) int64 {
	if at >= int64(len(b)) {
		return 0
	}
	var n int
	var err error
	switch mark := b[at]; {
	case mark == markBatch:
		n = batchHeaderBytes
		_, err = parseBatchHeader(b[at:], s, at)
	case mark == markTrailer:
		n = trailerBytes
		_, err = parseTrailer(b[at:], s, at)
	case isRecord(mark):
		_, _, n, err = parseRecord(b[at:], s, at)
	}
	if err != nil {
		return 0
	}
	return int64(n)
}

// resumeRecordBytesMax is the length of the longest state or history record at which a scan resumes
// after a hole. Trying longer ones would make the search through garbage take minutes.
const resumeRecordBytesMax = 64 << 10

// resumesAt reports whether intact data resumes at an offset, so that a hole ends there. Among
// millions of attempts one checksum may be right by chance, so a record counts only if an intact
// item follows it. A state or history record longer than resumeRecordBytesMax never counts.
func resumesAt(b []byte, s seed, at int64) bool {
	mark := b[at]
	if !isRecord(mark) {
		return (mark == markBatch || mark == markTrailer) && itemBytes(b, s, at) > 0
	}
	length, head := uvarint(b[at+1:])
	if head == 0 || length > juno.EntryPayloadBytesMax+longHeadBytes ||
		!isEntry(mark) && length > resumeRecordBytesMax {
		return false
	}
	next := at + 1 + int64(head) + int64(length) + checksumBytes
	if next >= int64(len(b)) || !isRecord(b[next]) && b[next] != markTrailer {
		return false
	}
	return itemBytes(b, s, at) > 0 && itemBytes(b, s, next) > 0
}

// isOneEntry reports whether a hole has the type and the length of a single entry, and is not
// another record whose type was changed.
func isOneEntry(b []byte, s seed, hole item) bool {
	r := append([]byte(nil), b[hole.offset:min(hole.end, hole.offset+bodyBytesMax)]...)
	length, head := uvarint(r[1:])
	if !isEntry(r[0]) || head == 0 || length > bodyBytesMax ||
		1+int64(head)+int64(length)+checksumBytes != hole.end-hole.offset {
		return false
	}
	// The damaged byte may be the type itself. Try the checksum with each type of record that is
	// not an entry.
	for r[0] = typeTruncate; r[0] <= byte(juno.RecordKindMax); r[0]++ {
		if _, _, _, err := parseRecord(r, s, hole.offset); err == nil {
			return false
		}
	}
	return true
}

// seedFrom returns the seed under which b, at an offset of its segment, has the checksum sum. It
// runs the CRC backward.
func seedFrom(b []byte, offset int64, sum uint32) seed {
	// Each entry of a CRC table has another top byte. So the top byte of the register tells which
	// entry the last step used, and that step can be undone.
	var byTop [256]byte
	for i, v := range castagnoli {
		byTop[v>>24] = byte(i)
	}
	c := ^sum
	for i := len(b) - 1; i >= 0; i-- {
		t := byTop[c>>24]
		c = (c^castagnoli[t])<<8 | uint32(t^b[i])
	}
	return seed(^c - uint32(offset))
}

// pageBytes is the unit in which a device fails to read.
const pageBytes = 4 << 10

// readRemains returns what is left of a file: nothing if it is missing, and zeros for the pages
// that the device cannot read.
func readRemains(fsys vfs.FS, path string) ([]byte, error) {
	f, err := fsys.Open(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // only read from
	size, err := f.Size()
	if err != nil {
		return nil, err
	}
	b := make([]byte, min(size, segmentFileBytesMax))
	n, err := f.ReadAt(b, 0)
	if err == nil || err == io.EOF {
		return b[:n], nil
	}
	for at := 0; at < len(b); at += pageBytes {
		page := b[at:min(at+pageBytes, len(b))]
		if _, err := f.ReadAt(page, int64(at)); errors.Is(err, syscall.EIO) {
			clear(page)
		} else if err != nil && err != io.EOF {
			return nil, err
		}
	}
	return b, nil
}
