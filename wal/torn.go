package wal

import (
	"bytes"
	"fmt"
)

// A torn tail is what a crash leaves of batches that were not synced. Open removes a torn tail.
// Apart from that it removes only leftovers: temporary files, an unfinished footer, and the
// segments of an interrupted [Log.Drop]. Damage to anything that is known to be synced is never
// removed, because what cannot be read may have been acknowledged: it is a [CorruptError] with file
// and offset, or the [Damage] of a Tolerant log. If a batch cannot be read, each of the following
// proves that it was synced, so that it is damaged and not torn:
//
//   - The batch is in a segment that is not the last, or is the first batch of its segment. Both
//     are synced before the next file, or the file itself, gets its name.
//   - A later batch says so. Every batch header holds the offset up to which the file was durable
//     when the batch was written. Open searches for an intact header anywhere after the damaged
//     batch.
//   - The file DURABLE says so. After each sync the position reached is written there, without
//     waiting. If the process is killed the kernel still writes it; Close and MarkDurable sync it.
//     So it can be out of date only if the process ended between the sync and that write, or after
//     a power failure within seconds of the batch.
//   - The caller says so: a log that ends before [Options.Held] is refused. If a Tolerant log has
//     lost its tail, the entries up to Held count as damaged instead.
//   - Its shape says so. A crash leaves parts of a batch missing: sectors that were never written
//     read as zeros, or the end was never written. A batch that has its last byte, and no empty
//     sector from the damage on, was written as a whole and changed later. A Tolerant log still
//     removes it if a current TIP shows that it was never synced.
//
// Open rewrites the batches that it keeps after the offset in DURABLE before it syncs them: after
// a failed sync the kernel serves them from its cache, and would never write them to the disk.
//
// Two cases cannot be decided. After a power failure a batch that neither DURABLE nor a later batch
// shows to be synced may be damaged in a way that looks like missing sectors. Such a batch is
// removed, with those after it. Conversely, a disk that leaves garbage instead of zeros where a
// write did not arrive makes Open report damage where there is only a torn tail. Unless the log is
// Tolerant, Open then refuses a log that it could have opened.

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
// the top of this file.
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
