package db

import (
	"errors"

	"juno/db/internal/store"
)

var (
	// ErrCluster is a directory that holds the ledger of another cluster. Nothing was changed.
	ErrCluster = store.ErrCluster
	// ErrVersion is a directory written by a newer program: use that one, or delete the directory.
	ErrVersion = store.ErrVersion
	// ErrDiverged is a directory whose state is not one that the log leads to: the log is shorter,
	// or has another hash where the state stands. One of the two was put back from a backup.
	ErrDiverged = store.ErrDiverged
	// ErrBehind is a state that the log cannot bring forward: the entries after it are not held.
	ErrBehind = store.ErrBehind
	// ErrDamaged is a directory that cannot be read. Rebuild makes it again, without the history
	// of entries that the log no longer has. If only access to a file was denied, the error is
	// also fs.ErrPermission. A shortage of descriptors, memory or space is never ErrDamaged.
	ErrDamaged = store.ErrDamaged
	// ErrLocked is a directory that another process, or another Ledger of this one, holds open.
	ErrLocked = store.ErrLocked
	// ErrNoBase is returned where the log does not begin with the genesis and no snapshot is given
	// that it continues.
	ErrNoBase = errors.New("db: the log does not begin with the genesis, and there is no " +
		"snapshot of where it begins: put the folder snapshots back from where the log comes from")
	// ErrBase is a snapshot whose elements are not the state that it names.
	ErrBase = errors.New("db: snapshot refused")
	// ErrFailed is the first failed write, returned by every call that writes after it. The
	// process must stop; what was acknowledged is in the log.
	ErrFailed = store.ErrFailed
	// ErrFull is a disk without enough room to go on writing. It comes under ErrFailed.
	ErrFull = store.ErrFull
	// ErrRange is an index whose state is not there yet, or not held any more.
	ErrRange = store.ErrRange
	// ErrNoPoint is an index that Elements cannot read: only sync points have session elements.
	ErrNoPoint = store.ErrNoPoint
	// ErrClosed is returned by every call on a ledger that was closed.
	ErrClosed = store.ErrClosed
)
