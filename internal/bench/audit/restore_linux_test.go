package audit

import (
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/node"
	"juno/internal/test/pgserver"
)

// seconds returns the elapsed time of a program.
func seconds(b *testing.B, program string, args ...string) float64 {
	began := time.Now()
	if out, err := exec.Command(program, args...).CombinedOutput(); err != nil {
		b.Fatalf("%s %v: %v\n%s", program, args, err, out)
	}
	return time.Since(began).Seconds()
}

// bytesOf returns the size of a file, or of the files in a folder.
func bytesOf(b *testing.B, path string) (sum float64) {
	must(b, filepath.Walk(path, func(_ string, info fs.FileInfo, err error) error {
		if err == nil && !info.IsDir() {
			sum += float64(info.Size())
		}
		return err
	}))
	return sum
}

// restoreRun is one run of BenchmarkRestore.
type restoreRun struct {
	*testing.B
	// original is a copy of the books, because an archive round leaves its records there.
	program, dir, original string
}

// time runs a program, and reports and returns its elapsed time.
func (r restoreRun) time(metric, program string, args ...string) float64 {
	took := seconds(r.B, program, args...)
	r.ReportMetric(took, metric)
	return took
}

// BenchmarkRestore copies and restores the same books with Juno and with PostgreSQL. Run it with
// -benchtime 1x. The last metrics are the goals:
//
//	payment/pg_restore  at most 0.4: the slowest source, until the first payment
//	past/restore        at most 1.3: the slowest source, until the first answer about the past,
//	                    over a restore that executes everything, by -baseline if that is given
//	backup/pg_dump      below 1
//	export/baseline     about 1: a whole export without a snapshot
func BenchmarkRestore(b *testing.B) {
	r := restoreRun{B: b, program: ownProgram(b), dir: b.TempDir() + "/"}
	ledger, peer := openBoth(b)
	must(b, ledger.Close())
	r.original = r.dir + "original"
	seconds(b, "cp", "-a", ledger.Directory().Path, r.original)
	peer.run("DROP DATABASE IF EXISTS restored")
	peer.run("CREATE DATABASE restored")
	b.ReportMetric(0, "ns/op")
	dump := r.time("pg_dump-s", pgserver.Programs+"/pg_dump", "-Fc", "-f", r.dir+"dump",
		peer.server.URL("postgres"))
	pgRestore := r.time("pg_restore-s", pgserver.Programs+"/pg_restore", "-j2", "-d",
		peer.server.URL("restored"), r.dir+"dump")
	// PostgreSQL's background work must not slow the next measurements.
	peer.run("DROP DATABASE restored")

	export := r.time("export-s", r.program, "snapshot", "export", r.original, r.dir+"plain",
		"--whole")
	executing := r.time("restore-s", r.program, "restore", r.dir+"plain", r.dir+"executed")
	if *baseline != "" {
		old := r.dir + "executed-baseline"
		executing = r.time("baseline-restore-s", *baseline, "restore", r.dir+"plain", old)
		b.ReportMetric(export/r.time("baseline-export-s", *baseline, "snapshot", "export", old,
			r.dir+"plain-baseline", "--whole"), "export/baseline")
	}
	b.ReportMetric(r.time("backup-s", r.program, "backup", r.original, r.dir+"backup")/dump,
		"backup/pg_dump")
	r.time("archive-s", r.program, "archive", r.original, "--to", r.dir+"archive")
	r.time("export-snapshot-s", r.program, "snapshot", "export", r.original, r.dir+"export",
		"--whole", "--with-snapshot")
	for metric, name := range map[string]string{
		"dump-MB": "dump", "export-MB": "plain", "export-snapshot-MB": "export",
		"backup-MB": "backup", "archive-MB": "archive",
	} {
		b.ReportMetric(bytesOf(b, r.dir+name)/1e6, metric)
	}
	var payment, past float64
	for _, source := range []string{"backup", "archive", "export"} {
		paid, answered := r.recoverFrom(source)
		payment, past = max(payment, paid), max(past, answered)
	}
	b.ReportMetric(payment/pgRestore, "payment/pg_restore")
	b.ReportMetric(past/executing, "past/restore")
	r.compareQueries(r.dir + "from-export")
}

