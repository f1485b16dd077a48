package compat

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/node"
	sqlquery "juno/internal/query"
	"juno/internal/query/reading"
	"juno/internal/sql/ties"
	"juno/internal/test/testenv"
)

// withReports has recorded the receipts of forty accounting reports.
const withReports release = "52fd91d"

// recordedReports returns the fixture's directory, and its receipts by name.
func recordedReports(t *testing.T) (string, map[string]*juno.QueryReceipt) {
	dir, receipts := withReports.unpack(t, "reports"), map[string]*juno.QueryReceipt{}
	paths, _ := filepath.Glob(filepath.Join(dir, "receipts", "*.json"))
	if len(paths) != 40 {
		t.Fatalf("%d receipts, want 40", len(paths))
	}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		check(t, err)
		receipts[filepath.Base(path)], err = juno.ParseQueryReceipt(text)
		check(t, err)
	}
	return dir, receipts
}

func queryOf(t *testing.T, r *juno.QueryReceipt) juno.Query {
	settings, err := sqlquery.FromMap(r.Settings)
	check(t, err)
	return juno.Query{Text: settings.Prefix() + r.SQL}
}

func restoreReports(t *testing.T, dir string) string {
	path := filepath.Join(dir, "copy")
	current(t).run(t, "restore", filepath.Join(dir, "whole.juno"), path)
	return path
}

func TestRecordedReportsVerify(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	dir, receipts := recordedReports(t)
	paths, copied := []string{dir + "/audit"}, restoreReports(t, dir)
	for name := range receipts {
		paths = append(paths, filepath.Join(dir, "receipts", name))
	}
	for _, path := range paths {
		out := current(t).run(t, "verify", path, "--against", copied, pinTo(t, copied))
		if !strings.Contains(out, "gives the same rows") {
			t.Errorf("%s was not compared:\n%s", path, out)
		}
	}
}

func TestRecordedReportsWithOtherRows(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	dir, receipts := recordedReports(t)
	l, err := node.Open(restoreReports(t, dir), node.Options{})
	check(t, err)
	defer l.Close()
	run := func(q juno.Query) (juno.Rows, error) { return l.Query(t.Context(), q) }
	const sorted = "m04 m11 e13 e14 e22 e23 e29 l32 l38 t40 t43 t47 t50 t56"
	for name, r := range receipts {
		expect := func(want bool, what string, rows ...[][]juno.Value) {
			verdict, err := ties.Compare(run, queryOf(t, r), slices.Concat(rows...))
			if want != (verdict != ties.Different) ||
				err != nil && !errors.Is(err, ties.ErrUndecided) {
				t.Errorf("%s, %s: verdict %d, %v", name, what, verdict, err)
			}
		}
		expect(false, "added", r.Rows, [][]juno.Value{make([]juno.Value, len(r.Columns))})
		if len(r.Rows) == 0 {
			continue
		}
		altered, reversed := slices.Clone(r.Rows[0]), slices.Clone(r.Rows)
		altered[len(altered)-1] = juno.Value{Kind: juno.Exact, Text: "1234.56"}
		slices.Reverse(reversed)
		expect(!strings.Contains(sorted, name[:3]), "reversed", reversed)
		expect(false, "altered", [][]juno.Value{altered}, r.Rows[1:])
		expect(false, "dropped", r.Rows[1:])
		expect(len(r.Rows) == 1, "one row for another", reversed[:1], r.Rows[1:])
	}
}

// Each release has a quorum for reads, until a released node stops.
func TestMixedClusterAnswersReports(t *testing.T) {
	t.Parallel()
	old, now := lastRelease.program(t), current(t)
	dir, receipts := recordedReports(t)
	var commands []string
	for _, r := range now.shell(t, []string{restoreReports(t, dir)},
		"SELECT body FROM commands WHERE status = 'applied' ORDER BY log_index")[0] {
		commands = append(commands, r["body"].(string))
	}
	c, bank := mixedBooks(t, old, now, commands)
	run := func(q juno.Query) (juno.Rows, error) {
		return bank.Query(t.Context(), q, client.Quorum)
	}
	for _, stopped := range [][]int{nil, {2}} {
		c.stop(t, stopped...)
		for name, r := range receipts {
			// The cluster has other log indexes, times and actors than the recorded ledger.
			rows, err := run(queryOf(t, r))
			check(t, err)
			n := 0
			for _, ok := rows.Next(); ok; _, ok = rows.Next() {
				n++
			}
			check(t, errors.Join(rows.Err(), rows.Close()))
			if n != len(r.Rows) && !strings.Contains(r.SQL, "actor") &&
				!strings.Contains(r.SQL, "committed_at") {
				t.Errorf("%s has %d rows, want %d", name, n, len(r.Rows))
			}
		}
	}
	c.stop(t, 4, 3, 1)
	ours, theirs := now.gateway(t, c.node(3)), old.gateway(t, c.node(1))
	for name, r := range receipts {
		if err := compareGateways(t, ours, theirs, queryOf(t, r)); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// The node's key signs the rows that another plan could have returned.
func TestReceiptsOfAnotherPlan(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	now, books, path := current(t), t.TempDir()+"/books", t.TempDir()+"/receipt.json"
	now.run(t, "init", books, "--clients", "bank")
	now.shell(t, []string{books}, `Open "a"`, `Open "b"`)
	d, err := datadir.Open(books)
	check(t, err)
	key, err := d.NodeKey()
	check(t, err)
	for _, c := range []struct {
		text, want string
		code       int
	}{
		{"SELECT name FROM accounts LIMIT 1", "the statement leaves open", 0},
		{"SELECT name FROM accounts ORDER BY 1 LIMIT 1", "does not give the same rows", 3},
		{"SELECT (SELECT name FROM accounts LIMIT 1)", "NOT verified: cannot tell", 3},
	} {
		made := now.try(t, "receipt", books, "--query", c.text)
		if strings.Contains(made.stderr, "note:") != strings.Contains(c.want, "cannot tell") {
			t.Errorf("%s: juno receipt prints %q", c.text, made.stderr)
		}
		r, err := juno.ParseQueryReceipt([]byte(made.stdout))
		check(t, err)
		r.Rows[0][0].Text = "b"
		other, err := reading.Of(r)
		check(t, err)
		r.Readings[0].Answer = other.Answer
		r.Readings[0].Sign(key, d.Genesis.ID())
		text, err := juno.FormatQueryReceipt(r)
		check(t, errors.Join(err, os.WriteFile(path, text, 0o600)))
		got := now.try(t, "verify", path, "--against", books)
		if got.code != c.code || !strings.Contains(got.stdout, c.want) {
			t.Errorf("%s: exit code %d, want %d:\n%s", c.text, got.code, c.code, got.stdout)
		}
	}
}
