package wal

import (
	"errors"
	"io/fs"
	"slices"
	"syscall"
)

// isolate surveys the damaged segment segments[n], which means that it reads what is left of it. It
// returns a copy of segments in which that segment belongs to a region. The region also takes in
// the neighbours that cannot be understood without it. cause is the damage that the caller met. It
// is recorded only if the survey finds none.
func isolate(o *Options, segments []*segment, n int, cause Damage) ([]*segment, *survey, error) {
	// joined reports whether segment n must share a region with its predecessor: its base is
	// unknown, or they share one already.
	joined := func(n int) bool {
		s := segments[n]
		return s.header.base.Hash == noHash || s.region != nil && s.region.first() != s.number()
	}
	from, to := n, n+1
	for to < len(segments) && joined(to) {
		to++
	}
	for {
		for from > 0 && joined(from) {
			from--
		}
		s, err := surveyRegion(o, segments, from, to)
		if err != nil {
			return nil, nil, err
		}
		if s.slots[0].hash == noHash {
			// The survey does not know the chain hash at the region's start. A truncate to that
			// entry is lost, and only the entries before the region can give the hash.
			s.certainUpTo = min(s.certainUpTo, s.lo)
		}
		// A lost truncate may have discarded entries of earlier segments. Extend the region over
		// those segments, and survey again.
		if from > 0 && s.certainUpTo < segments[from].header.base.Index {
			for from--; from > 0 && s.certainUpTo < segments[from].header.base.Index; {
				from--
			}
			continue
		}
		if len(s.causes) == 0 {
			s.causes = []Damage{cause}
		}
		segments = slices.Clone(segments)
		for k, member := range s.segments {
			damaged := *member
			damaged.region = s.region
			segments[from+k] = &damaged
		}
		return segments, s, nil
	}
}

// damageIn returns the damage that the error of a read reports. It returns false for other errors,
// and for damage that is known already.
func damageIn(err error) (Damage, bool) {
	var corrupt *CorruptError
	var path *fs.PathError
	switch {
	// The damage is known already.
	case errors.As(err, new(knownError)):
	case errors.As(err, &corrupt):
		return Damage{
			File: corrupt.File, Offset: corrupt.Offset, Reason: corrupt.Reason,
			markerMissing: corrupt.markerMissing,
		}, true
	case errors.Is(err, syscall.EIO) && errors.As(err, &path):
		return Damage{File: path.Path, Reason: path.Err.Error()}, true
	}
	return Damage{}, false
}

// tolerate calls read with the view v. In a Tolerant log, if read meets new damage, tolerate
// isolates the damage and calls read again with the new view. It does the same if a segment was
// replaced meanwhile.
func (l *Log) tolerate(v *view, read func(*view) error) error {
	err := read(v)
	// Limit the retries, so that a device with intermittent errors cannot keep a reader here
	// forever.
	for tries := 2*len(v.segments) + 4; err != nil && l.options.Tolerant && tries > 0; tries-- {
		cause, damaged := damageIn(err)
		if !damaged && !errors.Is(err, errReplaced) {
			break
		}
		if failed := l.handleDamage(v, cause); failed != nil {
			return errors.Join(err, failed)
		}
		next := l.view.Load()
		// Nothing was isolated or replaced, so another read would fail in the same way.
		if next.edition == v.edition {
			break
		}
		v = next
		err = read(v)
	}
	return err
}

// handleDamage isolates damage that a reader met through v, and notifies the Observer. If a segment
// was isolated or replaced since v, it does nothing, and the reader tries the newer view.
func (l *Log) handleDamage(v *view, cause Damage) error {
	l.writing.Lock()
	var news []Damage
	var err error
	if l.closed {
		err = ErrClosed
	} else if l.view.Load().edition == v.edition {
		news, err = l.isolate(cause)
	}
	l.writing.Unlock()
	// Notify without the lock, so that a slow Observer does not block the writer.
	l.notify(news)
	return err
}

func (l *Log) notify(news []Damage) {
	for _, d := range news {
		if l.options.Observer != nil {
			l.options.Observer.Damaged(d)
		}
	}
}

// isolate makes a region of the segment in which damage was found, publishes the new view, and
// returns the damage that was not listed before. The caller holds writing.
func (l *Log) isolate(cause Damage) ([]Damage, error) {
	v := l.view.Load()
	// The damage may also be in a region's spill file. A new survey then replaces that region.
	n := slices.IndexFunc(v.segments, func(s *segment) bool {
		return s.path == cause.File || s.region != nil && spillPath(s) == cause.File
	})
	if n < 0 {
		return nil, nil
	}
	segments := v.segments
	switch last := v.last(); {
	case n < len(segments)-1 || last.region != nil:
		// The segment is sealed, or in a region already.
	case l.unrecovered != nil:
		// The log is not writable, so its last segment cannot be sealed.
		segments = v.summarized(n, l.unrecovered.batchesEnd)
	case l.failed != nil:
		return nil, l.failed
	default:
		// Nothing may be appended to a damaged segment, so begin the next. Sealing also writes the
		// index, which helps the survey.
		if err := l.roll(last.header.oldest); err != nil {
			return nil, l.fail(err)
		}
		v = l.view.Load()
		segments = v.segments
	}
	segments, s, err := isolate(&l.options, segments, n, cause)
	if err != nil {
		return nil, err
	}
	old := v.damage()
	for _, member := range s.segments {
		// Close the cached file: it may have been removed or replaced since it was opened.
		if member.number() != v.last().number() {
			err = errors.Join(err, l.files.drop(member.number()))
		}
	}
	next := v.with(segments)
	l.proveNewRegion(next, s.region)
	l.replaceView(next)
	return slices.DeleteFunc(slices.Clone(s.found), func(d Damage) bool {
		return slices.ContainsFunc(old, func(o Damage) bool {
			return o.File == d.File && o.Offset == d.Offset && o.Last == d.Last
		})
	}), err
}

// summarized returns the view's segments for a survey of segment n. If that is the last segment, it
// gets a summary made from the index in memory. end is the offset at which its batches end.
func (v *view) summarized(n int, end int64) []*segment {
	if n < len(v.segments)-1 {
		return v.segments
	}
	last := *v.last()
	last.summary = v.index.summarize(end, v.tip)
	return append(slices.Clone(v.segments[:n]), &last)
}

// proveNewRegion proves what can be proven of a new region without any offer, and records the
// remaining damage in r.found.
func (l *Log) proveNewRegion(v *view, r *region) {
	_, _ = l.proveRegion(v, r) // what fails here fails again at the next Offer or Repair
	r.found = r.damage(v.live(r))
}

// replaceView publishes a view with other segments, and retires the regions that are not in it.
func (l *Log) replaceView(next *view) {
	old, kept := l.view.Load().regions(), next.regions()
	l.view.Store(next)
	for _, r := range old {
		if !slices.Contains(kept, r) {
			r.retire()
		}
	}
}

// damage lists the damage of a view.
func (v *view) damage() []Damage {
	all := slices.Clone(v.sideDamage)
	for _, r := range v.regions() {
		all = append(all, r.damage(v.live(r))...)
	}
	return all
}
