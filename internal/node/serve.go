package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/cluster"
	"juno/internal/access/scope"
	"juno/internal/write/submit"
)

// NodeID returns the id of this directory's node.
func (l *Ledger) NodeID() juno.NodeID { return l.id }

// NodeKey returns the key with which the node signs in an epoch. The second result is false unless
// the node runs, epoch is the current epoch, and its membership names this node with that key.
func (l *Ledger) NodeKey(epoch uint32) (juno.PrivateKey, bool) {
	if l.node == nil {
		return juno.PrivateKey{}, false
	}
	config := l.Membership()
	key := l.node.Secret()
	m, _, member := config.Member(l.id)
	return key, member && config.Epoch == epoch && m.Public == key.Public()
}

// SubmitProposal submits a proposal that any client has signed, here or elsewhere; see
// cluster.Node.Submit. It fails if the ledger is read-only, fenced or quarantined.
func (l *Ledger) SubmitProposal(p *cluster.Proposal) (*cluster.Ticket, error) {
	if l.node == nil {
		return nil, l.notWritable()
	}
	if err := cmp.Or(l.guard.CheckWrite(), l.checkArchive()); err != nil {
		return nil, err
	}
	if err := l.refusal(); err != nil {
		return nil, err
	}
	return l.node.Submit(p)
}

// SubmitSigned submits a payload that any client has signed, and waits for its outcome. With the
// kind juno.EntryCommand it also accepts a signed atomic batch (docs/internals/FORMATS.md), and
// returns the outcome of its first command.
func (l *Ledger) SubmitSigned(
	ctx context.Context, kind juno.EntryType, payload []byte,
) (juno.Outcome, error) {
	return submitSigned(ctx, l.SubmitProposal, kind, payload)
}

func submitSigned(
	ctx context.Context, propose func(*cluster.Proposal) (*cluster.Ticket, error),
	kind juno.EntryType, payload []byte,
) (juno.Outcome, error) {
	p, err := proposalOf(kind, payload)
	if err != nil {
		return juno.Outcome{}, fmt.Errorf("%w: %w", juno.ErrRefused, err)
	}
	ticket, err := propose(p)
	if err != nil {
		return juno.Outcome{}, err
	}
	return await(ctx, ticket)
}

func proposalOf(kind juno.EntryType, payload []byte) (*cluster.Proposal, error) {
	if kind != juno.EntryCommand || !submit.IsSignedBatch(payload) {
		return cluster.NewProposal(kind, payload)
	}
	u, err := submit.ParseSignedBatch(payload)
	if err != nil {
		return nil, err
	}
	return cluster.NewBatchProposal(u.Payload, u.Commands)
}

// ClientOf returns the name of the client that has a key, and a request number above all of that
// client's numbers in the log, committed or not. It returns "" and 1 for an unknown key, and if the
// node does not run.
func (l *Ledger) ClientOf(key juno.KeyID) (name string, next juno.RequestID) {
	if l.node == nil {
		return "", 1
	}
	record, ok := l.node.Key(key)
	if !ok {
		return "", 1
	}
	highest, err := l.node.Highest(record.Subject)
	// The node has stopped.
	if err != nil {
		return "", 1
	}
	return record.Subject, highest + 1
}

// Request returns the entry and the result of a request of the client that has the given key. found
// is false unless that request has been executed. A limited reader may ask only for its own
// requests.
func (l *Ledger) Request(ctx context.Context, key juno.KeyID, request juno.RequestID) (
	e juno.Entry, r juno.Result, found bool, err error,
) {
	if err := l.refusal(); err != nil {
		return e, r, false, err
	}
	record, known, err := l.db().Key(ctx, key)
	if err != nil || !known {
		return e, r, false, err
	}
	if !scope.From(ctx).Owns(record.Subject) {
		return e, r, false, scope.Forbid("the request of another client")
	}
	index, found, err := l.backfill.findRequest(ctx, record.Subject, request)
	if err != nil || !found {
		return e, r, false, err
	}
	if e, err = l.history(ctx).Entry(index); err != nil {
		return e, r, false, err
	}
	r, err = l.db().Result(index)
	return e, r, err == nil, err
}

// AwaitExecuted waits until the node has executed an entry.
func (l *Ledger) AwaitExecuted(ctx context.Context, index juno.Index) error {
	if l.Head().Index >= index {
		return nil
	}
	if l.node == nil {
		return fmt.Errorf("entry %d: %w", index, l.notWritable())
	}
	err := l.node.Watch(ctx, func(s *cluster.Status) bool { return s.Applied.Index >= index })
	if errors.Is(err, context.DeadlineExceeded) {
		return fmt.Errorf("entry %d is not executed here yet, only %d: %w", index,
			l.Head().Index, err)
	}
	return err
}
