package compat

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	sqlschema "juno/internal/sql/schema"
	"juno/internal/test/testcluster"
)

// answer is the names of a result's columns and then its rows, or nil for a refusal.
type answer [][]any

// answers are those of one query, at the two entry points of a gateway.
type answers struct {
	SQL      string `json:"sql"`
	HTTP     answer `json:"http"`
	Postgres answer `json:"postgres"`
}

// corpus is a file of queries, one a line, and the ledger that they read.
type corpus struct {
	queries string
	of      release
	fixture string
}

// corpora has the corpus of each file of recorded answers.
var corpora = map[string]corpus{
	"names.json":       {"testdata/names.sql", "ddd072e", "single"},
	"expressions.json": {"testdata/expressions.sql", "ddd072e", "single"},
	"queries.json":     {"testdata/eb8a9c4/queries.sql", "eb8a9c4", "books"},
}

// answersOf returns what a program answers to the queries of a corpus, on the ledger in dir.
func (c corpus) answersOf(t *testing.T, p program, dir string) (all []answers) {
	t.Helper()
	port := testcluster.Address(t, 1)
	url := p.gateway(t, dir, "--pg", port)
	conn := connectPostgres(t, port)
	for _, line := range readLines(t, c.queries) {
		if !strings.HasPrefix(line, "--") {
			sql := strings.TrimSuffix(line, ";")
			all = append(all, answers{sql, askHTTP(t, url, sql), askPostgres(t, conn, sql)})
		}
	}
	return all
}

func connectPostgres(t *testing.T, address string) (conn *pgconn.PgConn) {
	t.Helper()
	check(t, testcluster.Poll(t.Context(), func() (err error) {
		conn, err = pgconn.Connect(t.Context(), "postgres://alice@"+address+"/juno?sslmode=disable")
		return err
	}))
	t.Cleanup(func() { _ = conn.Conn().Close() }) // the gateway ends too
	return conn
}

func askHTTP(t *testing.T, url, sql string) answer {
	t.Helper()
	status, text := request(t, "POST", url+"/v1/query", string(encode(t, row{"sql": sql})))
	if status == http.StatusBadRequest {
		return nil
	} else if status != http.StatusOK {
		t.Fatalf("%s: status %d: %s", sql, status, text)
	}
	result := decodeAll[struct {
		Columns []struct{ Name string }
		Rows    answer
	}](t, text)[0]
	var names []any
	for _, c := range result.Columns {
		names = append(names, c.Name)
	}
	return append(answer{names}, result.Rows...)
}

func askPostgres(t *testing.T, conn *pgconn.PgConn, sql string) answer {
	t.Helper()
	reader := conn.ExecParams(t.Context(), sql, nil, nil, nil, nil)
	a := answer{nil}
	for _, f := range reader.FieldDescriptions() {
		a[0] = append(a[0], f.Name)
	}
	for reader.NextRow() {
		cells := make([]any, len(reader.Values()))
		for i, text := range reader.Values() {
			if text != nil {
				cells[i] = string(text)
			}
		}
		a = append(a, cells)
	}
	_, err := reader.Close()
	if _, refused := errors.AsType[*pgconn.PgError](err); refused {
		return nil
	}
	check(t, err)
	return a
}

// recorded returns the answers that a release gave.
func (r release) recorded(t *testing.T, file string) []answers {
	t.Helper()
	text, err := os.ReadFile(r.file(file))
	check(t, err)
	return decodeAll[[]answers](t, string(text))[0]
}

// recordAnswers writes the files of answers that a release lacks, for the ledgers that it can open.
func (r release) recordAnswers(t *testing.T, p program) {
	t.Helper()
	for file, c := range corpora {
		if r.has(file) || !r.opens(c.of) {
			continue
		}
		var elements []string
		for _, a := range c.answersOf(t, p, c.of.unpack(t, c.fixture)) {
			elements = append(elements, fmt.Sprintf(
				"{\"sql\": %s,\n \"http\": %s,\n \"postgres\": %s}",
				encode(t, a.SQL), encode(t, a.HTTP), encode(t, a.Postgres)))
		}
		writeList(t, r.file(file), elements)
	}
}

// opens reports whether a release is not older than another.
func (r release) opens(other release) bool {
	return slices.Index(releases, r) >= slices.Index(releases, other)
}

// sameAnswers requires for each query the answer of the first release that has one, apart from
// further columns at the end. What all of them refuse must be refused.
func sameAnswers(t *testing.T, got []answers, released ...[]answers) {
	t.Helper()
	for i, g := range got {
		var want answers
		for _, of := range slices.Backward(released) {
			if len(of) != len(got) || of[i].SQL != g.SQL {
				t.Fatalf("the answers are not recorded for %s", g.SQL)
			}
			if of[i].HTTP != nil {
				want.HTTP = of[i].HTTP
			}
			if of[i].Postgres != nil {
				want.Postgres = of[i].Postgres
			}
		}
		sameAnswer(t, "HTTP: "+g.SQL, g.HTTP, want.HTTP)
		sameAnswer(t, "PostgreSQL: "+g.SQL, g.Postgres, want.Postgres)
	}
}

