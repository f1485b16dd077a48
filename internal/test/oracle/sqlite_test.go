package oracle

import (
	"database/sql"
	"database/sql/driver"
	"errors"
	"flag"
	"fmt"
	"math"
	"math/big"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"modernc.org/sqlite"

	"juno"
	"juno/internal/test/reference"
)

var sqliteQueries = flag.Int("sqlite-queries", 1500, "how many statements TestSQLite compares")

// everyType is the table of testdata/sqlite.
const everyType = `t(id, u, i, f, n, s, g, b, d, m, tags) AS (VALUES
	(1, 4, 1, approx(0.5), 1.5, 'a', '1', x'31', '2026-01-31'«::date‖», 2, '{"k":"1"}'),
	(2, 7, 0, approx(0), 0.0, 'A', '0', x'30', '2025-12-01'«::date‖», 'a', '{"k":"0"}'),
	(3, 1, 1, approx(-3), 2.0, 'true', '10', x'61', '2026-01-31'«::date‖», approx(0.5),
		'{"k":"no"}'),
	(4, 6, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 2, 10, approx(2), -0.25, '', '2', x'6162', '2026-02-01'«::date‖», x'31', '{"k":"true"}'),
	(6, 5, -3, approx(10), 10.0, 'a ', '-3', x'31', NULL, 0, '{}'),
	(7, 3, 1, approx(0.5), 1.5, '2nd', '2', NULL, '2025-12-01'«::date‖», '', '{"k":"10"}'))`

var everyParameter = []struct {
	name   string
	own    juno.Value
	sqlite any
}{
	{"int", juno.Value{Kind: juno.Integer, Integer: 5}, 5},
	{"zero", juno.Value{Kind: juno.Integer}, 0},
	{"bool", juno.Value{Kind: juno.Boolean, Integer: 1}, 1},
	{"float", juno.Value{Kind: juno.Float, Float: 2.5}, 2.5},
	{"exact", juno.Value{Kind: juno.Exact, Text: "0.5"}, 0.5},
	{"text", juno.TextValue("off"), "off"},
	{"digits", juno.TextValue("0"), "0"},
	{"blob", juno.Value{Kind: juno.Blob, Blob: []byte("0")}, []byte("0")},
	{"null", juno.Value{}, nil},
}

var trueWord = regexp.MustCompile(`(?i)^\s*(t|tr|tru|true|y|ye|yes|on)\s*$`)

// asKey returns the number for a text that spells one in its shortest form.
func asKey(v any) any {
	text, _ := v.(string)
	if x, err := strconv.ParseFloat(text, 64); err == nil && fmt.Sprint(x) == text {
		return x
	}
	return v
}

// These functions give SQLite the documented rules of Juno's dialect.
func init() {
	for name, f := range map[string]func(any) any{
		"number": asKey,
		"key":    asKey,
		"approx": func(v any) any { return asKey(fmt.Sprint(v)) },
		"unicode_upper": func(v any) any {
			if text, ok := v.(string); ok {
				return strings.ToUpper(text)
			}
			return v
		},
		"signed": func(v any) any {
			if x, ok := v.(float64); ok && x == 0 && math.Signbit(x) {
				return "-0.0"
			}
			return v
		},
		"truth": func(v any) any {
			if text, _ := v.(string); trueWord.MatchString(text) {
				return int64(1)
			}
			return v
		},
	} {
		sqlite.MustRegisterDeterministicScalarFunction(name, 1,
			func(_ *sqlite.FunctionContext, args []driver.Value) (driver.Value, error) {
				return f(args[0]), nil
			})
	}
}

// documentedRefusal matches the errors that docs/reference/SQL.md gives where SQLite would guess.
var documentedRefusal = regexp.MustCompile(
	`^cannot compare the text '.*' with a number|: a value names no column|^times in the layout`)

// TestSQLite runs seeded statements in the dialect juno and on SQLite. They put every type into
// conditions, keys, aggregates, windows, set operations, subqueries and parameters.
func TestSQLite(t *testing.T) {
	ledger, g := openWith(t, []string{"CreateCurrency USD 2"}), readGrammar(t, "sqlite")
	theirs, err := sql.Open("sqlite", ":memory:")
	check(t, err)
	defer theirs.Close()
	tally, different := reference.Tally{}, 0
	for seed := *firstSeed; seed < *firstSeed+uint64(*sqliteQueries) && different < 60; seed++ {
		r := rand.New(rand.NewPCG(seed, 0))
		body := g.expand(r, "statement", position{depth: 2 + r.IntN(4), columns: true})
		text := "WITH RECURSIVE " + everyType + " " + leadingWith.ReplaceAllString(body, ",")
		q, args := juno.Query{Text: spell(text, "$1")}, []any(nil)
		for _, p := range everyParameter {
			if strings.Contains(body, ":"+p.name) {
				q.Args = append(q.Args, juno.Named(p.name, p.own))
				args = append(args, sql.Named(p.name, p.sqlite))
			}
		}
		rows, err := reference.ReadAll(ledger.Query(t.Context(), q))
		got := byValue(text, plainValues(rows), err)
		values, err := askSQLite(theirs, spell(text, "$2"), args)
		want := byValue(text, values, err)
		if !documentedRefusal.MatchString(got.message) &&
			!same(got, want, strings.HasSuffix(text, orderedMark)) {
			different++
			t.Errorf("seed %d: %s\n got %s\nwant %s", seed, spell(body, "$1"), got.from(want),
				want.from(got))
		}
		tally[reference.Check(t.Context(), t, ledger, q, reference.Large)]++
	}
	tally.Require(t, 97)
}

var leadingWith = regexp.MustCompile(`^WITH( RECURSIVE)?`)

func askSQLite(db *sql.DB, text string, args []any) (all [][]any, _ error) {
	rows, err := db.Query(text, args...)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	names, err := rows.Columns()
	for err == nil && rows.Next() {
		row, places := make([]any, len(names)), []any(nil)
		for i := range row {
			places = append(places, &row[i])
		}
		all, err = append(all, row), rows.Scan(places...)
	}
	return all, errors.Join(err, rows.Err())
}

// plainValues converts rows to the types of SQLite's driver. An exact number becomes the nearest
// float.
func plainValues(rows [][]juno.Value) [][]any {
	all := make([][]any, len(rows))
	for i, row := range rows {
		for _, v := range row {
			if v.Kind == juno.Exact {
				exact, _ := new(big.Rat).SetString(strings.Replace(v.Text, "%", "/", 1))
				v.Float, _ = exact.Float64()
			}
			all[i] = append(all[i], map[juno.ValueKind]any{
				juno.Integer: v.Integer, juno.Float: v.Float, juno.Exact: v.Float,
				juno.Text: v.Text, juno.Blob: v.Blob,
			}[v.Kind])
		}
	}
	return all
}

// byValue prints equal numbers alike, and keeps them apart from texts and blobs.
func byValue(text string, rows [][]any, err error) (o outcome) {
	if err != nil {
		return outcome{code: "error", message: err.Error()}
	}
	for _, row := range rows {
		var cells []string
		for _, v := range row {
			if strings.HasSuffix(text, "-- keys") {
				v = asKey(v)
			}
			if x, ok := v.(float64); ok && x == float64(int64(x)) {
				v = int64(x)
			}
			cells = append(cells, fmt.Sprintf("%#v", v))
		}
		o.rows = append(o.rows, cells)
	}
	return o
}
