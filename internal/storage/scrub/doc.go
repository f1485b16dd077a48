// Package scrub schedules the passes in which a node rereads its files: one in every period, at a
// bounded rate, resumed after a restart, and at full speed on request.
//
// A pass takes the steps of each [Part] in turn. A step returns a cursor, which a file records with
// the count of passes, so that neither a restart nor a crash loses more than a minute of work.
//
// The package knows nothing of what it reads. Each Part finds and repairs its own damage.
package scrub
