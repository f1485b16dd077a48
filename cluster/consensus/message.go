package consensus

import (
	"errors"
	"fmt"
	"strings"

	"juno"
)

// The protocol has these terms, beside the ones of docs/GLOSSARY.md. propose.go defines the terms
// for entries and batches, fetch.go for catching up, and core.go, repair.go and inherit.go for
// failures.
//
//   - Of the n voters of an epoch, f = (n-1)/3, rounded down, may be Byzantine. A quorum is q =
//     (n+f+1)/2 voters, rounded up. A node's peers are the other members.
//   - A term is an epoch and a round. Each term has one leader, and the leadership rotates. The
//     leader of round 0 needs no election. In a later round it is a candidate until it has an
//     election certificate, which is a quorum of new-term messages that each name their sender's
//     HighQC.
//   - A chain is the history that a position (juno.Pos) identifies, and it holds every position on
//     it. The tip is the position of the last entry of a log.
//   - An append is the leader's message with new entries. If it has none, it is a heartbeat or a
//     seal (propose.go). Its header (AppendHeader) is the part that the leader signs. An entry
//     header is something else: an entry with the hash of its payload in place of the payload.
//   - Nodes vote twice on every position. A node accepts a position when it has stored the leader's
//     entries up to there. It prepares the position when it has seen a quorum accept it in the
//     current term. The position is committed when a quorum has prepared it in one term. Some names
//     and messages say final for committed. One Vote carries its sender's accepted, prepared and
//     committed positions.
//   - A certificate is the signed votes of a quorum, which anyone can verify. A prepare certificate
//     shows that a quorum accepted a position. A commit certificate, also called a proof, shows
//     that a quorum prepared it. Certificates are ranked by term, then by index.
//   - A certificate is detached if it carries the entry headers that are needed to check it without
//     a log. Its Head is then the header of the entry at its position.
//   - HighQC is the highest-ranked prepare certificate that a node knows. A commit certificate can
//     stand in for it. If a truncation removes its position, the certificate of the new chain
//     replaces it (F4).
//   - The base of a term is the position after which its leader appends. The term's election
//     certificate proves it. The base of an epoch, and of its round 0, is the last position of the
//     previous epoch, or index 0 in epoch 0.
//   - A promise is state that must be on disk before a message is sent, so that the node cannot
//     contradict the message after a crash.
//   - A node is muted for the rest of a term once it has given up the chain that it accepted in
//     that term. It then accepts and prepares nothing (F10).
//   - Evidence is signed messages which prove that their signer has broken the protocol.
//   - A tick is 10 ms. Te is the election timeout, Limits.ElectionTicks.
//   - Four timers make a node ask for the next term. P1 fires if the leader is silent, P2 if
//     accepted entries are not committed, P3 if a client's request waits too long, and P4 if no
//     leader is elected. A grace period pauses P1 to P3 while the leader sends a slow batch, which
//     it announces in a notice (N13).
//
// Other protocols have these names for the same things:
//
//	Juno                 PBFT                    HotStuff              Raft
//	term                 view                    view                  term
//	leader of a term     primary                 leader                leader
//	Append               PRE-PREPARE             proposal              AppendEntries
//	vote: accepted       PREPARE                 vote (prepare)        AppendEntries response
//	vote: prepared       COMMIT                  vote (commit)         -
//	prepare certificate  prepared certificate    prepareQC             -
//	commit certificate   committed certificate   commitQC              leader's commit index
//	HighQC               prepared certificate    prepareQC, highQC     last index and term
//	TermChange           timeout                 timeout (pacemaker)   election timeout
//	NewTerm              VIEW-CHANGE             NEW-VIEW              RequestVote response
//	ElectionCertificate  NEW-VIEW                new-view quorum       majority of votes
//	base of a term       NEW-VIEW's last entry   highQC of the leader  leader's last entry
//	checkpoint           stable checkpoint       -                     snapshot
//	sync request         state transfer          catch-up              AppendEntries retry
//	epoch                configuration           -                     configuration
//
// PBFT and HotStuff decide each position separately. A vote in Juno, like an acknowledgement in
// Raft, covers the whole chain up to its position. A TermChange is a separate message, as in
// DiemBFT: f+1 of them make a node ask for the term too, and a quorum of them ends the current
// term.
//
// The code of the messages follows these conventions:
//
//   - The message types share a few methods. body returns the bytes that the sender signs, and
//     appendTo appends the whole encoding. signBy signs the message, if its type has a signature of
//     its own. statements lists the signatures in it. A statement is one signature, with the signer
//     that it must come from.
//   - In the descriptions of encodings, a number in parentheses is the size of a field in bytes.