func sameAnswer(t *testing.T, what string, got, want answer) {
	t.Helper()
	for i := 0; want != nil && i < len(got); i++ {
		got[i] = got[i][:min(len(got[i]), len(want[0]))]
	}
	if g, w := encode(t, got), encode(t, want); !slices.Equal(g, w) {
		t.Errorf("%s\n got %.1500s\nwant %.1500s", what, g, w)
	}
}

func TestReleasedQueries(t *testing.T) {
	t.Parallel()
	c := corpora["queries.json"]
	got := c.answersOf(t, current(t), c.of.unpack(t, c.fixture))
	for _, r := range slices.Backward(withBooks) { // a comparison drops the newer columns
		sameAnswers(t, got, r.recorded(t, "queries.json"))
	}
}

// Where two releases resolve the names of a query differently, the rules version decides.
func TestNames(t *testing.T) {
	t.Parallel()
	answersFollowTheRules(t, "names.json")
}

func TestExpressions(t *testing.T) {
	t.Parallel()
	answersFollowTheRules(t, "expressions.json")
}

// aggregatesOuterMemo matches the recorded queries that were wrong under rules 2: their subquery of
// postings ignored the newer column memo, and aggregated the memo of the outer query instead.
var aggregatesOuterMemo = regexp.MustCompile(`\(SELECT (max|count)\(memo\) FROM postings`)

// corrected replaces the answers to those queries by the ones that were recorded under rules 3.
func corrected(recorded, right []answers) []answers {
	recorded = slices.Clone(recorded)
	for i, a := range recorded {
		if aggregatesOuterMemo.MatchString(a.SQL) {
			recorded[i] = right[i]
		}
	}
	return recorded
}

func answersFollowTheRules(t *testing.T, file string) {
	t.Helper()
	c := corpora[file]
	older := release("ddd072e").recorded(t, file)
	newer := release("eb8a9c4").recorded(t, file)
	t.Run("rules 2", func(t *testing.T) {
		got := c.answersOf(t, current(t), c.of.unpack(t, c.fixture))
		for _, r := range slices.Backward(withPayments) { // a comparison drops the newer columns
			sameAnswers(t, got, corrected(r.recorded(t, file), newer))
		}
		sameAnswers(t, got, corrected(older, newer), newer)
	})
	t.Run("upgraded", func(t *testing.T) {
		dir := c.of.unpack(t, c.fixture)
		current(t).run(t, "upgrade", dir)
		sameAnswers(t, c.answersOf(t, current(t), dir), newer, older)
	})
}

// The rules version is that at the index of the query, whatever plan an earlier query has left.
func TestNamesFollowTheIndex(t *testing.T) {
	t.Parallel()
	dir, port := release("ddd072e").unpack(t, "single"), testcluster.Address(t, 1)
	current(t).run(t, "upgrade", dir)
	current(t).gateway(t, dir, "--pg", port)
	conn := connectPostgres(t, port)
	const (
		before = `[["name","scale","issuer","supply","created_index","n","issuer_guard"]]`
		after  = `[["name","scale","issuer","supply","created_index","issuer_guard","n"]]`
	)
	for _, step := range [][2]string{
		{"DEFAULT", after}, {"50", before}, {"DEFAULT", after}, {"50", before},
	} {
		askPostgres(t, conn, "SET juno.as_of = "+step[0])
		got := encode(t, askPostgres(t, conn, "SELECT *, 1 AS n FROM currencies LIMIT 0"))
		if string(got) != step[1] {
			t.Errorf("as of %s: got %s, want %s", step[0], got, step[1])
		}
	}
}

// Each column of a release is recorded as that release's or an earlier one's, and no other is.
func TestColumnsNameTheirRelease(t *testing.T) {
	for _, r := range releases[1:] { // the schema does not tell the first two apart
		lines := readLines(t, r.file("surface.txt"))
		for _, table := range sqlschema.LedgerNames() {
			for _, c := range sqlschema.Ledger(table).Columns {
				added := release(c.Release.String())
				listed := slices.Contains(releases, added) && r.opens(added)
				has := slices.Contains(lines, "column "+table+"."+c.Name)
				if has != listed && !c.Hidden {
					t.Errorf("%s.%s is listed under %s; in %s: %t", table, c.Name, added, r, has)
				}
			}
		}
	}
}
