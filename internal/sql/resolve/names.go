package resolve

import "slices"

// nameAsDefined gives the result columns of a statement the spelling with which they are defined,
// in the dialect in which names match in any case. Unless some result is in parentheses, it also
// records the spelling that the statement uses.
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
