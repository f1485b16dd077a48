package emit

import (
	"errors"
	"testing"

	"juno"
	"juno/internal/sql/builtin"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// What the texts mean is tested in db/sql, which runs them.

func write(from *tree.Source, result *tree.Expr) (*Program, error) {
	q := &tree.Query{Select: &tree.Select{From: from}}
	addResult(q, result)
	return Statement(&tree.Statement{Query: q, Env: builtin.NewEnv(types.Postgres)})
}

func TestCollationIsNamedUnlessCertain(t *testing.T) {
	from := &tree.Source{Table: &tree.Table{Name: "t"}, Columns: []tree.Column{
		{Name: "n", Type: types.Numeric}, {Name: "s", Type: types.Text},
	}}
	n, s := columnOf(from, 0), columnOf(from, 1)
	one := &tree.Expr{Type: types.Numeric, Value: types.Str("1")}
	asText := &tree.Expr{Op: tree.OpRelabel, Type: types.Text, Args: []*tree.Expr{n}}
	for want, e := range map[string]*tree.Expr{
		`("t"."n" < '1')`:               comparison(n, "<", one),
		`('1' COLLATE exact < "t"."n")`: comparison(one, "<", n),
		`("t"."s" = "t"."s")`:           comparison(s, "=", s),

		`("t"."s" COLLATE BINARY = ("t"."n" COLLATE BINARY))`: comparison(s, "=", asText),
	} {
		p, err := write(from, e)
		if want = "SELECT " + want + ` AS c1 FROM "t"`; err != nil || p.Text != want {
			t.Errorf("got %+v, %v; want %s", p, err, want)
		}
	}
}

func TestSharedExpressionsAreBounded(t *testing.T) {
	e := comparison(integer(1), "=", integer(2))
	for range 100 {
		e = logic(tree.OpOr, e, e)
	}
	_, err := write(nil, e)
	if q, ok := errors.AsType[*juno.QueryError](err); !ok || q.Code != "54001" {
		t.Errorf("got %v, want the statement refused as too complex", err)
	}
}
