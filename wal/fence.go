package wal

// Fence durably raises the log to format 2, which programs that know only format 1 refuse with
// ErrVersion. The caller does so before it appends an entry that those programs would execute in
// another way. The formats differ in nothing else, and a log never returns to format 1.
//
// Only the goroutine that appends may call it. A failed write or sync gives ErrFailed.
func (l *Log) Fence() error {
	return l.change(func() error {
		if l.Fenced() {
			return nil
		}
		l.options.Fenced = true
		return l.roll(l.view.Load().last().header.oldest)
	})
}

// Fenced reports whether the log has format 2.
func (l *Log) Fenced() bool { return l.view.Load().last().header.fenced }
