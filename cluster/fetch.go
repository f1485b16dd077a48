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
	// fetchRounds is how often all members are asked in vain before a fetch may fail. The core asks
	// for it again.
	fetchRounds = 3
)

// fetcher fetches one state. It keeps what it has received from one run to the next, until close.
// One goroutine at a time uses it.
type fetcher struct {
	node    *Node
	wanted  *consensus.SnapshotRequest
	asker   *asker
	sources *ranking
	// accuse is called with the peers that sent a wrong state, or of which one did.
	accuse func(peers []juno.NodeID, err error)

	attempt
	// alone says that all of the state must come from one peer, because one that several sent was
	// wrong. refuted is what they sent.
	alone   bool
	refuted []contribution
	failure error // why the last attempt was dropped
}

// attempt is the part of the state that has been received.
type attempt struct {
	in    Incoming // nil before the first piece
	after []byte   // the last key
	sent  []contribution
	audit audit // of refuted
	// fetched counts the bytes. At doubtAt others are asked whether they agree.
	fetched, doubtAt int
}

var errNoSource = errors.New("no member could send it")

func newFetcher(n *Node, r *consensus.SnapshotRequest, peers []juno.NodeID) *fetcher {
	return &fetcher{
		node: n, wanted: r, sources: newRanking(peers),
		asker: newAsker(n.transport, r.Checkpoint.Index, peers),
	}
}

// run returns the Validator of the state. After errNoSource another run goes on where this one was.
func (f *fetcher) run(ctx context.Context) (Validator, error) {
	f.sources.begin()
	answered, lacking := time.Now(), make(map[juno.NodeID]bool)
	for rounds := 0; len(f.sources.peers) > 0; {
		peer := f.sources.current
		after := f.after
		if f.alone && peer != f.sender() {
			after = nil
		}
		p, late := f.asker.ask(ctx, peer, after, f.patience(peer, rounds))
		for _, q := range append(late, p) {
			if validator, done, err := f.take(ctx, q); done || err != nil {
				return validator, err
			}
		}
		switch {
		case peer != f.sources.current: // it has been excluded
		case p.usable():
			rounds, answered = 0, time.Now()
			clear(lacking)
			f.sources.received(p.bytes(), f.seekTime(), f.alone)
		default:
			if p != nil {
				lacking[peer] = true
			}
			if f.sources.failed() {
				rounds++
			}
			if rounds >= fetchRounds && f.hopeless(len(lacking), time.Since(answered)) {
				return nil, errNoSource
			}
			pause(ctx, pieceRetry)
		}
	}
	return nil, f.failure
}

// hopeless reports whether to give up, given how many peers do not hold the state and for how long
// none has sent a piece. What has arrived is worth waiting for: the next offer may be of another
// state.
func (f *fetcher) hopeless(lacking int, silence time.Duration) bool {
	if lacking > f.wanted.Config.Faulty() {
		f.close() // or the last key is a wrong one, beyond the end of the state
	}
	return f.in == nil || silence > holdTime
}

// seekBytesPerSecond is how fast a peer is expected to pass over the part of a state that others
// have sent.
const seekBytesPerSecond = 16 << 20

func (f *fetcher) seekTime() time.Duration {
	return time.Duration(f.fetched/(seekBytesPerSecond/1000)) * time.Millisecond
}

// patience returns how long a peer is waited for. It doubles with each round without a piece.
func (f *fetcher) patience(peer juno.NodeID, rounds int) patience {
	p := patience{silence: pieceSilence, whole: max(pieceOverdue, 2*f.asker.took)}
	if peer != f.sender() {
		p.silence, p.whole = p.silence+f.seekTime(), p.whole+f.seekTime()
	} else if f.alone {
		rounds += 2 // another peer would have to begin anew
	}
	shift := min(rounds, fetchRounds)
	return patience{p.silence << shift, p.whole << shift}
}

// sender returns the peer that sent the last element, or 0.
func (f *fetcher) sender() juno.NodeID {
	if len(f.sent) == 0 {
		return 0
	}
	return f.sent[len(f.sent)-1].peer
}

// take adds what a piece has beyond the last key, however late it comes, and reports whether the
// state is complete. A wrong state is no error: the fetch goes on with other peers.
func (f *fetcher) take(ctx context.Context, p *piece) (_ Validator, done bool, err error) {
	if ctx.Err() != nil || !p.usable() || !slices.Contains(f.sources.peers, p.from) {
		return nil, false, ctx.Err()
	}
	if f.alone && p.from != f.sender() {
		if p.from != f.sources.current || len(p.after) > 0 {
			return nil, false, nil
		}
		f.close()
	}
	fresh := p.beyond(f.after)
	if bytes.Compare(p.after, f.after) > 0 || len(fresh) == 0 && p.what == pieceMore {
		return nil, false, nil
	}
	if f.in == nil {
		if f.in, err = f.node.cfg.States.Receive(f.wanted); err != nil {
			f.in = nil
			return nil, false, err
		}
		f.doubtAt, f.audit = doubtBytes, newAudit(f.refuted)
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
	f.after = bytes.Clone(f.after) // which would keep its piece in memory
	return nil
}

// finish checks the whole state. A right one shows who sent the wrong part of an earlier one.
func (f *fetcher) finish() (_ Validator, done bool) {
	validator, err := f.in.Finish()
	if err != nil {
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

// reject drops an attempt that one of some peers has spoiled. A single one is not asked again.
func (f *fetcher) reject(peers []juno.NodeID, err error) {
	f.accuse(peers, err)
	f.failure = fmt.Errorf("no member sent one that is accepted: %w", err)
	if len(peers) > 1 || slices.Contains(f.senders(), peers[0]) {
		f.close()
	}
	if len(peers) > 1 {
		f.alone = true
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

func pause(ctx context.Context, d time.Duration) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
}
