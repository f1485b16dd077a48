package state

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/lookalike"
)

// checkRules returns an error for a rules version that this release does not know. It would compute
// other balances than the ledger has.
func checkRules(version uint8) error {
	if version > juno.RulesVersion() {
		return fmt.Errorf("the ledger has rules version %d, this program knows %d; it is %w",
			version, juno.RulesVersion(), juno.ErrNewer)
	}
	return nil
}

// upgrade raises the rules version, unless the ledger already has it.
//
// An upgrade from below juno.RulesJournal reads all accounts and rows once, to make the claims that
// the ledger would have if it had begun with the new rules. An upgrade to juno.RulesJournal itself
// does that at once. An upgrade to a later version does it in steps (upgrade_steps.go).
func (r *run) upgrade(version uint8) error {
	if err := checkRules(version); err != nil || r.progress.follows(version) {
		return err
	}
	key := AppendParamKey(nil, ParamContracts)
	before, err := r.view.Get(key)
	if err != nil {
		return err
	}
	r.fx.write(key, before, contractsValue(version))
	if version >= juno.RulesShares && !r.progress.follows(juno.RulesShares) {
		if err := r.noteEarlierRevocations(); err != nil {
			return err
		}
	}
	claimed, unified := r.progress.Journal(), r.unified()
	r.progress.setRules(version, r.entry.Index)
	if unified {
		// The versions after juno.RulesAtomic need nothing else that this state lacks.
		return nil
	}
	if claimed {
		// The ledger had juno.RulesJournal, so its names have claims. Only contracted payments lack
		// them.
		if err := r.noteRaised(); err != nil {
			return err
		}
		r.progress.claiming, err = r.hasContractedPayments()
		return err
	}
	if version >= juno.RulesAtomic {
		r.progress.claiming = true
		return nil
	}
	if err := r.claimAccounts(); err != nil {
		return err
	}
	return r.claimUndefinedGuards()
}

// claimAccounts claims the skeleton of every account's name that is not reserved. If several names
// have the same skeleton, the first in byte order gets it.
func (r *run) claimAccounts() error {
	claimed := make(map[string]bool)
	return r.view.Scan([]byte{byte(KindAccount)}, nil, func(key, _ []byte) bool {
		if name := string(key[1:]); !reserved(name) {
			if skeleton := lookalike.Skeleton(name); !claimed[skeleton] {
				claimed[skeleton] = true
				r.fx.write(appendClaimKey(r.m.key[:0], claimAccount, skeleton), nil, key[1:])
			}
		}
		return true
	})
}

// claimUndefinedGuards reserves the names that stored guards refer to and that nobody has defined
// (see claimedGuard). Otherwise anybody could define such a name, and so satisfy those guards.
func (r *run) claimUndefinedGuards() error {
	names, err := r.storedGuardNames(hopper.GuardRef)
	if err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(names)) {
		defined, err := (&programView{run: r}).Get(hopper.Item{Kind: hopper.ItemGuard, Name: name})
		if err != nil {
			return err
		}
		if defined == nil {
			r.fx.write(appendClaimKey(r.m.key[:0], claimGuard, name), nil, []byte(name))
		}
	}
	return nil
}

// storedGuardNames returns the names that occur in all stored guards of one kind.
func (r *run) storedGuardNames(of hopper.GuardKind) (map[string]bool, error) {
	names := make(map[string]bool)
	for _, kind := range guardedKinds {
		var failed error
		err := r.view.Scan([]byte{byte(kind)}, nil, func(_, value []byte) bool {
			failed = collectStoredGuards(kind, value, of, names)
			return failed == nil
		})
		if err = cmp.Or(err, failed); err != nil {
			return nil, err
		}
	}
	return names, nil
}

// collectStoredGuards calls collectGuardNames for the value of an element.
func collectStoredGuards(
	kind Kind, value []byte, of hopper.GuardKind, names map[string]bool,
) error {
	v, err := parseItem((&ElementKey{Kind: kind}).item(), value)
	if err == nil {
		collectGuardNames(hopper.Describe(v), of, names)
	}
	return err
}

// collectGuardNames adds to names the name of every guard of one kind inside a value.
func collectGuardNames(v hopper.Value, of hopper.GuardKind, names map[string]bool) {
	var parts []hopper.Value
	switch v := v.(type) {
	case *hopper.Guard:
		if v.Kind == of {
			names[v.Name] = true
		}
		for _, g := range v.Parts {
			parts = append(parts, g)
		}
	case *hopper.Record:
		parts = v.Fields
	case hopper.List:
		parts = v
	case hopper.Tuple:
		parts = v
	case hopper.Option:
		parts = append(parts, v.Some)
	case *hopper.Signed:
		parts = append(parts, v.Value)
	}
	for _, part := range parts {
		collectGuardNames(part, of, names)
	}
}
