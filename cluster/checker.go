package cluster

import (
	"errors"
	"runtime"
	"sync"

	"juno"
	"juno/cluster/consensus"
)

// incoming is what a checker passes to the loop for one frame: a verified message, or the reason
// why there is none.
type incoming struct {
	from    juno.NodeID
	message consensus.Checked
	// behind says that the message is of an epoch that this node does not know yet, so this node
	// may be behind the sender.
	behind bool
	// refused, if not nil, is the reason why the frame could not be decoded or verified.
	refused error
}

// checker decodes frames and verifies their signatures, outside the loop. Votes and evidence are
// checked on one goroutine, and entries and commands on another, so that a vote never waits for the
// verification of a large batch.
type checker struct {
	node *Node
	seen *seen
	out  chan incoming
	stop <-chan struct{}
}

// stepsAhead is how many verified messages can wait for the loop. If the queue is full the checker
// waits, and the inbox bounds the frames that arrive meanwhile.
const stepsAhead = 256

// pass hands the result for one frame to the loop. It blocks while the loop's queue is full.
func (c *checker) pass(in incoming) {
	select {
	case c.out <- in:
	case <-c.stop:
	}
}

// runUrgent checks votes and evidence until the node ends.
func (c *checker) runUrgent() {
	v := c.node.newVerifier()
	for {
		select {
		case <-c.node.inbox.urgent:
		case <-c.stop:
			return
		}
		c.checkAll(v, c.node.inbox.takeUrgent())
	}
}

// pendingCheck is a message whose signatures are being verified.
type pendingCheck struct {
	from    juno.NodeID
	message consensus.Checked
	refused error
}

// checkAll decodes several frames, verifies their signatures as one batch, and passes the messages
// to the loop in order. Decoding errors are passed first. It leaves out redundant votes; see
// Node.addsNothing.
func (c *checker) checkAll(v *verifier, all []arrival) {
	var pending []pendingCheck
	var checks []check
	// add appends a message to pending, and its signatures to checks. Each check records the
	// position of its message in pending, as check.statement.
	add := func(from juno.NodeID, m consensus.Message) {
		var g collector
		// g only collects the statements. v.run verifies them below, before the message is passed
		// on.
		checked, _ := consensus.Check(m, &g)
		var err error
		checks, err = v.prepare(checks, g.all, len(pending))
		pending = append(pending, pendingCheck{from, checked, err})
	}
	votes := &c.node.voteSampling
	for _, a := range all {
		m, err := consensus.Decode(a.frame[1:])
		if err != nil {
			c.pass(incoming{from: a.from, refused: err})
			continue
		}
		switch m := m.(type) {
		case *consensus.Vote:
			if c.node.addsNothing(a.from, m) {
				votes.skip(a.from, m)
				continue
			}
			// Only a vote of the sender itself replaces its skipped vote.
			if m.Node == a.from {
				votes.take(a.from) // discard the skipped vote, which is older than m
			}
		case *consensus.SyncRequest:
			// The peer may be asking for its own newest vote (H3). If that vote was skipped, the
			// core must see it before the request.
			if vote := votes.take(a.from); vote != nil {
				add(a.from, vote)
			}
		}
		add(a.from, m)
	}
	for i, ok := range v.run(checks) {
		if p := &pending[checks[i].statement]; !ok && p.refused == nil {
			p.refused = juno.ErrBadSignature
		}
	}
	for _, p := range pending {
		c.pass(incoming{
			from: p.from, message: p.message, refused: p.refused,
			behind: errors.Is(p.refused, consensus.ErrUnknownEpoch),
		})
	}
}

// runBulk checks entries and commands until the node ends.
func (c *checker) runBulk() {
	v := c.node.newVerifier()
	for {
		select {
		case <-c.node.inbox.bulk:
		case <-c.stop:
			return
		}
		for all := c.node.inbox.takeBulk(); len(all) > 0; all = c.node.inbox.takeBulk() {
			for _, a := range all {
				c.takeBulk(v, a)
			}
			select {
			case <-c.stop:
				return
			default:
			}
		}
	}
}

