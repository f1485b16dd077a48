package sql

import (
	"errors"
	"hash/maphash"
	"slices"

	"juno"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"

	lite "modernc.org/sqlite/lib"
)

// A program begins as it is written, so a small join pays nothing for stored sides. Once it has
// read many rows again, it is replaced by one that stores them (join_rewrite.go), and that skips
// the rows which were returned. After any error the first program goes on likewise, so an error is
// always its own.

// rescans is the state of a program that may be replaced.
type rescans struct {
	answer           *answer
	args             []juno.Arg
	written, running *plan
	found            *rewritten // what the running program is interrupted for; may be nil
	stored           int        // sides and memos that it reads
	firstSide        int        // where its own begin in run.sides
	examined         bool       // its sides without any index are among them
	unrepeatable     bool       // it may return other rows the next time

	scanned map[*scanPlan]bool
	// wasted is the cost of repeated scans, and due that at which the sides are examined.
	wasted, due int
	// idle counts the calls of interrupts since the cost was last seen to grow.
	idle, seen int

	returned int
	checksum uint64 // of those rows
}

const (
	// wasteMin is the first value of due, as a multiple of Limits.HashCostMin.
	wasteMin = 4
	// costPerMatch divides Limits.HashCostMin into the rows of a scan that are taken for matches.
	costPerMatch = 128
	// idleMax is how many calls of interrupts one repeated row may take.
	idleMax = 64
)

// watchRescans lets the program that has just been bound be replaced.
func (a *answer) watchRescans(p *plan, args []juno.Arg) {
	if r := a.run; p.mayRescan && r.limits.HashCostMin > 0 {
		r.rescans = &rescans{
			answer: a, args: slices.Clone(args), written: p, running: p, firstSide: len(r.sides),
			scanned: map[*scanPlan]bool{}, due: wasteMin * r.limits.HashCostMin,
		}
	}
}

// countSubqueries adds what SQLite has read of subqueries since the last call. It does not count
// the rows from an automatic index, so all the work of a program with one may be wasted.
func (w *rescans) countSubqueries() {
	const reset, counter = 1, lite.SQLITE_STMTSTATUS_FULLSCAN_STEP
	a := w.answer
	w.wasted += int(lite.Xsqlite3_stmt_status(a.conn.tls, a.stmt.handle, counter, reset))
	if a.stmt.buildsIndex {
		w.wasted++
	}
}

// begin is told what the start of a scan has cost, and returns after how many rows it is wasteful.
func (w *rescans) begin(plan *scanPlan, opening int) int64 {
	if w == nil {
		return never
	}
	if !w.scanned[plan] {
		w.scanned[plan] = true
		return never
	}
	w.wasted += opening
	if !slices.ContainsFunc(plan.conditions, condition.isKey) {
		w.wasted += lookupCost
	}
	return int64(w.answer.run.limits.HashCostMin / costPerMatch)
}

// interrupts is called at intervals, and reports whether the program is to be replaced.
func (w *rescans) interrupts() bool {
	if w == nil {
		return false
	}
	w.countSubqueries()
	w.idle++
	switch {
	case w.wasted > w.seen:
		w.idle, w.seen = 0, w.wasted
	case w.idle > idleMax:
		w.due++ // for other work, which would be done again
	}
	if w.found == nil && w.wasted >= w.due {
		w.examine()
	}
	return w.found != nil
}

// examine looks for sides to store: first for those without any index, and for the others when the
// scans have cost as much as one of the whole log.
func (w *rescans) examine() {
	r, s := w.answer.run, w.written.statement
	w.due = never
	if s == nil {
		var err error
		if s, err = w.written.resolveAgain(r.ctx); err != nil {
			return
		}
	}
	w.unrepeatable = s.Local || isVolatile(s.Query)
	if w.unrepeatable && w.returned > 0 {
		return
	}
	found := w.answer.conn.rewriteSides(s, w.examined)
	if found != nil && len(found.sides)+found.memos > w.stored {
		w.found, w.stored = found, len(found.sides)+found.memos
	}
	if !w.examined {
		w.examined, w.due = true, 2*w.wasted+2*int(r.head.Index)
	}
}

func isVolatile(q *tree.Query) (found bool) {
	w := tree.Walker{Once: true, OnExpr: func(e *tree.Expr) bool {
		found = found || e.Func != nil && e.Func.Flags&types.Volatile != 0
		return true
	}}
	w.Query(q)
	return found
}

// step moves the program to its next row.
func (a *answer) step() (err error) {
	r, w := a.run, a.run.rescans
	a.more, err = a.conn.step(a.stmt)
	if w == nil {
		return err
	}
	for err != nil && !r.stopped() && !errors.Is(r.err, errUseColumns) && w.canResume() {
		err = w.resume()
	}
	if err == nil && a.more {
		w.returned, w.checksum = w.returned+1, a.withRow(w.checksum)
	}
	return err
}

func (w *rescans) canResume() bool {
	return (w.found != nil || w.running != w.written) && !(w.unrepeatable && w.returned > 0)
}

var errOtherRows = errors.New("sql: the statement has other rows when it begins again")

// resume goes on with the program that was found, or else with the one that was written.
func (w *rescans) resume() (err error) {
	a, found := w.answer, w.found
	a.abandonAttempt()
	if found == nil {
		w.running, w.due = w.written, never
		a.run.closeSides(w.firstSide) // whose memory it may need
	} else {
		w.running, w.found = found.plan, nil
		if err := a.storeAll(found, w.args); err != nil {
			return err
		}
	}
	if err := a.bindProgram(w.running, w.args); err != nil {
		return err
	}
	a.run.rescans = w
	var checksum uint64
	for n := 0; ; n++ {
		a.more, err = a.conn.step(a.stmt)
		switch {
		case err != nil, n == w.returned && checksum == w.checksum:
			return err
		case n == w.returned, !a.more:
			return errOtherRows
		}
		checksum = a.withRow(checksum)
	}
}

// withRow returns a checksum that also covers the row which SQLite stands on.
func (a *answer) withRow(checksum uint64) uint64 {
	tls := a.conn.tls
	var v types.Value
	for i := range a.stmt.columns {
		readValue(tls, lite.Xsqlite3_column_value(tls, a.stmt.handle, int32(i)), &v)
		checksum = 1000003*checksum + maphash.Comparable(digestSeed, v)
	}
	return checksum
}
