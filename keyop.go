package juno

import "fmt"

// KeyAction says what a KeyOp does.
type KeyAction uint8

// The changes of client keys. The numbers are part of the format.
const (
	KeyRegister KeyAction = 1 // a client that has no valid key gets one
	KeyRotate   KeyAction = 2 // a client's key introduces the next one and ends itself
	KeyRevoke   KeyAction = 3 // a key ends, without a successor
	KeyReplace  KeyAction = 4 // another client gives a client a new key, and its old key ends
)

// String returns "register", "rotate", "revoke" or "replace".
func (a KeyAction) String() string {
	switch a {
	case KeyRegister:
		return "register"
	case KeyRotate:
		return "rotate"
	case KeyRevoke:
		return "revoke"
	case KeyReplace:
		return "replace"
	}
	return fmt.Sprintf("key-action(%d)", uint8(a))
}

// KeyOp changes the keyring, with effect from the entry after its own. Like a command, it has a
// request id of its signer, so that it cannot be replayed.
//
// Canonical bytes, the payload of an entry of type EntryKeyOp: version (1), action (1), key id of
// the signer (8), request id (uvarint), subject (text), role (1), new public key (32, zero for a
// revocation), key id that ends (8, zero for a registration), proof of possession (64: the new
// key's signature over all before it, zero for a revocation), signature of the signer (64: over
// all before it).
//
// Version 2 needs RulesJournal, and is made by NewKeyOp or Approve. It registers, revokes or
// replaces. Its proof of possession is KeyRequest.Proof, and the approvals of administrators follow
// it (count, then key id (8) and signature (64) each, ascending by key id). An approval is of
// kindKeyOp, over "juno1/key-approval", the action, and the four fields from the subject on.
//
// Version 3 needs RulesControls, and is made by Limit. It registers a client. It is version 2 with
// ClientLimits after the key id that ends, and an approval covers them too.
type KeyOp struct {
	Action  KeyAction
	Key     KeyID // the sender's key
	Request RequestID
	Subject string // the client whose key it is
	Role    Role
	Public  PublicKey // the new key
	// Ends is the key that the change ends. In version 2 that key may have ended already, or have
	// been rotated. The change then ends the key that the rotations led to, if it is still valid.
	Ends      KeyID
	Possessed Signature // the new key's proof of possession
	Signature Signature // the sender's signature

	// approvals holds the encoded list of approvals. It is a string so that a KeyOp stays
	// comparable. It is empty in version 1; in version 2 it has at least the count.
	approvals string
	// limits holds the encoded ClientLimits. It is empty except in version 3.
	limits string
}

const (
	keyOpVersion         = 1
	keyOpApprovedVersion = 2
	keyOpLimitedVersion  = 3
	keyApprovalTag       = "juno1/key-approval"
)

// NewKeyOp returns the change that enrols the key of a request. If old is zero, the change
// registers a new client. Otherwise it replaces the client's key old.
func NewKeyOp(r *KeyRequest, old KeyID) KeyOp {
	o := KeyOp{
		Action: KeyRegister, Subject: r.Name, Role: r.Role, Public: r.Public, Ends: old,
		Possessed: r.Proof, approvals: string(appendApprovals(nil, nil)),
	}
	if old != (KeyID{}) {
		o.Action = KeyReplace
	}
	return o
}

// Approve adds the signature of an administrator to a revocation, or to a change made by NewKeyOp.
// It covers neither the sender nor the request id: any client can then Sign and send the change.
func (o *KeyOp) Approve(admin PrivateKey, cluster ClusterID) {
	all := addApproval(o.Approvals(), admin, cluster, kindKeyOp, o.approvedBody())
	o.approvals = string(appendApprovals(nil, all))
}

// Approvals returns the signatures of administrators, ascending by key id.
func (o *KeyOp) Approvals() []Approval {
	if !o.isVersion2() {
		return nil
	}
	return NewDecoder([]byte(o.approvals)).approvals(approvalsMax)
}

// isVersion2 reports whether the change has an encoding with approvals: version 2 or 3.
func (o *KeyOp) isVersion2() bool { return o.approvals != "" }

// approvedBody returns what an administrator signs. It leaves out the sender and the request id.
func (o *KeyOp) approvedBody() []byte {
	return o.appendKeys(append([]byte(keyApprovalTag), byte(o.Action)))
}

// body returns the canonical bytes before the proof of possession. In version 1 the new key signs
// them.
func (o *KeyOp) body() []byte {
	b := append(make([]byte, 0, 320), keyOpVersion, byte(o.Action))
	if o.limits != "" {
		b[0] = keyOpLimitedVersion
	} else if o.isVersion2() {
		b[0] = keyOpApprovedVersion
	}
	return o.appendKeys(AppendUvarint(append(b, o.Key[:]...), uint64(o.Request)))
}

