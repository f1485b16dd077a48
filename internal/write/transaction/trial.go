package transaction

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/command/replay"
	"juno/internal/command/statekey"
	"juno/internal/query"
	"juno/internal/query/nearby"
	"juno/internal/write/submit"
)

// These constants limit the new items of one trial, and their bytes.
const trialItemsMax, trialBytesMax = 10_000, 1 << 20

// report is the result of trying the next items of a buffer.
type report struct {
	at       juno.Head // the entry after which they were tried; zero if that is unverified
	upto     int       // the index after the last item that it covers
	findings []finding // in order; an item without one applies as its text says
}

// finding is the outcome that a trial gives to an item.
type finding struct {
	juno.Outcome
	item    *item // nil if a refusal names none
	earlier bool  // the item has passed a trial before
	repeats bool  // it has the reference and the content of an entry or a step
	// moves, changes, keys and sums are as in effect.
	moves   string
	changes []query.Change
	keys    *statekey.Sets
	sums    []query.Sum
}

// admit tries the items of a buffer that were not tried yet. It drops the rows that ON CONFLICT
// skips and the permitted replays, and returns the findings of those replays. Any other refusal is
// an error.
func (s *Session) admit(ctx context.Context, b *buffer) (replays []finding, err error) {
	for b.tried < len(b.items) {
		at, err := s.trialEntry(ctx, b)
		if err != nil {
			return nil, err
		}
		r, err := s.try(ctx, b, at)
		if err != nil {
			return nil, err
		}
		// If a write that had passed before is refused at the newer entry, keep the old snapshot,
		// at which it still applies.
		earlier := slices.ContainsFunc(r.findings, func(f finding) bool {
			return isRefused(f.Outcome) && (f.earlier || f.item == nil)
		})
		if s.moves(b) && !earlier {
			s.snapshot = max(s.snapshot, r.at.Index)
		}
		for _, f := range r.findings {
			if f.Replayed && !isRefused(f.Outcome) && b.mayReplay(f.item) {
				b.drop(f.item)
				replays = append(replays, f)
			} else if err := s.take(ctx, b, f, r.at.Index); err != nil {
				return nil, err
			}
		}
		b.tried = r.upto
		for _, f := range r.findings { // a refusal that got here was skipped by ON CONFLICT
			if isRefused(f.Outcome) && !f.repeats && !b.repeatsEarlier(f.item) {
				s.skipped.add(f.item, f.Outcome, b.usesID(f.item))
			}
		}
	}
	return replays, nil
}

// take handles one finding of a trial after the entry at. It stores the results of a successful
// trial in the item, drops an item that ON CONFLICT skips, or returns the error of a refusal.
func (s *Session) take(ctx context.Context, b *buffer, f finding, at juno.Index) error {
	it := f.item
	// admit has not accepted this replay, so it is a duplicate key.
	if f.Replayed && !isRefused(f.Outcome) && it != nil {
		f.Outcome = duplicate(it, f.Outcome)
	}
	switch {
	case !isRefused(f.Outcome):
		if it != nil && !it.plain && !f.earlier {
			it.value, it.gas = f.Result.Value, f.Result.Gas
			if !it.onlySweeps() {
				it.moves = f.moves
			}
			it.changes, it.keys = append(it.changes, f.changes...), f.keys
			it.sums, it.triedAt = f.sums, at
			b.memory += f.memory()
		}
	// A write that has passed its trial before is refused now. See block.blamed.
	case f.earlier:
		s.blamed = serializationFailure("a statement failed because a concurrent write had made " +
			"an earlier one invalid")
		return refusedEarlier(f.Outcome)
	case !it.skips(f.Outcome, f.repeats):
		// The trial had only a probe for these postings, so the ledger's message, which compares
		// contents, does not apply to them.
		if it != nil && it.incomplete() && f.Result.Code == juno.CodeReference {
			f.Outcome = refusal(juno.CodeReference, "reference %q is already used",
				it.entry.Reference)
		}
		return s.refuse(ctx, b, f, at)
	// ON CONFLICT cannot skip the entry, because an earlier statement has reported some of its
	// postings as inserted.
	case it.continued():
		return insertedRowConflict()
	default:
		b.drop(it)
	}
	return nil
}

// trialEntry returns the entry after which a buffer is tried, 0 for the newest.
func (s *Session) trialEntry(ctx context.Context, b *buffer) (juno.Index, error) {
	if s.moves(b) {
		return 0, nil
	}
	if s.state == Idle || b.logged != "" {
		return s.snapshot, nil
	}
	return s.Snapshot(ctx)
}

// moves reports whether the snapshot moves forward with each statement, as at READ COMMITTED. It
// does not in a resend, which reads just before its logged command.
func (s *Session) moves(b *buffer) bool {
	return s.state != Idle && !s.level.fixed() && b.logged == ""
}

// refuse returns the error of a refused trial. If the write is refused at a fixed snapshot but
// would apply at the newest entry, the error is a serialization failure, because a retry can
// succeed.
func (s *Session) refuse(ctx context.Context, b *buffer, f finding, at juno.Index) error {
	if !s.moves(b) && s.state != Idle && b.logged == "" {
		now, err := s.tryAt(ctx, b, 0)
		if err != nil {
			return err
		}
		refused := func(f finding) bool { return isRefused(f.Outcome) || f.Replayed }
		if now.at.Index > at && !slices.ContainsFunc(now.findings, refused) {
			return serializationFailure("the write depends on a change after the snapshot")
		}
	}
	e := refusedItem(f.item, f.Outcome)
	// A statement that has checked its query is tried at the snapshot of that query instead.
	if b.logged != "" && b.loggedAt == at+1 {
		e.Message += fmt.Sprintf(" (as it was before entry %d, which has used request number %d)",
			at+1, b.request)
	}
	return e
}

