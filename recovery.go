package juno

import (
	"errors"
	"fmt"
	"math"
	"slices"
)

// Recovery continues a ledger that has lost its quorum, with new voters and under a new identity
// (docs/internals/SPECIFICATION.md, D1). The old ledger is the predecessor, its last entry is the
// head, and the new ledger is the successor. The chain continues with one Config entry after the
// head. No quorum commits that entry. Instead, its chain hash is the ClusterID of the successor, so
// the entry counts only for those who trust that ClusterID. Package verify checks what a recovery
// proves.
//
// Canonical bytes: Epochs (count, then AppendEpochChange each), term (8), time (8), the payload of
// the entry (length-prefixed), certificate (0, or 1 and AppendCertificate), Approvals and Halts
// (each as in ConfigChange).
type Recovery struct {
	// Epochs are the ends of the predecessor's epochs since its own genesis, up to the head.
	Epochs []EpochChange
	Term   Term   // the term of the Config entry
	Time   Millis // the time of the Config entry
	// Change is the payload of the entry. It names the predecessor and its head.
	Change ConfigChange
	// Certificate shows that the predecessor has reached the head. It is a detached prepare or
	// commit certificate for the head, or for a Config entry right after it. It is nil if the head
	// is where its epoch begins.
	Certificate *QuorumCertificate
	// Approvals are the signatures by which the administrators at the head approve the recovery.
	// Halts are their signatures over the order that halts the predecessor permanently. In a ledger
	// without administrators, the voters sign; see CheckApprovals.
	Approvals, Halts []Approval
}

const (
	// recoveryVersion is the encoding version of a recovery's ConfigChange, and
	// recoveryFlagsVersion is the version of such a change with flags.
	recoveryVersion, recoveryFlagsVersion = 2, 3
	// recoveriesMax bounds how often a ledger can be recovered.
	recoveriesMax = 64
	// FinalNonce is the nonce of the halt of a ledger that has a successor. No nonce is higher, so
	// nothing can resume that ledger.
	FinalNonce = math.MaxUint64
)

// ErrRecovery means that a recovery was presented to a ledger whose genesis does not include it.
var ErrRecovery = errors.New("a recovery begins another ledger, and does not extend this one")

// Entry returns the first entry after the predecessor's head.
func (r *Recovery) Entry() Entry {
	return Entry{
		Index: r.Change.Head.Index + 1, Term: r.Term, Time: r.Time, Type: EntryConfig,
		Payload: r.Change.Payload(),
	}
}

// Pos returns the position of the entry. Its hash is the identity of the successor.
func (r *Recovery) Pos() Pos {
	e := r.Entry()
	return Pos{Index: e.Index, Hash: e.ChainHash(r.Change.Head.Hash)}
}

// End returns the recovery as the end of the predecessor's last epoch. Its certificate has no
// votes, because no quorum commits the recovery's entry.
func (r *Recovery) End() EpochChange {
	e, prev := r.Entry(), r.Change.Head.Hash
	return EpochChange{Prev: prev, Entry: e, Certificate: &QuorumCertificate{
		Term: r.Term, Pos: r.Pos(), Kind: Commit, Detached: true, PrevHash: prev, Head: e.Header(),
	}}
}

// Halt returns the order that halts the predecessor permanently.
func (r *Recovery) Halt() *ModeChange {
	return &ModeChange{
		Halted: true, Nonce: FinalNonce, Reason: "superseded by ledger " + r.Pos().Hash.String(),
		Approvals: slices.Clone(r.Halts),
	}
}

// signedBody returns what an administrator signs to approve the recovery: the successor's
// ClusterID, which covers the whole Config entry.
func (r *Recovery) signedBody() []byte {
	id := r.Pos().Hash
	return append([]byte{recoveryVersion}, id[:]...)
}

// Approve adds the two signatures of an administrator of the predecessor.
func (r *Recovery) Approve(admin PrivateKey) {
	r.Approvals = addApproval(r.Approvals, admin, r.Change.Predecessor, KindConfig, r.signedBody())
	halt := r.Halt()
	halt.Approve(admin, r.Change.Predecessor)
	r.Halts = halt.Approvals
}

// CheckApprovals requires both signatures of enough administrators of the membership at the head. A
// ledger without administrators can only be rewound (see ConfigChange.Rewound), and all its voters
// must approve that.
func (r *Recovery) CheckApprovals(present *EpochConfig) error {
	predecessor, check := r.Change.Predecessor, checkApprovals
	if present.AdminThreshold == 0 && r.Change.Rewound {
		check = checkVoters
	}
	if err := check(present, predecessor, KindConfig, r.signedBody(), r.Approvals); err != nil {
		return err
	}
	return check(present, predecessor, KindMode, r.Halt().body(), r.Halts)
}

