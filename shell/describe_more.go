package shell

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"juno"
	"juno/internal/sql/schema"
)

// describeMore is \d+: the SQL type and the possible values of each column, also of hidden ones.
func (s *session) describeMore(ctx context.Context, args []string) error {
	info := findTable(s.schema(), strings.Join(args, ""))
	if info == nil {
		return s.describe(ctx, args)
	}
	if v := s.views.Find(info.Name); v != nil {
		return s.titled(v.Name+": "+definitionLine(v), columnsOf(info))
	}
	declared := schema.Ledger(info.Name)
	if declared == nil {
		return s.describe(ctx, args)
	}
	t := table("column", "type", "properties", "values", "description")
	for _, c := range declared.Columns {
		if c.Hidden && strings.HasPrefix(c.Name, "argument") {
			continue // the title has the arguments of a function
		}
		values, doc := "", ""
		if domain := schema.DomainOf(info.Name, c.Name); domain != nil {
			values = domain.String()
		}
		named := func(other juno.ColumnInfo) bool { return other.Name == c.Name }
		if i := slices.IndexFunc(info.Columns, named); i >= 0 {
			doc = info.Columns[i].Doc
		}
		t.Add(textValue(c.Name), textValue(c.Type.String()), textValue(properties(info, c)),
			textValue(values), textValue(doc))
	}
	return s.titled(cmp.Or(info.Usage, info.Name)+": "+info.Doc, t)
}

func properties(info *juno.TableInfo, c schema.Column) string {
	switch {
	case c.Hidden:
		return "hidden"
	case slices.Contains(info.Key, c.Name):
		return "key"
	case c.NotNull:
		return "not null"
	}
	return ""
}
