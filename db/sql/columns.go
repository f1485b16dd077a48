package sql

import (
	"cmp"
	"errors"
	"fmt"
	"runtime"

	"juno"
	"juno/db/internal/columns"
	"juno/db/internal/vector"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
	"juno/internal/sys/budget"

	lite "modernc.org/sqlite/lib"
)

// Every statement begins by reading rows, since only the indexes know whether an account has five
// postings or a million. If it opens a long scan of a table that has columns, or has read many of
// its rows, before it has returned any, it begins again with the parts that package vector
// computes from column blocks. So a look-up pays nothing for them, not even planning.

// errUseColumns ends the first attempt of a statement.
var errUseColumns = errors.New("sql: the statement begins again with columns")

// columnUse is the state of a run concerning column blocks.
type columnUse struct {
	// watcher is the answer as long as it may begin again, and rowsLeft what it may read till then.
	watcher  *answer
	rowsLeft int
	// statement is the run's own copy of the tree, which the fragments change.
	statement *tree.Statement
	fragments []*vector.Fragment
	results   []vector.Result
	sides     []*rowFile     // see join_sides.go
	scans     []columns.Scan // that the results refer to
	part      *vector.Part   // that SQLite is running for a fragment, or nil
}

// rowsBeforeColumns returns how many rows a statement reads before it turns to columns.
func (e *Engine) rowsBeforeColumns(r *run) int {
	return max(e.limits.RowsMin, int(r.head.Index)/e.limits.EntriesPerRow)
}

// startAdaptively runs a statement to its first row.
func (a *answer) startAdaptively(args []juno.Arg) error {
	r := a.run
	var err error
	if !a.plan.hasSides {
		r.watcher, r.rowsLeft = a, a.engine.rowsBeforeColumns(r)
		err = a.startProgram(args)
		if r.watcher = nil; !errors.Is(r.err, errUseColumns) {
			return err
		}
		a.abandonAttempt()
	} else if err := a.prepareSides(args); err != nil {
		return err
	}
	withRows := a.plan
	if err = a.computeFragments(args); err == nil {
		err = a.startProgram(args)
	}
	if err == nil || a.plan == withRows || !lacksMemory(a.translate(err)) {
		return err
	}
	a.abandonAttempt() // a scan of rows keeps no groups in memory
	r.closeColumns()
	a.plan = withRows
	return a.startProgram(args)
}

// abandonAttempt ends a program that another one follows.
func (a *answer) abandonAttempt() {
	a.run.rescans = nil
	if a.stmt != nil {
		a.run.closing = true
		a.conn.reset(a.stmt)
	}
	a.stmt, a.run.err, a.run.closing = nil, nil, false
	a.run.closeHashes()
}

func lacksMemory(err error) bool {
	q, ok := errors.AsType[*juno.QueryError](err)
	return ok && q.Code == budget.StateOutOfMemory || errors.Is(err, juno.ErrBusy)
}

// closeColumns releases the results of fragments.
func (r *run) closeColumns() {
	for _, s := range r.scans {
		s.Close()
	}
	for _, result := range r.results {
		r.drop(result.Bytes)
	}
	r.closeSides(0)
	r.columnUse = columnUse{}
}

// watch is told that a cursor has read a row, or with opening is about to read its first. It
// returns errUseColumns if the statement should begin again.
func (r *run) watch(cur *cursor, opening bool) error {
	a, s := r.watcher, &cur.scan
	if a == nil || s.To < s.From+a.engine.limits.EntriesMin ||
		!vector.HasColumns(cur.table.name) {
		return nil
	}
	if opening {
		if !a.plan.whole || s.looksUp() || r.limited { // a small scope is a look-up too
			return nil
		}
	} else if r.rowsLeft--; r.rowsLeft > 0 {
		return nil
	}
	if r.watcher = nil; a.findFragments() {
		return errUseColumns
	}
	return nil
}

