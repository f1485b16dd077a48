package postgres

import (
	"sync/atomic"

	"juno"
)

// Traffic counts what clients do. Its zero value is ready, and it is safe for concurrent use.
type Traffic struct {
	open                                  atomic.Int64
	accepted, refused, statements, errors atomic.Uint64
	received, sent                        atomic.Uint64
}

// Report returns the counts so far.
func (t *Traffic) Report() juno.PostgresReport {
	return juno.PostgresReport{
		Open: t.open.Load(), Accepted: t.accepted.Load(), Refused: t.refused.Load(),
		Statements: t.statements.Load(), Errors: t.errors.Load(),
		Received: t.received.Load(), Sent: t.sent.Load(),
	}
}
