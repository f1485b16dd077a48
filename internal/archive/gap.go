package archive

import (
	"context"
	"fmt"
	"slices"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/coverage"
)

// This file handles gaps among the entries that the ledger has dropped from its log. The ledger
// cannot fill such a gap. Its new entries still need a copy, so the archiver continues after the
// gap.

// Track makes Update and Held pass every complete listing to a tracker. A gap among the old
// entries that the tracker reports is then no error, if the archiver may continue after it.
func (o *Options) Track(t *coverage.Tracker) { o.tracker = t }

// survey passes a complete listing to the tracker, if there is one. dropped is the last entry that
// the ledger has dropped from its log.
//
// It reports whether the archiver may continue after a gap. It may if the archive has at some time
// reached entry number dropped, or if an operator has given that entry up. Otherwise the archive
// may only be behind, and another node may still archive the entries in between.
func (o *Options) survey(
	ctx context.Context, l *archivefile.Listing, dropped juno.Index,
) (reached bool, err error) {
	// Nobody waits for entries that an operator has given up.
	givenUp := len(l.Parts) > 0 && coverage.Accepted(l, dropped)
	switch {
	case o.tracker == nil:
		return givenUp || l.Last() >= dropped, nil
	// Only a process that archives may store markers.
	case o.archiver:
		err = o.tracker.SurveyAndMark(ctx, o.To, l, dropped)
	default:
		err = o.tracker.Survey(ctx, o.To, l, dropped)
	}
	// Had keeps the ranges that the archive was seen with even if they are lost, so a later loss
	// does not count.
	had := o.tracker.Last().Had
	reached = len(l.Parts) > 0 && len(had) > 0 && had[len(had)-1].Last >= dropped
	return givenUp || reached, err
}

// endsEarly returns the error of an archive whose last entry is before the beginning of the log.
func (o *Options) endsEarly(last juno.Index) error {
	remedy := "or begin another archive, which will begin with a state"
	if o.tracker != nil {
		remedy = "or give them up, and continue with a snapshot: " + o.tracker.AcceptCommand()
	}
	return fmt.Errorf("%w: %s goes up to entry %d, and entries up to %d are no longer held here: "+
		"archive from a node that holds them, %s", coverage.ErrEndsEarly, o.To, last,
		o.Ledger.Dropped(), remedy)
}

// afterAcceptedGap removes the parts that lead to a gap, if an operator has accepted that gap.
// Parts with a snapshot stay, so that a chain of the rest can begin with one. end is the last entry
// of the chain of all parts. If no accepted gap follows that entry, ok is false and nothing is
// removed.
func afterAcceptedGap(all []Part, l *archivefile.Listing) (rest []Part, end juno.Index, ok bool) {
	end = endOf(chain(all))
	if end == 0 || !coverage.Accepted(l, end+1) {
		return all, end, false
	}
	beforeGap := func(p Part) bool { return !p.State && p.To-1 <= end }
	return slices.DeleteFunc(slices.Clone(all), beforeGap), end, true
}

// skipAcceptedGap returns the parts from which a reader gets the newest entries. If there is an
// accepted gap, and a part with a snapshot leads beyond it, the parts before the gap are left out.
// Otherwise chain would choose them, because it prefers entries to a snapshot, and end at the gap.
func (r *reader) skipAcceptedGap(all []Part, l *archivefile.Listing) []Part {
	rest, end, ok := afterAcceptedGap(all, l)
	// Keep all parts if the receiver has a history of its own that ends before the gap's last
	// entry, because a snapshot cannot continue that history. Keep them also if the rest leads no
	// further.
	has := r.after.Index
	needsMissing := has > 0 && (has <= end || coverage.Accepted(l, has+1))
	if !ok || needsMissing || endOf(chain(rest)) <= end {
		return all
	}
	return rest
}

