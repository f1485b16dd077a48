//go:build linux

package chaos

import (
	"context"
	"fmt"
	"strconv"
	"sync"
	"time"

	"juno"
	"juno/client"
	"juno/internal/test/testcluster"
)

const paidQuery = "SELECT CAST(coalesce(sum(balance), 0) AS bigint) FROM accounts %s " +
	"WHERE name = 'payee'"

// watchEvery is the pause of a reader. It grows with a transaction, as the time to execute it does.
func watchEvery() time.Duration {
	return 100*time.Millisecond + time.Duration(*atomicRows)*5*time.Microsecond
}

// watch has readers and writers work until the function that it returns is called.
func (p *payroll) watch(ctx context.Context) (stop func()) {
	running, cancel := context.WithCancel(ctx)
	var all sync.WaitGroup
	for name, read := range map[string]func() (int, error){
		"a quorum":    func() (int, error) { return p.paid(running, "", client.Quorum) },
		"one node":    func() (int, error) { return p.paid(running, "", client.Local) },
		"the gateway": func() (int, error) { return p.paidBySQL(running) },
	} {
		all.Go(func() { p.keepReading(running, name, read) })
	}
	for name, c := range map[string]*client.Client{"the gateway's": p.same, "another": p.other} {
		all.Go(func() {
			text := []string{`Post debit "left" 1 XXX, credit "right" 1 XXX`}
			var longest time.Duration
			for ; running.Err() == nil; pause(running, 4*watchEvery()) {
				began := time.Now()
				within, cancel := context.WithTimeout(ctx, roundPatience)
				err := allApplied(c.SubmitEach(within, text, juno.Single, nil))
				cancel()
				if err != nil {
					p.t.Errorf("a payment with %s key: %v", name, err)
					return
				}
				longest = max(longest, time.Since(began))
			}
			p.t.Logf("a payment with %s key waited %.1f s at most", name, longest.Seconds())
		})
	}
	stop = func() {
		cancel()
		all.Wait()
	}
	p.t.Cleanup(stop)
	return stop
}

// keepReading wants whole transactions in every answer. A process that is killed may give none.
func (p *payroll) keepReading(ctx context.Context, name string, read func() (int, error)) {
	seen := map[int]bool{}
	for ; ctx.Err() == nil; pause(ctx, watchEvery()) {
		if n, err := read(); err == nil {
			seen[n] = true
		}
	}
	for n := range seen {
		if n%*atomicRows != 0 {
			p.t.Errorf("%s showed %d payments, of transactions of %d", name, n, *atomicRows)
		}
	}
	if len(seen) < 2 {
		p.t.Errorf("%s showed only %v payments", name, seen)
	}
}

// paid returns the balance of the payee.
func (p *payroll) paid(ctx context.Context, asOf string, how client.Consistency) (int, error) {
	row, err := p.numbers(ctx, fmt.Sprintf(paidQuery, asOf), how)
	if err != nil {
		return 0, err
	}
	return row[0], nil
}

func (p *payroll) paidBySQL(ctx context.Context) (n int, err error) {
	conn, err := p.connectSQL(ctx)
	if err != nil {
		return 0, err
	}
	defer conn.Close(ctx)
	err = conn.QueryRow(ctx, fmt.Sprintf(paidQuery, "")).Scan(&n)
	return n, err
}

// numbers returns the first row of a query.
func (p *payroll) numbers(
	ctx context.Context, text string, how client.Consistency,
) (all []int, err error) {
	rows, err := p.other.Query(ctx, juno.Query{Text: text}, how)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	row, ok := rows.Next()
	if !ok {
		return nil, fmt.Errorf("%s: no row: %w", text, rows.Err())
	}
	all = make([]int, len(row))
	for i := 0; i < len(row) && err == nil; i++ {
		all[i], err = strconv.Atoi(row[i].Plain())
	}
	return all, err
}

// ask is numbers from a quorum, whose nodes may be busy for a while.
func (p *payroll) ask(ctx context.Context, format string, args ...any) (row []int) {
	p.t.Helper()
	if err := testcluster.Poll(ctx, func() (err error) {
		row, err = p.numbers(ctx, fmt.Sprintf(format, args...), client.Quorum)
		return err
	}); err != nil {
		p.t.Fatal(err)
	}
	return row
}

func (p *payroll) wantPaid(ctx context.Context, asOf string, transactions int) {
	p.t.Helper()
	if got, want := p.ask(ctx, paidQuery, asOf)[0], transactions**atomicRows; got != want {
		p.t.Errorf("%d payments %s, want %d", got, asOf, want)
	}
}

// noteApplied wants the rows of one transaction after an entry, in one batch that all nodes execute
// and no snapshot cuts.
func (p *payroll) noteApplied(ctx context.Context, after juno.Index) {
	row := p.ask(ctx, "SELECT count(*), min(log_index), max(log_index) FROM transfers "+
		"WHERE log_index > %d AND target = 'payee'", after)
	if row[0] != *atomicRows || row[2]-row[1]+1 != *atomicRows {
		p.t.Fatalf("%d payments in entries %d to %d, want %d", row[0], row[1], row[2], *atomicRows)
	}
	head := p.ask(ctx, "SELECT max(log_index) FROM log WHERE log_index BETWEEN %d AND %d "+
		"AND kind = 'batch'", max(row[1]-10, 1), row[1])[0]
	b := span{juno.Index(head), juno.Index(row[2])}
	p.applied = append(p.applied, b)
	err := testcluster.Poll(ctx, func() error {
		for _, s := range p.status(ctx) {
			r := &s.Report
			if b.head <= r.Executed && r.Executed < b.last {
				p.t.Errorf("%s reports entry %d of the batch %v", s.Node.ID, r.Executed, b)
			}
			if r.Executed < b.last {
				return fmt.Errorf("%s is at %d of %d: %v", s.Node.ID, r.Executed, b.last, s.Err)
			}
		}
		return nil
	})
	if err != nil {
		p.t.Fatal(err)
	}
	p.checkSnapshots(ctx)
}

// checkSnapshots returns how many snapshots there are. A node keeps only the newest.
func (p *payroll) checkSnapshots(ctx context.Context) int {
	snapshots, err := p.other.Snapshots(ctx)
	if err != nil {
		p.t.Errorf("list the snapshots: %v", err)
	}
	for _, s := range snapshots {
		for _, b := range p.applied {
			if b.head <= s.Index && s.Index < b.last {
				p.t.Errorf("snapshot %d is inside the batch %v", s.Index, b)
			}
		}
	}
	return len(snapshots)
}

// checkPast looks at each transaction through AS OF, receipts and the list of snapshots.
func (p *payroll) checkPast(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, roundPatience)
	defer cancel()
	if p.checkSnapshots(ctx) == 0 {
		p.t.Error("there is no snapshot")
	}
	for i, b := range p.applied {
		wanted := map[juno.Index]int{b.head: i, b.head + 1: i + 1, (b.head + b.last) / 2: i + 1}
		for at, transactions := range wanted {
			p.wantPaid(ctx, fmt.Sprint("AS OF ", at), transactions)
		}
	}
	p.wantPaid(ctx, "", len(p.applied))
	b := p.applied[0]
	if _, err := p.other.Receipt(ctx, b.head+1); err != nil {
		p.t.Errorf("receipt of the first row: %v", err)
	}
	r, err := p.other.QueryReceipt(ctx, juno.Query{Text: "SELECT 1 AS one", At: b.head + 1})
	if err != nil || r.Index != b.last {
		p.t.Errorf("query receipt at the first row: %v; want one at %d", err, b.last)
	}
}
