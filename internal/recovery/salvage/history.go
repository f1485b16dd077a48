package salvage

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/internal/archive"
	"juno/internal/archive/archivefile"
	"juno/internal/directory/recovery"
	"juno/snapshot"
	"juno/snapshot/relay"
)

// History is a main source, together with other sources that supply the entries which it lacks.
type History struct {
	*Source
	// Others supply missing, damaged and newer entries. They may be of predecessors.
	Others []*Source
	// Earlier has locations that are asked only for the entries before the source's snapshot.
	Earlier []string
	// Tolerant uses the intact parts of a damaged export or archive, even without Others. Partial
	// also accepts a history that ends at a gap.
	Tolerant, Partial bool

	// Prove sets the following fields. goal is the position at which the history ends, with or
	// without a commit certificate. It is nil before Prove.
	goal *juno.Pos
	// after is the entry after which the usable span of a directory begins.
	after juno.Index
	// damaged says that a strict read of the export or archive has failed.
	damaged bool
}

// attempt is one way to read a History.
type attempt struct {
	// strict says that the main source gets a strict read.
	strict bool
	// earlier says that other sources are searched for the entries before its snapshot.
	earlier bool
	// extended says that such a source was found. History.read sets it.
	extended bool
}

// Use calls consume with a reader of the history, which consume must verify. If that fails, and
// there is another way to read the history, consume is called again. For example, a fault among the
// entries before the source's snapshot costs only those entries: the next attempt begins with the
// snapshot.
func (h *History) Use(ctx context.Context, consume func(relay.Reader) error) error {
	if h.Kind == Running {
		return h.download(ctx, consume)
	}
	a := &attempt{strict: h.isStrict(), earlier: true}
	h.endsAtGap = h.Partial
	// lost is the reason why the entries before the snapshot were given up, for the warning.
	for lost := error(nil); ; {
		var failure error
		err := consume(func(to snapshot.Receiver) error {
			failure = h.read(ctx, a, to)
			return failure
		})
		switch again := err != nil && ctx.Err() == nil; {
		// The fault may lie among the earlier entries, so begin with the snapshot instead.
		case again && a.extended:
			a, lost = &attempt{strict: a.strict}, err
			if gap, ok := errors.AsType[*Gap](failure); ok {
				lost = gap
			}
		// The strict read has met damage, and the caller accepts the parts that are intact.
		case again && a.strict && isDamage(failure) && (h.Tolerant || h.Partial):
			a, lost = &attempt{earlier: true}, nil
		case again && a.strict && h.Tolerant && h.hasAcceptedGap():
			// The chosen point may be before the gap, which the strict attempt has skipped.
			a, lost = &attempt{earlier: true}, nil
		default:
			if lost != nil && (err == nil || err.Error() != lost.Error()) {
				h.warnf(notTaken, lost)
			}
			return err
		}
	}
}

// ReadOwn shows a receiver the history from the source's own beginning on. Unlike Use, it makes
// one attempt, and does not look for the entries before the source's snapshot.
func (h *History) ReadOwn(ctx context.Context, to snapshot.Receiver) error {
	return h.read(ctx, &attempt{strict: h.isStrict()}, to)
}

// isStrict reports whether the first attempt is a strict read. That is the case for an export
// or an archive that has no Others, and is not known to be damaged.
func (h *History) isStrict() bool { return h.Kind != Directory && len(h.Others) == 0 && !h.damaged }

// isDamage reports whether an error is about damaged or missing data, which a tolerant read may get
// past. Two conflicting histories are no such damage.
func isDamage(err error) bool {
	return errors.Is(err, snapshot.ErrCorrupt) && !errors.Is(err, archive.ErrConflict)
}

// isFailure reports whether a read has failed for a reason that does not lie in the files, such
// as an outage of the storage. A conflict between two histories counts as a failure too.
func isFailure(err error) bool {
	return err != nil && !isDamage(err) && !archivefile.IsCold(err) &&
		!errors.Is(err, archive.ErrNone) && !errors.Is(err, juno.ErrNewer)
}

