package resolve

import "slices"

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
