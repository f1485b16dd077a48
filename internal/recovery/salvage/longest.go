package salvage

import (
	"context"
	"fmt"

	"juno"
	"juno/internal/storage/relay"
	"juno/snapshot"
)

// Longest is Splice up to the newest entry that any of the sources tells of. A source with another
// history is an error that names it, and is a snapshot.ErrCorrupt. An
// relay.Receiver is shown what follows its history.
func Longest(ctx context.Context, sources []*Source, to snapshot.Receiver) (*Gap, error) {
	s := newSplicer(to)
	if after := relay.Of(to).After(); after != (juno.Pos{}) {
		s.begun, s.proven, s.shown = true, true, after
	}
	return s.longest(ctx, sources)
}

// end is the newest position that a source claims to be committed.
type end struct {
	relay.Discard
	source *Source
	pos    juno.Pos
	proof  juno.Record // the last one
}

// Manifest implements snapshot.Receiver.
func (e *end) Manifest(m *snapshot.Manifest) error {
	e.reach(m.Pos)
	return nil
}

// Record implements snapshot.Receiver.
func (e *end) Record(r juno.Record) error {
	if r.Kind != juno.RecordProof {
		return nil
	}
	if c, err := juno.ParseProof(r.Bytes); err == nil {
		e.reach(c.Pos)
		e.proof = r
	}
	return nil
}

func (e *end) reach(p juno.Pos) {
	if p.Index > e.pos.Index {
		e.pos = p
	}
}

func (s *splicer) longest(ctx context.Context, sources []*Source) (*Gap, error) {
	claims := juno.Index(0)
	for _, source := range sources {
		e := &end{source: source}
		newest := func(_, last juno.Index) bool { return last >= max(source.claims, source.proven) }
		if err := source.Read(ctx, newest, e); err != nil {
			return nil, err
		}
		if 0 < e.proof.Index && e.proof.Index <= s.shown.Index {
			if err := s.to.Record(e.proof); err != nil {
				return nil, err
			}
		}
		s.ends, claims = append(s.ends, e), max(claims, source.claims, source.had, e.pos.Index)
	}
	return s.run(ctx, sources, claims)
}

// compare returns an error if a source ends at one of some proven entries, with another hash.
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

// compareRest returns an error if a source goes on after the history, and not from it.
func (s *splicer) compareRest() error {
	for _, e := range s.ends {
		if s.barred[e.source] && e.pos.Index > s.shown.Index {
			return fmt.Errorf("%w: %s has a different history, which does not continue entry %d",
				snapshot.ErrCorrupt, e.source.Name, s.shown.Index)
		}
	}
	return nil
}
