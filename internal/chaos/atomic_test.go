//go:build linux

package chaos

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"juno"
	"juno/client"
	"juno/internal/testenv"
	"juno/verify/files"
)

var atomicRows = flag.Int("rows", 5000, "payments of each batch of TestAtomicBatches")

// atomicRowBytes is the length of the text of a payment.
const atomicRowBytes = 140

// payroll is a cluster that pays atomic batches from one account to another, 1 in each row.
type payroll struct {
	*town
	t       *testing.T
	payer   *client.Client
	other   *client.Client
	rng     *rand.Rand
	usual   time.Duration // that a batch takes without a fault
	batches []juno.Index  // the first command of each that was applied
}

// TestAtomicBatches kills a process at a random moment of each batch. A batch is there whole or not
// at all, for every reader, AS OF and snapshot, and other writers only wait.
func TestAtomicBatches(t *testing.T) {
	testenv.Long(t)
	ctx, cancel := context.WithTimeout(t.Context(), roundPatience)
	defer cancel()
	p := newPayroll(ctx, t)
	stop := p.watch(ctx)
	p.usual = p.pay(ctx, "nobody", nil)
	for _, victim := range []struct {
		name string
		node func() *node
	}{
		{"a follower", func() *node { return p.nodes[int(p.payer.Leader())%len(p.nodes)] }},
		{"the leader", func() *node { return p.nodes[p.payer.Leader()-1] }},
	} {
		p.pay(ctx, victim.name, victim.node())
	}
	p.payRefused(ctx)
	stop()
	p.checkPast(ctx)
	if _, _, err := p.agree(ctx, p.payer); err != nil {
		t.Errorf("the nodes do not agree: %v", err)
	}
	if err := p.stop(); err != nil {
		t.Error(err)
	}
	for i, o := range []files.Options{{}, {To: p.batches[0] + 1}} {
		if v, err := files.Directory(ctx, p.nodes[i].path, o); err != nil || !v.Verified() {
			t.Errorf("verify %s up to %d: %+v, %v", p.nodes[i].id, o.To, v, err)
		}
	}
}

func newPayroll(ctx context.Context, t *testing.T) *payroll {
	plan := plan{nodes: 4}
	home := filepath.Join(roundDirectory(t, *seed, plan), "books")
	w, err := found(home, plan, binaries{honest: testenv.Juno(t)})
	t.Cleanup(func() { _ = w.close() }) // what went wrong was reported
	if err == nil {
		err = w.start()
	}
	if err != nil {
		t.Fatal(err)
	}
	p := &payroll{town: w, t: t, rng: rand.New(rand.NewPCG(*seed, 1))}
	for name, c := range map[string]**client.Client{writer: &p.payer, flooder: &p.other} {
		if *c, err = client.Connect(ctx, home, client.Options{Name: name}); err != nil {
			t.Fatal(err)
		}
		t.Cleanup((*c).Close)
	}
	opened := []string{`Open "payer"`, `Open "payee"`, `Open "left"`, `Open "right"`}
	if err := allApplied(p.payer.Submit(ctx, opened, juno.Atomic, nil)); err != nil {
		t.Fatal(err)
	}
	return p
}

// allApplied returns an error unless all commands are.
func allApplied(outcomes []juno.Outcome, err error) error {
	for i, o := range outcomes {
		if o.Err != nil || o.Result.Status != juno.StatusOK {
			return errors.Join(o.Err, fmt.Errorf("command %d: %+v", i, o.Result))
		}
	}
	return err
}

func (p *payroll) texts() []string {
	texts := make([]string, *atomicRows)
	for i := range texts {
		text := fmt.Sprintf(`Post ref "%d-%d" debit "payer" 1 XXX, credit "payee" 1 XXX`,
			len(p.batches), i)
		texts[i] = text + strings.Repeat(" ", atomicRowBytes-len(text))
	}
	return texts
}

// pay sends a batch, meanwhile kills the victim unless it is nil, and returns how long it took.
func (p *payroll) pay(ctx context.Context, name string, victim *node) time.Duration {
	texts, before, term := p.texts(), p.processorTime(), p.term(ctx)
	var killer sync.WaitGroup
	if victim != nil {
		after := time.Duration(p.rng.Float64() * 0.7 * float64(p.usual))
		killer.Go(func() {
			pause(ctx, after)
			if err := victim.kill(); err != nil {
				p.t.Error(err)
			}
		})
	}
	began := time.Now()
	outcomes, err := p.payer.Submit(ctx, texts, juno.Atomic, nil)
	took := time.Since(began)
	killer.Wait()
	if err := allApplied(outcomes, err); err != nil {
		p.t.Fatalf("with %s killed: %v", name, err)
	}
	p.batches = append(p.batches, outcomes[0].Index)
	if victim == nil {
		p.t.Logf("processor time of a node: %v", (p.processorTime()-before)/4)
	} else if err := victim.start(); err != nil {
		p.t.Fatal(err)
	}
	if err := p.awaitExecuted(ctx, outcomes[len(outcomes)-1].Index); err != nil {
		p.t.Fatalf("after %s was killed: %v", name, err)
	}
	p.t.Logf("%s killed: %d rows in %v, term %s to %s", name, len(texts), took, term, p.term(ctx))
	return took
}

