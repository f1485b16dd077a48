package verify

import (
	"bytes"
	"fmt"
	"slices"

	"juno"
)

// A [Recovery] ends an epoch without its quorum, and counts only as part of a genesis. It changes
// the ledger's identity, so administrators can never use it to extend a ledger that someone has
// pinned. It is proven by a commit or prepare certificate that covers the last entry that it
// inherits, and by the approvals of the administrators at that entry. That entry is the recovery's
// head, and the recovery itself is the next entry. The certificate is not needed if the recovery
// inherits no entry of the last epoch. A ledger without administrators can only be rewound
// (Recovery.Rewound), which all its voters must approve. The ledger before a recovery is the
// predecessor, and the one after it the successor. A sandbox is a copy of a ledger for tests, made
// by a recovery that needs no approvals.

// inherit proves the epochs of a predecessor, and the membership that its recovery begins. Only
// FromGenesis calls it: evidence that comes later can never change the identity.
func (m *Memberships) inherit(r *juno.Recovery) error {
	for i := range r.Epochs {
		if err := m.Extend(&r.Epochs[i]); err != nil {
			return err
		}
	}
	present := m.Newest()
	if err := m.checkHead(r); err != nil {
		return err
	}
	if r.Change.Previous != present.config.Hash() { // rule: recovery-previous
		return fmt.Errorf("it does not follow the membership of epoch %d", present.config.Epoch)
	}
	if !r.Change.Sandbox { // anyone may make a sandbox, since it succeeds no ledger
		if err := r.CheckApprovals(present.config); err != nil { // rule: recovery-approvals
			return err
		}
	}
	// The chain hash of the recovery's entry is the id of the successor.
	at := r.Pos()
	next, err := newMembership(at.Hash, &r.Change.Next, at, r.Time)
	if err != nil {
		return err
	}
	next.recovery, m.cluster = provenRecovery(r, present), at.Hash
	return m.add(next)
}

// provenRecovery describes a recovery that ends the epoch of present, and has been checked.
func provenRecovery(r *juno.Recovery, present *ProvenMembership) *Recovery {
	p := &Recovery{
		Predecessor: r.Change.Predecessor, Successor: r.Pos().Hash, Head: r.Change.Head,
		Time: r.Time, Epoch: present.config.Epoch, end: r.End().Certificate,
		committed: r.Change.Head.Index, Rewound: r.Change.Rewound,
	}
	for _, admin := range present.config.Admins {
		id := admin.Public.ID()
		if slices.ContainsFunc(r.Approvals, func(a juno.Approval) bool { return a.Key == id }) {
			p.Administrators = append(p.Administrators, admin.Name)
		}
	}
	if c := r.Certificate; c != nil && c.Kind == juno.Prepare {
		// The head is only prepared, so find how far the log is known to be committed. Each vote
		// states its voter's commit index. Any f+1 voters include a correct one, so the (f+1)th
		// highest of these indexes is committed. So is the entry that began the epoch.
		known := make([]juno.Index, len(c.Votes))
		for i := range c.Votes {
			known[i] = c.Votes[i].Committed.Index
		}
		slices.Sort(known)
		certain := max(known[len(known)-present.CorrectMin()], present.begin.Index)
		p.committed = min(p.committed, certain)
	}
	if r.Change.Sandbox {
		p.SandboxOf, p.Predecessor, p.Administrators = p.Predecessor, juno.ClusterID{}, nil
	}
	return p
}

// checkHead checks the head of a recovery, which is the last entry that it inherits. A quorum of
// the newest epoch must have certified the head, so that administrators cannot choose the entries
// before it. A recovery without a certificate must inherit no entry of that epoch: its head is the
// position at which the epoch began.
func (m *Memberships) checkHead(r *juno.Recovery) error {
	present, c := m.Newest(), r.Certificate
	head, term, time := present.begin, juno.TermOf(present.config.Epoch, 0), present.time
	if c != nil {
		if err := m.Certified(c); err != nil { // rule: recovery-certificate
			return err
		}
		head, term, time = HeadOf(c), c.Term, max(time, c.Head.Time)
	}
	if r.Change.Head != head { // rule: recovery-head
		return fmt.Errorf("its head is %s, the certified one is %s", r.Change.Head, head)
	}
	// Genesis.Check has verified that r.Term is a term of the newest epoch. Requiring the same term
	// of the certificate therefore ties the certificate to that epoch too.
	if r.Term != term || r.Time < time { // rule: recovery-order
		return fmt.Errorf("it is of term %s and %s, want term %s and not before %s", r.Term, r.Time,
			term, time)
	}
	return nil
}

// HeadOf returns the position after which a detached certificate lets a recovery continue. That is
// the certificate's own position, unless it is a Config entry. Then it is the position before,
// because a Config entry may be the last of its epoch without being committed.
func HeadOf(c *juno.QuorumCertificate) juno.Pos {
	if c.Head.Type == juno.EntryConfig {
		return juno.Pos{Index: c.Pos.Index - 1, Hash: c.PrevHash}
	}
	return c.Pos
}

// recoveryOf returns the recovery that ended an epoch; nil if none did.
func (m *Memberships) recoveryOf(of *ProvenMembership) *Recovery {
	if next := m.Of(of.config.Epoch + 1); next != nil {
		return next.recovery
	}
	return nil
}

func sameCertificate(a, b *juno.QuorumCertificate) bool {
	return bytes.Equal(juno.AppendCertificate(nil, a), juno.AppendCertificate(nil, b))
}
