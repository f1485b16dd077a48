//go:build linux

package chaos

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"juno"
	"juno/client"
	"juno/internal/test/testenv"
	"juno/verify/files"
)

// The default is more than one append holds, so that the leader announces the batch.
var atomicRows = flag.Int("rows", 5000, "payments of each transaction of TestLargeTransactions")

// insertRows is how many rows an INSERT has.
const insertRows = 1000

// payroll is a cluster with a gateway, through which transactions pay 1 in each row to one account.
type payroll struct {
	*town
	t       *testing.T
	gateway *gatewayProcess
	same    *client.Client // has the key of the gateway
	other   *client.Client
	rng     *rand.Rand
	usual   time.Duration // that a COMMIT takes without a fault
	applied []span        // the batch of each transaction
}

// span is the entries of an atomic batch.
type span struct{ head, last juno.Index }

// moment is when a process is killed.
type moment string

const (
	never       moment = "never"
	amidRows    moment = "between two statements"
	amidCommit  moment = "at a random moment of COMMIT"
	onceLogged  moment = "once a node has the batch in its log"
	onceDecided moment = "once a node has committed the batch"
)

// TestLargeTransactions kills a process during each transaction. A transaction is there whole or
// not at all, for every reader, AS OF and snapshot, and other writers only wait.
func TestLargeTransactions(t *testing.T) {
	testenv.Long(t)
	ctx := t.Context()
	p := newPayroll(ctx, t)
	stop := p.watch(ctx)
	p.pay(ctx, "nobody", never)
	for _, fault := range []struct {
		victim string
		at     moment
	}{
		{"a follower", onceDecided},
		{"the leader", amidCommit},
		{"the leader", onceLogged},
		{"the gateway", amidRows},
		{"the gateway", amidCommit},
		{"the gateway", onceLogged},
	} {
		p.pay(ctx, fault.victim, fault.at)
	}
	p.payRefused(ctx)
	stop()
	p.checkPast(ctx)
	if _, _, err := p.settle(ctx, p.other); err != nil {
		t.Errorf("the nodes do not agree: %v", err)
	}
	if err := errors.Join(p.gateway.kill(), p.stop()); err != nil {
		t.Error(err)
	}
	for i, o := range []files.Options{{}, {To: p.applied[0].head + 2}} {
		if v, err := files.Directory(ctx, p.nodes[i].path, o); err != nil || !v.Verified() {
			t.Errorf("verify %s up to %d: %+v, %v", p.nodes[i].id, o.To, v, err)
		}
	}
}

func newPayroll(ctx context.Context, t *testing.T) *payroll {
	plan := plan{nodes: 4}
	root := roundDirectory(t, *seed, plan)
	w := found(t, filepath.Join(root, "books"), plan, binaries{honest: testenv.Juno(t)})
	w.start()
	p := &payroll{town: w, t: t, rng: rand.New(rand.NewPCG(*seed, 1))}
	p.same, p.other = p.connect(ctx, clientName(0)), p.connect(ctx, writer)
	opened := []string{`Open "payer"`, `Open "payee"`, `Open "left"`, `Open "right"`}
	if err := allApplied(p.other.SubmitEach(ctx, opened, juno.Atomic, nil)); err != nil {
		t.Fatal(err)
	}
	p.gateway = startGateway(w, filepath.Join(root, "gateway"))
	return p
}

func (p *payroll) connect(ctx context.Context, name string) *client.Client {
	c, err := client.Connect(ctx, p.home, client.Options{Name: name})
	if err != nil {
		p.t.Fatal(err)
	}
	p.t.Cleanup(c.Close)
	return c
}

