package embedded

import (
	"math/bits"
	"time"

	"juno"
	"juno/datadir"
	"juno/snapshot"
)

// A snapshot rewrites the whole state, so one at every checkpoint would cost more for each entry
// the larger the state is. Checkpoints are part of the protocol and stay where they are; a node
// only writes no file at some of them.

const (
	// entriesPerElement is how many entries lie between two snapshots for each element of the
	// state, at least. Writing an element costs about a tenth of executing an entry.
	entriesPerElement = 3
	// elementBytes is how many bytes of long values cost as much as an element.
	elementBytes = 256
)

// snapshotStride returns at the multiples of how many entries a state like that of a snapshot is
// written. It is the interval of checkpoints times a power of two, so that all nodes choose the
// same ones, whatever they have written before.
func snapshotStride(m *snapshot.Manifest) juno.Index {
	entries := entriesPerElement * max(m.Elements, m.FileBytes/elementBytes, 1)
	return datadir.DefaultCheckpointEvery << bits.Len64((entries-1)/datadir.DefaultCheckpointEvery)
}

// spaced reports whether a checkpoint gets a snapshot under the default interval, given those
// that exist, oldest first, and the newest automatic one of this process. Those that an operator
// takes postpone nothing: they get no certificate, which a node that catches up needs.
func spaced(index, last juno.Index, all []snapshot.Listed) bool {
	stride := juno.Index(0)
	for _, s := range all {
		if s.Err != nil || s.Index > index {
			continue
		}
		if stride = snapshotStride(s.Manifest); len(s.Manifest.Checkpoint) > 0 {
			last = max(last, s.Index)
		}
	}
	return stride == 0 || last == 0 || index/stride > last/stride
}

// A ledger with an interval of its own gets a snapshot at every checkpoint, as far as it has the
// time. After one of snapshotLargeElements or more, checkpoints get none for snapshotPauseFactor times as
// long as it took: a busy node spends at most a tenth of its time on them.
const (
	snapshotLargeElements = 200_000
	snapshotPauseFactor   = 9
)

// pauseAfter returns for how long no automatic snapshot follows one that took so long.
func pauseAfter(elements uint64, took time.Duration) time.Duration {
	if elements < snapshotLargeElements {
		return 0
	}
	return snapshotPauseFactor * took
}

// wanted reports whether the checkpoint at an index gets a snapshot.
func (s *snapshotter) wanted(index juno.Index) (bool, error) {
	l := s.ledger
	if l.Membership().CheckpointEvery != datadir.DefaultCheckpointEvery {
		return !time.Now().Before(s.pauseUntil), nil
	}
	all, err := snapshot.List(l.dir.SnapshotsPath(), nil)
	return spaced(index, s.last, all), err
}
