package backend

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"juno"
	"juno/internal/command/cost"
	"juno/internal/write/submit"
)

const (
	// flightsMax is how many submissions may be in flight before further writes wait to be batched.
	// The value 1 gives the largest batches, and the fewest syncs.
	flightsMax = 1
	// coalesceWait limits how long a write waits to be batched. After that time its batch is
	// sent even if flightsMax submissions are in flight, which matters where a commit takes
	// long.
	coalesceWait = 2 * time.Millisecond
	// coalesceCostMax limits the estimated cost of a batch, in the units of package cost, to
	// half of the cost at which the ledger refuses further commands. Each command counts at
	// least cost.GuardsFirst and a small fixed cost, so a batch has at most 240 commands.
	coalesceCostMax = cost.Budget / 2
)

// Coalesce returns a signer that combines concurrent calls of SubmitEach, each with one command,
// into one batch, because a signature costs a node more than a transfer does. If nothing is in
// flight, a command is sent at once. Each caller keeps its own outcome and context. Commands of
// variable cost, such as programs, are always signed alone, so that they cannot use up the
// budget of others.
func Coalesce(s Signer) Signer { return &coalescer{Signer: s, wait: coalesceWait} }

// coalescer is the signer that Coalesce returns.
type coalescer struct {
	Signer
	wait time.Duration // the longest time for which a batch collects writes

	mu      sync.Mutex
	flights int         // lone commands and batches in flight
	next    *batch      // collects writes; nil if none waits
	timer   *time.Timer // sends the batch next when wait has passed
	sent    []*batch    // batches in flight
}

// batch holds writes that share one signature. The coalescer's mu guards its fields, and the fields
// of its writes.
type batch struct {
	writes []*write
	cost   int // the sum of the writes' estimates from coalescible
	// waiting counts the callers that have not left the batch.
	waiting int
	cancel  context.CancelFunc // nil until it is sent
	done    chan struct{}      // closed when the writes have their outcomes
}

// write is one caller's command.
type write struct {
	ctx     context.Context
	text    string
	request juno.RequestID // 0 until it is numbered; from then on it may reach the log
	left    bool           // the caller has stopped waiting
	outcome juno.Outcome
	err     error // the error of the whole batch's SubmitEach
}

// errCallerLeft stops a batch before it is sent, because it has a command whose caller has
// already got the error "not sent".
var errCallerLeft = errors.New("a caller has left the batch")

// SubmitEach implements Signer.
func (c *coalescer) SubmitEach(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	worst, ok := coalescible(texts, mode)
	if !ok || progress != nil || ctx.Err() != nil {
		return c.Signer.SubmitEach(ctx, texts, mode, progress)
	}
	w := &write{ctx: ctx, text: texts[0]}
	b := c.join(w, worst)
	if b == nil {
		defer c.landed(nil)
		return c.Signer.SubmitEach(ctx, texts, mode, nil)
	}
	select {
	case <-b.done:
	case <-ctx.Done():
		return []juno.Outcome{c.leave(b, w)}, nil
	}
	if w.err != nil {
		return nil, w.err
	}
	// The batch has used up its budget, another caller has left it, or its numbers were
	// unusable. In these cases the command was not executed and never will be, so it is safe to
	// submit it again alone.
	if o := &w.outcome; o.Result.Code == juno.CodeBatch || errors.Is(o.Err, errCallerLeft) ||
		submit.NumberUnusable(o.Err) {
		return c.Signer.SubmitEach(ctx, texts, mode, nil)
	}
	return []juno.Outcome{w.outcome}, nil
}

// coalescible reports whether a call can share a batch. worst is the likely cost of the
// command, plus all the gas that its authorization checks (guards) may use.
func coalescible(texts []string, mode juno.Mode) (worst int, ok bool) {
	if len(texts) != 1 || mode != juno.Single {
		return 0, false
	}
	commands, err := submit.Commands(texts)
	if err != nil || cost.Variable(&commands[0]) {
		return 0, false
	}
	worst = cost.Likely(&commands[0]) + cost.GuardsFirst + cost.GuardsPerByte*len(texts[0])
	return worst, worst <= coalesceCostMax
}

// join adds a write to the next batch. It returns nil if the caller is to send it at once instead.
func (c *coalescer) join(w *write, worst int) *batch {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.next != nil && c.next.cost+worst > coalesceCostMax {
		c.launch()
	}
	if c.next == nil {
		if c.flights < flightsMax {
			c.flights++
			return nil
		}
		b := &batch{done: make(chan struct{})}
		c.next, c.timer = b, time.AfterFunc(c.wait, func() {
			c.mu.Lock()
			defer c.mu.Unlock()
			if c.next == b {
				c.launch()
			}
		})
	}
	b := c.next
	b.writes, b.cost, b.waiting = append(b.writes, w), b.cost+worst, b.waiting+1
	return b
}

