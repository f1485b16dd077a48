package verify

import (
	"errors"
	"fmt"
	"math"
	"strings"

	"juno"
)

// Recovery is what a genesis proves of one of its recoveries: that the ledger Successor continues
// the ledger Predecessor after the entry Head. It does not prove that the predecessor ended at
// Head, nor that Successor is its only successor.
type Recovery struct {
	Predecessor, Successor juno.ClusterID
	Head                   juno.Pos    // the last entry that is inherited
	Time                   juno.Millis // as the administrators dated it
	// Administrators are the names of the administrators who approved it. They belong to Epoch, the
	// last epoch of the predecessor.
	Administrators []string
	Epoch          uint32
	// Rewound says that the recovery is a point-in-time restore, which chose Head and left any
	// later entries behind. If the predecessor had no administrators, its voters approved it
	// instead.
	Rewound bool
	// SandboxOf, unless zero, is the ledger of which Successor is a copy for tests. Nobody has
	// approved such a copy, and Predecessor is zero.
	SandboxOf juno.ClusterID

	end *juno.QuorumCertificate // the certificate of the recovery's entry, without votes
	// committed is the index up to which the predecessor is known to have committed the inherited
	// entries. Later ones were only prepared, and it may have committed others in their place.
	committed juno.Index
}

func (r *Recovery) isSandbox() bool { return r != nil && r.SandboxOf != juno.ClusterID{} }

// String says in one sentence what is proven.
func (r Recovery) String() string {
	if r.isSandbox() {
		return fmt.Sprintf("ledger %s is a SANDBOX, which anybody can make: a copy for tests of "+
			"ledger %s up to entry %d, and not its successor", r.Successor, r.SandboxOf,
			r.Head.Index)
	}
	approval := fmt.Sprintf("these administrators of epoch %d approved: %s", r.Epoch,
		juno.Clean(strings.Join(r.Administrators, ", ")))
	if r.Rewound {
		if len(r.Administrators) == 0 {
			approval = "every voter approved"
		}
		approval += "; a point-in-time restore left any later entries behind"
	}
	return fmt.Sprintf("ledger %s continues ledger %s after entry %d/%s, by a recovery dated %s "+
		"that %s", r.Successor, r.Predecessor, r.Head.Index, r.Head.Hash, r.Time, approval)
}

// Recoveries are the recoveries of one ledger, oldest first.
type Recoveries []Recovery

// String says what is proven and what is not, one sentence on each line. It is empty if there is no
// recovery.
func (all Recoveries) String() string {
	var b strings.Builder
	for _, r := range all {
		fmt.Fprintf(&b, "proven: %s\n", r)
	}
	if len(all) > 0 && !all[len(all)-1].isSandbox() {
		b.WriteString("not proven: that a recovery lost no entries, or that no other ledger " +
			"continues the same one\n")
	}
	return b.String()
}

// RecoveryRecord is the JSON form of a Recovery.
type RecoveryRecord struct {
	Predecessor    string    `json:"predecessor"`
	Successor      string    `json:"successor"`
	Head           PosRecord `json:"head"`
	Time           string    `json:"time"`
	Epoch          uint32    `json:"epoch"`
	Administrators []string  `json:"administrators"`
	Rewound        bool      `json:"rewound,omitempty"`
	SandboxOf      string    `json:"sandbox_of,omitempty"`
}

// Records returns the JSON form; nil without a recovery.
func (all Recoveries) Records() (records []RecoveryRecord) {
	for _, r := range all {
		record := RecoveryRecord{
			Predecessor: r.Predecessor.String(), Successor: r.Successor.String(),
			Head: posRecord(r.Head), Time: r.Time.String(), Epoch: r.Epoch, Rewound: r.Rewound,
			Administrators: []string{},
		}
		if r.isSandbox() {
			record.Predecessor, record.SandboxOf = "", r.SandboxOf.String()
		}
		for _, name := range r.Administrators {
			record.Administrators = append(record.Administrators, juno.Clean(name))
		}
		records = append(records, record)
	}
	return records
}

// Recoveries returns the recoveries in the genesis. For a sandbox, the list begins with the
// recovery that made the sandbox, because a sandbox does not continue its original's predecessors
// either.
func (m *Memberships) Recoveries() (all Recoveries) {
	for _, of := range m.all {
		if of.recovery.isSandbox() {
			all = nil
		}
		if of.recovery != nil {
			all = append(all, *of.recovery)
		}
	}
	return all
}

var (
	// ErrLost means that a receipt is genuine, but a successor of its ledger has not inherited its
	// entry.
	ErrLost = errors.New("lost in the recovery")
	// ErrUndecided means that a receipt is genuine, but only the successor's log can show whether
	// it has inherited the entry.
	ErrUndecided = errors.New("the genesis does not show whether the entry is inherited")
)

// Inheritance says that a ledger has the entry of a receipt that one of its predecessors issued.
type Inheritance struct {
	Successor juno.ClusterID
	Pinned    bool // whether it is the successor that the caller expected
}

// InheritanceRecord is the JSON form of an Inheritance.
type InheritanceRecord struct {
	Ledger string `json:"ledger"`
	Pinned bool   `json:"pinned"`
}

func (i *Inheritance) record() *InheritanceRecord {
	if i == nil {
		return nil
	}
	return &InheritanceRecord{i.Successor.String(), i.Pinned}
}

