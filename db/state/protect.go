package state

import (
	"maps"
	"slices"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/journal"
)

// This file has the checks that client protection adds to commands (docs/CONCEPTS.md), except for
// the reservation of names in claims.go. Under client protection, an operator alone can neither
// debit another client's account nor gain the right to do so. The rules for keys are in
// juno.KeyOp.Verify. An operator can enrol a new client, which means to register a key under a
// new name, and sign as that client. So no rule may rely on a signer not being an operator.

// protected reports whether the ledger protects its clients.
func (r *run) protected() (bool, error) {
	if r.protects == nil {
		mode := Mode{}
		if r.progress.Journal() {
			value, err := r.view.Get(keyMode)
			if err == nil {
				mode, err = ParseMode(value)
			}
			if err != nil {
				return false, err
			}
		}
		r.protects = new(mode.Protected)
	}
	return *r.protects, nil
}

func refuseProtected(code juno.Code, format string, args ...any) *Refusal {
	return refuse(code, "this ledger protects its clients: "+format, args...)
}

// checkOwnerSigned refuses an action under client protection, unless the signers may debit the
// account. The text deed names the action in the refusal.
func (r *run) checkOwnerSigned(a *Account, name, deed string) error {
	if on, err := r.protected(); !on {
		return err
	}
	g := a.DebitGuard()
	if ok, err := r.authorized(g); ok || err != nil {
		return err
	}
	return refuseProtected(juno.CodeAuth, "to %s account %s, its owner must cosign; its guard "+
		"is %s", deed, name, g)
}

// checkRedemption checks an AdjustAccount that takes money out of an account. The signers must be
// able to debit the account, unless they include an operator and there is no client protection.
func (r *run) checkRedemption(s *slot) error {
	a := Account{Owner: s.owner, Public: s.public, Guard: s.guard}
	// Under earlier rules the sender is always an operator.
	if r.progress.follows(juno.RulesControls) {
		if ok, err := r.speaksFor(s.name, &a); err != nil {
			return err
		} else if !ok {
			return refuse(juno.CodeAuth, "to redeem money from account %s, its owner or an "+
				"operator must sign", s.name)
		}
	}
	return r.checkOwnerSigned(&a, s.name, "redeem money from")
}

// checkFloorChange applies client protection to a SetAccount that changes the floor of an account
// with a guard. The guard may let a module debit the account for others, and the floor then bounds
// what they can take.
func (r *run) checkFloorChange(a *Account, s *journal.Settings) error {
	setsFloor := s.FloorNone || s.FloorZero || len(s.Floors) > 0 || s.ChangesBounds()
	if a.Guard == nil || !setsFloor {
		return nil
	}
	return r.checkOwnerSigned(a, s.Name, "change the floor of")
}

// namespaceGuard returns the guard of those who may create an account for owner under the name of
// parent. Payers assume that such an account belongs to the parent's owner. Under client
// protection, an operator may therefore create it only for that owner, and only if the parent has
// no guard.
func (r *run) namespaceGuard(parent *Account, owner string) (*hopper.Guard, error) {
	on, err := r.protected()
	if on && (parent.Guard != nil || owner != parent.Owner) {
		return parent.DebitGuard(), nil
	}
	parts := []*hopper.Guard{hopper.OperatorGuard(), parent.DebitGuard()}
	return &hopper.Guard{Kind: hopper.GuardAny, Parts: parts}, err
}

// claimedGuard returns who may define a guard whose name stored guards already refer to, and the
// reason for a refusal.
func (r *run) claimedGuard(name string) (g *hopper.Guard, why string, err error) {
	why = "the guard " + name + ", which is referred to"
	if on, err := r.protected(); !on {
		return hopper.OperatorGuard(), why, err
	}
	return hopper.NeverGuard(), why + ", while this ledger protects its clients", nil
}

// checkUpgrade applies client protection to the upgrade of a module. The new version gets the
// module's vaults, and access to the accounts whose guards name the module. The argument deployer
// is the value of the module's claim, and signed tells whether that client has signed.
func (r *run) checkUpgrade(module, deployer string, signed bool) error {
	switch on, err := r.protected(); {
	case !on:
		return err
	case deployer == "", deployer == deployedByOperator, slices.Contains(bundledModules, module):
		return refuseProtected(hopper.CodeGovern, "module %s cannot be upgraded, because an "+
			"operator deployed it or its deployer is unknown; deploy the new version under "+
			"another name", module)
	case !signed:
		return refuseProtected(hopper.CodeGovern, "%s deployed module %s, and must cosign its "+
			"upgrade", deployer, module)
	}
	return nil
}

// checkGuardedClients refuses, under client protection, to store a guard that names a client who
// was never enrolled, unless that name is claimed (see claimUnenrolledClients). An operator could
// enrol any key under that name.
func (r *run) checkGuardedClients(v hopper.Value) error {
	if on, err := r.protected(); !on {
		return err
	}
	names := make(map[string]bool)
	collectGuardNames(hopper.Describe(v), hopper.GuardClient, names)
	for _, name := range slices.Sorted(maps.Keys(names)) {
		claimed, err := r.claim(claimClient, name)
		if err == nil && claimed == "" {
			err = r.checkClient(name)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// nameSettled is the value of a claimClient that has ended. No client can have this name.
const nameSettled = "\x00"

// claimUnenrolledClients runs when client protection begins. It claims the client names that stored
// guards mention and that have no key. Prefix cannot know these names, so an operator can still
// enrol them. But such a client satisfies no guard until administrators have approved its key.
func (r *run) claimUnenrolledClients() error {
	names, err := r.storedGuardNames(hopper.GuardClient)
	if err != nil {
		return err
	}
	err = scan(r.view, KindKey, func(_, value []byte) error {
		k, err := ParseKeyRecord(value)
		delete(names, k.Subject)
		return err
	})
	if err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(names)) {
		claimed, err := r.claim(claimClient, name)
		if err != nil {
			return err
		}
		if claimed == "" {
			r.fx.write(appendClaimKey(r.m.key[:0], claimClient, name), nil, []byte(name))
		}
	}
	return nil
}

// guardName returns the name under which guards recognize a client. Under client protection, it is
// empty while that name is claimed.
func (r *run) guardName(client string) (string, error) {
	if on, err := r.protected(); !on {
		return client, err
	}
	if claimed, err := r.claim(claimClient, client); claimed == client || err != nil {
		return "", err
	}
	return client, nil
}

// settleName returns the result of a change of keys that was made. If the change brings a new key
// and the subject's name is claimed, it ends the claim, provided that administrators have approved
// the new key or that client protection is off.
func (r *run) settleName(o *juno.KeyOp) (juno.Result, error) {
	if !r.progress.Journal() || o.Action == juno.KeyRevoke {
		return accepted, nil
	}
	if claimed, err := r.claim(claimClient, o.Subject); claimed != o.Subject || err != nil {
		return accepted, err
	}
	on, err := r.protected()
	if on && len(o.Approvals()) == 0 {
		return juno.Result{Status: juno.StatusOK, Value: "guards named this client before it was " +
			"enrolled: it satisfies no client-guard until administrators approve a key for it " +
			"with juno key replace"}, nil
	}
	r.fx.write(appendClaimKey(r.m.key[:0], claimClient, o.Subject), []byte(o.Subject),
		[]byte(nameSettled))
	return accepted, err
}