// looksUp reports whether a scan uses an index.
func (s *scan) looksUp() bool {
	return s.source != "" || s.target != "" || s.account != "" || s.transfer != "" ||
		s.payment != "" || s.entries.Reference != "" || s.entries.Captures != "" ||
		s.entries.TagKey != "" || s.request != 0 || s.references.isBounded() ||
		s.entries.Reverses != 0 || s.accounts.isBounded() ||
		s.entries.DateFrom != "" && s.entries.DateTo != ""
}

// findFragments reports whether column blocks can compute a part of the statement.
func (a *answer) findFragments() bool {
	r := a.run
	if a.plan.rowsOnly.Load() {
		return false
	}
	v, err := r.view(r.present().Index)
	if err != nil {
		return false
	}
	_, ok := v.View.(columns.Source)
	if r.release(v); !ok {
		return false
	}
	if r.statement, err = a.plan.resolveAgain(r.ctx); err != nil {
		return false
	}
	found := vector.Find(r.statement)
	a.plan.rowsOnly.Store(found.Fragments == nil)
	for _, f := range found.Fragments {
		// A scan of rows refuses or reports entries that are not held. It must have had its say.
		if r.first <= 1 || a.plan.explain ||
			!f.Joins() && (found.Scans == 1 && !f.Reorders || r.lacking && !f.Narrows) {
			r.fragments = append(r.fragments, f)
		}
	}
	return r.fragments != nil
}

// computeFragments gives the answer a plan that reads the results of the fragments that succeed.
func (a *answer) computeFragments(args []juno.Arg) error {
	r := a.run
	host := r.host(a.conn)
	host.LookupsMax = int(r.head.Index) / a.engine.limits.EntriesPerLookup
	host.Select = func(p *vector.Part, each func([]types.Value) error) error {
		return a.selectPart(p, args, each)
	}
	for ; host.Workers < runtime.GOMAXPROCS(0) && a.lane.tryEnter(); host.Workers++ {
		defer a.lane.leave()
	}
	for _, f := range r.fragments {
		f = r.largest(f, host)
		result, err := r.compute(f, host)
		if r.err = nil; err != nil { // the scan of rows will meet it again, if it matters
			continue
		}
		r.results, host.BytesMax = append(r.results, result), host.BytesMax-result.Bytes
		t := resultTable(f.Width(), f.Sorted())
		if err := a.conn.provideTable(t); err != nil {
			return err
		}
		f.Replace(t.name, len(r.results)-1)
	}
	if a.plan.hasSides {
		a.storeSides(args)
	}
	if err := r.tick(); err != nil || r.results == nil && r.sides == nil {
		return err
	}
	x, err := compile(r.statement, false)
	if err != nil {
		return nil // it has become too long, so the first plan stays
	}
	x.results = a.plan.results
	a.plan = &plan{executable: x, statement: r.statement, mayRescan: a.plan.mayRescan}
	return r.take(int64(x.size()))
}

// workBytes returns the memory of which fragments, hash tables and sorted lines get their shares.
func (r *run) workBytes() int64 { return cmp.Or(r.limits.BytesMax, r.options.statementBytes()) }

// host returns what package vector needs of the running program, for one goroutine.
func (r *run) host(c *conn) *vector.Host {
	natives := &nativeCalls{conn: c}
	h := &vector.Host{
		Context: r.ctx, Env: r.env, Params: r.params, Native: natives.function, Memory: r.memory,
		BytesMax: r.workBytes() / 4 * 3, // the rest is for SQLite
		Workers:  1,
	}
	h.Env.Now, h.Env.StatementTime = natives.locked(r.env.Now), natives.locked(r.env.StatementTime)
	return h
}

// selectPart implements vector.Host.Select.
func (a *answer) selectPart(
	p *vector.Part, args []juno.Arg, each func([]types.Value) error,
) error {
	r, q := a.run, p.Query
	defer func(results []vector.Result) { r.results, r.part = results, nil }(r.results)
	r.part = p
	if p.Keys != nil {
		t := resultTable(1, 0)
		if err := a.conn.provideTable(t); err != nil {
			return err
		}
		p.Bind(t.name, len(r.results))
		r.results = append(r.results, *p.Keys)
	}
	part := *r.statement
	part.Query = q
	x, err := compile(&part, false)
	if err != nil {
		return err
	}
	defer a.abandonAttempt()
	own := &plan{executable: x, statement: &part, mayRescan: a.plan.mayRescan}
	return a.eachRow(own, args, each)
}

