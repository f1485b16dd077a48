package verify

import (
	"juno"
)

// Opens verifies the signature of a message, which the given node of the epoch must have made with
// its own key. batch must be empty. Reusing it is faster, because it caches keys.
func (m *ProvenMembership) Opens(
	batch *juno.BatchVerifier, node juno.NodeID, e juno.Envelope,
) error {
	return m.ring.OpenAllWith(batch, []juno.Envelope{e}, 0)[0].By(node)
}

// Correct reports whether that many distinct voters must include a correct one, so that a statement
// that they all make is true. It takes f+1.
func (m *ProvenMembership) Correct(voters int) bool { return voters > m.config.Faulty() }

// CorrectMin is the least number of voters that Correct accepts.
func (m *ProvenMembership) CorrectMin() int { return m.config.Faulty() + 1 }

// Quorum reports whether that many distinct voters are a quorum. Any two quorums share a correct
// voter.
func (m *ProvenMembership) Quorum(voters int) bool { return voters >= m.config.Quorum() }

// QuorumMin is the least number of voters that Quorum accepts.
func (m *ProvenMembership) QuorumMin() int { return m.config.Quorum() }

// Certified checks a detached certificate of either kind against the membership of the epoch in
// which its position lies. The position of a prepare certificate need not be committed: the
// certificate proves only that no conflicting position can be committed in its term.
func (m *Memberships) Certified(c *juno.QuorumCertificate) error {
	of, err := m.inForce(c.Term.Epoch(), c.Pos)
	if err == nil {
		err = checkHeaders(c)
	}
	if err != nil {
		return err
	}
	return c.Verify(of.config, of.ring, nil)
}
