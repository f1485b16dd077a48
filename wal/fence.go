package wal

// Fence durably raises the log to format 2, which programs that know only format 1 refuse with
// ErrVersion. The caller does so before it appends an entry that those programs would execute in
// another way. The formats differ in nothing else, and a log never returns to format 1.
//
// Only the goroutine that appends may call it. A failed write or sync gives ErrFailed.
func (l *Log) Fence() error { return l.raise(fencedVersion) }

// FenceTail is like Fence, but raises the log to format 3. The caller does so once every new entry
// must be in an archive before it is appended, which the programs of format 2 would not ensure.
func (l *Log) FenceTail() error { return l.raise(tailVersion) }

func (l *Log) raise(version byte) error {
	return l.change(func() error {
		newest := &l.view.Load().last().header
		if newest.version() >= version {
			return nil
		}
		l.options.raised = version
		return l.roll(newest.oldest)
	})
}

// Fenced reports whether the log has format 2 or a later one.
func (l *Log) Fenced() bool { return l.view.Load().last().header.fences > 0 }

// fences returns the least value of segmentHeader.fences for a new segment.
func (o *Options) fences() byte {
	if o.Fenced {
		return max(o.raised, fencedVersion) - formatVersion
	}
	return max(o.raised, formatVersion) - formatVersion
}