// eachRow runs a program to its end.
func (a *answer) eachRow(p *plan, args []juno.Arg, each func([]types.Value) error) (err error) {
	c, row := a.conn, make([]types.Value, p.width)
	for err = a.runProgram(p, args); a.more && err == nil; {
		for i := range row {
			cell := lite.Xsqlite3_column_value(c.tls, a.stmt.handle, int32(i))
			if !readValue(c.tls, cell, &row[i]) {
				return c.account.Refusal()
			}
		}
		if err = each(row); err == nil {
			err = a.step()
		}
	}
	return err
}

var errNoColumns = errors.New("sql: the source has no columns")

// largest returns the plan of a join that scans the table with the most rows, so that the smaller
// ones go into hash tables. Groups come in the order of their keys, whichever it is.
func (r *run) largest(f *vector.Fragment, host *vector.Host) *vector.Fragment {
	if len(f.Others) == 0 {
		return f
	}
	estimate := func(f *vector.Fragment) (rows int) {
		r.withColumns(f, host, func(scan columns.Scan) { rows = f.Estimate(host, scan) })
		return rows
	}
	// Joined columns are slower to compute with, and estimates are rough.
	best, most := f, 2*estimate(f)
	for _, other := range f.Others {
		if rows := estimate(other); rows > most {
			best, most = other, rows
		}
	}
	return best
}

// columnsOf opens the table of a fragment. The caller releases the view after the scan.
func (r *run) columnsOf(f *vector.Fragment, host *vector.Host) (columns.Scan, *openView, error) {
	at := r.presentOf(findTable(f.Source.Table.Name))
	if f.Source.AsOf != nil {
		moment, err := f.Moment(host)
		if err != nil || moment.Class != types.Integer {
			return nil, nil, errNoColumns
		}
		if at, err = r.heldIndex(moment.Int); err != nil {
			return nil, nil, err
		}
	}
	v, err := r.view(at)
	if err != nil {
		return nil, nil, err
	}
	if source, ok := v.View.(columns.Source); ok {
		scan, err := source.Columns(f.Table, min(max(r.first, 1), at+1), at+1)
		if scan != nil && err == nil {
			f.Narrow(scan)
			return r.shownScan(scan), v, nil
		}
	}
	r.release(v)
	return nil, nil, errNoColumns
}

// withColumns calls use with the table of a fragment, if it can be scanned.
func (r *run) withColumns(f *vector.Fragment, host *vector.Host, use func(columns.Scan)) {
	defer func(err error) { r.err = err }(r.err)
	if scan, v, err := r.columnsOf(f, host); err == nil {
		defer r.release(v)
		defer scan.Close()
		use(scan)
	}
}

// compute runs a fragment.
func (r *run) compute(f *vector.Fragment, host *vector.Host) (none vector.Result, _ error) {
	scan, _, err := r.columnsOf(f, host) // the view stays open for the result
	if err != nil {
		return none, err
	}
	r.scans = append(r.scans, scan)
	result, err := f.Run(host, scan)
	if err != nil {
		r.scans = r.scans[:len(r.scans)-1]
		scan.Close()
	}
	return result, err
}

// columnSteps returns the lines that EXPLAIN adds for the parts that column blocks compute.
func (a *answer) columnSteps() (steps []string) {
	r := a.run
	if r.head.Index < a.engine.limits.EntriesMin || !a.findFragments() {
		return nil
	}
	for _, f := range r.fragments {
		step := fmt.Sprintf("USE COLUMNS OF %s (%s)", f.Source.Table.Name, f.Kind)
		if f.Narrows || !a.plan.whole || r.limited {
			step += fmt.Sprintf(" IF MORE THAN %d ROWS ARE READ", a.engine.rowsBeforeColumns(r))
		}
		steps = append(steps, step)
	}
	return steps
}
