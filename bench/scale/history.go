package main

import (
	"bufio"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"juno"
)

// The history covers this year, in at least so many batches.
const (
	historyYear    = 2025
	historyBatches = 24
)

var tableNames = []string{"accounts", "transfers", "postings", "commands"}

// tables writes the peers' tables as CSV. It computes them from the commands and their outcomes,
// not from Juno's tables, so the peers' answers are an independent check.
type tables struct {
	files    map[string]*bufio.Writer
	balances map[int]int // in cents
}

// history makes the ledger of the queries in q.Dir/juno, and the same tables as CSV files in q.Dir.
func (n *node) history(q request) error {
	t := tables{files: map[string]*bufio.Writer{}, balances: map[int]int{}}
	for _, name := range tableNames {
		file, err := os.Create(filepath.Join(q.Dir, name+".csv"))
		if err != nil {
			return err
		}
		defer file.Close()
		t.files[name] = bufio.NewWriterSize(file, 1<<20)
	}
	start := time.Date(historyYear, 1, 1, 0, 0, 0, 0, time.UTC)
	year := start.AddDate(1, 0, 0).Sub(start).Milliseconds()
	var elapsed atomic.Int64
	n.clock = func() juno.Millis { return juno.Millis(start.UnixMilli() + elapsed.Load()) }
	q.Dir = filepath.Join(q.Dir, "juno")
	if err := n.initialize(q); err != nil {
		return err
	}
	if err := n.fund(q.Workload, t.record); err != nil {
		return err
	}
	r, size := rand.New(rand.NewPCG(1, 1)), min(batchSize, q.Transfers/historyBatches+1)
	for done := 0; done < q.Transfers; done += size {
		elapsed.Store(year * int64(done) / int64(q.Transfers))
		batch := make([]transfer, min(size, q.Transfers-done))
		for i := range batch {
			batch[i] = q.Workload.draw(r)
		}
		if err := n.commit(clientName(done/size%q.Workload.Keys), batch, t.record); err != nil {
			return err
		}
	}
	for a := -1; a < q.Workload.Accounts; a++ {
		fmt.Fprintf(t.files["accounts"], "%s,%d\n", account(a), t.balances[a])
	}
	var errs []error
	for _, file := range t.files {
		errs = append(errs, file.Flush())
	}
	return errors.Join(errs...)
}

// record writes the rows of one transfer. Amounts are in cents; errors show at Flush.
func (t tables) record(client string, x transfer, o *juno.Outcome) {
	at := time.UnixMilli(int64(o.Time)).UTC().Format("2006-01-02 15:04:05.000")
	fmt.Fprintf(t.files["commands"], "%d,%s,%d\n", o.Index, client, o.Request)
	fmt.Fprintf(t.files["transfers"], "%d,%s,%s,%d,%s,%s\n", o.Index, account(x.source),
		account(x.target), x.cents, x.appendMemo(nil), at)
	post := func(a int, side string, change int) {
		t.balances[a] += change
		fmt.Fprintf(t.files["postings"], "%d,%s,%s,%d,%d,%s\n", o.Index, account(a), side, x.cents,
			t.balances[a], at[:len(time.DateOnly)])
	}
	post(x.source, "D", -x.cents)
	post(x.target, "C", x.cents)
}
