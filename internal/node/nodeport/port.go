// Package nodeport adapts an open ledger to package rpc, which serves the client protocol. A node
// on the network and the socket of a directory both build on [Port]. Read port.go first.
//
// A session is the series of requests of one client key. The port gives each session the scope of
// its key, which is the set of accounts that the key may read. A session is limited if its scope
// does not cover all accounts. The port also gives the node's errors their codes. It opens no
// connection, and does not close the ledger.
//
// The head of a query's result is the entry after which the query has read the ledger. The chain
// hash of an entry covers it and all earlier entries. A certificate consists of the signed votes of
// a quorum, and is called a proof when it shows that an entry is committed. A receipt is a file
// with which a third party can verify an entry or a signed query result. An epoch is a period with
// one fixed membership. The archive is the continuous backup of the ledger's entries.
package nodeport

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"juno"
	"juno/cluster"
	"juno/cluster/rpc"
	"juno/cluster/unfit"
	"juno/internal/access/scope"
	"juno/internal/node"
)

// proofTime limits how long a response waits for its certificate. After that it is sent without
// one.
const proofTime = time.Second

// Port implements rpc.Ledger for an open ledger.
type Port struct {
	ledger   *node.Ledger
	describe func(context.Context) (*juno.NodeReport, error)
	complain func(error)
}

// New returns the port of a ledger. The function describe returns the node's status, and complain
// is called with the errors in reading the node's files.
func New(
	ledger *node.Ledger, describe func(context.Context) (*juno.NodeReport, error),
	complain func(error),
) *Port {
	return &Port{ledger, describe, complain}
}

var _ rpc.Ledger = (*Port)(nil)

// Genesis implements rpc.Ledger.
func (p *Port) Genesis() *juno.Genesis { return p.ledger.Directory().Genesis }

// Epochs implements rpc.Ledger.
func (p *Port) Epochs(from uint32) ([]juno.EpochChange, error) {
	all, err := p.ledger.Epochs(from)
	return all, p.report("read the ends of epochs", err)
}

// report passes an error in reading the node's own files to p.complain, and returns it for the
// client, which then tries another node. A cancelled request, or a node that is stopping or
// removed, is not a fault of the files, so such an error is only returned.
func (p *Port) report(what string, err error) error {
	if err == nil {
		return nil
	}
	// The client has left, or its time is up.
	gone := errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded)
	if err = codeOf(fmt.Errorf("%s: %w", what, err)); !gone && !errors.Is(err, rpc.ErrNoLeader) {
		p.complain(err)
	}
	return err
}

// State implements rpc.Ledger.
func (p *Port) State() rpc.State {
	return rpc.State{Term: p.ledger.Status().Term, Head: p.ledger.Head()}
}

// Client implements rpc.Ledger.
func (p *Port) Client(key juno.KeyID) (string, juno.RequestID) { return p.ledger.ClientOf(key) }

// Submit implements rpc.Ledger.
func (p *Port) Submit(s rpc.Submission, done func([]juno.Outcome, error)) {
	proposal, err := proposalOf(&s)
	if err != nil {
		done(nil, fmt.Errorf("%w: %w", juno.ErrRefused, err))
		return
	}
	// The consensus engine learns that its node was removed only from the log. If the other members
	// already refuse the node's key, that entry never arrives. So ask the health check as well.
	if err := p.ledger.Internal().Verdict().Writes; errors.Is(err, unfit.ErrRemoved) {
		done(nil, codeOf(err))
		return
	}
	ticket, err := p.ledger.SubmitProposal(proposal)
	if err != nil {
		done(nil, codeOf(err))
		return
	}
	// The wait needs no deadline, because it ends at the latest when the node stops.
	go func() {
		outcomes, err := ticket.Wait(context.Background())
		if err != nil {
			done(nil, codeOf(err))
			return
		}
		done(outcomes, nil)
	}()
}

func proposalOf(s *rpc.Submission) (*cluster.Proposal, error) {
	if s.Type == juno.EntryBatchHead {
		return cluster.NewBatchProposal(s.Payload, s.Commands)
	}
	return cluster.NewProposal(s.Type, s.Payload)
}

