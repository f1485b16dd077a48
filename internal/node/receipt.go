package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/db"
	"juno/internal/access/scope"
	"juno/internal/command/cost"
	"juno/internal/command/deal"
	"juno/internal/query/reading"
	"juno/wal"
)

// ErrNotFinal is returned by Receipt for an entry that no certificate in the log proves yet. The
// node writes a certificate when it has been idle for a moment, and when it is closed.
var ErrNotFinal = errors.New("it is not final yet, or its certificate is not written yet")

// Receipt returns the self-contained proof of an entry. Anyone can check it offline with
// verify.Receipt.
//
// The receipt of a command also has the result with this node's signature, if the node is a current
// voter and its state reaches back that far. The receipt then includes the membership changes up to
// today, because the signatures of the current voters count, however old the entry is. An entry
// that ended pending entries has a result too, unless the reader is limited. With four or more
// voters, one signature does not prove a result; package client collects enough.
//
// The receipt includes the cosignatures of witnesses if AskWitnesses has obtained some that cover
// the entry.
func (l *Ledger) Receipt(ctx context.Context, index juno.Index) (r *juno.Receipt, err error) {
	// Only a reader rebuilds a damaged state here. A node's client does not wait for a rebuild.
	if l.reader == nil {
		return l.prover.receipt(ctx, index)
	}
	err = l.withSoundState(func() error {
		r, err = l.prover.receipt(ctx, index)
		return err
	})
	return r, err
}

func (p *prover) receipt(ctx context.Context, index juno.Index) (*juno.Receipt, error) {
	if err := p.refusal(); err != nil {
		return nil, err
	}
	if err := p.awaitEntry(ctx, index); err != nil {
		return nil, err
	}
	// A receipt shows the whole entry, so a limited reader gets one only for an entry that it may
	// see entirely.
	if err := reading.CheckEntry(ctx, p.query, index); err != nil {
		return nil, err
	}
	h := p.history(ctx)
	h.timeout = archiveTimeout
	if 0 < index && index < h.first() {
		return nil, errNotHeld(fmt.Sprintf("receipt of entry %d: ", index), h.first()-1)
	}
	if err := p.rebuilding(index); err != nil && index > 0 {
		return nil, err
	}
	e, err := h.Entry(index)
	if err != nil {
		return nil, fmt.Errorf("receipt of entry %d: %w%s", index, err, p.overdueHint(index))
	}
	if err := p.flush(ctx); err != nil {
		return nil, err
	}
	c, err := p.receiptCertificate(ctx, h, index)
	if err != nil {
		return nil, err
	}
	signer, err := p.signerOf(ctx, &e)
	if err != nil {
		return nil, err
	}
	epochs, err := p.epochs(0)
	if err != nil {
		return nil, err
	}
	answered, err := p.hasAnswer(ctx, &e)
	if err != nil {
		return nil, err
	}
	// Without this node's signature, the receipt needs the memberships only up to the epoch of its
	// certificate.
	if !answered || !p.signs() {
		epochs = epochs[:min(len(epochs), int(c.Term.Epoch()))]
	}
	log := &headers{history: h}
	// The rest of an atomic batch can lie between the entry and its certificate.
	if err := log.readAhead(index+1, min(c.Pos.Index, index+juno.AtomicCommandsMax)); err != nil {
		return nil, err
	}
	r, err := juno.NewReceipt(p.dir.Genesis, epochs, log, e, c, signer.Public)
	if err != nil {
		return nil, cmp.Or(log.err, err)
	}
	if r.Witnessed, err = p.witnessed().Proof(index); err != nil {
		p.warn(fmt.Sprintf("receipt of entry %d, without what witnesses have seen: %v", index, err))
	}
	switch {
	case !answered:
		return r, nil
	case e.Type != juno.EntryCommand:
		return r, p.addAnswer(r, stepClient, juno.RequestID(index))
	}
	return r, p.fillReceipt(ctx, r, signer.Subject)
}

// receiptCertificate returns the commit certificate that proves an entry in its receipt.
func (p *prover) receiptCertificate(
	ctx context.Context, h history, index juno.Index,
) (*juno.QuorumCertificate, error) {
	c, err := h.proofFrom(index)
	// The entry is committed and has no certificate yet. Without a node, the only voter's key can
	// still sign one.
	if c == nil && err == nil && index <= p.head().Index {
		c, err = p.certifyHead()
	}
	if err != nil {
		return nil, err
	}
	if c == nil {
		return nil, fmt.Errorf("receipt of entry %d: %w", index, ErrNotFinal)
	}
	// The certificate is for the entry or a later one, and is evidence of both.
	if err := p.checkNotAbandoned(ctx, c.Pos.Index); err != nil {
		return nil, fmt.Errorf("receipt of entry %d: %w", index, err)
	}
	return c, nil
}

// stepClient stands for the client in the answer about an entry that no client has sent. The
// request number of such an answer is the entry's index.
const stepClient = "~ledger"

