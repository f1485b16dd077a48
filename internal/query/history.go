package query

import (
	"errors"

	"juno"
)

// The SQLSTATEs of reads that need entries which a node does not have.
const (
	// StateNotHeld is object_not_in_prerequisite_state: the node will never have them.
	StateNotHeld = "55000"
	// StateUnavailable is io_error: its archive has not provided them yet, and a retry may succeed.
	StateUnavailable = "58030"
)

// ArchiveHint is the remedy for StateNotHeld.
const ArchiveHint = "a node with the setting archive reads older entries from an archive"

// ReportNeeds begins the error of a report whose dates need entries that a node does not have.
const ReportNeeds = "the report needs entries"

// Unavailable reports whether an error has StateUnavailable.
func Unavailable(err error) bool {
	q, ok := errors.AsType[*juno.QueryError](err)
	return ok && q.Code == StateUnavailable
}
