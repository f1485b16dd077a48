package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/access/scope"
	"juno/internal/command/calltag"
	"juno/internal/command/cost"
	"juno/internal/keys/signing"
	"juno/internal/write/submit"
)

const (
	// windowRequests is how far apart the numbers of commands in flight may be. A node refuses a
	// number that is that far below the highest one.
	windowRequests = cost.WindowRequests
	// batchCommands is how many commands are signed together: a quarter of the window, so that
	// batches follow each other without a pause.
	batchCommands = windowRequests / 4
	// bytesUnderWayMax bounds the bytes of commands under way.
	bytesUnderWayMax = 8 << 20
	// requestsAhead bounds how far a single voter can move the first number of a client: correct
	// voters are not that far apart, unless a caller has chosen a number that far ahead.
	requestsAhead = 1 << 32
)

// SubmitEach is like Submit, but returns an error only if nothing was sent: check Err and Result of
// each outcome. It returns one outcome for each text, in the same order, even if ctx ends first.
// The commands enter the log in that order, unless some have to be sent twice.
func (c *Client) SubmitEach(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	return c.submit(ctx, 0, texts, mode, progress)
}

// SubmitEachAt is like SubmitEach, but uses consecutive request numbers that begin with first,
// which is at least 1. If a number was used before for the same command, that command's first
// outcome is returned and nothing is executed. If it was used for another command, the outcome has
// juno.ErrReused. If another call of this client is sending other commands under some of the
// numbers, SubmitEachAt waits for their outcomes first.
func (c *Client) SubmitEachAt(
	ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode,
	progress juno.Progress,
) ([]juno.Outcome, error) {
	if err := submit.CheckNumber(first); err != nil {
		return nil, err
	}
	return c.submit(ctx, first, texts, mode, progress)
}

// submit implements SubmitEach and SubmitEachAt. A first of 0 lets the client choose the numbers.
func (c *Client) submit(
	ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode,
	progress juno.Progress,
) ([]juno.Outcome, error) {
	if err := c.keyProblem(); err != nil {
		return nil, err
	}
	if err := submit.CheckMode(texts, mode); err != nil {
		return nil, err
	}
	commands, err := submit.Commands(texts)
	if err != nil {
		return nil, err
	}
	if err := c.rules.RequireFor(ctx, c.queryTyped, texts...); err != nil {
		return nil, err
	}
	// Find out which request numbers are used, unless that is known well enough.
	switch {
	case len(texts) == 0:
	case first != 0:
		beginning, begun := c.limit(ctx)
		defer begun()
		c.askNumbers(beginning) // learn the head, so that earlier outcomes count as Replayed
	// The numbers from the last hellos suffice: after a collision, the whole submission is
	// renumbered.
	case (len(texts) == 1 || mode == juno.Atomic) && c.numbersFromHellos():
	case !c.hasFreshNumbers():
		beginning, begun := c.limit(ctx)
		defer begun()
		if err := c.freshNumbers(beginning); err != nil {
			return nil, err
		}
	}
	ctx, progress, cancel := c.withIdleTimeout(ctx, progress)
	defer cancel()
	// The layers around submitAll are, from the inside out: Rekeying, which signs again after a key
	// rotation; Renumbering, which takes new numbers after a collision; and Paced, which sizes the
	// batches by their cost.
	run := func(s *submit.Submission, progress juno.Progress) []juno.Outcome {
		return c.submitAll(ctx, s, progress)
	}
	run = submit.Rekeying(run, func(refused bool) juno.PublicKey {
		return c.keyAfter(ctx, refused)
	})
	// The tag tells the ledger whether a command of another session with the same number and text
	// is a retry (chosen numbers) or a different command (automatic ones). See package calltag.
	tag := calltag.Chosen(c.session)
	if first == 0 {
		tag = calltag.Automatic(c.session)
		run = submit.Renumbering(ctx, run, func(failed juno.RequestID) { c.skip(ctx, failed) })
	}
	return submit.Paced(ctx, &submit.Submission{
		Cluster: c.cfg.Cluster, Commands: commands, Mode: mode, First: first,
		BatchMax: batchCommands, Tag: juno.Index(tag), Turns: &c.turns,
	}, progress, run), nil
}

