package oracle

import (
	"bufio"
	"errors"
	"flag"
	"io"
	"math/rand"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/internal/bench/audit"
	"juno/internal/sql/ties"
	"juno/internal/test/reference"
)

var programs = flag.String("programs", "",
	"the paths of a released juno and of this one, with a comma, for TestAgainstRelease")

// TestAgainstRelease runs seeded statements in both dialects on two programs, for ordinary and
// limited readers and in transactions. Whatever the release answers must have the same rows.
func TestAgainstRelease(t *testing.T) {
	if *programs == "" {
		t.Skip("make sql-released passes -programs")
	}
	text, err := os.ReadFile("testdata/ledger.txt")
	check(t, err)
	general, both := readGrammar(t, "grammar"), readGrammar(t, "dialects")
	both["outermost"] = both["any"]
	guards := readGrammar(t, "guards")
	t.Run("expressions", func(t *testing.T) {
		generate := func(seed uint64, side string) string {
			switch seed % 20 {
			case 0, 5, 10, 15:
				return spell(both.query(seed), side)
			case 1:
				return guards.statement(seed)
			}
			return general.query(seed)
		}
		commands := strings.Split(string(text), "\n")[:90]
		compareWithRelease(t, commands, *queries-*queries/20, strings.Clone, generate)
	})
	t.Run("joins", func(t *testing.T) {
		books := audit.Books{Seed: *firstSeed, Entries: 30, Holds: true}
		commands := append(books.Commands(), audit.JoinedCommands()...)
		generate := func(seed uint64, _ string) string {
			if seed%5 == 0 {
				return books.Queries(seed, len(audit.Shapes))[seed/5%uint64(len(audit.Shapes))].Text
			}
			_, text, _ := strings.Cut(audit.Join(rand.New(rand.NewSource(int64(seed)))), " FOR ")
			return text
		}
		compareWithRelease(t, commands, *queries/20, audit.Determined, generate)
	})
}

// Each program gives its uncommitted entries another time and other ids. AS OF such an entry is an
// error, which only some orders of a join reach.
var unfitForWrites = regexp.MustCompile(`_at|_id|AS OF \(SELECT`)

const (
	someAccounts = `, scope = '"assets" "income" "alice" "bob"'`
	ownWrites    = `ROLLBACK; BEGIN; CALL Open "assets:x" floor none; CALL Open "y" floor none; ` +
		`CALL Post ref "own" date 2022-05-01 debit "assets:x" 5 USD, credit "y" 5 USD`
)

func compareWithRelease(
	t *testing.T, commands []string, n int, determine func(text string) string,
	generate func(seed uint64, side string) string,
) {
	released, current, _ := strings.Cut(*programs, ",")
	// The release creates the ledger, so that it knows the ledger's rules.
	dir := filepath.Join(t.TempDir(), "books")
	check(t, exec.CommandContext(t.Context(), released, "init", dir, "--open").Run())
	applyTo(t, dir, commands)
	counts := map[string]int{}
	theirs, ours := startProgram(t, released, dir), startProgram(t, current, dir)
	for i := 0; i < 2*n && counts["different"] < 100; i++ {
		seed := *firstSeed + uint64(i/2)
		text := generate(seed, []string{"$1", "$2"}[i%2])
		settings := "SET STATEMENT dialect = '" + []string{"juno", "postgres"}[i%2] + "'"
		if seed%7 == 0 {
			settings += someAccounts
		}
		writing := seed%7 == 1 && !unfitForWrites.MatchString(text)
		text = settings + " FOR " + text
		got, want := ours(text, writing), theirs(text, writing)
		run := func(q juno.Query) (juno.Rows, error) { return ours(q.Text, writing).asRows() }
		verdict := verdictOf(run, text, got, want)
		if other := determine(text); verdict == "different" && other != text {
			got, want := ours(other, writing), theirs(other, writing)
			if got.code == want.code && verdictOf(run, other, got, want) != "different" {
				verdict = "decided by the plan"
			}
		}
		if verdict == "different" && isListedChange(text, writing, got) {
			verdict = "a listed change"
		}
		if verdict == "different" {
			t.Errorf("seed %d: %s\n got %s\nwant %s", seed, text, got.from(want), want.from(got))
		}
		counts[verdict]++
	}
	t.Log(counts)
	if counts["the same"] < n {
		t.Error("fewer than half of the statements have the same rows in the same order")
	}
	if got, limit := counts["a listed change"], 5+n/25; got > limit {
		t.Errorf("%d statements meet a listed change, want at most %d", got, limit)
	}
	if got, limit := counts["decided by the plan"], 5+n/100; got > limit {
		t.Errorf("the plan decides the result of %d statements, want at most %d", got, limit)
	}
}

