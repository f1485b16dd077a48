package wal

import (
	"errors"
	"fmt"

	"juno"
)

var (
	// ErrCorrupt marks bytes that no crash can have left. The error is a *CorruptError.
	ErrCorrupt = errors.New("wal: corrupt")
	// ErrVersion means that a newer release wrote the directory, and is needed to read it.
	ErrVersion = errors.New("wal: written by a newer version of Juno")
	// ErrCluster means that the directory belongs to another cluster than the caller named.
	ErrCluster = errors.New("wal: belongs to another cluster")
	// ErrOptions means that the options are invalid, or that a call needs a Tolerant log.
	ErrOptions = errors.New("wal: options refused")
	// ErrExists is returned by Create if the directory holds a log.
	ErrExists = errors.New("wal: directory holds a log already")
	// ErrNoLog is returned by Open if the directory holds no log.
	ErrNoLog = errors.New("wal: directory holds no log")
	// ErrDiverged is returned by Open if the log ends before Options.Held, or has another chain
	// hash there. Either the log is an older copy, or its end is lost, or it belongs to another
	// history than the caller's state. Repair returns it if a rewritten segment does not end where
	// the next one begins.
	ErrDiverged = errors.New("wal: history differs from the one that the caller holds")
	// ErrFailed wraps the first failed write or sync of the log's own files, as opposed to the
	// temporary files of Offer and Repair. Every later call that would change the log's files
	// returns it too. The process must stop.
	ErrFailed = errors.New("wal: failed, stop the process")
	// ErrReadOnly is returned by every writing call on a log that was opened for reading, or that
	// is still waiting for Mend.
	ErrReadOnly = errors.New("wal: opened for reading")
	// ErrBatch means that a batch is invalid, by a mistake of the caller. Nothing was appended.
	// Offer returns it if a source has sent more than the damaged segments can have held.
	ErrBatch = errors.New("wal: batch refused")
	// ErrFloor means that a batch would truncate committed entries, or that Drop was asked to
	// remove uncommitted ones. Nothing was written.
	ErrFloor = errors.New("wal: cut below the committed floor refused")
	// ErrOutOfRange means that an index is before the log's first entry or after its tip. A read
	// can also return it for a reversed range, or if the log is truncated meanwhile.
	ErrOutOfRange = errors.New("wal: index out of range")
	// ErrNoRecord is returned where there is no record of the kind at or above an index.
	ErrNoRecord = errors.New("wal: no such record")
	// ErrClosed is returned by a call that needs the files of a log that was closed.
	ErrClosed = errors.New("wal: closed")
)

// CorruptError says where the damage is. errors.Is(err, ErrCorrupt) holds for it.
type CorruptError struct {
	File   string     // path of the file
	Offset int64      // the offset of the first byte that could not be parsed
	Index  juno.Index // the entry that was expected there or next; 0 if unknown
	Reason string     // what was expected and what was found

	markerMissing bool // the damage is errMarkerMissing
}

// Error names file, offset, index and reason.
func (e *CorruptError) Error() string {
	at := ""
	if e.Index != 0 {
		at = fmt.Sprintf(" (at entry %d)", e.Index)
	}
	return fmt.Sprintf("%v: %s at byte %d%s: %s", ErrCorrupt, e.File, e.Offset, at, e.Reason)
}

// Unwrap returns ErrCorrupt.
func (e *CorruptError) Unwrap() error { return ErrCorrupt }

// Remedy returns advice for an operator, or "" if there is none. The advice applies only if this is
// the last copy of the log, and nobody relies on its end in the way that other nodes rely on the
// end of a voter's log.
func (e *CorruptError) Remedy() string {
	if !e.markerMissing {
		return ""
	}
	return fmt.Sprintf("put it back from where the segments are from, or if it is lost put %d "+
		"zero bytes in its place, which say nothing: then an end of the log that is missing may "+
		"go unnoticed", markerFileBytes)
}
