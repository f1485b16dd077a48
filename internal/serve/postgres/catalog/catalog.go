package catalog

import (
	"context"
	"fmt"
	"slices"
	"time"

	"juno"
	"juno/db/sql"
	"juno/internal/access/activity"
	"juno/internal/query"
	"juno/internal/sql/pgcatalog"
	"juno/internal/sql/resolve"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// The limits of a catalog and of a query.
const (
	buildBytesMax = 96 << 20 // of the relations
	// runningMax is how many slow queries run at once. The engine still admits quick ones beside
	// them, since drivers query the catalog when they connect.
	runningMax     = 2
	rowsMax        = 100_000 // of a result
	answerBytesMax = 32 << 20
	queryBytesMax  = 64 << 20
	queryTimeMax   = 20 * time.Second
)

// Catalog is the catalog of one schema. Many goroutines may use it at once.
type Catalog struct {
	engine    *sql.Engine
	relations *pgcatalog.Relations
	oids      map[uint32]bool // of the objects that the schema has added
	version   string
	started   time.Time
	// queryTime is how long a query may run.
	queryTime time.Duration
}

// Query is a query of the catalog.
type Query struct {
	// Text is in PostgreSQL's SQL. It may begin with SET STATEMENT … FOR, as the texts of package
	// juno/internal/sql/dialect do.
	Text string
	// Types are the oids that the result's columns are reported with; where there is none, the
	// column has the type that the statement gives it.
	Types []uint32
	// Args are the values of $1, $2 and so on.
	Args []juno.Value
}

// New makes the catalog of a schema. version is what version() says, "PostgreSQL 15.0 (Juno …)".
func New(schema juno.Schema, version string) (*Catalog, error) {
	b := newBuilder(buildBytesMax)
	if b.tables(schema); b.err != nil {
		return nil, fmt.Errorf("postgres/catalog: %w", b.err)
	}
	engine, err := sql.New(noLedger{}, sql.Options{
		RunningMax: runningMax, Timeout: queryTimeMax,
		MemoryBytesMax: 2 * queryBytesMax, // one statement may take half
	})
	if err != nil {
		return nil, fmt.Errorf("postgres/catalog: %w", err)
	}
	return &Catalog{
		engine: engine, relations: b.relations, oids: b.oids, version: version,
		started: time.Now(), queryTime: queryTimeMax,
	}, nil
}

// Close releases everything. Queries that run may fail.
func (c *Catalog) Close() error { return c.engine.Close() }

// Has reports whether each number is below firstOID, where the built-in objects are, or is the oid
// of an object of this catalog.
func (c *Catalog) Has(oids []uint32) bool {
	return !slices.ContainsFunc(oids, func(n uint32) bool { return n >= firstOID && !c.oids[n] })
}

// Query runs a query and returns its whole result in memory, so the Rows hold no resources of the
// engine. A refused query gives a *juno.QueryError. Other errors, such as juno.ErrBusy or the cause
// of ctx, are passed on.
func (c *Catalog) Query(ctx context.Context, s *Session, q Query) (Rows, error) {
	r, err := resolved(s, q, false)
	if err != nil {
		return nil, err
	}
	late := types.Errorf("57014", "the query ran longer than %s", c.queryTime)
	ctx, cancel := context.WithTimeoutCause(ctx, c.queryTime, late)
	defer cancel()
	rows, err := c.engine.Query(pgcatalog.With(ctx, c.session(s, activity.From(ctx))),
		juno.Query{Text: r.request.Text, Args: juno.Args(q.Args...)})
	a := &answer{columns: r.columns(q.Types)}
	if err == nil {
		defer rows.Close()
		err = a.fill(ctx, rows, r.Statement)
	}
	switch {
	case err == nil:
		return a, nil
	case ctx.Err() != nil:
		return nil, context.Cause(ctx)
	}
	return nil, r.request.Locate(err)
}

// Describe returns the columns of an answer without computing it. The values of Args do not matter.
func (c *Catalog) Describe(_ context.Context, s *Session, q Query) ([]Column, error) {
	r, err := resolved(s, q, true)
	if err != nil {
		return nil, err
	}
	return r.columns(q.Types), nil
}

// statement is a query with the settings of its session.
type statement struct {
	*tree.Statement
	request query.Request
}

// resolved parses a query and resolves its names and types. With describe, the values of its
// arguments are not needed. It refuses a query that reads the ledger.
func resolved(s *Session, q Query, describe bool) (r statement, err error) {
	defaults := query.Settings{Dialect: juno.DialectPostgres, User: s.User, Database: s.Database}
	if r.request, err = query.Decode(juno.Query{Text: q.Text}); err != nil {
		return r, err
	}
	r.request.Default(defaults)
	o := resolve.Options{Describe: describe}
	for _, v := range q.Args {
		o.Args = append(o.Args, resolve.Argument{Kind: v.Kind})
	}
	if r.Statement, err = resolve.Text(r.request.Text, o); err != nil {
		return r, r.request.Locate(err)
	}
	switch {
	case r.Ledger:
		err = errLedger
	case r.Explain:
		err = types.Unsupported("EXPLAIN of a query of the catalog")
	}
	return r, err
}

// columns returns the visible result columns. A nonzero oid in given overrides a column's type.
func (r statement) columns(given []uint32) (all []Column) {
	for i, c := range r.Query.Columns {
		column := Column{Name: c.Name, Type: uint32(c.Type)}
		switch {
		case c.Hidden:
			continue
		case i < len(given) && given[i] != 0:
			column.Type = given[i]
		case c.Declared != 0:
			column.Type = c.Declared
		case c.Type == types.Dynamic:
			column.Type = Text
		}
		all = append(all, column)
	}
	return all
}