// MessageKind tells messages apart on the wire. The numbers are part of the format.
type MessageKind uint8

// The kinds of messages (docs/internals/SPECIFICATION.md §3.3). The comments give short names, of
// which the first four come from the prototype of the protocol. For example, RV is Raft's
// RequestVote, and AER is its AppendEntries response.
const (
	KindTermChange  MessageKind = 1  // RV
	KindNewTerm     MessageKind = 2  // RVR
	KindAppend      MessageKind = 3  // AE
	KindVote        MessageKind = 4  // AER
	KindSyncRequest MessageKind = 5  // SYNCREQ
	KindSyncReply   MessageKind = 6  // SYNCRESP
	KindCheckpoint  MessageKind = 7  // CKPT
	KindEvidence    MessageKind = 8  // EVIDENCE
	KindLeave       MessageKind = 9  // LEAVE
	KindHalt        MessageKind = 10 // HALT
	KindRevolution  MessageKind = 11 // REVOLUTION
)

var kindNames = [...]string{
	KindTermChange: "term-change", KindNewTerm: "new-term", KindAppend: "append",
	KindVote: "vote", KindSyncRequest: "sync-request", KindSyncReply: "sync-reply",
	KindCheckpoint: "checkpoint", KindEvidence: "evidence", KindLeave: "leave", KindHalt: "halt",
	KindRevolution: "revolution", kindNotice: "notice", kindHaltReport: "halt-report",
}

// String returns the name that traces show.
func (k MessageKind) String() string {
	if int(k) < len(kindNames) && kindNames[k] != "" {
		return kindNames[k]
	}
	return fmt.Sprintf("message(%d)", uint8(k))
}

// Message is a message between nodes about consensus. It is a pointer to a TermChange, NewTerm,
// Append, Vote, SyncRequest, SyncReply, Checkpoint, Evidence, Leave, Halt or Revolution. Two
// further types are private to the core: the notice of a slow batch, and the report of a halt.
type Message interface {
	// Kind returns the kind of the message.
	Kind() MessageKind
	// Sender is the node that the message speaks for; 0 if the sender does not matter.
	Sender() juno.NodeID
	// statements appends every signed statement in the message, its own first.
	statements(all []Statement) []Statement
	// signBy fills in the signature of the message itself, if it has one.
	signBy(s Signer)
	// appendTo appends the canonical bytes after the kind.
	appendTo(b []byte) []byte
}

// Statement is one signature in a message, with the signer that it must come from.
type Statement struct {
	// Epoch and Node name the member whose key must have made the signature. Node 0 stands for any
	// administrator.
	Epoch uint32
	Node  juno.NodeID
	// Anywhere allows a key of any known epoch, except for epochs inherited from a predecessor. A
	// node that is far behind, or is joining, signs its requests with the newest key that it has.
	Anywhere bool
	// Members, if not nil, is the membership of Epoch as the message itself proves it. Its keys
	// count for this message only. If Members is nil, the verifier must know the epoch.
	Members  *juno.EpochConfig
	Envelope juno.Envelope
}

// Verifier verifies signatures with the keys of the epochs. The host supplies it.
type Verifier interface {
	// Verify returns nil if every statement was signed by the node that it names. The error wraps
	// ErrUnknownEpoch if the membership of a statement is not known.
	Verify(all []Statement) error
}

// Signer signs for this node.
type Signer interface {
	// Sign returns the signature over the body, and the id of the key that made it.
	Sign(kind juno.Kind, body []byte) (juno.KeyID, juno.Signature)
}

// ErrUnknownEpoch reports a statement of an epoch whose members are not known: this node may be
// behind. The host calls Core.Behind.
var ErrUnknownEpoch = errors.New("unknown epoch")

