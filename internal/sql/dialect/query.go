package dialect

import (
	"cmp"
	"strings"

	"juno"
	"juno/internal/sql/parse"
	"juno/internal/sql/resolve"
	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// query reads a query that ends the statement.
func (p *parser) query(s *Statement) {
	start := p.Peek().Start
	p.ReadExplain()
	q := p.ReadQuery()
	p.End()
	p.resolve(s, start, q)
}

// resolve resolves a query that begins at the offset start, and stores its text and types in s.
func (p *parser) resolve(s *Statement, start int, q *parse.Query) {
	s.setText(p.prefix(start, q.End), p.Text, start, q.End)
	if err := p.describe(s, p.Finish(q)); err != nil {
		parse.Abort(err)
	}
}

// prefix returns SET STATEMENT … FOR with the settings for the query from start to end. The user
// and the database are left out unless the query may use them. So all sessions share its plan, and
// the nodes do not learn these names needlessly.
func (p *parser) prefix(start, end int) string {
	with := p.Settings
	text := parse.Lower(p.Text[start:end])
	if !strings.Contains(text, "user") && !strings.Contains(text, "current_role") {
		with.User = ""
	}
	if !strings.Contains(text, "current_database") && !strings.Contains(text, "current_catalog") {
		with.Database = ""
	}
	return with.Prefix()
}

// watched notes whether a statement names the table of a contract that is not known.
type watched struct {
	schema.Contracts
	missed bool
}

// Table implements schema.Contracts.
func (w *watched) Table(name string) (*schema.Table, error) {
	t, err := w.Contracts.Table(name)
	w.missed = w.missed || t == nil && !strings.HasPrefix(name, "pg_catalog.") &&
		!strings.HasPrefix(name, "information_schema.")
	return t, err
}

// describe stores the types of a query's parameters and result columns in s. If the query names an
// unknown table of a contract, it stores no types and returns no error: the contract may have been
// deployed since the schema was read, so the ledger must decide.
func (p *parser) describe(s *Statement, query *parse.Statement) error {
	contracts := &watched{Contracts: p.contracts}
	resolved, err := p.outline(query, contracts)
	if s.Locking = query.Locking; err != nil && contracts.missed {
		return nil
	} else if err != nil {
		return err
	}
	s.Catalog, s.Params = resolved.Catalog, len(resolved.Params)
	s.ParamTypes, s.Types = oidsOf(resolved.Params), []uint32{}
	for i, t := range resolved.Params {
		if t.Element() != 0 {
			s.Arrays = append(s.Arrays, i+1)
		}
	}
	for _, c := range resolved.Query.Columns {
		if !c.Hidden {
			s.Types = append(s.Types, cmp.Or(c.Declared, publicOID(c.Type)))
		}
	}
	if s.Catalog {
		s.Objects, s.Public = publicObjects(resolved.Query)
	}
	return nil
}

// outline resolves a query for its parameters and result columns.
func (p *parser) outline(q *parse.Statement, contracts schema.Contracts) (*tree.Statement, error) {
	return resolve.Statement(q, resolve.Options{
		Describe: true, Contracts: contracts, Rules: juno.RulesVersion(), Meter: p.meter,
	})
}

// inferred returns the types of the parameters of an INSERT's query, or nil. Its errors are
// reported when it runs.
func (p *parser) inferred(q *parse.Query) []uint32 {
	resolved, err := p.outline(p.Finish(q), p.contracts)
	if err != nil {
		return nil
	}
	return oidsOf(resolved.Params)
}

func oidsOf(all []types.Type) (oids []uint32) {
	for _, t := range all {
		oids = append(oids, publicOID(t))
	}
	return oids
}

// publicOID returns the oid of a type, or 0 if no value has it in PostgreSQL.
func publicOID(t types.Type) uint32 {
	if t == types.Dynamic || t == types.Unknown {
		return 0
	}
	return uint32(t)
}

// oidOf returns the oid of a type, 0 if it is not supported.
func oidOf(name *parse.TypeName) uint32 {
	t := types.Named(name.Name)
	if name.Array {
		t = t.Array()
	}
	return publicOID(t)
}
