package node

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"

	"juno"
	"juno/client/api"
	"juno/cluster"
	"juno/datadir"
	"juno/internal/command/calltag"
	"juno/internal/command/replay"
	"juno/internal/keys/signing"
	"juno/internal/write/service"
	"juno/internal/write/submit"
	"juno/internal/write/typed"
)

// inFlightMax is the number of commands without an outcome at which one call waits before it
// submits more.
const inFlightMax = 8192

// Client signs, numbers and submits the commands of one client of the ledger. It is safe for
// concurrent use. The commands of concurrent calls are numbered in no particular order.
type Client struct {
	api.Methods

	ledger *Ledger
	name   string
	// reserved hands out request numbers that no other program on this directory gets.
	reserved *datadir.Reservations
	// rules remembers the ledger's rules version, which decides the commands that it understands.
	rules typed.Rules
	// turns orders the calls that take request numbers and send commands.
	turns submit.Turns
	// session is a random number that identifies this Client in the tags of its commands; see
	// package calltag.
	session uint64
	// elsewhere is the directory's node if that runs in another process, and otherwise nil.
	elsewhere submitter

	// mu guards the following fields.
	mu  sync.Mutex
	key juno.PrivateKey
	// ownKey is true if the application has supplied key. currentKey then never replaces it with a
	// key from the directory.
	ownKey bool
	// next is above every request number that this Client has used.
	next juno.RequestID
	// skipped is the value of next after the last collision with another program's numbers.
	skipped juno.RequestID
}

// Client returns the client with the given name. Its key must be in the directory, unless
// ClientWithKey has supplied one.
func (l *Ledger) Client(name string) (*Client, error) {
	if l.readOnly {
		return nil, l.notWritable()
	}
	l.mu.Lock()
	c := l.clients[name]
	l.mu.Unlock()
	if c != nil {
		return c, nil
	}
	// Reading the key may wait for a passphrase, so mu is not held.
	key, err := l.dir.ClientKey(name)
	if err != nil {
		return nil, err
	}
	if r, known := l.node.Key(key.Public().ID()); known {
		if err := datadir.CheckOwner(name, r.Subject); err != nil {
			return nil, err
		}
	}
	return l.clientOf(name, key), nil
}

// ClientWithKey returns the client for which key is registered, and makes that client sign with it.
// The key needs no file in the directory, and may be external; see [juno.NewSignerKey].
func (l *Ledger) ClientWithKey(key juno.PrivateKey) (*Client, error) {
	if l.readOnly {
		return nil, l.notWritable()
	}
	id := key.Public().ID()
	r, known := l.node.Key(id)
	clientRole := r.Role == juno.RoleClient || r.Role == juno.RoleOperator
	switch {
	case !known || r.Public != key.Public() || !clientRole:
		return nil, fmt.Errorf("client key %s: %w", id, juno.ErrUnknownKey)
	case r.Until != 0:
		return nil, fmt.Errorf("key %s of %s: %w", id, juno.Clean(r.Subject), juno.ErrKeyNotValid)
	}
	// The name becomes part of the name of the client's file of request numbers.
	if err := datadir.CheckClientName(r.Subject); err != nil {
		return nil, err
	}
	c := l.clientOf(r.Subject, key)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.key, c.ownKey = key, true
	return c, nil
}

// clientOf returns the ledger's only Client for a name. If there is none yet, it creates one that
// signs with key.
func (l *Ledger) clientOf(name string, key juno.PrivateKey) *Client {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.clients[name] == nil {
		l.clients[name] = l.newClient(name, key, nil)
	}
	return l.clients[name]
}

// newClient returns a Client that submits to the ledger's node, or to elsewhere if that is not nil.
func (l *Ledger) newClient(name string, key juno.PrivateKey, elsewhere submitter) *Client {
	c := &Client{
		ledger: l, name: name, key: key, reserved: l.dir.Reservations(name),
		session: rand.Uint64(), elsewhere: elsewhere,
	}
	c.Methods = &service.Methods{
		Sender: c, Query: l.Query, Rules: &c.rules, Cluster: l.cluster, Genesis: l.dir.Genesis,
		SubmitEachAt: c.SubmitEachAt, CurrentKey: c.storedKey,
		SkipNumber: func(_ context.Context, failed juno.RequestID) { c.skip(failed) },
	}
	return c
}

