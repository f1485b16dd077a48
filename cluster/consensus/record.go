package consensus

import (
	"fmt"

	"juno"
)

// Stored is the contents of a log when a node starts. An empty log has no records.
type Stored struct {
	// Genesis is the membership of epoch 0.
	Genesis *juno.EpochConfig
	// Ledger is the whole genesis, which the host has verified. It may be nil unless it has
	// recoveries.
	Ledger *juno.Genesis
	// Start is the position before the first entry of the log, and Last is the position of its last
	// entry. Both may be zero if the log is empty and begins at the ledger's origin.
	Start, Last juno.Pos
	// Records holds the newest record of each of the kinds HardState, Accepted, HighQC, Headers,
	// Proof and Checkpoint, and all Epoch and Evidence records in the order in which they were
	// written. The order between different kinds does not matter.
	Records []juno.Record
	// Unread, if not 0, is the index of a damaged entry. The Validator was given only the entries
	// before it (X4).
	Unread juno.Index
	// TailLost says that entries and records that were synced may be missing at the end (X5).
	TailLost bool
}

// recordVersion is the format version of the HardState, Accepted, HighQC and Headers records.
const recordVersion = 1

// HardState is the durable state of a node besides its log and its certificates.
//
// Canonical bytes: version (1), flags (1: bit 0 Led is there, bit 1 Muted is there, bit 2 halted,
// bit 3 Forgotten is there, bit 4 FinalHalt is there), term (8), led (8, if there), muted (8, if
// there), mode nonce (uvarint), committed (40), forgotten (8, if there), final halt
// (length-prefixed, if there).
type HardState struct {
	// Term is the newest term that the node entered. It signs nothing for older ones (E3).
	Term juno.Term
	// Led is the newest term that the node led, if EverLed. It never leads a term twice (F8).
	Led     juno.Term
	EverLed bool
	// Muted is the newest term in which the node may not accept any more, if EverMuted (F10).
	Muted     juno.Term
	EverMuted bool
	// Forgotten, if EverForgotten is set, is a key with which the node may have signed votes of
	// which its log has no record. The node never votes with that key again (H3).
	Forgotten     juno.KeyID
	EverForgotten bool
	Halted        bool   // H1: no commands are proposed or accepted
	ModeNonce     uint64 // the number of the newest mode change that was applied
	// Committed is a position that is known to be committed. It is only a hint that saves fetching
	// after a restart, so it is written lazily and may be old.
	Committed juno.Pos
	// FinalHalt is the payload of the permanent halt, if the node has received one (D1).
	FinalHalt string
}

// These are the bits of the flags in the encoding of a HardState.
const (
	hardStateLed       = 1
	hardStateMuted     = 2
	hardStateHalted    = 4
	hardStateForgotten = 8
	hardStateFinal     = 16
)

// Record returns the record of the log that ParseHardState reads.
func (h *HardState) Record() juno.Record {
	flags := byte(0)
	if h.EverLed {
		flags |= hardStateLed
	}
	if h.EverMuted {
		flags |= hardStateMuted
	}
	if h.Halted {
		flags |= hardStateHalted
	}
	if h.EverForgotten {
		flags |= hardStateForgotten
	}
	if h.FinalHalt != "" {
		flags |= hardStateFinal
	}
	b := append(make([]byte, 0, 88), recordVersion, flags)
	b = juno.AppendU64(b, uint64(h.Term))
	if h.EverLed {
		b = juno.AppendU64(b, uint64(h.Led))
	}
	if h.EverMuted {
		b = juno.AppendU64(b, uint64(h.Muted))
	}
	b = juno.AppendPos(juno.AppendUvarint(b, h.ModeNonce), h.Committed)
	if h.EverForgotten {
		b = append(b, h.Forgotten[:]...)
	}
	if h.FinalHalt != "" {
		b = juno.AppendBytes(b, []byte(h.FinalHalt))
	}
	return juno.Record{Kind: juno.RecordHardState, Index: h.Committed.Index, Bytes: b}
}