// submitAll sends all commands of a submission, and waits for their outcomes.
func (c *Client) submitAll(
	ctx context.Context, s *submit.Submission, progress juno.Progress,
) []juno.Outcome {
	w := newWaiting(len(s.Commands), progress)
	w.atomic = s.Mode == juno.Atomic
	// Each cuts the commands into units and signs them. Its three callbacks allocate the request
	// numbers and supply the key, prepare a signed unit, and send the prepared ones.
	at, err := submit.Each(ctx, s,
		func(first juno.RequestID, n int) (juno.RequestID, juno.PrivateKey, error) {
			first, err := c.allocateNumbers(ctx, first, n, s.Long())
			return first, c.credential.Load().key, err
		},
		func(signed submit.Unit) *unit {
			u := newUnit(signed)
			u.atomic = s.Mode == juno.Atomic
			c.prepareLarge(u)
			return u
		},
		func(at int, units []*unit) { c.launch(ctx, w, at, units) },
	)
	if err != nil {
		c.notSent(w, at, err)
	}
	c.finish(ctx, w)
	if w.atomic {
		unify(w.outcomes)
	}
	return w.outcomes
}

// submitSigned submits a payload that the caller has signed: a command (juno.Command), possibly
// with cosignatures, or a key change (juno.KeyOp). The payload must be signed with this client's
// key, because the nodes send the answer to that key's owner.
func (c *Client) submitSigned(
	ctx context.Context, kind juno.EntryType, payload []byte,
) (juno.Outcome, error) {
	ctx, cancel := c.limit(ctx)
	defer cancel()
	ask, ok := juno.AskOf(&juno.Entry{Type: kind, Payload: payload})
	if !ok {
		return juno.Outcome{}, fmt.Errorf("submit: the payload is no %s", kind)
	}
	if ask.Key != c.KeyID() {
		return juno.Outcome{}, fmt.Errorf("submit: signed by key %s, and key %s would wait for "+
			"the answer", ask.Key, c.KeyID())
	}
	if err := cmp.Or(signing.CheckPayload(payload), ctx.Err()); err != nil {
		return juno.Outcome{}, fmt.Errorf("not sent: %w", err)
	}
	if err := c.pass(ctx, ask.Request+1); err != nil {
		return juno.Outcome{}, fmt.Errorf("not sent: %w", err)
	}
	w := newWaiting(1, nil)
	c.launch(ctx, w, 0, []*unit{{
		item:  rpc.Submission{Type: kind, Payload: payload},
		first: ask.Request, count: 1, hashes: []juno.Hash{ask.Hash}, key: ask.Key,
	}})
	c.finish(ctx, w)
	return w.outcomes[0], nil
}

// limit adds the configured timeout to a context that has no deadline.
func (c *Client) limit(ctx context.Context) (context.Context, context.CancelFunc) {
	if _, ok := ctx.Deadline(); ok {
		return ctx, func() {}
	}
	return context.WithTimeout(ctx, c.cfg.Timeout)
}

// idleContext is a context that is canceled by a timer which each outcome restarts. Its Err reports
// that as context.DeadlineExceeded.
type idleContext struct{ context.Context }

// Err implements context.Context.
func (p idleContext) Err() error {
	if cause := context.Cause(p.Context); errors.Is(cause, context.DeadlineExceeded) {
		return cause
	}
	return p.Context.Err()
}

// withIdleTimeout adds the configured timeout to a context that has no deadline. The returned
// progress function restarts the timeout with every outcome, because many commands may take a busy
// cluster minutes.
func (c *Client) withIdleTimeout(ctx context.Context, progress juno.Progress) (
	context.Context, juno.Progress, context.CancelFunc,
) {
	if _, ok := ctx.Deadline(); ok {
		return ctx, progress, func() {}
	}
	ctx, cancel := context.WithCancelCause(ctx)
	var timer *time.Timer
	c.mu.Lock()
	timer = time.AfterFunc(c.cfg.Timeout, func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		// A large batch may be delaying all outcomes; see expect.
		if left := time.Until(c.expected.Add(c.cfg.Timeout)); left > 0 && ctx.Err() == nil {
			timer.Reset(left)
			return
		}
		cancel(context.DeadlineExceeded)
	})
	c.mu.Unlock()
	heard := func(done, all int) {
		timer.Reset(c.cfg.Timeout)
		if progress != nil {
			progress(done, all)
		}
	}
	return idleContext{ctx}, heard, func() {
		timer.Stop()
		cancel(nil)
	}
}

func newWaiting(n int, progress juno.Progress) *waiting {
	w := &waiting{
		outcomes: make([]juno.Outcome, n), left: n, done: make(chan struct{}),
		progress: progress,
	}
	if n == 0 {
		close(w.done)
	}
	return w
}

