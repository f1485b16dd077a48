package catalog

import (
	"context"
	"errors"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"pgregory.net/rapid"

	"juno"
	"juno/internal/sql/dialect"
	"juno/internal/test/testenv"
)

// hostile are queries that would take for ever, or all memory.
var hostile = []string{
	"WITH RECURSIVE t(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM t) SELECT count(*) FROM t",
	"WITH RECURSIVE t(s) AS (SELECT repeat('x', 900000) UNION ALL SELECT s || '' FROM t) " +
		"SELECT count(*) FROM (SELECT s FROM t ORDER BY s) x",
	"WITH RECURSIVE t(s, n) AS (SELECT repeat('x', 900000), 1 " +
		"UNION SELECT s || '', n + 1 FROM t) SELECT max(s || n) FROM t",
	"SELECT count(*) FROM pg_attribute a, pg_attribute b, pg_attribute c, pg_attribute d",
	"SELECT string_agg(a.attname || b.attname || c.attname, '') " +
		"FROM pg_attribute a, pg_attribute b, pg_attribute c",
	"SELECT array_agg(a.attname || b.attname) FROM pg_attribute a, pg_attribute b",
	"SELECT a.attname FROM pg_attribute a, pg_attribute b, pg_attribute c",
	"SELECT repeat('a', 900000) ~ '(a{200}b?){200}c'",
	"SELECT repeat('a', 900000) ~ (repeat('(a|b?)', 600) || 'c')",
	"SELECT repeat('a', 900000) LIKE '%' || repeat('a', 400000) || 'b'",
	"SELECT replace(repeat('a', 900000), 'a', repeat('b', 900000))",
	"SELECT format('%1000000000s', 1)",
	"SELECT repeat('a', 900000) FROM pg_class",
}

// endsWithin tells an end from none, also on a machine that is full of other work.
const endsWithin = 2 * time.Minute

// TestHostile: such a query ends in time with an error, and the next one is answered.
func TestHostile(t *testing.T) {
	testenv.Slow(t)
	c, err := New(testSchema, "PostgreSQL")
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	for _, text := range hostile {
		c.queryTime = time.Second / 4
		start := time.Now()
		_, err := c.Query(t.Context(), &Session{}, Query{Text: text})
		var q *juno.QueryError
		if !errors.As(err, &q) || !strings.HasPrefix(q.Code, "5") {
			t.Errorf("%s: %v, want the error of a limit", text, err)
		}
		if took := time.Since(start); took > endsWithin {
			t.Errorf("%s took %s", text, took)
		}
		c.queryTime = endsWithin
		rows, err := c.Query(t.Context(), &Session{}, Query{Text: "SELECT count(*) FROM pg_class"})
		if err != nil {
			t.Fatalf("after %s: %v", text, err)
		}
		if row, _ := rows.Next(); row[0].Integer == 0 {
			t.Fatalf("after %s: no tables", text)
		}
	}
}

// TestReadOnly: whatever a statement says, it changes nothing, and opens no file.
func TestReadOnly(t *testing.T) {
	c, err := New(testSchema, "PostgreSQL")
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	for _, text := range []string{
		"INSERT INTO pg_class (oid) VALUES (1)", "UPDATE pg_class SET oid = 1",
		"DELETE FROM pg_class", "DROP TABLE pg_class", "CREATE TABLE x (y)",
		"CREATE TEMP TABLE x (y)", "ATTACH '/tmp/x' AS x", "ATTACH ':memory:' AS x",
		"DETACH main", "PRAGMA query_only = 0", "PRAGMA table_info(pg_class)", "VACUUM",
		"VACUUM INTO '/tmp/x'", "BEGIN", "COMMIT", "SAVEPOINT a", "REINDEX", "ANALYZE",
		"SELECT load_extension('x')", "SELECT * FROM pragma_database_list",
		"CREATE VIRTUAL TABLE x USING fts5(y)", "SELECT 1; DELETE FROM pg_class",
		"SELECT writefile('/tmp/x', 'y')", "SELECT readfile('/etc/passwd')",
		"EXPLAIN DELETE FROM pg_class", "SELECT * FROM dbstat", "SELECT * FROM accounts",
	} {
		if _, err := c.Query(t.Context(), &Session{}, Query{Text: text}); err == nil {
			t.Errorf("%s: no error", text)
		}
	}
	rows, err := c.Query(t.Context(), &Session{},
		Query{Text: "SELECT count(*) > 100 FROM pg_class"})
	if err != nil {
		t.Fatal(err)
	}
	if row, _ := rows.Next(); row[0].Text != "t" {
		t.Error("pg_class has lost its rows")
	}
}

