package wal

import (
	"bytes"
	"fmt"
)

// sectorBytes is the smallest unit that a disk writes atomically.
const sectorBytes = 512

// tail is the end of the last segment: what follows the last good batch.
type tail struct {
	b       []byte // the whole segment
	seed    seed
	start   int64       // where the last good batch ends
	batches int         // the number of good batches before start
	cause   *parseError // the parse error at or after start; nil if the rest is empty
	// durable is the offset up to which DURABLE says that this segment is durable, or 0 if it names
	// another segment.
	durable int64
}

// damage decides whether the tail is torn, that is, what a crash leaves of batches that were not
// synced. It returns "" if so. Otherwise it returns the evidence that the tail is damage; see
// "Recovery" in the package comment.
func (t *tail) damage() string {
	switch {
	case t.batches == 0:
		return "the first batch is synced before its segment is"
	case t.durable > t.start:
		return fmt.Sprintf("%s says that the segment was durable up to byte %d",
			markerName, t.durable)
	}
	if at, durable := t.laterHeader(); durable > t.start {
		return fmt.Sprintf("the batch at byte %d was begun when byte %d was durable", at, durable)
	}
	// An unfinished footer is not damage: a crash interrupted the seal, and all batches are intact.
	if t.cause != nil && t.b[t.start] != markIndex && !t.looksTorn() {
		return "the batch was written to its end, and changed later"
	}
	return ""
}

// laterHeader searches for intact batch headers after the tail's first batch. It returns the
// highest durable offset that any of them records, and the offset at of that header.
func (t *tail) laterHeader() (at, durable int64) {
	from := t.start + 1
	if h, err := parseBatchHeader(t.b[t.start:], t.seed, t.start); err == nil {
		// Skip the batch's body. It holds bytes from clients, and a client that knew the salt could
		// make them look like a header.
		from = t.start + batchHeaderBytes + int64(h.bodyBytes) + trailerBytes
	}
	for from < int64(len(t.b)) {
		i := bytes.IndexByte(t.b[from:], markBatch)
		if i < 0 {
			break
		}
		from += int64(i)
		h, err := parseBatchHeader(t.b[from:], t.seed, from)
		if err == nil && h.durable > durable {
			at, durable = from, h.durable
		}
		from++
	}
	return at, durable
}

// looksTorn reports whether part of the tail's first batch may be missing, rather than changed.
// That is so if the batch's end is missing or zero, or if a sector from the fault on is empty.
func (t *tail) looksTorn() bool {
	h, err := parseBatchHeader(t.b[t.start:], t.seed, t.start)
	if err != nil {
		// If the write was torn inside the header, the next byte, a record's type, is missing too.
		end := t.start + batchHeaderBytes
		return end >= int64(len(t.b)) || t.b[end] == 0 || t.emptySector(t.start, end)
	}
	end := t.start + batchHeaderBytes + int64(h.bodyBytes) + trailerBytes
	return end > int64(len(t.b)) || t.b[end-1] == 0 || t.emptySector(t.cause.offset, end)
}

// emptySector reports whether one of the sectors that overlap [from, to) holds nothing but zeros
// between the start of the tail and to.
func (t *tail) emptySector(from, to int64) bool {
	for sector := from / sectorBytes * sectorBytes; sector < to; sector += sectorBytes {
		part := t.b[max(sector, t.start):min(sector+sectorBytes, to)]
		if len(bytes.TrimLeft(part, "\x00")) == 0 {
			return true
		}
	}
	return false
}
