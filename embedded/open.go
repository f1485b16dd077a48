package embedded

import (
	"context"

	"juno"
	"juno/internal/node"
)

// Errors of Open and of a Ledger, to be tested with errors.Is.
var (
	// ErrReadOnly means that the ledger cannot be written. For example, it was opened by
	// OpenReader, or its directory is a copy or lacks the node's key.
	ErrReadOnly = juno.ErrReadOnly
	// ErrClockLeap means that the machine's clock has leapt forward. No entry with the new time was
	// written. Correct the clock, or confirm it with the setting clock_trusted_until.
	ErrClockLeap = node.ErrClockLeap
	// ErrHistoryLost means that the state is missing or unusable, and had history that neither the
	// log nor an archive has. Options.AcceptLoss opens the ledger without that history.
	ErrHistoryLost = node.ErrHistoryLost
	// ErrNotFinal means that an entry has no receipt yet, because no certificate in the log proves
	// it. The node writes a certificate when it has been idle for a moment, and when it is closed.
	ErrNotFinal = node.ErrNotFinal
)

// Options are the options of Open and OpenReader. The zero value is valid. The ledger's settings
// are in the file juno.conf of its directory (docs/reference/REFERENCE.md#settings).
type Options struct {
	// Context, if not nil, can cancel the long steps of opening, such as the repair of the log.
	Context context.Context
	// Progress, if not nil, is called while the log is replayed.
	Progress juno.Progress
	// Warn, if not nil, receives warnings for the operator, about problems that stop nothing.
	Warn func(text string)
	// Damage, if not nil, is called instead of Warn when a file is found damaged, and when it has
	// been repaired. Any goroutine may call it.
	Damage func(text string, repaired bool)
	// RepairFrom names archives, exports and backups. They are searched for damaged entries of the
	// log, besides the archive in the settings. None of them is trusted. Open also appends the
	// certified entries that they have after the end of the log.
	RepairFrom []string
	// AcceptLoss replaces a missing or damaged state even if it had history that neither the log
	// nor an archive has. Without it, Open then fails with ErrHistoryLost.
	AcceptLoss bool
	// Lookup reads the environment variables that override settings. If it is nil, os.LookupEnv is
	// used.
	Lookup func(name string) (value string, found bool)
	// Clock, if not nil, replaces the machine's clock, and is not checked for leaps. The times of
	// entries never decrease, so a time in the future does lasting harm. Tests should use package
	// scratch instead.
	Clock func() juno.Millis
}

func (o Options) forNode() node.Options {
	return node.Options{
		Context: o.Context, Progress: o.Progress, Warn: o.Warn, Damage: o.Damage,
		RepairFrom: o.RepairFrom, AcceptLoss: o.AcceptLoss, Lookup: o.Lookup, Clock: o.Clock,
	}
}

// Open opens the single-node ledger in a directory, replays the entries that the stored state
// lacks, and starts the node. The directory is locked until Close, so a second Open, in this or
// another process, returns datadir.ErrLocked. An Open that fails may already have done some steps
// of a start, such as rebuilding the state or repairing the log. If the start needs entries that
// are damaged, Open fails unless an archive or Options.RepairFrom has them.
//
// Open fails with [ErrReadOnly] for a copy, such as a backup or a restored directory, until juno
// promote has made it the primary. Use OpenReader to look at one.
//
// A directory that was served with juno gateway --archive commits each entry in that archive first.
// Open then fails if the archive is out of reach, or if a standby has been promoted.
//
// The node does not start, or stops, with [ErrClockLeap] if the machine's clock leaps ahead. It has
// no network connections, so in the directory of a cluster's node it waits for the other voters
// indefinitely. Run such a node with juno server.
func Open(path string, o Options) (*Ledger, error) {
	return wrapLedger(node.Open(path, o.forNode()))
}

// OpenReader opens the ledger in a directory for reading, as it is now. It takes no lock, writes
// nothing to the directory, and needs no key. So it works beside a process that has the ledger
// open, on a read-only medium, and for every user who may read the files. It shows only entries
// that are committed and durable. [Ledger.Refresh] makes later entries visible. A reader has no
// clients: Client and ClientWithKey return [ErrReadOnly].
//
// The stored state is read in place. The entries that it lacks are executed in the system's
// directory for temporary files, or in memory if that disk is full. If the state is missing or
// damaged, all of it is computed there from the log. So is the history of a restored directory that
// has not built it yet, unless another process is doing that. OpenReader then waits for it.
func OpenReader(path string, o Options) (*Ledger, error) {
	return wrapLedger(node.OpenReader(path, o.forNode()))
}

func wrapLedger(l *node.Ledger, err error) (*Ledger, error) {
	if err != nil {
		return nil, err
	}
	return &Ledger{l}, nil
}
