package state

import (
	"errors"

	"juno"
	"juno/db/hopper"
	"juno/internal/access/scope"
)

// This file has the rule for who may speak for an account, which means to assert its balance, to
// record its bank statements and links, or to call its postings a closing entry (docs/CONCEPTS.md).
// A delegated command is refused before it gets that far (authority.go).

// speaksFor reports whether the signers may speak for an account: it is in the sender's scope, and
// they include an operator or may debit it. The account is nil if it does not exist.
func (r *run) speaksFor(name string, a *Account) (bool, error) {
	if !r.scope.Covers(name) {
		return false, nil
	}
	if ok, err := r.authorized(hopper.OperatorGuard()); ok || err != nil || a == nil {
		return ok, err
	}
	return r.authorized(a.DebitGuard())
}

// SpeaksFor reports whether a command in entry e could speak for an account (see speaksFor), if the
// given keys signed it and it were not delegated. The first signer is the sender.
func (m *Machine) SpeaksFor(
	view View, e *juno.Entry, signers []*juno.KeyRecord, account string,
) (bool, error) {
	r, err := m.trial(view, e)
	if err != nil {
		return false, err
	}
	ok, err := r.wouldSpeakFor(signers, account)
	if _, outOfGas := errors.AsType[*Refusal](err); outOfGas {
		return false, nil
	}
	return ok, err
}

// wouldSpeakFor is like speaksFor, but for other signers than the run has. The run pays the gas for
// the test.
func (r *run) wouldSpeakFor(signers []*juno.KeyRecord, name string) (bool, error) {
	other := *r
	other.signer, other.cosigners, other.client = signers[0], signers[1:], signers[0].Subject
	other.scope = scope.Scope{}
	a, err := other.account(name)
	if err == nil {
		err = other.loadScope()
	}
	if err != nil {
		return false, err
	}
	ok, err := other.speaksFor(name, a)
	r.guardGas, r.cost = other.guardGas, other.cost
	return ok, err
}
