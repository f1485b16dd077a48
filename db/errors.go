package db

import (
	"errors"

	"juno/db/internal/store"
)

var (
	// ErrCluster means that the directory holds the ledger of another cluster. Nothing was changed.
	ErrCluster = store.ErrCluster
	// ErrVersion means that a newer release has written the directory. Use that release, or delete
	// the directory.
	ErrVersion = store.ErrVersion
	// ErrDiverged means that the state in the directory does not result from the log: the log is
	// shorter than the state, or has another hash at the state's position. One of the two may have
	// been restored from a backup.
	ErrDiverged = store.ErrDiverged
	// ErrBehind means that the log no longer has the entries that are needed to continue from the
	// stored state. These are the entries after it, and up to LogKeptMin earlier ones of which the
	// store has no copies (see Ledger.KeepEntries).
	ErrBehind = store.ErrBehind
	// ErrIncomplete means that the state is intact, but that reading those earlier entries has
	// failed. It may succeed later, for example when the archive is reachable again.
	ErrIncomplete = errors.New("db: read the last applied entries")
	// ErrDamaged means that the directory cannot be read, or that its content is wrong. Rebuild
	// creates it again, without the history of entries that the log no longer has. If only access
	// to a file was denied, the error is also fs.ErrPermission. A shortage of descriptors, memory
	// or space is never ErrDamaged.
	ErrDamaged = store.ErrDamaged
	// ErrLocked means that another process, or another Ledger in this process, has the directory
	// open.
	ErrLocked = store.ErrLocked
	// ErrNoBase means that the log does not begin with the genesis, and that Options.Base gave no
	// snapshot.
	ErrNoBase = errors.New("db: the log does not begin with the genesis, and there is no " +
		"snapshot of where it begins: put the folder snapshots back from where the log comes from")
	// ErrBase means that a snapshot is unreadable, is invalid or does not match its own elements,
	// or that the log does not continue it.
	ErrBase = errors.New("db: snapshot refused")
	// ErrFailed wraps the first failure of a ledger, such as a failed write, unless the ledger is
	// temporary. Every later call that writes returns it. The process must stop. All acknowledged
	// entries are in the log.
	ErrFailed = store.ErrFailed
	// ErrFull means that the disk has too little free space to go on writing. For an open ledger
	// that is not temporary, it is wrapped in ErrFailed.
	ErrFull = store.ErrFull
	// ErrRange means that the state at an index does not exist yet, or is no longer retained.
	// Replay also returns it for an index before the newest applied entry, and Result for the base.
	ErrRange = store.ErrRange
	// ErrNoPoint means that Elements was given an index that is not a sync point. Only sync points
	// have session elements.
	ErrNoPoint = store.ErrNoPoint
	// ErrClosed means that the ledger was closed.
	ErrClosed = store.ErrClosed
)