// finish waits until w has all outcomes, or ctx ends. In the latter case the missing outcomes
// become juno.ErrUnknown.
func (c *Client) finish(ctx context.Context, w *waiting) {
	select {
	case <-w.done:
		return
	case <-ctx.Done():
	}
	if w.atomic {
		c.awaitRest(w)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, k := range c.commands {
		i := slices.IndexFunc(k.wanted, func(t target) bool { return t.of == w })
		if i < 0 || k.settled {
			continue
		}
		w.outcomes[k.wanted[i].at] = juno.Outcome{
			Request: k.request,
			Err:     fmt.Errorf("request %d: %w (%w)", k.request, juno.ErrUnknown, ctx.Err()),
		}
		k.wanted = slices.Delete(k.wanted, i, i+1)
		if len(k.wanted) == 0 { // nobody waits any more
			if k.unit != nil {
				k.unit.left--
			}
			delete(c.commands, k.request)
		}
	}
	c.trim()
	c.announce()
}

// Next returns the next request number that this client would use. The first time it asks a quorum
// of voters for the highest one in their logs.
func (c *Client) Next(ctx context.Context) (juno.RequestID, error) {
	ctx, cancel := c.withQuorumWait(ctx)
	defer cancel()
	err := c.await(ctx, func() bool { return c.next != 0 || c.findNext(time.Time{}) })
	c.mu.Lock()
	defer c.mu.Unlock()
	if err != nil && !errors.Is(err, errClosed) && !errors.Is(err, juno.ErrSigner) {
		heard := 0
		for _, l := range c.voters() {
			if l.info != nil {
				heard++
			}
		}
		want := 0
		if c.members != nil {
			want = c.members.QuorumMin()
		}
		return 0, fmt.Errorf("%w: %d voters tell which request numbers are used, want %d (%w)",
			ErrNoQuorum, heard, want, err)
	}
	return c.next, err
}

// Reserve takes request numbers for SubmitAt, and returns the first. No other call gets them, nor
// does another program of the same directory, now or later. They may stay unused.
func (c *Client) Reserve(ctx context.Context, count int) (juno.RequestID, error) {
	if err := c.freshNumbers(ctx); err != nil {
		return 0, err
	}
	return c.takeBy(ctx, count, c.numbers.Reserve)
}

// notSent gives err to the outcomes from position from on, whose commands were never sent.
func (c *Client) notSent(w *waiting, from int, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for i := from; i < len(w.outcomes); i++ {
		w.outcomes[i] = juno.Outcome{Err: fmt.Errorf("not sent: %w", err)}
		if w.left--; w.left == 0 {
			close(w.done)
		}
	}
}

// allocateNumbers allocates n request numbers, and waits until they fit into the window together
// with the commands in flight. The numbers begin at first, or at the next free number if first is
// 0. long says that they are for a long atomic batch; see takeFar.
func (c *Client) allocateNumbers(
	ctx context.Context, first juno.RequestID, n int, long bool,
) (juno.RequestID, error) {
	var err error
	take := c.take
	if long {
		take = c.takeFar
	}
	if first != 0 {
		err = c.pass(ctx, first+juno.RequestID(n))
	} else if err = c.await(ctx, func() bool { return c.fits(c.next, n) }); err == nil {
		first, err = take(ctx, n)
	}
	if err != nil {
		return 0, err
	}
	return first, c.await(ctx, func() bool { return c.fits(first, n) })
}

// fits reports whether n commands, numbered from the request number from on, can be under way
// besides those that are. The caller holds mu.
func (c *Client) fits(from juno.RequestID, n int) bool {
	if c.underWay.allows(from, n) {
		return true
	}
	c.underWay = extent{}
	for _, u := range c.units {
		if u.left > 0 {
			c.underWay.add(u)
		}
	}
	return c.underWay.allows(from, n)
}

// extent is the lowest request number and the total bytes of some units. Client.underWay also
// includes finished units, and fits recomputes it only when it would otherwise refuse. So fits
// seldom has to scan all units.
type extent struct {
	lowest juno.RequestID // 0 for no unit
	bytes  int
}

func (e *extent) add(u *unit) {
	if e.lowest == 0 || u.first < e.lowest {
		e.lowest = u.first
	}
	e.bytes += len(u.item.Payload)
	if u.large != nil {
		e.bytes += len(u.large.request)
	}
	for _, p := range u.item.Commands {
		e.bytes += len(p)
	}
}

// allows reports whether n commands, numbered from the request number from on, can be under way
// besides the units. If there are units, the new numbers must fit the window that begins at the
// lowest of all numbers, and the units must not exceed bytesUnderWayMax.
func (e *extent) allows(from juno.RequestID, n int) bool {
	if e.lowest == 0 {
		return true // an atomic batch may be longer than the window
	}
	lowest := min(from, e.lowest)
	return from+juno.RequestID(n)-lowest <= windowRequests && e.bytes <= bytesUnderWayMax
}

// newUnit prepares a signed submission for sending.
func newUnit(u submit.Unit) *unit {
	made := &unit{
		item:  rpc.Submission{Type: u.Type, Payload: u.Payload, Commands: u.Commands},
		first: u.First, count: u.Count, hashes: make([]juno.Hash, u.Count),
	}
	made.bytes = rpc.SubmissionBytes(&made.item)
	for i := range made.hashes {
		payload := u.Payload
		if u.Type == juno.EntryBatchHead {
			payload = u.Commands[i]
		}
		ask, ok := juno.AskOf(&juno.Entry{Type: juno.EntryCommand, Payload: payload})
		if !ok {
			panic(fmt.Sprintf("our own command %d cannot be read", u.First+juno.RequestID(i)))
		}
		made.hashes[i], made.key = ask.Hash, ask.Key
	}
	return made
}

// Ask finds out what became of requests whose outcome was unknown. It executes nothing. An outcome
// with juno.ErrMissing means that a quorum does not have the request. The request may still be on
// its way, unless its number has left the window meanwhile.
func (c *Client) Ask(ctx context.Context, requests ...juno.RequestID) ([]juno.Outcome, error) {
	if s := scope.From(ctx); s.Limited() && !s.Owns(c.Name()) {
		return nil, scope.Forbid("the requests of this client")
	}
	if len(requests) > rpc.AskRequestsMax {
		return nil, fmt.Errorf("ask about %d requests, at most %d", len(requests),
			rpc.AskRequestsMax)
	}
	if slices.Contains(requests, 0) {
		return nil, errors.New("ask about request number 0: they begin at 1")
	}
	ctx, cancel := c.limit(ctx)
	defer cancel()
	w := newWaiting(len(requests), nil)
	c.mu.Lock()
	for i, r := range requests {
		if k := c.commands[r]; k != nil && !k.settled {
			k.wanted = append(k.wanted, target{w, i})
			continue
		}
		c.commands[r] = &command{request: r, wanted: []target{{w, i}}, floor: c.head.Index}
	}
	c.mu.Unlock()
	c.askVoters(ctx, w, requests)
	c.finish(ctx, w)
	return w.outcomes, nil
}

// askVoters asks all voters until there is an outcome for every request, or ctx or the client ends.
// It repeats the request only after a pause in which no new answer has arrived, because a node that
// has not finished would have to begin anew.
func (c *Client) askVoters(ctx context.Context, w *waiting, requests []juno.RequestID) {
	var voters []*link
	// number is the frame number of the request that the voters are working on. before is the
	// progress at the previous check; see unanswered.
	number, before := uint64(0), -1
	cancel := func() {
		for _, l := range voters {
			c.cancel(l, number)
		}
	}
	defer func() { cancel() }()
	for pause := c.pause(); ; pause *= 2 {
		c.mu.Lock()
		open, said := c.unanswered(w, requests)
		now := c.voters()
		c.mu.Unlock()
		if said > before {
			before = said
		} else {
			cancel()
			voters = nil
		}
		if voters == nil {
			voters, number = now, c.frameNumber()
			h := rpc.Header{Session: c.session, Number: number}
			frame := rpc.AppendRequest(nil, h, &rpc.Ask{Requests: open})
			for _, l := range voters {
				l.conn.Send(frame)
			}
		}
		again := time.NewTimer(pause)
		select {
		case <-again.C:
			continue
		case <-w.done:
		case <-ctx.Done():
		case <-c.stop.Done():
		}
		again.Stop()
		return
	}
}

// unanswered returns the requests that have no outcome yet. said measures progress: it grows with
// every new answer of a voter, and every new verdict that a request is missing. The caller holds
// mu.
func (c *Client) unanswered(w *waiting, requests []juno.RequestID) (
	open []juno.RequestID, said int,
) {
	for i, r := range requests {
		k := c.commands[r]
		if w.outcomes[i].Request != 0 || k == nil {
			said += juno.VotersMax
			continue
		}
		open = append(open, r)
		said += k.missing.count()
		for j := range k.groups {
			said += k.groups[j].nodes.count()
		}
	}
	return open, said
}

// pause returns the result of hedge, for a caller that does not hold mu.
func (c *Client) pause() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.hedge()
}
