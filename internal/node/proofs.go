package node

import (
	"cmp"
	"context"
	"fmt"

	"juno"
	"juno/cluster/consensus"
	"juno/datadir"
)

// Proof returns the first detached commit certificate for the entry at index or a later one, or nil
// if there is none. A node delays writing certificates, so Proof makes it write its newest one if
// the log has none that fits.
func (l *Ledger) Proof(ctx context.Context, index juno.Index) (*juno.QuorumCertificate, error) {
	h := l.history(ctx)
	c, err := h.proofFrom(index)
	if c != nil || err != nil {
		return c, err
	}
	if l.node == nil {
		if tail := l.tailProof(); tail != nil && tail.Pos.Index >= index {
			return tail, nil
		}
		return nil, nil
	}
	if err := l.node.Flush(ctx); err != nil {
		return nil, err
	}
	return h.proofFrom(index)
}

// Proof is like Ledger.Proof, for the response to a read. It prefers a certificate in the node's
// memory. A certificate is valid without being in the log, and writing it would cost a sync for
// each read after a write.
func (i internals) Proof(ctx context.Context, index juno.Index) (*juno.QuorumCertificate, error) {
	l := i.l
	if n, ok := l.node.(interface{ NewestProof() *juno.Record }); ok {
		r := n.NewestProof()
		// r is the node's newest commit certificate. It is used if it is for this very entry. If it
		// is for a later entry, it is used only if the log has no certificate that covers index.
		if r != nil && (r.Index == index || r.Index > index && index > l.proven()) {
			if c, err := juno.ParseProof(r.Bytes); err == nil && c.Detached {
				return c, nil
			}
		}
	}
	return l.Proof(ctx, index)
}

// proofFrom returns the first certificate in the log for an entry or a later one; nil if there is
// none.
func (l *Ledger) proofFrom(index juno.Index) (*juno.QuorumCertificate, error) {
	return l.history(context.Background()).local().proofFrom(index)
}

// Certified returns the newest entry that a certificate in the log covers, so that Receipt proves
// it and everything before it.
func (l *Ledger) Certified(ctx context.Context) (juno.Index, error) {
	if l.node != nil {
		if err := l.node.Flush(ctx); err != nil {
			return 0, err
		}
	}
	if tail := l.tailProof(); tail != nil {
		return tail.Pos.Index, nil
	}
	return l.proven(), nil
}

// Dropped returns the last entry that the log no longer holds; 0 if it begins with entry 1.
func (l *Ledger) Dropped() juno.Index { return l.log.wal().Start().Index }

// Standing returns the newest committed position, and a detached certificate, which is nil if there
// is none. A node sends both to a client that begins a quorum read, which is a query that several
// nodes answer (docs/internals/SPECIFICATION.md §3.9).
//
// The certificate is the node's highest prepare certificate: the votes of a quorum in the step
// before the commit. If the node has none, it is a commit certificate.
func (l *Ledger) Standing(ctx context.Context) (juno.Pos, *juno.QuorumCertificate, error) {
	committed := l.Status().Committed
	// RecordHighQC has the highest prepare certificate. A ledger that has moved to another engine
	// still has this record, but it is outdated.
	r, ok := l.log.wal().Newest(juno.RecordHighQC)
	if ok && l.settings.Engine == datadir.OwnEngine {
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
	proof, err := internals{l}.Proof(ctx, committed.Index)
	return committed, proof, err
}

// Admin accepts an order that administrators have signed, and does not wait for it to be committed.
// The order is a change of the membership, a change of the mode such as a halt or a resume, or a
// revolution in the canonical bytes of its message.
func (l *Ledger) Admin(kind juno.Kind, payload []byte) error {
	if l.node == nil {
		return l.notWritable()
	}
	switch kind {
	case juno.KindConfig:
		// Verify the change now, so that the caller learns why an invalid one can never take
		// effect. Whether a valid one does is decided in the log.
		change, err := juno.ParseConfigChange(payload)
		if err != nil {
			return err
		}
		if err := change.Verify(l.Membership(), l.cluster); err != nil {
			return err
		}
		return l.propose(juno.EntryConfig, payload)
	case juno.KindMode:
		change, err := juno.ParseModeChange(payload)
		if err != nil {
			return err
		}
		// With Juno's own engine, a halt takes effect at once, without waiting for an entry of the
		// log.
		if change.Halted {
			return l.Halt(change)
		}
		if change.HoldDeadlines {
			rules, err := l.db().Rules(context.Background())
			if err = cmp.Or(err, checkHoldRules(rules)); err != nil {
				return err
			}
		}
		// Changes of client protection are numbered separately from halts, resumes and upgrades.
		newest := l.Status().ModeNonce
		if change.ProtectClients != nil {
			if newest, err = l.db().ProtectNonce(context.Background()); err != nil {
				return err
			}
		}
		if err := change.Verify(l.Membership(), l.cluster, newest); err != nil {
			return err
		}
		return l.propose(juno.EntryMode, payload)
	case juno.KindRevolution:
		m, err := consensus.Decode(payload)
		if err != nil {
			return err
		}
		r, ok := m.(*consensus.Revolution)
		if !ok {
			return fmt.Errorf("a message of kind %s: want a revolution", m.Kind())
		}
		return l.Revolution(r)
	}
	return fmt.Errorf("kind %d: administrators sign no such thing", kind)
}
