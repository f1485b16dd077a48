package main

import (
	"bytes"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/books/importer"
	"juno/internal/cli"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// scriptMonthEnds compares balances(date) with a file of month ends: monthends DIR FILE.
func scriptMonthEnds(ts *testscript.TestScript, _ bool, args []string) {
	records := func(text string) (days, all []string) {
		rows, err := csv.NewReader(strings.NewReader(text)).ReadAll()
		ts.Check(err)
		for _, row := range rows[1:] {
			amount, err := juno.ParseAmount(row[3])
			ts.Check(err)
			if days = append(days, row[0]); amount.Sign() != 0 {
				all = append(all, fmt.Sprint(row[:3], amount))
			}
		}
		slices.Sort(all)
		return slices.Compact(days), all
	}
	days, want := records(ts.ReadFile(args[1]))
	for i, day := range days {
		days[i] = fmt.Sprintf("SELECT '%s', account, currency, net_debit FROM balances('%[1]s')",
			day)
	}
	ts.Check(ts.Exec("juno", "shell", args[0], "--format", "csv", "-c",
		strings.Join(days, " UNION ALL ")))
	if _, got := records(ts.ReadFile("stdout")); !slices.Equal(got, want) {
		ts.Fatalf("balances %q, want %q", got, want)
	}
}

// equalFares writes a statement of equal rows, which only their occurrence numbers tell apart.
func equalFares(t *testing.T, rows int) string {
	path := filepath.Join(t.TempDir(), "fares.csv")
	text := "date,memo,amount,currency\n" + strings.Repeat("2026-03-14,Tram,-1,EUR\n", rows)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func printed(t *testing.T, words ...string) string {
	t.Helper()
	var out, says bytes.Buffer
	if code := program().Run(t.Context(), cli.Console{Out: &out, Err: &says}, words); code != 0 {
		t.Fatalf("%q: exit code %d: %s", words, code, says.String())
	}
	return out.String()
}

const fareQuery = "SELECT count(*) || ' entries' FROM journal"

func TestImportAfterKill(t *testing.T) {
	testenv.Long(t)
	const rows = 20_000
	dir := filepath.Join(t.TempDir(), "books")
	printed(t, "init", dir)
	words := []string{"import", dir, equalFares(t, rows), "--account", "a", "--create"}
	process := exec.Command("juno", words...)
	if err := process.Start(); err != nil {
		t.Fatal(err)
	}
	// Wait until the log holds the first fares, wherever its files are.
	tick := time.NewTicker(time.Millisecond)
	defer tick.Stop()
	for deadline := time.Now().Add(testcluster.Timeout); !logHolds(dir, `-100" date`); <-tick.C {
		if time.Now().After(deadline) {
			t.Fatal("the import does not begin")
		}
	}
	_ = process.Process.Kill()
	_ = process.Wait()
	var added, known int
	out := printed(t, words...)
	_, err := fmt.Sscanf(out[strings.LastIndex(out, ": ")+2:], "%d added, %d known", &added, &known)
	if t.Log(out); err != nil || added+known != rows {
		t.Fatalf("the second run prints %q", out)
	}
	if got := printed(t, "shell", dir, "-c", fareQuery); !strings.Contains(got, " 20000 entries") {
		t.Error(got)
	}
	printed(t, "verify", dir)
}

// logHolds reports whether the beginning of a ledger's log contains a text.
func logHolds(dir, text string) bool {
	paths, _ := filepath.Glob(filepath.Join(dir, "log", "*"))
	return slices.ContainsFunc(paths, func(path string) bool {
		file, err := os.Open(path)
		if err != nil {
			return false
		}
		defer file.Close()
		head, _ := io.ReadAll(io.LimitReader(file, 64<<10))
		return bytes.Contains(head, []byte(text))
	})
}

func TestImportOutlivesTheLeader(t *testing.T) {
	testenv.Long(t)
	const rows = 9000 // one batch, which is sent in parts
	v, fares := newVillage(t, 4), equalFares(t, rows)
	k, err := connect(t.Context(), cli.Console{Err: io.Discard}, v.Paths[0], "bank")
	if err != nil {
		t.Fatal(err)
	}
	defer k.Close()
	var o bookfile.Options
	if err := errors.Join(k.AwaitQuorum(t.Context()), o.Set("account", "a")); err != nil {
		t.Fatal(err)
	}
	file, err := bookfile.Open(t.Context(), fares, o)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	plan, err := importer.Check(t.Context(), k, file, "bank",
		importer.Options{Create: true}, nil)
	if err != nil {
		t.Fatal(err)
	}
	result, err := plan.Apply(t.Context(), func(done, _ int) {
		for id, s := range v.Running() {
			if done < rows && s.Ledger.Role() == "leader" {
				v.Stop(id)
				break
			}
		}
	})
	if err != nil || result.Added != rows || !slices.Contains(v.Nodes, nil) {
		t.Fatalf("%+v, %v; nodes %v", result, err, v.Nodes)
	}
	out := printed(t, "import", "--connect", v.Paths[0], fares, "--account", "a", "--as", "bank")
	if !strings.Contains(out, "0 added, 9000 known") {
		t.Error(out)
	}
	out = printed(t, "shell", "--connect", v.Paths[0], "-c", fareQuery)
	if !strings.Contains(out, " 9000 entries") {
		t.Error(out)
	}
	out = printed(t, "import", "--connect", v.Paths[0], "--as", "bank", "--undo", result.IDs[0])
	if !strings.Contains(out, "9000 reversed") {
		t.Error(out)
	}
}
