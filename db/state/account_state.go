package state

import (
	"cmp"
	"encoding/hex"

	"juno"
	"juno/db/hopper"
	"juno/internal/access/scope"
	"juno/internal/command/cost"
	"juno/internal/command/journal"
	"juno/internal/command/statekey"
)

const accountStateTag = "juno1/account-state"

// stateCost is the gas that "expect state" costs in addition to the balances that it scans. It is
// part of juno.RulesAtomic.
const stateCost = 100

// AccountState is the state of an account, as the preconditions of a group can refer to it. A
// client reads the state, and sends it back in "expect state" or "expect … version". The group is
// then refused if the account has changed meanwhile.
type AccountState struct {
	Exists bool
	// Digest changes whenever the account does. It is the journal.Digest, in hex, of these parts: a
	// tag, the name, the account's element (empty if there is none), the currency and the element
	// of each balance, and the key and the element of each pending sum. Each part after the tag has
	// its length.
	Digest   string
	Versions map[string]uint64 // Balance.Changes, by currency
}

// States calls yield with the state of each of some accounts, until yield returns an error. It
// leaves out the accounts that the client's preconditions cannot name, or that the reader of the
// view may not see. The view is as for Try.
//
// In place of an account, States also accepts a key from Rehearsal.Keys. The state of such a key
// has only a digest.
func (m *Machine) States(
	view View, client string, accounts []string, yield func(account string, s AccountState) error,
) error {
	r, err := m.trial(view, nil)
	if err != nil {
		return err
	}
	// The digests must show only what both the client and the reader of the view may see, so the
	// run gets the intersection of their scopes.
	reader := r.scope
	r.client, r.scope = client, scope.Scope{}
	if err := r.loadScope(); err != nil {
		return err
	}
	sameScope := r.scope.For(client) == reader
	r.scope = r.scope.Intersect(reader)
	// The digest of a reference includes the entries that r.client has signed, even outside the
	// scope. A limited reader must not learn of another client's entries that way, so it takes the
	// client's place.
	if reader.Limited() && !sameScope {
		r.client = reader.Client()
	}
	for _, name := range accounts {
		k := statekey.Key(name)
		if !r.shows(k) {
			continue
		}
		s, _, err := r.stateOfKey(k)
		if err != nil {
			return err
		}
		// The digest of a reference covers only the entries in the scope. Mark a digest that was
		// computed under another scope than the client's own.
		if !sameScope && k.Lock().Kind() == statekey.Reference {
			s.Digest = statekey.OtherScope + s.Digest
		}
		if err := yield(name, s); err != nil {
			return err
		}
	}
	return nil
}

// hasState reports whether every movement of an account's money changes its state. That is false
// for TransitAccount, which has movements but no balance.
func hasState(account string) bool { return account != TransitAccount }

// stateOf returns the state of an account, which need not exist.
func stateOf(view View, name string) (s AccountState, err error) {
	account, err := view.Get(AppendAccountKey(nil, name))
	if err != nil {
		return s, err
	}
	b := juno.AppendBytes(juno.AppendText([]byte(accountStateTag), name), account)
	if s.Exists = account != nil; s.Exists {
		var failed error
		prefix := AppendBalancePrefix(nil, name)
		s.Versions = make(map[string]uint64)
		err = view.Scan(prefix, nil, func(key, value []byte) bool {
			var balance Balance
			balance, failed = ParseBalance(value)
			s.Versions[string(key[len(prefix):])] = balance.Changes
			b = juno.AppendBytes(juno.AppendBytes(b, key[len(prefix):]), value)
			return failed == nil
		})
		err = cmp.Or(err, failed)
	}
	if err == nil && hasHolds(account) {
		prefix := journal.AppendPairKey(nil, journal.HeldPrefix, name, "")
		err = view.Scan(prefix, nil, func(key, value []byte) bool {
			b = juno.AppendBytes(juno.AppendBytes(b, key), value)
			return true
		})
	}
	digest := journal.DigestOf(b)
	s.Digest = hex.EncodeToString(digest[:])
	return s, err
}

// checkState refuses a group whose "expect state" does not match the state of an account, or of
// another key of package statekey.
func (j *journalRun) checkState(e *journal.Expectation) error {
	k, digest := statekey.Account.Key(e.Account), e.State
	// Since juno.RulesHold the digest may begin with the kind of a state key, as in "settings:…".
	if j.progress.follows(juno.RulesHold) {
		k, digest = statekey.Expected(e.Account, e.State)
	}
	switch {
	case j.shows(k):
		// The sender may read this state.
	case k.Kind() != statekey.Account:
		return refuse(juno.CodeConflict, "%q has no such state that the sender may read", e.Account)
	case !j.scope.Covers(e.Account):
		return within(j.scope, "read account", e.Account)
	default:
		return refuse(juno.CodeReserved, "account %s has no state", e.Account)
	}
	// Only the first scan of a command's preconditions waits for the store, so only the first is
	// charged for that.
	if j.cost == 0 {
		j.cost = cost.Scan
	}
	s, values, err := j.stateOfKey(k)
	j.cost += int64(stateCost + scannedCost*values)
	switch {
	case err != nil:
		return err
	case j.cost > cost.Budget:
		return refuse(hopper.CodeGas, "the preconditions of the command need more than %d gas",
			cost.Budget)
	case s.Digest != digest:
		return refuse(juno.CodeConflict, "%s has changed: it is not in the expected state",
			k.Describe())
	}
	return nil
}
