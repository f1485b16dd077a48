package juno

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
)

// ErrNotApproved means that a change lacks the approvals that the membership requires, or has
// invalid ones.
var ErrNotApproved = errors.New("not approved")

// Approval is the signature of one key over a change. It is the consent of an administrator, or of
// a voter in a ledger without administrators. It can also be a proof of possession, which shows
// that someone holds the secret of a new key.
type Approval struct {
	Key       KeyID
	Signature Signature
}

// approvalsMax bounds the approvals of one change: one per admin, or one per key of a membership.
const approvalsMax = VotersMax + observersMax + adminsMax

// appendApprovals appends a count, then per approval the key id (8) and the signature (64).
func appendApprovals(b []byte, all []Approval) []byte {
	b = AppendUvarint(b, uint64(len(all)))
	for _, a := range all {
		b = append(append(b, a.Key[:]...), a.Signature[:]...)
	}
	return b
}

// approvals reads what appendApprovals wrote; the keys must ascend.
func (d *Decoder) approvals(most int) []Approval {
	var all []Approval
	for i := range d.Count(most) {
		if d.err != nil {
			return nil
		}
		a := Approval{}
		copy(a.Key[:], d.Fixed(KeyIDBytes))
		copy(a.Signature[:], d.Fixed(SignatureBytes))
		if i > 0 && bytes.Compare(all[i-1].Key[:], a.Key[:]) >= 0 {
			d.fail("approvals are not in the order of their keys")
		}
		all = append(all, a)
	}
	return all
}

// addApproval signs body with key and inserts the approval into all, which stays sorted by key id.
// It replaces an earlier approval by the same key.
func addApproval(all []Approval, key PrivateKey, cluster ClusterID, kind Kind, body []byte,
) []Approval {
	e := Seal(key, cluster, kind, body)
	at := 0
	for at < len(all) && bytes.Compare(all[at].Key[:], e.Key[:]) < 0 {
		at++
	}
	if at < len(all) && all[at].Key == e.Key {
		all[at].Signature = e.Signature
		return all
	}
	all = append(all, Approval{})
	copy(all[at+1:], all[at:])
	all[at] = Approval{Key: e.Key, Signature: e.Signature}
	return all
}

// checkApprovals requires approvals of body by at least cfg.AdminThreshold different keys. Every
// approval must be a valid signature by an administrator of cfg.
func checkApprovals(cfg *EpochConfig, cluster ClusterID, kind Kind, body []byte, all []Approval,
) error {
	if cfg.AdminThreshold == 0 {
		return fmt.Errorf("%w: epoch %d has no administrators who could", ErrNotApproved, cfg.Epoch)
	}
	// Decoder.approvals refuses a repeated key, but a struct that a program built can have one.
	keys := make(map[KeyID]bool, len(all))
	for _, a := range all {
		keys[a.Key] = true
	}
	if len(keys) < cfg.AdminThreshold {
		return fmt.Errorf("%w: %d approvals, epoch %d wants %d",
			ErrNotApproved, len(keys), cfg.Epoch, cfg.AdminThreshold)
	}
	ring, err := cfg.Keyring(cluster)
	if err != nil {
		return err
	}
	envelopes := make([]Envelope, len(all))
	for i, a := range all {
		envelopes[i] = Envelope{Kind: kind, Key: a.Key, Body: body, Signature: a.Signature}
	}
	for i, o := range ring.OpenAll(envelopes, 0) {
		if o.Err != nil {
			return fmt.Errorf("%w: %w", ErrNotApproved, o.Err)
		}
		if r := o.Verified.Signer(); r.Role != RoleAdmin {
			return fmt.Errorf("%w: key %s of %s is no administrator's",
				ErrNotApproved, all[i].Key, r.Subject)
		}
	}
	return nil
}

const configTag = "juno1/config"

// Hash identifies a membership. It is the SHA-256 of "juno1/config" and the canonical bytes.
func (c *EpochConfig) Hash() Hash { return sha256.Sum256(AppendConfig([]byte(configTag), c)) }

// publicKeys returns the keys of all members and admins, under their ids.
func (c *EpochConfig) publicKeys() map[KeyID]PublicKey {
	keys := make(map[KeyID]PublicKey, len(c.Voters)+len(c.Observers)+len(c.Admins))
	for _, m := range c.Voters {
		keys[m.Public.ID()] = m.Public
	}
	for _, m := range c.Observers {
		keys[m.Public.ID()] = m.Public
	}
	for _, a := range c.Admins {
		keys[a.Public.ID()] = a.Public
	}
	return keys
}

