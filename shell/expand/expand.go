// Package expand replaces a client's temporary views and calls of read_csv by WITH queries.
//
// It runs in the client, and its result is an ordinary statement. So nodes keep no views and open
// no files, they sign a file's rows as a part of the query, and verifiers point out the tables that
// the statement defines itself. Read expand.go first.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
package expand

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"juno"
	"juno/internal/query"
	"juno/internal/sql/parse"
)

// Scope is what a statement can name besides the ledger's tables.
type Scope struct {
	Views Views
	// Dialect is the dialect of a statement that has no SET STATEMENT prefix.
	Dialect string
	// Args are the named arguments, which read_csv accepts in place of literals.
	Args []juno.Arg
	// Remote is set if the statement goes to a cluster, which accepts only shorter statements.
	Remote bool
}

// Statement is a statement that needs nothing but the ledger.
type Statement struct {
	Text string
	// Warnings are about the files. Text has them as comments, so that a receipt shows them.
	Warnings []query.Note
	// Locking says that the statement, or one of its views, has FOR UPDATE or FOR SHARE.
	Locking bool

	written string  // the statement as the user wrote it
	pieces  []piece // the pieces that Text consists of
}

// piece is a part of an expanded statement. Its text was copied from source at the offset from. For
// generated text, source is empty.
type piece struct {
	text, source string
	from         int
}

// Locate maps an offset in Text back to what the user wrote. source is the original statement or
// the definition of a view, and at is the offset in source. For generated text, Locate returns the
// original statement and -1.
func (s *Statement) Locate(offset int) (source string, at int) {
	for i, p := range s.pieces {
		if offset >= len(p.text) && i < len(s.pieces)-1 {
			offset -= len(p.text)
			continue
		}
		if offset >= 0 && p.source != "" {
			return p.source, p.from + offset
		}
		break
	}
	return s.written, -1
}

// Expand returns a query or an INSERT with its views and files written into it as WITH queries. Any
// other text, and a text with a syntax error, stays as it is. The error is a *juno.QueryError.
func (sc Scope) Expand(ctx context.Context, text string) (_ *Statement, err error) {
	defer parse.Catch(&err)
	out := &Statement{Text: text, written: text, pieces: []piece{{text, text, 0}}}
	if !sc.concerns(text) {
		return out, nil
	}
	s, err := readQuery(text, sc.Dialect)
	if err != nil {
		return out, nil // the ledger reports it
	}
	e := &expander{Scope: sc, ctx: ctx, top: s, out: out, files: map[string]string{}}
	q := s.Query
	// The result is head, the new definitions, tail, and then the text from the offset rest on. If
	// the query has a WITH of its own, the definitions are inserted before its first entry.
	head, tail, rest := []piece{{text[:q.Start], text, 0}, {text: "WITH "}}, "\n", q.Start
	if len(q.With) > 0 {
		rest = q.With[0].Name.Start
		head, tail = []piece{{text[:rest], text, 0}}, ",\n"
	}
	body := e.rewrite(s, rest, len(text))
	if len(e.definitions) == 0 {
		return out, nil
	}
	out.pieces = slices.Concat(head, e.definitions, []piece{{text: tail}}, body)
	var b strings.Builder
	for _, p := range out.pieces {
		b.WriteString(p.text)
	}
	out.Text = b.String()
	return out, nil
}

// concerns reports whether a text is worth parsing, because it may read a view or a file, or have
// FOR UPDATE or FOR SHARE. Most statements of a long script are not.
func (sc Scope) concerns(text string) bool {
	lower := parse.Lower(text)
	return len(sc.Views) > 0 || strings.Contains(lower, readCSV) ||
		strings.Contains(lower, "update") || strings.Contains(lower, "share")
}

// newParser returns a parser that begins after the SET STATEMENT prefix of text, if it has one. A
// dialect in that prefix takes precedence over the given one.
func newParser(text, dialect string) *parse.Parser {
	settings, start, err := query.Cut(text)
	if err != nil {
		parse.Abort(err)
	}
	settings.Dialect = cmp.Or(settings.Dialect, dialect, juno.DialectJuno)
	return parse.NewWith(text, start, settings, nil)
}

