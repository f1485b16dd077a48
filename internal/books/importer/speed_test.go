//go:build linux

package importer

import (
	"bufio"
	"encoding/csv"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"juno"
	"juno/internal/bench/stats"
)

var (
	speed   = flag.String("speed", "", "measure imports, and write the results to this file")
	program = flag.String("juno", "juno", "the program that -speed measures")
	paired  = flag.Int("paired", 20_000, "transactions that juno and hledger both read")
	largest = flag.Int("largest", 500_000, "transactions that juno alone reads")
	rounds  = flag.Int("rounds", 3, "paired runs")
)

// cost is what processes used.
type cost struct {
	wall, cpu time.Duration
	peakKiB   int64
}

// measure runs a program, adds to the cost, and returns its output.
func (c *cost) measure(t testing.TB, name string, words ...string) string {
	cmd, start := exec.Command(name, words...), time.Now()
	out, err := cmd.Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		t.Fatalf("%s: %v: %s", name, err, exit.Stderr)
	} else if err != nil {
		t.Fatal(err)
	}
	c.wall += time.Since(start)
	c.add(cmd.ProcessState)
	return string(out)
}

func (c *cost) add(ended *os.ProcessState) {
	c.cpu += ended.UserTime() + ended.SystemTime()
	c.peakKiB = max(c.peakKiB, int64(ended.SysUsage().(*syscall.Rusage).Maxrss))
}

func (c cost) record(results *stats.Results, name string, n int) {
	r := results.Add(name, "transactions/s", float64(n)/c.wall.Seconds())
	r.Note = stats.Figure(float64(n)) + " transactions"
	results.Add(name+"/cpu", "µs each", float64(c.cpu.Microseconds())/float64(n))
	results.Add(name+"/memory", "MiB", float64(c.peakKiB)/1024)
}

// writeStatement writes a statement with hledger's rules beside it, and returns its last balance.
func writeStatement(t *testing.T, path string, n int) juno.Amount {
	file, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	w, random := bufio.NewWriter(file), rand.New(rand.NewPCG(1, 2))
	money := func(cents int64) juno.Amount {
		a, _ := juno.NewRatio(cents, 100)
		return a
	}
	fmt.Fprintln(w, "Date,Description,Amount,Balance")
	var balance int64
	for i := range n {
		cents := random.Int64N(200_001) - 100_000
		balance += cents
		day := time.Date(2020, 1, 1+i*1800/n, 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
		fmt.Fprintf(w, "%s,Payee %d invoice %d,%s,%s\n", day, random.IntN(500), i, money(cents),
			money(balance))
	}
	const rules = "skip 1\nfields date,description,amount,_\ncurrency USD\n" +
		"account1 assets:bank\naccount2 suspense\n"
	err = errors.Join(w.Flush(), file.Close(), os.WriteFile(path+".rules", []byte(rules), 0o600))
	if err != nil {
		t.Fatal(err)
	}
	return money(balance)
}

// wantBalance compares the second cell of the second line of a CSV text.
func wantBalance(t *testing.T, text string, want juno.Amount) {
	lines, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	if err != nil || len(lines) < 2 {
		t.Fatalf("%q: %v", text, err)
	}
	got, err := juno.ParseAmount(strings.Replace(lines[1][1], "USD", "", 1))
	if err != nil || !got.Equal(want) {
		t.Fatalf("%q: want the balance %s", text, want)
	}
}

// importTwice measures an import into a new ledger, and the same import again.
func importTwice(t *testing.T, path string, balance juno.Amount) (first, again cost) {
	dir := filepath.Join(t.TempDir(), "books")
	defer os.RemoveAll(dir)
	new(cost).measure(t, *program, "init", dir)
	words := []string{"import", dir, path, "--account", "assets:bank", "--currency", "USD"}
	first.measure(t, *program, append(words, "--create")...)
	wantBalance(t, first.measure(t, *program, "shell", dir, "--format", "csv", "-c",
		"SELECT name, book_balance FROM accounts ORDER BY name"), balance)
	if out := again.measure(t, *program, words...); !strings.Contains(out, " 0 added") {
		t.Fatal(out)
	}
	return first, again
}

func TestSpeed(t *testing.T) {
	if *speed == "" {
		t.Skip("-speed FILE")
	}
	var results stats.Results
	path := filepath.Join(t.TempDir(), "statement.csv")
	balance := writeStatement(t, path, *paired)
	for range *rounds {
		ours, _ := importTwice(t, path, balance)
		ours.record(&results, "juno/paired", *paired)
		var theirs cost
		wantBalance(t, theirs.measure(t, "hledger", "-f", path, "balance", "-O", "csv"), balance)
		theirs.record(&results, "hledger/paired", *paired)
	}
	large, again := importTwice(t, path, writeStatement(t, path, *largest))
	large.record(&results, "juno/large", *largest)
	again.record(&results, "juno/again", *largest)
	if err := results.WriteFile(*speed); err != nil {
		t.Fatal(err)
	}
}
