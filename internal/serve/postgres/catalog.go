package postgres

import (
	"context"
	"errors"
	"net"
	"reflect"
	"slices"
	"strings"
	"sync"

	"juno"
	"juno/internal/access/activity"
	"juno/internal/access/budget"
	"juno/internal/node/health"
	"juno/internal/serve/postgres/catalog"
	"juno/internal/sql/dialect"
)

// catalogs keeps the catalog of the newest schema, for all sessions.
type catalogs struct {
	mu     sync.Mutex
	newest *openCatalog
	// refused is the last schema that was too large for a catalog, and refusal is its error. That
	// schema is not tried again.
	refused juno.Schema
	refusal error
}

// openCatalog is a reference-counted catalog. It is closed once a newer one has replaced it and no
// statement uses it.
type openCatalog struct {
	*catalog.Catalog
	schema juno.Schema
	// users counts the statements that use the catalog, plus one while it is the newest.
	users int
}

// take returns the catalog of a schema, and builds it if necessary. The caller must release it.
func (c *catalogs) take(schema juno.Schema, version string) (*openCatalog, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.newest == nil || !reflect.DeepEqual(c.newest.schema, schema) {
		if c.refusal != nil && reflect.DeepEqual(c.refused, schema) {
			return nil, c.refusal
		}
		made, err := catalog.New(schema, version)
		if tooLarge := (*juno.QueryError)(nil); errors.As(err, &tooLarge) {
			c.refused, c.refusal = schema, fail("54000", "the catalog of %d tables is too large",
				len(schema.Tables)).advise("SELECT * FROM columns lists all tables.")
			err = c.refusal
		}
		if err != nil {
			return nil, err
		}
		c.leave(c.newest)
		c.newest = &openCatalog{made, schema, 1}
	}
	c.newest.schema = schema // the next comparison is then one of two pointers
	c.newest.users++
	return c.newest, nil
}

func (c *catalogs) release(o *openCatalog) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.leave(o)
}

// leave drops one reference to a catalog, which may be nil. The caller holds c.mu.
func (c *catalogs) leave(o *openCatalog) {
	if o == nil {
		return
	}
	if o.users--; o.users == 0 {
		_ = o.Close() // it was only read
	}
}

// close releases the newest catalog.
func (c *catalogs) close() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.leave(c.newest)
	c.newest = nil
}

// catalogFor returns the catalog for a statement, and the cache to release it to. Any client can
// enlarge the full catalog by deploying contracts. So a statement that cannot see the tables of
// contracts (see dialect.Statement.Public) gets a small catalog without them, provided that the
// ledger's own tables are known, the login is not limited to some accounts, and this catalog has
// every oid that the statement names.
func (s *session) catalogFor(
	ctx context.Context, of *dialect.Statement,
) (*openCatalog, *catalogs, error) {
	version := "PostgreSQL " + s.settings.get("server_version")
	if own := s.texts.ownSchema(); of.Public && own.Tables != nil && !s.scope.Limited() {
		c, err := s.server.publicCatalogs.take(s.readable(own), version)
		if err != nil || c.Has(of.Objects) {
			return c, &s.server.publicCatalogs, err
		}
		s.server.publicCatalogs.release(c)
	}
	schema, err := s.ledger().Schema(ctx)
	if err != nil {
		return nil, nil, err
	}
	s.texts.know(schema)
	c, err := s.catalogs.take(s.readable(schema), version)
	return c, s.catalogs, err
}

// readable hides the tables that the login may not read, and those that a copy lacks, because tools
// read every table that is listed.
func (s *session) readable(schema juno.Schema) juno.Schema {
	if isCopy := health.Of(s.server.ledger).Copy; isCopy || s.scope.Limited() {
		schema.Tables = slices.DeleteFunc(slices.Clone(schema.Tables), func(t juno.TableInfo) bool {
			return s.scope.Limited() && !s.scope.Reads(t.Name) ||
				isCopy && (t.Name == "evidence" || t.Name == "denied")
		})
	}
	return schema
}

// askCatalog calls f with the catalog for a statement, and the session's details that catalog
// functions need.
func (s *session) askCatalog(
	ctx context.Context, of *dialect.Statement, f func(*openCatalog, *catalog.Session) error,
) error {
	c, owner, err := s.catalogFor(ctx, of)
	if err != nil {
		return err
	}
	defer owner.release(c)
	client := ""
	if address, isTCP := s.raw.RemoteAddr().(*net.TCPAddr); isTCP {
		client = address.IP.String()
	}
	return f(c, &catalog.Session{
		Database: s.parameters["database"], User: s.parameters["user"],
		Process: int32(s.process), Client: client,
		Setting: func(name string) (string, bool) {
			name = strings.ToLower(name)
			_, found := known[name]
			_, changed := s.settings.changed[name]
			return s.setting(name), found || changed
		},
		SetSetting:     s.setConfig,
		ExportSnapshot: func() (string, error) { return s.exportSnapshot(ctx) },
	})
}

// queryCatalog runs a portal's query on the catalog.
func (s *session) queryCatalog(ctx context.Context, p *portal, q catalog.Query) (rows, error) {
	var answer catalog.Rows
	of, before := p.of.statement, s.settings
	// The catalog parses the query again, and keeps its whole result in memory.
	ctx = budget.WithResponse(activity.With(ctx, s.activity), &s.memory.output)
	err := s.askCatalog(ctx, of, func(c *openCatalog, who *catalog.Session) error {
		return s.parsingAgain(p.of.parsed, func() (err error) {
			answer, err = c.Query(ctx, who, q)
			return err
		})
	})
	if err != nil {
		s.restore(before) // undoes set_config
		return nil, err
	}
	if p.columns == nil {
		p.columns = catalogColumns(answer.Columns())
	}
	return answer, nil
}

// catalogSetting returns a setting that the session does not know, from the defaults in
// pg_settings.
func (s *session) catalogSetting(name string) (value string, err error) {
	ctx, of := s.context(), &dialect.Statement{Public: true}
	err = s.askCatalog(ctx, of, func(c *openCatalog, who *catalog.Session) error {
		answer, err := c.Query(ctx, who, catalog.Query{
			Text: "SELECT current_setting($1, true)", Args: []juno.Value{juno.TextValue(name)},
		})
		if err != nil {
			return err
		}
		row, _ := answer.Next()
		if value = row[0].Text; row[0].Kind == juno.Null {
			return unknownSetting(name)
		}
		return nil
	})
	return value, err
}

// describeCatalog sets the result columns of a query of the catalog. A parameter of unknown type
// becomes text.
func (s *session) describeCatalog(p *prepared) error {
	for i := range p.parameters {
		p.parameters[i].take(juno.Text)
	}
	ctx := s.context()
	return s.askCatalog(ctx, p.statement, func(c *openCatalog, who *catalog.Session) error {
		return s.parsingAgain(p.parsed, func() error {
			columns, err := c.Describe(ctx, who, catalog.Query{
				Text: p.query, Types: p.statement.Types,
				Args: make([]juno.Value, len(p.parameters)),
			})
			p.columns = catalogColumns(columns)
			return err
		})
	})
}

func catalogColumns(columns []catalog.Column) []column {
	all := make([]column, len(columns))
	for i, c := range columns {
		all[i] = column{name: c.Name, oid: c.Type}
	}
	return all
}