// ConfigChange ends an epoch and says who the members of the next one are
// (docs/internals/SPECIFICATION.md, M1).
//
// Canonical bytes, the payload of an entry of type EntryConfig: version (1), hash of the present
// membership (32), the next membership (AppendConfig), Possessed (count, then key id (8) and
// signature (64) each), Approvals (likewise). Both lists ascend by key id; the signed bytes are
// everything before the first list.
//
// The change of a Recovery has version 2, and the predecessor (32) and its head (40) in place of
// the two lists. Version 3 is version 2 with flags (1, not 0) at the end: 1 for Halted, 2 for
// HoldDeadlines, 4 for Rewound and 8 for Sandbox. With Sandbox, Clients follow, encoded as in a
// Genesis.
type ConfigChange struct {
	Previous  Hash // EpochConfig.Hash of the membership that it ends
	Next      EpochConfig
	Possessed []Approval // a proof of possession for each key that is new in Next
	Approvals []Approval // the approvals of the present administrators
	// Predecessor and Head are zero, except in a Recovery. There Predecessor identifies the ledger
	// that is continued, and Head is the position at which that ledger ends.
	Predecessor ClusterID
	Head        Pos
	// Halted and HoldDeadlines make the successor of a Recovery begin in that mode. They have no
	// effect before RulesHold.
	Halted, HoldDeadlines bool
	// Rewound says that a point-in-time restore chose Head, and left any later entries behind.
	Rewound bool
	// Sandbox says that the new ledger is a copy for tests. Nobody has approved it, and it does not
	// succeed Predecessor. All client keys end, and the keys in Clients replace them.
	Sandbox bool
	Clients []ClientKey
}

// recoveryFlags returns the fields that are bits of the flags, lowest first.
func (c *ConfigChange) recoveryFlags() []*bool {
	return []*bool{&c.Halted, &c.HoldDeadlines, &c.Rewound, &c.Sandbox}
}

const configChangeVersion = 1

// body returns the bytes that administrators and the holders of new keys sign.
func (c *ConfigChange) body() []byte {
	b := append(make([]byte, 0, 512), configChangeVersion)
	return AppendConfig(append(b, c.Previous[:]...), &c.Next)
}

// Approve adds the signature of an administrator of the present membership.
func (c *ConfigChange) Approve(admin PrivateKey, cluster ClusterID) {
	c.Approvals = addApproval(c.Approvals, admin, cluster, KindConfig, c.body())
}

// Possess adds the proof of possession of a key that is new in the next membership.
func (c *ConfigChange) Possess(key PrivateKey, cluster ClusterID) {
	c.Possessed = addApproval(c.Possessed, key, cluster, KindProof, c.body())
}

// Payload returns the canonical bytes.
func (c *ConfigChange) Payload() []byte {
	if !c.Recovers() {
		return appendApprovals(appendApprovals(c.body(), c.Possessed), c.Approvals)
	}
	b := AppendConfig(append([]byte{recoveryVersion}, c.Previous[:]...), &c.Next)
	b = AppendPos(append(b, c.Predecessor[:]...), c.Head)
	flags := byte(0)
	for bit, set := range c.recoveryFlags() {
		if *set {
			flags |= 1 << bit
		}
	}
	if flags == 0 {
		return b
	}
	b[0] = recoveryFlagsVersion
	b = append(b, flags)
	if c.Sandbox {
		b = appendClients(b, c.Clients)
	}
	return b
}

// Recovers reports whether the change belongs to a Recovery.
func (c *ConfigChange) Recovers() bool { return c.Predecessor != ClusterID{} }

