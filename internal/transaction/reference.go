package transaction

import (
	"cmp"
	"context"
	"slices"

	"juno"
)

// A command that repeats a reference is replayed only as the one write of its block. Otherwise a
// block that is run twice would skip that command and apply the other writes again. In a driver's
// batch it is also replayed beside payments that have a reference or an id of their own.

// paysUnnamed reports whether the item would pay again if it were sent again.
func (it *item) paysUnnamed() bool {
	untried := it.Language == juno.LanguageHopper && it.moves == ""
	return (it.entry != nil || len(it.changes) > 0 || untried) && len(it.names()) == 0
}

// hasSeveralWrites reports whether the block, with a buffer, has more than one write.
func (s *Session) hasSeveralWrites(b *buffer) bool { return b.count+len(s.applied) > 1 }

// mayReplay reports whether an item that repeats an entry is skipped, with the first outcome.
func (s *Session) mayReplay(b *buffer, it *item) bool {
	return it != nil && !it.unique && (b.independent || !s.hasSeveralWrites(b))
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

func repeatedAmongWrites(first juno.Index) error {
	return Refused(repeatedCommand(first)).
		advise("To skip a used reference and go on, use INSERT with ON CONFLICT DO NOTHING.")
}

// noteRepeated applies the rule to a statement of a block that was sent at once. others says that
// earlier statements have written.
func (s *Session) noteRepeated(ctx context.Context, st *Statement, r *Result, others bool) error {
	for i := range r.Rows {
		o := r.Rows[i].Outcome
		switch {
		case !o.Replayed || isRefused(o) || st.Request != 0 && s.isRequest(ctx, o):
		case others:
			return repeatedAmongWrites(o.Index)
		default:
			s.buffer.repeated = o.Index
		}
	}
	return nil
}

// noteResent remembers that writes of the transaction were in the ledger already.
func (s *Session) noteResent(outcomes ...juno.Outcome) {
	for _, o := range outcomes {
		if o.Err == nil && o.Replayed {
			s.resent = cmp.Or(s.resent, o.Index)
		}
	}
}

// checkResent refuses new items that nothing keeps from paying twice, if the transaction is one
// that is sent again. A request number covers only the command that it is given to.
func (s *Session) checkResent(b *buffer, items []*item) error {
	if s.resent == 0 || b.request != 0 || !slices.ContainsFunc(items, (*item).paysUnnamed) {
		return nil
	}
	return fail("23505", "an earlier write repeated entry %d, so this one may be a repetition too",
		s.resent).advise("Give it a reference, a payment_id or a request number of its own.")
}
