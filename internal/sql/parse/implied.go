package parse

// ImpliedName returns the name that PostgreSQL gives to a result column without an alias.
func ImpliedName(e *Expr) string {
	name, _ := implied(e)
	return name
}

// implied returns a name, and whether a cast or CASE around the expression keeps it.
func implied(e *Expr) (name string, strong bool) {
	switch e.Op {
	case OpName, OpField, OpStar:
		if len(e.Names) > 0 {
			return e.Names[len(e.Names)-1].Text, true
		}
	case OpCall:
		return e.Call.Name.Text, true
	case OpWord:
		return e.Text, true
	case OpCast:
		if name, strong := implied(e.Args[0]); strong {
			return name, true
		}
		return e.Type.Name, false
	case OpCollate, OpElement:
		return implied(e.Args[0])
	case OpCase:
		if e.Else != nil {
			if name, strong := implied(e.Else); strong {
				return name, true
			}
		}
		return "case", false
	case OpQuery:
		return firstName(e.Query.Body), true
	case OpZone:
		return "timezone", true
	case OpOverlaps:
		return "overlaps", true
	case OpArray:
		return "array", true
	case OpRow:
		return "row", true
	case OpExists:
		return "exists", true
	}
	return "?column?", false
}

// firstName returns the name of the first column of a query.
func firstName(b *Body) string {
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
	return ImpliedName(b.Select.Results[0].Expr)
}