// leave ends a caller's wait, and returns what is known of its write.
func (c *coalescer) leave(b *batch, w *write) juno.Outcome {
	c.mu.Lock()
	defer c.mu.Unlock()
	w.left = true
	if b.waiting--; b.waiting == 0 && b.cancel != nil {
		b.cancel()
	}
	switch {
	case w.outcome.Index != 0 && w.outcome.Err == nil && w.outcome.Result.Code != juno.CodeBatch:
		// The outcome arrived just as the context ended, and takes precedence.
		return w.outcome
	case w.request == 0:
		return juno.Outcome{Err: fmt.Errorf("not sent: %w", w.ctx.Err())}
	}
	return unknown(w.request, w.ctx.Err())
}

// unknown returns the outcome of a command that may or may not reach the log. It has the
// request number, with which the caller can retry.
func unknown(request juno.RequestID, why error) juno.Outcome {
	return juno.Outcome{
		Request: request, Err: fmt.Errorf("request %d: %w (%w)", request, juno.ErrUnknown, why),
	}
}

// launch sends the next batch. Its context is canceled once all its callers have left. The caller
// holds mu.
func (c *coalescer) launch() {
	b := c.next
	c.next = nil
	c.timer.Stop()
	if b.writes = slices.DeleteFunc(b.writes, hasLeft); len(b.writes) == 0 {
		return
	}
	var ctx context.Context
	if last, ok := lastDeadline(b.writes); ok {
		ctx, b.cancel = context.WithDeadline(context.Background(), last)
	} else {
		ctx, b.cancel = context.WithCancel(context.Background())
	}
	c.flights, c.sent = c.flights+1, append(c.sent, b)
	go c.send(ctx, b)
}

func hasLeft(w *write) bool { return w.left }

// lastDeadline returns the latest deadline of the writes, if each has one.
func lastDeadline(writes []*write) (last time.Time, ok bool) {
	for _, w := range writes {
		deadline, ok := w.ctx.Deadline()
		if !ok {
			return last, false
		}
		if deadline.After(last) {
			last = deadline
		}
	}
	return last, true
}

// send submits a batch, and gives each write its outcome.
func (c *coalescer) send(ctx context.Context, b *batch) {
	defer b.cancel()
	texts, mode := make([]string, len(b.writes)), juno.Batch
	for i, w := range b.writes {
		texts[i] = w.text
	}
	if len(texts) == 1 {
		mode = juno.Single
	}
	// The signer reports the request numbers before it sends the commands. A write whose caller
	// has left without a number was reported as not sent, so it must not be sent now.
	ctx = submit.WithNumbered(ctx, func(at int, first juno.RequestID, n int) error {
		c.mu.Lock()
		defer c.mu.Unlock()
		if slices.ContainsFunc(b.writes[at:at+n], hasLeft) {
			return errCallerLeft
		}
		for i, w := range b.writes[at : at+n] {
			w.request = first + juno.RequestID(i)
		}
		return nil
	})
	outcomes, err := c.Signer.SubmitEach(ctx, texts, mode, nil)
	c.mu.Lock()
	for i, w := range b.writes {
		if w.err = err; err == nil {
			w.outcome = outcomes[i]
		}
	}
	c.mu.Unlock()
	c.landed(b)
	close(b.done)
}

// landed ends the flight of a batch, or of a lone command if b is nil. It sends the waiting
// batch if fewer than flightsMax flights remain.
func (c *coalescer) landed(b *batch) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.sent = slices.DeleteFunc(c.sent, func(x *batch) bool { return x == b })
	if c.flights--; c.next != nil && c.flights < flightsMax {
		c.launch()
	}
}

// SubmitEachAt implements Signer. The retry of a single command first waits for the batch that has
// its number. If the retry reached the log first, that batch never could, and the outcomes of
// its other callers would stay unknown.
func (c *coalescer) SubmitEachAt(
	ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode,
	progress juno.Progress,
) ([]juno.Outcome, error) {
	holds := func(w *write) bool { return w.request != 0 && w.request == first }
	var done chan struct{}
	c.mu.Lock()
	for _, b := range c.sent {
		if len(texts) == 1 && slices.ContainsFunc(b.writes, holds) {
			done = b.done
		}
	}
	c.mu.Unlock()
	if done != nil {
		select {
		case <-done:
		case <-ctx.Done():
			return []juno.Outcome{unknown(first, ctx.Err())}, nil
		}
	}
	return c.Signer.SubmitEachAt(ctx, first, texts, mode, progress)
}