// Checked is a message whose signatures are all verified. Only Check and Sign create one. It has no
// encoding, so it cannot arrive from the network.
type Checked struct{ message Message }

// Message returns the message itself. It must not be changed.
func (c Checked) Message() Message { return c.message }

// Check verifies every signature in a received message, including the signatures in its
// attachments, but not the ones in the payloads of entries. It does not use the Core, so it may run
// on any goroutine and for several messages at a time. Core.Step checks the contents.
func Check(m Message, v Verifier) (Checked, error) {
	if err := v.Verify(m.statements(nil)); err != nil {
		return Checked{}, fmt.Errorf("%s of %s: %w", m.Kind(), m.Sender(), err)
	}
	return Checked{m}, nil
}

// Sign signs a message of this node that the core wants sent.
func Sign(m Message, s Signer) Checked {
	m.signBy(s)
	return Checked{m}
}

// signed is the sender's signature, which most message types embed.
type signed struct {
	Key       juno.KeyID
	Signature juno.Signature
}

func (s *signed) sign(by Signer, kind juno.Kind, body []byte) {
	s.Key, s.Signature = by.Sign(kind, body)
}

func (s *signed) envelope(kind juno.Kind, body []byte) juno.Envelope {
	return juno.Envelope{Kind: kind, Key: s.Key, Body: body, Signature: s.Signature}
}

func (s *signed) appendTo(b []byte) []byte {
	return append(append(b, s.Key[:]...), s.Signature[:]...)
}

func (s *signed) decode(d *juno.Decoder) {
	copy(s.Key[:], d.Fixed(juno.KeyIDBytes))
	copy(s.Signature[:], d.Fixed(juno.SignatureBytes))
}

// certificateStatements appends the votes of a certificate.
func certificateStatements(all []Statement, c *juno.QuorumCertificate) []Statement {
	if c == nil {
		return all
	}
	for i := range c.Votes {
		all = append(all, voteStatement(&c.Votes[i]))
	}
	return all
}

func voteStatement(v *juno.SignedVote) Statement {
	return Statement{Epoch: v.Term.Epoch(), Node: v.Node, Envelope: v.Envelope()}
}

// messageVersion begins every message; it is the version of the whole protocol.
const messageVersion = 1

// MessageBytesMax bounds a message on the wire: a SyncReply with as many entries as may be
// requested, one batch more, and its certificates.
const MessageBytesMax = syncBytesMax + 8<<20

// Encode returns the canonical bytes of a message: version (1), kind (1), and the bytes that its
// type documents.
func Encode(m Message) []byte { return AppendMessage(nil, m) }

// AppendMessage appends the canonical bytes of a message to b; see Encode.
func AppendMessage(b []byte, m Message) []byte {
	return m.appendTo(append(b, messageVersion, byte(m.Kind())))
}

var decoders = [...]func(*juno.Decoder) Message{
	KindTermChange: decodeTermChange, KindNewTerm: decodeNewTerm,
	KindAppend: decodeAppend, KindVote: decodeVote,
	KindSyncRequest: decodeSyncRequest, KindSyncReply: decodeSyncReply,
	KindCheckpoint: decodeCheckpoint, KindEvidence: decodeEvidence, KindLeave: decodeLeave,
	KindHalt: decodeHalt, KindRevolution: decodeRevolution, kindNotice: decodeNotice,
	kindHaltReport: decodeHaltReport,
}

// Decode reads exactly what Encode wrote and rejects everything else. The message aliases b. Its
// signatures are not verified: see Check.
func Decode(b []byte) (Message, error) {
	if len(b) > MessageBytesMax {
		return nil, fmt.Errorf("message: %w: %d bytes, at most %d", juno.ErrMalformed, len(b),
			MessageBytesMax)
	}
	d := juno.NewDecoder(b)
	d.Version(messageVersion, "message")
	kind := MessageKind(d.U8())
	if int(kind) >= len(decoders) || decoders[kind] == nil {
		d.Fail("message of kind %d", kind)
		return nil, fmt.Errorf("message: %w", d.Err())
	}
	m := decoders[kind](d)
	if err := d.Done(); err != nil {
		return nil, fmt.Errorf("%s: %w", kind, err)
	}
	return m, nil
}

