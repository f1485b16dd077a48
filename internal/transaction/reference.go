package transaction

import (
	"context"
	"slices"

	"juno"
	"juno/internal/journal"
)

// A command that repeats a reference is replayed only as the one write of its block. Otherwise a
// block that is run twice would skip that command and apply the other writes again.

// hasSeveralWrites reports whether the block, with a buffer, has more than one write.
func (s *Session) hasSeveralWrites(b buffer) bool { return len(b.items)+len(s.applied) > 1 }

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

// probesMax is how many references one trial asks about.
const probesMax = 100

// admitIncomplete skips or refuses the new entries that do not balance yet and whose reference is
// used. They cannot be tried themselves, so an entry with the same reference and no effect is.
func (s *Session) admitIncomplete(ctx context.Context, b buffer) (buffer, error) {
	var probes []*item
	entries := make(map[*item]*item)
	for _, it := range b.newest() {
		if it.incomplete() && !it.unnamed && !it.continued() {
			probe := &item{entry: &journal.Entry{Reference: it.entry.Reference, Program: "(now)"}}
			probe.finish(defaults{})
			probes, entries[probe] = append(probes, probe), it
		}
	}
	if len(probes) == 0 {
		return b, nil
	}
	at, err := s.trialEntry(ctx, b)
	if err != nil {
		return b, err
	}
	buffered := references(b.complete())
	for chunk := range slices.Chunk(probes, probesMax) {
		for len(chunk) > 0 {
			i, err := s.findUsed(ctx, chunk, buffered, at)
			if err != nil {
				return b, err
			}
			if i < 0 {
				break
			}
			it := entries[chunk[i]]
			if !it.optional {
				return b, &refusedItem{item: it, outcome: refusal(juno.CodeReference,
					"reference %q is already used", it.entry.Reference)}
			}
			b, chunk = b.without(it), slices.Delete(chunk, i, i+1)
		}
	}
	return b, nil
}

// findUsed returns the place of a probe whose reference is buffered or in the ledger, or -1.
func (s *Session) findUsed(
	ctx context.Context, probes []*item, buffered map[string]bool, at juno.Index,
) (int, error) {
	i := slices.IndexFunc(probes, func(p *item) bool { return buffered[p.entry.Reference] })
	if i >= 0 {
		return i, nil
	}
	t, err := s.try(ctx, probes, at)
	if err != nil || !t.Replayed && t.Result.Code != juno.CodeReference {
		return -1, err
	}
	return slices.Index(probes, t.culprit), nil
}

// references returns the references that items use.
func references(items []*item) map[string]bool {
	used := make(map[string]bool)
	for _, it := range items {
		members, _ := it.Members() // admit reports the error
		for i := range members {
			used[members[i].Entry.Reference] = true
		}
	}
	return used
}