// isListedChange reports whether CHANGELOG.md announces an outcome that differs from the release's.
func isListedChange(text string, writing bool, got outcome) bool {
	inJuno := strings.Contains(text, "dialect = 'juno'")
	switch got.code {
	case "22P02": // a text is no number
		return inJuno
	case "22007": // date, strftime and their kin meet a text that is no such time
		return strings.Contains(got.message, "are compared with a text")
	case "42883", "22003": // only the dialect juno has the operator, or widens the integer
		return !inJuno
	case "0A000": // the result depends on uncommitted log indexes
		return writing
	case "": // adding months to the 31st ends in the intended month
		return inJuno && strings.Contains(text, "|| ' months')")
	}
	return false
}

func verdictOf(run ties.Runner, text string, got, want outcome) string {
	switch {
	case want.code != "" && got.code == "":
		return "newly answered"
	case want.code != "" && got.code == want.code && got.code != "XX000":
		return "refused by both"
	case same(got, want, true):
		return "the same"
	case got.code == "42501" && len(want.rows) == 0 && strings.Contains(text, someAccounts):
		// The release refuses a forbidden table too, unless its join ends before that table.
		return "decided by the plan"
	case got.code != "" || !slices.Equal(got.columns, want.columns):
		return "different"
	}
	recorded, _ := reference.ReadAll(want.asRows()) // it has no error
	verdict, err := ties.Compare(run, juno.Query{Text: text}, recorded)
	if err != nil || verdict == ties.Different {
		return "different"
	}
	return "with other ties"
}

// textRows presents an outcome to package ties.
type textRows struct {
	juno.Rows
	outcome
}

func (o outcome) asRows() (juno.Rows, error) {
	if o.code != "" {
		return nil, &juno.QueryError{Code: o.code, Message: o.message, Offset: -1}
	}
	return &textRows{outcome: o}, nil
}

func (*textRows) Err() error   { return nil }
func (*textRows) Close() error { return nil }

func (r *textRows) Columns() (all []juno.Column) {
	for _, c := range r.columns {
		all = append(all, juno.Column{Name: c[:strings.LastIndex(c, ":")]})
	}
	return all
}

func (r *textRows) Next() (row []juno.Value, ok bool) {
	if len(r.rows) == 0 {
		return nil, false
	}
	for _, cell := range r.rows[0] {
		row = append(row, juno.TextValue(cell))
	}
	r.rows = r.rows[1:]
	return row, true
}

var portURL = regexp.MustCompile(`postgres(ql)?://[^\s,]+`)

// startProgram serves a copy of a ledger, and returns a function that asks it, with writing in a
// transaction that has written.
func startProgram(t *testing.T, program, dir string) func(text string, writing bool) outcome {
	own := filepath.Join(t.TempDir(), "books")
	check(t, exec.CommandContext(t.Context(), "cp", "-a", dir, own).Run())
	// A release may refuse the current format of the store, so each program builds its own.
	check(t, os.RemoveAll(filepath.Join(own, "state")))
	server := exec.CommandContext(t.Context(), program, "gateway", own, "--sign-as", "operator",
		"--listen", "127.0.0.1:0", "--pg", "127.0.0.1:0")
	output, err := server.StdoutPipe()
	server.Stderr = server.Stdout
	check(t, errors.Join(err, server.Start()))
	t.Cleanup(func() { _ = server.Wait() }) // the context has killed it
	url := ""
	for lines := bufio.NewScanner(output); url == "" && lines.Scan(); {
		url = portURL.FindString(lines.Text())
	}
	if url == "" {
		t.Fatalf("%s names no PostgreSQL port", program)
	}
	go func() { _, _ = io.Copy(io.Discard, output) }() // until the server ends
	reader, err := pgconn.Connect(t.Context(), url)
	check(t, err)
	writer, err := pgconn.Connect(t.Context(), url)
	check(t, err)
	asked := 0
	return func(text string, writing bool) outcome {
		if !writing {
			return ask(t, reader, text)
		}
		// A transaction may make a limited number of reads.
		asked++
		if writer.TxStatus() != 'T' || asked%50 == 0 {
			if o := ask(t, writer, ownWrites); o.code != "" {
				t.Fatal(o.message)
			}
		}
		return ask(t, writer, text)
	}
}
