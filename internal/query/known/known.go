// Package known decides whether evidence contains a position that is known from elsewhere, such
// as the head of last year's audit. A position is the index of a log entry with its chain hash,
// which covers all entries up to it. The verifiers of logs, receipts and audit packages all use
// the package.
//
// There are three outcomes. The position is proven if the evidence has its hash, and contradicted
// if the evidence has another hash at that index. Otherwise it is undecided. That fails a
// verification too, but accuses nobody, because honest evidence seldom has the hash of every entry.
package known

import (
	"errors"
	"fmt"

	"juno"
)

var (
	// ErrContradicted means that the evidence and the position belong to different histories.
	ErrContradicted = errors.New("it is of another history")
	// ErrUndecided means that the evidence neither proves nor contradicts the position.
	ErrUndecided = errors.New("cannot tell")
)

// Evidence gives access to the chain hashes that a proof establishes. For example, a receipt of
// entry 7 with a certificate of entry 9 establishes the hashes of entries 7 to 9.
type Evidence struct {
	// HashAt returns the chain hash of an entry. held is false if the evidence lacks it.
	HashAt func(juno.Index) (hash juno.Hash, held bool)
	// Lack says why the hash of an entry is missing, and which other evidence would have it.
	Lack func(juno.Index) string
}

// Check returns nil if the position is proven, and otherwise ErrContradicted or ErrUndecided.
func (e Evidence) Check(want juno.Pos) error {
	switch found, held := e.HashAt(want.Index); {
	case !held:
		return fmt.Errorf("%w whether its history has the known entry %d: %s", ErrUndecided,
			want.Index, e.Lack(want.Index))
	case found != want.Hash:
		return fmt.Errorf("%w: its entry %d is %s, the known one %s", ErrContradicted, want.Index,
			found, want.Hash)
	}
	return nil
}

// Log returns the evidence of a log that begins after the entry start, and ends with the entry
// last. hashAt is called only for the indexes from start to last, both included.
func Log(start, last juno.Index, hashAt func(juno.Index) (juno.Hash, bool)) Evidence {
	return Evidence{
		HashAt: func(index juno.Index) (juno.Hash, bool) {
			if index < start || index > last {
				return juno.Hash{}, false
			}
			return hashAt(index)
		},
		Lack: func(index juno.Index) string {
			switch {
			case index < start:
				return fmt.Sprintf("it begins with the state at entry %d; use an export that was "+
					"made with --whole, or verify it --against a ledger that has both entries",
					start)
			case index > last:
				return fmt.Sprintf("it ends with entry %d, so it is older or was cut off; get a "+
					"newer copy", last)
			}
			return "that entry cannot be read; use another copy"
		},
	}
}