func appendRecovery(b []byte, r *Recovery) []byte {
	b = AppendUvarint(b, uint64(len(r.Epochs)))
	for i := range r.Epochs {
		b = AppendEpochChange(b, &r.Epochs[i])
	}
	b = AppendU64(AppendU64(b, uint64(r.Term)), uint64(r.Time))
	b = AppendBool(AppendBytes(b, r.Change.Payload()), r.Certificate != nil)
	if r.Certificate != nil {
		b = AppendCertificate(b, r.Certificate)
	}
	return appendApprovals(appendApprovals(b, r.Approvals), r.Halts)
}

func (d *Decoder) recovery() (r Recovery) {
	for range d.Count(epochChangesMax) {
		if d.err != nil {
			return r
		}
		r.Epochs = append(r.Epochs, d.EpochChange())
	}
	r.Term, r.Time = Term(d.U64()), Millis(d.U64())
	change, err := ParseConfigChange(d.Bytes(EntryPayloadBytesMax))
	if err != nil {
		d.Fail("recovery: %v", err)
		return r
	}
	if r.Change = *change; d.Bool() {
		r.Certificate = d.Certificate()
	}
	r.Approvals, r.Halts = d.approvals(adminsMax), d.approvals(adminsMax)
	return r
}

// checkRecoveries checks the form of the recoveries: each names the ledger before it, so that the
// identity covers the whole genesis.
func (g *Genesis) checkRecoveries() error {
	if len(g.Recoveries) == 0 {
		return nil
	}
	if len(g.Recoveries) > recoveriesMax {
		return fmt.Errorf("genesis: %d recoveries, at most %d", len(g.Recoveries), recoveriesMax)
	}
	// Each recovery must end the next epoch that has not ended yet. epoch counts the epochs that
	// have: the Epochs of each recovery, and one more for the recovery itself.
	predecessor, epoch := g.Origin(), 0
	for i := range g.Recoveries {
		r := &g.Recoveries[i]
		next := &r.Change.Next
		epoch += len(r.Epochs)
		err := errors.Join(next.Check(), next.checkKeys(), checkClients(r.Change.Clients))
		switch {
		case err != nil:
		case r.Change.Predecessor != predecessor:
			err = fmt.Errorf("it continues ledger %s, want %s", r.Change.Predecessor, predecessor)
		case int64(r.Term.Epoch()) != int64(epoch) || int64(next.Epoch) != int64(epoch)+1:
			err = fmt.Errorf("term %s and epoch %d, want the end of epoch %d", r.Term, next.Epoch,
				epoch)
		case len(r.Change.Clients) > genesisClientsMax:
			err = fmt.Errorf("%d clients, at most %d", len(r.Change.Clients), genesisClientsMax)
		case r.Time < 0 || r.Change.Head.Index >= math.MaxInt64:
			err = fmt.Errorf("time %d after entry %d", r.Time, r.Change.Head.Index)
		}
		if err != nil {
			return fmt.Errorf("genesis: recovery %d: %w", i+1, err)
		}
		predecessor, epoch = r.Pos().Hash, epoch+1
	}
	return nil
}

// Epochs returns the ends of all epochs from epoch 0 on. First come the epochs that the ledger
// inherits from its predecessors, and then the later epochs in known. known also begins with epoch
// 0, and may be nil.
func (g *Genesis) Epochs(known []EpochChange) (all []EpochChange) {
	for i := range g.Recoveries {
		all = append(append(all, g.Recoveries[i].Epochs...), g.Recoveries[i].End())
	}
	return append(all, known[min(len(all), len(known)):]...)
}

// IDOf returns the ClusterID under which everything in an epoch is signed. For an inherited epoch
// that is a predecessor's ClusterID, and otherwise the ledger's own.
func (g *Genesis) IDOf(epoch uint32) ClusterID {
	for i := range g.Recoveries {
		if r := &g.Recoveries[i]; epoch <= r.Term.Epoch() {
			return r.Change.Predecessor
		}
	}
	return g.ID()
}

// FirstConfig returns the first membership under the ledger's own ClusterID: Config, or the
// membership that its last recovery names. The caller must not change it.
func (g *Genesis) FirstConfig() *EpochConfig {
	if n := len(g.Recoveries); n > 0 {
		return &g.Recoveries[n-1].Change.Next
	}
	return &g.Config
}

// Predecessor returns the genesis of the ledger that this one continues; nil if there is none.
// A sandbox has none.
func (g *Genesis) Predecessor() *Genesis {
	n := len(g.Recoveries)
	if n == 0 || g.Recoveries[n-1].Change.Sandbox {
		return nil
	}
	p := *g
	if p.Recoveries = g.Recoveries[: n-1 : n-1]; n == 1 {
		p.Recoveries = nil
	}
	return &p
}