// ParseConfigChange reads the payload of an entry of type EntryConfig.
func ParseConfigChange(payload []byte) (*ConfigChange, error) {
	d := NewDecoder(payload)
	// The version byte says whether this is an ordinary change, a recovery, or a recovery with
	// flags.
	flagged := len(payload) > 0 && payload[0] == recoveryFlagsVersion
	recovers := flagged || (len(payload) > 0 && payload[0] == recoveryVersion)
	if recovers {
		d.Version(payload[0], "recovery")
	} else {
		d.Version(configChangeVersion, "membership change")
	}
	c := &ConfigChange{Previous: d.Hash(), Next: *d.Config()}
	if !recovers {
		c.Possessed, c.Approvals = d.approvals(approvalsMax), d.approvals(approvalsMax)
	} else if c.Predecessor, c.Head = d.Hash(), d.Pos(); !c.Recovers() {
		d.Fail("recovery without a predecessor")
	}
	if flagged {
		flags, fields := d.U8(), c.recoveryFlags()
		if flags == 0 || flags>>len(fields) != 0 {
			d.Fail("recovery with the flags %d", flags)
		}
		for bit, set := range fields {
			*set = flags&(1<<bit) != 0
		}
	}
	if c.Sandbox {
		c.Clients = d.clients()
	}
	if err := d.Done(); err != nil {
		return nil, fmt.Errorf("membership change: %w", err)
	}
	return c, nil
}

// Verify checks a change against the present membership. The change must name that membership and
// the next epoch, enough of the present administrators must approve it, and every new key must have
// a proof of possession. The change of a Recovery gives ErrRecovery.
func (c *ConfigChange) Verify(present *EpochConfig, cluster ClusterID) error {
	if c.Recovers() {
		return ErrRecovery
	}
	if c.Next.Epoch != present.Epoch+1 || c.Previous != present.Hash() {
		return fmt.Errorf("membership of epoch %d on top of %s: the present one is epoch %d, %s",
			c.Next.Epoch, c.Previous.Short(), present.Epoch, present.Hash().Short())
	}
	if err := checkApprovals(present, cluster, KindConfig, c.body(), c.Approvals); err != nil {
		return err
	}
	// Remove from fresh the keys that have a valid proof, and then the keys that are already
	// members. Any key that remains is new and unproven.
	known, fresh := present.publicKeys(), c.Next.publicKeys()
	message := AppendSigningBytes(nil, KindProof, cluster, c.body())
	for _, p := range c.Possessed {
		public, ok := fresh[p.Key]
		if _, old := known[p.Key]; old || !ok || !VerifySignature(public, message, p.Signature) {
			return fmt.Errorf("proof of possession of key %s: %w", p.Key, ErrBadSignature)
		}
		if err := public.Check(); err != nil {
			return fmt.Errorf("membership of epoch %d: %w", c.Next.Epoch, err)
		}
		delete(fresh, p.Key)
	}
	for id := range known { // order: deleting from a map commutes
		delete(fresh, id)
	}
	if len(fresh) > 0 {
		return fmt.Errorf("%d new keys without a proof of possession: %w", len(fresh),
			ErrNotApproved)
	}
	return nil
}

// modeReasonBytesMax limits ModeChange.Reason.
const modeReasonBytesMax = 1024

// ModeChange halts or resumes the ledger (docs/internals/SPECIFICATION.md, H1).
//
// Canonical bytes, the payload of an entry of type EntryMode: version (1), halted (1), nonce
// (uvarint), reason (text), approvals of administrators (count, then key id (8) and signature (64)
// each, ascending by key id, over everything before the count). An upgrade has version 2, and Rules
// (1) in place of halted. A change of client protection has version 3, and ProtectClients (1) in
// place of halted. A resume with HoldDeadlines has version 4, and nothing in place of halted.
type ModeChange struct {
	Halted    bool   // true halts the ledger; false resumes it, unless a field below says otherwise
	Nonce     uint64 // must exceed the previous nonce of its sequence, which prevents replays
	Reason    string // for people; may be empty
	Approvals []Approval
	// Rules, if not 0, makes the change an upgrade to that rules version, at least RulesJournal.
	// Like a resume, it ends a halt with a lower nonce. It is ignored if Halted is set. Where a
	// ledger has no administrators, all its voters approve with their node keys; since RulesHold
	// they also approve a resume.
	Rules uint8
	// ProtectClients, if not nil, makes the change turn client protection on or off (see Genesis),
	// which needs RulesJournal. Such changes have a sequence of nonces of their own, and neither
	// begin nor end a halt. It is ignored if Halted or Rules is set.
	ProtectClients *bool
	// HoldDeadlines makes a resume hold the deadlines of pending entries, until a resume without
	// it. Meanwhile no pending entry expires or is captured by time, and commands are checked
	// against deadlines as of the last command before the hold. It needs RulesHold, and is ignored
	// unless the change is a resume.
	HoldDeadlines bool
}

