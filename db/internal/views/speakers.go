package views

import (
	"bytes"
	"cmp"
	"fmt"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/store"
	"juno/db/state"
	"juno/internal/command/journal"
)

// Any client can write the record of an import, or tag its own entry. Such a claim about an account
// counts only if its author spoke for the account at the time. That means that the ledger would
// have accepted an Assert from the author, the statement that vouches for an account's balance.
// This file applies the rule of that statement to the state of that time.

// author is who signed the command at an index, such as the client "shop" in entry 17.
type author struct {
	client string
	index  juno.Index
	keys   []juno.KeyID // the sender's and the cosigners'; nil: any one key of the client
	// delegated is journal.Authority.Delegated. The ledger refuses the records and the tags of such
	// a command, so it matters only for a payment that looks like the row of a statement.
	delegated bool
}

func authorOf(e *decoded) author {
	by := author{e.actor, e.Index, []juno.KeyID{e.command.Key}, e.authority.Delegated()}
	for _, c := range e.command.Cosigners {
		by.keys = append(by.keys, c.Key)
	}
	return by
}

// authorAt returns the author of a client's command. If the log has the entry, the author is read
// from it, with its cosigners. Otherwise only the given client is known.
func (v *View) authorAt(client string, index juno.Index) (author, error) {
	if index < v.l.FirstEntry() {
		return author{client: client, index: index}, nil
	}
	e, err := v.entryAt(depthOps, index)
	if err != nil {
		return author{}, err
	}
	return authorOf(e), nil
}

// SpeaksFor reports whether the signers of a retained entry spoke for an account.
func (v *View) SpeaksFor(index juno.Index, account string) (bool, error) {
	by, err := v.authorAt("", index)
	if err != nil {
		return false, err
	}
	return v.speaksFor(by, account)
}

// SpeaksFor reveals no signer, and answers only for the accounts of the scope.
func (l *limitedView) SpeaksFor(index juno.Index, account string) (bool, error) {
	if !l.scope.Covers(account) {
		return false, nil
	}
	return l.v.SpeaksFor(index, account)
}

func (v *View) storedAccount(name string) (state.Account, bool, error) {
	return store.Parsed(v.l.store, state.AppendAccountKey(nil, name), v.at, state.ParseAccount)
}

// speaksFor reports whether an author spoke for an account. An account that was opened after the
// author's entry, as by the batch of an import, is checked as it was when it was opened.
func (v *View) speaksFor(by author, name string) (bool, error) {
	if by.delegated {
		return false, nil
	}
	// An operator speaks for every account, also as the cosigner of a limited client's command. It
	// has signed the command's whole text, and could have made the same claim by itself.
	if ok, err := v.hasOperator(by); ok || err != nil {
		return ok, err
	}
	a, _, err := v.storedAccount(name)
	if err != nil {
		return false, err
	}
	candidates, err := v.signersFor(by)
	if err != nil {
		return false, err
	}
	at := max(by.index-1, a.Created, v.l.base)
	e := &juno.Entry{Index: by.index}
	if e.Time, err = v.l.times.At(max(by.index, at)); err != nil {
		return false, err
	}
	for _, signers := range candidates {
		ok, err := v.apply().SpeaksFor(v.l.store.StateAt(at), e, signers, name)
		if ok || err != nil {
			return ok, err
		}
	}
	if by.index > v.l.base {
		return false, nil
	}
	// The entry is older than the snapshot at the base, which lacks the guards and scopes of that
	// time. A right that has ended since may have left traces: the client owns the account, or has
	// debited it. The debits are searched only if the account has a guard, because otherwise its
	// owner decides.
	if a.Owner == by.client || a.Guard == nil {
		return a.Owner == by.client, nil
	}
	return v.debitedBeforeBase(by.client, name)
}

// signersFor returns the sets of keys with which an author can have signed.
func (v *View) signersFor(by author) (all [][]*juno.KeyRecord, _ error) {
	ids := by.keys
	if ids == nil {
		ids = v.keyIDsOf(by.client)
	}
	for _, id := range ids {
		k, found, err := store.Parsed(v.l.store, state.AppendKeyKey(nil, id), v.at,
			state.ParseKeyRecord)
		switch {
		case err != nil:
			return nil, err
		case !found || !k.ValidAt(by.index):
		// With unknown keys, each key is a set of its own. Known keys have signed together, as one
		// set.
		case by.keys == nil || all == nil:
			all = append(all, []*juno.KeyRecord{&k})
		default:
			all[0] = append(all[0], &k)
		}
	}
	return all, nil
}

// debitedBeforeBase reports whether the snapshot has an entry in which a client debits an account.
func (v *View) debitedBeforeBase(client, account string) (found bool, _ error) {
	if found, known := v.debited[[2]string{client, account}]; known {
		return found, nil
	}
	w := v.walkKeys([]byte{journal.ReferenceKind}, books.Keys{}, v.l.base)
	defer w.Close()
	suffix := []byte("\x00" + client)
	for !found {
		more, err := w.advance()
		if err = cmp.Or(err, v.ctx.Err()); err != nil {
			return false, err
		}
		if !more {
			break
		}
		// Skip the references of other clients, and idempotency keys.
		if !bytes.HasSuffix(w.Key, suffix) || bytes.HasPrefix(w.rest(), []byte(journal.KeyPrefix)) {
			continue
		}
		ref, err := journal.ParseReference(w.Value)
		if err != nil {
			return false, v.l.store.Damaged(fmt.Errorf("reference %.80q: %w", w.Key, err))
		}
		for _, p := range ref.Postings {
			found = found || p.Debit && p.Account == account
		}
	}
	if v.debited == nil {
		v.debited = map[[2]string]bool{}
	}
	v.debited[[2]string{client, account}] = found
	return found, nil
}
