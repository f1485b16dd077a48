package sql

import (
	"context"

	"juno/internal/budget"
)

const (
	// tokenBytes is about what a token takes with its node of the syntax tree, and partBytes what
	// the rewriter allocates for a part.
	tokenBytes = 256
	partBytes  = 64
)

// meter counts the memory of parsing and rewriting one statement, and ends both, as fail does, when
// it is refused or the context ends. A nil meter counts nothing.
type meter struct {
	ctx     context.Context
	account budget.Account
	unpaid  int // bytes
	steps   int // since the last look at ctx
}

func newMeter(ctx context.Context) *meter {
	m := &meter{ctx: ctx}
	m.account.Begin(budget.ClientOf(ctx), budget.DefaultTotal()/statementShare, nil)
	return m
}

func (m *meter) close() { m.account.End() }

// spend counts n bytes.
func (m *meter) spend(n int) {
	if m == nil {
		return
	}
	if m.unpaid += n; m.unpaid < smallBytes {
		return
	}
	if err := m.account.Take(int64(m.unpaid)); err != nil {
		panic(parseError{err})
	}
	m.unpaid = 0
	m.work(stepsPerLook)
}

// work counts n steps.
func (m *meter) work(n int) {
	if m == nil {
		return
	}
	if m.steps += n; m.steps < stepsPerLook {
		return
	}
	if m.steps = 0; m.ctx.Err() != nil {
		panic(parseError{context.Cause(m.ctx)})
	}
}
