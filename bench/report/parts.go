package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
)

// part is a set of measurements that can run alone.
type part struct {
	Name    string
	Minutes float64 // about how long it takes on two cores
	measure func(*job) error
}

// parts lists the parts of the page. The ones with goals come first.
var parts = []part{
	{Name: "payments", Minutes: 4, measure: payments},
	{Name: "accounts", Minutes: 12, measure: results(ofScale("payments -match ordered|m-random"))},
	{Name: "queries", Minutes: 10, measure: queries},
	{Name: "everyday", Minutes: 1.5, measure: onBooks("Everyday -rounds 5 -duckdb=DUCKDB")},
	{Name: "pages", Minutes: 3, measure: onBooks("Pages -baseline=BASELINE")},
	{Name: "restore", Minutes: 3, measure: restore},
	{Name: "release", Minutes: 2, measure: release},
	{Name: "history", Minutes: 5, measure: history},
	{Name: "sources", Minutes: 6, measure: results(ofBooks("Sources -baseline=BASELINE -out OUT"))},
	{Name: "comet", Minutes: 4, measure: comet},
	{Name: "growth", Minutes: 15, measure: results(ofScale("growth"))},
	{Name: "holds", Minutes: 1, measure: holds},
	{Name: "archive", Minutes: 2, measure: archive},
	{Name: "standby", Minutes: 4, measure: standby},
	{Name: "reads", Minutes: 0.5, measure: results(ofJuno("reads"))},
	{Name: "latency", Minutes: 0.5, measure: results(ofJuno("many" + briefly))},
	{Name: "cluster", Minutes: 2.5, measure: results(step{
		"JUNO bench cluster --json --nodes 4,8,16,20 --kills 3" + briefly,
		"--nodes 4 --kills 1 " + tiny,
	})},
	{Name: "gateway", Minutes: 0.5, measure: results(ofJuno("writes" + briefly))},
	{Name: "postgres", Minutes: 1.5, measure: results(step{
		goTest + "-run TestSpeedPayments$ ./clients/postgres -speed OUT", "-runs 1",
	}, step{goTest + "-run TestSpeedTransactions$ ./clients/postgres -speed OUT", "-runs 1"})},
	{Name: "wallet", Minutes: 2.5, measure: results(step{
		goTest + "-run TestSpeedWallet$ ./clients/postgres -speed OUT", "-runs 1",
	})},
	{Name: "import", Minutes: 2.5, measure: results(step{
		goTest + "-run TestSpeed$ ./internal/books/importer -juno JUNO -speed OUT",
		"-paired 200 -largest 400 -rounds 1",
	})},
	{Name: "postgres-reads", Minutes: 1, measure: results(step{
		goTest + "-run TestSpeed$ ./clients/postgres -speed OUT", "-rows 2000 -runs 1",
	})},
	{Name: "immudb", Minutes: 1.5, measure: immudb},
	{Name: "engines", Minutes: 2, measure: results(step{
		"go -C engines/cometbft test -mod=mod -vet=off -count=1 -timeout 0 " +
			"-run TestSpeed$ ./juno-comet -speed OUT",
		"-samples 1 -length 2s",
	})},
	{Name: "contracts", Minutes: 0.5, measure: results(ofJuno("programs" + briefly))},
	{Name: "datasets", Minutes: 1, measure: results(step{
		goTest + "-run TestSpeed$ ./internal/books/dataset -speed OUT", "-transfers 2000",
	})},
}

const (
	goTest = "go test -vet=off -count=1 -timeout 0 "
	// briefly and tiny are flags of juno bench and of the peers' programs.
	briefly = " -samples 3 -length 1s"
	tiny    = "-samples 1 -length 200ms -warmup 100ms"
)

// step is a command, and the flags that make it a trial.
type step struct{ command, trial string }

func ofJuno(words string) step {
	return step{"JUNO bench --json " + words, "--entries 50000 --accounts 2000 " + tiny}
}

func ofScale(name string) step {
	return step{
		"go -C bench/scale run -mod=mod . -tigerbeetle=TIGERBEETLE -part " + name,
		"-scale 1000 -rounds 1",
	}
}

// results is a part whose commands give results.
func results(steps ...step) func(*job) error {
	return func(j *job) (err error) {
		for _, step := range steps {
			err = errors.Join(err, j.collect(step.command, step.trial))
		}
		return err
	}
}

// payments is the headline. Its ratio to TigerBeetle varies so much that it needs seven rounds.
// Both workloads are profiled, so that the cost of profiling is the same for both.
func payments(j *job) error {
	profiles := filepath.Join(j.files, "profiles")
	if err := os.RemoveAll(profiles); err != nil {
		return err
	}
	err := results(ofScale(
		"payments -match ^100k-(none|random)$ -rounds 7 -cpuprofile FILES/profiles"))(j)
	return errors.Join(err, j.addApplierShares(profiles, "100k-random"))
}

