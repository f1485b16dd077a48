package postgres

import (
	"context"

	"juno"
)

// defaultReading returns the value of juno.read in a new session. It is local only for some single
// nodes, such as a passive backup.
func (s *session) defaultReading() Reading {
	_, several := s.server.ledger.(Cluster)
	if several || s.server.ledger.ConfirmsByDefault() {
		return ReadQuorum
	}
	return ReadLocal
}

// checkReading refuses a read consistency that the server cannot provide, or that the login may not
// ask for.
func (s *session) checkReading(how Reading) error {
	if how == ReadOrdered && !s.submits {
		return fail("42501", "juno.read = ordered adds entries to the log, and user %q "+
			"may only read", s.parameters["user"]).advise("For most questions quorum does.")
	}
	// A Cluster offers all levels. A single node offers local reads, and the others through the
	// type confirmed.
	_, several := s.server.ledger.(Cluster)
	if several || how != ReadOrdered || s.server.options.QueryOrdered != nil {
		return nil
	}
	// A node that cannot write provides ordered reads only if the ledger has no other node, so that
	// it is a quorum by itself.
	rows, err := s.server.ledger.Query(s.context(), juno.Query{Text: "SELECT count(*) FROM nodes"})
	if err != nil {
		return err
	}
	defer rows.Close()
	if row, ok := rows.Next(); ok && row[0].Integer > 1 {
		return fail("0A000", "juno.read = ordered writes to the log, and this server cannot").
			advise("Connect to a node that runs with --sign-as. For most questions quorum does.")
	}
	return rows.Err()
}

// confirm waits until a single node has every acknowledged write, unless juno.read is local.
func (s *session) confirm(ctx context.Context) (err error) {
	if node, ok := s.ledger().(confirmed); ok {
		_, err = node.Confirm(ctx)
	}
	return err
}

// confirmed is a single node that confirms with a quorum that it is up to date before it reads.
type confirmed struct {
	Ledger
	// ordered, if not nil, runs the queries; see Options.QueryOrdered.
	ordered func(context.Context, juno.Query) (juno.Rows, error)
}

// Query implements Ledger. A query at an earlier entry that the node already has needs no
// confirmation, because that entry cannot change.
func (l confirmed) Query(ctx context.Context, q juno.Query) (_ juno.Rows, err error) {
	if q.At == 0 || q.At > l.Head().Index {
		if ctx, err = l.Confirm(ctx); err != nil {
			return nil, err
		}
	}
	if l.ordered != nil {
		return l.ordered(ctx, q)
	}
	return l.Ledger.Query(ctx, q)
}

// Describe implements Ledger. A statement may name the table of a contract whose deployment has
// not reached this node yet. So a failure counts only once the node is known to be up to date.
func (l confirmed) Describe(ctx context.Context, text string, given []juno.ValueKind) (
	[]juno.ValueKind, []juno.Column, error,
) {
	args, columns, err := l.Ledger.Describe(ctx, text, given)
	if err == nil {
		return args, columns, nil
	}
	if ctx, err = l.Confirm(ctx); err != nil {
		return nil, nil, err
	}
	return l.Ledger.Describe(ctx, text, given)
}
