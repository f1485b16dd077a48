package history

import (
	"encoding/binary"

	"juno"
)

// Change is the value that a log entry gave to a key. The bytes of Value stay valid, and must not
// be modified. The bytes of Key are valid until the next change is read.
type Change struct {
	Key   []byte
	Index juno.Index
	Value []byte
}

// pageReader decodes the runs of a page, and the changes of each run.
type pageReader struct {
	Change
	first     juno.Index // the first log entry of the table
	rest, run []byte     // the unread bytes of the page, and of the current run
	malformed bool
}

func (r *pageReader) reset(page []byte, first juno.Index) {
	r.Key, r.first, r.rest, r.run = r.Key[:0], first, page, nil
}

// nextRun goes to the next run, before its first change.
func (r *pageReader) nextRun() bool {
	if len(r.rest) == 0 {
		return false
	}
	shared, rest := cutUvarint(r.rest)
	suffix, rest := cutBytes(rest)
	if r.run, r.rest = cutBytes(rest); len(r.run) == 0 || shared > uint64(len(r.Key)) {
		return r.fail()
	}
	r.Key, r.Index = append(r.Key[:shared], suffix...), r.first
	return true
}

// nextChange goes to the next change of the run.
func (r *pageReader) nextChange() bool {
	if len(r.run) == 0 {
		return false
	}
	distance, rest := cutUvarint(r.run)
	if r.Value, r.run = cutBytes(rest); len(r.Value) == 0 {
		return r.fail()
	}
	r.Index += juno.Index(distance)
	return true
}

// skipTo goes on to the last change of the run that is not after the entry at. The current change
// must not be after that entry.
func (r *pageReader) skipTo(at juno.Index) {
	for len(r.run) > 0 {
		distance, _ := cutUvarint(r.run)
		if distance > uint64(at-r.Index) || !r.nextChange() {
			return
		}
	}
}

func (r *pageReader) fail() bool {
	r.rest, r.run, r.malformed = nil, nil, true
	return false
}

// cutUvarint returns a number and what follows it, which is nil if b is malformed.
func cutUvarint(b []byte) (uint64, []byte) {
	if len(b) > 0 && b[0] < 0x80 {
		return uint64(b[0]), b[1:]
	}
	v, n := binary.Uvarint(b)
	if n <= 0 {
		return 0, nil
	}
	return v, b[n:]
}

// cutBytes returns bytes that follow their length, and the rest. Both are nil if b is malformed.
func cutBytes(b []byte) (value, rest []byte) {
	n, b := cutUvarint(b)
	if n > uint64(len(b)) {
		return nil, nil
	}
	return b[:n:n], b[n:]
}
