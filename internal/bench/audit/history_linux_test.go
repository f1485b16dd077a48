package audit

import (
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/bench/stats"
	"juno/internal/node"
	"juno/internal/test/oldrules"
)

// chore is a subcommand on aged books. In its words BOOKS is the ledger and YESTERDAY its copy of a
// day earlier. OUT is a new path, or a copy of what prepare has written there.
type chore struct {
	name, prepare, run string
	tenth              bool // it runs on books of a tenth of the size
}

var chores = []chore{
	{name: "query", run: "shell BOOKS -c BALANCE"},
	{name: "receipt", run: "receipt BOOKS 11000"},
	{name: "package", run: "audit BOOKS --from FIRST --to LAST -o OUT"},
	{name: "restore", run: "restore BOOKS OUT"},
	{name: "update", prepare: "restore YESTERDAY OUT --update", run: "restore BOOKS OUT --update"},
	{
		name: "dataset", prepare: "dataset YESTERDAY --to OUT", run: "dataset BOOKS --to OUT",
		tenth: true,
	},
	{name: "directory", run: "verify BOOKS"},
	{
		name: "export", prepare: "snapshot export BOOKS OUT --whole",
		run: "verify OUT --ledger HASH",
	},
}

// ledgerOf returns the ledger hash of a directory.
func ledgerOf(b *testing.B, path string) string {
	dir, err := datadir.Open(path)
	must(b, err)
	return dir.Genesis.ID().String()
}

// choreSeconds is the CPU time after which a chore begins no further round.
const choreSeconds = 20

// BenchmarkHistory reports the CPU time and the written bytes of the chores whose names match
// -only, on aged books of -entries payments. Run it with -benchtime 1x.
func BenchmarkHistory(b *testing.B) {
	var results stats.Results
	dirs := map[int]string{}
	for _, c := range chores {
		if !wanted(c.name) {
			continue
		}
		payments := *entries
		if c.tenth {
			payments /= 10
		}
		if dirs[payments] == "" {
			dirs[payments] = writeAged(b, payments)
		}
		c.measure(b, dirs[payments], &results)
		results.Add("books/"+c.name, "payments", float64(payments))
		if *out != "" { // a later chore may fail
			must(b, results.WriteFile(*out))
		}
	}
	b.ReportMetric(0, "ns/op")
}

// writeAged returns a folder with books that end today, and their copy of yesterday.
func writeAged(b *testing.B, payments int) string {
	dir, books := b.TempDir(), Aged{Wallets: 10_000, Shops: 200, PerDay: 1000}
	days := max(payments/books.PerDay, 1)
	// No deadline passes within five hours from now.
	books.Start = time.Now().Add(5*time.Hour - time.Duration(days+1)*Day)
	var now atomic.Int64
	now.Store(books.Start.UnixMilli())
	clock := func() juno.Millis { return juno.Millis(now.Load()) }
	_, err := oldrules.Create(dir+"/books", datadir.Options{
		Clients: []string{"operator"}, Created: clock(),
	}, baselineRules)
	must(b, err)
	write := func(from, to int) {
		l, err := node.Open(dir+"/books", node.Options{Clock: clock})
		must(b, err)
		for at, texts := range books.Batches(from, to) {
			now.Store(at.UnixMilli())
			ledger{l, b}.apply(texts)
		}
		ledger{l, b}.awaitIdle()
		must(b, l.Close())
	}
	write(0, days)
	seconds(b, "cp", "-a", dir+"/books", dir+"/yesterday")
	write(days, days+1)
	return dir
}

// measure runs the programs in turns.
func (c chore) measure(b *testing.B, dir string, results *stats.Results) {
	type side struct{ name, program, books, yesterday string }
	sides := []side{{"juno", ownProgram(b), dir + "/books", dir + "/yesterday"}}
	if *baseline != "" {
		sides = append(sides, side{
			"baseline", *baseline, baselineCopy(b, dir+"/books"), baselineCopy(b, dir+"/yesterday"),
		})
	}
	work := b.TempDir() + "/"
	defer os.RemoveAll(work)
	for round, total := 0, 0.0; round < *rounds && total < choreSeconds; round++ {
		for _, s := range sides {
			run := func(line, out string) (cpu, bytes float64) {
				words := choreWords(b, line, s.books, s.yesterday, out)
				return usageOf(b, exec.Command(s.program, words...))
			}
			must(b, os.RemoveAll(work+"out"))
			if c.prepare != "" && round == 0 {
				run(c.prepare, work+s.name)
			}
			if c.prepare != "" {
				seconds(b, "cp", "-a", work+s.name, work+"out")
			}
			cpu, bytes := run(c.run, work+"out")
			fmt.Printf("%-10s %-8s %8.2f s %10.3f MB\n", c.name, s.name, cpu, bytes/1e6)
			results.Add(s.name+"/"+c.name, "s", cpu)
			results.Add(s.name+"/"+c.name+"/written", "bytes", bytes)
			total += cpu
		}
		slices.Reverse(sides)
	}
}

func choreWords(b *testing.B, line, books, yesterday, out string) (words []string) {
	ago := func(days int) string { return time.Now().AddDate(0, 0, -days).Format(time.DateOnly) }
	values := strings.NewReplacer("BOOKS", books, "YESTERDAY", yesterday, "OUT", out,
		"HASH", ledgerOf(b, books), "FIRST", ago(31), "LAST", ago(1),
		"BALANCE", "SELECT balance FROM accounts WHERE name = '"+shop(7)+"'")
	for word := range strings.FieldsSeq(line) {
		words = append(words, values.Replace(word))
	}
	return words
}
