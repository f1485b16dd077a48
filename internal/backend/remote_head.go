package backend

import (
	"context"
	"errors"
	"sync"
	"time"

	"juno"
	"juno/client"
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

// tracker follows the head of a cluster's log and the state of its nodes.
type tracker struct {
	client *client.Client
	wait   sync.WaitGroup
	stop   context.CancelFunc

	mu      sync.Mutex
	head    juno.Head     // newest entry that f+1 voters have executed
	changed chan struct{} // closed, and made anew, when head has
	nodes   []client.NodeStatus
}

// Track follows the head of the log in the background until Close, which the views for servers
// need: their callers ask for the head, and wait for entries. Call it once, before k is shared.
func (k *Remote) Track() {
	ctx, stop := context.WithCancel(context.Background())
	t := &tracker{client: k.Client, stop: stop, changed: make(chan struct{})}
	t.wait.Go(func() { t.look(ctx) })
	t.wait.Go(func() { t.ask(ctx) })
	k.tracker = t
}

// Head implements Backend. Without Track it is the head of the last answer.
func (k *Remote) Head() juno.Head {
	if k.tracker == nil {
		return k.Client.Head()
	}
	return k.tracker.newest()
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

// Meet waits until a quorum answers, and for the end of the log: one that is not reached yet is not
// to be taken for an empty one. It follows Track.
func (k *Remote) Meet(ctx context.Context) error {
	if err := k.AwaitQuorum(ctx); err != nil {
		return err
	}
	within, cancel := context.WithTimeoutCause(ctx, meetMax, errNoHead)
	defer cancel()
	head, err := k.Newest(within)
	k.tracker.note(head)
	if err != nil && errors.Is(context.Cause(within), errNoHead) {
		return errNoHead
	}
	return err
}

// Transient reports whether an error of Meet may end by itself, so that a server can start all the
// same. A key that is refused stays refused.
func Transient(err error) bool {
	var reach *client.ReachError
	return errors.Is(err, errNoHead) ||
		errors.As(err, &reach) && !reach.KeyRefused && !reach.MembersChanged
}

// look follows the end of the log.
func (t *tracker) look(ctx context.Context) {
	pause := time.NewTicker(lookPause)
	defer pause.Stop()
	for {
		if head, err := t.client.Newest(ctx); err == nil {
			t.note(head)
		}
		within, cancel := context.WithTimeout(ctx, lookEvery)
		err := t.client.AwaitExecuted(within, t.newest().Index+1)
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

func (t *tracker) note(head juno.Head) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if head.Index > t.head.Index {
		t.head = head
		close(t.changed)
		t.changed = make(chan struct{})
	}
}

// ask keeps the reports of the nodes, so that a probe need not wait for one that is down.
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
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
	}
}

func (t *tracker) newest() juno.Head {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.head
}

func (t *tracker) await(ctx context.Context, index juno.Index) error {
	for {
		t.mu.Lock()
		there, changed := t.head.Index >= index, t.changed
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

// seen returns once reads see the outcomes, or will soon.
func (t *tracker) seen(ctx context.Context, outcomes ...juno.Outcome) {
	ctx, cancel := context.WithTimeout(ctx, seenWithin)
	defer cancel()
	newest, replayed := juno.Index(0), false
	for i := range outcomes {
		newest, replayed = max(newest, outcomes[i].Index), replayed || outcomes[i].Replayed
	}
	if replayed { // a repeated reference has an entry of its own, which its outcome does not name
		if head, err := t.client.Newest(ctx); err == nil {
			t.note(head)
		}
	}
	_ = t.await(ctx, newest)
}
