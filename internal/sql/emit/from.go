package emit

import (
	"cmp"
	"slices"
	"strings"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// aliasBytesMax bounds an alias, which every reference to a column repeats.
const aliasBytesMax = 63

// binding is how the text refers to a source.
type binding struct {
	alias    string // quoted
	serial   int
	nullable bool          // an outer join adds rows of NULL to it
	input    *groupingSets // its columns are read through the input of these
}

// alias returns a quoted name that no source in scope has, and takes it.
func (w *writer) alias(wanted string) string {
	w.serial++
	if wanted == "" || len(wanted) > aliasBytesMax && w.names == nil ||
		strings.IndexByte(wanted, 0) >= 0 {
		wanted = "subquery"
	}
	name := wanted
	for n := w.serial; slices.Contains(w.aliases, strings.ToLower(name)); n++ {
		name = w.spend(wanted + "_" + itoa(n))
	}
	w.work += len(w.aliases)
	w.aliases = append(w.aliases, strings.ToLower(name))
	return quoteName(name)
}

func (w *writer) column(e *tree.Expr) string {
	b := w.sources[e.Source]
	if b == nil {
		fail(e.Offset, types.Unsupported("a reference to this column from this place"))
	}
	w.oldest = min(w.oldest, b.serial)
	name := columnName(e.Index)
	if e.Source.Table != nil {
		name = quoteName(e.Source.Columns[e.Index].Name)
	}
	if b.input != nil {
		return b.input.column(b.alias + "." + name)
	}
	return b.alias + "." + name
}

// from writes an item of FROM and brings its sources into scope.
func (w *writer) from(s *tree.Source, nullable bool) string {
	if s.Join != nil {
		return w.spend(w.join(s.Join, nullable))
	}
	return w.declare(s, w.source(s), nullable)
}

func (w *writer) declare(s *tree.Source, text string, nullable bool) string {
	wanted := s.Alias
	if w.names != nil {
		wanted = w.pathOf(s)
	} else if wanted == "" && s.Table != nil {
		wanted = s.Table.Name
	}
	b := &binding{alias: w.alias(wanted), nullable: nullable}
	b.serial, w.sources[s] = w.serial, b
	if s.Table != nil && b.alias == quoteName(s.Table.Name) {
		return text
	}
	return text + " AS " + b.alias
}

// pathOf returns the alias of a source in an outline. SQLite cannot resolve an alias with a dot
// inside a parenthesized join. A subquery that the writer adds, as for DISTINCT ON, is named after
// the first source in it, such as "s7", so that its loop is not taken for another one.
func (w *writer) pathOf(s *tree.Source) string {
	path, named := w.path+"/", false
	first := tree.Walker{Once: true, OnQuery: func(*tree.Query) bool { return !named }}
	first.OnSource = func(s *tree.Source) {
		if !named {
			path, named = path+cmp.Or(w.names[s], "s"), w.names[s] != ""
		}
	}
	first.Source(s)
	return path
}

// enter adds a source to the paths of an outline, and returns the path before.
func (w *writer) enter(s *tree.Source) (outer string) {
	outer = w.path
	if w.names != nil {
		w.path = w.pathOf(s)
	}
	return outer
}

func (w *writer) source(s *tree.Source) string {
	defer func(outer string) { w.path = outer }(w.enter(s))
	switch {
	case w.merged[s]:
		return w.subquery(s.CTE.Query)
	case s.Table != nil:
		return w.table(s)
	case s.CTE != nil:
		return w.ctes[s.CTE]
	case s.Call != nil:
		return w.functionRows(s)
	case s.Lateral:
		return w.lateral(s.Query)
	}
	return w.subquery(s.Query)
}

func (w *writer) table(s *tree.Source) string {
	args := w.exprs(s.Args)
	if s.AsOf != nil {
		for len(args) < s.Table.ArgsMax {
			args = append(args, "NULL")
		}
		args = append(args, w.expr(s.AsOf))
	}
	if len(args) == 0 {
		return quoteName(s.Table.Name)
	}
	return quoteName(s.Table.Name) + "(" + commas(args) + ")"
}

func (w *writer) join(j *tree.Join, nullable bool) string {
	keepsRight := j.Kind == "RIGHT" || j.Kind == "FULL"
	left := w.from(j.Left, nullable || keepsRight)
	nullable = nullable || j.Kind == "LEFT" || j.Kind == "FULL"
	var right string
	switch r := j.Right; {
	case r.Call != nil && keepsRight: // SQLite finds unmatched rows by a scan without arguments
		right = w.declare(r, "(SELECT * FROM "+w.source(r)+barrier+")", nullable)
	case r.Join != nil:
		outer := w.enter(r)
		// Within parentheses, SQLite lets nothing refer to the left side.
		lateral := w.correlated(func() { right = w.from(r, nullable) })
		w.path = outer
		if Parenthesizes(j, lateral) {
			right = "(" + right + ")"
			if w.names != nil {
				right += " AS " + w.alias(w.pathOf(r))
			}
		} else if j.On != nil {
			right += " JOIN (SELECT 1)" // to which ON can belong
		}
	default:
		right = w.from(r, nullable)
	}
	text := left + " " + j.Kind + " JOIN " + right
	if j.On != nil {
		text += " ON " + w.expr(j.On)
	}
	return text
}

// Parenthesizes reports whether a join that is the right side of j is written in parentheses. It is
// lateral if it refers to a source outside itself.
func Parenthesizes(j *tree.Join, lateral bool) bool {
	return !associates(j) || j.On != nil && !lateral
}

// associates reports whether a join of a join means the same without parentheses.
func associates(j *tree.Join) bool {
	if j.Kind != "INNER" && j.Kind != "CROSS" {
		return false
	}
	for r := j.Right.Join; r != nil; r = r.Left.Join {
		if r.Kind == "RIGHT" || r.Kind == "FULL" {
			return false
		}
	}
	return true
}
