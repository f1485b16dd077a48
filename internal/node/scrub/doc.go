// Package scrub schedules the passes in which a node rereads its files to find damage. One pass
// runs in every period, at a bounded rate, and continues after a restart. A requested pass runs at
// full speed. If the period is 0, passes run only on request.
//
// A pass reads each [Part] in a series of steps. A step returns a cursor, from which the next step
// continues. About once a minute the cursor is saved in a file, with the count of passes, so that a
// restart or a crash loses little work.
//
// The package knows nothing of what it reads. Each Part finds and repairs its own damage. Read
// scrub.go first.
package scrub