// appendKeys appends the four fields that say which keys change: Subject, Role, Public and Ends.
// The limits follow them, if there are any.
func (o *KeyOp) appendKeys(b []byte) []byte {
	b = append(AppendText(b, o.Subject), byte(o.Role))
	b = append(b, o.Public[:]...)
	return append(append(b, o.Ends[:]...), o.limits...)
}

// Sign fills in the signer's key id and both signatures. newKey is nil for a revocation, and for a
// change made by NewKeyOp, which has its proof already.
func (o *KeyOp) Sign(signer PrivateKey, newKey *PrivateKey, cluster ClusterID) {
	o.Key = signer.Public().ID()
	// A change of version 2 keeps the key and the proof that NewKeyOp copied from the request.
	if !o.isVersion2() {
		o.Public, o.Possessed = PublicKey{}, Signature{}
	}
	if newKey != nil && o.isVersion2() {
		r := KeyRequest{Name: o.Subject, Role: o.Role}
		r.Sign(*newKey)
		o.Public, o.Possessed = r.Public, r.Proof
	} else if newKey != nil {
		o.Public = newKey.Public()
		o.Possessed = Seal(*newKey, cluster, KindProof, o.body()).Signature
	}
	o.Signature = Seal(signer, cluster, kindKeyOp, o.signedBody()).Signature
}

// signedBody returns what the sender signs: all canonical bytes before its signature.
func (o *KeyOp) signedBody() []byte {
	return append(append(o.body(), o.Possessed[:]...), o.approvals...)
}

// Payload returns the canonical bytes.
func (o *KeyOp) Payload() []byte { return append(o.signedBody(), o.Signature[:]...) }

// Envelope returns the change as a statement to be opened by a Keyring.
func (o *KeyOp) Envelope() Envelope {
	return Envelope{Kind: kindKeyOp, Key: o.Key, Body: o.signedBody(), Signature: o.Signature}
}

// ParseKeyOp reads the payload of an entry of type EntryKeyOp.
func ParseKeyOp(payload []byte) (KeyOp, error) {
	d := NewDecoder(payload)
	// Version 1 has no KeyReplace, and version 2 has no KeyRotate.
	version, excluded := uint8(keyOpVersion), KeyReplace
	if len(payload) > 0 && payload[0] >= keyOpApprovedVersion {
		version, excluded = min(payload[0], keyOpLimitedVersion), KeyRotate
	}
	d.Version(version, "key change")
	o := KeyOp{Action: KeyAction(d.U8())}
	copy(o.Key[:], d.Fixed(KeyIDBytes))
	o.Request, o.Subject, o.Role = RequestID(d.Uvarint()), d.Name(), Role(d.U8())
	copy(o.Public[:], d.Fixed(PublicKeyBytes))
	copy(o.Ends[:], d.Fixed(KeyIDBytes))
	if version == keyOpLimitedVersion {
		limits := d.limits()
		if limits.IsZero() || o.Action != KeyRegister || o.Role != RoleClient {
			d.Fail("version 3 that registers no limited client")
		}
		o.limits = string(appendLimits(nil, limits))
	}
	copy(o.Possessed[:], d.Fixed(SignatureBytes))
	if version >= keyOpApprovedVersion {
		o.approvals = string(appendApprovals(nil, d.approvals(adminsMax)))
	}
	copy(o.Signature[:], d.Fixed(SignatureBytes))
	// Every action but a revocation brings a new key, and every action but a registration ends one.
	registers, ends := o.Action != KeyRevoke, o.Action != KeyRegister
	switch {
	case o.Action < KeyRegister || o.Action > KeyReplace || o.Action == excluded:
		d.Fail("unknown key action %d", o.Action)
	case o.Request == 0:
		d.Fail("request id 0")
	case o.Role != RoleClient && o.Role != RoleOperator:
		d.Fail("key change to role %s", o.Role)
	// A new key and its proof must be present exactly if the action brings a key. The next case
	// requires the same of Ends.
	case registers == (o.Public == PublicKey{}) || registers == (o.Possessed == Signature{}):
		d.Fail("%s with or without a new key", o.Action)
	case ends == (o.Ends == KeyID{}):
		d.Fail("%s with or without a key that ends", o.Action)
	}
	if err := d.Done(); err != nil {
		return KeyOp{}, fmt.Errorf("key change: %w", err)
	}
	return o, nil
}

// KeyPolicy holds the facts, other than the keyring, that decide whether a KeyOp is allowed. The
// zero value describes a ledger whose rules are older than RulesJournal.
type KeyPolicy struct {
	// Members is the membership in force; nil unless the ledger follows RulesJournal.
	Members        *EpochConfig
	ProtectClients bool
}

