package juno

import "fmt"

// KeyAction says what a KeyOp does.
type KeyAction uint8

// The changes of client keys. The numbers are part of the format.
const (
	KeyRegister KeyAction = 1 // an operator introduces a client and its first key
	KeyRotate   KeyAction = 2 // a client's key introduces the next one and ends itself
	KeyRevoke   KeyAction = 3 // a client's own key, or an operator's, ends a key
	KeyReplace  KeyAction = 4 // somebody else gives a client a new key; the one it has ends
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

// KeyOp changes the keyring, with effect from the entry after its own. It has a request id of its
// signer like a command, so that it cannot be replayed.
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
// KindKeyOp, over "juno1/key-approval", the action, and the four fields from the subject on.
type KeyOp struct {
	Action  KeyAction
	Key     KeyID // who signs
	Request RequestID
	Subject string // the client whose key it is
	Role    Role
	Public  PublicKey // the new key
	// Ends is the key that ends. In version 2 it may have ended already or been rotated: the key
	// that its rotations led to ends, if it is still valid.
	Ends      KeyID
	Possessed Signature
	Signature Signature

	approvals string // encoded, so that a KeyOp stays comparable; empty in version 1
}

const (
	keyOpVersion         = 1
	keyOpApprovedVersion = 2
	keyApprovalTag       = "juno1/key-approval"
)

// NewKeyOp returns the change that enrols the key of a request: as the first key of a new client if
// old is zero, and otherwise in place of that key of the client.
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
	all := addApproval(o.Approvals(), admin, cluster, KindKeyOp, o.approvedBody())
	o.approvals = string(appendApprovals(nil, all))
}

// Approvals returns the signatures of administrators, ascending by key id.
func (o *KeyOp) Approvals() []Approval {
	if !o.second() {
		return nil
	}
	return NewDecoder([]byte(o.approvals)).approvals(approvalsMax)
}

// second reports whether the change has version 2.
func (o *KeyOp) second() bool { return o.approvals != "" }

func (o *KeyOp) approvedBody() []byte {
	return o.appendKeys(append([]byte(keyApprovalTag), byte(o.Action)))
}

func (o *KeyOp) body() []byte {
	b := append(make([]byte, 0, 320), keyOpVersion, byte(o.Action))
	if o.second() {
		b[0] = keyOpApprovedVersion
	}
	return o.appendKeys(AppendUvarint(append(b, o.Key[:]...), uint64(o.Request)))
}

func (o *KeyOp) appendKeys(b []byte) []byte {
	b = append(AppendText(b, o.Subject), byte(o.Role))
	b = append(b, o.Public[:]...)
	return append(b, o.Ends[:]...)
}

// Sign fills in the signer's key id and both signatures. newKey is nil for a revocation, and for a
// change made by NewKeyOp, which has its proof already.
func (o *KeyOp) Sign(signer PrivateKey, newKey *PrivateKey, cluster ClusterID) {
	o.Key = signer.Public().ID()
	if !o.second() {
		o.Public, o.Possessed = PublicKey{}, Signature{}
	}
	if newKey != nil {
		o.Public = newKey.Public()
		o.Possessed = Seal(*newKey, cluster, KindProof, o.body()).Signature
	}
	o.Signature = Seal(signer, cluster, KindKeyOp, o.signedBody()).Signature
}

func (o *KeyOp) signedBody() []byte {
	return append(append(o.body(), o.Possessed[:]...), o.approvals...)
}

// Payload returns the canonical bytes.
func (o *KeyOp) Payload() []byte { return append(o.signedBody(), o.Signature[:]...) }

// Envelope returns the change as a statement to be opened by a Keyring.
func (o *KeyOp) Envelope() Envelope {
	return Envelope{Kind: KindKeyOp, Key: o.Key, Body: o.signedBody(), Signature: o.Signature}
}

// ParseKeyOp reads the payload of an entry of type EntryKeyOp.
func ParseKeyOp(payload []byte) (KeyOp, error) {
	d := NewDecoder(payload)
	version, other := uint8(keyOpVersion), KeyReplace // other is the action that it has not
	if len(payload) > 0 && payload[0] == keyOpApprovedVersion {
		version, other = keyOpApprovedVersion, KeyRotate
	}
	d.Version(version, "key change")
	o := KeyOp{Action: KeyAction(d.U8())}
	copy(o.Key[:], d.Fixed(KeyIDBytes))
	o.Request, o.Subject, o.Role = RequestID(d.Uvarint()), d.Name(), Role(d.U8())
	copy(o.Public[:], d.Fixed(PublicKeyBytes))
	copy(o.Ends[:], d.Fixed(KeyIDBytes))
	copy(o.Possessed[:], d.Fixed(SignatureBytes))
	if version == keyOpApprovedVersion {
		o.approvals = string(appendApprovals(nil, d.approvals(adminsMax)))
	}
	copy(o.Signature[:], d.Fixed(SignatureBytes))
	registers, ends := o.Action != KeyRevoke, o.Action != KeyRegister
	switch {
	case o.Action < KeyRegister || o.Action > KeyReplace || o.Action == other:
		d.Fail("unknown key action %d", o.Action)
	case o.Request == 0:
		d.Fail("request id 0")
	case o.Role != RoleClient && o.Role != RoleOperator:
		d.Fail("key change to role %s", o.Role)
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