// hasAnswer reports whether the receipt of an entry may state a result. It may for a command. It
// also may for an entry that ended pending entries, unless the reader is limited.
func (p *prover) hasAnswer(ctx context.Context, e *juno.Entry) (bool, error) {
	// A step is a no-op entry or a term start, in which the ledger may end pending entries.
	if !cost.IsStep(e.Type) {
		return e.Type == juno.EntryCommand, nil
	}
	result, err := p.db().Result(e.Index)
	if errors.Is(err, db.ErrRange) {
		return false, nil
	}
	// Only an entry that has ended pending entries has gas in its result. Those entries may belong
	// to any client.
	return result.Gas != 0 && !scope.From(ctx).Limited(), err
}

// signerOf returns the record of the key that signed an entry, or zero if no client signed it.
func (p *prover) signerOf(ctx context.Context, e *juno.Entry) (juno.KeyRecord, error) {
	id, signed, err := signerID(e)
	if err != nil || !signed {
		return juno.KeyRecord{}, err
	}
	record, known, err := p.db().Key(ctx, id)
	if err == nil && !known {
		err = fmt.Errorf("receipt of entry %d: key %s: %w", e.Index, id, juno.ErrUnknownKey)
	}
	return record, err
}

func signerID(e *juno.Entry) (id juno.KeyID, signed bool, err error) {
	switch e.Type {
	case juno.EntryCommand:
		c, err := juno.ParseCommand(e.Payload)
		return c.Key, true, err
	case juno.EntryBatchHead:
		h, err := juno.ParseBatchHead(e.Payload)
		return h.Key, true, err
	case juno.EntryKeyOp:
		o, err := juno.ParseKeyOp(e.Payload)
		return o.Key, true, err
	}
	return id, false, nil
}

// fillReceipt adds the remaining parts of a command's receipt: the batch in which it was signed,
// the keys of its cosigners, and its result.
func (p *prover) fillReceipt(ctx context.Context, r *juno.Receipt, client string) error {
	c, err := juno.ParseCommand(r.Entry.Payload)
	if err != nil {
		return err
	}
	if c.Batched {
		if err := p.addBatch(r, &c); err != nil {
			return err
		}
	}
	// A recovery changes the ledger hash, and the cosigners have signed under the hash of the
	// entry's epoch.
	cosigned, ledger := deal.Cosigned(&c), p.dir.Genesis.IDOf(r.Entry.Term.Epoch())
	for i := range c.Cosigners {
		record, known, err := p.db().Key(ctx, c.Cosigners[i].Key)
		if err != nil {
			return err
		}
		if known && cosigned.CosignedBy(i, record.Public, ledger) {
			r.Cosigners = append(r.Cosigners, record.Public)
		}
	}
	return p.addAnswer(r, client, c.Request)
}

// addAnswer adds the result of the entry with this node's signature. It adds nothing if the state
// has no such result, or if the signature would not count.
func (p *prover) addAnswer(r *juno.Receipt, client string, request juno.RequestID) error {
	result, err := p.db().Result(r.Entry.Index)
	if errors.Is(err, db.ErrRange) {
		// The state begins with a later snapshot. The receipt still proves the entry.
		return nil
	}
	if err != nil {
		return err
	}
	key, votes, err := p.secret()
	if err != nil {
		return err
	}
	if int(p.membership().Epoch) != len(r.Epochs) || !votes {
		// The receipt's memberships end before the current epoch, or this node is no voter in it. A
		// verifier would not count the signature.
		return nil
	}
	pos, err := p.queryHistory().Pos(r.Entry.Index)
	if err != nil {
		return err
	}
	answer := juno.Answer{
		Node: p.id(), Client: client, Request: request,
		Command: juno.CommandID(r.Entry.Payload), Pos: pos, Result: result,
	}
	answer.Sign(key, p.cluster)
	r.Result, r.Answers = &result, []juno.Answer{answer}
	return nil
}

// addBatch adds the batch of a command to its receipt. The head of that batch is the nearest one
// before the command, at most juno.AtomicCommandsMax entries earlier.
func (p *prover) addBatch(r *juno.Receipt, c *juno.Command) error {
	h := p.queryHistory()
	from := max(h.first(), r.Entry.Index-min(r.Entry.Index, juno.AtomicCommandsMax))
	for e, err := range h.backward(from, r.Entry.Index) {
		if err != nil {
			return err
		}
		if e.Type != juno.EntryBatchHead {
			continue
		}
		head, err := juno.ParseBatchHead(e.Payload)
		if err != nil {
			return err
		}
		var payloads [][]byte
		first := e.Index + 1
		for command, err := range h.Entries(first, first+juno.Index(head.Count)) {
			if err != nil {
				return err
			}
			payloads = append(payloads, command.Payload)
		}
		return r.AddBatch(head, payloads)
	}
	return errNotHeld(fmt.Sprintf("receipt of entry %d: the head of its batch, request %d of %s, "+
		"is not held: ", r.Entry.Index, c.Request, c.Key), h.first()-1)
}

// notHeld is the error for entries before the snapshot with which the log begins. It wraps a
// *juno.QueryError, so that the request is blamed and not the node, as for a query that needs those
// entries.
type notHeld struct{ query *juno.QueryError }

func (e notHeld) Error() string   { return e.query.Message }
func (e notHeld) Unwrap() []error { return []error{e.query, wal.ErrOutOfRange} }
