// Package pgcatalog implements the SQL functions and types that read PostgreSQL's system catalog,
// such as pg_describe_object and regclass. Read pgcatalog.go first.
//
// Most of the functions find the catalog's relations (its tables, such as pg_class) and the state
// of the connection in a [Session], which only the statements of package
// internal/serve/postgres/catalog have. Their signatures have the flag ReadsCatalog. Others, such
// as pg_typeof, need no session. The relations are in memory, and the executor scans the same
// relations as tables. The names of PostgreSQL's built-in types, and of the procedures in
// procedures.txt, can be resolved without a session.
//
// An oid is the number of an object in the catalog. A value of an object identifier type, such as
// regclass or regtype, is an oid whose text form is the object's name. A codec converts a type from
// and to its text form.
//
// A function is listed by a declaration such as "pg_get_constraintdef(oid bool?) text", which has
// the argument types, of which one with a ? is optional, and then the result type. Its help text
// and its flags follow. In its implementation, a holds the arguments, and a boolean is the Int 0 or
// 1. Calls of Keep and Borrow charge the statement's budget of memory.
package pgcatalog

import (
	"context"
	"slices"
	"strings"
	"time"

	"juno/internal/sql/types"
)

// Family returns the package's part of the list of types and functions.
func Family() types.Family {
	return types.Family{
		Codecs: codecs(), Casts: casts(),
		Signatures: slices.Concat(sessionFunctions(), objectFunctions(), privilegeFunctions(),
			constantFunctions(), helperFunctions(), backendFunctions()),
	}
}

// Session is what one statement knows of the catalog and of its connection.
type Session struct {
	// Relations are shared by all statements. Own has the relations that differ between statements.
	Relations *Relations
	Own       func(name string) *Table

	// Schema is the first schema of the search path. Client is the client's address, or "". Process
	// is the session's process id, and Transaction the result of txid_current.
	Version, Database, User, Schema, Client string
	Process, Transaction                    int64
	Started                                 time.Time

	Backends Backends

	// Setting returns the value of a run-time parameter, as SHOW does.
	Setting func(name string) (value string, known bool)
	// SetSetting returns the new value. A nil value resets the setting.
	SetSetting func(name string, value *string, local bool) (string, error)
	// ExportSnapshot returns the id of the transaction's snapshot. It may be nil.
	ExportSnapshot func() (string, error)

	ctx context.Context
}

type sessionKey struct{}

// With returns the context of a statement that reads s.
func With(ctx context.Context, s *Session) context.Context {
	return context.WithValue(ctx, sessionKey{}, s)
}

// From returns the session of a statement, or nil. The result is bound to ctx, so that functions
// that wait, such as pg_sleep, end when ctx does.
func From(ctx context.Context) *Session {
	s, _ := ctx.Value(sessionKey{}).(*Session)
	if s == nil {
		return nil
	}
	bound := *s
	bound.ctx = ctx
	return &bound
}

// Table returns a relation by its qualified name, or nil if it has no rows.
func (s *Session) Table(name string) *Table {
	if t := s.Relations.tables[name]; t != nil || s.Own == nil {
		return t
	}
	return s.Own(name)
}

// sessionOf returns the session of the statement that calls a function. A statement on the ledger's
// tables has none, and gets an error.
func sessionOf(e *types.Env) (*Session, error) {
	if s, _ := e.Session.(*Session); s != nil {
		return s, nil
	}
	// Without a clock, a constant is being evaluated before the statement runs. This error makes
	// the resolver leave a literal to be read when it does run.
	if e.Now == nil {
		return nil, types.ErrNeedsClock
	}
	return nil, types.Unsupported("reading the catalog beside the ledger")
}

type (
	value = types.Value
	list  []*types.Signature
	// reader is a function that reads the session.
	reader func(s *Session, c *types.Call, args []value) (value, error)
)

var null value

// parse reads overloads of the form "name(type type) result". A type that ends with ? is optional.
// As in pg_type, a leading underscore means an array.
func parse(declaration string) (overloads list) {
	name, rest, _ := strings.Cut(declaration, "(")
	args, result, _ := strings.Cut(rest, ") ")
	s := types.Signature{Name: name, Result: types.Named(result)}
	for arg := range strings.FieldsSeq(args) {
		arg, optional := strings.CutSuffix(arg, "?")
		if shorter := s; optional {
			overloads = append(overloads, &shorter)
		}
		s.Args = append(slices.Clip(s.Args), types.Named(arg))
	}
	return append(overloads, &s)
}

// add lists a function that needs no session.
func (l *list) add(declaration, doc string, flags types.Flags, f types.Scalar) {
	overloads := parse(declaration)
	for _, s := range overloads {
		s.Flags, s.Scalar = flags, f
	}
	if last := overloads[len(overloads)-1]; doc != "" {
		var args []string
		for _, t := range last.Args {
			args = append(args, t.String())
		}
		last.Usage, last.Doc = last.Name+"("+strings.Join(args, ", ")+")", doc
	}
	*l = append(*l, overloads...)
}

// reads lists a function that needs the session.
func (l *list) reads(declaration, doc string, flags types.Flags, f reader) {
	l.add(declaration, doc, flags|types.ReadsCatalog,
		func(c *types.Call, a []value) (value, error) {
			s, err := sessionOf(c.Env)
			if err != nil {
				return null, err
			}
			return f(s, c, a)
		})
}

// rows lists a set-returning function whose rows are all computed at once.
func (l *list) rows(declaration, doc string, columns []types.Column,
	f func(c *types.Call, args []value) ([][]value, error),
) {
	l.add(declaration, doc, 0, nil)
	s := (*l)[len(*l)-1]
	s.Columns, s.Rows = columns, func(c *types.Call, a []value) (types.Iterator, error) {
		const bytesPerByte = 32 // of an array that becomes rows
		a = slices.Clone(a)
		for i := range a {
			if err := c.Keep(bytesPerByte * len(a[i].Text)); err != nil {
				return nil, err
			}
			a[i].Text = strings.Clone(a[i].Text)
		}
		rows, err := f(c, a)
		return func() (row []value, _ error) {
			if len(rows) > 0 {
				row, rows = rows[0], rows[1:]
			}
			return row, nil
		}, err
	}
}
