package sql

import (
	"context"

	"juno"
	"juno/internal/access/budget"
	"juno/internal/access/scope"
	"juno/internal/query"
)

// reportCellBytes is what a cell of a query.Report takes besides its text.
const reportCellBytes = 24

// reportAnswer is the answer to a query.Report. That is a request with which a transaction tries
// its writes, or asks for the states of accounts, instead of running a statement. It has nothing to
// do with the accounting reports of report.go. All rows are computed at once, and all cells are
// texts.
type reportAnswer struct {
	columns []juno.Column
	rows    [][]string
	row     []juno.Value
	head    juno.Head
	account budget.Account // counts the rows until Close
}

// answerReport has the view at the head of a request compute the request's report.
func (e *Engine) answerReport(ctx context.Context, q *request) (_ query.Partial, err error) {
	e.mu.Lock()
	closed := e.closed
	e.mu.Unlock()
	if closed {
		return nil, ErrClosed
	}
	a := &reportAnswer{columns: q.Report.Columns()}
	a.account.Begin(budget.ClientOf(ctx), e.options.statementBytes(), nil)
	b, err := e.prepare(ctx, q, &a.account, func(v query.View[Source]) error {
		return v.Report(q.Writes, q.Report, a.add)
	})
	if err != nil {
		a.Close()
		return nil, err
	}
	a.head = b.head
	if scope.From(ctx).Limited() { // as in answer.Head
		a.head.Hash = juno.Hash{}
	}
	return a, nil
}

func (a *reportAnswer) add(row []string) error {
	bytes := 0
	for _, cell := range row {
		bytes += reportCellBytes + len(cell)
	}
	a.rows = append(a.rows, row)
	return a.account.Take(int64(bytes))
}

// Columns implements juno.Rows.
func (a *reportAnswer) Columns() []juno.Column { return a.columns }

// Next implements juno.Rows.
func (a *reportAnswer) Next() ([]juno.Value, bool) {
	if len(a.rows) == 0 {
		return nil, false
	}
	a.row = a.row[:0]
	for _, cell := range a.rows[0] {
		a.row = append(a.row, juno.TextValue(cell))
	}
	a.rows = a.rows[1:]
	return a.row, true
}

// Err implements juno.Rows.
func (*reportAnswer) Err() error { return nil }

// Head implements juno.Rows.
func (a *reportAnswer) Head() juno.Head { return a.head }

// Lacks implements query.Partial. A report reads only the state.
func (*reportAnswer) Lacks() juno.Index { return 0 }

// Close implements juno.Rows.
func (a *reportAnswer) Close() error {
	a.rows = nil
	a.account.End()
	return nil
}
