package state

import (
	"cmp"

	"juno"
)

// keyOp executes a change of keys, which registers, revokes, rotates or replaces a client's key.
// Prefix has validated it, so its signatures are not checked again.
func (r *run) keyOp() (juno.Result, error) {
	o, err := juno.ParseKeyOp(r.entry.Payload)
	if err != nil {
		return refuse(juno.CodeSyntax, "%v", err).Result(), nil
	}
	refusal, err := r.admit(o.Key, o.Request)
	if err != nil {
		return juno.Result{}, err
	}
	if refusal == nil {
		if refusal, err = r.changeKeys(&o); err != nil {
			return juno.Result{}, err
		}
	}
	if refusal != nil {
		return refusal.Result(), nil
	}
	if err := r.limitClient(o.Subject, o.Limits()); err != nil {
		return juno.Result{}, err
	}
	result, err := r.settleName(&o)
	result.Value = cmp.Or(result.Value, r.revocationWarning(&o))
	return result, err
}

// changeKeys makes the same change to the elements that juno.KeyOp.Apply makes to a keyring.
func (r *run) changeKeys(o *juno.KeyOp) (*Refusal, error) {
	fresh := juno.KeyRecord{
		ID: o.Public.ID(), Subject: o.Subject, Role: o.Role, Public: o.Public,
		From: r.entry.Index + 1, IntroducedBy: o.Key,
	}
	if o.Action != juno.KeyRevoke {
		known, err := r.m.signer(r.view, fresh.ID)
		if err != nil {
			return nil, err
		}
		if known != nil {
			return refuse(juno.CodeKey, "%s %s: key %s exists already",
				o.Action, o.Subject, fresh.ID), nil
		}
	}
	if o.Action != juno.KeyRegister {
		old, err := r.ending(o)
		switch {
		case err != nil:
			return nil, err
		case old != nil && old.Until == 0:
			ended := *old
			ended.Until, ended.RevokedBy = r.entry.Index+1, o.Key
			r.fx.write(AppendKeyKey(r.m.key[:0], ended.ID), AppendKeyRecord(nil, *old),
				AppendKeyRecord(r.m.value[:0], ended))
			if o.Action != juno.KeyRotate && r.progress.follows(juno.RulesShares) {
				if err := r.noteRevocation(ended.Subject, r.entry.Index); err != nil {
					return nil, err
				}
			}
		case old == nil || o.Action != juno.KeyReplace:
			// If the named key has ended and no other is ended in its place, only a replacement is
			// accepted. It then just adds the new key.
			return refuse(juno.CodeKey, "%s key %s: it is not valid", o.Action, o.Ends), nil
		}
	}
	if o.Action != juno.KeyRevoke {
		r.fx.write(AppendKeyKey(r.m.key[:0], fresh.ID), nil, AppendKeyRecord(r.m.value[:0], fresh))
	}
	return nil, nil
}

// ending returns the key that a change ends, or nil. That is usually the key o.Ends. But a
// revocation or a replacement in version 2 of the encoding of juno.KeyOp may name a key that has
// already ended, for example because the client has rotated it meanwhile. Such a change ends the
// subject's valid key instead, if there is one.
func (r *run) ending(o *juno.KeyOp) (*juno.KeyRecord, error) {
	old, err := r.m.signer(r.view, o.Ends)
	if old == nil || old.Until == 0 || o.Action == juno.KeyRotate || !r.progress.Journal() {
		return old, err
	}
	var valid *juno.KeyRecord
	err = scan(r.view, KindKey, func(_, value []byte) error {
		k, err := ParseKeyRecord(value)
		if k.Subject == o.Subject && k.Until == 0 {
			valid = &k
		}
		return err
	})
	return cmp.Or(valid, old), err
}

// config puts the next membership in force. Prefix has validated the change.
func (r *run) config() (juno.Result, error) {
	c, err := juno.ParseConfigChange(r.entry.Payload)
	if err != nil {
		return refuse(juno.CodeSyntax, "%v", err).Result(), nil
	}
	before, err := r.view.Get(keyConfig)
	if err != nil {
		return juno.Result{}, err
	}
	r.fx.write(keyConfig, before, juno.AppendConfig(r.m.value[:0], &c.Next))
	if c.Recovers() {
		return accepted, r.recover(c)
	}
	return accepted, nil
}

// mode halts, resumes or upgrades the ledger, or sets client protection. Prefix has validated the
// change.
func (r *run) mode() (juno.Result, error) {
	c, err := juno.ParseModeChange(r.entry.Payload)
	if err != nil {
		return refuse(juno.CodeSyntax, "%v", err).Result(), nil
	}
	before, err := r.view.Get(keyMode)
	if err != nil {
		return juno.Result{}, err
	}
	old, err := ParseMode(before)
	if err != nil {
		return juno.Result{}, err
	}
	mode := old.after(c, r.entry.Index)
	if isResume(c) && r.progress.follows(juno.RulesHold) {
		r.holdDeadlines(&mode, c.HoldDeadlines)
	}
	r.fx.write(keyMode, before, AppendMode(r.m.value[:0], mode))
	switch {
	case c.Rules != 0:
		return accepted, r.upgrade(c.Rules)
	case mode.Protected && !old.Protected:
		return accepted, r.claimUnenrolledClients()
	}
	return accepted, nil
}