// codeOf wraps the error of a node that is stopping or removed in rpc.ErrNoLeader, which makes a
// client try another node. It returns other errors unchanged.
func codeOf(err error) error {
	if errors.Is(err, cluster.ErrStopped) || errors.Is(err, unfit.ErrRemoved) {
		return fmt.Errorf("%w: %w", rpc.ErrNoLeader, err)
	}
	return err
}

// Find implements rpc.Ledger.
func (p *Port) Find(ctx context.Context, key juno.KeyID, request juno.RequestID) (
	juno.Entry, juno.Result, error,
) {
	e, r, found, err := p.ledger.Request(ctx, key, request)
	if err == nil && !found {
		err = juno.ErrMissing
	}
	return e, r, err
}

// Query implements rpc.Ledger.
func (p *Port) Query(ctx context.Context, q juno.Query, at juno.Index) (juno.Rows, error) {
	// A client that names the entry to read at gets no warning about lag. It gets only the warning
	// that the node's history differs from the archive's.
	stale := forked(p.ledger)
	if at == 0 { // otherwise the client has chosen the entry
		stale = Stale(p.ledger)
	} else {
		if err := p.ledger.AwaitExecuted(ctx, at); err != nil {
			return nil, err
		}
		q.At, q.Shared = at, true
	}
	// A node that does not retain all history could return a partial result. That must be an error
	// here: clients compare the results of several nodes, which may retain different parts of
	// the history.
	q.Whole = true
	rows, err := p.listedQuery(ctx, q)
	if err != nil {
		return nil, err
	}
	if p.ledger.Internal().CommitsInArchive() { // The query itself may have found the archive down.
		stale = Stale(p.ledger)
	}
	return p.withHead(ctx, q, Warn(rows, stale)), nil
}

// Proof implements rpc.Ledger.
func (p *Port) Proof(ctx context.Context, index juno.Index) (*juno.QuorumCertificate, error) {
	within, cancel := context.WithTimeout(ctx, proofTime)
	defer cancel()
	c, err := p.ledger.Internal().Proof(within, index)
	if errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil {
		// The response is still valid without a proof.
		return nil, nil
	}
	return c, p.report("read the proof of an answer", err)
}

// Position implements rpc.Ledger.
func (p *Port) Position(ctx context.Context) (juno.Pos, *juno.QuorumCertificate, error) {
	committed, c, err := p.ledger.Standing(ctx)
	return committed, c, p.report("read the highest certificate", err)
}

// Accounts implements rpc.Ledger.
func (p *Port) Accounts(ctx context.Context, prefix string, limit int) ([]string, error) {
	return p.ledger.Accounts(ctx, prefix, limit)
}

// Receipt implements rpc.Ledger.
func (p *Port) Receipt(ctx context.Context, index juno.Index) ([]byte, error) {
	r, err := p.ledger.Receipt(ctx, index)
	if err != nil {
		return nil, err
	}
	return juno.FormatReceipt(r)
}

// Status implements rpc.Ledger.
func (p *Port) Status(ctx context.Context) ([]juno.Fact, error) {
	r, err := p.describe(ctx)
	if err != nil {
		return nil, err
	}
	return scope.From(ctx).Report(r).Facts(), nil
}

// Admin implements rpc.Ledger.
func (p *Port) Admin(_ context.Context, kind juno.Kind, payload []byte) error {
	return codeOf(p.ledger.Admin(kind, payload))
}

// Snapshots implements rpc.Ledger. It leaves out the snapshots that cannot be used.
func (p *Port) Snapshots(ctx context.Context) ([]juno.SnapshotInfo, error) {
	if err := scope.Refuse(ctx, "snapshots"); err != nil {
		return nil, err
	}
	all, err := node.Snapshots(p.ledger.Directory())
	return slices.DeleteFunc(all, func(s juno.SnapshotInfo) bool { return s.Err != nil }), err
}

// ExportAfter implements rpc.Ledger.
func (p *Port) ExportAfter(ctx context.Context, w io.Writer, after, upto juno.Index) error {
	return codeOf(p.ledger.ExportAfter(ctx, w, after, upto))
}