func (i *Inheritance) describe(line func(string, ...any), entry juno.Index) {
	if i == nil {
		return
	}
	line("proven: entry %d is in the history of ledger %s", entry, i.Successor)
	if !i.Pinned {
		line("not proven: that this is the successor you mean; compare its id with one you trust")
	}
}

// InheritedBy requires the entry to be in the history of the ledger with that genesis, which is a
// successor of the receipt's ledger, or that ledger itself. The error is ErrLost if the successor
// lacks the entry, ErrUndecided if its genesis cannot tell, and another one if the genesis is
// invalid or belongs to another ledger or history. pinned is the successor that the caller expects,
// or zero; it pins the receipt's ledger too.
func (r *Report) InheritedBy(successor *juno.Genesis, pinned juno.ClusterID) error {
	m, err := r.entry.inheritedBy(successor, pinned)
	if err == nil {
		r.Inherited = &Inheritance{m.Cluster(), m.Pinned()}
		r.Recoveries, r.Pinned = m.Recoveries(), r.Pinned || m.Pinned()
	}
	return err
}

// InheritedBy is Report.InheritedBy for the newest entry that the statement saw.
func (r *QueryReport) InheritedBy(successor *juno.Genesis, pinned juno.ClusterID) error {
	m, err := r.entry.inheritedBy(successor, pinned)
	if err == nil {
		r.Inherited = &Inheritance{m.Cluster(), m.Pinned()}
		r.Recoveries, r.Pinned = m.Recoveries(), r.Pinned || m.Pinned()
	}
	return err
}

// provenEntry is what a receipt proves of its entry's position in a ledger.
type provenEntry struct {
	members *Memberships
	index   juno.Index
	term    juno.Term   // the term of the entry
	chain   []juno.Hash // the chain hashes from the entry on, as far as the receipt proves
	// committedIn is the term of the commit certificate, or anyTerm for a query receipt, which has
	// no certificate.
	committedIn juno.Term
	known       juno.Index // the log index of the position that the caller knows; 0 if none
}

// anyTerm stands for an unknown term of commitment. It is above every real term, so it proves
// nothing in checkInherited.
const anyTerm juno.Term = math.MaxUint64

// inheritedBy checks that the ledger with the genesis g has the entry, and returns that ledger's
// memberships.
func (p *provenEntry) inheritedBy(g *juno.Genesis, pinned juno.ClusterID) (*Memberships, error) {
	m, err := FromGenesis(g, pinned)
	if err != nil {
		return nil, fmt.Errorf("the successor's genesis: %w", err)
	}
	ledger := p.members.Cluster()
	if m.Cluster() == ledger {
		return m, nil
	}
	// Only the recovery that ended the receipt's ledger matters: later recoveries keep everything
	// that it has inherited.
	for _, r := range m.Recoveries() {
		if r.Predecessor != ledger {
			continue
		}
		// The receipt and the genesis must agree on the end of each epoch before r.Epoch, if both
		// prove it.
		for epoch := uint32(1); epoch <= r.Epoch && p.members.Of(epoch) != nil; epoch++ {
			if ours, theirs := p.members.Of(epoch).begin, m.Of(epoch).begin; ours != theirs {
				return nil, fmt.Errorf("%w: two histories: epoch %d ends at %s in the receipt, "+
					"and at %s in the genesis", ErrEvidence, epoch-1, ours, theirs)
			}
		}
		return m, p.checkInherited(&r)
	}
	return nil, fmt.Errorf("%w: the receipt is of ledger %s, which ledger %s does not continue",
		ErrPin, ledger, m.Cluster())
}

// checkInherited returns nil if the recovery r of the receipt's ledger has inherited the entry,
// ErrLost if it has not, and ErrUndecided if the evidence does not tell.
func (p *provenEntry) checkInherited(r *Recovery) error {
	head := r.Head
	lost := fmt.Errorf("%w: the receipt proves entry %d of ledger %s, and ledger %s does not have "+
		"it: that one continues after entry %d/%s", ErrLost, p.index, r.Predecessor, r.Successor,
		head.Index, head.Hash)
	// Indexes and terms never decrease along a chain, so no inherited entry is above the head or
	// has a later term than the recovery.
	if p.index > head.Index || p.term > r.end.Term {
		return lost
	}
	// reaches says that the receipt's chain includes the index of the recovery's head. If the
	// hashes there are equal, the entry precedes the head and is inherited.
	reaches := head.Index-p.index < juno.Index(len(p.chain))
	switch {
	case reaches && p.chain[head.Index-p.index] == head.Hash:
		return nil
	case p.index == head.Index:
		// The entry is at the head's index, and has another hash.
		return lost
	case p.index <= r.committed, !reaches && p.committedIn <= r.end.Term:
		// The entry is inherited in two more cases:
		//   - The predecessor is known to have committed the inherited entry at this index. It
		//     commits only one entry at each index, so that is the receipt's entry.
		//   - The entry was committed in the term of the head's certificate or before. That
		//     certificate extends everything that was committed by then.
		return nil
	}
	return fmt.Errorf("%w: the entries after %d were only prepared when ledger %s was recovered; "+
		"verify the successor's directory or export with --known %d/%s", ErrUndecided, r.committed,
		r.Predecessor, p.index, p.chain[0])
}
