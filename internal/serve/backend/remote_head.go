package backend

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"juno"
	"juno/client"
	"juno/internal/admin/diagnosis"
	"juno/internal/node/health"
	"juno/internal/query"
)

const (
	// lookPause is the time from the start of one look to the start of the next while the log
	// grows, unless a caller waits for a write (see hurry). A look is a request for the end of
	// the cluster's log. lookPause is thus also about how late a waiting caller learns of a new
	// entry.
	lookPause = 10 * time.Millisecond
	// lookPauseUnwatched replaces lookPause when nobody has asked for the head for watchedFor: a
	// look costs the nodes more than a write does.
	lookPauseUnwatched = 100 * time.Millisecond
	watchedFor         = time.Second
	// lookEvery is the interval of the looks while no node announces a new entry.
	lookEvery = 2 * time.Second
	// askEvery is how often the nodes are asked for their status.
	askEvery = 2 * time.Second
	// seenWithin limits how long after a write readers wait for the head to include it. Busy nodes
	// take a while to report their positions.
	seenWithin = 5 * time.Second
)

// tracked has the methods of a client.Client that a tracker uses.
type tracked interface {
	Newest(ctx context.Context) (juno.Head, error)
	AwaitExecuted(ctx context.Context, index juno.Index) error
	Status(ctx context.Context) []client.NodeStatus
	Members() *juno.EpochConfig
}

// tracker follows the head of a cluster's log and the status of its nodes. A write only records its
// index here. A later call that needs the head waits until the head includes that write.
type tracker struct {
	client tracked
	wait   sync.WaitGroup // for the goroutines follow and ask
	stop   context.CancelFunc
	wanted chan struct{} // signals that a caller waits for a look; capacity 1
	outage health.Outage // how long the nodes may have been committing without this gateway
	// stalled says that the latest reports show no quorum that commits. The head may then be old.
	stalled atomic.Bool

	mu      sync.Mutex
	head    juno.Head           // newest entry that f+1 voters have executed
	changed chan struct{}       // closed and replaced after a successful look, or a newer head
	nodes   []client.NodeStatus // the latest reports; see ask
	watched time.Time           // when the head was last asked for
	written juno.Index          // the newest entry that a write was acknowledged with
	wroteAt time.Time           // when a write was last acknowledged
	// A reference is a name that a sender gives to a command, so that it is applied only once.
	// A command that repeats a reference gets an entry of its own, but its outcome names the
	// entry of the first command. So only a look that begins after a replayed outcome is sure
	// to include that write. replays counts the replayed outcomes. covered is the highest value
	// that replays had at the start of a successful look.
	replays, covered uint64
}

func newTracker(c tracked) *tracker {
	ctx, stop := context.WithCancel(context.Background())
	t := &tracker{
		client: c, stop: stop, wanted: make(chan struct{}, 1), changed: make(chan struct{}),
	}
	t.wait.Go(func() { t.follow(ctx) })
	t.wait.Go(func() { t.ask(ctx) })
	return t
}

// Track follows the head of the log in the background until Close. The views for servers need that,
// because their callers ask for the head and wait for entries. Call it once, before k is shared.
func (k *Remote) Track() {
	k.tracker = newTracker(k.Client)
	k.FollowKey()
}

// Head implements Backend. With Track it waits until the head includes the acknowledged writes, but
// returns an older head if the voters confirm none within seenWithin of the last write. Without
// Track it is the newest head that f+1 voters have confirmed so far, and no node is asked.
func (k *Remote) Head() juno.Head {
	if k.tracker == nil {
		return k.Client.Head()
	}
	return k.tracker.current(context.Background())
}

// KnownHead returns the newest entry that is known without waiting. It may be before a write that
// was just acknowledged.
func (k *Remote) KnownHead() juno.Head {
	if k.tracker == nil {
		return k.Client.Head()
	}
	head, _ := k.tracker.known()
	return head
}

// AwaitExecuted implements Backend.
func (k *Remote) AwaitExecuted(ctx context.Context, index juno.Index) error {
	if k.tracker == nil {
		return k.Client.AwaitExecuted(ctx, index)
	}
	return k.tracker.await(ctx, index)
}

// meetMax is how long a starting gateway waits for the end of the log. Voters that answer but
// cannot commit, such as those restored from old backups, may never agree on it.
const meetMax = 10 * time.Second

// errNoHead says that the voters did not agree on the end of the log within meetMax.
var errNoHead = errors.New("the voters do not agree on the end of the log; see juno status")

// Meet waits until a quorum answers and the end of the log is known, so that a cluster which has
// not been reached yet is not mistaken for an empty one. Track must have been called.
func (k *Remote) Meet(ctx context.Context) error {
	if err := k.AwaitQuorum(ctx); err != nil {
		return err
	}
	within, cancel := context.WithTimeoutCause(ctx, meetMax, errNoHead)
	defer cancel()
	err := k.tracker.look(within)
	// The read can give up before meetMax, if the nodes do.
	if errors.Is(err, client.ErrNoQuorum) && ctx.Err() == nil ||
		err != nil && errors.Is(context.Cause(within), errNoHead) {
		return errNoHead
	}
	return err
}

// Transient reports whether an error of Meet may end by itself, so that a server can start
// despite it. A refused key and a changed membership are not transient.
func Transient(err error) bool {
	var reach *client.ReachError
	return errors.Is(err, errNoHead) ||
		errors.As(err, &reach) && !reach.KeyRefused && !reach.MembersChanged
}