// sharedBooks is the ledger of internal/bench/audit and its copy in PostgreSQL, which the first
// part that needs them makes.
type sharedBooks struct {
	made bool
	err  error
}

// ofBooks returns the step of one benchmark of internal/bench/audit.
func ofBooks(words string) step {
	return step{
		"go -C internal/bench/audit test -vet=off -timeout 0 -run ^$ -benchtime 1x " +
			"-juno JUNO -dir BOOKS -entries 500000 -bench " + words, "-entries 2000",
	}
}

func (j *job) makeBooks() error {
	if load := ofBooks("Load"); !j.books.made {
		_, err := j.output(load.command, load.trial)
		*j.books = sharedBooks{true, err}
	}
	return j.books.err
}

// onBooks is a part that runs benchmarks on the shared books.
func onBooks(benchmarks ...string) func(*job) error {
	return func(j *job) error {
		if err := j.makeBooks(); err != nil {
			return err
		}
		var steps []step
		for _, words := range benchmarks {
			steps = append(steps, ofBooks(words+" -out OUT"))
		}
		return results(steps...)(j)
	}
}

func queries(j *job) error {
	generated := fmt.Sprint("AgainstPostgres -duckdb=DUCKDB -sets 3 -seed ", j.seed)
	return onBooks(generated, "Scans -baseline=BASELINE")(j)
}

func restore(j *job) error {
	if err := j.makeBooks(); err != nil {
		return err
	}
	s := ofBooks("Restore -baseline=BASELINE -rounds 1")
	text, err := j.output(s.command, s.trial)
	return errors.Join(err, j.addMetrics("Restore", string(text)))
}

// release has smaller books of its own, because it pays into them.
func release(j *job) error {
	if j.baseline == "" {
		return nil
	}
	return results(ofBooks("Release -baseline=BASELINE -entries 100000 -out OUT"))(j)
}

// alternate runs all sides once in each turn, and reverses their order after each turn.
func (j *job) alternate(turns int, sides []string, run func(side string) error) error {
	for range turns {
		for _, side := range sides {
			if err := run(side); err != nil {
				return err
			}
		}
		slices.Reverse(sides)
	}
	return nil
}

func history(j *job) error {
	flags := fmt.Sprint("-baseline=BASELINE -entries ", j.aged)
	return results(ofBooks("History -out OUT " + flags))(j)
}

// comet gives each system a new cluster in each turn.
func comet(j *job) error {
	if _, err := j.output("go -C bench/comet build -o TEMP/comet .", ""); err != nil {
		return err
	}
	sides := []string{"JUNO bench cluster --json --nodes 4", "TEMP/comet"}
	return j.alternate(4, sides, func(side string) error {
		return j.collect(side+" -in-flight 512,2000 -samples 1 -length 3s -warmup 1s", tiny)
	})
}

// archive measures a gateway that commits in a slow bucket. The loads report the same units, so
// each gets a run of its own.
func archive(j *job) error {
	return gatewayMetrics(j, "CommitInArchive/1-payer", "CommitInArchive/512-payers")
}

// standby measures the reads of a standby, and its takeover.
func standby(j *job) error { return gatewayMetrics(j, "StandbyReads", "Takeover") }

// gatewayMetrics runs benchmarks of the program juno, and records the metrics that they report.
func gatewayMetrics(j *job, names ...string) (failed error) {
	for _, name := range names {
		text, err := j.output(goTest+"./cmd/juno -run ^$ -bench "+name+"$ -benchtime 1x -count 3",
			"-count 1")
		failed = errors.Join(failed, err, j.addMetrics(name, string(text)))
	}
	return failed
}

// holds measures pending entries, and the wait behind an atomic batch.
func holds(j *job) error {
	metrics := func(name, flags string) error {
		text, err := j.output(goTest+"./internal/node -run ^$ -bench "+name+"$ -count 3 "+flags,
			"-count 1 -benchtime 1x")
		return errors.Join(err, j.addMetrics(name, string(text)))
	}
	return errors.Join(
		metrics("PendingCost", "-benchtime 5x"), metrics("AtomicWait", "-benchtime 1x"))
}

// immudb gives each system new ledgers in each turn.
func immudb(j *job) error {
	if _, err := j.output("go -C bench build -o TEMP/peers ./peers", ""); err != nil {
		return err
	}
	sides := []string{"JUNO bench --json many", "TEMP/peers", "JUNO bench --json batch"}
	return j.alternate(3, sides, func(side string) error {
		return j.collect(side+" -samples 1 -length 1s", tiny)
	})
}
