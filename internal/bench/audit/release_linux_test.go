package audit

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"juno/internal/bench/stats"
)

// release is a program with its own copy of the books.
type release struct {
	name, program, dir string
	*gateway
}

// job is some work for a release. It returns the CPU seconds, and a result that must be the same in
// all releases.
type job struct {
	name string
	run  func(r *release, round int) (cpu float64, result string)
}

// BenchmarkRelease compares the CPU time and the results of some jobs with those of -baseline, in
// alternating rounds. Run it with -benchtime 1x.
func BenchmarkRelease(b *testing.B) {
	if *baseline == "" {
		b.Skip("it needs -baseline")
	}
	dir := b.TempDir() + "/books"
	l := openLedger(b, dir, books())
	l.awaitIdle()
	must(b, l.Close())
	pair := []*release{
		{name: "juno", program: ownProgram(b), dir: dir},
		{name: "baseline", program: *baseline, dir: baselineCopy(b, dir)},
	}
	var results stats.Results
	alternate(b, pair, &results, []job{
		{"export", subcommand(b, "export", "--table", "accounts_history", "DIR", "-")},
		{"restart", subcommand(b, "shell", "DIR", "-c", "SELECT 1 FROM accounts WHERE name = 'x'")},
	})
	for _, r := range pair {
		r.gateway = serve(b, r.program, r.dir)
	}
	alternate(b, pair, &results, []job{
		{"history", queries(1, Query{Text: "SELECT kind, status, currency, count(*), max(delta) " +
			"FROM accounts_history GROUP BY 1, 2, 3"})},
		{"feed", readFeed},
		{"calls", queries(100, everydayOf(func(shape string) bool { return shape == "page" })...)},
		{"reports", queries(1, everydayOf(func(shape string) bool { return shape != "page" })...)},
		{"payments", payOneByOne},
		{"batches", payInBatches},
		{"payout", payOut},
	})
	b.ReportMetric(0, "ns/op")
	if *out != "" {
		results.Add("books/entries", "entries", float64(*entries))
		must(b, results.WriteFile(*out))
	}
}

// alternate runs each job in both releases, whose order changes with every round.
func alternate(b *testing.B, pair []*release, results *stats.Results, jobs []job) {
	for _, j := range jobs {
		for round := 0; round < *rounds && wanted(j.name); round++ {
			var got []string
			for _, r := range pair {
				cpu, result := j.run(r, round)
				fmt.Printf("%-10s %-8s %8.3f s\n", j.name, r.name, cpu)
				results.Add(r.name+"/"+j.name, "s", cpu)
				got = append(got, result)
			}
			if got[0] != got[1] {
				b.Errorf("%s: the results differ:\n%.300s\n%.300s", j.name, got[0], got[1])
			}
			slices.Reverse(pair)
		}
	}
}

// subcommand is the job of a process, in whose arguments DIR stands for the books.
func subcommand(b *testing.B, args ...string) func(*release, int) (float64, string) {
	return func(r *release, _ int) (float64, string) {
		var printed strings.Builder
		cmd := exec.Command(r.program, args...)
		cmd.Args[slices.Index(cmd.Args, "DIR")], cmd.Stdout = r.dir, &printed
		cpu, _ := usageOf(b, cmd)
		return cpu, printed.String()
	}
}

// everydayOf returns the everyday queries of some shapes.
func everydayOf(chosen func(shape string) bool) []Query {
	all, _ := books().Everyday()
	return slices.DeleteFunc(all, func(q Query) bool { return !chosen(q.Shape) })
}

// cpuOfWork returns the CPU seconds that the gateway spends on some work and on its aftermath.
func (g *gateway) cpuOfWork(work func()) float64 {
	before := g.cpuTime()
	work()
	g.awaitIdle()
	return (g.cpuTime() - before).Seconds()
}

// queries is the job of repeating some queries as an ordinary reader.
func queries(times int, list ...Query) func(*release, int) (float64, string) {
	return func(r *release, _ int) (float64, string) {
		var all [][]string
		cpu := r.cpuOfWork(func() {
			for _, q := range slices.Repeat(list, times) {
				rows, err := r.rows(q.Text)
				must(r.b, err)
				all = append(all, rows...)
			}
		})
		return cpu, strings.Join(sortedLines(all), "\n")
	}
}

// readFeed reads a tenth of the books as lines of the feed with balances.
func readFeed(r *release, _ int) (cpu float64, lines string) {
	cpu = r.cpuOfWork(func() {
		var err error
		lines, err = r.get(fmt.Sprintf("/v1/entries?from=%d&limit=%d&journal=all&pending=all"+
			"&balances=1", *entries/2, *entries/10))
		must(r.b, err)
	})
	return cpu, lines
}

func payment(kind string, round, n int) string {
	return fmt.Sprintf(`Post ref "%s-%d-%d" debit %q 1 USD, credit %q 1 USD`, kind, round, n,
		bank(0), customer(n*7919%books().customers()))
}

// payOneByOne makes a hundredth of the books' entries again, each in a commit of its own.
func payOneByOne(r *release, round int) (float64, string) {
	return r.cpuOfWork(func() {
		for n := range *entries / 100 {
			_, err := r.rows("CALL " + payment("single", round, n))
			must(r.b, err)
		}
	}), ""
}

// payInBatches makes a fifth of the books' entries again, in ten atomic batches over HTTP.
func payInBatches(r *release, round int) (float64, string) {
	commands := make([]map[string]string, *entries/5)
	for n := range commands {
		commands[n] = map[string]string{"type": "command", "text": payment("batch", round, n)}
	}
	return r.cpuOfWork(func() {
		for batch := range slices.Chunk(commands, len(commands)/10) {
			body, err := json.Marshal(map[string]any{"entries": batch})
			must(r.b, err)
			request, err := http.NewRequest(http.MethodPost, "http://"+r.address+"/v1/batches",
				bytes.NewReader(body))
			must(r.b, err)
			request.Header.Set("Authorization", "Bearer "+r.token)
			request.Header.Set("Content-Type", "application/json")
			answer, err := http.DefaultClient.Do(request)
			must(r.b, err)
			must(r.b, answer.Body.Close())
			if answer.StatusCode != http.StatusOK {
				r.b.Fatalf("a batch has the status %s", answer.Status)
			}
		}
	}), ""
}

// payOut pays as many rows as the books have entries, but at most 100,000, by one INSERT … SELECT.
// Its query has a join, so that the uses of its rows are counted.
func payOut(r *release, _ int) (float64, string) {
	return r.cpuOfWork(func() {
		_, err := r.rows(fmt.Sprintf("INSERT INTO transfers (source, target, amount, currency) "+
			"SELECT '%s', payee, amount, currency FROM transfers "+
			"JOIN (VALUES ('USD', '%s')) v (code, payee) ON code = currency LIMIT %d",
			bank(0), customer(0), min(*entries, 100_000)))
		must(r.b, err)
	}), ""
}

// baselineCopy returns a copy of a closed ledger for the baseline, which refuses the current format
// of state/. The baseline builds its own by a restore, which adds no entry to the log.
func baselineCopy(b testing.TB, dir string) string {
	copied, restored := dir+"-baseline", dir+"-restored"
	if _, missing := os.Stat(copied); missing != nil {
		usageOf(b, exec.Command("cp", "-a", dir, copied))
		must(b, os.RemoveAll(copied+"/state"))
		usageOf(b, exec.Command(*baseline, "restore", "--execute-all", copied, restored))
		must(b, os.Rename(restored+"/state", copied+"/state"))
		must(b, os.RemoveAll(restored))
	}
	return copied
}