// Describe returns one line about a message, for traces.
func Describe(m Message) string {
	switch m := m.(type) {
	case *Vote:
		return fmt.Sprintf("vote of %d in %s: accepted %s, prepared %s, committed %s",
			m.Node, m.Term, describePos(m.Accepted), describePos(m.Prepared),
			describePos(&m.Committed))
	case *TermChange:
		return fmt.Sprintf("term-change of %d for %s: %s", m.Node, m.Term, m.Cause)
	case *NewTerm:
		return fmt.Sprintf("new-term of %d to %d in %s: %s of %s",
			m.Node, m.Candidate, m.Term, describePos(&m.Pos), m.Rank.Term)
	case *Append:
		return describeAppend(m)
	case *SyncRequest:
		return fmt.Sprintf("sync request of %d in %s: from %d, committed %s, wants %s",
			m.Node, m.Term, m.From, describePos(&m.Commit), describePos(m.Want))
	case *SyncReply:
		return describeReply(m)
	case *Checkpoint:
		return fmt.Sprintf("checkpoint of %d at %d: %s", m.Node, m.Index, m.StateRoot.Short())
	case *Evidence:
		node, term := m.Accused()
		return fmt.Sprintf("evidence against %d in %s: %s", node, term, m.What)
	case *Leave:
		return fmt.Sprintf("leave of %d: %s", m.Node, m.Reason)
	case *Halt:
		return fmt.Sprintf("halt %d", m.Change.Nonce)
	case *haltReport:
		return fmt.Sprintf("halt report of %d: halt %d", m.node, m.nonce)
	case *Revolution:
		return fmt.Sprintf("revolution against %d in %s", m.Leader, m.Term)
	case *notice:
		return fmt.Sprintf("notice of %d in %s: a large batch after %d", m.leader, m.term, m.after)
	}
	return m.Kind().String()
}

// describePos prints an index and four digits of the hash, "-" for none.
func describePos(p *juno.Pos) string {
	switch {
	case p == nil:
		return "-"
	case p.Index == 0:
		return "0"
	}
	return fmt.Sprintf("%d/%x", p.Index, p.Hash[:2])
}

func describeAppend(m *Append) string {
	var b strings.Builder
	fmt.Fprintf(&b, "append of %d in %s: ", m.Leader, m.Term)
	if m.Count == 0 {
		fmt.Fprintf(&b, "nothing after %s", describePos(&m.Prev))
	} else {
		fmt.Fprintf(&b, "%s to %s", describePos(&m.Prev), describePos(&m.Last))
	}
	if m.Election != nil {
		fmt.Fprintf(&b, ", elected by %s", describeVoters(m.Election))
	}
	return b.String()
}

func describeVoters(e *ElectionCertificate) string {
	names := make([]string, len(e.NewTerms))
	for i, r := range e.NewTerms {
		names[i] = fmt.Sprint(uint32(r.Node))
	}
	return strings.Join(names, " ")
}

func describeReply(m *SyncReply) string {
	var b strings.Builder
	fmt.Fprintf(&b, "sync reply of %d: ", m.Node)
	if n := len(m.Entries); n > 0 {
		fmt.Fprintf(&b, "entries %d to %d", m.Entries[0].Index, m.Entries[n-1].Index)
	} else {
		b.WriteString("no entries")
	}
	if m.Proof != nil {
		fmt.Fprintf(&b, ", proof of %s", describePos(&m.Proof.Pos))
	}
	if m.Election != nil {
		fmt.Fprintf(&b, ", election of %s", m.Election.Term)
	}
	if len(m.Headers) > 0 {
		fmt.Fprintf(&b, ", %d headers", len(m.Headers))
	}
	if l := m.Links; l != nil {
		fmt.Fprintf(&b, ", %d links after %s", len(l.Headers), describePos(&l.Prev))
	}
	if m.Snapshot != nil {
		fmt.Fprintf(&b, ", snapshot at %d", m.Snapshot.Checkpoint.Index)
	}
	return b.String()
}
