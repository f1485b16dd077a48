package wal

import (
	"errors"
	"io/fs"
	"slices"
	"syscall"
)

// isolate returns the segments with the one at n, and the neighbours that share its fate, made a
// region. cause is what was found, for the case that the survey finds nothing.
func isolate(o *Options, segments []*segment, n int, cause Damage) ([]*segment, *survey, error) {
	joined := func(n int) bool { // with the one before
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
			// A truncate is lost, and only the entries before it lead to the hash at which it cut.
			s.reach = min(s.reach, s.lo)
		}
		if from > 0 && s.reach < segments[from].header.base.Index {
			for from--; from > 0 && s.reach < segments[from].header.base.Index; {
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

// damageIn returns what an error of a read says about a file, if it is about damage that is new.
func damageIn(err error) (Damage, bool) {
	var corrupt *CorruptError
	var path *fs.PathError
	switch {
	case errors.As(err, new(knownError)):
	case errors.As(err, &corrupt):
		return Damage{File: corrupt.File, Offset: corrupt.Offset, Reason: corrupt.Reason}, true
	case errors.Is(err, syscall.EIO) && errors.As(err, &path):
		return Damage{File: path.Path, Reason: path.Err.Error()}, true
	}
	return Damage{}, false
}

// tolerate calls read with a view. If that meets new damage in a Tolerant log, or a segment that
// was replaced, it calls read again with a view that knows.
func (l *Log) tolerate(v *view, read func(*view) error) error {
	err := read(v)
	// A device that fails now and then must not keep a reader here for ever.
	for tries := 2*len(v.segments) + 4; err != nil && l.options.Tolerant && tries > 0; tries-- {
		cause, damaged := damageIn(err)
		if !damaged && !errors.Is(err, errReplaced) {
			break
		}
		if failed := l.found(v, cause); failed != nil {
			return errors.Join(err, failed)
		}
		next := l.view.Load()
		if next.edition == v.edition {
			break
		}
		v = next
		err = read(v)
	}
	return err
}

// found isolates damage that was met through a view, unless the segments have changed since, and
// tells the owner.
func (l *Log) found(v *view, cause Damage) error {
	l.writing.Lock()
	var news []Damage
	var err error
	if l.closed {
		err = ErrClosed
	} else if l.view.Load().edition == v.edition {
		news, err = l.isolate(cause)
	}
	l.writing.Unlock()
	l.tell(news)
	return err
}

func (l *Log) tell(news []Damage) {
	for _, d := range news {
		if l.options.Observer != nil {
			l.options.Observer.Damaged(d)
		}
	}
}

// isolate makes a region of the segment in which damage was found, and returns the damage that is
// new. The caller holds writing.
func (l *Log) isolate(cause Damage) ([]Damage, error) {
	v := l.view.Load()
	n := slices.IndexFunc(v.segments, func(s *segment) bool {
		return s.path == cause.File || s.region != nil && spillPath(s) == cause.File
	})
	if n < 0 {
		return nil, nil
	}
	segments := v.segments
	switch last := v.last(); {
	case n < len(segments)-1 || last.region != nil:
	case l.unmended != nil:
		segments = v.summarized(n, l.unmended.batchesEnd)
	case l.failed != nil:
		return nil, l.failed
	default:
		// Nothing is appended to a damaged segment, and the seal writes down the index.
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
		// An open file may be one that has lost its name.
		if member.number() != v.last().number() {
			err = errors.Join(err, l.files.drop(member.number()))
		}
	}
	next := v.with(segments)
	l.settleFound(next, s.region)
	l.replaceView(next)
	return slices.DeleteFunc(slices.Clone(s.found), func(d Damage) bool {
		return slices.ContainsFunc(old, func(o Damage) bool {
			return o.File == d.File && o.Offset == d.Offset && o.Last == d.Last
		})
	}), err
}

// summarized returns the segments of a view. If the one at n is the last, whose batches end at an
// offset, it is given a summary.
func (v *view) summarized(n int, end int64) []*segment {
	if n < len(v.segments)-1 {
		return v.segments
	}
	last := *v.last()
	last.summary = v.index.summarize(end, v.tip)
	return append(slices.Clone(v.segments[:n]), &last)
}

// settleFound proves what a new region can prove by itself, and notes what is left.
func (l *Log) settleFound(v *view, r *region) {
	_, _ = l.settle(v, r) // what fails here fails again at the next Offer or Repair
	r.found = r.damage(v.live(r))
}

// replaceView publishes a view with other segments, and retires the regions that it lacks.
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
