package reference

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"runtime/debug"
	"slices"

	"juno/internal/sql/substitute"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// interpreter is one execution.
type interpreter struct {
	substitute.Database
	env    *types.Env
	params []types.Value
	// steps is how much work is left.
	steps int
	// shuffler, if it is set, mixes the rows wherever SQL leaves their order open.
	shuffler *rand.Rand
	// collates says that some text has a collation.
	collates bool
	// tables has the rows of each table, by its name and parameters.
	tables map[string][]row
}

// cell is a value, or the error of computing it. Every column is computed, but an error counts only
// where the value is used.
type cell struct {
	types.Value
	err error
}

type row []cell

// binding is the current row of a source. The row is nil for the missing side of an outer join.
type binding struct {
	source *tree.Source
	row    row
}

// frame is what an expression can read: one of its fields, and all that the outer frames have.
type frame struct {
	outer    *frame
	bindings []binding
	group    *group
	// computed has the results of window functions and of set-returning calls.
	computed map[*tree.Expr]cell
	output   row
	// cte has the rows that read returns.
	cte  *tree.CTE
	read func() []row
}

// An execution ends by one of two panics: failure for an error of the statement, which a cell can
// hold, and abort for any other reason.
type (
	failure struct{ error }
	abort   struct{ error }
)

var (
	errTooLarge       = errors.New("the statement is too large for the reference")
	errUnsupported    = errors.New("the reference does not run this statement")
	errRepresentation = errors.New("a value lacks the representation of its type")
)

func check(err error) {
	if err != nil {
		panic(failure{err})
	}
}

func must[T any](v T, err error) T {
	check(err)
	return v
}

func (c cell) use() types.Value { return must(c.Value, c.err) }

func try(compute func() types.Value) (c cell) {
	defer func() {
		switch r := recover().(type) {
		case nil:
		case failure:
			c.err = r.error
		default:
			panic(r)
		}
	}()
	return cell{Value: compute()}
}

func (x *interpreter) spend(steps int) {
	x.steps -= steps
	if x.steps < 0 {
		panic(abort{errTooLarge})
	}
}

// inAnyOrder marks a list whose order SQL leaves open.
func inAnyOrder[T any](x *interpreter, list []T) []T {
	if x.shuffler == nil {
		return list
	}
	list = slices.Clone(list)
	switch x.shuffler.IntN(4) { // plans mostly read forward or backward
	case 0:
	case 1:
		slices.Reverse(list)
	default:
		x.shuffler.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
	}
	return list
}

// executor returns the reference. A seed other than 0 shuffles the rows whose order is open.
func executor(steps int, seed uint64) substitute.Executor {
	return func(
		s *tree.Statement, env *types.Env, params []types.Value, d substitute.Database,
	) (rows [][]types.Value, err error) {
		if s.Explain || s.Local {
			return nil, errUnsupported
		}
		x := &interpreter{
			Database: d, env: new(*env), params: params, steps: steps,
			tables: map[string][]row{},
		}
		x.env.Budget = x
		(&tree.Walker{Once: true, AfterExpr: func(e *tree.Expr) {
			x.collates = x.collates || e.Op == tree.OpCollate ||
				e.Op == tree.OpCall && e.Func.Native == "hopper"
		}}).Query(s.Query)
		if seed != 0 {
			x.shuffler = rand.New(rand.NewPCG(seed, 0))
		}
		defer func() {
			switch r := recover().(type) {
			case nil:
			case failure:
				err = r.error
			case abort:
				err = r.error
			default:
				panic(fmt.Sprintf("%v\n%s", r, debug.Stack()))
			}
		}()
		for _, r := range x.query(s.Query, nil) {
			var shown []types.Value
			for i, c := range r {
				if !s.Query.Columns[i].Hidden {
					shown = append(shown, c.use())
				}
			}
			rows = append(rows, shown)
		}
		return rows, nil
	}
}

// smallUnits is how many bytes, or steps of a function, count as one step.
const smallUnits = 16

// Work implements types.Budget.
func (x *interpreter) Work(steps int) error {
	x.steps -= max(steps, 0) / smallUnits
	if x.steps < 0 {
		return errTooLarge
	}
	return nil
}

// Borrow implements types.Budget.
func (x *interpreter) Borrow(bytes int) error { return x.Work(bytes) }

// Keep implements types.Budget.
func (x *interpreter) Keep(bytes int) error { return x.Work(bytes) }
