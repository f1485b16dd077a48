package node

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/datadir"
)

// Membership returns the members of the cluster, as far as this node knows. The caller must not
// modify the result.
func (l *Ledger) Membership() *juno.EpochConfig {
	if l.node == nil {
		if m := l.members.Load(); m != nil {
			return m
		}
		return l.dir.Genesis.FirstConfig()
	}
	return l.node.Status().Config
}

// membershipAt returns the membership in force right after an entry.
func (l *Ledger) membershipAt(index juno.Index) *juno.EpochConfig {
	return l.db().MembershipAt(index)
}

// Draft returns a change that applies edit to the current membership. The change takes effect after
// three steps: enough administrators approve it (juno.ConfigChange.Approve), the holder of each new
// key proves that it has the private key (juno.ConfigChange.Possess), and Propose gets it into the
// log.
//
// A new voter should be an observer first, until it has caught up, because the cluster does not
// wait for it.
func (l *Ledger) Draft(edit juno.ConfigEdit) (*juno.ConfigChange, error) {
	return l.Membership().Draft(edit)
}

// Propose submits a change that administrators have signed, and waits for its outcome. kind is
// juno.EntryConfig for a change of the membership, or juno.EntryMode for a change of the mode, such
// as the end of a halt.
func (l *Ledger) Propose(ctx context.Context, kind juno.EntryType, payload []byte) (
	juno.Outcome, error,
) {
	ticket, err := l.submitAdmin(kind, payload)
	if err != nil {
		return juno.Outcome{}, err
	}
	return await(ctx, ticket)
}

// propose is like Propose, but does not wait for the outcome.
func (l *Ledger) propose(kind juno.EntryType, payload []byte) error {
	_, err := l.submitAdmin(kind, payload)
	return err
}

func (l *Ledger) submitAdmin(kind juno.EntryType, payload []byte) (*cluster.Ticket, error) {
	if l.node == nil {
		return nil, l.notWritable()
	}
	if kind != juno.EntryConfig && kind != juno.EntryMode {
		return nil, fmt.Errorf("propose an entry of type %s: administrators cannot", kind)
	}
	p, err := cluster.NewProposal(kind, payload)
	if err != nil {
		return nil, err
	}
	if err := l.guard.CheckFence(); err != nil {
		return nil, err
	}
	return l.node.Submit(p)
}

// Halt stops all writes at once, without a vote, on every node that can be reached. With another
// engine than Juno's own, the halt is ordered like a command instead.
func (l *Ledger) Halt(change *juno.ModeChange) error {
	if l.node == nil {
		return l.notWritable()
	}
	// A fenced directory refuses a halt, because the new writer would never learn of it. The
	// exception is the permanent halt of a recovery, whose nonce is juno.FinalNonce. It is
	// addressed to every directory of the old ledger.
	if err := l.guard.CheckFence(); err != nil && change.Nonce != juno.FinalNonce {
		return err
	}
	return l.node.Halt(change)
}

// Revolution requests another leader, on a signed order of the administrators.
func (l *Ledger) Revolution(r *consensus.Revolution) error {
	if l.node == nil {
		return l.notWritable()
	}
	if err := l.guard.CheckFence(); err != nil {
		return err
	}
	return l.node.Revolution(r)
}

// DrawNodeKey generates the next key of this node, stores it beside the current one, and returns
// its public key, for juno.ReplaceMember. The node signs with it as soon as a membership that names
// it is in force. If there is a next key that is not in force yet, that one is returned again.
func (l *Ledger) DrawNodeKey() (juno.PublicKey, error) {
	if l.node == nil {
		return juno.PublicKey{}, l.notWritable()
	}
	l.changing.Lock()
	defer l.changing.Unlock()
	if err := l.adoptNodeKey(); err != nil {
		return juno.PublicKey{}, err
	}
	return l.dir.DrawNodeKey()
}

// findNodeKey returns the node's next key if its public key is public. It reads the file, because
// another process may have generated the key while this one had the ledger open.
func (l *Ledger) findNodeKey(public juno.PublicKey) (juno.PrivateKey, bool) {
	if next, err := l.dir.NextNodePublic(); err != nil || next != public {
		return juno.PrivateKey{}, false
	}
	key, err := l.dir.NextNodeKey()
	if err != nil {
		l.warn(fmt.Sprintf("%v; the node cannot vote until it is restarted with that passphrase",
			err))
	}
	return key, err == nil && key.Public() == public
}

// adoptNodeKey replaces the node's key file by its next key, if the membership names that key and
// an entry has been committed under that membership. Until then the old key may still be needed.
func (l *Ledger) adoptNodeKey() error {
	l.adopting.Lock()
	defer l.adopting.Unlock()
	next, err := l.dir.NextNodePublic()
	if errors.Is(err, datadir.ErrNoKey) {
		return nil
	}
	s := l.node.Status()
	m, _, ok := s.Config.Member(l.id)
	if err != nil || !ok || m.Public != next || !hasCommittedInEpoch(&s) {
		return err
	}
	return l.dir.AdoptNodeKey()
}

// hasCommittedInEpoch reports whether an entry has been committed in the newest epoch, so that a
// quorum of its voters knows of the epoch. Until then this node may be the only one that does, and
// the others may know it by its previous key.
func hasCommittedInEpoch(s *cluster.Status) bool {
	// s.Base is the position after which the current term began.
	return s.TermKnown && s.Term.Epoch() == s.Config.Epoch && s.Committed.Index > s.Base.Index
}
