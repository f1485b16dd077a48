package cluster

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"juno"
	"juno/cluster/consensus"
)

const (
	// pieceRetry is the pause after a peer that could not send a piece.
	pieceRetry = 100 * time.Millisecond
	// fetchRounds is how many times all peers must fail to send a piece before a fetch may give up.
	// The core then asks for a state again.
	fetchRounds = 3
)

// fetcher downloads the state of one checkpoint from the peers, piece by piece. transfer.go
// describes the protocol. The fetcher keeps the part that it has received from one call of run to
// the next, until close. It is not safe for concurrent use.
type fetcher struct {
	node    *Node
	wanted  *consensus.SnapshotRequest
	asker   *asker
	sources *ranking
	// accuse is called with the peers that contributed to a wrong state. Any error of Incoming.Put
	// or Incoming.Finish counts as a wrong state, even a local one.
	accuse func(peers []juno.NodeID, err error)

	attempt
	// alone says that the whole state must come from a single peer, because a state that several
	// peers had sent turned out to be wrong. If that state was complete, refuted records which peer
	// sent which part of it.
	alone   bool
	refuted []contribution
	failure error // why the last attempt was dropped
}

// attempt is the part of the state that has been received so far. It is discarded if the state
// turns out to be wrong.
type attempt struct {
	in    Incoming       // nil before the first piece
	after []byte         // the key of the last element received
	sent  []contribution // which peer sent which range of keys
	audit audit          // compares this attempt with fetcher.refuted
	// fetched counts the bytes received. When it reaches confirmAt, other voters are asked to
	// confirm a piece.
	fetched, confirmAt int
}

// errNoSource means that no peer has sent a usable piece in fetchRounds rounds.
var errNoSource = errors.New("no member could send it")

func newFetcher(n *Node, r *consensus.SnapshotRequest, peers []juno.NodeID) *fetcher {
	return &fetcher{
		node: n, wanted: r, sources: newRanking(peers),
		asker: newAsker(n.transport, r.Checkpoint.Index, peers),
	}
}

// run fetches the state, and returns the Validator as of that state. If it returns errNoSource,
// another call continues with the part that has been kept.
func (f *fetcher) run(ctx context.Context) (Validator, error) {
	// answered is when the last usable piece arrived, and lacking holds the peers that have since
	// answered without one. rounds counts how often all peers have failed since then.
	f.sources.begin()
	answered, lacking := time.Now(), make(map[juno.NodeID]bool)
	for rounds := 0; len(f.sources.peers) > 0; {
		peer := f.sources.current
		after := f.after
		// If the state must come from one peer, a new peer has to start from the first key.
		if f.alone && peer != f.sender() {
			after = nil
		}
		p, late := f.asker.ask(ctx, peer, after, f.timeouts(peer, rounds))
		for _, q := range append(late, p) {
			if validator, done, err := f.take(ctx, q); done || err != nil {
				return validator, err
			}
		}
		switch {
		case peer != f.sources.current: // take has rejected a piece, and another peer was chosen
		case p.usable():
			rounds, answered = 0, time.Now()
			clear(lacking)
			f.sources.received(p.bytes(), f.seekTime(), f.alone)
		default: // the peer did not answer, or its answer was of no use
			if p != nil {
				lacking[peer] = true
			}
			if f.sources.failed() {
				rounds++
			}
			if rounds >= fetchRounds && f.shouldGiveUp(len(lacking), time.Since(answered)) {
				return nil, errNoSource
			}
			pause(ctx, pieceRetry)
		}
	}
	return nil, f.failure
}

// shouldGiveUp reports whether to give up. lacking is the number of peers that answered without a
// usable piece, and silence is the time since the last usable piece. A partly received state is
// worth waiting for, because the next offer may be for another state, which would have to be
// fetched from the beginning.
func (f *fetcher) shouldGiveUp(lacking int, silence time.Duration) bool {
	if lacking > f.wanted.Config.Faulty() {
		// More than f peers cannot continue, so a correct one is among them, unless observers are
		// faulty too. The state may no longer be held, or the last key received may be a false one,
		// beyond the end of the state.
		f.close()
	}
	return f.in == nil || silence > holdTime
}

// seekBytesPerSecond is how fast a peer is expected to skip the part of a state that other peers
// have already sent.
const seekBytesPerSecond = 16 << 20

// seekTime estimates how long a new peer needs to skip the part that has been received.
func (f *fetcher) seekTime() time.Duration {
	return time.Duration(f.fetched/(seekBytesPerSecond/1000)) * time.Millisecond
}

