package node

import (
	"context"
	"fmt"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/db"
	"juno/internal/node/witness"
)

// prover finds the certificates of entries, and makes the receipts of entries (receipt.go) and of
// queries (query_receipt.go). It keeps nothing between calls, so its fields are all that it uses of
// the rest of the ledger.
type prover struct {
	dir     *datadir.Directory
	cluster juno.ClusterID
	warn    func(string)

	// node returns nil if the ledger runs none.
	node   func() Node
	status func() cluster.Status

	// These read the entries, their certificates, and the proofs of the memberships.
	log          func() *clusterLog
	history      func(context.Context) history
	queryHistory func() history
	dropped      func() juno.Index
	epochs       func(from uint32) ([]juno.EpochChange, error)
	witnessed    func() *witness.Ledger
	// Without a node, these may supply a certificate that the log lacks.
	tailProof   func() *juno.QuorumCertificate
	certifyHead func() (*juno.QuorumCertificate, error)

	// These read the state.
	db         func() *db.Ledger
	head       func() juno.Head
	query      func(context.Context, juno.Query) (juno.Rows, error)
	membership func() *juno.EpochConfig

	// These say whether this node signs results, as which voter, and with which key.
	signs  func() bool
	id     func() juno.NodeID
	secret func() (key juno.PrivateKey, votes bool, err error)

	// These say why an entry has no receipt, or none yet.
	refusal           func() error
	awaitEntry        func(context.Context, juno.Index) error
	rebuilding        func(juno.Index) error
	checkNotAbandoned func(context.Context, juno.Index) error
	overdueHint       func(juno.Index) string
}

// Proof returns the first detached commit certificate for the entry at index or a later one, or nil
// if there is none. A node delays writing certificates, so Proof makes it write its newest one if
// the log has none that fits.
func (l *Ledger) Proof(ctx context.Context, index juno.Index) (*juno.QuorumCertificate, error) {
	return l.prover.proof(ctx, index)
}

func (p *prover) proof(ctx context.Context, index juno.Index) (*juno.QuorumCertificate, error) {
	h := p.history(ctx)
	c, err := h.proofFrom(index)
	if c != nil || err != nil {
		return c, err
	}
	if p.node() == nil {
		if tail := p.tailProof(); tail != nil && tail.Pos.Index >= index {
			return tail, nil
		}
		return nil, nil
	}
	if err := p.node().Flush(ctx); err != nil {
		return nil, err
	}
	return h.proofFrom(index)
}

// Proof is like Ledger.Proof, for the response to a read. It prefers a certificate in the node's
// memory. A certificate is valid without being in the log, and writing it would cost a sync for
// each read after a write.
func (i internals) Proof(ctx context.Context, index juno.Index) (*juno.QuorumCertificate, error) {
	return i.l.prover.proofForRead(ctx, index)
}

func (p *prover) proofForRead(
	ctx context.Context, index juno.Index,
) (*juno.QuorumCertificate, error) {
	if n, ok := p.node().(interface{ NewestProof() *juno.Record }); ok {
		r := n.NewestProof()
		// r is the node's newest commit certificate. It is used if it is for this very entry. If it
		// is for a later entry, it is used only if the log has no certificate that covers index.
		if r != nil && r.Index > index {
			if c, err := p.history(ctx).proofFrom(index); c != nil || err != nil {
				return c, err
			}
		}
		if r != nil && r.Index >= index {
			if c, err := juno.ParseProof(r.Bytes); err == nil && c.Detached {
				return c, nil
			}
		}
	}
	return p.proof(ctx, index)
}

// proofFrom returns the first certificate in the log for an entry or a later one; nil if there is
// none.
func (p *prover) proofFrom(index juno.Index) (*juno.QuorumCertificate, error) {
	return p.history(context.Background()).local().proofFrom(index)
}

// Certified returns the newest entry that a certificate in the log covers, so that Receipt proves
// it and everything before it.
func (l *Ledger) Certified(ctx context.Context) (juno.Index, error) {
	return l.prover.certified(ctx)
}

func (p *prover) certified(ctx context.Context) (juno.Index, error) {
	if err := p.flush(ctx); err != nil {
		return 0, err
	}
	if tail := p.tailProof(); tail != nil {
		return tail.Pos.Index, nil
	}
	return p.log().lastProven(), nil
}

// Standing returns the newest committed position, and a detached certificate, which is nil if there
// is none. A node sends both to a client that begins a quorum read, which is a query that several
// nodes answer (docs/internals/SPECIFICATION.md §3.9).
//
// The certificate is the node's highest prepare certificate: the votes of a quorum in the step
// before the commit. If the node has none, it is a commit certificate.
func (l *Ledger) Standing(ctx context.Context) (juno.Pos, *juno.QuorumCertificate, error) {
	return l.prover.standing(ctx)
}

func (p *prover) standing(ctx context.Context) (juno.Pos, *juno.QuorumCertificate, error) {
	committed := p.status().Committed
	// RecordHighQC has the highest prepare certificate. A ledger that has moved to another engine
	// still has this record, but it is outdated.
	r, ok := p.log().wal().Newest(juno.RecordHighQC)
	if ok && p.log().ownEngine {
		high, err := consensus.ParseHighQC(r.Bytes)
		if err != nil {
			return committed, nil, fmt.Errorf("highest certificate: %w", err)
		}
		if high.Certificate != nil {
			return committed, high.Certificate, nil
		}
	}
	if committed.Index == 0 {
		return committed, nil, nil
	}
	// The only voter needs no certificate to go on, so the record may have none. Its commit
	// certificate serves instead.
	proof, err := p.proofForRead(ctx, committed.Index)
	return committed, proof, err
}

// flush makes the node write its newest certificate. It does nothing if no node runs.
func (p *prover) flush(ctx context.Context) error {
	if node := p.node(); node != nil {
		return node.Flush(ctx)
	}
	return nil
}
