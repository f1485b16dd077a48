//go:build linux

package importer

import (
	"bufio"
	"bytes"
	"errors"
	"flag"
	"fmt"
	"io"
	"iter"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"juno/internal/sys/launch"
	"juno/internal/test/testcluster"
)

var (
	movedPayments = flag.Int("payments", 5_000_000, "payments that BenchmarkMigration loads")
	movedWallets  = flag.Int("wallets", 100_000, "and their wallets")
)

// movedPayment is a row of an application's table of transfers.
type movedPayment struct {
	id, source, target, cents int
	at                        string
}

func eachMovedPayment() iter.Seq[movedPayment] {
	return func(yield func(movedPayment) bool) {
		random, wallets := rand.New(rand.NewPCG(1, 2)), *movedWallets
		at, step := time.Date(2023, 1, 1, 0, 0, 0, 0, time.UTC), 3*365*24*time.Hour
		for id := range *movedPayments {
			at = at.Add(step / time.Duration(*movedPayments))
			p := movedPayment{id: id, source: random.IntN(wallets), cents: 1 + random.IntN(9999)}
			p.target = (p.source + 1 + random.IntN(wallets-1)) % wallets
			p.at = at.Format("2006-01-02 15:04:05.999999-07")
			if !yield(p) {
				return
			}
		}
	}
}

// BenchmarkMigration loads the same entries into a new ledger as docs/develop/MIGRATION.md does,
// and in atomic batches over HTTP. It runs the program of -juno.
func BenchmarkMigration(b *testing.B) {
	juno := *program
	for i, load := range []func(*testing.B, string, string) cost{loadByImport, loadByHTTP} {
		b.Run([]string{"import", "http"}[i], func(b *testing.B) {
			dir, n := filepath.Join(b.TempDir(), "books"), float64(*movedPayments)
			new(cost).measure(b, juno, "init", dir, "--clients", "app")
			new(cost).measure(b, juno, "shell", dir, "-c", "CreateCurrency USD 2")
			c := load(b, juno, dir)
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(n/c.wall.Seconds(), "payments/s")
			b.ReportMetric(float64(c.cpu.Microseconds())/n, "cpu-µs/payment")
			b.ReportMetric(float64(c.peakKiB)/1024, "MiB")
			count := new(cost).measure(b, juno, "shell", dir, "--format", "csv", "-c",
				"SELECT count(*) FROM transfers")
			if strings.Fields(count)[1] != fmt.Sprint(*movedPayments) {
				b.Errorf("the ledger has other payments: %s", count)
			}
		})
	}
}

func loadByImport(b *testing.B, juno, dir string) (c cost) {
	file, err := os.Create(dir + ".csv")
	if err != nil {
		b.Fatal(err)
	}
	w := bufio.NewWriter(file)
	fmt.Fprintln(w, "payment_id,created_at,source,target,amount_cents,currency")
	for p := range eachMovedPayment() {
		fmt.Fprintf(w, "pay-%d,%s,users:%d,users:%d,%d,USD\n", p.id, p.at, p.source, p.target,
			p.cents)
	}
	if err := errors.Join(w.Flush(), file.Close()); err != nil {
		b.Fatal(err)
	}
	c.measure(b, juno, "import", dir, file.Name(), "--create", "--payments", "wallets",
		"--unit", "minor", "--columns", "created_at=tag")
	return c
}

// loadByHTTP counts only the time of the requests, and the resources of the gateway.
func loadByHTTP(b *testing.B, juno, dir string) (c cost) {
	address := testcluster.Address(b, 1)
	cmd := exec.Command(juno, "gateway", dir, "--listen", address, "--sign-as", "app")
	gateway, err := launch.Start(cmd, "")
	if err != nil {
		b.Fatal(err)
	}
	defer gateway.Kill()
	if err := gateway.Ready(); err != nil {
		b.Fatal(err)
	}
	var entries []string
	add := func(last bool, format string, args ...any) {
		entries = append(entries, fmt.Sprintf(format, args...))
		if last || len(entries) == chunkEntries {
			c.wall += postBatch(b, address, `{"entries":[`+strings.Join(entries, ",")+`]}`)
			entries = entries[:0]
		}
	}
	for n := range *movedWallets {
		add(n == *movedWallets-1, `{"type":"command","text":"Open \"users:%d\" floor none"}`, n)
	}
	for p := range eachMovedPayment() {
		add(p.id == *movedPayments-1, `{"type":"command","text":%q}`, fmt.Sprintf(
			`Post id "pay-%d" ref "pay-%[1]d" date %.10[2]s tag "created_at" %[2]q `+
				`debit "users:%[3]d" %[5]d.%02[6]d USD, credit "users:%[4]d" %[5]d.%02[6]d USD`,
			p.id, p.at, p.source, p.target, p.cents/100, p.cents%100))
	}
	if err := gateway.Stop(); err != nil {
		b.Fatal(err)
	}
	c.add(cmd.ProcessState)
	return c
}

func postBatch(b *testing.B, address, body string) time.Duration {
	url, start := "http://"+address+"/v1/batches", time.Now()
	r, err := http.Post(url, "application/json", strings.NewReader(body))
	if err != nil {
		b.Fatal(err)
	}
	defer r.Body.Close()
	if text, _ := io.ReadAll(r.Body); !bytes.Contains(text, []byte(`"applied"`)) {
		b.Fatalf("%s: %s", r.Status, text)
	}
	return time.Since(start)
}