// recoverFrom restores a source with its keys and lets it take over. It reports and returns the
// times from the beginning of the restore until a payment, and until a balance of the past.
func (r restoreRun) recoverFrom(source string) (paid, answered float64) {
	from, path := r.dir+source, r.dir+"from-"+source
	takeover := []string{"promote", path, "--accept-loss", "--yes"}
	if source == "archive" {
		takeover = []string{"promote", path, "--archive", from, "--accept-loss", "--yes"}
	}
	const pay = `Post debit "restored:a" 1 USD, credit "restored:b" 1 USD`
	paid = seconds(r.B, r.program, "restore", from, path, "--keys", r.original) +
		seconds(r.B, r.program, takeover...) +
		seconds(r.B, r.program, "shell", path, "--as", "operator",
			"-c", `Open "restored:a" floor none`, "-c", `Open "restored:b"`, "-c", pay,
			"-c", "SELECT balance FROM accounts WHERE name = 'restored:b'")
	// The payment starts the node, which builds the history while the query waits.
	answered = paid + seconds(r.B, r.program, "shell", path, "--as", "operator", "-c", pay,
		"-c", fmt.Sprint("SELECT count(balance) FROM accounts AS OF ", *entries/2))
	r.ReportMetric(paid, source+"-payment-s")
	r.ReportMetric(answered, source+"-past-s")
	return paid, answered
}

// compareQueries compares queries of the shell on a restored ledger with the original.
func (r restoreRun) compareQueries(restored string) {
	worst := 0.0
	start := Query{Shape: "start", Text: "SELECT 1"}
	for _, q := range append(books().Queries(*seed, len(Shapes)), start) {
		least := [2]float64{limit.Seconds(), limit.Seconds()}
		for round := range 2 * *rounds {
			path := []string{r.original, restored}[round%2]
			took := seconds(r.B, r.program, "shell", path, "--dialect", "postgres", "-c", q.Text)
			least[round%2] = min(least[round%2], took)
		}
		fmt.Printf("%-12s %6.2f s %6.2f s\n", q.Shape, least[0], least[1])
		worst = max(worst, least[1]/least[0])
	}
	r.ReportMetric(worst, "worst-query-ratio")
}

// BenchmarkGrowth reports the bytes per payment of each folder, for payments between 1,000 accounts
// with random references of 32 characters, and random memos. Run it with -benchtime 1x.
func BenchmarkGrowth(b *testing.B) {
	for _, memo := range []int{0, 96} {
		b.Run(fmt.Sprint("memo=", memo), func(b *testing.B) {
			dir, err := datadir.Create(b.TempDir(), datadir.Options{Open: true})
			must(b, err)
			l, err := node.Open(dir.Path, node.Options{})
			must(b, err)
			postRandom(b, l, memo)
			ledger{l, b}.awaitIdle()
			snapshot, err := l.Snapshot(b.Context(), nil)
			must(b, err)
			export, err := l.ExportTo(b.Context(), io.Discard, true)
			must(b, err)
			must(b, l.Close())
			b.ReportMetric(0, "ns/op")
			for name, bytes := range map[string]float64{
				"log": bytesOf(b, dir.LogPath()), "state": bytesOf(b, dir.StatePath()),
				"snapshot": float64(snapshot.Bytes), "archive": float64(export.Bytes),
			} {
				b.ReportMetric(bytes/float64(*entries), name+"-B")
			}
		})
	}
}

func postRandom(b *testing.B, l *node.Ledger, memo int) {
	r := rand.New(rand.NewPCG(*seed, 0))
	random := func(n int) (text string) {
		for len(text) < n {
			text += fmt.Sprintf("%016x", r.Uint64())
		}
		return text
	}
	texts := make([]string, *entries)
	for i := range texts {
		header := fmt.Sprintf("ref %q", random(32))
		if memo > 0 {
			header += fmt.Sprintf(" memo %q", random(memo))
		}
		texts[i] = fmt.Sprintf(`Post %s debit "a%d" %d XXX, credit "b%d" %[3]d XXX`, header,
			r.IntN(500), 1+r.IntN(1000), r.IntN(500))
	}
	operator, err := l.Client("operator")
	must(b, err)
	outcomes, err := operator.SubmitEach(b.Context(), texts, juno.Batch, nil)
	must(b, err)
	if last := outcomes[len(texts)-1]; last.Result.Status != juno.StatusOK {
		b.Fatalf("%+v", last)
	}
}
