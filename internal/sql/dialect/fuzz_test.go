package dialect

import (
	"errors"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/internal/sql/builtin"
	"juno/internal/sql/parse"
	"juno/internal/sql/types"
	"juno/internal/test/testenv"
)

// statements returns those of testdata, as seeds and as material for random ones.
func statements(t testing.TB) []string {
	var all []string
	files, err := filepath.Glob("testdata/read/*.txt")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range append(files, "../../serve/postgres/catalog/testdata/clients/tools.txt") {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, part := range strings.Split(string(text), "\n\n") {
			_, statement, found := strings.Cut(part, "\n")
			if statement, _, _ = strings.Cut(statement, "\n----"); found {
				all = append(all, statement)
			}
		}
	}
	same, err := os.ReadFile("testdata/same.sql")
	if err != nil {
		t.Fatal(err)
	}
	return append(all, strings.Split(string(same), "\n")...)
}

// check reads a text, and wants an answer soon: a statement whose places are places of the text, or
// an error that says where.
func check(t testing.TB, text string) {
	for _, one := range parse.Split(text, types.Postgres) {
		if text[one.Offset:one.Offset+len(one.Text)] != one.Text {
			t.Fatalf("%q: statement %q is not at %d", text, one.Text, one.Offset)
		}
	}
	start := time.Now()
	s, err := testDialect.Read(text)
	if took := time.Since(start); took > time.Minute {
		t.Fatalf("%.200q took %s", text, took)
	}
	if err != nil {
		var refused *Error
		var q *juno.QueryError
		if !errors.As(err, &refused) || !errors.As(err, &q) || len(refused.State) != 5 ||
			refused.State == StateInternal || q.Offset < -1 || q.Offset > len(text) {
			t.Fatalf("%q: %s: %v", text, State(err), err)
		}
		return
	}
	step := max(1, len(s.Text)/1000)
	for i := -1; i <= len(s.Text)+1; i += step {
		if at := s.Offset(i); at < 0 || at > len(text) {
			t.Fatalf("%q: byte %d of %q comes from %d", text, i, s.Text, at)
		}
	}
	if strings.IndexByte(s.Text, 0) >= 0 {
		t.Fatalf("%q: zero byte in %q", text, s.Text)
	}
	if s.Verb != Select && s.Verb != Declare && s.Verb != Copy || s.Copy.From {
		return
	}
	if _, err := parse.Parse(s.Text, nil); err != nil && s.Tag != "EXPLAIN" { // of a CALL
		t.Fatalf("%q: %q is no query: %v", text, s.Text, err)
	}
}

// FuzzRead: no text makes a panic, keeps the parser busy, or becomes anything but a query.
func FuzzRead(f *testing.F) {
	for _, s := range statements(f) {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, text string) { check(t, text) })
}

// TestHostile reads texts that grow, nest or repeat without end.
func TestHostile(t *testing.T) {
	testenv.Slow(t)
	const many = 100_000
	repeat := strings.Repeat
	for _, text := range []string{
		repeat("(", many), "SELECT " + repeat("(", many) + "1" + repeat(")", many),
		"SELECT 1" + repeat("+1", many), "SELECT " + repeat("- ", many) + "1",
		repeat("+", 10*many), "SELECT " + repeat("+-", many) + "1", repeat("*+", 10*many),
		repeat("+@", 10*many),
		"SELECT " + repeat("NOT ", many) + "TRUE", "SELECT 1" + repeat("::text", many),
		"SELECT 1" + repeat(" UNION SELECT 1", many),
		"SELECT 1" + repeat(" INTERSECT SELECT 1", many),
		"SELECT 1 FROM a" + repeat(" JOIN b ON 1=1", many), "SELECT 1 FROM a" + repeat(", a", many),
		"SELECT 'x'" + repeat(" AND 'x'", many),
		"SELECT " + repeat("format_type(", 100) + "1" + repeat(")", 100),
		"SELECT " + repeat("to_regclass(", 100) + "'a'" + repeat(")", 100),
		"SELECT " + repeat("greatest(1, ", 100) + "1" + repeat(")", 100),
		"SELECT greatest(" + repeat("1, ", many) + "1)",
		"SELECT " + repeat("left(", 100) + "'a'" + repeat(", 1)", 100),
		"SELECT " + repeat("(", 100) + "'{}'" + repeat("::json ->> 'a')", 100),
		"SELECT " + repeat("coalesce('1', ", 100) + "1" + repeat(")", 100),
		"SELECT " + repeat("(1, ", 100) + "1" + repeat(")", 100) + " = " +
			repeat("(1, ", 100) + "1" + repeat(")", 100),
		"SELECT " + repeat("*,", 4*many) + "1 FROM accounts",
		"SELECT f FROM array_cat('{1}','{1}') a, array_cat(a,a) b, array_cat(b,b) c, " +
			"array_cat(c,c) d, array_cat(d,d) e, array_cat(e,e) f",
		repeat("/*", many), repeat("$a$", many+1), repeat("'", many+1), repeat("E'\\", many),
		"SELECT " + repeat("CASE WHEN 1=1 THEN ", many) + "1", "SELECT $" + repeat("9", many),
		"WITH " + repeat("a AS (SELECT 1), ", many) + "b AS (SELECT 1) SELECT 1",
		"SELECT a" + repeat("[1]", many),
		"SELECT ((((SELECT 1))))" + repeat(", ((SELECT 1))", many),
		"SELECT generate_series()", "SELECT unnest() FROM pg_class",
		"SELECT generate_series() FROM a, string_to_array()", "SELECT (_pg_expandarray()).n",
		"SELECT x IN (" + repeat("1,", many) + "1)", "SELECT " + repeat("a.b.c.d,", many) + "1",
		"SELECT now()" + repeat(" - interval '1 day'", many), repeat("SELECT 1;", many),
		"FETCH " + repeat("9", many) + " c", "SELECT 1 LIMIT " + repeat("9", many),
		repeat("a ", 1<<20), "SELECT \x00", "SELECT '\xff'", "\ufeffSELECT 1", "SELECT \u00a01",
	} {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		check(t, text)
		runtime.ReadMemStats(&after)
		if took := after.TotalAlloc - before.TotalAlloc; took > allocatedMax {
			t.Errorf("%.60q… of %d bytes took %d MiB", text, len(text), took>>20)
		}
	}
}

// allocatedMax is what reading and cutting one text of at most some megabytes may allocate in all.
const allocatedMax = 1 << 30

// TestAnyArguments calls every function of the list with all numbers of arguments, of
// many kinds, in every place: each is resolved or refused.
func TestAnyArguments(t *testing.T) {
	testenv.Slow(t)
	names := map[string]bool{}
	for _, s := range builtin.Signatures() {
		names[s.Name] = true
	}
	values := []string{"'a'", "NULL", "1", "$1", "'{1,2}'::int[]", "name", "now()", "(1, 2)", "*"}
	for n, name := range slices.Sorted(maps.Keys(names)) {
		for count := range 5 {
			for i := (n + count) % len(values); i < len(values); i += 5 {
				args := make([]string, count)
				for k := range args {
					args[k] = values[(i+k*k)%len(values)]
				}
				call := name + "(" + strings.Join(args, ", ") + ")"
				check(t, "SELECT "+call+", "+call+" OVER (ORDER BY 1) FROM pg_class")
				check(t, "SELECT "+call+" FROM accounts GROUP BY "+call)
				check(t, "SELECT * FROM "+call+" f")
				if count == 0 {
					break
				}
			}
		}
	}
}
