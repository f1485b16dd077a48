package juno

import "fmt"

// KeyPolicy is what decides on a KeyOp besides the keyring. The zero value is that of a ledger with
// rules before RulesJournal.
type KeyPolicy struct {
	// Members is the membership in force; nil unless the ledger follows RulesJournal.
	Members        *EpochConfig
	ProtectClients bool
}

// Verify is VerifyUnder the zero KeyPolicy.
func (o *KeyOp) Verify(ring *Keyring, index Index) (Verified, error) {
	return o.VerifyUnder(KeyPolicy{}, ring, index)
}

// VerifyUnder checks a key change that is to stand at index against the keyring before it: all
// signatures, and that the signers may do this. It changes nothing; Apply does.
func (o *KeyOp) VerifyUnder(p KeyPolicy, ring *Keyring, index Index) (Verified, error) {
	v, err := ring.Open(o.Envelope(), index)
	if err != nil {
		return Verified{}, err
	}
	if o.second() && p.Members == nil { // rule: key-rules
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
	had := ring.bySubject[o.Subject]
	if o.Action == KeyRegister {
		switch {
		case o.second() && len(had) > 0: // rule: key-first
			return fmt.Errorf("register %s: %w: the name is taken; juno key replace gives its "+
				"client another key", o.Subject, ErrKeyExists)
		case len(ring.Current(o.Subject, index)) > 0:
			return fmt.Errorf("register %s: %w; rotate it instead", o.Subject, ErrKeyExists)
		}
		return nil
	}
	old := o.ending(ring)
	if old == nil || old.Subject != o.Subject || o.Action != KeyReplace && !old.ValidAt(index) {
		return fmt.Errorf("%s key %s of %s: %w", o.Action, o.Ends, o.Subject, ErrKeyNotValid)
	}
	return nil
}

// ending returns the key that the change ends, or nil. In version 2 it is the subject's newest, if
// only rotations lie between Ends and it: so a thief cannot outrun the administrators by rotating,
// and their approval expires with any other new key of the subject.
func (o *KeyOp) ending(ring *Keyring) *KeyRecord {
	if !o.second() {
		return ring.byID[o.Ends]
	}
	had := ring.bySubject[o.Subject]
	for i := len(had) - 1; i >= 0; i-- {
		if had[i].ID == o.Ends {
			return had[len(had)-1]
		}
		if i > 0 && had[i].IntroducedBy != had[i-1].ID { // rule: key-stale
			break
		}
	}
	return nil
}

// checkAuthority checks that the sender may make the change, alone or with its approvals.
func (o *KeyOp) checkAuthority(p KeyPolicy, ring *Keyring, signer KeyRecord) error {
	own := signer.Subject == o.Subject
	if o.Action == KeyReplace && own { // rule: key-replace-own
		// Afterwards it could not be told from a rotation.
		return fmt.Errorf("replace the key of %s: another client must send that; its own key can "+
			"rotate", o.Subject)
	}
	if all := o.Approvals(); len(all) > 0 {
		err := checkApprovals(p.Members, ring.Cluster(), KindKeyOp, o.approvedBody(), all)
		if err != nil { // rule: key-approvals
			return fmt.Errorf("%s the key of %s: %w", o.Action, o.Subject, err)
		}
		return nil
	}
	switch {
	case o.Action == KeyRotate && (signer.ID != o.Ends || signer.Role != o.Role):
		return fmt.Errorf("rotate key %s: only that key itself can, to its own role", o.Ends)
	case o.Action == KeyRotate || o.Action == KeyRevoke && own:
		return nil
	case o.Action == KeyRevoke && signer.Role != RoleOperator:
		return fmt.Errorf("revoke key of %s: %s is neither that nor an operator",
			o.Subject, signer.Subject)
	case signer.Role != RoleOperator: // rule: key-operator
		return fmt.Errorf("%s %s: %s is no operator", o.Action, o.Subject, signer.Subject)
	}
	if what, verb := o.reserved(ring); p.ProtectClients && what != "" { // rule: key-protected
		return fmt.Errorf("%s %s: %w: this ledger protects its clients, so administrators must "+
			"approve %s: use juno key %s with --by", o.Action, o.Subject, ErrNotApproved, what,
			verb)
	}
	return nil
}

// reserved returns what the change does, and the subcommand for it, if client protection forbids it
// to an operator alone.
func (o *KeyOp) reserved(ring *Keyring) (what, verb string) {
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

// checkNewKey checks that the new key is new, and in somebody's possession.
func (o *KeyOp) checkNewKey(ring *Keyring) error {
	if err := o.Public.Check(); err != nil {
		return fmt.Errorf("%s %s: %w", o.Action, o.Subject, err)
	}
	if _, taken := ring.Lookup(o.Public.ID()); taken {
		return fmt.Errorf("%s %s: key %s: %w", o.Action, o.Subject, o.Public.ID(), ErrKeyExists)
	}
	message := AppendSigningBytes(nil, KindProof, ring.Cluster(), o.body())
	if o.second() {
		r := KeyRequest{Name: o.Subject, Role: o.Role, Public: o.Public}
		message = AppendSigningBytes(nil, KindProof, ClusterID{}, r.body())
	}
	if !VerifySignature(o.Public, message, o.Possessed) { // rule: key-possession
		return fmt.Errorf("%s %s: proof of possession: %w", o.Action, o.Subject, ErrBadSignature)
	}
	return nil
}

// Apply makes the change, which VerifyUnder allowed at the same index.
func (o *KeyOp) Apply(ring *Keyring, index Index) error {
	if o.Action != KeyRegister {
		old := o.ending(ring)
		if old == nil {
			return fmt.Errorf("revoke key %s: %w", o.Ends, ErrUnknownKey)
		}
		if o.Action != KeyReplace || old.Until == 0 {
			if err := ring.Revoke(old.ID, o.Key, index); err != nil {
				return err
			}
		}
	}
	if o.Action == KeyRevoke {
		return nil
	}
	return ring.Introduce(KeyRecord{
		Subject: o.Subject, Role: o.Role, Public: o.Public,
		IntroducedBy: o.Key,
	}, index)
}
