package client

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"time"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/command/replay"
	"juno/internal/write/submit"
)

// Carry relays a command that any client of the ledger has signed, and waits until f+1 voters have
// signed the same result. It can be called again with the same payload, because a command is
// executed only once. If the outcome is not known when ctx ends, the error is juno.ErrUnknown.
//
// The payload may also be a signed batch (docs/internals/FORMATS.md). Carry then returns the
// outcome of the batch's first command.
func (c *Client) Carry(ctx context.Context, payload []byte) (juno.Outcome, error) {
	if err := c.keyProblem(); err != nil {
		return juno.Outcome{}, err
	}
	if submit.IsSignedBatch(payload) {
		return c.carryBatch(ctx, payload)
	}
	ask, ok := juno.AskOf(&juno.Entry{Type: juno.EntryCommand, Payload: payload})
	if !ok {
		return juno.Outcome{}, fmt.Errorf("%w: the payload is no command", juno.ErrMalformed)
	}
	ctx, cancel := c.limit(ctx)
	defer cancel()
	// A node sends a result only to the sessions of the command's signer, and to a session that
	// submits a command which the node already has. This client may not be the signer, so it
	// submits the command twice in one request: when the node comes to the second copy, it has the
	// first.
	item := rpc.Submission{Type: juno.EntryCommand, Payload: payload}
	k := &carried{
		client: c, ask: ask, request: &rpc.Submit{Items: []rpc.Submission{item, item}},
		timeout: hedgeMax,
	}
	return k.await(ctx)
}

// await repeats round until the command has an outcome or is refused, or ctx or the client ends.
func (k *carried) await(ctx context.Context) (juno.Outcome, error) {
	c, ask := k.client, k.ask
	for {
		if done, err := k.round(ctx); done {
			return k.outcome, err
		}
		if ctx.Err() != nil || c.stop.Err() != nil {
			return juno.Outcome{}, fmt.Errorf("request %d: %w (%w)", ask.Request, juno.ErrUnknown,
				errors.Join(ctx.Err(), c.stop.Err()))
		}
	}
}

// carried is the state of one call of Carry, which relays a command that another client may have
// signed.
type carried struct {
	client *Client
	// ask identifies the command, or the first command of the batch.
	ask     juno.Ask
	request *rpc.Submit
	inParts bool          // the request is a batch, which sendParts transfers
	timeout time.Duration // how long a node may take to answer once it has the request
	// copies tracks the copies that were sent, and the voters' verdicts on them.
	copies  copies
	outcome juno.Outcome // valid once round has succeeded
}

// round sends the command to all reachable voters once, and collects their responses. done is true
// if f+1 voters have signed the same result, which is then in k.outcome, or if the command has
// failed with err.
func (k *carried) round(ctx context.Context) (done bool, err error) {
	c := k.client
	c.mu.Lock()
	m, to := c.members, reachable(time.Now(), c.voters()...)
	c.mu.Unlock()
	var said []juno.AnswerItem
	k.copies.refusals, k.copies.refusal = nil, nil // the voters may have changed
	for l, r := range k.fan(ctx, to) {
		if a, ok := r.(*rpc.Answers); ok {
			item, ok := k.open(l, m, a.Sheet)
			if !ok {
				continue
			}
			said = append(said, item)
			if m.Correct(agreeing(said, &item)) {
				k.outcome = juno.Outcome{
					Request: item.Request, Index: item.Index, Time: item.Time, Result: item.Result,
				}
				replay.Resolve(&k.outcome)
				return true, nil
			}
		}
		k.hear(m, l, r)
		if err := k.copies.failure(k.timeout); err != nil {
			return true, err
		}
	}
	// The round is over, so do not wait any longer for the copies that have no verdict.
	if err := k.copies.failure(0); err != nil {
		return true, err
	}
	// Pause before the next round. The voters may have responded at once, because they are busy or
	// in an election.
	select {
	case <-time.After(noLeaderPause):
	case <-ctx.Done():
	}
	return false, nil
}