// Name returns the name of the client.
func (c *Client) Name() string { return c.name }

// KeyID returns the id of the key with which the client signs.
func (c *Client) KeyID() juno.KeyID { return c.storedKey().Public().ID() }

// storedKey returns the client's key. Unlike currentKey, it does not look for a newer one.
func (c *Client) storedKey() juno.PrivateKey {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.key
}

// numbers implements submit.Numbers. It returns the first of n request numbers, and the key to sign
// with. If first is not 0, the caller has chosen the numbers. Otherwise they are automatic: this
// Client picks them. far then asks for numbers well beyond the used ones; see submit.FarAhead.
func (c *Client) numbers(
	ctx context.Context, first juno.RequestID, n int, far bool,
) (juno.RequestID, juno.PrivateKey, error) {
	var err error
	switch {
	case first == 0 && far:
		first, err = c.Next(ctx)
		first = submit.FarAhead(first)
		c.used(first + juno.RequestID(n))
	case first == 0:
		first, err = c.take(ctx, n, c.reserved.Take)
	default:
		err = c.pass(ctx, first+juno.RequestID(n))
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return first, c.key, err
}

// take returns the first of n unused request numbers. Its parameter take is the method Take or
// Reserve of c.reserved.
func (c *Client) take(
	ctx context.Context, n int,
	take func(context.Context, juno.RequestID, int) (juno.RequestID, error),
) (juno.RequestID, error) {
	highest, err := c.node().Highest(c.name)
	if err == nil {
		err = c.reserved.SkipAfterTakeover(ctx, highest)
	}
	if err != nil {
		return 0, err
	}
	c.mu.Lock()
	from := c.beyond(highest)
	c.mu.Unlock()
	first, err := take(ctx, from, n)
	if err == nil {
		c.used(first + juno.RequestID(n))
	}
	return first, err
}

// beyond returns a request number above highest, the client's highest number in the log, and above
// all that this Client has used. The caller holds mu.
//
// In a cluster, programs with other directories may sign for the client as well. A random gap after
// their numbers makes it less likely that commands have to be renumbered.
func (c *Client) beyond(highest juno.RequestID) juno.RequestID {
	if highest >= c.next {
		if c.next = highest + 1; !c.ledger.alone() {
			c.next += rand.N(submit.NumbersSpread)
		}
	}
	return c.next
}

// skip moves the next request number forward by a random distance, after another program turned out
// to have used the number failed. Calls whose numbers were taken before the last skip do not skip
// again.
func (c *Client) skip(failed juno.RequestID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if failed >= c.skipped {
		c.next += rand.N(submit.RenumberSpread)
		c.skipped = c.next
	}
}

// tag returns the tag of a call's commands. The tag is signed into each command, and lets nodes
// tell a retry of this Client from another program's command with the same number and text (package
// calltag). first is the request number that the caller has chosen, or 0.
//
// A ledger without a network needs no tag, unless its node runs in another process. Every outcome
// comes from this node, which marks the replayed ones.
func (c *Client) tag(first juno.RequestID) juno.Index {
	switch {
	case !c.ledger.networked && c.elsewhere == nil:
		return 0
	case first != 0:
		return juno.Index(calltag.Chosen(c.session))
	}
	return juno.Index(calltag.Automatic(c.session))
}

// pass makes sure that no number before end is handed out automatically any more. It is called for
// numbers that the application has chosen.
func (c *Client) pass(ctx context.Context, end juno.RequestID) error {
	c.used(end)
	// Taking no numbers from end on only moves the directory's reservations up to end.
	_, err := c.reserved.Take(ctx, end, 0)
	return err
}

// used records that this Client has used the request numbers before end.
func (c *Client) used(end juno.RequestID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.next = max(c.next, end)
}

// SubmitEach is like Submit, but returns an error only if nothing was sent: check Err and Result of
// each outcome. It returns one outcome for each text, in the same order, even if ctx ends first.
func (c *Client) SubmitEach(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	return c.submit(ctx, 0, texts, mode, progress)
}

// SubmitEachAt is like SubmitEach, but uses request numbers that the caller chooses: first, which
// is at least 1, and the numbers after it.
//
// If a number was used before for the same command, alone or in a batch, nothing is executed, and
// the command gets its first outcome, marked Replayed. If it was used for another command, the
// outcome has juno.ErrReused. So a program that stores its numbers before it sends can repeat the
// call after a crash or after juno.ErrUnknown, without paying twice. If the log has only a part of
// a batch, repeating the batch gives juno.ErrUnknown again: repeat its commands one by one.
//
// The newest 4096 numbers of a client can be used in any order. An older number that was never used
// cannot be used any more.
func (c *Client) SubmitEachAt(
	ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode,
	progress juno.Progress,
) ([]juno.Outcome, error) {
	if err := submit.CheckNumber(first); err != nil {
		return nil, err
	}
	return c.submit(ctx, first, texts, mode, progress)
}

// Next returns the next request number that this client would use.
func (c *Client) Next(ctx context.Context) (juno.RequestID, error) {
	return c.take(ctx, 0, c.reserved.Take)
}

// Reserve takes count consecutive request numbers for SubmitAt, and returns the first. No other
// call on this directory gets them, even after a restart. They may stay unused.
func (c *Client) Reserve(ctx context.Context, count int) (juno.RequestID, error) {
	return c.take(ctx, count, c.reserved.Reserve)
}

// SubmitSigned submits a payload that the caller has signed with this client's key, under one of
// this client's request numbers. The payload is a command (juno.Command), which may have cosigners,
// or a key change (juno.KeyOp).
func (c *Client) SubmitSigned(
	ctx context.Context, kind juno.EntryType, payload []byte,
) (juno.Outcome, error) {
	ask, ok := juno.AskOf(&juno.Entry{Type: kind, Payload: payload})
	if !ok {
		return juno.Outcome{}, fmt.Errorf("submit: the payload is no %s", kind)
	}
	if id := c.KeyID(); ask.Key != id {
		return juno.Outcome{}, fmt.Errorf("submit: signed by key %s, want %s of %s", ask.Key, id,
			c.name)
	}
	if err := signing.CheckPayload(payload); err != nil {
		return juno.Outcome{}, fmt.Errorf("not sent: %w", err)
	}
	if err := c.pass(ctx, ask.Request+1); err != nil {
		return juno.Outcome{}, fmt.Errorf("not sent: %w", err)
	}
	o, err := submitSigned(ctx, c.node().Submit, kind, payload)
	o.Request = ask.Request
	return o, err
}

// submit implements SubmitEach and SubmitEachAt. first is 0 for automatic request numbers.
func (c *Client) submit(
	ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode,
	progress juno.Progress,
) ([]juno.Outcome, error) {
	if err := submit.CheckMode(texts, mode); err != nil {
		return nil, err
	}
	commands, err := submit.Commands(texts)
	if err != nil {
		return nil, err
	}
	if err := c.rules.RequireFor(ctx, c.ledger.Query, texts...); err != nil {
		return nil, err
	}
	if progress == nil {
		progress = func(int, int) {}
	}
	run := func(all *submit.Submission, progress juno.Progress) []juno.Outcome {
		return c.submitAll(ctx, all, progress)
	}
	// Three wrappers may send a command more than once: Rekeying after a change of the key,
	// Renumbering after a collision with another program's numbers, and Paced if the ledger refuses
	// the end of a costly batch.
	return submit.Paced(ctx, &submit.Submission{
		Cluster: c.ledger.cluster, Commands: commands, Mode: mode, First: first,
		BatchMax: juno.BatchCommandsMax, Tag: c.tag(first), Turns: &c.turns,
	}, progress, submit.Renumbering(ctx, submit.Rekeying(run, c.currentPublic), c.skip)), nil
}

// submitAll sends all commands of a submission, and waits for their outcomes.
func (c *Client) submitAll(
	ctx context.Context, all *submit.Submission, progress juno.Progress,
) []juno.Outcome {
	s := &submission{
		client: c, outcomes: make([]juno.Outcome, len(all.Commands)), progress: progress,
		untagged: all.First == 0 && all.Tag == 0,
	}
	numbers := func(first juno.RequestID, n int) (juno.RequestID, juno.PrivateKey, error) {
		// While a long atomic batch is being sent to a cluster, other programs may use this
		// client's next numbers. So the batch takes numbers far ahead.
		return c.numbers(ctx, first, n, all.Long() && !c.ledger.alone())
	}
	at, err := submit.Each(ctx, all, numbers, newSigned, func(at int, units []signed) {
		for i := range units {
			s.send(ctx, &units[i], at)
			at += units[i].count
		}
	})
	if err != nil {
		s.fail(at, len(s.outcomes)-at, fmt.Errorf("not sent: %w", err))
	}
	s.wait(ctx, 0)
	return s.outcomes
}

// signed is a command or a batch under one signature, ready to be submitted. It has count commands,
// numbered from first on. If err is not nil, no proposal could be made of it.
type signed struct {
	first    juno.RequestID
	count    int
	proposal *cluster.Proposal
	err      error
}

// newSigned makes the proposal for a signed unit. A batch that was just signed here skips the
// checks of cluster.NewBatchProposal, because the validator checks every batch anyway.
func newSigned(u submit.Unit) signed {
	s := signed{first: u.First, count: u.Count}
	if u.Type == juno.EntryBatchHead {
		s.proposal = cluster.OwnBatchProposal(u.Head, u.Signed, u.Commands)
	} else {
		s.proposal, s.err = cluster.NewProposal(u.Type, u.Payload)
	}
	return s
}

// submission is the state of one call of submitAll.
type submission struct {
	client   *Client
	outcomes []juno.Outcome
	progress juno.Progress
	// waiting has the proposals whose outcomes have not been collected, oldest first, and inFlight
	// is the number of their commands.
	waiting  []sent
	inFlight int
	// done is the number of commands that have an outcome.
	done int
	// untagged is true if the numbers are automatic and the commands have no tag. Each such command
	// is sent once, so a replayed outcome under its number belongs to another call.
	untagged bool
}

// sent is a proposal in flight. Its outcomes go to submission.outcomes[from:from+count].
type sent struct {
	ticket      *cluster.Ticket
	from, count int
}

// send submits a proposal, whose outcomes begin at s.outcomes[from]. If too many commands are in
// flight, it first waits for the older ones.
func (s *submission) send(ctx context.Context, u *signed, from int) {
	for i := range u.count {
		s.outcomes[from+i].Request = u.first + juno.RequestID(i)
	}
	var ticket *cluster.Ticket
	s.wait(ctx, max(0, inFlightMax-u.count))
	err := u.err
	for err == nil {
		if err = ctx.Err(); err != nil {
			err = fmt.Errorf("not sent: %w", err)
			break
		}
		ticket, err = s.client.node().Submit(u.proposal)
		if !errors.Is(err, juno.ErrBusy) || len(s.waiting) == 0 {
			break
		}
		// The node is busy. Wait for half of this call's commands, which frees capacity, and try
		// again.
		s.wait(ctx, s.inFlight/2)
		err = nil
	}
	if err != nil {
		s.fail(from, u.count, err)
		return
	}
	s.waiting = append(s.waiting, sent{ticket, from, u.count})
	s.inFlight += u.count
}

// fail gives count commands, from s.outcomes[from] on, the error err as their outcome.
func (s *submission) fail(from, count int, err error) {
	for i := range count {
		o := &s.outcomes[from+i]
		if o.Err = err; errors.Is(err, juno.ErrUnknown) {
			o.Err = fmt.Errorf("request %d of %s: %w", o.Request, s.client.name, err)
		}
	}
	s.done += count
	s.progress(s.done, len(s.outcomes))
}

// wait collects outcomes, oldest first, until at most limit commands are in flight.
func (s *submission) wait(ctx context.Context, limit int) {
	for s.inFlight > limit {
		w := s.waiting[0]
		s.waiting = s.waiting[1:]
		s.inFlight -= w.count
		outcomes, err := w.ticket.Wait(ctx)
		if err == nil && s.untagged && outcomes[0].Replayed {
			err = juno.ErrReused
		}
		if err != nil {
			s.fail(w.from, w.count, err)
			continue
		}
		for i, o := range outcomes {
			// The node's outcome replaces ours, which has only the request number. A command that
			// repeated a reference gets the outcome of the first command with that reference.
			o.Request = s.outcomes[w.from+i].Request
			replay.Resolve(&o)
			s.outcomes[w.from+i] = o
		}
		s.done += w.count
		s.progress(s.done, len(s.outcomes))
	}
}
