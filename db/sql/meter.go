package sql

import (
	"context"

	"juno/internal/access/budget"
)

// meter counts the memory of planning one statement, and ends the planning when memory is refused
// or the context ends. It implements resolve.Meter.
type meter struct {
	ctx     context.Context
	account budget.Account
	unpaid  int // bytes spent and not taken from account yet
	steps   int // steps since the last check of ctx
}

func newMeter(ctx context.Context) *meter {
	m := &meter{ctx: ctx}
	m.account.Begin(budget.ClientOf(ctx), budget.DefaultTotal()/statementShare, nil)
	return m
}

func (m *meter) close() { m.account.End() }

// Spend counts n bytes. It charges the account in portions of at least smallBytes, and checks the
// context after each.
func (m *meter) Spend(n int) error {
	if m.unpaid += n; m.unpaid < smallBytes {
		return nil
	}
	if err := m.account.Take(int64(m.unpaid)); err != nil {
		return err
	}
	m.unpaid = 0
	return m.Work(stepsPerLook)
}

// Work counts n steps.
func (m *meter) Work(n int) error {
	if m.steps += n; m.steps < stepsPerLook {
		return nil
	}
	m.steps = 0
	return context.Cause(m.ctx)
}
