package transaction

import (
	"slices"

	"juno"
	"juno/db/state"
	"juno/internal/command/journal"
	"juno/internal/command/statekey"
	"juno/internal/query"
)

// effect is what is known about the effect of an item.
type effect struct {
	// plain says that the whole effect follows from the text: the item changes balances, or opens
	// one account.
	plain bool
	opens string // the account that a plain item opens, or ""
	// changes come from the text of a plain item, and from the trial of any other.
	changes []query.Change

	// The remaining fields come from the item's trial.
	value   string         // the value that it returned
	gas     uint64         // the gas that it used
	moves   string         // the digest of what its programs moved
	keys    *statekey.Sets // nil if it is plain, or no trial has reported them
	sums    []query.Sum    // see amounts
	triedAt juno.Index     // the entry after which it was tried
}

// effectOf returns the effect that follows from the text of an item.
func effectOf(it *item) effect {
	switch j := it.Journal; {
	case it.entry != nil:
		return effect{plain: true} // eachChange reads the entry
	case j != nil && !j.Group:
		return effectOfStatement(&j.Statements[0])
	case it.Language == juno.LanguageJournal || it.Language == juno.LanguageHopper:
		return effect{}
	}
	// The remaining languages have commands with fixed verbs, such as a transfer.
	st, refusal := state.Parse(it.Language, it.Text)
	switch {
	case refusal != nil:
	case st.Verb == state.VerbCreateAccount:
		return effect{plain: true, opens: st.Accounts[0]}
	case st.Verb == state.VerbTransfer:
		return effect{plain: true, changes: changesOfRoute(&st)}
	// These commands are not plain, but their text gives their changes of balances.
	case st.Verb == state.VerbPrimitive || st.Verb == state.VerbAdjust:
		return effect{changes: changesOfRoute(&st)}
	}
	return effect{}
}

// effectOfStatement is effectOf for a journal command with one statement.
func effectOfStatement(st *journal.Statement) (e effect) {
	switch {
	case st.Verb == journal.Open && !st.Account.IfNotExists:
		e.plain, e.opens = true, st.Account.Name
	// Only a trial knows the amounts of a sweep.
	case st.Entry.Sweeps():
	case st.Verb == journal.Post && st.Entry.Program == "" && st.Entry.Hold == nil:
		// A forced payment is not plain: it may take a balance below its floor, and the net change
		// of plain payments must stay above the floor.
		e.plain = !st.Entry.Force
		for i := range st.Entry.Postings {
			e.changes = append(e.changes, changeOf(&st.Entry.Postings[i]))
		}
	}
	return e
}

func changeOf(p *journal.Posting) query.Change {
	return query.Change{Account: p.Account, Currency: p.Currency, Amount: p.Change()}
}

// changesOfRoute returns the changes of a statement that passes an amount along a list of accounts,
// from each to the next. An adjustment changes only its one account.
func changesOfRoute(st *state.Statement) (all []query.Change) {
	change := func(account string, a juno.Amount) query.Change {
		return query.Change{Account: account, Currency: st.Currency, Amount: a}
	}
	if st.Verb == state.VerbAdjust {
		return append(all, change(st.Accounts[0], st.Amount))
	}
	for i := range len(st.Accounts) - 1 {
		all = append(all, change(st.Accounts[i], st.Amount.Neg()),
			change(st.Accounts[i+1], st.Amount))
	}
	return all
}

// eachChange yields the known changes of balances.
func (it *item) eachChange(yield func(query.Change) bool) {
	if it.entry == nil {
		slices.Values(it.changes)(yield)
		return
	}
	for i := range it.entry.Postings {
		if !yield(changeOf(&it.entry.Postings[i])) {
			return
		}
	}
}

// uniqueName is a reference or a payment id.
type uniqueName struct {
	name string
	id   bool
}

// names returns the references and ids that an item uses up.
func (it *item) names() (all []uniqueName) {
	add := func(e *journal.Entry) {
		if e.Reference != "" {
			all = append(all, uniqueName{name: e.Reference})
		}
		if e.ID != "" {
			all = append(all, uniqueName{name: e.ID, id: true})
		}
	}
	if it.entry != nil {
		add(it.entry)
	} else if j := it.Journal; j != nil {
		add(&journal.Entry{Reference: j.Reference})
		for i := range j.Statements {
			add(&j.Statements[i].Entry)
		}
	}
	return all
}

// writtenKeys returns the keys that items are known to change, sorted. It omits the keys that they
// create.
func writtenKeys(items []*item) (all []statekey.Key) {
	type balance struct{ account, currency string }
	seen := make(map[balance]bool, len(items))
	for _, it := range items {
		if it.keys != nil {
			all = append(all, it.keys.Written...)
			continue
		}
		for c := range it.eachChange {
			if b := (balance{c.Account, c.Currency}); !seen[b] {
				seen[b], all = true, append(all, statekey.OfBalance(c.Account, c.Currency))
			}
		}
	}
	return statekey.Sorted(all)
}

// createdKeys returns the keys of the unique names that an item takes: references, payment ids and
// the account that it opens. If no trial has reported its keys and it opens no account, the last
// key is empty, and matches nothing.
func (it *item) createdKeys() (all []statekey.Key) {
	if it.keys != nil {
		return it.keys.Created
	}
	for _, n := range it.names() {
		kind := statekey.Reference
		if n.id {
			kind = statekey.ID
		}
		all = append(all, kind.Key(n.name))
	}
	return append(all, statekey.Account.Key(it.opens))
}
