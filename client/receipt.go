package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"juno"
	"juno/cluster/rpc"
	"juno/verify"
)

// A voter that lags has no receipt of a new entry yet. While a result lacks signatures, nodes that
// answered with an error are asked again, after a pause that doubles.
const (
	receiptRetries    = 4
	receiptRetryPause = 50 * time.Millisecond
)

// Receipt returns the proof of an entry as JSON, after verifying that it proves this index of this
// ledger. For a command, the receipt includes the result with the signed answers of f+1 voters. If
// fewer voters answer, it has no result, so that everything in it is proven.
func (c *Client) Receipt(ctx context.Context, index juno.Index) ([]byte, error) {
	if err := c.checkEntry(ctx, index); err != nil {
		return nil, err
	}
	all := receipts{ledger: c.cfg.Cluster}
	again, err := c.collectReceipts(ctx, &all, c.byDistance(), index)
	for n := 0; n < receiptRetries && len(again) > 0 && all.lackAnswers(); n++ {
		select {
		case <-time.After(receiptRetryPause << n):
			again, _ = c.collectReceipts(ctx, &all, again, index) // the entry is proven already
		case <-ctx.Done():
			again = nil
		}
	}
	if len(all.received) == 0 {
		return nil, err
	}
	return juno.FormatReceipt(all.best())
}

// collectReceipts asks nodes until a receipt is complete. It returns those that answered with an
// error, and the last error.
func (c *Client) collectReceipts(
	ctx context.Context, all *receipts, links []*link, index juno.Index,
) (again []*link, err error) {
	err = fmt.Errorf("%w: no node at all", ErrNoQuorum)
	for _, l := range links {
		if len(all.received)+len(again) > 0 && !c.connected(l) {
			continue // one that is down would be waited for in vain
		}
		text, failed := c.receiptOf(ctx, l, index)
		var r *juno.Receipt
		if failed == nil {
			r, failed = juno.ParseReceipt(text)
		}
		if failed == nil {
			all.add(r)
		} else if err = failed; errors.As(failed, new(*rpc.Error)) {
			again = append(again, l)
		}
		if ctx.Err() != nil || all.complete != nil {
			break
		}
	}
	return again, err
}

// connected reports whether there is a connection to a node, as far as is known.
func (c *Client) connected(l *link) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return l.problem == nil
}

// receiptOf downloads one node's receipt of an entry, and verifies it.
func (c *Client) receiptOf(ctx context.Context, l *link, index juno.Index) ([]byte, error) {
	var text []byte
	err := c.download(ctx, l, &rpc.Receipt{Index: index}, requestTimeout, func(data []byte) error {
		text = append(text, data...)
		if len(text) > juno.ReceiptBytesMax {
			return fmt.Errorf("a receipt of more than %d bytes", juno.ReceiptBytesMax)
		}
		return nil
	})
	if err != nil {
		return nil, cmp.Or(ctx.Err(), err)
	}
	return text, c.checkReceipt(l, index, text)
}

// requestTimeout is how long a node has for a receipt, and for each chunk of any download.
const requestTimeout = 30 * time.Second

// checkReceipt verifies that a node's receipt proves the entry at index, and records evidence
// against the node if it does not, unless the error is juno.ErrNewer.
func (c *Client) checkReceipt(l *link, index juno.Index, text []byte) error {
	r, err := juno.ParseReceipt(text)
	if err == nil {
		var report *verify.Report
		report, err = verify.ReceiptAnyResult(r, c.cfg.Cluster)
		if err == nil && report.Pos.Index != index {
			err = fmt.Errorf("it is of entry %d, want %d", report.Pos.Index, index)
		}
	}
	if err == nil {
		return nil
	}
	if !errors.Is(err, juno.ErrNewer) { // an honest node may run a later release
		c.accuse(l.node.ID, badProof, [][]byte{text}, "a receipt: %v", err)
	}
	return fmt.Errorf("%s: %w", l.node.ID, err)
}
