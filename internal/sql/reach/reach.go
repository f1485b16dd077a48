// Package reach finds out which accounts a query reads.
//
// A transaction locks those accounts, and names them in the preconditions of its commit. The
// analysis knows one form, a SELECT from one table. Of any other query it says that the result may
// depend on everything, which is always safe.
//
// The package is pure.
package reach

import (
	"slices"

	"juno"
	"juno/internal/query"
	"juno/internal/sql/parse"
	"juno/internal/sql/resolve"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// Query is a parsed query.
type Query struct {
	query  juno.Query
	parsed *parse.Statement
}

// Parse parses a query. It returns nil if that fails: the ledger reports the error.
func Parse(q juno.Query) *Query {
	r, err := query.Decode(q)
	if err != nil {
		return nil
	}
	parsed, err := parse.Parse(r.Text, nil)
	if err != nil || parsed.Explain {
		return nil
	}
	return &Query{r.Encode(), parsed}
}

// accountColumns are the columns that name an account. A row with an account in one of them
// appears or changes only together with that account or one of its balances.
var accountColumns = map[string][]string{
	"accounts": {"name"}, "postings": {"account"}, "transfers": {"source", "target"},
}

// Accounts returns the accounts of which one has to change for the result to change, and false if
// there is no such list.
func (q *Query) Accounts(rules uint8) ([]string, bool) {
	s := q.resolve(rules)
	if s == nil || !s.Ledger {
		return nil, s != nil
	}
	return q.accountsOf(s.Query)
}

// Balances is Accounts for a query that only the net changes of those accounts affect: it reads
// the table accounts, and neither counts nor locates their changes.
func (q *Query) Balances(rules uint8) ([]string, bool) {
	s := q.resolve(rules)
	if s == nil || !s.Ledger {
		return nil, false
	}
	accounts, ok := q.accountsOf(s.Query)
	return accounts, ok && s.Query.Select.From.Table.Name == "accounts" &&
		!contains(expressions(s.Query), readsHistory)
}

// resolve returns nil if the query is invalid.
func (q *Query) resolve(rules uint8) *tree.Statement {
	if q == nil {
		return nil
	}
	s, err := resolve.Statement(q.parsed, resolve.Options{Describe: true, Rules: rules})
	if err != nil {
		return nil
	}
	return s
}

func (q *Query) accountsOf(resolved *tree.Query) ([]string, bool) {
	body := resolved.Select
	if body == nil || len(resolved.With) > 0 || body.From == nil || body.From.Table == nil ||
		body.From.AsOf != nil || contains(expressions(resolved), readsMore) {
		return nil, false
	}
	return confinement{body.From, q.query.Args}.of(body.Where)
}

// expressions returns those of a SELECT; some are nil.
func expressions(q *tree.Query) []*tree.Expr {
	s := q.Select
	all := slices.Concat(s.Results, s.GroupBy, s.DistinctOn, s.From.Args)
	return append(appendOrder(all, q.Order), s.Where, s.Having, q.Limit, q.Offset)
}

func appendOrder(all []*tree.Expr, order []tree.Order) []*tree.Expr {
	for _, o := range order {
		all = append(all, o.Expr)
	}
	return all
}

// contains reports whether one of some expressions, or a part of one, passes a test.
func contains(all []*tree.Expr, test func(*tree.Expr) bool) bool {
	return slices.ContainsFunc(all, func(e *tree.Expr) bool {
		if e == nil {
			return false
		}
		parts := slices.Clip(e.Args)
		if a := e.Aggregate; a != nil {
			parts = append(appendOrder(parts, a.Order), a.Filter)
		}
		return test(e) || contains(parts, test)
	})
}

// readsMore reports whether an expression may read more of the ledger than the rows of its SELECT.
func readsMore(e *tree.Expr) bool {
	return e.Query != nil || e.Window != nil || e.Func != nil && e.Func.Flags&types.ReadsLedger != 0
}

func readsHistory(e *tree.Expr) bool {
	if e.Op != tree.OpColumn {
		return e.Source != nil
	}
	c := e.Source.Columns[e.Index]
	return c.Name == "version" || c.Kind == juno.LogIndex
}

// confinement finds the accounts that a condition confines the rows of a table to.
type confinement struct {
	table *tree.Source
	args  []juno.Arg
}

func (c confinement) of(e *tree.Expr) (names []string, confined bool) {
	switch {
	case e == nil:
	case e.Op == tree.OpAnd:
		for _, part := range e.Args {
			if names, ok := c.of(part); ok {
				return names, true
			}
		}
	case e.Op == tree.OpOr:
		for _, part := range e.Args {
			more, ok := c.of(part)
			if !ok {
				return nil, false
			}
			names = append(names, more...)
		}
		return names, true
	case e.Op == tree.OpIn && c.isAccount(e.Args[0]):
		return c.texts(e.Args[1:])
	case e.Op == tree.OpCompare && e.Name == "=" && c.isAccount(e.Args[0]):
		return c.texts(e.Args[1:])
	case e.Op == tree.OpCompare && e.Name == "=" && c.isAccount(e.Args[1]):
		return c.texts(e.Args[:1])
	}
	return nil, false
}

func (c confinement) isAccount(e *tree.Expr) bool {
	e = unlabelled(e)
	return e.Op == tree.OpColumn && e.Source == c.table &&
		slices.Contains(accountColumns[c.table.Table.Name], c.table.Columns[e.Index].Name)
}

// texts returns the values of constants and parameters, if all of them are texts.
func (c confinement) texts(list []*tree.Expr) (texts []string, ok bool) {
	for _, e := range list {
		switch e = unlabelled(e); {
		case e.Op == tree.OpConst && e.Value.Class == types.String:
			texts = append(texts, e.Value.Text)
		case e.Op == tree.OpParam && (e.Type == types.Text || e.Type == types.Varchar) &&
			e.Index < len(c.args) && c.args[e.Index].Name == "" &&
			c.args[e.Index].Value.Kind == juno.Text:
			texts = append(texts, c.args[e.Index].Value.Text)
		default:
			return nil, false
		}
	}
	return texts, true
}

func unlabelled(e *tree.Expr) *tree.Expr {
	for e.Op == tree.OpRelabel {
		e = e.Args[0]
	}
	return e
}
