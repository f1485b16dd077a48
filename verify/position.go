package verify

import (
	"errors"
	"fmt"

	"juno"
)

// ProvenPosition is an entry that is committed, and with it everything before it.
type ProvenPosition struct {
	members *ProvenMembership // of the epoch that pos lies in
	pos     juno.Pos
	// nodes are the voters who signed the certificate: none for the entry of a recovery, which its
	// genesis proves.
	nodes []juno.NodeID
}

// Pos returns the position.
func (p *ProvenPosition) Pos() juno.Pos { return p.pos }

// Attestation is a commit certificate that passed every rule but the check of its signatures.
type Attestation struct {
	members     *ProvenMembership
	certificate *juno.QuorumCertificate
}

// Pos returns the position that the certificate is for.
func (a *Attestation) Pos() juno.Pos { return a.certificate.Pos }

// Attest checks a commit certificate against the membership of the epoch in which its position
// lies, and against the log. log may be nil if the certificate is detached. Attest leaves out only
// the signatures, so that Prove can check many of them in one batch.
func (m *Memberships) Attest(c *juno.QuorumCertificate, log juno.History) (*Attestation, error) {
	if c.Kind != juno.Commit { // rule: commit
		return nil, fmt.Errorf("%s certificate at %s: want a commit certificate", c.Kind, c.Pos)
	}
	of, err := m.inForce(c.Term.Epoch(), c.Pos)
	if err != nil {
		return nil, fmt.Errorf("%s certificate of term %s at %s: %w", c.Kind, c.Term, c.Pos, err)
	}
	if log != nil {
		if h, ok := log.HashAt(c.Pos.Index); !ok || h != c.Pos.Hash { // rule: on-chain
			return nil, fmt.Errorf("%s certificate at %s: the log has hash %s there", c.Kind, c.Pos,
				h.Short())
		}
	}
	// If a recovery has ended the certificate's epoch, two more rules apply.
	switch r := m.recoveryOf(of); {
	case r == nil:
	case c.Pos == r.end.Pos && sameCertificate(c, r.end):
		// The entry of a recovery has no votes: the genesis proves it.
		return &Attestation{members: of, certificate: c}, nil
	case c.Term > r.end.Term: // rule: recovery-term
		// The head of a recovery may be only prepared, and a later term may have abandoned it.
		return nil, fmt.Errorf("%s certificate of term %s at %s: the ledger was recovered from "+
			"term %s", c.Kind, c.Term, c.Pos, r.end.Term)
	}
	if err := c.Check(of.config, log); err != nil { // rule: certificate
		return nil, err
	}
	entry := c.Head
	if c.Detached {
		err = checkHeaders(c)
	} else {
		// Check has accepted a certificate that is not detached, so there is a log.
		entry, _ = log.HeaderAt(c.Pos.Index)
	}
	// A Config entry ends its epoch. If the end of this epoch is proven, no other Config entry of
	// the epoch can be committed.
	if next := m.Of(of.config.Epoch + 1); err == nil && next != nil &&
		entry.Type == juno.EntryConfig && c.Pos != next.begin { // rule: epoch-end-entry
		err = fmt.Errorf("certificate at %s, which ends epoch %d: it ended at %s", c.Pos,
			of.config.Epoch, next.begin)
	}
	if err == nil && entry.Time < of.time { // rule: position-time
		err = fmt.Errorf("certificate at %s: the entry is of %s, its epoch began at %s", c.Pos,
			entry.Time, of.time)
	}
	return &Attestation{members: of, certificate: c}, err
}

// checkHeaders applies CheckOrder to the entry headers of a detached certificate.
func checkHeaders(c *juno.QuorumCertificate) error {
	last := c.Head
	for i, h := range c.Headers {
		if err := CheckOrder(last, h, c.Pos.Index+1+juno.Index(i)); err != nil {
			return fmt.Errorf("%s certificate at %s: %w", c.Kind, c.Pos, err)
		}
		last = h
	}
	return nil
}

// CheckOrder checks that the entry next, at index, can follow the entry before. Neither term nor
// time may decrease, and the epoch must advance after a Config entry and nowhere else.
func CheckOrder(before, next juno.EntryHeader, index juno.Index) error {
	epoch := before.Term.Epoch()
	if before.Type == juno.EntryConfig {
		epoch++
	}
	if next.Term.Epoch() != epoch { // rule: epoch-entries
		return fmt.Errorf("entry %d is of epoch %d, want one of epoch %d", index, next.Term.Epoch(),
			epoch)
	}
	if next.Term < before.Term { // rule: term-order
		return fmt.Errorf("entry %d is of term %s, the one before of %s", index, next.Term,
			before.Term)
	}
	if next.Time < before.Time { // rule: time-order
		return fmt.Errorf("entry %d is of %s, the one before of %s", index, next.Time, before.Time)
	}
	return nil
}

// Outcome is the result of Prove for one attestation: a proven position, or an error.
type Outcome struct {
	Position *ProvenPosition
	Err      error
}

// Prove checks the signatures of attestations, in one batch for each run of the same epoch. batch
// must be empty. Reusing it is faster, because it caches keys. Several goroutines, each with its
// own batch, may call Prove at the same time.
func Prove(batch *juno.BatchVerifier, all []*Attestation) []Outcome {
	out := make([]Outcome, len(all))
	for from := 0; from < len(all); {
		to := from + 1
		for to < len(all) && all[to].members == all[from].members {
			to++
		}
		proveEpoch(batch, all[from:to], out[from:to])
		from = to
	}
	return out
}

// proveEpoch proves attestations of one epoch.
func proveEpoch(batch *juno.BatchVerifier, all []*Attestation, out []Outcome) {
	var envelopes []juno.Envelope
	for _, a := range all {
		for i := range a.certificate.Votes {
			envelopes = append(envelopes, a.certificate.Votes[i].Envelope())
		}
	}
	opened := all[0].members.ring.OpenAllWith(batch, envelopes, 0)
	for n, a := range all {
		c := a.certificate
		p := &ProvenPosition{members: a.members, pos: c.Pos}
		for i := range c.Votes {
			if err := opened[i].By(c.Votes[i].Node); err != nil { // rule: vote-signature
				out[n].Err = errors.Join(out[n].Err, fmt.Errorf(
					"%s certificate at %s: vote of %s: %w", c.Kind, c.Pos, c.Votes[i].Node, err))
				continue
			}
			p.nodes = append(p.nodes, c.Votes[i].Node)
		}
		opened = opened[len(c.Votes):]
		if out[n].Err == nil {
			out[n].Position = p
		}
	}
}

// Position proves a position by its commit certificate. log may be nil if that is detached.
func (m *Memberships) Position(
	c *juno.QuorumCertificate, log juno.History,
) (*ProvenPosition, error) {
	a, err := m.Attest(c, log)
	if err != nil {
		return nil, err
	}
	out := Prove(juno.NewBatchVerifier(len(c.Votes)), []*Attestation{a})
	return out[0].Position, out[0].Err
}
