package postgres

import (
	"context"

	"juno"
	"juno/internal/sys/optional"
)

// defaultReading returns the value of juno.read in a new session.
func (s *session) defaultReading() Reading {
	if _, several := s.server.ledger.(Cluster); several {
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
	// Every server offers local reads, and a Cluster offers all levels.
	if how == ReadLocal || s.defaultReading() != ReadLocal {
		return nil
	}
	// A Replica offers quorum reads through the type confirmed.
	if _, asks := s.server.ledger.(optional.Replica); asks && how == ReadQuorum {
		return nil
	}
	// Any other ledger can provide the stronger levels only if it has a single node, which is a
	// quorum by itself.
	rows, err := s.server.ledger.Query(s.context(), juno.Query{Text: "SELECT count(*) FROM nodes"})
	if err != nil {
		return err
	}
	defer rows.Close()
	if row, ok := rows.Next(); ok && row[0].Integer > 1 {
		return fail("0A000", "juno.read = %s: this server reads only its own node", how).
			advise("Connect to juno gateway --connect, which asks several nodes.")
	}
	return rows.Err()
}

// confirmed is a single node that confirms with a quorum that it is up to date before it reads.
type confirmed struct {
	Ledger
	replica optional.Replica
}

// Query implements Ledger. A query at an earlier entry that the node already has needs no
// confirmation, because that entry cannot change.
func (l confirmed) Query(ctx context.Context, q juno.Query) (_ juno.Rows, err error) {
	if q.At == 0 || q.At > l.Head().Index {
		if ctx, err = l.replica.Confirm(ctx); err != nil {
			return nil, err
		}
	}
	return l.Ledger.Query(ctx, q)
}
