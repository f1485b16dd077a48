package query

import (
	"errors"
	"fmt"
	"slices"

	"juno"
)

// The SQLSTATEs of reads that need entries which a node does not have.
const (
	// StateNotHeld is object_not_in_prerequisite_state. The node does not have the entries, and
	// a retry does not help; see ArchiveHint.
	StateNotHeld = "55000"
	// StateUnavailable is io_error. The node's archive has not provided the entries yet, and a
	// retry may succeed.
	StateUnavailable = "58030"
)

// ArchiveHint is the remedy for StateNotHeld.
const ArchiveHint = "a node with the setting archive reads older entries from an archive, " +
	"and an export has them if it was made with --whole"

// MissingHistory is the cause of the failure of a read that needs more history than a node has. The
// functions of this file make those errors.
type MissingHistory struct {
	Kind MissingKind
	// Last is the last missing entry, or the one that a receipt needs. It is 0 if a state is
	// missing, or if the error's message names no entry.
	Last juno.Index
}

// Error implements error. Users see the message of the *juno.QueryError instead.
func (MissingHistory) Error() string { return "history is missing" }

// SQLState returns StateNotHeld if the node has dropped entries that a query needs, and "" for the
// other kinds.
func (m MissingHistory) SQLState() string {
	if m.Kind == MissingEntries || m.Kind == MissingForReport {
		return StateNotHeld
	}
	return ""
}

// MissingKind says what is missing.
type MissingKind uint8

// The kinds, in the order of the functions that make their errors.
const (
	MissingEntries MissingKind = iota + 1
	MissingEntriesYet
	MissingForReport
	MissingForReceipt
	MissingStateAtIndex
	MissingStateAtTime
)

// NoEntries returns the error of a read that needs some of the entries up to last, which the
// node does not have.
func NoEntries(last juno.Index, hint string) *juno.QueryError {
	return MissingHistory{MissingEntries, last}.refuse(StateNotHeld, hint,
		"entries 1 to %d are not held here", last)
}

// NoEntriesYet is NoEntries for a node that is rebuilding its history. reached is the entry up
// to which the rebuild has come, and origin is "the archive" or "the log".
func NoEntriesYet(last, reached juno.Index, origin string) *juno.QueryError {
	return MissingHistory{MissingEntriesYet, last}.refuse(StateUnavailable,
		"try again later, or ask another node",
		"entries 1 to %d are not held here yet: the history is being rebuilt from %s, "+
			"and has reached entry %d", last, origin, reached)
}

// NoEntriesForReport is the error of a report whose dates need the entries up to last.
func NoEntriesForReport(last juno.Index, hint string) *juno.QueryError {
	return MissingHistory{MissingForReport, last}.refuse("", hint,
		"the report needs entries 1 to %d, which are not held here", last)
}

// NoEntryForReceipt is the error of a query receipt at an entry that the log does not have.
func NoEntryForReceipt(index juno.Index, hint string) *juno.QueryError {
	return MissingHistory{MissingForReceipt, index}.refuse("", hint,
		"a receipt needs entry %d, which is not held here", index)
}

// NoStateAtIndex is the error of a read before the oldest state. readable is the end of the
// message, and says which states can be read.
func NoStateAtIndex(index int64, readable string) *juno.QueryError {
	return MissingHistory{Kind: MissingStateAtIndex}.refuse(stateArgument, "",
		"there is no state at index %d: %s", index, readable)
}

// NoStateAtTime is the error of a read at the time t, which is before oldest, the time of the
// oldest state. readable is as in NoStateAtIndex.
func NoStateAtTime(t, oldest juno.Millis, readable string) *juno.QueryError {
	return MissingHistory{Kind: MissingStateAtTime}.refuse(stateArgument, "",
		"there is no state at %s: %s, from %s on", t, readable, oldest)
}

func (m MissingHistory) refuse(code, hint, format string, args ...any) *juno.QueryError {
	return &juno.QueryError{
		Message: fmt.Sprintf(format, args...), Hint: hint, Offset: -1, Code: code, Cause: m,
	}
}

// AsMissingHistory returns what is missing if an error is one of this file.
func AsMissingHistory(err error) (MissingHistory, bool) { return causeOf[MissingHistory](err) }

// IsMissing reports whether an error is about missing history of one of the given kinds.
func IsMissing(err error, kinds ...MissingKind) bool {
	gap, ok := AsMissingHistory(err)
	return ok && slices.Contains(kinds, gap.Kind)
}

// Unavailable reports whether an error has StateUnavailable.
func Unavailable(err error) bool {
	q, ok := errors.AsType[*juno.QueryError](err)
	return ok && q.Code == StateUnavailable
}
