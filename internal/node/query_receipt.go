package node

import (
	"context"
	"fmt"

	"juno"
	"juno/internal/access/scope"
	sqlquery "juno/internal/query"
	"juno/internal/query/reading"
	"juno/verify"
)

// QueryReceipt runs a statement at entry q.At, or at the newest entry if that is 0, and returns its
// whole result signed with this node's key. Anyone can check it offline with verify.QueryReceipt.
//
// It returns a *juno.QueryError for a result that cannot be proven: one that differs from node to
// node, needs entries that are not retained, or exceeds q.RowsMax or the limits of a receipt. It
// does the same in a directory without a voter's key, and in a cluster with four or more voters.
// Use package client there, which collects the signatures of several nodes.
func (l *Ledger) QueryReceipt(ctx context.Context, q juno.Query) (*juno.QueryReceipt, error) {
	return l.prover.queryReceipt(ctx, q)
}

func (p *prover) queryReceipt(ctx context.Context, q juno.Query) (*juno.QueryReceipt, error) {
	d, err := reading.NewDraft(q, scope.From(ctx))
	if err == nil && q.At != 0 { // the receipt has the header of that entry
		err = reading.CheckEntry(ctx, p.query, q.At)
	}
	if err != nil {
		return nil, err
	}
	if _, _, err := p.soleSigner(); err != nil {
		return nil, err
	}
	if d.Query.At == 0 {
		if d.Query.At = p.head().Index; d.Query.At == 0 {
			return nil, reading.ErrEmpty
		}
	}
	if err := p.checkNotAbandoned(ctx, d.Query.At); err != nil {
		return nil, err
	}
	rows, err := p.query(ctx, d.Query)
	if err != nil {
		return nil, d.Explain(err)
	}
	if err := d.Collect(ctx, rows); err != nil {
		return nil, err
	}
	if err := p.addPosition(d.Receipt); err != nil {
		return nil, err
	}
	if err := p.signQuery(ctx, d.Receipt); err != nil {
		return nil, err
	}
	return d.Receipt, nil
}

// soleSigner returns this node's key and the current epoch. It fails unless the node's signature
// alone proves a result. That needs a voter's key, and a ledger that tolerates no Byzantine voter,
// which is one with at most three voters.
func (p *prover) soleSigner() (key juno.PrivateKey, epoch uint32, err error) {
	config := p.membership()
	if config.Faulty() > 0 {
		return key, config.Epoch, reading.ErrOneNode
	}
	key, votes, err := p.secret()
	if err == nil && !votes {
		err = reading.ErrNoKey
	}
	return key, config.Epoch, err
}

// addPosition adds the header that proves the time and the epoch of the receipt's entry, and the
// witnesses' proof of that entry if there is one.
func (p *prover) addPosition(r *juno.QueryReceipt) error {
	log := &headers{history: p.queryHistory()}
	// log.err keeps the first failure of these two reads.
	r.Prev, _ = log.HashAt(r.Index - 1)
	r.Header, _ = log.HeaderAt(r.Index)
	if r.Index < log.first() {
		hint := fmt.Sprintf("ask at an entry after %d", p.dropped())
		return notHeld{sqlquery.NoEntryForReceipt(r.Index, hint)}
	}
	if log.err != nil {
		return log.err
	}
	var err error
	if r.Witnessed, err = p.witnessed().Proof(r.Index); err != nil {
		p.warn(fmt.Sprintf("query receipt at entry %d, without witnesses: %v", r.Index, err))
	}
	return nil
}

// signQuery adds the genesis, the membership changes up to the current epoch, and this node's
// signature on the result, which is called a reading. It then verifies the receipt.
func (p *prover) signQuery(ctx context.Context, r *juno.QueryReceipt) error {
	key, epoch, err := p.soleSigner() // the membership may have changed during the query
	if err != nil {
		return err
	}
	if epoch > 0 { // the end of the last epoch may not be written yet
		if err := p.flush(ctx); err != nil {
			return err
		}
	}
	epochs, err := p.epochs(0)
	if err != nil {
		return err
	}
	r.Genesis, r.Epochs = p.dir.Genesis, epochs[:min(len(epochs), int(epoch))]
	by, err := reading.Of(r)
	if err != nil {
		return err
	}
	// The node signs as a voter of the current epoch, even if the entry is from an earlier one.
	by.Node, by.Term = p.id(), max(r.Header.Term, juno.TermOf(epoch, 0))
	by.Sign(key, p.cluster)
	r.Readings = []juno.Reading{by}
	_, err = verify.QueryReceipt(r, p.cluster)
	return err
}