// Verify checks a key change that will have the given index, against the keyring before that
// entry. It checks all signatures, and that the signers are allowed to make the change. It does not
// modify the keyring; Apply does.
func (o *KeyOp) Verify(p KeyPolicy, ring *Keyring, index Index) (Verified, error) {
	v, err := ring.Open(o.Envelope(), index)
	if err != nil {
		return Verified{}, err
	}
	if o.isVersion2() && p.Members == nil { // rule: key-rules
		return v, fmt.Errorf("%s %s: this key change needs rules version %d: an administrator "+
			"raises the ledger to it with juno upgrade", o.Action, o.Subject, RulesJournal)
	}
	if err := o.checkSubject(ring, index); err != nil {
		return v, err
	}
	if err := o.checkAuthority(p, ring, v.Signer()); err != nil || o.Action == KeyRevoke {
		return v, err
	}
	return v, o.checkNewKey(ring)
}

// checkSubject checks that the change fits the keys that its subject has and had.
func (o *KeyOp) checkSubject(ring *Keyring, index Index) error {
	records := ring.bySubject[o.Subject]
	if o.Action == KeyRegister {
		// Version 2 refuses a name that has ever had a key. Version 1 refuses only a name whose key
		// is still valid.
		switch {
		case o.isVersion2() && len(records) > 0: // rule: key-first
			return fmt.Errorf("register %s: %w: the name is taken; juno key replace gives its "+
				"client another key", o.Subject, ErrKeyExists)
		case len(ring.Current(o.Subject, index)) > 0:
			return fmt.Errorf("register %s: %w; rotate it instead", o.Subject, ErrKeyExists)
		}
		return nil
	}
	old := o.ending(ring)
	// Only for a replacement may the key old have ended already: it also serves a client whose last
	// key was revoked.
	if old == nil || old.Subject != o.Subject || (o.Action != KeyReplace && !old.ValidAt(index)) {
		return fmt.Errorf("%s key %s of %s: %w", o.Action, o.Ends, o.Subject, ErrKeyNotValid)
	}
	return nil
}

// ending returns the key that the change ends, or nil if there is none. In version 1 that is the
// key Ends. In version 2 it is the subject's newest key, provided that only rotations lead from
// Ends to it. So a thief cannot escape the administrators by rotating the stolen key, and their
// approval expires when the subject gets a new key in any other way.
func (o *KeyOp) ending(ring *Keyring) *KeyRecord {
	if !o.isVersion2() {
		return ring.byID[o.Ends]
	}
	records := ring.bySubject[o.Subject]
	for i := len(records) - 1; i >= 0; i-- {
		if records[i].ID == o.Ends {
			return records[len(records)-1]
		}
		// A key comes from a rotation if its predecessor introduced it.
		if i > 0 && records[i].IntroducedBy != records[i-1].ID { // rule: key-stale
			break
		}
	}
	return nil
}

// checkAuthority checks that the sender may make the change, alone or with its approvals.
func (o *KeyOp) checkAuthority(p KeyPolicy, ring *Keyring, signer KeyRecord) error {
	own := signer.Subject == o.Subject
	if o.Action == KeyReplace && own { // rule: key-replace-own
		// The new key would be introduced by the old one, so ending would take it for a rotation.
		return fmt.Errorf("replace the key of %s: another client must send that; its own key can "+
			"rotate", o.Subject)
	}
	// Valid approvals of administrators authorize the change, whoever sends it.
	if all := o.Approvals(); len(all) > 0 {
		err := checkApprovals(p.Members, ring.Cluster(), kindKeyOp, o.approvedBody(), all)
		if err != nil { // rule: key-approvals
			return fmt.Errorf("%s the key of %s: %w", o.Action, o.Subject, err)
		}
		return nil
	}
	// Without approvals, a key may rotate itself, and a client may revoke its own key. Every other
	// change needs an operator.
	switch {
	case o.Action == KeyRotate && (signer.ID != o.Ends || signer.Role != o.Role):
		return fmt.Errorf("rotate key %s: only that key itself can, to its own role", o.Ends)
	case o.Action == KeyRotate || (o.Action == KeyRevoke && own):
		return nil
	case o.Action == KeyRevoke && signer.Role != RoleOperator:
		return fmt.Errorf("revoke key of %s: %s is neither that nor an operator",
			o.Subject, signer.Subject)
	case signer.Role != RoleOperator: // rule: key-operator
		return fmt.Errorf("%s %s: %s is no operator", o.Action, o.Subject, signer.Subject)
	}
	if what, verb := o.needsApproval(ring); p.ProtectClients && what != "" { // rule: key-protected
		return fmt.Errorf("%s %s: %w: this ledger protects its clients, so administrators must "+
			"approve %s: use juno key %s with --by", o.Action, o.Subject, ErrNotApproved, what,
			verb)
	}
	return nil
}

