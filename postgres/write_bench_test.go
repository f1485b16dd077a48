package postgres

import (
	"crypto/rand"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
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
