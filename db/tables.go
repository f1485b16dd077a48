package db

import (
	"context"

	"juno"
	"juno/db/sql"
)

// Tables supplies the rows of the SQL tables that come from other packages. Each function may be
// nil. Without Nodes the members have no live status, without Snapshot no snapshot can be verified,
// and without any other function its table is empty. The ledger may modify the rows that a function
// returns.
type Tables struct {
	// Nodes returns what this node knows of the members now. Only members are shown.
	Nodes func(context.Context) ([]sql.NodeRow, error)
	// Snapshots returns the snapshots on this node's disk, in order of index.
	Snapshots func(context.Context) ([]juno.SnapshotInfo, error)
	// Snapshot verifies the file and the signatures of the snapshot at an index, and returns the
	// position and the state hash that the snapshot claims. Its error counts as damage, unless it
	// wraps fs.ErrNotExist or fs.ErrPermission.
	Snapshot func(ctx context.Context, index juno.Index) (SnapshotRecord, error)
	// Evidence returns the proofs of misbehaviour, in the order in which they were found.
	Evidence func(context.Context) ([]sql.EvidenceRow, error)
	// Denied returns the commands that were refused before they reached the log, in order of time.
	Denied func(context.Context) ([]sql.DeniedRow, error)
}
