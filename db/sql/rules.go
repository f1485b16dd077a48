package sql

import (
	"context"
	"errors"
	"strconv"

	"juno"
	"juno/internal/query"
	"juno/internal/sql/resolve"
)

// The rules version of a ledger can change the meaning of a statement. For example, it decides
// whether a date after AS OF means the start or the end of its day (package resolve).
//
// The version at the statement's head decides, so that all nodes agree. That head is final only
// after the statement has been planned and has waited for the times that it names (moment.go). So
// the first plan uses the version that was seen last, and is made again if that was wrong.

// otherRules is the error for a plan that was made for the wrong rules version. Its value is the
// right version.
type otherRules uint8

func (otherRules) Error() string { return "sql: the plan is for another rules version" }

// planAndBegin begins a statement with its plan for the rules version at its head.
func (e *Engine) planAndBegin(ctx context.Context, q *juno.Query, b basis) (*answer, error) {
	b.rules = uint8(e.lastRules.Load())
	for {
		p, err := e.planWith(ctx, q.Text, resolve.Arguments(q.Args), b)
		if err != nil {
			return nil, err
		}
		a, err := e.begin(ctx, p, q, b)
		actual, again := errors.AsType[otherRules](err)
		if !again {
			return a, err
		}
		b.rules = uint8(actual)
		e.lastRules.Store(uint32(actual))
	}
}

// checkRules returns otherRules if a plan does not fit the rules version at a log index.
func (e *Engine) checkRules(ctx context.Context, p *plan, at juno.Index, fromLog bool) error {
	if !p.byRules {
		return nil
	}
	rules, err := e.rulesAt(ctx, at, fromLog)
	if err == nil && rules != p.rules {
		return otherRules(rules)
	}
	return err
}

// rulesAt returns the rules version at a log index. Unless fromLog is set, it may come from a
// cache.
func (e *Engine) rulesAt(ctx context.Context, at juno.Index, fromLog bool) (uint8, error) {
	v, err := e.source.View(ctx, at)
	if err != nil {
		return 0, err
	}
	defer v.Close()
	// The views of package db have a direct method. For any other view, read the table settings.
	own, ok := v.(query.View[Source])
	if !ok {
		return statedRules(v)
	}
	if !fromLog {
		own.UseBlocks()
	}
	return own.Rules()
}

// statedRules returns the setting rules_version. A view without that setting gets the newest
// version.
func statedRules(v View) (uint8, error) {
	rows, err := v.Settings()
	if err != nil {
		return 0, err
	}
	defer rows.Close()
	for {
		row, err := rows.Next()
		if row == nil || err != nil {
			return juno.RulesVersion(), err
		}
		if row.Name == "rules_version" {
			n, err := strconv.ParseUint(row.Value, 10, 8)
			return uint8(n), err
		}
	}
}
