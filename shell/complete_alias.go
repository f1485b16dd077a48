package shell

import (
	"slices"
	"strings"

	"juno"
	"juno/internal/sql/parse"
)

// qualifiedColumns returns the columns that can follow "qualifier." in a statement.
func qualifiedColumns(all juno.Schema, statement, qualifier string) (names []string) {
	t := aliasedTable(all, statement, qualifier)
	if t == nil {
		t = findTable(all, qualifier)
	}
	if t == nil { // a subquery, or a FROM that is not written yet
		return columnNames(all, statement)
	}
	for _, c := range t.Columns {
		names = append(names, c.Name)
	}
	return names
}

// aliasedTable returns the table that has an alias, or nil. It reads only tokens, because the
// statement is not complete.
func aliasedTable(all juno.Schema, statement, alias string) *juno.TableInfo {
	tables := []*juno.TableInfo{nil} // the current FROM item in each open parenthesis
	l := parse.Tokens(statement)
	var before parse.Token
	for t := l.Next(); t.Kind != parse.TokenEnd; {
		next, top := l.Next(), len(tables)-1
		// The item after FROM, JOIN or a comma names a table, and a later word may be its alias.
		// Strings, and qualifiers before a dot, are neither.
		switch {
		case t.Is(parse.TokenSymbol, "("):
			tables = append(tables, nil)
		case t.Is(parse.TokenSymbol, ")"):
			tables = tables[:max(top, 1)]
		case t.Kind == parse.TokenString, next.Is(parse.TokenSymbol, "."):
		case beginsSource(t), t.Is(parse.TokenWord, "on"), t.Is(parse.TokenWord, "where"):
			tables[top] = nil
		case beginsSource(before):
			tables[top] = findTable(all, t.Text)
		case tables[top] != nil && strings.EqualFold(t.Text, alias):
			return tables[top]
		}
		before, t = t, next
	}
	return nil
}

func beginsSource(t parse.Token) bool {
	return t.Kind != parse.TokenString && slices.Contains([]string{"from", "join", ","}, t.Text)
}
