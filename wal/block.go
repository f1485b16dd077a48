package wal

import (
	"fmt"

	"juno"
)

// blockWalk reads the entries of a block, which begins at a checkpoint. It needs none of the
// segment's earlier bytes.
type blockWalk struct {
	seed       seed
	checkpoint checkpoint
	hash       bool // also compute the chain hashes, and verify them against each trailer
}

// walk calls visit for each entry in b, until visit returns false. b begins at the checkpoint's
// offset and ends at the end of a record. walk verifies every checksum that it passes. The entry is
// valid only during the call, and its payload aliases b. Unless w.hash is set, h is always the hash
// before the checkpoint.
func (w *blockWalk) walk(b []byte, visit func(e *juno.Entry, h juno.Hash) bool) error {
	tip := juno.Pos{Index: w.checkpoint.index - 1, Hash: w.checkpoint.before}
	var e juno.Entry
	var ahead hashAhead
	for at := 0; at < len(b); {
		offset := w.checkpoint.offset + int64(at)
		n, err := w.between(b[at:], offset, tip.Hash)
		if err != nil {
			return &parseError{offset: offset, index: tip.Index + 1, err: err}
		}
		if n > 0 {
			at += n
			continue
		}
		kind, body, n, err := parseRecord(b[at:], w.seed, offset)
		// State and history records are skipped.
		if err == nil && (kind < byte(juno.RecordKindMin) || kind > byte(juno.RecordKindMax)) {
			if err = parseEntryRecord(&e, kind, body); err == nil {
				tip.Index++
				e.Index = tip.Index
				if w.hash {
					tip.Hash = ahead.chain(&e, tip.Hash, b[at+n:])
				}
				if !visit(&e, tip.Hash) {
					return nil
				}
			}
		}
		if err != nil {
			return &parseError{offset: offset, index: tip.Index + 1, err: err}
		}
		at += n
	}
	return nil
}

// between verifies the batch trailer or batch header at the start of b, and returns its length. It
// returns 0 if b begins with a record.
func (w *blockWalk) between(b []byte, offset int64, hash juno.Hash) (int, error) {
	switch b[0] {
	case markTrailer:
		got, err := parseTrailer(b, w.seed, offset)
		if err == nil && w.hash && got != hash {
			err = fmt.Errorf("chain hash at the end of the batch is %v, its entries give %v",
				got, hash)
		}
		return trailerBytes, err
	case markBatch:
		_, err := parseBatchHeader(b, w.seed, offset)
		return batchHeaderBytes, err
	}
	return 0, nil
}

// parseEntryRecord reads an entry record into e. On the call, e must hold the previous entry, from
// which the short form takes its term and time.
func parseEntryRecord(e *juno.Entry, kind byte, body []byte) error {
	if !isEntry(kind) {
		return fmt.Errorf("record of type %#02x where an entry is expected", kind)
	}
	return parseEntry(e, kind, body, e.Term, e.Time)
}
