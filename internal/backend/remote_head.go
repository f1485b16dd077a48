package backend

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"juno"
	"juno/client"
	"juno/gateway"
	"juno/internal/diagnosis"
	"juno/postgres"
)

const (
	// lookPause is the least time between two looks at how far the log of a cluster is, and so
	// about how late a follower hears of an entry.
	lookPause = 10 * time.Millisecond
	// lookEvery is how often that is looked at though no node has told of a new entry.
	lookEvery = time.Second
	// askEvery is how often the nodes are asked how they are.
	askEvery = 2 * time.Second
	// seenWithin bounds how long an answer to a command waits for reads to see it: nodes that are
	// busy take a while to say how far they are.
	seenWithin = 5 * time.Second
)

// distant is a cluster as a gateway sees it.
type distant struct {
	*farLedger
	how client.Consistency
}

var _ gateway.Cluster = distant{}

// farLedger is what all readings of a cluster have in common.
type farLedger struct {
	client  *client.Client
	genesis *juno.Genesis
	version string
	wait    sync.WaitGroup
	stop    context.CancelFunc

	mu      sync.Mutex
	head    juno.Head     // newest entry that f+1 voters have executed
	changed chan struct{} // closed, and made anew, when head has
	nodes   []client.NodeStatus
	owners  map[juno.KeyID]string // a key never changes hands
}

// NewDistant returns the cluster that a client speaks to. The client is closed with it.
func NewDistant(c *client.Client, genesis *juno.Genesis, version string) distant {
	ctx, stop := context.WithCancel(context.Background())
	l := &farLedger{
		client: c, genesis: genesis, version: version, stop: stop, changed: make(chan struct{}),
		owners: make(map[juno.KeyID]string),
	}
	l.wait.Go(func() { l.look(ctx) })
	l.wait.Go(func() { l.ask(ctx) })
	return distant{l, client.Quorum}
}

func (l *farLedger) Close() {
	l.stop()
	l.wait.Wait()
	l.client.Close()
}

// meetMax is how long a starting gateway waits for the end of the log. Voters that answer but
// cannot commit, such as those restored from old backups, may never agree on it.
const meetMax = 10 * time.Second

// ErrNoHead says that the voters did not agree on the end of the log within meetMax.
var ErrNoHead = errors.New("the voters do not agree on the end of the log; see juno status")

// Meet waits until a quorum answers, and for the end of the log: one that is not reached yet is not
// to be taken for an empty one.
func (l *farLedger) Meet(ctx context.Context, k *Connection) error {
	if err := k.AwaitQuorum(ctx); err != nil {
		return err
	}
	within, cancel := context.WithTimeoutCause(ctx, meetMax, ErrNoHead)
	defer cancel()
	head, err := l.client.Newest(within)
	l.note(head)
	if err != nil && errors.Is(context.Cause(within), ErrNoHead) {
		return ErrNoHead
	}
	return err
}

// look follows the end of the log.
func (l *farLedger) look(ctx context.Context) {
	pause := time.NewTicker(lookPause)
	defer pause.Stop()
	for {
		if head, err := l.client.Newest(ctx); err == nil {
			l.note(head)
		}
		within, cancel := context.WithTimeout(ctx, lookEvery)
		err := l.client.AwaitExecuted(within, l.Head().Index+1)
		if err != nil {
			<-within.Done()
		}
		cancel()
		select {
		case <-pause.C:
		case <-ctx.Done():
			return
		}
	}
}

func (l *farLedger) note(head juno.Head) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if head.Index > l.head.Index {
		l.head = head
		close(l.changed)
		l.changed = make(chan struct{})
	}
}

// ask keeps the reports of the nodes, so that a probe need not wait for one that is down.
func (l *farLedger) ask(ctx context.Context) {
	tick := time.NewTicker(askEvery)
	defer tick.Stop()
	for {
		within, cancel := context.WithTimeout(ctx, askEvery)
		nodes := l.client.Status(within)
		cancel()
		l.mu.Lock()
		l.nodes = nodes
		l.mu.Unlock()
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
	}
}

// Genesis implements gateway.Ledger.
func (l *farLedger) Genesis() *juno.Genesis { return l.genesis }

// Head implements gateway.Ledger.
func (l *farLedger) Head() juno.Head {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.head
}

