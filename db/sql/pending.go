package sql

import (
	"context"

	"juno"
	"juno/internal/access/budget"
	"juno/internal/query"
)

// A query may carry the uncommitted writes of a transaction (package query). They are read as
// entries that follow the head, and the last of them is the statement's present. For example, with
// the head 100 and two writes, the present is 102. The head stays the last committed entry. AS OF
// cannot go beyond it, and the tables of evidence are read at it.

// request is a query whose clock settings have been moved into clock.
type request struct {
	query.Request
	clock query.Clock
}

// basis is what a statement reads.
type basis struct {
	source    Source
	head      juno.Head   // the last committed entry
	pending   bool        // source ends with the writes of a transaction
	written   juno.Millis // the time of the uncommitted entries
	fromLog   bool        // see query.Request.FromLog
	transit   bool        // see query.Request.Transit
	contracts func(context.Context) (*contractSet, error)
	rules     uint8 // the rules version to plan for

	uncommitted bool // source ends with uncommitted entries: writes or passed deadlines
	overdue     bool // more deadlines have passed than those entries process
}

// prepare builds the basis that the writes of a request follow: the head, and then the entries of
// passed deadlines if the request asks for them. If the request has writes, it calls f with the
// view at the end of that basis. The work is limited to Options.Timeout, and its memory is charged
// to account.
func (e *Engine) prepare(
	ctx context.Context, q *request, account *budget.Account, f func(query.View[Source]) error,
) (b basis, err error) {
	b = basis{source: e.source, contracts: e.contracts, fromLog: q.FromLog, transit: q.Transit}
	if b.head, err = e.headOf(&q.Query); err != nil {
		return b, err
	}
	ctx, cancel := context.WithTimeoutCause(budget.WithAccount(ctx, account), e.options.Timeout,
		e.late)
	defer cancel()
	defer func() {
		if r := recover(); r != nil {
			err = failure(r)
		} else if ctx.Err() != nil {
			err = context.Cause(ctx)
		}
	}()
	if q.clock.Deadlines != 0 {
		if err := e.passDeadlines(ctx, &b, q.clock.Deadlines); err != nil {
			return b, err
		}
	}
	if q.Writes == nil {
		return b, nil
	}
	return b, b.withView(ctx, f)
}

// pendingBasis executes the passed deadlines and the writes of a request, and returns a basis that
// ends with their entries.
func (e *Engine) pendingBasis(ctx context.Context, q *request) (b basis, err error) {
	var account budget.Account
	account.Begin(budget.ClientOf(ctx), e.options.statementBytes(), nil)
	defer account.End()
	var source Source
	b, err = e.prepare(ctx, q, &account, func(v query.View[Source]) (err error) {
		source, err = v.WithPending(q.Writes)
		return err
	})
	if err != nil || source == nil {
		return b, err
	}
	b.pending, b.uncommitted, b.written = true, true, q.Writes.Time
	var known *contractSet
	b.source, b.contracts = source, func(ctx context.Context) (_ *contractSet, err error) {
		if known == nil {
			known, err = e.pendingContracts(ctx, source)
		}
		return known, err
	}
	return b, nil
}

// pendingContracts returns the tables of contracts after uncommitted writes. If those deploy a
// module, it is a set that no other statement gets.
func (e *Engine) pendingContracts(ctx context.Context, source Source) (*contractSet, error) {
	shared, err := e.contracts(ctx)
	if err != nil {
		return nil, err
	}
	own, err := source.Contracts(ctx)
	if err != nil || own == shared.contracts {
		return shared, err
	}
	return newContractSet(own), nil
}

// present returns the entry after which a statement reads unless it names a moment.
func (r *run) present() juno.Head {
	if r.pending {
		return r.source.Head()
	}
	return r.head
}

// presentOf returns the index that a table is read at without AS OF. Tables of evidence and tables
// local to a node never show uncommitted writes.
func (r *run) presentOf(t *tableInfo) juno.Index {
	if t.evidence || t.local {
		return r.head.Index
	}
	// No deadline changes these tables, and a front end reads them before the write that would
	// record the deadlines.
	if r.overdue && !r.provisional && (t.name == "settings" || t.name == "currencies") {
		return r.head.Index
	}
	return r.present().Index
}

// isPending reports whether a log index that a user wrote belongs to an uncommitted entry.
func (r *run) isPending(n int64) bool {
	return n > int64(r.head.Index) && n <= int64(r.present().Index)
}

// holdPending keeps the view of the uncommitted entries open for the whole statement, so that their
// memory is counted only once.
func (r *run) holdPending() error {
	if !r.pending || r.overdue {
		return nil
	}
	_, err := r.view(r.present().Index)
	return err
}
