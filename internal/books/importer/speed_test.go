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
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"juno"
)

var (
	speed   = flag.String("speed", "", "measure imports, and write the results to this file")
	program = flag.String("juno", "juno", "the program that -speed measures")
	paired  = flag.Int("paired", 100_000, "transactions that juno and hledger both read")
	largest = flag.Int("largest", 1_000_000, "transactions that juno alone reads")
	rounds  = flag.Int("rounds", 3, "paired runs")
)

const speedHead = `The peer is %s.
The file is a seeded bank statement in CSV with a date, a description, an amount and a running
balance. juno imports it into a new single-node ledger, which syncs it to disk, and then queries the
balances. hledger reads the same file and prints the balances. Both must give the same balance.
The paired runs alternate; the table has the median of %d.

| Program | Transactions | Time | CPU time | Peak memory | Transactions/s |
|---|--:|--:|--:|--:|--:|
`

// cost is what processes used.
type cost struct {
	wall, cpu time.Duration
	peakKiB   int64
}

// measure runs a program, adds to the cost, and returns its output.
func (c *cost) measure(t *testing.T, name string, words ...string) string {
	cmd, start := exec.Command(name, words...), time.Now()
	out, err := cmd.Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		t.Fatalf("%s: %v: %s", name, err, exit.Stderr)
	} else if err != nil {
		t.Fatal(err)
	}
	c.wall += time.Since(start)
	c.cpu += cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
	c.peakKiB = max(c.peakKiB, int64(cmd.ProcessState.SysUsage().(*syscall.Rusage).Maxrss))
	return string(out)
}

func (c cost) row(name string, n int) string {
	return fmt.Sprintf("| %s | %d | %.1f s | %.1f s | %d MB | %.0f |\n", name, n, c.wall.Seconds(),
		c.cpu.Seconds(), c.peakKiB*1024/1e6, float64(n)/c.wall.Seconds())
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
	version := strings.Split(new(cost).measure(t, "hledger", "--version"), ",")[0]
	page := fmt.Sprintf(speedHead, version, *rounds)
	path := filepath.Join(t.TempDir(), "statement.csv")
	balance := writeStatement(t, path, *paired)
	ours, theirs := make([]cost, *rounds), make([]cost, *rounds)
	for i := range *rounds {
		ours[i], _ = importTwice(t, path, balance)
		wantBalance(t, theirs[i].measure(t, "hledger", "-f", path, "balance", "-O", "csv"), balance)
	}
	median := func(all []cost) cost {
		slices.SortFunc(all, func(a, b cost) int { return int(a.wall - b.wall) })
		return all[len(all)/2]
	}
	small, peer := median(ours), median(theirs)
	large, again := importTwice(t, path, writeStatement(t, path, *largest))
	page += peer.row("hledger", *paired) + small.row("juno", *paired) +
		large.row("juno", *largest) + again.row("juno, the same file again", *largest)
	page += fmt.Sprintf("\njuno is %.1f times as fast as hledger. A transaction of the large file "+
		"takes %.2f times as long\nas one of the small file.\n",
		float64(peer.wall)/float64(small.wall),
		float64(large.wall)/float64(*largest)/(float64(small.wall)/float64(*paired)))
	t.Log("\n" + page)
	if err := os.WriteFile(*speed, []byte(page), 0o644); err != nil {
		t.Fatal(err)
	}
}