// ParseHardState reads the bytes of a juno.RecordHardState.
func ParseHardState(b []byte) (h HardState, err error) {
	d := juno.NewDecoder(b)
	d.Version(recordVersion, "hard state")
	flags := d.U8()
	if flags > hardStateLed|hardStateMuted|hardStateHalted|hardStateForgotten|hardStateFinal {
		d.Fail("hard state with flags %d", flags)
	}
	h.EverLed, h.EverMuted = flags&hardStateLed != 0, flags&hardStateMuted != 0
	h.Halted, h.EverForgotten = flags&hardStateHalted != 0, flags&hardStateForgotten != 0
	h.Term = juno.Term(d.U64())
	if h.EverLed {
		h.Led = juno.Term(d.U64())
	}
	if h.EverMuted {
		h.Muted = juno.Term(d.U64())
	}
	h.ModeNonce, h.Committed = d.Uvarint(), d.Pos()
	if h.EverForgotten {
		copy(h.Forgotten[:], d.Fixed(juno.KeyIDBytes))
	}
	if flags&hardStateFinal != 0 {
		if h.FinalHalt = string(d.Bytes(haltBytesMax)); h.FinalHalt == "" {
			d.Fail("hard state with an empty halt")
		}
	}
	if err := d.Done(); err != nil {
		return HardState{}, fmt.Errorf("hard state: %w", err)
	}
	return h, nil
}

// Accepted is the end of the chain that a node accepted from the leader of Term.
//
// Canonical bytes: version (1), term (8), position (40).
type Accepted struct {
	Term juno.Term
	Pos  juno.Pos
}

func (a *Accepted) record() juno.Record {
	b := juno.AppendU64(append(make([]byte, 0, 49), recordVersion), uint64(a.Term))
	return juno.Record{Kind: juno.RecordAccepted, Index: a.Pos.Index, Bytes: juno.AppendPos(b,
		a.Pos)}
}

// ParseAccepted reads the bytes of a juno.RecordAccepted.
func ParseAccepted(b []byte) (a Accepted, err error) {
	d := juno.NewDecoder(b)
	d.Version(recordVersion, "accepted position")
	a.Term, a.Pos = juno.Term(d.U64()), d.Pos()
	if err := d.Done(); err != nil {
		return Accepted{}, fmt.Errorf("accepted position: %w", err)
	}
	return a, nil
}

// HighQC is the highest prepare certificate that a node knows.
//
// Canonical bytes: version (1), flag (1: the certificate is there), term (8), position (40),
// certificate (AppendCertificate, if there).
type HighQC struct {
	Rank juno.Rank
	Pos  juno.Pos
	// Certificate proves Rank and Pos. It is nil at the base of an epoch, which the certificate
	// that ended the previous epoch proves. It may also be nil if the node is a quorum by itself,
	// because the accepted position on its own disk then proves as much as a prepare certificate
	// would.
	Certificate *juno.QuorumCertificate
}

func (h *HighQC) record() juno.Record {
	b := juno.AppendBool(append(make([]byte, 0, 64), recordVersion), h.Certificate != nil)
	b = juno.AppendPos(juno.AppendU64(b, uint64(h.Rank.Term)), h.Pos)
	if h.Certificate != nil {
		b = juno.AppendCertificate(b, h.Certificate)
	}
	return juno.Record{Kind: juno.RecordHighQC, Index: h.Pos.Index, Bytes: b}
}

// ParseHighQC reads the bytes of a juno.RecordHighQC.
func ParseHighQC(b []byte) (h HighQC, err error) {
	d := juno.NewDecoder(b)
	d.Version(recordVersion, "highest certificate")
	proven := d.Bool()
	h.Rank.Term, h.Pos = juno.Term(d.U64()), d.Pos()
	h.Rank.Index = h.Pos.Index
	if proven {
		h.Certificate = d.Certificate()
		if c := h.Certificate; d.Err() == nil && (c.Pos != h.Pos || c.Term != h.Rank.Term) {
			d.Fail("highest certificate of %s at %s holds one of %s at %s",
				h.Rank.Term, h.Pos, c.Term, c.Pos)
		}
	}
	if err := d.Done(); err != nil {
		return HighQC{}, fmt.Errorf("highest certificate: %w", err)
	}
	return h, nil
}

// promise is one requirement of the table in docs/internals/SPECIFICATION.md §3.4. It names state
// that must be on disk before a message of some kind is sent, because a node that lost that state
// in a crash could contradict the message.
type promise struct {
	message MessageKind
	needs   string                           // describes the state, for the error message
	kept    func(d *Durable, m Message) bool // reports whether the state is on disk
}

