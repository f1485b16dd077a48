package views

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/db/effects"
	"juno/db/hopper"
	"juno/db/internal/store"
	"juno/db/state"
	"juno/internal/command/form"
	"juno/internal/command/journal"
)

// The state shows neither cosignatures, nor an account setting that a group has changed and then
// changed back. The secondary indexes of cosigned commands and altered accounts are therefore
// computed from the commands and their results, like the indexes of callers and events. This file
// also has the queries for the first two indexes and for the index of created accounts.

var setAccountWord = []byte(journal.SetAccount.String())

// present is the value of an index record whose key has all the information.
var present = []byte{1}

// AppendRare appends the index records that follow from an entry and its result, which are none for
// most entries. after is the state right after the entry.
func AppendRare(
	all []store.Record, e *juno.Entry, r *juno.Result, after state.View,
) ([]store.Record, error) {
	all, err := appendCosignedAndAltered(all, e, r)
	called, emits := hasAuthority(e), mayEmit(r)
	if !called && !emits || err != nil {
		return all, err
	}
	// Releases that lack the other two indexes can write to a ledger of earlier rules. Those rules
	// refuse the clauses, so the usual command of a token needs no lookup.
	if !called || r.Status != juno.StatusOK {
		if rules, err := state.Rules(after); rules < juno.RulesShares || err != nil {
			return all, err
		}
	}
	if called {
		all = append(all, entryRecord(store.IndexPrefix(store.IndexCalled), e.Index))
	}
	if emits {
		return appendEventRecord(all, e, r)
	}
	return all, nil
}

// appendCosignedAndAltered appends the index records of an entry that is cosigned or may have
// changed an existing account.
func appendCosignedAndAltered(
	all []store.Record, e *juno.Entry, r *juno.Result,
) ([]store.Record, error) {
	if e.Type != juno.EntryCommand {
		return all, nil
	}
	// Few entries need to be parsed. A change of an account spells out SetAccount in the command,
	// or the operation that rotates (replaces) a guard in the effects of a program. Cosigners, the
	// further signers of a command, show in the form of the payload.
	alters := r.Status == juno.StatusOK && (bytes.Contains(e.Payload, setAccountWord) ||
		strings.Contains(r.Program, string(hopper.OpRotate)))
	if !alters && !form.Is(e.Payload, form.Several) {
		return all, nil
	}
	c, malformed := juno.ParseCommand(e.Payload)
	if len(c.Cosigners) > 0 {
		all = append(all, entryRecord(store.IndexPrefix(store.IndexCosigned), e.Index))
	}
	// Outside the journal language, only a program can change an account, and its result has gas.
	builtIn := c.Language != juno.LanguageJournal && r.Gas == 0
	if !alters || malformed != nil || builtIn {
		return all, nil
	}
	statements, err := effects.AppliedBy(&c, r, verbOf)
	if err != nil {
		return nil, fmt.Errorf("entry %d: %w", e.Index, err)
	}
	for _, account := range withAnyAccount(alteredBy(statements)) {
		all = append(all, entryRecord(store.AccountPrefix(store.IndexAltered, account), e.Index))
	}
	return all, nil
}

// entryRecord returns the record whose key is a prefix followed by the index of an entry.
func entryRecord(prefix []byte, index juno.Index) store.Record {
	return store.RecordAt(juno.AppendU64(prefix, uint64(index)), present, index)
}

func createdRecord(index juno.Index) store.Record {
	return entryRecord(store.IndexPrefix(store.IndexCreated), index)
}

// alteredBy returns the accounts whose settings some statements set, or whose guards they rotate.
func alteredBy(statements []effects.Applied) (accounts []string) {
	for i := range statements {
		st := &statements[i]
		if st.Verb == journal.SetAccount {
			accounts = append(accounts, st.Account.Name)
		}
		for j := range st.Ops {
			if o := &st.Ops[j]; o.Kind == hopper.OpRotate {
				accounts = append(accounts, o.Account)
			}
		}
	}
	return accounts
}

// withAnyAccount returns the names under which an entry about some accounts is indexed: each
// account once, and store.AnyAccount. It returns nil for no accounts. It may overwrite its
// argument.
func withAnyAccount(accounts []string) []string {
	if len(accounts) == 0 {
		return nil
	}
	accounts = append(accounts, store.AnyAccount)
	slices.Sort(accounts)
	return slices.Compact(accounts)
}

// rareMax is the largest number of ranges that one call of rareEntries reads from an index.
const rareMax = 1 << 20

// rareEntries returns the entries of a range that have a record under a prefix, in an index that
// begins with the entry first. The result may have other entries too: it includes every part of the
// range for which the index was not read.
func (v *View) rareEntries(prefix []byte, first juno.Index, in span) (found spans, _ error) {
	// A ledger without the indexes has last 0, so that no part of the range is indexed.
	indexed := span{max(in.from, first), min(in.to, v.l.secondary.last+1)}
	c := v.newIndexCursor(prefix, indexed)
	defer c.close()
	for {
		more, err := c.next()
		if more && len(found) < rareMax {
			found = found.add(c.index)
			continue
		}
		// There are too many ranges. Treat the rest as if it were not indexed.
		if more {
			indexed.to = c.index
		}
		found = append(found, span{in.from, indexed.from}, span{indexed.to, in.to})
		return found.normalize().intersect(spans{in}), err
	}
}

// indexedUnderShares returns the entries that the indexes of callers and events cover in the view.
func (v *View) indexedUnderShares() (span, error) {
	rules, since, err := v.rulesAt(v.at)
	if rules < juno.RulesShares || !v.hasSecondary() {
		return span{v.at + 1, v.at + 1}, err
	}
	return span{max(since, v.l.secondary.first), v.l.secondary.last + 1}, err
}

// creatingEntries returns a superset of the entries of a range that create an account. In an open
// ledger any payment can do so.
func (v *View) creatingEntries(in span) (spans, error) {
	return v.rareEntries(store.IndexPrefix(store.IndexCreated), 1, in)
}

// alteringEntries returns a superset of the entries of a range that change the settings or the
// guard of an existing account: the named one, or any for store.AnyAccount.
func (v *View) alteringEntries(account string, in span) (spans, error) {
	return v.rareEntries(store.AccountPrefix(store.IndexAltered, account), v.l.secondary.first, in)
}

// changingEntries returns a superset of the entries of a range that create or change any account.
func (v *View) changingEntries(in span) (spans, error) {
	made, errMade := v.creatingEntries(in)
	altered, err := v.alteringEntries(store.AnyAccount, in)
	return append(made, altered...), cmp.Or(errMade, err)
}

// cosignedEntries returns a superset of the entries of a range that have a cosignature.
func (v *View) cosignedEntries(in span) (spans, error) {
	return v.rareEntries(store.IndexPrefix(store.IndexCosigned), v.l.secondary.first, in)
}
