package sql

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"
	"unsafe"

	"juno"
	"juno/internal/sys/budget"

	lite "modernc.org/sqlite/lib"
)

// answer is a statement being read; it implements juno.Rows.
type answer struct {
	engine  *Engine
	lane    lane // where each row after the first is computed
	conn    *conn
	plan    *plan
	run     *run
	stmt    *prepared
	columns []juno.Column
	row     []juno.Value
	texts   []byte        // of the row: its cells share one string
	ends    []int         // of the text of each cell, in texts
	shared  []byte        // where the texts of rows stay
	buffer  budget.Buffer // the longest row so far
	rowsMax int
	count   int
	bytes   int  // of the cells of the row so far
	more    bool // SQLite stands on a row that has not been returned
	broken  bool // the engine panicked: its memory cannot be trusted any more
	closed  bool
	err     error
	cancel  context.CancelCauseFunc
	timer   *time.Timer // of Options.Timeout
}

// Columns implements juno.Rows.
func (a *answer) Columns() []juno.Column { return a.columns }

// Err implements juno.Rows.
func (a *answer) Err() error { return a.err }

// Head implements juno.Rows.
func (a *answer) Head() juno.Head {
	head := a.run.head
	if a.run.limited { // two chain hashes in a row would confirm a guess of an entry
		head.Hash = juno.Hash{}
	}
	return head
}

// Lacks returns the last entry that the tables of the log could not show though the statement
// asked for it, because the ledger holds no history before; 0 for a whole answer. It is complete
// after the last row.
func (a *answer) Lacks() juno.Index {
	if !a.run.lacking {
		return 0
	}
	return a.run.first - 1
}

// Warnings implements query.Warned.
func (a *answer) Warnings() []string { return a.run.doubts.Warnings() }

// guard runs f and makes an error of a panic.
func (a *answer) guard(f func() error) {
	defer func() {
		if r := recover(); r != nil {
			a.broken, a.more = true, false
			a.err = failure(r)
		}
	}()
	if err := cmp.Or(f(), a.run.checkDropped()); err != nil {
		a.more = false
		a.err = a.translate(err)
	}
}

// start compiles the statement, binds its arguments and runs it to its first row.
func (a *answer) start(args []juno.Arg) {
	a.buffer.Account, a.run.shown = a.run.memory, a.plan.needs
	a.guard(func() error {
		if err := a.run.take(int64(a.plan.bytes())); err != nil {
			return err
		}
		if err := a.run.holdPending(); err != nil {
			return err
		}
		written := a.plan // a scan of columns replaces it
		if err := a.startAdaptively(args); err != nil {
			return err
		}
		a.warnOfImpossible(written)
		return nil
	})
}

// Next implements juno.Rows.
func (a *answer) Next() ([]juno.Value, bool) {
	if a.closed || a.err != nil || !a.more {
		return nil, false
	}
	if a.guard(a.advance); a.err != nil {
		return nil, false
	}
	if a.more {
		a.guard(a.readRow)
	}
	if !a.more {
		return nil, false
	}
	return a.row, true
}

// advance moves SQLite to the next row, except before the first one, where it stands already. It
// has a slot only meanwhile: a reader may wait for another statement before it asks for the next
// row.
func (a *answer) advance() error {
	if a.count == 0 {
		return nil
	}
	if err := a.lane.enter(a.run.ctx); err != nil {
		return err
	}
	defer a.lane.leave()
	return a.step()
}

// readRow reads the row SQLite stands on.
func (a *answer) readRow() error {
	if a.count++; a.count > a.rowsMax {
		return refuseAs(stateLimit, "LIMIT, or a condition, makes it shorter",
			"the answer has more than %d rows", a.rowsMax)
	}
	a.texts = a.texts[:0]
	if a.plan.direct != nil {
		if err := a.readDirect(); err != nil {
			return err
		}
		if err := a.reserve(len(a.texts)); err != nil {
			return err
		}
	} else if err := a.readCells(); err != nil {
		return err
	}
	if len(a.texts) > 0 {
		all, start := a.shareTexts(), 0
		for i, end := range a.ends {
			if end > start {
				a.row[i].Text = all[start:end]
			}
			start = end
		}
	}
	if a.run.stopped() {
		return context.Cause(a.run.ctx)
	}
	return nil
}

// sharedBytesMax is how much memory the texts of neighbouring rows have in common: who keeps one of
// them keeps all of it.
const sharedBytesMax = 16 << 10

// shareTexts returns the texts of the row. Memory is taken for several rows at once.
func (a *answer) shareTexts() string {
	start, n := len(a.shared), len(a.texts)
	if n > cap(a.shared)-start {
		start = 0
		a.shared = make([]byte, 0, max(n, min(2*cap(a.shared), sharedBytesMax)))
	}
	a.shared = append(a.shared, a.texts...)
	return unsafe.String(&a.shared[start], n) // nobody writes there again
}

// reserve counts a row of n bytes: it is in texts, and once more in shared.
func (a *answer) reserve(n int) error { return a.buffer.Grow(2 * int64(n)) }

func (a *answer) readCells() error {
	a.bytes = 0
	for i := range a.row {
		if err := a.readTyped(i, &a.row[i]); err != nil {
			return err
		}
		a.ends[i] = len(a.texts)
	}
	return nil
}

// cell returns the bytes of a column, which are at p, once there is memory to copy them.
func (a *answer) cell(p uintptr, column int32) (string, error) {
	// SQLite may need memory to show a value, and shows nothing without.
	if p == 0 && lite.Xsqlite3_errcode(a.conn.tls, a.conn.db) == lite.SQLITE_NOMEM {
		return "", &liteError{code: lite.SQLITE_NOMEM}
	}
	b := view(p, lite.Xsqlite3_column_bytes(a.conn.tls, a.stmt.handle, column))
	a.bytes += len(b)
	return b, a.reserve(a.bytes)
}

// Close implements juno.Rows.
func (a *answer) Close() error {
	if a.closed {
		return nil
	}
	a.closed, a.more, a.run.closing = true, false, true
	if a.stmt != nil && !a.broken {
		err := a.err
		a.guard(func() error { a.conn.reset(a.stmt); return nil })
		a.err = err
	}
	a.run.close()
	a.conn.run = nil
	a.conn.account.End()
	a.timer.Stop()
	a.cancel(nil)
	a.engine.give(a)
	return nil
}

// translate makes of an error one that tells a user something.
func (a *answer) translate(err error) error {
	var q *juno.QueryError
	var l *liteError
	switch {
	case a.run.err != nil:
		err = a.run.err
		if a.run.stopped() {
			return context.Cause(a.run.ctx) // the statement's limit, if it was that
		}
		if errors.As(err, &q) || isContextError(err) || errors.Is(err, ErrClosed) ||
			errors.Is(err, juno.ErrBusy) {
			return err
		}
		return fmt.Errorf("sql: %w", err)
	case a.run.ctx.Err() != nil:
		return context.Cause(a.run.ctx)
	case !errors.As(err, &l):
		return err
	}
	switch l.code & 0xff {
	case lite.SQLITE_NOMEM, lite.SQLITE_IOERR, lite.SQLITE_FULL: // files say what they lack
		return a.conn.account.Refusal()
	case lite.SQLITE_TOOBIG:
		return errValueTooLong
	case lite.SQLITE_AUTH:
		return refuseAs("25006", "", "%s", l.message)
	}
	return fromLite(l, stateArgument)
}

func isContextError(err error) bool {
	return errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded)
}