// promises is the table in docs/internals/SPECIFICATION.md §3.4. Kinds of messages without a row of
// their own, such as term changes and checkpoints, are subject only to the last row.
var promises = []promise{
	{KindNewTerm, "HardState.Term = the new-term message's", func(d *Durable, m Message) bool {
		return d.hard.Term >= m.(*NewTerm).Term
	}},
	{KindNewTerm, "HighQC = the new-term message's", func(d *Durable, m Message) bool {
		r := m.(*NewTerm)
		// The base of the epoch needs no HighQC record, because the epoch record proves it.
		return (d.highQC.Rank == r.Rank && d.highQC.Pos == r.Pos) || r.Rank == d.baseRank
	}},
	{KindVote, "HardState.Term = the vote's", func(d *Durable, m Message) bool {
		return d.hard.Term >= m.(*Vote).Term
	}},
	{KindVote, "entries up to Accepted, and Accepted", func(d *Durable, m Message) bool {
		v := m.(*Vote)
		return v.Accepted == nil || (d.accepted.Term == v.Term &&
			d.accepted.Pos.Index >= v.Accepted.Index && d.last >= v.Accepted.Index)
	}},
	{KindVote, "HighQC at or above Prepared", func(d *Durable, m Message) bool {
		v := m.(*Vote)
		return v.Prepared == nil ||
			!d.highQC.Rank.Less(juno.Rank{Term: v.Term, Index: v.Prepared.Index})
	}},
	{KindAppend, "HardState.Led = the term", func(d *Durable, m Message) bool {
		ae := m.(*Append)
		return ae.Leader != d.id || (d.hard.EverLed && d.hard.Led >= ae.Term)
	}},
	{KindHalt, "HardState.ModeNonce", func(d *Durable, m Message) bool {
		return d.hard.ModeNonce >= m.(*Halt).Change.Nonce
	}},
	{anyKind, "EpochRecord of the epoch before", func(d *Durable, m Message) bool {
		return messageEpoch(m) <= d.epoch
	}},
}

// anyKind marks a row of promises that applies to every kind of message.
const anyKind MessageKind = 0

// Durable tracks the state that a node has on disk, and checks that no message is sent before the
// state that it promises. Package cluster and the simulator use it to check every message that the
// core of a correct node sends.
type Durable struct {
	id       juno.NodeID
	hard     HardState
	accepted Accepted
	highQC   HighQC
	last     juno.Index // the last entry on disk
	epoch    uint32     // the newest epoch that the records on disk have begun
	baseRank juno.Rank  // the rank of that epoch's base
}

// NewDurable returns what is on disk when a node starts.
func NewDurable(id juno.NodeID, st *Stored) (*Durable, error) {
	d := &Durable{id: id, last: st.Last.Index, epoch: st.Genesis.Epoch}
	for i := range st.Records {
		if err := d.note(&st.Records[i]); err != nil {
			return nil, err
		}
	}
	// An imported or seeded log may have no hard state. Its epoch records then determine the term.
	if d.hard == (HardState{}) {
		d.hard.Term = juno.TermOf(d.epoch, 0)
	}
	return d, nil
}

// Synced notes that a Ready is on disk.
func (d *Durable) Synced(r *Ready) error {
	if r.Reset != nil {
		d.last = r.Reset.Index
	}
	if r.Truncate != nil {
		d.last = min(d.last, *r.Truncate)
	}
	if n := len(r.Append); n > 0 {
		d.last = r.Append[n-1].Index
	}
	for i := range r.Records {
		if err := d.note(&r.Records[i]); err != nil {
			return err
		}
	}
	return nil
}

// note updates the tracked state with a record that is on disk.
func (d *Durable) note(r *juno.Record) (err error) {
	switch r.Kind {
	case juno.RecordHardState:
		d.hard, err = ParseHardState(r.Bytes)
	case juno.RecordAccepted:
		d.accepted, err = ParseAccepted(r.Bytes)
	case juno.RecordHighQC:
		d.highQC, err = ParseHighQC(r.Bytes)
	case juno.RecordEpoch:
		var e *juno.EpochRecord
		if e, err = juno.ParseEpochRecord(r.Bytes); err == nil {
			d.epoch = max(d.epoch, e.Next.Epoch)
			d.baseRank = juno.Rank{Term: e.Certificate.Head.Term, Index: e.Certificate.Pos.Index}
		}
	}
	return err
}

// Check returns an error for a message of this node that must not leave yet.
func (d *Durable) Check(m Message) error {
	for i := range promises {
		p := &promises[i]
		if (p.message == anyKind || p.message == m.Kind()) && !p.kept(d, m) {
			return fmt.Errorf("%s leaves before %s is on disk", Describe(m), p.needs)
		}
	}
	return nil
}

// messageEpoch returns the epoch that a message belongs to, or 0 for a sync reply, evidence, a
// leave, a halt or a revolution.
func messageEpoch(m Message) uint32 {
	switch m := m.(type) {
	case *Vote:
		return m.Term.Epoch()
	case *NewTerm:
		return m.Term.Epoch()
	case *TermChange:
		return m.Term.Epoch()
	case *Append:
		return m.Term.Epoch()
	case *haltReport:
		return m.epoch
	case *notice:
		return m.term.Epoch()
	case *SyncRequest:
		return m.Term.Epoch()
	case *Checkpoint:
		return m.Epoch
	}
	return 0
}