// needsApproval describes the change if client protection forbids an operator to make it alone, and
// returns the subcommand of juno key that makes it. For other changes both results are empty.
func (o *KeyOp) needsApproval(ring *Keyring) (what, verb string) {
	switch {
	case o.Action == KeyRevoke:
		if o.ending(ring).Role == RoleOperator {
			return "the revocation of another operator's key", "revoke"
		}
	case len(ring.bySubject[o.Subject]) > 0:
		return "a key for a name that has had one", "replace"
	case o.Role == RoleOperator:
		return "a new operator", "enrol"
	}
	return "", ""
}

// checkNewKey checks that the new key is well formed, is not in the keyring yet, and has a valid
// proof of possession.
func (o *KeyOp) checkNewKey(ring *Keyring) error {
	if err := o.Public.Check(); err != nil {
		return fmt.Errorf("%s %s: %w", o.Action, o.Subject, err)
	}
	if _, taken := ring.Lookup(o.Public.ID()); taken {
		return fmt.Errorf("%s %s: key %s: %w", o.Action, o.Subject, o.Public.ID(), ErrKeyExists)
	}
	message := AppendSigningBytes(nil, KindProof, ring.Cluster(), o.body())
	if o.isVersion2() {
		// The proof was copied from a KeyRequest, which belongs to no ledger.
		r := KeyRequest{Name: o.Subject, Role: o.Role, Public: o.Public}
		message = AppendSigningBytes(nil, KindProof, ClusterID{}, r.body())
	}
	if !VerifySignature(o.Public, message, o.Possessed) { // rule: key-possession
		return fmt.Errorf("%s %s: proof of possession: %w", o.Action, o.Subject, ErrBadSignature)
	}
	return nil
}

// Apply makes the change to the keyring. Verify must have allowed it at the same index.
func (o *KeyOp) Apply(ring *Keyring, index Index) error {
	if o.Action != KeyRegister {
		old := o.ending(ring)
		if old == nil {
			return fmt.Errorf("revoke key %s: %w", o.Ends, ErrUnknownKey)
		}
		// The key that a replacement names may have ended already.
		if o.Action != KeyReplace || old.Until == 0 {
			if err := ring.revoke(old.ID, o.Key, index); err != nil {
				return err
			}
		}
	}
	if o.Action == KeyRevoke {
		return nil
	}
	return ring.introduce(KeyRecord{
		Subject: o.Subject, Role: o.Role, Public: o.Public,
		IntroducedBy: o.Key,
	}, index)
}

// KeyRequest asks for a key to be enrolled under a name and a role. It holds no secret and belongs
// to no ledger, so it can be made before the genesis.
//
// Its proof shows that the key's holder chose these fields. It does not show who the holder is, so
// before accepting a request, compare the key with its owner over a channel that both trust.
type KeyRequest struct {
	Name    string
	Role    Role
	Public  PublicKey
	Address string // where a node is reached; empty for other roles
	// Proof is a signature of KindProof under the zero ClusterID over "juno1/request", name (text),
	// role (1), public key (32) and address (text).
	Proof Signature
}

const keyRequestTag = "juno1/request"

func (r *KeyRequest) body() []byte {
	b := append(AppendText([]byte(keyRequestTag), r.Name), byte(r.Role))
	return AppendText(append(b, r.Public[:]...), r.Address)
}

// Sign sets Public and Proof.
func (r *KeyRequest) Sign(key PrivateKey) {
	r.Public = key.Public()
	r.Proof = Seal(key, ClusterID{}, KindProof, r.body()).Signature
}

// Verify checks the fields and the proof of possession. A wrong proof gives ErrBadSignature.
func (r *KeyRequest) Verify() error {
	if err := CheckName(r.Name); err != nil {
		return err
	}
	switch {
	case r.Role < RoleClient || r.Role > RoleAdmin:
		return fmt.Errorf("request of %s: unknown %s", r.Name, r.Role)
	case r.Role == RoleNode:
		if err := CheckAddress(r.Address); err != nil {
			return fmt.Errorf("request of %s: %w", r.Name, err)
		}
	case r.Address != "":
		return fmt.Errorf("request of %s: only a node has an address", r.Name)
	}
	if err := r.Public.Check(); err != nil {
		return fmt.Errorf("request of %s: %w", r.Name, err)
	}
	if !VerifySignature(r.Public, AppendSigningBytes(nil, KindProof, ClusterID{}, r.body()),
		r.Proof) {
		return fmt.Errorf("request of %s: proof of possession: %w", r.Name, ErrBadSignature)
	}
	return nil
}
