package store

import (
	"errors"
	"fmt"
	"strings"
	"sync/atomic"

	"juno/vfs"
)

// storeLog takes what badger would print. Badger retries a failed flush for ever and leaves out
// tables that it cannot read; both it only logs. So an error in its log is an error of the store.
// Its traces are also the only way to follow a compaction, and to hold one back.
type storeLog struct {
	s       *Store
	first   atomic.Pointer[error]
	stopped chan struct{} // closed at the first error
	// dropping is set while DropPrefix has stopped the compactors. Some of its own compactions have
	// the number of one.
	dropping atomic.Bool
	// noMemTable is why badger could not create a memtable (Store.withMemTable).
	noMemTable atomic.Pointer[error]
	// failed, if set, is called with every error, from badger's goroutines.
	failed atomic.Pointer[func(error)]
}

func newStoreLog(s *Store) *storeLog { return &storeLog{s: s, stopped: make(chan struct{})} }

// How the messages begin that errFlush and noMemTable stand for.
const flushFailed, memTableFailed = "error flushing memtable", "Got error: %v for id"

var errFlush = errors.New("badger: " + flushFailed)

// Errorf keeps the first error. A lack of descriptors is none: badger tries again, and it passes.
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

// fail stops the ledger, and keeps later processes from using the store.
func (l *storeLog) fail(err error) {
	if l.first.CompareAndSwap(nil, &err) {
		l.s.markFailed()
		close(l.stopped)
	}
	l.stopLedger(err)
}

func (l *storeLog) stopLedger(err error) {
	if failed := l.failed.Load(); failed != nil {
		(*failed)(err)
	}
}

// How badger's messages about a compaction begin. Those that begin with a bracket have the number
// of the compactor as their first argument.
const (
	// compactionBuilt precedes the creation of each table. Its second argument counts the keys.
	compactionBuilt = "[%d] LOG Compact. Added %d keys"
	// compactionRead ends each part of a compaction, which has changed nothing yet.
	compactionRead = "Discard stats"
	compactionDone = "[Compactor: %d] Compaction for level: %d DONE"
	// compactionFailed is the only report of a failed write or sync of the manifest, which may have
	// a hole on the disk from then on.
	compactionFailed = "[Compactor: %d] LOG Compact FAILED"
)

// Warningf drops the other warnings: advice about caches.
func (l *storeLog) Warningf(format string, args ...any) {
	if strings.HasPrefix(format, compactionFailed) {
		l.Errorf("compaction: %v", args[1])
		l.ended(args[0].(int))
	}
}

// Infof drops progress, except that of DropPrefix.
func (l *storeLog) Infof(format string, _ ...any) {
	switch {
	case strings.HasPrefix(format, "Dropping prefix at level"):
		l.dropping.Store(true)
	case strings.HasPrefix(format, "DropPrefix done"):
		l.dropping.Store(false)
	}
}

// memTableFull begins the message that precedes each flush.
const memTableFull = "Flushing memtable"

// Debugf drops the other traces.
func (l *storeLog) Debugf(format string, args ...any) {
	switch {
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

// ended leaves the compactions of DropPrefix to Store.DropPrefixes: not all trace their end.
func (l *storeLog) ended(id int) {
	if l.compactorOf(id) != dropCompactor {
		l.s.compactionEnded(id)
		l.s.noticeFiles()
	}
}

func (l *storeLog) compactorOf(id int) int {
	if id >= compactors || l.dropping.Load() {
		return dropCompactor
	}
	return id
}

func (l *storeLog) err() error {
	if e := l.first.Load(); e != nil {
		return *e
	}
	return nil
}
