package postgres

import (
	"cmp"
	"crypto/rand"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"juno"
)

// BenchmarkInsert sends INSERT statements of 1000 transfers over one connection, each after the one
// before was answered.
func BenchmarkInsert(b *testing.B) {
	const rows = 1000
	ledger := open(b)
	alice, err := ledger.Client("alice")
	if err != nil {
		b.Fatal(err)
	}
	conn := connect(b, listen(b, ledger, Options{Sign: alice}))
	row := "('alice', 'bob', 0.00, 'USD', 'invoice 4711')"
	text := pay + row + strings.Repeat(", "+row, rows-1)
	began, n := time.Now(), 0
	for b.Loop() {
		tag, err := conn.Exec(b.Context(), text, pgx.QueryExecModeSimpleProtocol)
		if err != nil || tag.RowsAffected() != rows {
			b.Fatal(tag, err)
		}
		n += rows
	}
	b.ReportMetric(float64(n)/time.Since(began).Seconds(), "rows/s")
	b.ReportMetric(0, "ns/op")
}

// BenchmarkTransaction makes payments with references in transactions: small ones of single rows,
// and large ones. "none" is the large one without BEGIN.
func BenchmarkTransaction(b *testing.B) {
	const accounts = 10_000
	const insert = "INSERT INTO transfers (source, target, amount, currency, reference) VALUES "
	for _, c := range []struct {
		name, begin      string
		statements, rows int
	}{{"small", "BEGIN", 100, 1}, {"large", "BEGIN", 100, 1000}, {"none", "", 100, 1000}} {
		b.Run(c.name, func(b *testing.B) {
			ledger := open(b)
			ledger.send(b, `Open "world" floor none`)
			alice, err := ledger.Client("alice")
			if err != nil {
				b.Fatal(err)
			}
			conn := connect(b, listen(b, ledger, Options{Sign: alice}))
			run := func(text string, args ...any) {
				if _, err := conn.Exec(b.Context(), text, args...); err != nil {
					b.Fatal(err)
				}
			}
			run(fmt.Sprintf("INSERT INTO accounts (name) SELECT 'customer:' || n "+
				"FROM generate_series(0, %d) n", accounts))
			n, rows := 0, make([]string, c.rows)
			for b.Loop() {
				run(c.begin)
				for range c.statements {
					for i := range rows {
						n++
						rows[i] = fmt.Sprintf("('world', 'customer:%d', 12.34, 'USD', '%s')",
							n%accounts, rand.Text())
					}
					if c.rows > 1 {
						run(insert + strings.Join(rows, ","))
					} else {
						run(insert+"('world', $1, 12.34, 'USD', $2)",
							fmt.Sprint("customer:", n%accounts), rand.Text())
					}
				}
				run("COMMIT")
			}
			b.ReportMetric(float64(n)/b.Elapsed().Seconds(), "rows/s")
		})
	}
}

// BenchmarkCommandsInTransaction sends commands other than plain payments: one by one in a
// transaction, and in batches of 1,000 outside one. Run it with -cpu 1 to compare CPU time.
func BenchmarkCommandsInTransaction(b *testing.B) {
	const lines = ` debit "world" 1 USD, credit "bob" 1 USD`
	for _, c := range []struct{ name, before, text string }{
		{"hold", "", `Post ref "h#" pending` + lines},
		{"capture", `Post ref "h#" pending` + lines, `Capture "h#" ref "c#"`},
		{"refund", `Post ref "p#"` + lines, `Reverse "p#" ref "r#"`},
		{"call", "", `(do (notes.add! "#") (transfer! "world" "bob" "USD" 1))`},
	} {
		for _, size := range []int{0, 1000, 10_000} {
			b.Run(fmt.Sprint(c.name, "/", size), func(b *testing.B) {
				benchmarkCommands(b, c.before, c.text, size)
			})
		}
	}
}

// benchmarkCommands sends commands in transactions of a size, or in batches if that is 0.
func benchmarkCommands(b *testing.B, before, text string, size int) {
	ledger := open(b)
	ledger.send(b, `Open "world" floor none`, `(module notes (client-guard "alice") `+
		`(defrecord Note (id Text)) (deftable items Note) `+
		`(defpub add! ((id Text)) Unit (put! items id (new Note (id id)))))`)
	alice, err := ledger.Client("alice")
	if err != nil {
		b.Fatal(err)
	}
	conn, sent := connect(b, listen(b, ledger, Options{Sign: alice})), 0
	numbered := func(text string) (all []string) {
		for i := 0; i < cmp.Or(size, 10_000) && text != ""; i++ {
			all = append(all, strings.ReplaceAll(text, "#", fmt.Sprint(sent+i)))
		}
		return all
	}
	inBatches := func(text string) {
		for batch := range slices.Chunk(numbered(text), 1000) {
			outcomes, err := alice.SubmitEach(b.Context(), batch, juno.Batch, nil)
			if err != nil || outcomes[len(batch)-1].Result.Status != juno.StatusOK {
				b.Fatal("a batch is not applied: ", err)
			}
		}
	}
	for ; b.Loop(); sent += cmp.Or(size, 10_000) {
		b.StopTimer()
		inBatches(before)
		b.StartTimer()
		if size == 0 {
			inBatches(text)
			continue
		}
		calls := numbered("CALL " + text)
		for _, s := range slices.Concat([]string{"BEGIN"}, calls, []string{"COMMIT"}) {
			if _, err := conn.PgConn().Exec(b.Context(), s).ReadAll(); err != nil {
				b.Fatal(err)
			}
		}
	}
	b.ReportMetric(float64(b.Elapsed().Microseconds())/float64(sent), "µs/command")
}