// The encoding versions of a ModeChange. The version also says which kind of change it is.
const (
	modeChangeVersion = 1
	upgradeVersion    = 2
	protectVersion    = 3
	holdVersion       = 4
)

// body returns the bytes that administrators sign. The first that is set of Halted, Rules,
// ProtectClients and HoldDeadlines decides the kind of change. If none is set, it is a plain
// resume.
func (m *ModeChange) body() []byte {
	b := AppendBool([]byte{modeChangeVersion}, m.Halted)
	if m.Rules != 0 && !m.Halted {
		b = []byte{upgradeVersion, m.Rules}
	} else if m.ProtectClients != nil && !m.Halted {
		b = AppendBool([]byte{protectVersion}, *m.ProtectClients)
	} else if m.HoldDeadlines && !m.Halted {
		b = []byte{holdVersion}
	}
	return AppendText(AppendUvarint(b, m.Nonce), m.Reason)
}

// Approve adds the signature of an administrator.
func (m *ModeChange) Approve(admin PrivateKey, cluster ClusterID) {
	m.Approvals = addApproval(m.Approvals, admin, cluster, KindMode, m.body())
}

// Payload returns the canonical bytes.
func (m *ModeChange) Payload() []byte { return appendApprovals(m.body(), m.Approvals) }

// ParseModeChange reads the payload of an entry of type EntryMode.
func ParseModeChange(payload []byte) (*ModeChange, error) {
	d := NewDecoder(payload)
	m := &ModeChange{}
	if len(payload) > 0 && payload[0] == upgradeVersion {
		d.Version(upgradeVersion, "upgrade")
		if m.Rules = d.U8(); m.Rules < RulesJournal {
			d.Fail("upgrade to rules version %d", m.Rules)
		}
	} else if len(payload) > 0 && payload[0] == protectVersion {
		d.Version(protectVersion, "change of client protection")
		m.ProtectClients = new(d.Bool())
	} else if len(payload) > 0 && payload[0] >= holdVersion {
		// Higher versions come here too, so that they give ErrNewer.
		d.Version(holdVersion, "mode change")
		m.HoldDeadlines = true
	} else {
		d.Version(modeChangeVersion, "mode change")
		m.Halted = d.Bool()
	}
	m.Nonce, m.Reason = d.Uvarint(), d.Text(modeReasonBytesMax)
	m.Approvals = d.approvals(adminsMax)
	if err := d.Done(); err != nil {
		return nil, fmt.Errorf("mode change: %w", err)
	}
	return m, nil
}

// Verify checks a mode change against the present membership. newest is the nonce of the previous
// change in the same sequence, which m.Nonce must exceed.
func (m *ModeChange) Verify(present *EpochConfig, cluster ClusterID, newest uint64) error {
	if m.Nonce <= newest {
		return fmt.Errorf("mode change %d: change %d was made already; use a higher number",
			m.Nonce, newest)
	}
	if m.Rules > RulesVersion() {
		return fmt.Errorf("upgrade to rules version %d, this program knows %d; it is %w", m.Rules,
			RulesVersion(), ErrNewer)
	}
	// In a ledger without administrators, the voters approve an upgrade or a resume. A halt or a
	// change of client protection goes on to checkApprovals, which refuses it.
	upgradesOrResumes := !m.Halted && (m.Rules != 0 || m.ProtectClients == nil)
	if present.AdminThreshold == 0 && upgradesOrResumes {
		return checkVoters(present, cluster, KindMode, m.body(), m.Approvals)
	}
	return checkApprovals(present, cluster, KindMode, m.body(), m.Approvals)
}

// checkVoters requires the approval of every voter and of nobody else. It replaces checkApprovals
// when a ledger without administrators is upgraded, resumed or rewound.
func checkVoters(cfg *EpochConfig, cluster ClusterID, kind Kind, body []byte, all []Approval,
) error {
	message := AppendSigningBytes(nil, kind, cluster, body)
	for _, v := range cfg.Voters {
		if len(all) != len(cfg.Voters) || !slices.ContainsFunc(all, func(a Approval) bool {
			return a.Key == v.Public.ID() && VerifySignature(v.Public, message, a.Signature)
		}) {
			return fmt.Errorf("%w: epoch %d has no administrators, so exactly its %d voters must "+
				"approve", ErrNotApproved, cfg.Epoch, len(cfg.Voters))
		}
	}
	return nil
}
