package views

import (
	"slices"
	"strings"

	"juno"
	"juno/db/effects"
	"juno/db/internal/books"
	"juno/db/internal/store"
	"juno/internal/command/journal"
)

// This file finds out who gave an entry the tag closing, and whether that tag counts. The tag
// removes the entry from the income statement, and any client can tag its own entry. So it counts
// only if its author spoke for the entry's accounts, which means that the author could have
// asserted their balances (see speakers.go).

// mayClose reports whether an author spoke for every account among the given ones whose reports the
// tag changes. Those are the income and expense accounts, and the conversion accounts, which are
// the equity accounts through which currencies are exchanged.
func (v *View) mayClose(by author, accounts []string) (bool, error) {
	for _, name := range accounts {
		a, _, err := v.storedAccount(name)
		if err != nil {
			return false, err
		}
		terms := termsOf(&a)
		if !books.IsResult(terms.Kind) &&
			!books.IsConversion(books.Balance{Account: name, Kind: terms.Kind}) {
			continue
		}
		if ok, err := v.speaksFor(by, name); !ok || err != nil {
			return false, err
		}
	}
	return true, nil
}

// PostedClosing reports whether a retained entry was a closing entry when it was posted.
func (v *View) PostedClosing(at books.Position) (bool, error) {
	return v.closingAsPosted(at, at.LogIndex-1)
}

// PostedClosing needs no filter: it only classifies an entry, which a report then reads through the
// scope.
func (l *limitedView) PostedClosing(at books.Position) (bool, error) {
	return l.v.PostedClosing(at)
}

// closingAsPosted implements PostedClosing. A capture inherits the tags that its pending entry had
// right after the log entry tagsAt.
func (v *View) closingAsPosted(at books.Position, tagsAt juno.Index) (bool, error) {
	e, err := v.entryAt(depthOps, at.LogIndex)
	if err != nil {
		return false, err
	}
	i := slices.IndexFunc(e.moves, func(m effects.Entry) bool { return m.Place == int(at.Entry) })
	if i < 0 {
		return false, nil
	}
	m, accounts := &e.moves[i], []string(nil)
	tagged := journal.HasClosingTag(m.Tags)
	if !tagged && e.isCommand { // only a scheduled payment is posted without its later tags
		return false, nil
	}
	for line := range m.Postings() {
		accounts = append(accounts, strings.Clone(line.Account))
	}
	// A capture inherits the tags of its pending entry. Unless it states the tag itself, the author
	// is whoever tagged the pending entry.
	if m.Captures == "" || writesClosingTag(e, m.Place) {
		return v.mayClose(authorOf(e), accounts)
	}
	// The pending entry got the tag when it was placed, or from a later Tag statement.
	pending := e.statements[m.Place].Target.Name(e.actor)
	by, tagged, err := v.pendingTagger(pending, tagsAt, tagged)
	if !tagged || err != nil {
		return false, err
	}
	return v.mayClose(by, accounts)
}

// writesClosingTag reports whether the text of a statement has the tag. It parses the text again,
// because a decoded capture also has the tags that it has inherited.
func writesClosingTag(e *decoded, place int) bool {
	if !e.isCommand {
		return false
	}
	c, err := journal.Parse(e.command.Text)
	return err == nil && journal.HasClosingTag(c.Statements[place].Entry.Tags)
}

// pendingTagger returns who last set or removed the tag closing of a pending entry, up to the log
// entry at, and whether the tag was set. If no Tag statement did, it returns the client that placed
// the entry, and placedWithTag.
func (v *View) pendingTagger(
	name journal.Name, at juno.Index, placedWithTag bool,
) (by author, set bool, _ error) {
	key := journal.AppendPairKey(nil, journal.AnnotationsPrefix, name.Reference, name.Client)
	later, _, err := store.Parsed(v.l.store, key, at, journal.ParseAnnotations)
	if err != nil {
		return by, false, err
	}
	for _, a := range later {
		if a.Key == journal.ClosingTag {
			by, err = v.authorAt(a.Signer, a.Index)
			return by, a.Value != "", err
		}
	}
	ref, err := v.reference(name.Reference, name.Client)
	if err == nil {
		by, err = v.authorAt(name.Client, ref.Index)
	}
	return by, placedWithTag, err
}