// tryNext calls try with the next untried items, as many as fit into one trial. It does not pass on
// an item that is known to repeat the reference or the id of an earlier one, but makes its finding
// itself.
func (b *buffer) tryNext(try func([]*item) ([]finding, juno.Head, error)) (r report, err error) {
	copies := copies{}
	var items []*item
	size := 0
	for r.upto = b.tried; r.upto < len(b.items) && len(items) < trialItemsMax &&
		size < trialBytesMax; r.upto++ {
		it := b.items[r.upto]
		if o, twice := b.usedTwice(it); twice && it.dropped == 0 {
			r.findings = append(r.findings, finding{Outcome: o, item: it})
		} else if copies.add(it) {
			r.findings = append(r.findings,
				finding{Outcome: idUsedTwice(it.id), item: it, repeats: true})
		} else {
			items, size = append(items, it), size+len(it.Text)
		}
	}
	found, head, err := try(probing(items))
	for _, f := range found {
		f.item = f.item.probed()
		r.findings = append(r.findings, f)
	}
	r.at = head
	return r, err
}

// writes returns the steps before, followed by a step for each item.
func (s *Session) writes(before []query.Step, items []*item) *query.Writes {
	steps := append(before, stepsOf(items)...)
	return &query.Writes{Client: s.ledger.Client(), Time: s.time, Steps: steps}
}

// trySteps tries items after some steps that have passed before.
func (s *Session) trySteps(
	ctx context.Context, r query.Report, before []query.Step, items []*item, at juno.Index,
) (found []finding, head juno.Head, err error) {
	r.From = len(before)
	if len(items) == 0 {
		_, head, err = s.ask(ctx, juno.Query{Text: "SELECT 1", At: at})
		return nil, head, err
	}
	rows, head, err := s.ask(ctx, s.writes(before, items).Ask(&r, at))
	if err != nil {
		return nil, head, err
	}
	all, err := query.ReadTried(rows)
	for _, t := range all {
		if steps := len(before) + len(items); t.Step >= steps {
			return nil, head, fmt.Errorf("a trial of %d steps reports step %d", steps, t.Step+1)
		}
		f := finding{earlier: t.Step < len(before), moves: t.Moves, changes: t.Changes}
		f.Result, f.keys, f.sums = t.Result, t.Keys, t.Sums
		replay.Resolve(&f.Outcome)
		query.RestateUnapplied(&f.Result, head.Index+1)
		f.repeats = f.Replayed
		if !f.earlier {
			f.item = items[t.Step-len(before)]
		}
		if f.Replayed && f.Index > head.Index { // it repeats an earlier step, not a logged entry
			f.Outcome = refusal(juno.CodeReference,
				"the reference is used twice in the transaction")
		}
		found = append(found, f)
	}
	return found, head, err
}

// usedTwice reports whether an item has a reference or an id of an earlier item, and returns its
// outcome then. That is normally a refusal. If the items are equal and the buffer allows replays,
// it can be a replay without a log index.
func (b *buffer) usedTwice(it *item) (juno.Outcome, bool) {
	used, names := b.summarize().used, it.names()
	if it.conflict == idColumn { // check the id first, since ON CONFLICT names it
		slices.Reverse(names)
	}
	for _, n := range names {
		switch first := used[n]; {
		case first == nil:
		case n.id:
			return idUsedTwice(n.name), true
		case b.independent && !it.unique && first.Text == it.Text:
			result := juno.Result{Status: juno.StatusOK, Value: first.shown(first.value)}
			return juno.Outcome{Result: result, Replayed: true}, true
		default:
			return refusal(juno.CodeReference, "reference %q%s", n.name, query.UsedTwice), true
		}
	}
	return juno.Outcome{}, false
}

// probing returns the items that a trial executes for some new ones. Postings that do not balance
// yet cannot be tried. If they begin an entry with a reference, they are replaced by a probe: an
// entry with their reference and no effect, which shows whether the reference is used.
func probing(items []*item) (all []*item) {
	for _, it := range items {
		switch {
		case it.dropped != 0:
		case !it.incomplete():
			all = append(all, it)
		case !it.unnamed && !it.continued():
			probe := &item{entry: &journal.Entry{Reference: it.entry.Reference, Program: "(now)"}}
			probe.finish(defaults{})
			probe.replaces = it
			all = append(all, probe)
		}
	}
	return all
}

// probed returns the item that a probe stands for, and any other item as it is. A probe is
// recognized by having no statement number.
func (it *item) probed() *item {
	if it != nil && it.statement == 0 {
		return it.replaces
	}
	return it
}

// ask runs a query with a short result, and returns all rows and the head at which they were read.
func (s *Session) ask(ctx context.Context, q juno.Query) ([][]juno.Value, juno.Head, error) {
	rows, err := s.ledger.Query(nearby.Deciding(ctx), q)
	if err != nil {
		return nil, juno.Head{}, s.explainByKey(ctx, err)
	}
	defer rows.Close()
	var all [][]juno.Value
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		row = slices.Clone(row)
		for i := range row {
			row[i].Text = strings.Clone(row[i].Text)
		}
		all = append(all, row)
	}
	return all, rows.Head(), s.explainByKey(ctx, rows.Err())
}

// explainByKey names the signer's key as the cause of a failed trial, if the key has ended.
func (s *Session) explainByKey(ctx context.Context, err error) error {
	return submit.ExplainByKey(ctx, err, s.ledger.CheckKey)
}
