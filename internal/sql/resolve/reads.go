package resolve

import (
	"slices"

	"juno"
	"juno/internal/sql/parse"
	"juno/internal/sql/tree"
)

// ReadsBooks reports whether a query reads a table of the ledger or a balance. Unlike
// tree.Statement.Ledger, it counts neither a WITH query that nothing uses nor an explained one.
func ReadsBooks(text string, args []juno.Arg) (reads bool, err error) {
	s, err := Text(text, Options{Args: Arguments(args), Rules: juno.RulesVersion()})
	if err != nil {
		return false, err
	}
	defer parse.Catch(&err)
	p := &parts{r: &resolver{}, seen: map[any]bool{}, onlyUsed: true}
	p.query(s.Query)
	isBalance := func(e *tree.Expr) bool { return isCallOf(e, "balance") }
	isStored := func(table string) bool { // the others only unfold their arguments
		return !slices.Contains([]string{"generate_series", "json_each", "json_tree"}, table)
	}
	reads = slices.ContainsFunc(p.tables, isStored) || slices.ContainsFunc(p.exprs, isBalance)
	return reads && !s.Explain, nil
}