// payRefused sends a batch whose last row is refused.
func (p *payroll) payRefused(ctx context.Context) {
	texts := p.texts()
	texts[len(texts)-1] = `Post debit "payer" 1 XXX, credit "nobody" 1 XXX`
	outcomes, err := p.payer.Submit(ctx, texts, juno.Atomic, nil)
	if err != nil {
		p.t.Fatal(err)
	}
	for i, o := range outcomes {
		if o.Err != nil || o.Result.Status != juno.StatusRefused ||
			(o.Result.Code == juno.CodeAtomic) == (i == len(texts)-1) {
			p.t.Fatalf("row %d of a batch whose last row is refused: %+v", i, o)
		}
	}
}

// watch has readers and writers work until the function that it returns is called.
func (p *payroll) watch(ctx context.Context) (stop func()) {
	running, cancel := context.WithCancel(ctx)
	var all sync.WaitGroup
	for _, how := range []client.Consistency{client.Quorum, client.Local} {
		all.Go(func() {
			for ; running.Err() == nil; pause(running, 20*time.Millisecond) {
				// A node that is killed may fail a query.
				if n, err := p.paid(running, "", how); err == nil && n%*atomicRows != 0 {
					p.t.Errorf("a %s read saw %d payments", how, n)
					return
				}
			}
		})
	}
	for name, c := range map[string]*client.Client{"the same": p.payer, "another": p.other} {
		all.Go(func() {
			text := []string{`Post debit "left" 1 XXX, credit "right" 1 XXX`}
			var longest time.Duration
			for ; running.Err() == nil; pause(running, 20*time.Millisecond) {
				began := time.Now()
				if err := allApplied(c.Submit(ctx, text, juno.Single, nil)); err != nil {
					p.t.Errorf("a payment of %s client: %v", name, err)
					return
				}
				longest = max(longest, time.Since(began))
			}
			p.t.Logf("a payment of %s client waited %v at most", name, longest)
		})
	}
	stop = func() {
		cancel()
		all.Wait()
	}
	p.t.Cleanup(stop)
	return stop
}

// paid returns the balance of the payee.
func (p *payroll) paid(ctx context.Context, asOf string, how client.Consistency) (int, error) {
	text := "SELECT coalesce(sum(balance), 0) FROM accounts " + asOf + " WHERE name = 'payee'"
	rows, err := p.other.Query(ctx, juno.Query{Text: text}, how)
	if err != nil {
		return 0, err
	}
	defer rows.Close()
	row, ok := rows.Next()
	if !ok {
		return 0, fmt.Errorf("%s: no row: %w", text, rows.Err())
	}
	return strconv.Atoi(row[0].Plain())
}

// checkPast looks at each batch through AS OF, receipts and the list of snapshots.
func (p *payroll) checkPast(ctx context.Context) {
	rows := juno.Index(*atomicRows)
	snapshots, err := p.other.Snapshots(ctx)
	if err != nil || len(snapshots) == 0 {
		p.t.Errorf("%d snapshots: %v", len(snapshots), err)
	}
	for i, first := range p.batches {
		wanted := map[juno.Index]int{first - 1: i, first: i + 1, first + rows/2: i + 1}
		for at, batches := range wanted {
			got, err := p.paid(ctx, fmt.Sprint("AS OF ", at), client.Quorum)
			if want := batches * *atomicRows; err != nil || got != want {
				p.t.Errorf("as of %d: %d payments, want %d: %v", at, got, want, err)
			}
		}
		last := first + rows - 1
		inside := func(s juno.SnapshotInfo) bool { return first <= s.Index && s.Index < last }
		if slices.ContainsFunc(snapshots, inside) {
			p.t.Errorf("one of the snapshots %+v is inside the batch from %d", snapshots, first)
		}
	}
	if got, err := p.paid(ctx, "", client.Quorum); got != len(p.batches)**atomicRows {
		p.t.Errorf("%d payments of %d batches: %v", got, len(p.batches), err)
	}
	first := p.batches[0]
	if _, err := p.payer.Receipt(ctx, first); err != nil {
		p.t.Errorf("receipt of the first row: %v", err)
	}
	r, err := p.payer.QueryReceipt(ctx, juno.Query{Text: "SELECT 1 AS one", At: first})
	if err != nil || r.Index != first+rows-1 {
		p.t.Errorf("query receipt at the first row: %v; want one at %d", err, first+rows-1)
	}
}

// awaitExecuted waits until all nodes have executed an entry.
func (p *payroll) awaitExecuted(ctx context.Context, at juno.Index) error {
	return await(ctx, missedPatience, func() error {
		within, cancel := context.WithTimeout(ctx, 5*time.Second)
		defer cancel()
		for _, s := range p.other.Status(within) {
			if s.Report.Executed < at {
				return fmt.Errorf("%s is at %d of %d: %v", s.Node.ID, s.Report.Executed, at, s.Err)
			}
		}
		return nil
	})
}

// term returns the highest term of the nodes.
func (p *payroll) term(ctx context.Context) (term juno.Term) {
	for _, s := range p.other.Status(ctx) {
		term = max(term, s.Report.Term)
	}
	return term
}

// processorTime returns what the running nodes have used together.
func (p *payroll) processorTime() (sum time.Duration) {
	const user, system, tick = 13, 14, 10 * time.Millisecond // of proc_pid_stat(5)
	for _, n := range p.nodes {
		stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", n.pid())) // it is only reported
		if fields := strings.Fields(string(stat)); len(fields) > system {
			for _, field := range fields[user : system+1] {
				ticks, _ := strconv.Atoi(field)
				sum += time.Duration(ticks) * tick
			}
		}
	}
	return sum
}