// findConflict fails if the source is an archive with files of two histories. A splice would
// silently follow one of them. A strict read finds the conflict before it shows the first entry, so
// only its beginning is needed. findConflict does nothing in a strict attempt, or after Prove.
func (h *History) findConflict(ctx context.Context, a *attempt, after juno.Pos) error {
	if h.Kind != Archive || a.strict || h.goal != nil {
		return nil
	}
	_, _, err := relay.Peek(func(to snapshot.Receiver) error {
		return h.Read(ctx, &relay.Tracer{Receiver: to, Given: after})
	})
	// A file that was not delivered may be the one that conflicts.
	if errors.Is(err, archive.ErrConflict) || isFailure(err) {
		return err
	} else if err != nil {
		h.warnf("%v", err)
	}
	return nil
}

// read makes one attempt to show the history to a receiver. It sets a.extended if it has found a
// source that begins before the main one.
func (h *History) read(ctx context.Context, a *attempt, to snapshot.Receiver) (err error) {
	if err := h.findConflict(ctx, a, to.After()); err != nil {
		return err
	}
	all, err := h.openSources(ctx, to.After())
	defer func() { closeAll(all...) }()
	if err != nil {
		return err
	}
	first := all[0]
	// The source begins with a snapshot, so look for the entries before it. The readings are sorted
	// so that the one which begins earliest is read first.
	if a.earlier && first.start > to.After().Index && h.Genesis(ctx) != nil {
		all = h.openEarlier(ctx, all, to.After())
		slices.SortStableFunc(all, func(a, b *reading) int { return cmp.Compare(a.start, b.start) })
		a.extended = all[0] != first
	}
	if a.strict && !a.extended {
		return h.readStrictly(ctx, nil, to)
	}
	s := newSplicer(to)
	s.goal = h.goal
	// A ledger without entries ends at its origin, which needs no certificate.
	if len(all) == 1 && first.dir != nil && first.dir.isEmpty() {
		s.goal = &juno.Pos{Hash: h.genesis.Origin()}
	}
	if err := s.findEnds(ctx, all); err != nil {
		return err
	}
	// The earlier entries are spliced in, but damage in the main source is still an error.
	if a.strict {
		first.read = h.readStrictly
	}
	gap, err := s.run(ctx, all)
	switch {
	case !s.begun && first.dir != nil && first.dir.noBase != nil:
		return fmt.Errorf("source %s: %w", h.Name, first.dir.noBase)
	case err != nil || gap == nil:
		return err
	case a.extended && gap.First <= first.start: // the snapshot lies beyond the gap
		return gap
	case !h.Partial:
		return fmt.Errorf("%w; --partial restores the entries before the gap", gap)
	}
	h.warn(gap.Error() + "; only the entries before the gap are restored")
	return nil
}

// openSources opens the source, and then the others. The caller closes them, also after an error.
// If decideEnd fails for a directory, for example because its key is locked, that is an error in a
// ledger that always has one voter, and otherwise a warning.
func (h *History) openSources(ctx context.Context, after juno.Pos) ([]*reading, error) {
	// Prove has chosen a span of the directory, and the others only fill its damaged entries.
	if h.goal != nil && h.Kind == Directory {
		d, err := h.openFilled(ctx)
		if err != nil {
			return nil, err
		}
		return []*reading{d.reading}, d.narrow(h.after, h.goal.Index)
	}
	var all []*reading
	for _, s := range append([]*Source{h.Source}, h.Others...) {
		r, err := s.open(ctx, after)
		if err != nil {
			return all, err
		}
		all = append(all, r)
		if s.timeline != nil && s.timeline.Fault != nil && !h.Partial {
			return all, fmt.Errorf("%w; --partial restores the timeline that can be verified",
				s.timeline.Fault)
		}
		if s.Ledger != h.Ledger {
			// This is a predecessor. The index is beyond every entry, so endAt cuts its history
			// only at the head that the recovery continues.
			r.endAt(archivefile.OnlyMarkers, h.genesis)
		} else if err := r.dir.decideEnd(); err != nil && recovery.Alone(s.genesis) {
			return all, err
		} else if err != nil {
			s.warn(err.Error())
		}
	}
	return all, nil
}

// readStrictly is Source.Read in the form of reading.read. It adds the remedy to the error for
// a gap or for a damaged file of an archive.
func (h *History) readStrictly(ctx context.Context, _ wanted, to snapshot.Receiver) error {
	err := h.Read(ctx, to)
	if errors.Is(err, archive.ErrGap) {
		return fmt.Errorf("%w; --partial restores the entries before the gap", err)
	} else if errors.Is(err, archive.ErrDamaged) {
		return fmt.Errorf("%w; --partial restores from the other files", err)
	}
	return err
}