// follow looks at the end of the log until ctx ends. It looks again when a node announces a
// newer entry, when a caller asks for it (see hurry), and otherwise after lookEvery.
func (t *tracker) follow(ctx context.Context) {
	for ctx.Err() == nil {
		began := time.Now()
		_ = t.look(ctx) // the next look tries again
		within, cancel := context.WithTimeout(ctx, lookEvery)
		moved := make(chan struct{})
		go func() {
			defer close(moved)
			head, _ := t.known()
			// After an error, wait for the rest of the interval instead of looking again at
			// once.
			if t.client.AwaitExecuted(query.WithoutProof(within), head.Index+1) != nil {
				<-within.Done()
			}
		}()
		select {
		case <-moved:
			select {
			case <-time.After(t.pause() - time.Since(began)):
			case <-t.wanted:
			case <-ctx.Done():
			}
		case <-t.wanted:
		}
		cancel()
		<-moved
	}
}

// pause returns lookPause, or lookPauseUnwatched if nobody has asked for the head lately.
func (t *tracker) pause() time.Duration {
	t.mu.Lock()
	defer t.mu.Unlock()
	if time.Since(t.watched) > watchedFor {
		return lookPauseUnwatched
	}
	return lookPause
}

// look asks the voters for the end of the log.
func (t *tracker) look(ctx context.Context) error {
	t.mu.Lock()
	replays := t.replays
	t.mu.Unlock()
	head, err := t.client.Newest(query.WithoutProof(ctx))
	if err != nil {
		return err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if head.Index > t.head.Index {
		t.head = head
	}
	t.covered = max(t.covered, replays)
	close(t.changed)
	t.changed = make(chan struct{})
	return nil
}

// confirmed notes a head that f+1 voters have named in an answer, so that the next query can read
// at it without another look.
func (t *tracker) confirmed(head juno.Head) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if head.Index > t.head.Index {
		t.head = head
		close(t.changed)
		t.changed = make(chan struct{})
	}
}

// ask fetches the reports of the nodes every askEvery, so that a health check need not wait for
// a node that is down.
func (t *tracker) ask(ctx context.Context) {
	tick := time.NewTicker(askEvery)
	defer tick.Stop()
	for {
		within, cancel := context.WithTimeout(ctx, askEvery)
		nodes := t.client.Status(within)
		cancel()
		t.mu.Lock()
		t.nodes = nodes
		t.mu.Unlock()
		cluster := diagnosis.Health(t.client.Members(), nodes)
		t.stalled.Store(cluster.Stalled != "")
		// A stall counts as an outage of this gateway, unless the voters themselves report that
		// they have no quorum. In that case no other gateway can do better.
		t.outage.Observe(cluster.Stalled == "" || cluster.Down)
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
	}
}

// known returns the head, and the newest entry that is known to exist, without waiting.
func (t *tracker) known() (juno.Head, juno.Index) {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.head, max(t.head.Index, t.written)
}

// acknowledged records the outcomes of writes. It must be called before they are returned to
// the caller that has written, so that this caller's next read includes them.
func (t *tracker) acknowledged(outcomes ...juno.Outcome) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for i := range outcomes {
		o := &outcomes[i]
		if o.Index != 0 {
			t.written, t.wroteAt = max(t.written, o.Index), time.Now()
		}
		if o.Replayed {
			t.replays++
		}
	}
}

// current returns a head that includes every write acknowledged so far, unless the voters confirm
// none within seenWithin of the last write, or ctx ends.
func (t *tracker) current(ctx context.Context) juno.Head {
	t.mu.Lock()
	head, written, replays, until := t.head, t.written, t.replays, t.wroteAt.Add(seenWithin)
	includes := func() bool { return t.head.Index >= written && t.covered >= replays }
	there := includes()
	t.watched = time.Now()
	t.mu.Unlock()
	if there {
		return head
	}
	ctx, cancel := context.WithDeadline(ctx, until)
	defer cancel()
	t.hurry()
	_ = t.awaitLooks(ctx, includes)
	head, _ = t.known()
	return head
}

// hurry makes the next look begin without a pause.
func (t *tracker) hurry() {
	select {
	case t.wanted <- struct{}{}:
	default:
	}
}

// await waits until the head has reached an entry.
func (t *tracker) await(ctx context.Context, index juno.Index) error {
	if head, exists := t.known(); head.Index < index && index <= exists {
		t.hurry()
	}
	return t.awaitLooks(ctx, func() bool { return t.head.Index >= index })
}

// awaitLooks waits until ready returns true, or ctx ends. It calls ready with mu held.
func (t *tracker) awaitLooks(ctx context.Context, ready func() bool) error {
	for {
		t.mu.Lock()
		there, changed := ready(), t.changed
		t.watched = time.Now()
		t.mu.Unlock()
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

// reach returns the head. If the known head is before index, it first asks the voters again,
// because the entry may just have been written through another gateway.
func (t *tracker) reach(ctx context.Context, index juno.Index) juno.Head {
	head, _ := t.known()
	if head.Index < index {
		ctx, cancel := context.WithTimeout(ctx, seenWithin)
		defer cancel()
		_ = t.look(ctx) // without a quorum the known head is the answer
		head, _ = t.known()
	}
	return head
}