// skipReceivedGap returns the parts from which the receiver gets its new entries. It needs no part
// with entries that it has already, so placeholders lead across any gap among those. A standby thus
// goes on following an archive that has lost an old file.
func (r *reader) skipReceivedGap(all []Part) []Part {
	has := r.after.Index
	continues := func(p Part) bool { return p.From > 1 && p.From <= has+1 && p.To > has }
	// A chain that begins with a later snapshot has no entries that continue the receiver's.
	whole := chain(all)
	reaches := len(whole) > 0 && endOf(whole) > has && (!whole[0].State || whole[0].To <= has+1)
	if reaches || !slices.ContainsFunc(all, continues) {
		return all
	}
	var rest []Part
	for _, p := range all {
		if continues(p) {
			rest = append(rest, Part{From: 1, To: p.From})
		}
		if p.From > 1 && p.To > has {
			rest = append(rest, p)
		}
	}
	return rest
}

// track tells the tracker, if there is one, that the archive has the entries (after, last].
func (o *Options) track(after, last juno.Index) error {
	if o.tracker == nil {
		return nil
	}
	return o.tracker.Add(coverage.Range{First: after + 1, Last: last})
}

// bridge returns a list of parts from which a chain can be made despite a gap among the dropped
// entries. dropped is the last entry that the ledger has dropped from its log.
//
// It keeps the parts that reach that entry or a later one, unless they begin with entry 1. It adds
// placeholders that lead from entry 1 to the beginning of the log, and to each kept part that
// begins earlier. For example, with dropped 500 and the parts 1-100 and 401-600, it returns the
// part 401-600 and placeholders for 1-400 and 1-500.
func bridge(all []Part, dropped juno.Index) []Part {
	var parts []Part
	for _, p := range all {
		if p.From == 1 || p.To <= dropped {
			continue
		}
		if p.From <= dropped {
			parts = append(parts, Part{From: 1, To: p.From})
		}
		parts = append(parts, p)
	}
	return append(parts, Part{From: 1, To: dropped + 1})
}

// survey is like Options.survey, but also forbids continuing after a damaged part with dropped
// entries. The tracker sees only the names of parts, and takes such a part for intact.
func (h *holding) survey(
	ctx context.Context, l *archivefile.Listing, dropped juno.Index,
) (bool, error) {
	reached, err := h.Options.survey(ctx, l, dropped)
	return reached && !h.damagedPast, err
}

// afterGap ends a round that has continued after a gap. An archive that has lost its first part, or
// whose parts after an accepted gap form no chain to its end, gets a part with a snapshot, so that
// it can be restored. Otherwise the gap is an error, unless the tracker reports it.
func (o *Options) afterGap(ctx context.Context, certified juno.Index) error {
	if o.listing.needsSnapshot {
		// The new part begins with entry 1, so the next listing must be complete. Writing from
		// entry 0 gives a snapshot, because the log has dropped its first entries.
		o.listing.from = 0
		return o.writeAll(ctx, 0, certified)
	}
	if o.tracker == nil || len(o.tracker.Last().Missing) == 0 { // a tracker sees no damaged file
		return corruptError{fmt.Errorf("%w: it lacks entry %d, and entries up to %d are no longer "+
			"held here; the later ones are archived", ErrGap, o.listing.gap, o.Ledger.Dropped())}
	}
	return nil
}

// writeAll archives the entries (after, certified], in as many parts as they need.
func (o *Options) writeAll(ctx context.Context, after, certified juno.Index) (err error) {
	for after < certified && err == nil {
		after, err = o.writeNext(ctx, after, certified)
	}
	return err
}

// fillBeforeSnapshot archives the whole log of a ledger whose archive begins with a snapshot inside
// that log. The entries before the snapshot could otherwise never be dropped. It then repeats
// holding.last with a complete listing, and returns the result.
func (h *holding) fillBeforeSnapshot(ctx context.Context) (juno.Index, error) {
	if err := h.writeAll(ctx, h.Ledger.Dropped(), h.updated); err != nil {
		return 0, err
	}
	h.listing.from = 0
	return h.last()
}
