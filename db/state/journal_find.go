package state

import (
	"bytes"
	"cmp"
	"slices"

	"juno"
	"juno/db/effects"
	"juno/internal/command/cost"
	"juno/internal/command/journal"
)

// A limited payee sees the reference and the log index of a payment, but not the client who sent
// it. Since juno.RulesParties those two are enough to name the payment, as in Reverse "order-1"
// index 128. The functions in this file find it among the uses of that reference by all clients, so
// a payment stores nothing more.

// findReversed returns the journal entry that a Reverse names, or a refusal.
func (j *journalRun) findReversed(st *effects.Applied) (*storedEntry, error) {
	e := &st.Entry
	if e.ReversesID != "" {
		return j.findByID(e)
	}
	name := journal.Name{Reference: e.Reverses, Client: cmp.Or(e.ReversesOf, j.client)}
	found, err := j.storedEntry(name)
	if err == nil && j.progress.follows(juno.RulesParties) {
		found, err = j.resolve(st, found)
	}
	advice := ""
	switch {
	case err != nil || j.sees(found):
		return found, err
	case e.OfIndex != 0:
		return nil, refuse(juno.CodeNoEntry, "entry %d has no payment with the reference%s",
			e.OfIndex, e.AppendReversed(nil))
	case e.ReversesOf == "" && j.progress.follows(juno.RulesHold):
		advice = `; name that of another client with of "CLIENT", and a payment id with Reverse id`
	}
	return nil, refuse(j.codeNoEntry(), "%s has no entry with the reference %q%s", name.Client,
		e.Reverses, advice)
}

// findByID returns the journal entry that a Reverse names by its payment id, or a refusal.
func (j *journalRun) findByID(e *journal.Entry) (*storedEntry, error) {
	found, err := j.entryWithID(e.ReversesID)
	if err != nil || j.sees(found) && (e.ReversesOf == "" || found.name.Client == e.ReversesOf) {
		return found, err
	}
	return nil, refuse(juno.CodeNoEntry, "no entry has the%s; one from before rules version "+
		"%d is found only by its reference", e.AppendReversed(nil), juno.RulesHold)
}

// sees reports whether the sender may know of a journal entry. It is false for nil. A limited
// sender finds another client's entry only if one of its postings is in the scope.
func (j *journalRun) sees(e *storedEntry) bool {
	covered := func(p journal.Posting) bool { return j.scope.Covers(p.Account) }
	// The reference of a group has no postings. A confined command may find the groups of its
	// client, and is refused if the reversal debits a hidden account.
	return e != nil && (!j.hides(e) || slices.ContainsFunc(e.Postings, covered) ||
		e.name.Client == j.client && len(e.Postings) == 0)
}

// resolve returns the payment that a Reverse means by its reference, or nil if there is none. It
// refuses a reference that could mean several payments. The argument named is the use of that
// reference by the client that the Reverse names, or else by the sender. It may be nil.
func (j *journalRun) resolve(
	st *effects.Applied, named *storedEntry,
) (found *storedEntry, err error) {
	e := &st.Entry
	// Without a named client, search the references of all clients if the Reverse gives a log
	// index, or if a limited sender has no such reference itself.
	anyClient := e.ReversesOf == "" && (e.OfIndex != 0 || named == nil && j.scope.Limited())
	var uses []*storedEntry
	if anyClient {
		uses, err = j.usesOf(e.Reverses)
	} else if named != nil {
		uses = append(uses, named)
	}
	if err != nil {
		return nil, err
	}
	for _, use := range uses {
		payments, err := j.paymentsOf(use, e.OfIndex != 0)
		if err != nil {
			return nil, err
		}
		for _, p := range payments {
			if !j.sees(p) || e.OfIndex != 0 && e.OfIndex != p.Entry() {
				continue
			}
			// A payment that is already reversed counts too. Otherwise a retry of the Reverse would
			// move on to the next payment.
			if found != nil {
				return nil, refuse(juno.CodeNoEntry, "%q names several payments: add the log "+
					"index of one, such as index %d or index %d", e.Reverses,
					min(found.Entry(), p.Entry()), max(found.Entry(), p.Entry()))
			}
			found = p
			// The text does not name the client, so the result must record it.
			if anyClient {
				st.Found = use.name.Client
			}
		}
	}
	return found, nil
}

// paymentsOf returns the payments that a reference stands for. That is its own journal entry or,
// for a pending entry, the captures that have no reference of their own.
//
// A scheduled payment that was made is itself a payment. The captures before it count only if
// indexed is true, which means that the Reverse gives a log index to tell them apart.
func (j *journalRun) paymentsOf(use *storedEntry, indexed bool) ([]*storedEntry, error) {
	own := []*storedEntry{use}
	// A pending entry has no postings, until the ledger makes it as a scheduled payment. Posted is
	// then the entry of that payment.
	if len(use.Postings) > 0 && (use.Posted == 0 || !indexed) {
		return own, nil
	}
	if pending, err := j.view.Get(j.pendingKey(use.name)); pending == nil || err != nil {
		return own, err
	}
	captures, err := j.entriesUnder(journal.CapturesPrefix(use.name))
	// Without captures, the reference itself is returned, so that checkReversible can explain why
	// it cannot be reversed.
	if len(captures) == 0 || use.Posted != 0 {
		captures = append(captures, use)
	}
	return captures, err
}

// findPending returns the pending entry that a Capture, an Adjust or a Void names, or a refusal.
func (j *journalRun) findPending(st *effects.Applied) (*pendingEntry, error) {
	index := st.Entry.OfIndex
	if index != 0 && st.Target.Client == "" {
		uses, err := j.usesOf(st.Target.Reference)
		if err != nil {
			return nil, err
		}
		for _, use := range uses {
			if use.Index == index {
				st.Found = use.name.Client
			}
		}
	}
	name := st.TargetName(j.client)
	p, err := j.pendingEntry(name)
	advice := ""
	switch {
	case err != nil || p != nil && j.mayKnow(p) && (index == 0 || index == p.Index):
		return p, err
	case index != 0:
		return nil, refuse(juno.CodeNoEntry, "entry %d placed no pending entry with the "+
			"reference %q", index, name.Reference)
	case st.Target.Client != "":
		// The statement names a client already, so there is no advice to give.
	case st.Verb == journal.Void && j.progress.follows(juno.RulesParties):
		advice = `; name that of another client with of "CLIENT", or with index and its log index`
	default:
		advice = `; name that of another client with of "CLIENT"`
	}
	return nil, refuse(juno.CodeNoEntry, "%s has no pending entry with the reference %q%s",
		name.Client, name.Reference, advice)
}

// usesOf returns the use of a reference by each client that has used it.
func (j *journalRun) usesOf(reference string) ([]*storedEntry, error) {
	return j.entriesUnder(reference + string(rune(separator)))
}

// entriesUnder returns the entries whose stored names begin with a prefix, and charges for reading
// them.
func (j *journalRun) entriesUnder(prefix string) (all []*storedEntry, failed error) {
	j.cost += cost.Scan
	start := append([]byte{journal.ReferenceKind}, prefix...)
	err := j.view.Scan(start, nil, func(key, value []byte) bool {
		reference, client, _ := bytes.Cut(key[1:], []byte{separator})
		value = bytes.Clone(value)
		ref, err := journal.ParseReference(value)
		name := journal.Name{Reference: string(reference), Client: string(client)}
		all = append(all, &storedEntry{&ref, name, value})
		j.cost += scannedCost
		failed = cmp.Or(err, j.chargeElement(value))
		return failed == nil
	})
	return all, cmp.Or(err, failed)
}