// hear records the verdicts in a voter's response, if it has any.
func (k *carried) hear(m *members, l *link, r rpc.Response) {
	if v, ok := r.(*rpc.Verdicts); ok {
		for i := range v.Items {
			k.copies.hear(m, l, &v.Items[i])
		}
	}
}

// fan sends the request to voters, and yields the response of each that answers in time.
func (k *carried) fan(ctx context.Context, to []*link) iter.Seq2[*link, rpc.Response] {
	type answer struct {
		l *link
		r rpc.Response
	}
	return func(yield func(*link, rpc.Response) bool) {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		// Each item of the request is a copy that a node will give a verdict on.
		for range k.request.Items {
			k.copies.sentTo(to...)
		}
		answers := make(chan answer, len(to))
		for _, l := range to {
			k.client.spawn(func() { answers <- answer{l, k.send(ctx, l, 0)} })
		}
		var late <-chan time.Time // a faulty minority must not hold up the next round
		for heard := range to {
			// More than two thirds have answered, so the others get only a limited time.
			if late == nil && 3*heard > 2*len(to) {
				late = time.After(k.timeout)
			}
			select {
			case a := <-answers:
				if !yield(a.l, a.r) {
					return
				}
			case <-late:
				return
			case <-ctx.Done():
				return
			case <-k.client.stop.Done():
				return
			}
		}
	}
}

// send submits the request to one node. It returns the node's first response other than verdicts,
// or else the verdicts that have arrived when it stops waiting. It returns nil if the request could
// not be sent.
//
// send stops waiting once every item has a verdict, or hedgeMin after verdicts on only some. Before
// any verdict, it waits at most for k.timeout if enough is 0. Otherwise it waits until the node has
// executed an entry after index enough, or is not the leader; carryBatch uses that to wait for a
// batch.
func (k *carried) send(ctx context.Context, l *link, enough juno.Index) rpc.Response {
	c := k.client
	call, h := c.newCall(l, 0)
	defer c.end(h.Number)
	frame := rpc.AppendRequest(nil, h, k.request)
	wanted := func(int) bool { return ctx.Err() == nil }
	if k.inParts && c.sendParts(l, frame, wanted) != nil || !k.inParts && !l.conn.Send(frame) {
		return nil
	}
	var poll, late <-chan time.Time
	if enough != 0 {
		poll = time.Tick(executedPoll)
	} else {
		late = time.After(k.timeout)
	}
	for all := new(rpc.Verdicts); ; {
		select {
		case r := <-call.in:
			v, ok := r.(*rpc.Verdicts)
			if !ok || len(v.Items) == 0 {
				return r
			}
			all.Items = append(all.Items, v.Items...)
			if len(all.Items) < len(k.request.Items) { // each may come in a frame of its own
				late = time.After(hedgeMin)
				continue
			}
		case <-poll:
			if c.headOf(l) <= enough && c.leads(l) {
				c.hello(l)
				continue
			}
		case <-late:
		case <-call.lost:
		case <-ctx.Done():
		case <-c.stop.Done():
		}
		return all
	}
}

// agreeing counts the answers in said that agree with item.
func agreeing(said []juno.AnswerItem, item *juno.AnswerItem) (n int) {
	for i := range said {
		if said[i].Agrees(item) {
			n++
		}
	}
	return n
}

// open returns the answer for the command from a voter's sheet. It reports false unless the sheet
// has that answer, is of the epoch of m, and is validly signed by the voter.
func (k *carried) open(l *link, m *members, s *juno.AnswerSheet) (juno.AnswerItem, bool) {
	k.client.askProof(l, s.Term.Epoch())
	if s.Node != l.node.ID || s.Client != k.ask.Key || s.Term.Epoch() != m.config.Epoch {
		return juno.AnswerItem{}, false
	}
	if m.Opens(juno.NewBatchVerifier(1), s.Node, s.Envelope()) != nil {
		return juno.AnswerItem{}, false
	}
	for i := range s.Items {
		if s.Items[i].Request == k.ask.Request && s.Items[i].Asked == k.ask.Hash {
			return s.Items[i], true
		}
	}
	return juno.AnswerItem{}, false
}
