package typed

import (
	"encoding/hex"
	"slices"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/command/statekey"
	"juno/internal/query"
)

// This file has the precondition that a payment id is unused, which Write.Expect puts before the
// versions of a write, and the way in which its failure is reported.

// unusedIDs returns the preconditions that hold while the payment ids of statements are unused. It
// computes the digest of an unused id as the ledger does; docs/internals/FORMATS.md defines it.
func unusedIDs(statements []journal.Statement) (all []journal.Expectation) {
	for i := range statements {
		if id := statements[i].Entry.ID; id != "" {
			key := statekey.ID.Key(id)
			content := juno.AppendText([]byte("juno1/key-state"), string(key))
			digest := journal.DigestOf(juno.AppendText(content, "false"))
			_, state, _ := key.Expect(hex.EncodeToString(digest[:]))
			all = append(all, journal.Expectation{Account: id, State: state})
		}
	}
	return all
}

// Restate corrects the result of a command, which has the given text, for its sender. If the
// precondition that Write.Expect has added finds the payment id in use, the log says
// juno.CodeConflict, and Restate changes that to juno.CodeID. A precondition that the user has
// written keeps its code, because programs of earlier releases rely on it.
//
// An empty text means that the text could not be read. The code is then changed too, because a
// sender of a typed write takes juno.CodeConflict to mean that its payment does not exist.
func Restate(r *juno.Result, text string) {
	if id, ok := query.ChangedID(r.Code, r.Message); ok && (text == "" || isFromExpect(text)) {
		r.Code, r.Message = juno.CodeID, "the id "+id+" is in use"
	}
}

// Restate calls Restate for the outcome of each command of the batch.
func (b *Batch) Restate(outcomes []juno.Outcome) {
	for i := range outcomes {
		Restate(&outcomes[i].Result, b.Texts[i])
	}
}

// isFromExpect reports whether a command has the preconditions that Write.Expect writes for a
// payment with an id and a version: that its own ids are unused, and then nothing but versions and
// bounds.
func isFromExpect(text string) bool {
	c, err := journal.Parse(text)
	if err != nil {
		return false
	}
	ids := unusedIDs(c.Statements)
	if len(ids) == 0 || len(c.Expect) <= len(ids) || !slices.Equal(c.Expect[:len(ids)], ids) {
		return false
	}
	isOther := func(e journal.Expectation) bool { return e.State != "" || e.Since != 0 }
	return !slices.ContainsFunc(c.Expect[len(ids):], isOther)
}