// timeouts returns the timeouts for a request to a peer. rounds is how often all peers have failed
// since the last usable piece. The timeouts double with each such round, at most fetchRounds times.
// A peer that did not send the last piece also gets the time to seek.
func (f *fetcher) timeouts(peer juno.NodeID, rounds int) pieceTimeouts {
	p := pieceTimeouts{silence: pieceSilence, whole: max(pieceOverdue, 2*f.asker.took)}
	if peer != f.sender() {
		p.silence, p.whole = p.silence+f.seekTime(), p.whole+f.seekTime()
	} else if f.alone {
		rounds += 2 // wait longer, because another peer would have to start from the first key
	}
	shift := min(rounds, fetchRounds)
	return pieceTimeouts{p.silence << shift, p.whole << shift}
}

// sender returns the peer that sent the last element, or 0.
func (f *fetcher) sender() juno.NodeID {
	if len(f.sent) == 0 {
		return 0
	}
	return f.sent[len(f.sent)-1].peer
}

// take adds the elements of a piece that follow the last key received, even if the piece comes
// late. It reports whether the state is complete, and then returns its Validator. A wrong state is
// not an error: the fetch continues with other peers.
func (f *fetcher) take(ctx context.Context, p *piece) (_ Validator, done bool, err error) {
	if ctx.Err() != nil || !p.usable() || !slices.Contains(f.sources.peers, p.from) {
		return nil, false, ctx.Err()
	}
	// If the state must come from one peer, accept another peer only if it is the chosen one and
	// starts from the first key. Its piece then replaces the attempt.
	if f.alone && p.from != f.sender() {
		if p.from != f.sources.current || len(p.after) > 0 {
			return nil, false, nil
		}
		f.close()
	}
	fresh := p.beyond(f.after)
	leavesGap := bytes.Compare(p.after, f.after) > 0
	addsNothing := len(fresh) == 0 && p.what == pieceMore
	if leavesGap || addsNothing {
		return nil, false, nil
	}
	if f.in == nil {
		if f.in, err = f.node.cfg.States.Receive(f.wanted); err != nil {
			f.in = nil
			return nil, false, err
		}
		f.confirmAt, f.audit = confirmBytes, newAudit(f.refuted)
	}
	if err := f.check(ctx, p); err != nil {
		f.reject([]juno.NodeID{p.from}, err)
		return nil, false, nil
	}
	if err := f.put(p.from, fresh); err != nil {
		f.reject(f.senders(), err)
		return nil, false, nil
	}
	if p.what == pieceMore {
		return nil, false, nil
	}
	validator, done := f.finish()
	return validator, done, nil
}

// put passes elements to the incoming state, and records who sent them.
func (f *fetcher) put(from juno.NodeID, elements []Element) error {
	if from != f.sender() {
		f.sent = append(f.sent, newContribution(from, f.after))
	}
	for _, e := range elements {
		f.node.arrived.Add(1)
		if err := f.in.Put(e); err != nil {
			return err
		}
		f.sent[len(f.sent)-1].add(e)
		f.audit.add(e)
		f.after = e.Key
	}
	f.after = bytes.Clone(f.after) // the key would otherwise keep its whole piece in memory
	return nil
}

// finish checks the complete state against the checkpoint. If the state is right, a comparison with
// an earlier wrong state shows which peers sent the wrong parts.
func (f *fetcher) finish() (_ Validator, done bool) {
	validator, err := f.in.Finish()
	if err != nil {
		// The ranges of each sender are remembered, so that the right state can later show who was
		// at fault. A single sender is blamed at once.
		if len(f.senders()) > 1 {
			f.refuted = f.sent
		}
		f.reject(f.senders(), err)
		return nil, false
	}
	for _, peer := range f.audit.wrong() {
		f.accuse([]juno.NodeID{peer}, errOtherElements)
	}
	f.attempt = attempt{}
	return validator, true
}

// senders returns the peers that the attempt came from.
func (f *fetcher) senders() (all []juno.NodeID) {
	for _, c := range f.sent {
		if !slices.Contains(all, c.peer) {
			all = append(all, c.peer)
		}
	}
	return all
}

// reject handles wrong data that came from at least one of peers. It discards the attempt if those
// peers contributed to it. A single peer is taken to be at fault, and is not asked again. Of
// several peers the faulty one is unknown, so the next attempts use one peer at a time.
func (f *fetcher) reject(peers []juno.NodeID, err error) {
	f.accuse(peers, err)
	f.failure = fmt.Errorf("no member sent one that is accepted: %w", err)
	if len(peers) > 1 || slices.Contains(f.senders(), peers[0]) {
		f.close()
	}
	if len(peers) > 1 {
		f.alone = true
		// Keep the measured rates longer, because a change of peer now restarts the fetch.
		f.sources.keep()
		return
	}
	f.sources.exclude(peers[0])
}

// close drops what has been received.
func (f *fetcher) close() {
	if f.in != nil {
		f.in.Abort()
	}
	f.attempt = attempt{}
}

// pause waits for d, or until ctx ends.
func pause(ctx context.Context, d time.Duration) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
}
