// Package reference is a second query executor, against which tests check the product's.
//
// Read compare.go first, and then interpreter.go.
//
// It interprets the resolved tree as it is written: whole scans of the log, every column computed,
// nested loops in the written order, and a subquery run anew for each row. It shares the resolver,
// the scalar functions and the reading of a whole table with the product, and no code of packages
// execute and vector. The oracles of internal/test/oracle check those shared parts.
//
// It does not run EXPLAIN, volatile functions, comparisons of hopper(), a set of records in a
// select list, ORDER BY or LIMIT in a recursive query, or an as_of that a later table supplies.
package reference

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/query"
	"juno/internal/query/reading"
	"juno/internal/sql/substitute"
	"juno/internal/sql/ties"
)

// Engine runs statements in this process, as a sql.Engine and a node.Ledger do.
type Engine interface {
	// Query starts a statement, and must pass the values of the context on to the sql.Engine.
	Query(context.Context, juno.Query) (juno.Rows, error)
}

// Outcome describes how a comparison that found no difference has ended.
type Outcome string

// The outcomes.
const (
	Agreed      Outcome = "agreed"
	Tied        Outcome = "decided by ties"
	Failed      Outcome = "failed"
	TooLarge    Outcome = "too large"
	Unsupported Outcome = "not supported"
)

// The work that a statement may take, in steps of some tens of nanoseconds.
const (
	Small = 100_000
	Large = 4_000_000
)

// shuffles is how often a statement is repeated in other orders before a difference is a fault.
const shuffles = 40

// exempt has the tests for which Check does nothing.
var exempt sync.Map

// Exempt switches Check off for a test that counts reads or allocations.
func Exempt(t testing.TB) { exempt.Store(t, true) }

// Check runs a statement on both executors, and fails the test if their rows differ.
func Check(ctx context.Context, t testing.TB, e Engine, q juno.Query, steps int) Outcome {
	t.Helper()
	_, isBenchmark := t.(*testing.B)
	if _, off := exempt.Load(t); off || isBenchmark {
		return Unsupported
	}
	outcome, err := Compare(ctx, e, q, steps)
	if err != nil {
		t.Error(err)
	}
	return outcome
}

// Compare is like Check, but returns the difference as an error. The rows must have the same signed
// bytes, apart from the order and choice of ties. Which rows meet an error depends on the plan, so
// a statement that fails on either executor is not compared.
func Compare(ctx context.Context, e Engine, q juno.Query, steps int) (Outcome, error) {
	request, err := query.Decode(q)
	if err != nil {
		return Failed, nil
	}
	if query.ClockFrom(ctx) == (query.Clock{}) {
		ctx = query.WithClock(ctx, query.Clock{Statement: juno.Millis(time.Now().UnixMilli())})
	}
	heads := map[juno.Index]bool{}
	on := func(executor substitute.Executor) ties.Runner {
		return func(q juno.Query) (juno.Rows, error) {
			other := request
			other.Query = q
			rows, err := e.Query(substitute.With(ctx, executor), other.Encode())
			if err == nil {
				heads[rows.Head().Index] = true
			}
			return rows, err
		}
	}
	outcome, err := compare(on, request.Query, steps)
	if len(heads) > 1 { // the test writes meanwhile
		return Unsupported, nil
	} else if err != nil {
		return outcome, fmt.Errorf("%s\narguments %v, scope %v: %w", q.Text, q.Args,
			scope.From(ctx), err)
	}
	return outcome, nil
}

func compare(on func(substitute.Executor) ties.Runner, q juno.Query, steps int) (Outcome, error) {
	want, err := ReadAll(on(executor(steps, 0))(q))
	if err != nil {
		return outcomeOf(err)
	}
	got, err := ReadAll(on(nil)(q))
	if err != nil {
		return outcomeOf(err)
	}
	if slices.Equal(signed(got), signed(want)) {
		return Agreed, nil
	}
	for seed := range uint64(shuffles) {
		// Package ties suspects any window. Only a reference that disagrees
		// with itself in another order shows that ties have decided.
		recorded := want
		if seed == 0 {
			recorded = got
		}
		verdict, err := ties.Compare(on(executor(2*steps, seed)), q, recorded)
		switch {
		case err != nil && !errors.Is(err, ties.ErrUndecided):
			return outcomeOf(err)
		case seed == 0 && verdict != ties.Different:
			return Agreed, nil
		case seed > 0 && verdict == ties.Different:
			return Tied, nil
		}
	}
	return "", fmt.Errorf("the executors differ\n  product: %s\nreference: %s", surplus(got, want),
		surplus(want, got))
}

func outcomeOf(err error) (Outcome, error) {
	const internalError = "XX000"
	switch q, ok := errors.AsType[*juno.QueryError](err); {
	case errors.Is(err, errRepresentation), ok && q.Code == internalError:
		return "", err
	case errors.Is(err, errTooLarge):
		return TooLarge, nil
	case errors.Is(err, errUnsupported):
		return Unsupported, nil
	}
	return Failed, nil
}

// ReadAll returns the rows of a statement, and closes it.
func ReadAll(rows juno.Rows, err error) (all [][]juno.Value, _ error) {
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		all = append(all, slices.Clone(row))
	}
	return all, rows.Err()
}

func signed(rows [][]juno.Value) (all []string) {
	for _, row := range rows {
		var b []byte
		for i := range row {
			b = reading.AppendCell(b, &row[i])
		}
		all = append(all, string(b))
	}
	return all
}

// surplus describes some rows by the first that the others lack.
func surplus(rows, others [][]juno.Value) string {
	left := map[string]int{}
	for _, row := range signed(others) {
		left[row]++
	}
	for i, row := range signed(rows) {
		left[row]--
		if left[row] < 0 {
			return fmt.Sprintf("%d rows, among them %.500s", len(rows), fmt.Sprint(rows[i]))
		}
	}
	return fmt.Sprintf("%d rows: %.500s", len(rows), fmt.Sprint(rows))
}

// Tally counts the outcomes of a generator.
type Tally map[Outcome]int

// Require logs the counts, and fails the test unless some percent of the statements have agreed.
func (c Tally) Require(t testing.TB, percent int) {
	t.Helper()
	t.Log("against the reference:", c)
	all := 0
	for _, n := range c {
		all += n
	}
	if 100*c[Agreed] < percent*all {
		t.Errorf("%d of %d statements were compared, want %d %%", c[Agreed], all, percent)
	}
}
