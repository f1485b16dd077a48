package sql

import (
	"cmp"
	"context"
	"strings"
	"sync/atomic"

	"juno"
	"juno/db/internal/vector"
	"juno/internal/access/scope"
	"juno/internal/sql/pgcatalog"
	"juno/internal/sql/resolve"
	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// plan is a statement that is ready to run. It depends on the text and on the names, kinds and
// forms of the arguments, and not otherwise on their values.
type plan struct {
	executable
	text     string
	shape    []resolve.Argument
	explain  bool
	direct   []int            // places of the columns in their table; nil: see direct.go
	needs    needs            // by those columns
	pending  bool             // it reads uncommitted writes
	local    bool             // each node has a result of its own
	rules    uint8            // the rules version that it was made for
	byRules  bool             // under another one it may be wrong
	takes    []juno.ValueKind // the kinds of the arguments
	warnings []string         // of every execution
	// domainTests and sentinels are those of tree.Statement.
	domainTests []tree.DomainTest
	sentinels   []string

	indexHint, currencyWarning string // likewise
	// usesChanges is what the function of that name says.
	usesChanges bool
	// contracts are those whose tables it reads; nil: none.
	contracts *contractSet
	tables    map[string]*tableInfo // those tables, by name
	// whole is vector.Whole, and rowsOnly says that vector.Find is known to find nothing.
	whole    bool
	rowsOnly atomic.Bool
	hasSides bool // see isStoredFirst
	// mayRescan says that it may have sides to store (join_restart.go).
	mayRescan bool
	// statement is the tree of a plan that was made during a run, and has no text.
	statement *tree.Statement
}

// bytes returns about how much memory a plan takes.
func (p *plan) bytes() int {
	const contractColumnBytes, valueBytes = 256, 256
	n := len(p.text) + p.size()
	for i := range p.domainTests {
		n += valueBytes * len(p.domainTests[i].Values)
	}
	for _, t := range p.tables { // order: a sum
		n += contractColumnBytes * len(t.columns)
	}
	return n
}

// openKind is the kind of an argument that is not known yet. Only Describe uses it.
const openKind juno.ValueKind = 255

// shapeKey returns a text that is different for different shapes: names have no zero byte.
func shapeKey(shape []resolve.Argument) string {
	var b strings.Builder
	for _, a := range shape {
		b.WriteByte(byte(a.Kind))
		b.WriteByte(byte(a.Form)) // the low bytes of the types differ
		b.WriteString(a.Name)
		b.WriteByte(0)
	}
	return b.String()
}

// makePlanWithin plans a statement whose arguments will have a shape, unless ctx ends first. It
// asks for the tables of contracts only if the statement names one.
func makePlanWithin(
	ctx context.Context, text string, shape []resolve.Argument, pending bool, rules uint8,
	contracts func() *contractSet,
) (*plan, error) {
	m := newMeter(ctx)
	defer m.close()
	named := &namedContracts{get: contracts, scope: scope.From(ctx)}
	o := resolve.Options{Meter: m, Rules: rules}
	for _, a := range shape {
		if a.Kind == openKind {
			a.Kind, o.Describe = juno.Null, true
		}
		o.Args = append(o.Args, a)
	}
	s, err := resolveText(text, o, named)
	if err != nil {
		return nil, err
	}
	if s.Catalog && pgcatalog.From(ctx) == nil {
		return nil, refuseAs(types.FeatureNotSupported, "see the tables named tables and columns",
			"only the PostgreSQL port has the catalog and a session")
	}
	p := &plan{
		text: text, shape: o.Args, explain: s.Explain, local: s.Local, takes: s.Kinds,
		tables: named.tables, whole: vector.Whole(s), pending: pending,
		rules: rules, byRules: s.ByRules, usesChanges: usesChanges(s.Query, theUser),
	}
	if pending {
		if err := maskProvisional(s, named.tables, m); err != nil {
			return nil, err
		}
	}
	p.warnings, p.domainTests, p.sentinels = s.Warnings, s.DomainTests, s.Sentinels
	p.indexHint, p.currencyWarning = s.IndexHint, s.CurrencyWarning
	if !s.Explain && !s.Catalog {
		parts := partsOf(s.Query)
		p.hasSides, p.mayRescan = parts.sides != nil, parts.compares && len(parts.columns) > 1
	}
	p.direct, p.needs = readDirectly(s)
	if p.executable, err = compile(s, p.direct != nil); err != nil {
		return nil, err
	}
	return p, m.Spend(p.size())
}

// resolveAgain returns the tree of the statement, which is too large for a plan to keep.
func (p *plan) resolveAgain(ctx context.Context) (*tree.Statement, error) {
	m := newMeter(ctx)
	defer m.close()
	named := &namedContracts{get: func() *contractSet { return p.contracts }}
	o := resolve.Options{Meter: m, Args: p.shape, Rules: p.rules}
	s, err := resolveText(p.text, o, named)
	if err == nil && p.pending {
		err = maskProvisional(s, named.tables, m)
	}
	return s, err
}

// resolveText returns the rewritten tree of a statement.
func resolveText(text string, o resolve.Options, named *namedContracts) (*tree.Statement, error) {
	o.Contracts = named
	text, err := explainCall(text)
	if err != nil {
		return nil, err
	}
	s, err := resolve.Text(text, o)
	if err == nil {
		rewrite(s, named.tables)
	}
	return s, err
}

// namedContracts gives the resolver the tables of contracts, and keeps those that it asks for.
type namedContracts struct {
	get    func() *contractSet
	scope  scope.Scope // the tables of modules outside it do not exist
	tables map[string]*tableInfo
}

// Table implements schema.Contracts.
func (c *namedContracts) Table(name string) (*schema.Table, error) {
	set := c.get()
	if c.scope.Limited() && !set.shows(name, c.scope) {
		return nil, nil
	}
	t := cmp.Or(c.tables[name], set.find(name))
	if t == nil {
		return nil, set.failure(name)
	}
	if c.tables == nil {
		c.tables = map[string]*tableInfo{}
	}
	c.tables[name] = t
	return schema.Contract(new(t.info())), nil
}

// Names implements schema.Contracts.
func (c *namedContracts) Names() []string { return c.get().namesIn(c.scope) }
