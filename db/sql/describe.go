package sql

import (
	"context"
	"slices"
	"strings"

	"juno"
	"juno/internal/sql/resolve"
)

// Some callers name the kinds of their arguments only once they know what a statement takes: some
// drivers of PostgreSQL ask before they send a value. The kind of a parameter is inferred from its
// context: a column that it is compared with, an operator, an argument of a function. A parameter
// without such a context takes a text.

// Describe returns what a statement takes and returns without running it: the kind of every
// argument by position, and the columns. given has the kinds that the caller already knows, and
// Null for the others. The tables of contracts are looked up as they are now.
func (e *Engine) Describe(
	ctx context.Context, text string, given []juno.ValueKind,
) (args []juno.ValueKind, columns []juno.Column, err error) {
	return describeWith(text, given, func(shape []resolve.Argument) (*plan, error) {
		return e.plan(ctx, text, shape)
	})
}

// Describe is Engine.Describe without an engine. It knows only the given tables of contracts, and
// assumes the newest rules version.
func Describe(
	text string, given []juno.ValueKind, contracts []juno.TableInfo,
) (args []juno.ValueKind, columns []juno.Column, err error) {
	set := &contractSet{tables: make(map[string]*ContractTable)}
	for _, t := range contracts {
		if len(t.Columns) > 0 { // the first one is the key
			set.tables[strings.ToLower(t.Name)] = &ContractTable{Columns: t.Columns[1:]}
		}
	}
	return describeWith(text, given, func(shape []resolve.Argument) (*plan, error) {
		contracts := func() *contractSet { return set }
		return makePlanWithin(context.Background(), text, shape, basis{rules: juno.RulesVersion()},
			contracts)
	})
}

// describeWith implements the Describe functions. planFor plans the statement for a shape, which is
// the list of the kinds of its arguments.
func describeWith(
	text string, given []juno.ValueKind, planFor func([]resolve.Argument) (*plan, error),
) (args []juno.ValueKind, columns []juno.Column, err error) {
	names, count, err := Parameters(text)
	if err != nil {
		return nil, nil, err
	}
	if len(names) > 0 {
		return nil, nil, refuse("write ?1 or $1", "the parameters of the statement have names")
	}
	if count > juno.ArgsMax {
		return nil, nil, refuse("", "%d parameters, at most %d", count, juno.ArgsMax)
	}
	shape := make([]resolve.Argument, count)
	open := false
	for i := range shape {
		if i < len(given) {
			shape[i].Kind = given[i]
		}
		if shape[i].Kind == juno.Null {
			shape[i].Kind, open = openKind, true
		}
	}
	// Plan once to infer the unknown kinds, and then again with them, as an execution would.
	if open {
		p, err := planFor(shape)
		if err != nil {
			return nil, nil, err
		}
		shape = slices.Clone(shape)
		for i := range shape {
			if shape[i].Kind == openKind {
				shape[i].Kind = p.takes[i]
			}
		}
	}
	p, err := planFor(shape)
	if err != nil {
		return nil, nil, err
	}
	for _, a := range shape {
		args = append(args, a.Kind)
	}
	return args, p.shown(), nil
}

// shown returns the columns of the answer.
func (p *plan) shown() []juno.Column {
	shown := make([]juno.Column, len(p.results))
	for i, c := range p.results {
		shown[i] = juno.Column{Name: c.Name, Kind: c.Kind}
	}
	return shown
}
