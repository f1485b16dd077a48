package salvage

import (
	"context"
	"fmt"
	"slices"

	"juno"
	"juno/snapshot"
	"juno/snapshot/relay"
)

// Longest shows a receiver the entries after to.After(), as far as the intact parts of the
// sources reach. A source with another history causes a snapshot.ErrCorrupt that names it. At a
// gap the history ends early: the receiver has then been shown End, and the gap is returned. An
// archive that cannot be opened is an ErrUnread, because it may have the newest entries. Any
// other source that cannot be opened causes only a warning.
func Longest(ctx context.Context, sources []*Source, to snapshot.Receiver) (*Gap, error) {
	all, s := openAll(ctx, sources, to.After()), newSplicer(to)
	defer closeAll(all...)
	for _, source := range sources {
		opened := func(r *reading) bool { return r.Source == source }
		if source.Kind == Archive && !slices.ContainsFunc(all, opened) {
			return nil, fmt.Errorf("source %s: %w", source.Name, ErrUnread)
		}
	}
	for _, r := range all {
		if err := r.dir.decideEnd(); err != nil {
			r.warn(err.Error())
		}
	}
	if err := s.findEnds(ctx, all); err != nil {
		return nil, err
	}
	return s.run(ctx, all)
}

// end is the newest position that a source claims to be committed.
type end struct {
	source *reading
	pos    juno.Pos
}

// findEnds sets the entry that the splice must reach: its goal, or else the newest entry that any
// source claims. Without a goal it also notes the last position of each source, so that compare can
// detect a source with another history.
func (s *splicer) findEnds(ctx context.Context, sources []*reading) error {
	if s.goal != nil {
		// The history must reach the goal (claims), and reading stops there (until).
		s.claims, s.until = s.goal.Index, s.goal.Index
		return nil
	}
	for _, source := range sources {
		// Such a source supplies only early entries (see endAt), and says nothing about the end.
		if source.cut {
			continue
		}
		// Read only the end of the source, from its last known certificate on. The tracer keeps the
		// positions of the newest certificate (Proven) and of a snapshot (State).
		t := relay.Trace(nil)
		newest := func(_, last juno.Index) bool { return last >= source.proven }
		if err := source.read(ctx, newest, t); err != nil && !isDamage(err) { // run reports damage
			return fmt.Errorf("source %s: %w", source.Name, err)
		}
		// A source that ends within the receiver's own history adds no entry. The receiver still
		// gets its last certificate, so that it can compare the two histories.
		if t.Proof != nil && t.Proven.Index <= s.shown.Index {
			if err := s.to.Record(t.Proof.Record()); err != nil {
				return err
			}
		}
		e := &end{source, t.Proven}
		if t.State.Index > e.pos.Index {
			e.pos = t.State
		}
		// The history must reach the newest entry that the source has certified, or may have
		// acknowledged before it was damaged (source.had).
		s.ends, s.claims = append(s.ends, e), max(s.claims, source.proven, source.had, e.pos.Index)
	}
	return nil
}

// compare returns an error if the last position of a source lies among the proven entries, and has
// another hash.
func (s *splicer) compare(proven []juno.Chained) error {
	for _, e := range s.ends {
		if at := e.pos.Index; proven[0].Index <= at && at <= proven[len(proven)-1].Index &&
			proven[at-proven[0].Index].Hash != e.pos.Hash {
			return fmt.Errorf("%w: %s and %s have different histories at entry %d: leave out the "+
				"wrong one", snapshot.ErrCorrupt, e.source.Name, s.source.Name, at)
		}
	}
	return nil
}

// compareRest returns an error if a source claims entries after the end of the spliced history, and
// was set aside (splicer.barred) because its entries do not continue that history.
func (s *splicer) compareRest() error {
	for _, e := range s.ends {
		if s.barred[e.source] && e.pos.Index > s.shown.Index {
			return fmt.Errorf("%w: %s has a different history, which does not continue entry %d",
				snapshot.ErrCorrupt, e.source.Name, s.shown.Index)
		}
	}
	return nil
}
