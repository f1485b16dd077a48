package client

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/access/scope"
	"juno/internal/query/reading"
	"juno/verify"
)

// QueryReceipt runs a statement as a Quorum read, and returns its whole result with the signatures
// of f+1 voters, checked. Anyone can check it offline, see verify.QueryReceipt.
//
// A result that cannot be proven is a *juno.QueryError: one that differs from node to node, needs
// entries that the nodes do not hold, or exceeds q.RowsMax or the limits of a receipt.
//
// The receipt of a limited client has the setting scope, and is read like Ordered.
func (c *Client) QueryReceipt(ctx context.Context, q juno.Query) (*juno.QueryReceipt, error) {
	return c.limitedReceipt(ctx, q)
}

func (c *Client) queryReceipt(
	ctx context.Context, q juno.Query, limit scope.Scope, how Consistency,
) (*juno.QueryReceipt, error) {
	d, err := reading.NewDraft(q, limit)
	if err != nil {
		return nil, err
	}
	question, err := c.question(ctx, d.Query, how)
	if err != nil {
		return nil, err
	}
	rows, err := c.askSettled(ctx, &question, c.queryAgreed)
	if errors.Is(err, rpc.ErrMalformed) {
		return nil, fmt.Errorf("the nodes are too old for query receipts: %w", err)
	}
	if err != nil {
		return nil, d.Explain(err)
	}
	r, readings := d.Receipt, rows.readings
	d.Query.At = question.At
	if err := d.Collect(rows); err != nil {
		return nil, err
	}
	if rows.Head().Hash == (juno.Hash{}) {
		return nil, errWithheld
	}
	epoch := readings[0].Term.Epoch()
	entry, err := c.entryAt(ctx, rows.Head().Pos)
	if err != nil {
		return nil, fmt.Errorf("prove the time of entry %d: %w", r.Index, err)
	}
	r.Genesis, r.Epochs, r.Readings = entry.Genesis, slices.Clone(c.Epochs(0)[:epoch]), readings
	r.Prev, r.Header, r.Witnessed = entry.Prev, entry.Entry.Header(), entry.Witnessed
	if _, err := verify.QueryReceipt(r, c.cfg.Cluster); err != nil {
		return nil, err
	}
	return r, nil
}

// witnessedWithin is how long a further node is waited for that may know of witnesses.
const witnessedWithin = 250 * time.Millisecond

// entryAt returns a verified receipt of the entry at a position, with cosignatures of witnesses if
// a node has them. The certificate of a new entry may take a moment to be written.
func (c *Client) entryAt(ctx context.Context, at juno.Pos) (found *juno.Receipt, err error) {
	for try := 0; ; try++ {
		for _, l := range c.byLastHeard() {
			if !c.connected(l) {
				continue
			}
			patience := firstAnswerMax
			if found != nil {
				patience = witnessedWithin
			}
			within, cancel := context.WithTimeout(ctx, patience)
			text, failed := c.receiptOf(within, l, at.Index)
			cancel()
			var r *juno.Receipt
			if failed == nil {
				r, failed = juno.ParseReceipt(text)
			}
			switch {
			case failed != nil:
				err = failed
			case r.Witnessed != nil:
				return r, nil
			case found == nil:
				found = r
			}
		}
		if found != nil {
			return found, nil
		}
		if try == receiptRetries {
			return nil, errors.Join(ErrNoQuorum, err)
		}
		select {
		case <-time.After(receiptRetryPause << try):
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}
