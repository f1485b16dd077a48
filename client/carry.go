package client

import (
	"context"
	"errors"
	"fmt"
	"time"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/command/replay"
	"juno/internal/command/submit"
)

// Carry hands on a command that some client of the ledger has signed, whoever that is, and waits
// until f+1 voters have signed in equal words what became of it. It can be called again with the
// same payload: a command is executed once. Where nothing is known when ctx ends, the error is
// juno.ErrUnknown.
//
// The payload may also be a signed batch (docs/FORMATS.md). The outcome is then that of its
// first command.
func (c *Client) Carry(ctx context.Context, payload []byte) (juno.Outcome, error) {
	if submit.IsSignedBatch(payload) {
		return c.carryBatch(ctx, payload)
	}
	ask, ok := juno.AskOf(&juno.Entry{Type: juno.EntryCommand, Payload: payload})
	if !ok {
		return juno.Outcome{}, fmt.Errorf("%w: the payload is no command", juno.ErrMalformed)
	}
	ctx, cancel := c.limit(ctx)
	defer cancel()
	// A node answers the sessions of whoever signed a command, and those that hand it in again.
	// The second of these two comes again as soon as the first is there.
	item := rpc.Submission{Type: juno.EntryCommand, Payload: payload}
	request := &rpc.Submit{Items: []rpc.Submission{item, item}}
	fan := func(ctx context.Context, to []*link, take func(*link, rpc.Response) bool) {
		_ = c.fan(ctx, to, request, take) // it ends after hedgeMax, and another round follows
	}
	return (&carried{client: c, ask: ask, fan: fan}).await(ctx)
}

// await goes through rounds until it is clear what becomes of the command, or ctx ends.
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

// carried is the command of another client on its way.
type carried struct {
	client  *Client
	ask     juno.Ask
	outcome juno.Outcome
	// fan sends the command to voters, and gives their answers to take until that returns true.
	fan func(ctx context.Context, to []*link, take func(*link, rpc.Response) bool)
}

// round hands the command to all voters, so that the fastest f+1 decide, and reports whether it is
// clear what becomes of it.
func (k *carried) round(ctx context.Context) (done bool, err error) {
	c := k.client
	c.mu.Lock()
	m, to := c.members, c.voters()
	c.mu.Unlock()
	var said []juno.AnswerItem
	refusals := make(map[rpc.Code]int)
	k.fan(ctx, to, func(l *link, r rpc.Response) bool {
		switch r := r.(type) {
		case *rpc.Answers:
			item, ok := k.open(l, m, r.Sheet)
			if !ok {
				return false
			}
			said = append(said, item)
			if done = m.Correct(agreeing(said, &item)); done {
				k.outcome = juno.Outcome{
					Request: item.Request, Index: item.Index, Time: item.Time, Result: item.Result,
				}
				replay.Resolve(&k.outcome)
			}
		case *rpc.Verdicts:
			if len(r.Items) == 0 {
				return false
			}
			x := &r.Items[0]
			code := codeOf(x)
			refusals[code]++
			if done = m.final(code, refusals[code]); done {
				err = refusal(x)
			}
		}
		return done
	})
	if !done { // they may have answered at once: busy, or in an election
		select {
		case <-time.After(noLeaderPause):
		case <-ctx.Done():
		}
	}
	return done, err
}

func agreeing(said []juno.AnswerItem, item *juno.AnswerItem) (n int) {
	for i := range said {
		if said[i].Agrees(item) {
			n++
		}
	}
	return n
}

// open returns what a voter says of the command, if it has signed that.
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

// final reports whether so many voters that refuse a command with a code are enough to believe that
// it is not in the log, and will not be.
func (m *members) final(code rpc.Code, voters int) bool {
	switch code {
	case rpc.CodeReused, rpc.CodeTooOld:
		return m.Correct(voters)
	case rpc.CodeRefused, rpc.CodeHalted:
		// Some may not have heard yet of the halt, or of the entry that makes a key valid, and one
		// of them together with liars is no reason to believe. What a quorum neither has nor takes
		// is not final, and will not be while that lasts.
		return m.Quorum(voters)
	}
	return false
}