// readQuery parses a query, or the query within an INSERT.
func readQuery(text, dialect string) (_ *parse.Statement, err error) {
	defer parse.Catch(&err)
	p := newParser(text, dialect)
	if !parse.StartsInsert(parse.NewLexer(text, p.Start, p.Profile)) {
		p.ReadExplain()
		return p.Finish(p.ReadQuery()), nil
	}
	with := p.ReadWith()
	// Skip INSERT INTO, the table and its columns, up to the query that supplies the rows.
	for !p.StartsQuery() && p.Peek().Kind != parse.TokenEnd {
		p.Take()
	}
	return p.Finish(p.ReadInsertedAfter(with)), nil
}

// expander collects the WITH queries of one statement. Like the parser, it reports an error by a
// panic that parse.Catch recovers.
type expander struct {
	Scope
	ctx context.Context
	top *parse.Statement
	out *Statement

	definitions []piece // the WITH queries, each after those that it reads
	defined     []*View
	files       map[string]string // the names of WITH queries, by the text of the call
	dataBytes   int
}

// rewrite returns s.Text[from:to] with each call of read_csv replaced by a name, and adds the WITH
// queries for the views and files that s reads.
func (e *expander) rewrite(s *parse.Statement, from, to int) (pieces []piece) {
	e.out.Locking = e.out.Locking || s.Locking
	tables, calls := references(s.Query)
	for _, name := range tables {
		if v := e.Views.Find(name); v != nil {
			e.defineView(v)
		}
	}
	for _, call := range calls {
		pieces = append(pieces, piece{s.Text[from:call.Start], s.Text, from},
			piece{text: " " + e.defineFile(s, call) + " "})
		from = call.End
	}
	return append(pieces, piece{s.Text[from:to], s.Text, from})
}

// references returns the tables that a query reads and does not define, and its calls of read_csv
// in the order of the text.
func references(q *parse.Query) (tables []string, calls []*parse.Expr) {
	var withs []*parse.Query
	(&parse.Walker{
		Query: func(q *parse.Query) {
			if len(q.With) > 0 {
				withs = append(withs, q)
			}
		},
		Source: func(s *parse.Source) {
			hides := func(q *parse.Query) bool {
				return q.Start <= s.Start && s.Start < q.End && defines(q, s.Table.Text)
			}
			switch {
			case s.Table != nil && s.Schema == nil && !slices.ContainsFunc(withs, hides):
				tables = append(tables, s.Table.Text)
			case s.Call != nil && s.Call.Op == parse.OpCall && s.Call.Call.Schema == "" &&
				strings.EqualFold(s.Call.Call.Name.Text, readCSV):
				calls = append(calls, s.Call)
			}
		},
	}).WalkQuery(q)
	slices.SortFunc(calls, func(a, b *parse.Expr) int { return a.Start - b.Start })
	return tables, calls
}

// defines reports whether the WITH clause of q defines a query with the given name.
func defines(q *parse.Query, name string) bool {
	return slices.ContainsFunc(q.With,
		func(c *parse.CTE) bool { return strings.EqualFold(c.Name.Text, name) })
}

// defineView adds the WITH query of a view, unless it has been added already. The views and files
// that it reads are defined before it.
func (e *expander) defineView(v *View) {
	if slices.Contains(e.defined, v) {
		return
	}
	e.defined = append(e.defined, v)
	s := v.statement
	if s.Settings.Dialect != e.top.Settings.Dialect {
		parse.Refuse(-1, "switch to that dialect, or create the view again",
			"view %.80s is written in the dialect %s", v.Name, s.Settings.Dialect)
	}
	for _, name := range v.reads {
		if defines(e.top.Query, name) {
			parse.Refuse(e.top.Query.Start, "give the WITH query another name",
				"WITH %.80s would hide the table that view %.80s reads", name, v.Name)
		}
	}
	body := e.rewrite(s, s.Query.Start, s.Query.End)
	e.define(slices.Concat([]piece{{text: v.head + " AS ("}}, body, []piece{{text: ")"}})...)
}

func (e *expander) define(pieces ...piece) {
	if len(e.definitions) > 0 {
		e.definitions = append(e.definitions, piece{text: ",\n"})
	}
	e.definitions = append(e.definitions, pieces...)
}

func quoteName(name string) string { return `"` + strings.ReplaceAll(name, `"`, `""`) + `"` }

func quoteText(text string) string { return "'" + strings.ReplaceAll(text, "'", "''") + "'" }
