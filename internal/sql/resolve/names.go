package resolve

import (
	"slices"

	"juno/internal/sql/parse"
)

// impliedName returns the name that PostgreSQL gives to a result column without an alias.
func impliedName(e *parse.Expr) string {
	name, _ := implied(e)
	return name
}

// implied returns a name, and whether a cast or CASE around the expression keeps it.
func implied(e *parse.Expr) (name string, strong bool) {
	switch e.Op {
	case parse.OpName, parse.OpField, parse.OpStar:
		if len(e.Names) > 0 {
			return e.Names[len(e.Names)-1].Text, true
		}
	case parse.OpCall:
		return e.Call.Name.Text, true
	case parse.OpWord:
		return e.Text, true
	case parse.OpCast:
		if name, strong := implied(e.Args[0]); strong {
			return name, true
		}
		return e.Type.Name, false
	case parse.OpCollate, parse.OpElement:
		return implied(e.Args[0])
	case parse.OpCase:
		if e.Else != nil {
			if name, strong := implied(e.Else); strong {
				return name, true
			}
		}
		return "case", false
	case parse.OpQuery:
		return firstName(e.Query.Body), true
	case parse.OpZone:
		return "timezone", true
	case parse.OpOverlaps:
		return "overlaps", true
	case parse.OpArray:
		return "array", true
	case parse.OpRow:
		return "row", true
	case parse.OpExists:
		return "exists", true
	}
	return "?column?", false
}

// firstName returns the name of the first column of a query.
func firstName(b *parse.Body) string {
	switch {
	case b.Left != nil:
		return firstName(b.Left)
	case b.Query != nil:
		return firstName(b.Query.Body)
	case b.Select == nil || len(b.Select.Results) == 0:
		return "column1"
	case b.Select.Results[0].Alias != nil:
		return b.Select.Results[0].Alias.Text
	}
	return impliedName(b.Select.Results[0].Expr)
}

// nameAsDefined spells the columns of a statement as they are defined, where names match in any
// case. If none is in parentheses, it keeps how they are written as well.
func (rel *relation) nameAsDefined() {
	bare := !slices.ContainsFunc(rel.outputs, func(o output) bool {
		return o.src != nil && o.src.Parens
	})
	for i, o := range rel.outputs {
		if c := &rel.query.Columns[i]; o.defined != "" {
			if c.Name = o.defined; bare {
				c.Written = o.name
			}
		}
	}
}