// AwaitExecuted implements gateway.Ledger.
func (l *farLedger) AwaitExecuted(ctx context.Context, index juno.Index) error {
	for {
		l.mu.Lock()
		there, changed := l.head.Index >= index, l.changed
		l.mu.Unlock()
		if there {
			return nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// seen returns once reads see the outcomes, or will soon.
func (l *farLedger) seen(ctx context.Context, outcomes ...juno.Outcome) {
	ctx, cancel := context.WithTimeout(ctx, seenWithin)
	defer cancel()
	newest, replayed := juno.Index(0), false
	for i := range outcomes {
		newest, replayed = max(newest, outcomes[i].Index), replayed || outcomes[i].Replayed
	}
	if replayed { // a repeated reference has an entry of its own, which its outcome does not name
		if head, err := l.client.Newest(ctx); err == nil {
			l.note(head)
		}
	}
	_ = l.AwaitExecuted(ctx, newest)
}

// Reading implements gateway.Cluster.
func (d distant) Reading(how gateway.Reading) gateway.Ledger { return d.readAs(how) }

// readAs returns the cluster as it is read in one way.
func (d distant) readAs(how gateway.Reading) distant {
	switch how {
	case gateway.ReadLocal:
		d.how = client.Local
	case gateway.ReadOrdered:
		d.how = client.Ordered
	default:
		d.how = client.Quorum
	}
	return d
}

// Query implements gateway.Ledger.
func (d distant) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	head := d.Head()
	if q.At > head.Index {
		return nil, &juno.QueryError{
			Message: fmt.Sprintf("entry %d is not there yet; the newest is %d", q.At, head.Index),
			Offset:  -1,
		}
	}
	if d.how == client.Local && q.At == 0 {
		q.At = head.Index // the rows are one node's word, where they stand is not
	}
	rows, err := d.client.Query(ctx, q, d.how)
	if err != nil {
		return nil, err
	}
	if d.how == client.Local {
		return farRows{vouchedRows{rows}, head}, nil
	}
	return vouchedRows{rows}, nil
}

// farRows are rows that are still coming in: only their end names the head.
type farRows struct {
	vouchedRows
	head juno.Head
}

// Head implements juno.Rows.
func (r farRows) Head() juno.Head { return r.head }

// Submit implements gateway.Ledger.
func (d distant) Submit(ctx context.Context, payload []byte) (juno.Outcome, error) {
	known := d.Head().Index
	o, err := d.client.Carry(ctx, payload)
	if err == nil {
		o.Replayed = o.Replayed || o.Index <= known
		d.seen(ctx, o)
	}
	return o, err
}

// ClientOf implements gateway.Ledger.
func (d distant) ClientOf(ctx context.Context, key juno.KeyID) (string, error) {
	d.mu.Lock()
	name := d.owners[key]
	d.mu.Unlock()
	if name != "" {
		return name, nil
	}
	v, err := d.value(ctx, "SELECT subject FROM keys WHERE key_id = ? "+
		"AND role IN ('client', 'operator')", juno.TextValue(key.String()))
	if err != nil || v.Text == "" {
		return "", err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.owners[key] = v.Text
	return v.Text, nil
}

// NextRequest implements gateway.Ledger. Numbers in use are never further apart than the window of
// a client, so the highest one is among its newest commands.
func (d distant) NextRequest(ctx context.Context, key juno.KeyID) (juno.RequestID, error) {
	name, err := d.ClientOf(ctx, key)
	if err != nil {
		return 0, err
	}
	v, err := d.value(ctx, "SELECT max(request_id) FROM (SELECT request_id FROM commands "+
		"WHERE client = ? ORDER BY log_index DESC LIMIT 4096)", juno.TextValue(name))
	return juno.RequestID(v.Integer) + 1, err
}

// value returns the first cell of an answer of a quorum; NULL if there is none.
func (d distant) value(ctx context.Context, text string, args ...juno.Value) (juno.Value, error) {
	q := juno.Query{Text: text, Args: juno.Args(args...)}
	rows, err := d.client.Query(ctx, q, client.Quorum)
	if err != nil {
		return juno.Value{}, err
	}
	defer rows.Close()
	if row, ok := rows.Next(); ok {
		return row[0], nil
	}
	return juno.Value{}, rows.Err()
}

// Receipt implements gateway.Ledger.
func (l *farLedger) Receipt(ctx context.Context, index juno.Index) ([]byte, error) {
	return l.client.Receipt(ctx, index)
}

// Epochs implements gateway.Ledger.
func (l *farLedger) Epochs(from uint32) ([]juno.EpochChange, error) {
	return l.client.Epochs(from), nil
}

// Report implements gateway.Ledger: it tells of the cluster, and of no node in particular.
func (l *farLedger) Report(context.Context) (*juno.NodeReport, error) {
	l.mu.Lock()
	nodes, head := l.nodes, l.head
	l.mu.Unlock()
	config := l.client.Members()
	r := &juno.NodeReport{
		Version: l.version, Role: "gateway", Leader: l.client.Leader(), Epoch: config.Epoch,
		Last: head.Index, Committed: head.Index, Executed: head.Index, ExecutedTime: head.Time,
		Clock: juno.Millis(time.Now().UnixMilli()), Evidence: len(l.client.Evidence()),
		DiskFreeBytes: -1, CosignedAgeMillis: -1, ArchivedAgeMillis: -1,
		Voters: len(config.Voters), Quorum: config.Quorum(),
	}
	for i := range nodes {
		n := &nodes[i]
		p := juno.PeerReport{
			Node: n.Node.ID, Connected: n.Err == nil, Version: n.Report.Version, HeardMillis: -1,
			Committed: n.Report.Committed,
		}
		if n.Err != nil {
			p.Problem = n.Err.Error()
		}
		r.Peers = append(r.Peers, p)
	}
	state := diagnosis.Health(config, nodes)
	r.Reachable, r.Halted, r.Stalled = state.Quorum, state.Halted, state.Stalled
	return r, nil
}

// FarSigner signs for the client whose key the gateway keeps.
type FarSigner struct {
	distant
	name string
}

// Name implements gateway.Signer.
func (s FarSigner) Name() string { return s.name }

// Submit implements gateway.Signer.
func (s FarSigner) Submit(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	outcomes, err := s.client.Submit(ctx, texts, mode, progress)
	return s.await(ctx, outcomes), err
}

// SubmitAt implements gateway.Signer.
func (s FarSigner) SubmitAt(
	ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode,
	progress juno.Progress,
) ([]juno.Outcome, error) {
	outcomes, err := s.client.SubmitAt(ctx, first, texts, mode, progress)
	return s.await(ctx, outcomes), err
}

// Reserve implements postgres.Signer.
func (s FarSigner) Reserve(ctx context.Context, count int) (juno.RequestID, error) {
	return s.client.Reserve(ctx, count)
}

// await returns outcomes once reads see them, or will soon.
func (s FarSigner) await(ctx context.Context, outcomes []juno.Outcome) []juno.Outcome {
	s.seen(ctx, outcomes...)
	return outcomes
}

// Signer returns the signer for the client whose key the gateway keeps.
func (d distant) Signer(name string) (postgres.Signer, error) { return FarSigner{d, name}, nil }
