package node

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/db/sql"
)

// BenchmarkInsert runs INSERT statements of 1000 transfers on a ledger in this process, each after
// the one before was acknowledged: what it costs to read the statement, to sign, sync and execute
// its commands, and to say what became of them.
func BenchmarkInsert(b *testing.B) {
	const rows, accounts = 1000, 100
	l := open(b, newLedger(b, true, "alice"))
	alice, err := l.Client("alice")
	if err != nil {
		b.Fatal(err)
	}
	var text strings.Builder
	text.WriteString("INSERT INTO transfers (source, target, amount, currency, memo) VALUES ")
	for i := range rows {
		if i > 0 {
			text.WriteString(", ")
		}
		fmt.Fprintf(&text, "('a%d', 'b%d', %d.25, 'XXX', 'invoice %d')", i%accounts, i%accounts,
			i, i)
	}
	insert := func() {
		w, err := sql.ParseWrite(text.String(), nil)
		if err != nil {
			b.Fatal(err)
		}
		outcomes, err := alice.SubmitEach(b.Context(), w.Texts, juno.Batch, nil)
		if err != nil {
			b.Fatal(err)
		}
		for i := range outcomes {
			if o := &outcomes[i]; o.Err != nil || o.Result.Status != juno.StatusOK {
				b.Fatalf("row %d: %v, %+v", i, o.Err, o.Result)
			}
		}
	}
	insert() // makes the accounts
	began := time.Now()
	n := 0
	for b.Loop() {
		insert()
		n += rows
	}
	b.ReportMetric(float64(n)/time.Since(began).Seconds(), "rows/s")
	b.ReportMetric(0, "ns/op")
}
