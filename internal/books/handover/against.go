package handover

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/internal/query"
	"juno/internal/query/known"
	"juno/internal/sql/ties"
)

// Queried is a ledger that answers queries, and needs no key for that. Calls are not concurrent.
type Queried interface {
	// Query starts a statement. The caller closes the rows.
	Query(ctx context.Context, q juno.Query) (juno.Rows, error)
}

// compare runs the query of a verified receipt on the other ledger (Checks.Against), at the same
// index, and requires the same rows. Rows that tie in the query's order may come in any order.
func (b *builder) compare(name string, q juno.Query, r *juno.QueryReceipt) error {
	if err := checkReaches(b.against, r.At); err != nil {
		return err
	}
	q.At, q.Whole = r.At, true
	// got is the position at which the other ledger has read. Another hash there means another
	// history, which is reported even if the query then failed.
	var got juno.Pos
	verdict, err := ties.Compare(func(q juno.Query) (juno.Rows, error) {
		rows, err := b.against.Query(b.ctx, q)
		if err == nil {
			got = rows.Head().Pos
		}
		return rows, err
	}, q, r.Rows)
	if want := r.Head().Pos; got != want && (err == nil || got != juno.Pos{}) {
		return b.folder.wrong(errOtherHistory(want, got))
	}
	if err != nil {
		return uncompared(name, r.At, err)
	}
	if verdict == ties.Different {
		return b.folder.wrong(fmt.Errorf("%s: the ledger to compare with gives other rows for %q",
			name, r.SQL))
	}
	return nil
}

// checkReaches fails if the ledger to compare with knows its last entry, as an export does, and
// ends before a package's position.
func checkReaches(against Queried, at juno.Index) error {
	if other, ok := against.(interface{ Head() juno.Head }); ok && other.Head().Index < at {
		return fmt.Errorf("%w whether its entry %d continues the ledger to compare with, which "+
			"ends with entry %d; compare it with a newer copy", known.ErrUndecided, at,
			other.Head().Index)
	}
	return nil
}

// errOtherHistory says that a package was read at want, where the ledger to compare with has got.
func errOtherHistory(want, got juno.Pos) error {
	return fmt.Errorf("it is of another history than the ledger to compare with: it was read at "+
		"%s, and that ledger has %s", positionText(want), positionText(got))
}

// uncompared returns the error for a receipt that could not be compared. It does not make the
// package invalid.
func uncompared(name string, at juno.Index, err error) error {
	if errors.Is(err, ties.ErrUndecided) {
		return fmt.Errorf("%w whether %s is right: %w", known.ErrUndecided, name, err)
	}
	if _, missing := query.AsMissingHistory(err); missing {
		return fmt.Errorf("%w: the ledger to compare with lacks the history that %s needs; use "+
			"an export that was made with --whole", known.ErrUndecided, name)
	}
	return fmt.Errorf("the ledger to compare with cannot answer %s at entry %d: %w", name, at, err)
}