func (p *payroll) connectSQL(ctx context.Context) (*pgx.Conn, error) {
	return pgx.Connect(ctx, "postgres://app@"+p.gateway.postgres+"/juno?sslmode=disable")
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

// pay runs a transaction, kills a process during it, and repeats it until its outcome is known.
func (p *payroll) pay(ctx context.Context, name string, at moment) {
	ctx, cancel := context.WithTimeout(ctx, roundPatience)
	defer cancel()
	victim, before, began := p.victim(ctx, name), p.reach(ctx), time.Now()
	var killer sync.WaitGroup
	first := p.transact(ctx, func(committing bool) {
		switch {
		case at == amidRows && !committing:
			p.kill(victim)
		case at != amidRows && at != never && committing:
			killer.Go(func() {
				p.awaitMoment(ctx, at, before.Last)
				p.kill(victim)
			})
		}
	})
	took, again := time.Since(began), first
	mayEnd := func(err error) bool {
		state := stateOf(err)
		return slices.Contains(transientStates, state) ||
			state == "" && victim == p.gateway.instance
	}
	if first != nil && !mayEnd(first) {
		cancel()
		killer.Wait()
		p.t.Fatalf("%s killed %s: %v", name, at, first)
	}
	killer.Wait()
	if victim != nil {
		if err := victim.start(); err != nil {
			p.t.Fatal(err)
		}
	}
	if at == amidRows {
		p.wantPaid(ctx, "", len(p.applied))
	}
	for again != nil && stateOf(again) != stateDuplicate {
		again = p.transact(ctx, func(bool) {})
		state := stateOf(again)
		if again != nil && state != stateDuplicate && !slices.Contains(transientStates, state) {
			p.t.Fatalf("%s killed %s, then the same transaction: %v", name, at, again)
		}
	}
	p.noteApplied(ctx, before.Last)
	p.t.Logf("%s killed %s: %d rows in %.1f s, term %s to %s; error: %v; repeated: %v", name, at,
		*atomicRows, took.Seconds(), before.Term, p.reach(ctx).Term, first, again)
}

// victim returns the process with a role, or nil.
func (p *payroll) victim(ctx context.Context, name string) *instance {
	leader := int(p.reach(ctx).Leader)
	return map[string]*instance{
		"the leader": p.nodes[leader-1], "a follower": p.nodes[leader%len(p.nodes)],
		"the gateway": p.gateway.instance,
	}[name]
}

func (p *payroll) kill(victim *instance) {
	if err := victim.kill(); err != nil {
		p.t.Error(err)
	}
}

// awaitMoment waits for a moment of the COMMIT that begins now.
func (p *payroll) awaitMoment(ctx context.Context, at moment, before juno.Index) {
	if at == amidCommit {
		pause(ctx, time.Duration(p.rng.Float64()*0.8*float64(p.usual)))
		return
	}
	for ; ctx.Err() == nil; pause(ctx, watchEvery()/8) {
		r, end := p.reach(ctx), before+juno.Index(*atomicRows)
		if r.Committed > end || at == onceLogged && r.Last > end {
			return
		}
	}
}

// transact pays the rows of the next transaction, one half by COPY and the other by INSERTs. It
// calls reached between the two, and before COMMIT.
func (p *payroll) transact(ctx context.Context, reached func(committing bool)) error {
	const columns = "transfers (source, target, amount, currency, reference)"
	conn, err := p.connectSQL(ctx)
	if err != nil {
		return err
	}
	defer conn.Close(ctx)
	var copied strings.Builder
	var inserted []string
	for i := range *atomicRows {
		reference := fmt.Sprintf("payroll-%d-%d", len(p.applied), i)
		if i < *atomicRows/2 {
			fmt.Fprintf(&copied, "payer\tpayee\t1\tXXX\t%s\n", reference)
		} else {
			inserted = append(inserted, "('payer', 'payee', 1, 'XXX', '"+reference+"')")
		}
	}
	if _, err := conn.Exec(ctx, "BEGIN"); err != nil {
		return err
	}
	data := strings.NewReader(copied.String())
	if _, err := conn.PgConn().CopyFrom(ctx, data, "COPY "+columns+" FROM STDIN"); err != nil {
		return err
	}
	reached(false)
	for rows := range slices.Chunk(inserted, insertRows) {
		_, err := conn.Exec(ctx, "INSERT INTO "+columns+" VALUES "+strings.Join(rows, ", "))
		if err != nil {
			return err
		}
	}
	reached(true)
	began := time.Now()
	tag, err := conn.Exec(ctx, "COMMIT")
	if err == nil && tag.String() != "COMMIT" {
		p.t.Errorf("COMMIT answers %s", tag)
	}
	if len(p.applied) == 0 {
		p.usual = time.Since(began)
		p.t.Logf("COMMIT takes %.1f s", p.usual.Seconds())
	}
	return err
}

// payRefused sends a batch whose last row is refused. A gateway would not send it.
func (p *payroll) payRefused(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, roundPatience)
	defer cancel()
	texts := slices.Repeat([]string{`Post debit "payer" 1 XXX, credit "payee" 1 XXX`}, *atomicRows)
	texts[len(texts)-1] = `Post debit "payer" 1 XXX, credit "payee" 2 XXX`
	outcomes, err := p.other.SubmitEach(ctx, texts, juno.Atomic, nil)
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

// reach returns the highest term with its leader, and the highest indexes, that nodes report.
func (p *payroll) reach(ctx context.Context) (most juno.NodeReport) {
	for {
		for _, s := range p.status(ctx) {
			r := &s.Report
			most.Last, most.Committed = max(most.Last, r.Last), max(most.Committed, r.Committed)
			if r.Leader != 0 && r.Term >= most.Term {
				most.Term, most.Leader = r.Term, r.Leader
			}
		}
		if most.Leader != 0 || ctx.Err() != nil {
			return most
		}
		pause(ctx, watchEvery()/8)
	}
}

func (p *payroll) status(ctx context.Context) []client.NodeStatus {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	return p.other.Status(ctx)
}
