package store

import (
	"errors"
	"fmt"
	"strings"
	"sync/atomic"

	"juno/internal/sys/vfs"
)

// storeLog is badger's logger. Badger retries a failed flush for ever, and also retries a failed
// compaction. It reports both only in its log. An error in that log is therefore an error of the
// store (Errorf has the exceptions). The debug messages are also the only way to follow a
// compaction, and blocking in the logger is the only way to hold one back.
//
// Badger runs its regular compactions in goroutines called compactors, which it numbers from 0. Its
// DropPrefix, which deletes all keys with a prefix, stops the compactors and compacts tables
// itself.
type storeLog struct {
	s *Store
	// first is the first error, and stopped is closed when it is set.
	first   atomic.Pointer[error]
	stopped chan struct{}
	// dropping is set from DropPrefix's first compaction below level 0 until DropPrefix ends. It is
	// needed because some compactions of DropPrefix log the number of a regular compactor.
	dropping atomic.Bool
	// noMemTable is the error with which badger failed to create a memtable (see
	// Store.withMemTable).
	noMemTable atomic.Pointer[error]
	// failed, if set, is the callback of OnFailure or of unlessStuck. It is called with each error
	// that stops the ledger, possibly from badger's goroutines.
	failed atomic.Pointer[func(error)]
}

func newStoreLog(s *Store) *storeLog { return &storeLog{s: s, stopped: make(chan struct{})} }

// These are the beginnings of two of badger's error messages. flushFailed says that a memtable
// could not be written to a table, and memTableFailed that a new memtable could not be created.
const flushFailed, memTableFailed = "error flushing memtable", "Got error: %v for id"

// errFlush is the error of a failed flush. Store.start looks for it, because badger would retry
// that flush for ever.
var errFlush = errors.New("badger: " + flushFailed)

// Errorf fails the store, with two exceptions. A shortage of file descriptors is temporary, and
// badger tries a flush or a compaction again, but not the creation of a memtable (see noMemTable).
// A failure to open may say nothing about the store's contents (see isRefusedOpen).
func (l *storeLog) Errorf(format string, args ...any) {
	err := fmt.Errorf("badger: "+strings.TrimSpace(format), args...)
	switch {
	case strings.HasPrefix(format, flushFailed):
		err = fmt.Errorf("%w: %v", errFlush, args[0])
	case strings.HasPrefix(format, memTableFailed):
		l.noMemTable.Store(&err)
	}
	if !vfs.IsShortage(err) && !l.isRefusedOpen(format, err) {
		l.fail(err)
	}
}

// fail records the store's first error, stops the ledger, and keeps later processes from using the
// store.
func (l *storeLog) fail(err error) {
	if l.first.CompareAndSwap(nil, &err) {
		l.s.markFailed()
		close(l.stopped)
	}
	l.stopLedger(err)
}

// stopLedger reports an error to the callback of OnFailure, without marking the store as failed.
func (l *storeLog) stopLedger(err error) {
	if failed := l.failed.Load(); failed != nil {
		(*failed)(err)
	}
}

// These are the beginnings of badger's messages about a compaction. The messages that begin with a
// bracket have the number of the compactor as their first argument.
const (
	// compactionBuilt precedes the creation of each table. Its second argument counts the keys.
	compactionBuilt = "[%d] LOG Compact. Added %d keys"
	// compactionRead is logged at the end of each part of a compaction, before anything is
	// committed.
	compactionRead = "Discard stats"
	compactionDone = "[Compactor: %d] Compaction for level: %d DONE"
	// compactionFailed is how a compaction reports a failure, such as a failed write or sync of the
	// manifest, which may have a hole on the disk from then on.
	compactionFailed = "[Compactor: %d] LOG Compact FAILED"
)

// Warningf handles a failed compaction. It drops all other warnings, such as advice about caches.
func (l *storeLog) Warningf(format string, args ...any) {
	if strings.HasPrefix(format, compactionFailed) {
		l.Errorf("compaction: %v", args[1])
		l.ended(args[0].(int))
	}
}

// Infof tracks the beginning and the end of DropPrefix, and drops all other messages.
func (l *storeLog) Infof(format string, _ ...any) {
	switch {
	case strings.HasPrefix(format, "Dropping prefix at level"):
		l.dropping.Store(true)
	case strings.HasPrefix(format, "DropPrefix done"):
		l.dropping.Store(false)
	}
}

// memTableFull begins the message that badger logs for each flush, except the flushes of the
// memtables that badger finds when it opens.
const memTableFull = "Flushing memtable"

// Debugf follows flushes and compactions, and drops all other messages.
func (l *storeLog) Debugf(format string, args ...any) {
	switch {
	// Badger also logs a table without keys, but does not create it.
	case strings.HasPrefix(format, compactionBuilt) && args[1].(uint64) > 0:
		l.s.tableBuilt(l.compactorOf(args[0].(int)), args[1].(uint64))
	case strings.HasPrefix(format, memTableFull):
		l.s.tables.flushes.Add(1)
	case strings.HasPrefix(format, compactionRead):
		l.s.beforeCommit()
	case strings.HasPrefix(format, compactionDone):
		l.ended(args[0].(int))
	}
}

// ended audits a compaction that has ended. It leaves the compactions of DropPrefix to
// Store.DropPrefixes, because not all of them log their end.
func (l *storeLog) ended(id int) {
	if l.compactorOf(id) != dropCompactor {
		l.s.compactionEnded(id)
		l.s.noticeFiles()
	}
}

// compactorOf returns the compactor for a number in one of badger's messages. A compaction that no
// regular compactor has started counts as dropCompactor.
func (l *storeLog) compactorOf(id int) int {
	if id >= compactors || l.dropping.Load() {
		return dropCompactor
	}
	return id
}

// err returns the store's first error, or nil.
func (l *storeLog) err() error {
	if e := l.first.Load(); e != nil {
		return *e
	}
	return nil
}
