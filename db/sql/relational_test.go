package sql

import (
	"errors"
	"flag"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/sql/numbers"
	"juno/internal/test/oracle"
	"juno/internal/test/reference"
	"juno/internal/test/testenv"
)

// In testdata/relational each query is followed by an indented line with PostgreSQL's answer. The
// queries use what SQLite lacks or does differently.

var recordPostgres = flag.Bool("record-postgres", false, "rewrite testdata/relational")

// relationalTables are the tables of those queries. Some numbers are equal but look different.
const relationalTables = `WITH RECURSIVE
	t(id, k, n, s, d) AS (VALUES (1, 1, 10.0, 'b', date '2026-01-01'),
		(2, 1, 9.5, 'a', '2026-01-03'), (3, 2, 100, '10', '2026-01-03'),
		(4, 2, NULL, '9', '2026-01-10'), (5, NULL, -2, NULL, NULL),
		(6, 3, 9.5, 'a', '2026-02-01')),
	u(k, n) AS (VALUES (1, 10.00), (1, 9.50), (2, 7), (4, NULL), (NULL, 100.0)),
	e(k, n) AS (SELECT 1, 1.0 WHERE false)`

func relationalQueries(t *testing.T) (queries, answers []string) {
	text, err := os.ReadFile("testdata/relational")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.SplitSeq(strings.TrimSpace(string(text)), "\n") {
		if answer, ok := strings.CutPrefix(line, "\t"); ok {
			answers[len(answers)-1] = answer
		} else {
			queries, answers = append(queries, line), append(answers, "")
		}
	}
	return queries, answers
}

// withTables returns a query after its tables. One that begins with a comma adds more.
func withTables(query string) string { return relationalTables + " " + query }

var endsWithOrder = regexp.MustCompile(`ORDER BY [^()]*$`)

// answerLine joins rows, which it sorts unless the query orders them.
func answerLine(query string, rows [][][]byte, code string) string {
	if code != "" {
		return "error " + code
	}
	lines := make([]string, len(rows))
	for i, row := range rows {
		cells := make([]string, len(row))
		for j, cell := range row {
			if cells[j] = string(cell); cell == nil {
				cells[j] = "NULL"
			}
		}
		lines[i] = "(" + strings.Join(cells, " ") + ")"
	}
	if !endsWithOrder.MatchString(query) {
		slices.Sort(lines)
	}
	return "rows:" + strings.Join(lines, "")
}

// postgresRows returns a result in PostgreSQL's text form, except for times with a zone.
func postgresRows(t *testing.T, e *Engine, text string) (all [][][]byte, err error) {
	q := juno.Query{Text: text, Dialect: juno.DialectPostgres}
	reference.Check(t.Context(), t, e, q, reference.Small)
	rows, err := e.Query(t.Context(), q)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		cells := make([][]byte, len(row))
		for i, v := range row {
			switch {
			case v.Kind == juno.Null:
			case v.Kind == juno.Float:
				cells[i] = []byte(numbers.FormatFloat(v.Float, 64))
			case rows.Columns()[i].Kind == juno.Boolean:
				cells[i] = []byte{"ft"[v.Integer]}
			default:
				cells[i] = []byte(v.Plain())
			}
		}
		all = append(all, cells)
	}
	return all, rows.Err()
}

func TestRelational(t *testing.T) {
	testenv.Slow(t)
	e := newLedger().engine(t, Options{})
	queries, answers := relationalQueries(t)
	for i, query := range queries {
		rows, err := postgresRows(t, e, withTables(query))
		code := ""
		if q, ok := errors.AsType[*juno.QueryError](err); ok {
			code = q.Code
		}
		if got := answerLine(query, rows, code); got != answers[i] || code == "" && err != nil {
			t.Errorf("%s\n got %s (%v)\nwant %s", query, got, err, answers[i])
		}
	}
}

func TestRelationalAnswersAreThoseOfPostgres(t *testing.T) {
	testenv.Long(t)
	server := oracle.Start(t)
	queries, answers := relationalQueries(t)
	var file strings.Builder
	for i, query := range queries {
		rows, code := server.Answer(withTables(query))
		got := answerLine(query, rows, code)
		if file.WriteString(query + "\n\t" + got + "\n"); got != answers[i] && !*recordPostgres {
			t.Errorf("%s\nPostgreSQL %s\n  recorded %s", query, got, answers[i])
		}
	}
	if *recordPostgres {
		if err := os.WriteFile("testdata/relational", []byte(file.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}
