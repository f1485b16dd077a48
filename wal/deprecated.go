package wal

import (
	"juno"
	"juno/vfs"
)

// The names in this file are kept so that programs written against the release of commit 5d3b088
// still compile. See docs/UPGRADING.md.

// Deprecated: use [juno.RecordKind].
type Kind = juno.RecordKind

// Deprecated: use [juno.Record].
type Record = juno.Record

// Deprecated: use [juno.Chained].
type Chained = juno.Chained

const (
	// Deprecated: use [juno.RecordHardState].
	HardState = juno.RecordHardState
	// Deprecated: use [juno.RecordAccepted].
	Accepted = juno.RecordAccepted
	// Deprecated: use [juno.RecordProof].
	Proof = juno.RecordProof
	// Deprecated: use [juno.RecordEpoch].
	Epoch = juno.RecordEpoch
	// Deprecated: use [juno.RecordCheckpoint].
	Checkpoint = juno.RecordCheckpoint
	// Deprecated: use [juno.RecordEvidence].
	Evidence = juno.RecordEvidence
	// Deprecated: use [juno.RecordKindMin].
	KindMin = juno.RecordKindMin
	// Deprecated: use [juno.RecordKindMax].
	KindMax = juno.RecordKindMax
	// Deprecated: use [juno.RecordHighQC].
	High = juno.RecordHighQC
	// Deprecated: use [juno.RecordHeaders].
	LeaderClaim = juno.RecordHeaders
	// Deprecated: use [juno.RecordHistoryMin].
	HistoryKindMin = juno.RecordHistoryMin
)

// Deprecated: use [Reader.Start].
func StartOf(fsys vfs.FS, dir string, cluster juno.ClusterID) (juno.Pos, error) {
	r, err := OpenReader(fsys, dir, cluster)
	if err != nil {
		return juno.Pos{}, err
	}
	start := r.Start()
	return start, r.Close()
}