// takeBulk handles one frame from the lanes of entries and commands.
func (c *checker) takeBulk(v *verifier, a arrival) {
	switch frameKind(a.frame[0]) {
	case frameMessage:
		c.checkEntries(v, a)
	case frameProposals:
		all, err := parseProposals(a.frame)
		if err != nil {
			c.pass(incoming{from: a.from, refused: err})
			return
		}
		c.node.takeForwarded(a.from, all)
	case frameAsk:
		select {
		case c.node.stateServer.asks <- a:
		default: // the peer will ask again
		}
	case framePiece:
		c.node.takePiece(a)
	}
}

// checkEntries verifies a message with entries, and the signatures of the clients in them. A bad
// signature of a client does not stop the message: the core must see it, to accuse the leader that
// signed the entries.
func (c *checker) checkEntries(v *verifier, a arrival) {
	m, err := consensus.Decode(a.frame[1:])
	if err != nil {
		c.pass(incoming{from: a.from, refused: err})
		return
	}
	checked, err := consensus.Check(m, v)
	if err != nil {
		c.pass(incoming{
			from: a.from, refused: err, behind: errors.Is(err, consensus.ErrUnknownEpoch),
		})
		return
	}
	switch m := m.(type) {
	case *consensus.Append:
		c.verifyClients(m.Entries)
	case *consensus.SyncReply:
		c.verifyPart(c.clientChecks(m.Entries)) // this is not urgent, so one core is enough
	}
	c.pass(incoming{from: a.from, message: checked})
}

const (
	// clientChunkMin is how many signatures are worth a goroutine of their own.
	clientChunkMin = 256
	// clientChunkMax is how many signatures are verified in one batch, which takes a few
	// milliseconds. In a batch of 256, each signature costs a quarter more.
	clientChunkMax = 1024
)

// verifyClients verifies the client signatures of entries on all CPU cores, so that the validator
// later finds them in the cache seen.
func (c *checker) verifyClients(entries []juno.Entry) {
	checks := c.clientChecks(entries)
	chunk := max(clientChunkMin, (len(checks)+runtime.GOMAXPROCS(0)-1)/runtime.GOMAXPROCS(0))
	var wg sync.WaitGroup
	for len(checks) > chunk {
		part := checks[:chunk]
		wg.Go(func() { c.verifyPart(part) })
		checks = checks[chunk:]
	}
	c.verifyPart(checks)
	wg.Wait()
}

// verifyPart verifies signatures in chunks of equal size, and yields the CPU after each. On a node
// with one core or less, the loop could otherwise send no heartbeat or vote until a whole batch is
// verified.
func (c *checker) verifyPart(checks []check) {
	if len(checks) == 0 {
		return // a heartbeat, for example, has no entries
	}
	v := c.node.verifiers.Get().(*verifier)
	defer c.node.verifiers.Put(v)
	for chunks := (len(checks)-1)/clientChunkMax + 1; chunks > 0; chunks-- {
		n := len(checks) / chunks
		v.run(checks[:n])
		checks = checks[n:]
		runtime.Gosched()
	}
}

// clientChecks returns a check for each client signature in entries that is not in the cache. A
// signature by a key that admission's keyring does not know yet is left to the validator.
func (c *checker) clientChecks(entries []juno.Entry) []check {
	ring := c.node.admission.ring.Load()
	var checks []check
	var message []byte
	for i := range entries {
		envelope, signed := clientEnvelope(&entries[i])
		if !signed {
			continue
		}
		record, known := ring.Lookup(envelope.Key)
		if !known {
			continue
		}
		cluster := c.node.members.idOf(entries[i].Term.Epoch())
		message = juno.AppendSigningBytes(message[:0], envelope.Kind, cluster, envelope.Body)
		h := signatureHash(record.Public, message, envelope.Signature)
		if !c.seen.has(h) {
			checks = append(checks, check{
				public: record.Public, cluster: cluster, envelope: new(envelope), hash: h,
			})
		}
	}
	return checks
}
