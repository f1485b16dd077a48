package state

import (
	"bytes"
	"cmp"
	"slices"

	"juno"
	"juno/internal/command/cost"
	"juno/internal/command/effects"
	"juno/internal/command/journal"
)

// A limited payee sees the reference and the log index of a payment, and not its client. Since
// juno.RulesParties those suffice to name it, and a payment stores nothing more for that.

// findReversed returns the entry that a Reverse names.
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

func (j *journalRun) findByID(e *journal.Entry) (*storedEntry, error) {
	found, err := j.entryWithID(e.ReversesID)
	if err != nil || j.sees(found) && (e.ReversesOf == "" || found.name.Client == e.ReversesOf) {
		return found, err
	}
	return nil, refuse(juno.CodeNoEntry, "no entry has the%s; one from before rules version "+
		"%d is found only by its reference", e.AppendReversed(nil), juno.RulesHold)
}

// sees reports whether the sender may learn of an entry, which may be nil. A limited sender finds
// another client's entry only if it has a posting in the scope.
func (j *journalRun) sees(e *storedEntry) bool {
	covered := func(p journal.Posting) bool { return j.scope.Covers(p.Account) }
	return e != nil && (!j.hides(e) || slices.ContainsFunc(e.Postings, covered))
}

// resolve returns the only payment that a Reverse can mean by its reference, or nil. named is the
// use of that reference by the sender or the given client, or nil.
func (j *journalRun) resolve(
	st *effects.Applied, named *storedEntry,
) (found *storedEntry, err error) {
	e := &st.Entry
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
			if found != nil { // also if one is reversed: a retry must not move on to the next
				return nil, refuse(juno.CodeNoEntry, "%q names several payments: add the log "+
					"index of one, such as index %d or index %d", e.Reverses,
					min(found.Entry(), p.Entry()), max(found.Entry(), p.Entry()))
			}
			found = p
			if anyClient {
				st.Found = use.name.Client
			}
		}
	}
	return found, nil
}

// paymentsOf returns what a reference stands for: its entry, or for a pending entry the captures
// without a reference of their own. The captures before a scheduled payment count only if an index
// tells them from that.
func (j *journalRun) paymentsOf(use *storedEntry, indexed bool) ([]*storedEntry, error) {
	own := []*storedEntry{use}
	if len(use.Postings) > 0 && (use.Posted == 0 || !indexed) {
		return own, nil
	}
	if pending, err := j.view.Get(j.pendingKey(use.name)); pending == nil || err != nil {
		return own, err
	}
	captures, err := j.entriesUnder(journal.CapturesPrefix(use.name))
	if len(captures) == 0 || use.Posted != 0 {
		captures = append(captures, use)
	}
	return captures, err
}

// findPending returns the pending entry that a Capture, an Adjust or a Void names.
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
	case st.Verb == journal.Void && j.progress.follows(juno.RulesParties):
		advice = `; name that of another client with of "CLIENT", or with index and its log index`
	default:
		advice = `; name that of another client with of "CLIENT"`
	}
	return nil, refuse(juno.CodeNoEntry, "%s has no pending entry with the reference %q%s",
		name.Client, name.Reference, advice)
}

// usesOf returns what each client has used a reference for.
func (j *journalRun) usesOf(reference string) ([]*storedEntry, error) {
	return j.entriesUnder(reference + string(rune(separator)))
}

// entriesUnder returns the entries whose stored names begin with a text, and charges for them.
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
