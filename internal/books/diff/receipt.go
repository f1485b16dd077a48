package diff

import (
	"context"
	"errors"
	"fmt"
	"io"

	"juno"
	"juno/internal/access/budget"
	"juno/internal/query"
	"juno/internal/query/known"
	"juno/internal/sql/ties"
	"juno/verify"
)

// ErrUnproven means that a receipt is not a true statement of the ledger about its past: it is
// forged, belongs to another history, or cannot be confirmed.
var ErrUnproven = errors.New("NOT verified")

// ErrEntryReceipt means that a receipt proves an entry, and not the result of a query.
var ErrEntryReceipt = errors.New("this is the receipt of an entry, which cannot change; only the " +
	"receipt of a query has rows to compare")

// errLimited is no verdict on the receipt, whose rows may be right for a reader who sees more.
var errLimited = &juno.QueryError{
	Message: "your access is limited to some accounts, so the ledger cannot recheck these rows " +
		"for you",
	Hint:   "ask whoever gave you the receipt, or make one of your own accounts",
	Offset: -1, Code: "42501",
}

// parsedCopies is the memory of a parsed and verified receipt for each byte of its text, if its
// cells are as short as they can be.
const parsedCopies = 48

// OfReceipt compares the rows that a query receipt proves with the result at the entry
// at, or today if at is 0. The receipt must be signed, and the ledger must have its entry and give
// its rows there. No ledger hash is needed, because the hash of that entry covers the genesis.
func OfReceipt(
	ctx context.Context, ledger Ledger, file io.Reader, at juno.Index,
) (*Comparison, error) {
	text, err := io.ReadAll(io.LimitReader(file, juno.ReceiptBytesMax+1))
	if err != nil {
		return nil, err
	}
	if err := budget.ReserveResponse(ctx, parsedCopies*len(text)); err != nil {
		return nil, err
	}
	if !juno.IsQueryReceipt(text) {
		if _, err := juno.ParseReceipt(text); err == nil {
			return nil, ErrEntryReceipt
		}
	}
	r, err := juno.ParseQueryReceipt(text)
	if err == nil {
		_, err = verify.QueryReceipt(r, verify.Unpinned)
	}
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrUnproven, err)
	}
	limited, err := checkPosition(ctx, ledger, r.Head())
	if isUnproven(err) {
		return nil, fmt.Errorf("%w: %w", ErrUnproven, err)
	} else if err != nil {
		return nil, err
	}
	q, err := ReceiptQuery(r)
	if err != nil {
		return nil, err
	}
	if err := checkRows(ctx, ledger, q, r); limited && errors.Is(err, ErrUnproven) {
		return nil, errLimited
	} else if err != nil {
		return nil, err
	}
	// The earlier side is read from the ledger, too. Among tied rows, a LIMIT may have kept others
	// in the release that signed the receipt, which no entry has changed.
	return Compare(ctx, Request{Ledger: ledger, Query: q, Since: r.At, At: at})
}

// ReceiptQuery returns the query that must give the rows of a receipt, on any copy of its ledger.
func ReceiptQuery(r *juno.QueryReceipt) (juno.Query, error) {
	settings, err := query.FromMap(r.Settings)
	return juno.Query{
		Text: settings.Prefix() + r.SQL, Args: r.Args, At: r.At, Whole: true, Shared: true,
	}, err
}

// checkRows refuses rows that the ledger did not have, which whoever has the voters' keys can sign.
func checkRows(ctx context.Context, ledger Ledger, q juno.Query, r *juno.QueryReceipt) error {
	earlier, err := reader{clock: entryTime}.request(q, r.At)
	if err != nil {
		return err
	}
	run := func(q juno.Query) (juno.Rows, error) { return ledger.Query(ctx, q) }
	switch verdict, err := ties.CompareReceipt(run, earlier.Encode(), r); {
	case errors.Is(err, ties.ErrUndecided):
		return fmt.Errorf("%w: %w whether its rows were right: %w", ErrUnproven, known.ErrUndecided,
			err)
	case err != nil:
		return err
	case verdict == ties.Different:
		return fmt.Errorf("%w: the ledger has its entry %d, and does not give the same "+
			"rows there", ErrUnproven, r.Index)
	}
	return nil
}

// isUnproven reports whether an error of checkPosition is a verdict, and not a failure to read.
func isUnproven(err error) bool {
	return errors.Is(err, known.ErrContradicted) || errors.Is(err, known.ErrUndecided)
}

// checkPosition returns an error unless the ledger has an entry, and so the history up to it. A
// limited reader is not shown the chain hash, so only the index and the time are compared then.
func checkPosition(ctx context.Context, ledger Ledger, want juno.Head) (limited bool, _ error) {
	last, err := Newest(ctx, ledger)
	if err != nil {
		return false, err
	}
	if want.Index > last {
		return false, fmt.Errorf("%w whether its entry %d continues the ledger, which ends with "+
			"entry %d; use a newer copy of its ledger", known.ErrUndecided, want.Index, last)
	}
	t, err := collect(ctx, ledger, juno.Query{Text: "SELECT 1", At: want.Index})
	if err != nil {
		return false, err
	}
	if limited = t.At.Hash == (juno.Hash{}); limited {
		t.At.Hash = want.Hash
	}
	if t.At != want {
		err = fmt.Errorf("%w: the ledger has another entry %d", known.ErrContradicted, want.Index)
	}
	return limited, err
}
