package sql

import (
	"fmt"

	"juno"

	lite "modernc.org/sqlite/lib"
)

// instantFunc is instant(x): the canonical spelling of a time, rounded down to milliseconds; an
// integer counts milliseconds since 1970.
func instantFunc(_ *conn, a *arguments, o *result) error {
	return a.time(o, func(t instant) string { return t.at.String() })
}

// instantBoundFunc is what the rewriter puts around a value that is compared with a time.
func instantBoundFunc(_ *conn, a *arguments, o *result) error { return a.time(o, instant.bound) }

// endOfDayFunc is end_of_day(t): the last millisecond of that day, UTC.
func endOfDayFunc(_ *conn, a *arguments, o *result) error {
	return a.time(o, func(t instant) string { return endOfDay(t.at).String() })
}

// time shows what f makes of the first argument, NULL for NULL.
func (a *arguments) time(o *result, f func(instant) string) error {
	t, err := a.instant(0)
	switch {
	case err != nil:
		return err
	case a.isNull(0):
		o.null()
		return nil
	}
	o.string(f(t))
	return nil
}

func (a *arguments) instant(i int) (instant, error) {
	switch a.storage(i) {
	case lite.SQLITE_NULL:
		return instant{}, nil
	case lite.SQLITE_INTEGER:
		if n := a.integer(i); n >= 0 && n <= millisMax {
			return instant{at: juno.Millis(n)}, nil
		}
	case lite.SQLITE_TEXT:
		if t, ok := parseInstant(a.text(i)); ok {
			return t, nil
		}
	}
	return instant{}, fmt.Errorf("%.40q is not a time", a.text(i))
}

// nowFunc is now(): one time for the whole statement.
func nowFunc(c *conn, _ *arguments, o *result) error {
	o.time(c.run.now())
	return nil
}

// now returns the present time for a statement. Where the caller has pinned the head, several nodes
// answer and must say the same: there it is the time of that entry.
func (r *run) now() juno.Millis {
	if r.clock == 0 {
		r.clock = r.present().Time
		if !r.pinned {
			r.clock = max(r.clock, r.options.Now())
		}
	}
	return r.clock
}

func indexAtFunc(c *conn, a *arguments, o *result) error {
	t, err := a.instant(0)
	if err != nil {
		return err
	}
	if a.isNull(0) {
		o.null()
		return nil
	}
	at, err := c.run.indexAt(t.at)
	if err == nil {
		o.index(at)
	}
	return err
}

func lastIndexFunc(c *conn, _ *arguments, o *result) error {
	o.integer(int64(c.run.head.Index))
	return nil
}
