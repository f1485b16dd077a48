package sql

import (
	"fmt"

	"juno"

	lite "modernc.org/sqlite/lib"
)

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
