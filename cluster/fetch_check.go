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

// Only a complete state can be checked against its checkpoint. This file has the checks that are
// possible on single pieces, and the comparison that finds which peer sent the wrong part of a
// state.

// confirmBytes is how many bytes of a state are accepted before other voters are first asked to
// confirm a piece.
const confirmBytes = 64 << 20

var (
	errOtherElements = errors.New("it has elements that other members do not have")
	errOutOfOrder    = errors.New("its elements are not in order")
)

// check returns an error for a piece that no correct peer sends: its keys do not ascend, or a
// confirmation is due and more than f voters have other elements in its place.
func (f *fetcher) check(ctx context.Context, p *piece) error {
	after := p.after
	for _, e := range p.elements {
		if len(after) > 0 && bytes.Compare(after, e.Key) >= 0 {
			return errOutOfOrder
		}
		after = e.Key
	}
	if f.needsConfirmation(p) && f.contradicted(ctx, p) {
		return errOtherElements
	}
	return nil
}

// usable reports whether a piece is the last one, or has at least the minimum size or the maximum
// number of elements. The minimum keeps a peer from prolonging the fetch with tiny pieces. A nil
// piece is not usable.
func (p *piece) usable() bool {
	if p == nil {
		return false
	}
	if p.what == pieceMore {
		return len(p.elements) >= pieceElementsMax || p.bytes() >= pieceBytesMin
	}
	return p.what == pieceLast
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

// needsConfirmation adds the size of a piece to f.fetched, and reports whether other voters should
// confirm the piece. The size of a state is not signed, so a Byzantine peer could send elements
// without end. A confirmation is therefore due each time the received part has about doubled, at a
// random piece that the sender cannot predict.
func (f *fetcher) needsConfirmation(p *piece) bool {
	f.fetched += p.bytes()
	if f.fetched < f.confirmAt {
		return false
	}
	f.confirmAt = f.fetched + f.fetched/2 + rand.IntN(f.fetched)
	return true
}

// contradicted asks the voters for the same range of keys as p. It reports whether more than f of
// them have other elements, so that at least one correct voter does. It stops asking once more than
// f voters agree or disagree.
func (f *fetcher) contradicted(ctx context.Context, p *piece) bool {
	faulty := f.wanted.Config.Faulty()
	agree, others := 0, 0
	for _, peer := range f.sources.peers {
		if _, votes := f.wanted.Config.Voter(peer); !votes {
			continue
		}
		q := p
		if peer != p.from {
			// Passing 2 rounds gives the voter four times the usual timeouts.
			q, _ = f.asker.ask(ctx, peer, p.after, f.timeouts(peer, 2))
		}
		switch {
		// A voter that does not answer, or lacks the state, counts for neither side.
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

// agrees reports whether two pieces that start after the same key can belong to the same state. One
// must be a prefix of the other, and neither may continue beyond a piece that claims to be the
// last.
func (p *piece) agrees(q *piece) bool {
	n := min(len(p.elements), len(q.elements))
	return (p.what == pieceMore || len(q.elements) <= n) &&
		(q.what == pieceMore || len(p.elements) <= n) &&
		slices.EqualFunc(p.elements[:n], q.elements[:n], func(a, b Element) bool {
			return bytes.Equal(a.Key, b.Key) && bytes.Equal(a.Value, b.Value)
		})
}

// contribution describes a range of elements that one peer sent without interruption. The range
// starts after the key after, and ends where the next contribution starts.
type contribution struct {
	peer  juno.NodeID
	after []byte
	sum   hash.Hash // hashes the elements of the range
}

func newContribution(peer juno.NodeID, after []byte) contribution {
	return contribution{peer, after, sha256.New()}
}

// add hashes an element. The lengths come first, so that different elements cannot give the same
// bytes.
func (c *contribution) add(e Element) {
	var lengths [16]byte
	c.sum.Write(juno.AppendU64(juno.AppendU64(lengths[:0], uint64(len(e.Key))),
		uint64(len(e.Value))))
	c.sum.Write(e.Key)
	c.sum.Write(e.Value)
}

// audit finds the peers that sent the wrong parts of an earlier state. It splits the state that is
// being received into the same key ranges, and hashes each range for comparison.
type audit struct {
	refuted, found []contribution // the ranges of the wrong state, and of the new state
	at             int            // the index of the range that is being received
}

func newAudit(refuted []contribution) audit {
	a := audit{refuted: refuted}
	for _, c := range refuted {
		a.found = append(a.found, newContribution(c.peer, c.after))
	}
	return a
}

// add hashes the next element of the new state into the range that its key belongs to.
func (a *audit) add(e Element) {
	if len(a.found) == 0 {
		return
	}
	for a.at+1 < len(a.found) && bytes.Compare(e.Key, a.found[a.at+1].after) > 0 {
		a.at++
	}
	a.found[a.at].add(e)
}

// wrong returns the peers whose contributions differ from the new state. The result is meaningful
// only once the new state is complete and verified.
func (a *audit) wrong() (peers []juno.NodeID) {
	for i, c := range a.refuted {
		same := bytes.Equal(c.sum.Sum(nil), a.found[i].sum.Sum(nil))
		if !same && !slices.Contains(peers, c.peer) {
			peers = append(peers, c.peer)
		}
	}
	return peers
}
