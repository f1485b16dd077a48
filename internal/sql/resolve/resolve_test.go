package resolve

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/internal/query"
)

var postgres = query.Settings{Dialect: juno.DialectPostgres}.Prefix()

// outline returns the columns, parameters and sources of a statement, or its SQLSTATE.
func outline(text string) string {
	s, err := Text(text, Options{Describe: true})
	if q, ok := errors.AsType[*juno.QueryError](err); ok {
		return q.Code
	}
	var parts []string
	for _, c := range s.Query.Columns {
		parts = append(parts, c.Name+":"+c.Type.Name())
	}
	for i, t := range s.Params {
		parts = append(parts, fmt.Sprintf("$%d:%s", i+1, t.Name()))
	}
	if s.Catalog {
		parts = append(parts, "catalog")
	}
	if s.Ledger {
		parts = append(parts, "ledger")
	}
	return strings.Join(parts, " ")
}

func TestPostgresTypes(t *testing.T) {
	for _, c := range [][2]string{
		{"SELECT 1 a, 1.5 b, 'a' c, NULL", "a:int4 b:numeric c:text ?column?:text"},
		{"SELECT -2147483648 a, 2147483648 b", "a:int4 b:int8"},
		{"SELECT sum(1), sum(log_index) FROM log", "sum:int8 sum:numeric ledger"},
		{"SELECT date '2026-01-31' + interval '1 month' x", "x:timestamp"},
		{"SELECT round(1), round(1, 2), 1::int2 + 1 x", "round:float8 round:numeric x:int4"},
		{"SELECT coalesce(1, 2.5), ARRAY[1], 1::text", "coalesce:numeric array:_int4 text:text"},
		{
			"SELECT strftime('%f', '2026-01-31') + 1 a, 1 - strftime('%J', '2026-01-31') b",
			"a:numeric b:numeric",
		},
		{"SELECT NULL a UNION SELECT 1", "a:int4"},
		{
			"SELECT * FROM unnest('{1}'::int[], ARRAY['a']) WITH ORDINALITY t(a, b)",
			"a:int4 b:text ordinality:int8",
		},
		{
			"SELECT * FROM (SELECT 1 a, 2 b) x FULL JOIN (SELECT 2.5 b) y USING (b)",
			"b:numeric a:int4",
		},
		{
			"SELECT 1 x FROM transfers WHERE date > $1 AND source = ANY ($2) LIMIT $3",
			"x:int4 $1:date $2:_text $3:int8 ledger",
		},
		{"SELECT relname FROM pg_class WHERE oid = 'accounts'::regclass", "relname:name catalog"},
		{"SELECT (information_schema._pg_expandarray(indkey)).x FROM pg_index", "x:int2 catalog"},
	} {
		text, want := c[0], c[1]
		if got := outline(postgres + text); got != want {
			t.Errorf("%s: got %s, want %s", text, got, want)
		}
	}
}

func TestPostgresErrors(t *testing.T) {
	for text, want := range map[string]string{
		"SELECT nothing":                                   "42703",
		"SELECT 1 FROM nothing":                            "42P01",
		"SELECT nothing(1)":                                "42883",
		"SELECT to_tsvector('a')":                          "0A000",
		"SELECT '1'::money":                                "0A000",
		"SELECT '1'::nothing":                              "42704",
		"SELECT 1 = 'a'::text":                             "42883",
		"SELECT 1 + 'a'":                                   "22P02",
		"SELECT '1' + '2'":                                 "42725",
		"SELECT coalesce(1, true)":                         "42804",
		"SELECT name FROM accounts a, accounts b":          "42702",
		"SELECT 1 FROM accounts, accounts":                 "42712",
		"SELECT name, count(*) FROM accounts":              "42803",
		"SELECT sum(sum(1))":                               "42803",
		"SELECT 1 WHERE row_number() OVER () = 1":          "42P20",
		"SELECT DISTINCT name FROM accounts ORDER BY kind": "42P10",
		"SELECT '1'::json ORDER BY 1":                      "42883",
		"SELECT 1 FROM accounts, pg_class":                 "0A000",
		"WITH RECURSIVE t AS (SELECT * FROM t) SELECT 1":   "42P19",
		"SELECT 1 FROM log l, (SELECT l.log_index) x":      "42P01",
		"SELECT 1 x WHERE y = 1":                           "42703",
		"SELECT $2":                                        "42P18",
	} {
		if got := outline(postgres + text); got != want {
			t.Errorf("%s: got %s, want %s", text, got, want)
		}
	}
}
