package expand

import (
	"slices"
	"strings"

	"juno"
	"juno/internal/sql/parse"
	"juno/internal/sql/schema"
)

// The SQLSTATEs of CREATE VIEW and DROP VIEW.
const (
	stateDuplicate  = "42P07"
	stateNoView     = "42P01"
	stateDefinition = "42P17"
	stateDependent  = "2BP01"
)

// View is a named query.
type View struct {
	Name string
	// Columns is set by the caller to the result columns of the query that Probe returns.
	Columns []juno.ColumnInfo

	head      string           // the name and the list of columns, as WITH has them
	statement *parse.Statement // CREATE VIEW
	reads     []string         // the names of the tables and views that it reads
}

// Definition returns the query as it was written.
func (v *View) Definition() string {
	return v.statement.Text[v.statement.Query.Start:v.statement.Query.End]
}

// Probe returns a query that has the columns of the view, and no rows.
func (v *View) Probe() string { return "SELECT * FROM " + quoteName(v.Name) + " LIMIT 0" }

// Views lists the temporary views of a session. No view reads itself, not even through others.
type Views []*View

// Find returns a view by its name in any case, or nil.
func (all Views) Find(name string) *View {
	for _, v := range all {
		if strings.EqualFold(v.Name, name) {
			return v
		}
	}
	return nil
}

// Change is the effect of CREATE TEMP VIEW or DROP VIEW.
type Change struct {
	Tag   string // the command tag, such as "CREATE VIEW"
	Views Views  // all views after the change
	// Created is the new view, or nil. The caller runs its Probe before it accepts the change.
	Created *View
}

// ReadChange returns the effect of a statement on the views, without modifying them. It returns nil
// if the statement is neither CREATE TEMP VIEW nor DROP VIEW. The error is a *juno.QueryError.
func (all Views) ReadChange(text, dialect string) (_ *Change, err error) {
	defer parse.Catch(&err)
	if word := parse.Tokens(text).Next().Text; word != "create" && word != "drop" {
		return nil, nil
	}
	p := newParser(text, dialect)
	if p.Word("drop", "view") {
		return all.drop(p), nil
	}
	replace := p.Word("create", "or", "replace")
	if (replace || p.Word("create")) && (p.Word("temp", "view") || p.Word("temporary", "view")) {
		return all.create(p, replace), nil
	}
	return nil, nil
}

// create reads the rest of CREATE TEMP VIEW. replace says that the statement has OR REPLACE.
func (all Views) create(p *parse.Parser, replace bool) *Change {
	optional := p.Word("if", "not", "exists")
	name := p.WantName("a name for the view")
	if p.Symbol("(") {
		p.NameList()
	}
	v := &View{Name: name.Text, head: p.Text[name.Start:p.PrevEnd()]}
	p.WantWord("as")
	v.statement = p.Finish(p.ReadQuery())
	p.End()
	v.reads, _ = references(v.statement.Query)
	old := all.Find(v.Name)
	switch {
	// The statement begins after a SET STATEMENT prefix.
	case p.Start > 0:
		parse.Refuse(0, "write it before the query that reads the view",
			"a view has no SET STATEMENT")
	case len(p.Params) > 0:
		parse.Refuse(p.Params[0].Start, "compare with it in the query that reads the view",
			"a view has no parameters")
	case schema.Ledger(parse.Lower(v.Name)) != nil:
		parse.Fail(stateDuplicate, name.Start, "", "%s is a table of the ledger", v.Name)
	case old != nil && optional:
		return &Change{Tag: "CREATE VIEW", Views: all}
	case old != nil && !replace:
		parse.Fail(stateDuplicate, name.Start, "write CREATE OR REPLACE TEMP VIEW",
			"view %.80s already exists", v.Name)
	case v.readsAny(all.withDependents(Views{v})):
		parse.Fail(stateDefinition, name.Start, "", "view %.80s would read itself", v.Name)
	}
	return &Change{Tag: "CREATE VIEW", Views: append(all.without(Views{v}), v), Created: v}
}

func (all Views) drop(p *parse.Parser) *Change {
	optional := p.Word("if", "exists")
	var named Views
	for more := true; more; more = p.Symbol(",") {
		name := p.WantName("the name of a view")
		if v := all.Find(name.Text); v != nil {
			named = append(named, v)
		} else if !optional {
			parse.Fail(stateNoView, name.Start, `\dv lists the views`, "no such view: %.80s",
				name.Text)
		}
	}
	cascade := !p.Word("restrict") && p.Word("cascade")
	p.End()
	dropped := all.withDependents(named)
	if len(dropped) > len(named) && !cascade {
		parse.Fail(stateDependent, -1, "add CASCADE to drop both",
			"view %.80s reads a view that would be dropped", dropped[len(named)].Name)
	}
	return &Change{Tag: "DROP VIEW", Views: all.without(dropped)}
}

// withDependents returns the views in some, followed by all views that read one of them, directly
// or through other views.
func (all Views) withDependents(some Views) Views {
	for i := 0; i < len(some); i++ {
		for _, v := range all {
			if v.readsAny(some[i:i+1]) && some.Find(v.Name) == nil {
				some = append(some, v)
			}
		}
	}
	return some
}

func (all Views) without(some Views) Views {
	return slices.DeleteFunc(slices.Clone(all),
		func(v *View) bool { return some.Find(v.Name) != nil })
}

func (v *View) readsAny(views Views) bool {
	return slices.ContainsFunc(v.reads, func(name string) bool { return views.Find(name) != nil })
}
