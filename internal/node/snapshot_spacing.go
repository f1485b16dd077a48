package node

import (
	"math/bits"
	"time"

	"juno"
	"juno/datadir"
	"juno/snapshot"
)

// A snapshot rewrites the whole state. With one at every checkpoint, the cost for each entry would
// grow with the size of the state. Checkpoints are part of the protocol and stay where they are; a
// node merely writes no snapshot at some of them.

const (
	// entriesPerElement is the least number of entries in the stride of snapshots, for each element
	// of the state. Writing an element costs about a tenth as much as executing an entry.
	entriesPerElement = 3
	// elementBytes is how many bytes of long values cost as much as an element.
	elementBytes = 256
)

// snapshotStride returns the distance, in entries, between the snapshots of a state of the size
// that m describes. It is the default interval of checkpoints times a power of two, so that nodes
// tend to choose the same checkpoints, whatever they have written before.
//
// For example, a state of 400,000 elements needs 1,200,000 entries between its snapshots. The
// default interval is 250,000 entries, so the stride is 2,000,000.
func snapshotStride(m *snapshot.Manifest) juno.Index {
	entries := entriesPerElement * max(m.Elements, m.FileBytes/elementBytes, 1)
	return datadir.DefaultCheckpointEvery << bits.Len64((entries-1)/datadir.DefaultCheckpointEvery)
}

// spaced reports whether the checkpoint at index gets a snapshot under the default interval. It
// does if a multiple of the stride has been reached since the last automatic snapshot, or if there
// is no such snapshot.
//
// all lists the existing snapshots, oldest first, and last is the newest automatic one of this
// process, or 0. Snapshots that an operator takes do not count as automatic ones, because they lack
// the checkpoint certificate that a node needs to catch up.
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

// The stride applies only to the default interval of checkpoints. A ledger whose membership names
// another interval gets a snapshot at every checkpoint, as far as it has the time. After a snapshot
// of snapshotLargeElements or more, checkpoints get none for snapshotPauseFactor times as long as
// it took. So a busy node spends at most a tenth of its time on large snapshots.
const (
	snapshotLargeElements = 200_000
	snapshotPauseFactor   = 9
)

// pauseAfter returns how long no automatic snapshot is written after one with the given size and
// duration. The pause does not apply under the default interval of checkpoints.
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
