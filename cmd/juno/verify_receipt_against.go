package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/books/diff"
	"juno/internal/cli"
	"juno/internal/query"
	"juno/internal/query/known"
	"juno/internal/sql/ties"
	"juno/verify"
)

// This file compares a receipt with the ledger of --against. The hash of an entry covers neither
// the results of commands nor the rows of queries, so the receipt's result or rows are compared
// with what that ledger returns.

// checkLineage gives a precise error for a receipt whose position the ledger lacks, if the genesis
// shows the reason: the receipt belongs to another ledger, or a recovery has lost its entry. Such a
// receipt would otherwise look forged. If the genesis does not decide, checkLineage returns nil,
// and the caller compares the receipt with the log.
func (o *otherLedger) checkLineage(r *provenReceipt) error {
	if o == nil || o.checkPosition(r.at) == nil {
		return nil
	}
	g := o.ledger.Directory().Genesis
	if err := r.InheritedBy(g, juno.ClusterID{}); !errors.Is(err, verify.ErrUndecided) {
		return err
	}
	return nil
}

// compareReceipt compares the result or the rows of a receipt with the ledger, which must have the
// receipt's position. It returns lines for the report. It also prints any warnings of the query
// that the receipt lacks, as a receipt from an earlier release may.
func (o *otherLedger) compareReceipt(
	ctx context.Context, c cli.Console, r *provenReceipt,
) (string, error) {
	const proven = "proven: the ledger to compare with has this history"
	var what, hint string
	var same bool
	var err error
	switch entry, _ := r.receiptReport.(*verify.Report); {
	// The receipt is a query receipt.
	case entry == nil:
		var verdict ties.Verdict
		verdict, err = o.compareRows(ctx, c, r.query)
		what, same = "rows", verdict != ties.Different
		hint = "; if an earlier release signed them, see \"Recheck receipts\" " +
			"in docs/operate/EARLIER.md"
		if verdict == ties.Equivalent {
			what += ", apart from an order or a choice that the statement leaves open"
		}
	// The entry has a request number, so a client has sent it, and the receipt has its result.
	case entry.Result != nil && entry.Request != 0:
		what = "result"
		same, err = o.sameResult(ctx, r.at.Index, entry.Result)
	// The receipt has no proven result, or no client has sent its entry, so no result is compared.
	// The caller has already compared its position.
	default:
		return proven + "\n" + o.describeKnown(), nil
	}
	if _, missing := query.AsMissingHistory(err); missing {
		err = errors.New("it lacks early entries; use an export that was made with --whole")
	}
	if err != nil {
		return "", fmt.Errorf("%w whether %s gives the same %s: %w", known.ErrUndecided, o.path,
			what, err)
	}
	if !same {
		return "", fmt.Errorf("%s has its entry %d, and does not give the same %s%s", o.path,
			r.at.Index, what, hint)
	}
	return fmt.Sprintf("%s, and gives the same %s\n%s", proven, what, o.describeKnown()), nil
}

// compareRows runs the query of a receipt on the ledger, at the receipt's entry and with its
// settings, and compares the rows. The verdict is ties.Equivalent if they differ only in an order
// or a choice of rows that the query leaves open.
func (o *otherLedger) compareRows(
	ctx context.Context, c cli.Console, r *juno.QueryReceipt,
) (ties.Verdict, error) {
	statement, err := diff.ReceiptQuery(r)
	if err != nil {
		return ties.Different, err
	}
	var warnings []string
	run := func(q juno.Query) (juno.Rows, error) {
		rows, err := o.ledger.Query(ctx, q)
		if err != nil || q.Text != statement.Text { // The comparison also runs queries of its own.
			return rows, err
		}
		return warningKeeper{query.Wrap(rows), &warnings}, nil
	}
	verdict, err := ties.CompareReceipt(run, statement, r)
	// A receipt has its warnings as comments in its SQL text. Print only the others.
	printWarnings(c, slices.DeleteFunc(warnings,
		func(warning string) bool { return strings.Contains(r.SQL, warning) }))
	return verdict, err
}

// warningKeeper stores the warnings of a result when it is closed.
type warningKeeper struct {
	query.Rows
	warnings *[]string
}

// Close implements juno.Rows.
func (k warningKeeper) Close() error {
	*k.warnings = k.Warnings()
	return k.Rows.Close()
}

// sameResult compares the value of an applied command, or the code of a refusal.
func (o *otherLedger) sameResult(
	ctx context.Context, index juno.Index, want *juno.Result,
) (bool, error) {
	rows, err := o.ledger.Query(ctx, juno.Query{
		Text: "SELECT status, error_code, result FROM commands WHERE log_index = :entry",
		Args: []juno.Arg{juno.Named("entry", juno.IndexValue(index))}, Whole: true,
	})
	if err != nil {
		return false, err
	}
	defer rows.Close()
	row, ok := rows.Next()
	switch {
	case !ok:
		return false, rows.Err()
	case want.Status == juno.StatusOK:
		return row[0].Text == "applied" && row[2].Text == want.Value, nil
	}
	return row[0].Text == "refused" && row[1].Text == string(want.Code), nil
}
