package resolve

import "slices"

// nameAsDefined gives each result that is a column name without an alias or parentheses the
// spelling with which that column is defined. This matters in Juno's dialect, where names match in
// any case: the result of SELECT MEMO is called memo.
//
// It also records the statement's own spelling, MEMO, in Column.Written, unless some result is in
// parentheses. Package db/sql prefers that spelling for some plain listings of a table.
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
