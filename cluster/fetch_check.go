package cluster

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"hash"
	"math/rand/v2"
	"slices"

	"juno"
)

// Only the whole state can be checked against its checkpoint. This file has what can be checked
// before, and what finds the peer that sent the wrong part of a state.

// doubtBytes is how much a node sends before others are asked whether they have the same.
const doubtBytes = 64 << 20

var (
	errOtherElements = errors.New("it has elements that other members do not have")
	errOutOfOrder    = errors.New("its elements are not in order")
)

// check returns an error for a piece that its sender must know to be wrong.
func (f *fetcher) check(ctx context.Context, p *piece) error {
	after := p.after
	for _, e := range p.elements {
		if len(after) > 0 && bytes.Compare(after, e.Key) >= 0 {
			return errOutOfOrder
		}
		after = e.Key
	}
	if f.doubted(p) && f.contradicted(ctx, p) {
		return errOtherElements
	}
	return nil
}

// usable reports whether a piece is the last one, or has as much as one that others follow must
// have. So nobody can keep a node busy with next to nothing. A nil piece is not usable.
func (p *piece) usable() bool {
	return p != nil && (p.what == pieceLast || p.what == pieceMore &&
		(len(p.elements) >= pieceElementsMax || p.bytes() >= pieceBytesMin))
}

func (p *piece) bytes() (n int) {
	for _, e := range p.elements {
		n += len(e.Key) + len(e.Value)
	}
	return n
}

// beyond returns the elements that follow a key.
func (p *piece) beyond(key []byte) []Element {
	elements := p.elements
	for len(key) > 0 && len(elements) > 0 && bytes.Compare(elements[0].Key, key) <= 0 {
		elements = elements[1:]
	}
	return elements
}

// doubted counts a piece, and reports whether others should confirm it. Nothing that is signed says
// how long a state is, and a liar could send one without end: so that is asked again whenever about
// twice as much has come, at a piece that the sender cannot guess.
func (f *fetcher) doubted(p *piece) bool {
	f.fetched += p.bytes()
	if f.fetched < f.doubtAt {
		return false
	}
	f.doubtAt = f.fetched + f.fetched/2 + rand.IntN(f.fetched)
	return true
}

// contradicted reports whether so many voters have something else in the place of a piece that one
// of them is correct.
func (f *fetcher) contradicted(ctx context.Context, p *piece) bool {
	faulty := f.wanted.Config.Faulty()
	agree, others := 0, 0
	for _, peer := range f.sources.peers {
		if _, votes := f.wanted.Config.Voter(peer); !votes {
			continue
		}
		q := p
		if peer != p.from {
			q, _ = f.asker.ask(ctx, peer, p.after, f.patience(peer, 2))
		}
		switch {
		case q == nil || q.what == pieceNone:
		case q.agrees(p):
			agree++
		default:
			others++
		}
		if agree > faulty || others > faulty {
			break
		}
	}
	return others > faulty
}

// agrees reports whether two pieces that begin in the same place can be of the same state.
func (p *piece) agrees(q *piece) bool {
	n := min(len(p.elements), len(q.elements))
	return (p.what == pieceMore || len(q.elements) <= n) &&
		(q.what == pieceMore || len(p.elements) <= n) &&
		slices.EqualFunc(p.elements[:n], q.elements[:n], func(a, b Element) bool {
			return bytes.Equal(a.Key, b.Key) && bytes.Equal(a.Value, b.Value)
		})
}

// contribution is the elements that one peer sent in a row: those after a key, up to where the next
// contribution begins.
type contribution struct {
	peer  juno.NodeID
	after []byte
	sum   hash.Hash
}

func newContribution(peer juno.NodeID, after []byte) contribution {
	return contribution{peer, after, sha256.New()}
}

func (c *contribution) add(e Element) {
	var lengths [16]byte
	c.sum.Write(juno.AppendU64(juno.AppendU64(lengths[:0], uint64(len(e.Key))),
		uint64(len(e.Value))))
	c.sum.Write(e.Key)
	c.sum.Write(e.Value)
}

// audit cuts a state where the contributions to a wrong one began, to compare them.
type audit struct {
	refuted, found []contribution
	at             int
}

func newAudit(refuted []contribution) audit {
	a := audit{refuted: refuted}
	for _, c := range refuted {
		a.found = append(a.found, newContribution(c.peer, c.after))
	}
	return a
}

func (a *audit) add(e Element) {
	if len(a.found) == 0 {
		return
	}
	for a.at+1 < len(a.found) && bytes.Compare(e.Key, a.found[a.at+1].after) > 0 {
		a.at++
	}
	a.found[a.at].add(e)
}

// wrong returns the peers whose contributions differ from the state.
func (a *audit) wrong() (peers []juno.NodeID) {
	for i, c := range a.refuted {
		same := bytes.Equal(c.sum.Sum(nil), a.found[i].sum.Sum(nil))
		if !same && !slices.Contains(peers, c.peer) {
			peers = append(peers, c.peer)
		}
	}
	return peers
}
