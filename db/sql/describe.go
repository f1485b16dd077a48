package sql

import (
	"context"
	"slices"
	"strings"

	"juno"
)

// Some callers name the kinds of their arguments only once they know what a statement takes: the
// drivers of PostgreSQL ask before they send a value. What a parameter takes is read from what it
// meets: a column that it is compared with, an operator, an argument of a function. A parameter
// that meets nothing takes a text.

// openKind is the kind of an argument that is not known yet, in a shape alone.
const openKind juno.ValueKind = 255

// kindOpen lets a parameter pass wherever any kind would: what it takes is written down meanwhile.
var kindOpen = kind{class: classAny}

// Describe returns what a statement takes and returns without running it: the kind of every
// argument by position, and the columns. Kinds that are known already are given, Null for those
// that are not. The tables of contracts are looked up as they are now.
func (e *Engine) Describe(
	ctx context.Context, text string, given []juno.ValueKind,
) (args []juno.ValueKind, columns []juno.Column, err error) {
	return describeWith(text, given, func(shape []argShape) (*plan, error) {
		return e.plan(ctx, text, shape)
	})
}

// Describe is Engine.Describe without an engine. It knows the tables of contracts that it is told.
func Describe(
	text string, given []juno.ValueKind, contracts []juno.TableInfo,
) (args []juno.ValueKind, columns []juno.Column, err error) {
	set := &contractSet{tables: make(map[string]*ContractTable)}
	for _, t := range contracts {
		if len(t.Columns) > 0 { // the first one is the key
			set.tables[strings.ToLower(t.Name)] = &ContractTable{Columns: t.Columns[1:]}
		}
	}
	return describeWith(text, given, func(shape []argShape) (*plan, error) {
		return makePlanWithin(context.Background(), text, shape, func() *contractSet { return set })
	})
}

func describeWith(
	text string, given []juno.ValueKind, planFor func([]argShape) (*plan, error),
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
	shape := make([]argShape, count)
	open := false
	for i := range shape {
		if i < len(given) {
			shape[i].kind = given[i]
		}
		if shape[i].kind == juno.Null {
			shape[i].kind, open = openKind, true
		}
	}
	if open {
		p, err := planFor(shape)
		if err != nil {
			return nil, nil, err
		}
		shape = slices.Clone(shape)
		for i := range shape {
			if shape[i].kind == openKind {
				if shape[i].kind = p.takes[i]; shape[i].kind == juno.Null {
					shape[i].kind = juno.Text
				}
			}
		}
	}
	p, err := planFor(shape)
	if err != nil {
		return nil, nil, err
	}
	for _, a := range shape {
		args = append(args, a.kind)
	}
	return args, p.shown(), nil
}

// shown returns the columns of the answer.
func (p *plan) shown() []juno.Column {
	if p.explain {
		return []juno.Column{{Name: "plan", Kind: juno.Text}}
	}
	columns := make([]juno.Column, len(p.columns))
	for i, c := range p.columns {
		columns[i] = juno.Column{Name: c.name, Kind: c.kind.valueKind()}
	}
	return columns
}

// takes notes what an expression takes, if it is a parameter whose argument is not known yet. The
// first place where a parameter stands decides.
func (w *rewriter) takes(e *expr, k juno.ValueKind) {
	if w.isOpen(e) && w.taken[e.unparen().param] == juno.Null {
		w.taken[e.unparen().param] = k
	}
}

// isOpen reports whether an expression is a parameter whose argument is not known yet.
func (w *rewriter) isOpen(e *expr) bool {
	return w.taken != nil && isParam(e) && w.shape[e.unparen().param].kind == openKind
}

// takesLike notes that parameters take what they are compared with or stand beside.
func (w *rewriter) takesLike(all ...*expr) {
	if w.taken == nil {
		return
	}
	for i := range all {
		if !w.isOpen(all[i]) {
			continue
		}
		for _, other := range all {
			if k := other.kind.valueKind(); k != juno.Null {
				w.takes(all[i], k)
				break
			}
		}
	}
}

// takesMerged notes that parameters take what shares a column or a value with them.
func (w *rewriter) takesMerged(parts []part) {
	if w.taken == nil {
		return
	}
	all := make([]*expr, 0, len(parts))
	for _, p := range parts {
		if p.expr == nil {
			p.expr = &expr{kind: p.kind}
		}
		all = append(all, p.expr)
	}
	w.takesLike(all...)
}

// tableTakes returns what a table-valued function takes where it wants a class.
func tableTakes(c class) juno.ValueKind {
	switch c {
	case classText:
		return juno.Text
	case classAny:
		return juno.LogIndex
	}
	return juno.Integer
}

// openArgs returns room for what parameters take, nil if the kinds of all arguments are known.
func openArgs(shape []argShape) []juno.ValueKind {
	if slices.ContainsFunc(shape, func(a argShape) bool { return a.kind == openKind }) {
		return make([]juno.ValueKind, len(shape))
	}
	return nil
}

// functionTakes says what functions take as arguments that are none of their own kind.
var functionTakes = map[string][]juno.ValueKind{
	"round": {juno.Exact, juno.Integer}, "fixed": {juno.Exact, juno.Integer},
	"substr":     {juno.Text, juno.Integer, juno.Integer},
	"substring":  {juno.Text, juno.Integer, juno.Integer},
	"percentile": {juno.Exact, juno.Exact}, "ntile": {juno.Integer},
	"nth_value": {juno.Null, juno.Integer}, "lag": {juno.Null, juno.Integer},
	"lead": {juno.Null, juno.Integer}, "balance": {juno.Text, juno.LogIndex, juno.Text},
	"instant": {juno.Instant}, "end_of_day": {juno.Instant}, "index_at": {juno.Instant},
	"char": {juno.Integer}, "zeroblob": {juno.Integer}, "randomblob": {juno.Integer},
	"to_integer": {juno.Exact}, "sign": {juno.Exact}, "approx": {juno.Exact},
}

// callTakes notes what a function takes.
func (w *rewriter) callTakes(e *expr, f function, name string) {
	if w.taken == nil {
		return
	}
	own := functionTakes[name]
	for i, a := range e.args {
		switch {
		case !w.isOpen(a):
		case i < len(own):
			w.takes(a, own[i])
		case f.rule == ruleInexact:
			w.takes(a, juno.Float)
		case f.rule == ruleNumber, f.rule == ruleExact, f.rule == ruleSum, f.rule == ruleMean:
			w.takes(a, juno.Exact)
		}
	}
}
