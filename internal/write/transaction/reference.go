package transaction

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"juno"
	"juno/internal/command/journal"
)

// This file keeps a transaction that is run twice from paying twice. A command that repeats a
// reference is accepted as a replay only if it is the only write of its block. Otherwise the second
// run would skip that command and apply the other writes again. In an implicit block, such as a
// driver's batch, a replay is also accepted beside payments that have a reference or an id of their
// own.

// repetition records that the ledger already had one of the writes, so the writes that were sent
// with it may be repetitions too. It lasts from Session.Start to the next Start, and so can outlast
// a block.
type repetition struct {
	entry juno.Index // the first entry that was repeated, or 0
	// inBlock says that a write of the open block has repeated a reference, and numbered that a
	// write with a request number was repeated.
	inBlock, numbered bool
}

// Resent returns the entry that the last transaction has repeated under a request number, or 0.
func (s *Session) Resent() juno.Index {
	if s.repeated.numbered {
		return s.repeated.entry
	}
	return 0
}

// note records the replays among outcomes. If there are any, it also sets the flags that are set in
// kind.
func (r *repetition) note(kind repetition, outcomes ...juno.Outcome) {
	for _, o := range outcomes {
		if o.Err == nil && o.Replayed && o.Index != 0 {
			r.entry = cmp.Or(r.entry, o.Index)
			r.inBlock, r.numbered = r.inBlock || kind.inBlock, r.numbered || kind.numbered
		}
	}
}

// checkRepeated refuses items that would pay twice if they were sent twice, once another write that
// was sent with them has turned out to be a replay. The items of a buffer with a request number
// pass, because the number protects them.
func (s *Session) checkRepeated(st *Statement, b *buffer, items []*item) error {
	entry := cmp.Or(s.repeated.entry, st.Resent)
	if entry == 0 || b.request != 0 || !slices.ContainsFunc(items, (*item).paysUnnamed) {
		return nil
	}
	return fail("23505", "a write repeated entry %d, so the others may be repetitions too",
		entry).advise("Give each payment a reference, a payment_id or a request number.")
}

// paysUnnamed reports whether the item is live, may move money, and has neither a reference nor an
// id. Such an item might pay again if it were sent again. A reversal of a whole entry cannot pay
// twice, and counts only if a trial has listed its changes.
func (it *item) paysUnnamed() bool {
	pays := it.entry != nil || len(it.changes) > 0
	if !pays && it.moves == "" { // no trial has listed its changes
		pays = it.runsProgram() || it.Journal != nil &&
			slices.ContainsFunc(it.Journal.Statements, func(st journal.Statement) bool {
				return st.Verb == journal.Post || st.Verb == journal.Do ||
					st.Verb == journal.Capture || st.Verb == journal.Reverse && st.Entry.HasPart()
			})
	}
	return pays && it.dropped == 0 && len(it.names()) == 0
}

// mayReplay reports whether an item that repeats an earlier entry is accepted as a replay. It is
// then dropped, and its rows get the first outcome. Otherwise it is a duplicate, which is refused
// unless ON CONFLICT skips it.
func (b *buffer) mayReplay(it *item) bool {
	return it != nil && !it.unique && (b.independent || b.count <= 1)
}

// duplicate returns the refusal of a row that repeats the entry of an earlier outcome.
func duplicate(it *item, first juno.Outcome) juno.Outcome {
	if it.entry == nil {
		return repeatedCommand(first.Index)
	}
	return refusal(juno.CodeReference, "reference %q was used by entry %d for the same content",
		it.entry.Reference, first.Index)
}

// repeatedCommand returns the refusal of a command that repeats an entry.
func repeatedCommand(first juno.Index) juno.Outcome {
	return refusal(juno.CodeReference, "a reference of the transaction was used by entry %d for "+
		"the same content, so its other writes may be a repetition too", first)
}

func repeatedWithOtherWrites(first juno.Index) error {
	return Refused(repeatedCommand(first)).advise(skipUsed)
}

const skipUsed = "To skip a used reference and go on, use INSERT with ON CONFLICT DO NOTHING, or " +
	"look it up in entry_references before a CALL."

// refuseAfterReplay returns the error for a write that follows a replay in the same block.
//
// With a savepoint, the application could mistake that error for a duplicate of this write, roll
// back to the savepoint, and commit without the write. So if the write has a reference or an id,
// and a trial shows that it is no duplicate, COMMIT is made to fail too.
func (s *Session) refuseAfterReplay(ctx context.Context, st *Statement) error {
	var b buffer
	unnamed := func(it *item) bool { return len(it.names()) == 0 }
	if len(s.savepoints) > 0 && s.blamed == nil && b.add(st.Write, defaults{}) == nil &&
		!slices.ContainsFunc(b.items, unnamed) {
		_, err := s.admit(ctx, &b)
		e, refused := errors.AsType[*Error](err)
		if b.count > 0 && !(refused && e.Refusal != nil && isDuplicate(*e.Refusal)) {
			s.blamed = fail("40000", "the transaction began by repeating entry %d, so its new "+
				"writes were refused", s.repeated.entry).advise(skipUsed)
		}
	}
	return repeatedWithOtherWrites(s.repeated.entry)
}