// TestCatalogAtRandom: no statement of a client with pieces cut out, moved or doubled makes the
// catalog panic, hang or forget.
func TestCatalogAtRandom(t *testing.T) {
	c, err := New(testSchema, "PostgreSQL")
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	c.queryTime = time.Second / 4
	d := dialect.New(testSchema)
	var all [][]string
	for _, file := range []string{"tools", "psql", "jdbc", "pgcli"} {
		text, err := os.ReadFile("testdata/clients/" + file + ".txt")
		if err != nil {
			t.Fatal(err)
		}
		for _, part := range strings.Split(string(text), "query\n")[1:] {
			statement, _, _ := strings.Cut(part, "\n----")
			all = append(all, strings.Fields(strings.ReplaceAll(statement, "$", "")))
		}
	}
	asked := 0
	rapid.Check(t, func(t *rapid.T) {
		words := slices.Clone(rapid.SampledFrom(all).Draw(t, "statement"))
		for range rapid.IntRange(0, 3).Draw(t, "changes") {
			from := rapid.IntRange(0, len(words)-1).Draw(t, "from")
			to := min(len(words), from+rapid.IntRange(1, 4).Draw(t, "length"))
			piece := slices.Clone(words[from:to])
			if rapid.Bool().Draw(t, "cut") && to-from < len(words) {
				words = slices.Delete(words, from, to)
			}
			words = slices.Insert(words, rapid.IntRange(0, len(words)).Draw(t, "at"), piece...)
		}
		s, err := d.Read(strings.Join(words, " "))
		if err != nil || !s.Catalog {
			return
		}
		asked++
		start := time.Now()
		_, err = c.Query(context.Background(), &Session{Database: "a", User: "b"}, Query{
			Text: s.Text, Types: s.Types, Args: make([]juno.Value, s.Params),
		})
		if took := time.Since(start); took > endsWithin {
			t.Fatalf("%s took %s", s.Text, took)
		}
		if err != nil && strings.Contains(err.Error(), "engine failed") {
			t.Fatalf("%s: %v", s.Text, err)
		}
	})
	if asked == 0 {
		t.Error("no statement came through")
	}
	rows, err := c.Query(t.Context(), &Session{},
		Query{Text: "SELECT count(*) > 100 FROM pg_class"})
	if err != nil {
		t.Fatal(err)
	}
	if row, _ := rows.Next(); row[0].Text != "t" {
		t.Error("pg_class has lost its rows")
	}
}

// TestSlowKeepNobody: however many ask what takes long, a driver that connects has its answer.
func TestSlowKeepNobody(t *testing.T) { synctest.Test(t, testSlowKeepNobody) }

func testSlowKeepNobody(t *testing.T) {
	c, err := New(testSchema, "PostgreSQL")
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	ctx, cancel := context.WithCancel(t.Context())
	var wait sync.WaitGroup
	const sleepers = runningMax + 1
	var started sync.WaitGroup
	for range sleepers {
		started.Add(1)
		begin := sync.OnceFunc(started.Done)
		s := &Session{Setting: func(string) (string, bool) { begin(); return "60", true }}
		wait.Go(func() {
			defer begin()
			text := "SELECT pg_sleep(current_setting('seconds')::float8)"
			if _, err := c.Query(ctx, s, Query{Text: text}); err == nil {
				t.Error("it slept well")
			}
		})
	}
	started.Wait()
	for range 20 {
		within, cancel := context.WithTimeout(t.Context(), c.queryTime/2)
		_, err := c.Query(within, &Session{}, Query{Text: "SELECT count(*) FROM pg_class"})
		cancel()
		if err != nil {
			t.Error(err)
			break
		}
	}
	cancel()
	wait.Wait()
}
