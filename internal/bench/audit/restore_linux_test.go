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
	"juno/embedded"
	"juno/internal/test/pgserver"
	"juno/internal/test/testenv"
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

// BenchmarkRestore exports and restores the same books with Juno and with PostgreSQL, and compares
// queries of the shell on the restored ledger with the original. Run it with -benchtime 1x.
func BenchmarkRestore(b *testing.B) {
	program := testenv.Juno(b)
	ledger, peer := openBoth(b)
	must(b, ledger.Close())
	original, dir := ledger.Directory().Path, b.TempDir()
	export, dump, restored := dir+"/export", dir+"/dump", dir+"/restored"
	peer.run("DROP DATABASE IF EXISTS restored")
	peer.run("CREATE DATABASE restored")
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(seconds(b, program, "snapshot", "export", original, export, "--whole"),
		"export-s")
	b.ReportMetric(seconds(b, pgserver.Programs+"/pg_dump", "-Fc", "-f", dump,
		peer.server.URL("postgres")), "pg_dump-s")
	b.ReportMetric(seconds(b, program, "restore", export, restored), "restore-s")
	b.ReportMetric(seconds(b, pgserver.Programs+"/pg_restore", "-j2", "-d",
		peer.server.URL("restored"), dump), "pg_restore-s")
	b.ReportMetric(bytesOf(b, export)/1e6, "export-MB")
	b.ReportMetric(bytesOf(b, dump)/1e6, "dump-MB")
	worst := 0.0
	start := Query{Shape: "start", Text: "SELECT 1"}
	for _, q := range append(books().Queries(*seed, len(Shapes)), start) {
		least := [2]float64{limit.Seconds(), limit.Seconds()}
		for round := range 2 * *rounds {
			path := []string{original, restored}[round%2]
			took := seconds(b, program, "shell", path, "--dialect", "postgres", "-c", q.Text)
			least[round%2] = min(least[round%2], took)
		}
		fmt.Printf("%-12s %6.2f s %6.2f s\n", q.Shape, least[0], least[1])
		worst = max(worst, least[1]/least[0])
	}
	b.ReportMetric(worst, "worst-query-ratio")
}

// BenchmarkGrowth reports the bytes per payment of each folder, for payments between 1,000 accounts
// with random references of 32 characters, and random memos. Run it with -benchtime 1x.
func BenchmarkGrowth(b *testing.B) {
	for _, memo := range []int{0, 96} {
		b.Run(fmt.Sprint("memo=", memo), func(b *testing.B) {
			dir, err := datadir.Create(b.TempDir(), datadir.Options{Open: true})
			must(b, err)
			l, err := embedded.Open(dir.Path, embedded.Options{})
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

func postRandom(b *testing.B, l *embedded.Ledger, memo int) {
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
