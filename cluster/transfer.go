package cluster

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"strings"
	"time"

	"juno"
	"juno/cluster/consensus"
)

// A node that needs entries which its peers have dropped fetches the state of a certified
// checkpoint instead (Y5). The state is a list of key-value elements, and is transferred in pieces,
// in the order of the keys. It is the same on all nodes, so one peer can continue where another
// stopped answering. The hash over all elements, which a quorum has signed, shows whether the state
// is right. If it is wrong and came from several peers, the state is fetched from one peer at a
// time, until a correct peer is found.
//
// This file has the frames, the loop's part of a transfer, and the serving side. fetch.go has the
// fetching side. An ask frame requests a piece, and a piece frame answers it. A size frame before
// the ask says how large that piece shall be, and has no answer. Without it, a piece has 1 MiB.
// The encodings follow, with the sizes of fields in bytes:
//
//	ask    checkpoint index (8), the key after which to continue (length-prefixed; empty at the
//	       beginning)
//	size   an ask with an empty key, then the bytes of the next piece (uvarint)
//	piece  checkpoint index (8), the key of the ask (length-prefixed), piece.what (1), elements
//	       (count, then key and value, each length-prefixed)

// These are the values of piece.what.
const (
	pieceMore = 0 // more pieces follow
	pieceLast = 1 // it is the last piece
	pieceNone = 2 // the node does not hold that state, or cannot read it
)

const (
	// pieceBytes is the largest size that a piece is filled to. Its last element may exceed it.
	pieceBytes = 1 << 20
	// pieceBytesFirst and pieceBytesMin are the first and the least size that is asked for.
	pieceBytesFirst, pieceBytesMin = 64 << 10, 16 << 10
	// pieceElementsMax bounds the number of elements in a piece.
	pieceElementsMax = 1 << 16
	// elementKeyMax and elementValueMax bound what a peer can make this node allocate.
	elementKeyMax   = 16 << 10
	elementValueMax = 16 << 20
	// asksWaiting bounds the requests for pieces that wait to be answered.
	asksWaiting = 64
)

// piece is a range of consecutive elements of a state, and the answer to one request.
type piece struct {
	from     juno.NodeID // the sender; not part of the frame
	index    juno.Index  // the checkpoint of the state
	after    []byte      // the key that the elements follow; empty at the beginning
	what     byte        // pieceMore, pieceLast or pieceNone
	elements []Element
	took     time.Duration // the time from the newest request to the arrival; not part of the frame
}

func askFrame(index juno.Index, after []byte) []byte {
	b := juno.AppendU64([]byte{byte(frameAsk)}, uint64(index))
	return juno.AppendBytes(b, after)
}

func sizeFrame(index juno.Index, size int) []byte {
	return juno.AppendUvarint(askFrame(index, nil), uint64(size))
}

// parseAsk parses an ask frame or a size frame. size is 0 for an ask frame.
func parseAsk(frame []byte) (index juno.Index, after []byte, size int, err error) {
	d := juno.NewDecoder(frame[1:])
	index, after = juno.Index(d.U64()), d.Bytes(elementKeyMax)
	if d.Err() == nil && len(after) == 0 && d.Rest() > 0 {
		if size = d.Count(pieceBytes); size < pieceBytesMin {
			d.Fail("pieces of %d bytes, at least %d", size, pieceBytesMin)
		}
	}
	return index, after, size, d.Done()
}

func pieceFrame(p *piece) []byte {
	b := juno.AppendU64([]byte{byte(framePiece)}, uint64(p.index))
	b = append(juno.AppendBytes(b, p.after), p.what)
	b = juno.AppendUvarint(b, uint64(len(p.elements)))
	for _, e := range p.elements {
		b = juno.AppendBytes(juno.AppendBytes(b, e.Key), e.Value)
	}
	return b
}

func parsePiece(frame []byte) (*piece, error) {
	d := juno.NewDecoder(frame[1:])
	p := &piece{index: juno.Index(d.U64()), after: d.Bytes(elementKeyMax), what: d.U8()}
	if p.what > pieceNone {
		d.Fail("piece that says %d", p.what)
	}
	for range d.Count(pieceElementsMax) {
		if d.Err() != nil {
			break
		}
		p.elements = append(p.elements,
			Element{Key: d.Bytes(elementKeyMax), Value: d.Bytes(elementValueMax)})
	}
	return p, d.Done()
}

// transfer is the loop's view of a state transfer to this node. The zero value means that there is
// none.
type transfer struct {
	// fetcher is kept after a fetch has failed with errNoSource, because no member could send the
	// state. The next fetch of that state then continues with the received part, unless the fetcher
	// has discarded it.
	fetcher *fetcher
	wanted  *consensus.SnapshotRequest // the core's request; nil unless the fetcher runs
	core    int                        // the Node.coreNumber of the core that asked
	cancel  context.CancelFunc
	ended   chan struct{} // closed when the run has ended
}

// installation is a fetched state on its way to the machine.
type installation struct {
	at     juno.Pos          // the position of the state
	config *juno.EpochConfig // the membership in force there
	// durable is closed when the log has been reset to begin after the state.
	durable <-chan struct{}
}

// index returns the checkpoint whose state is being fetched, 0 for none.
func (t *transfer) index() juno.Index {
	if t.wanted == nil {
		return 0
	}
	return t.wanted.Checkpoint.Index
}

// fetch starts to fetch the state that the core asks for, in a goroutine of its own. If a part of
// the same state was received earlier, the fetch continues from there. A fetch of another state is
// cancelled.
func (n *Node) fetch(r *consensus.SnapshotRequest) {
	if n.cfg.States == nil || n.transport == nil {
		n.requestLater(n.core.NotInstalled)
		return
	}
	t := &n.transfer
	if t.fetcher == nil || t.fetcher.wanted.Checkpoint.Pos() != r.Checkpoint.Pos() {
		n.endFetch()
		t.fetcher = newFetcher(n, r, n.sources(r.From))
		t.fetcher.accuse = func(peers []juno.NodeID, err error) {
			n.requestLater(func() { n.accuseSenders(r.Checkpoint.Index, peers, err) })
		}
		n.asker.Store(t.fetcher.asker)
	}
	// If the fetch of this state is still running, only the core's request is updated.
	running := t.wanted != nil
	if t.wanted, t.core = r, n.coreNumber; running {
		return
	}
	ctx, cancel := context.WithCancel(context.Background())
	f, ended := t.fetcher, make(chan struct{})
	t.cancel, t.ended = cancel, ended
	committed := n.core.Status().Committed
	n.done.Go(func() {
		// The archive may have the missing entries, which makes the state unnecessary (Y6).
		validator, err := n.fetchEntriesOrState(ctx, f, committed)
		cancel()
		close(ended)
		n.request(func() {
			// Ignore the result if the fetch was cancelled or replaced meanwhile.
			if n.transfer.fetcher == f {
				n.fetched(validator, err)
			}
		})
	})
}

// endFetch cancels the fetch, if there is one, and discards the received part.
func (n *Node) endFetch() {
	if t := n.transfer; t.fetcher != nil {
		t.cancel()
		n.done.Go(func() {
			<-t.ended
			t.fetcher.close()
		})
	}
	n.transfer = transfer{}
	n.asker.Store(nil)
}

// endNeedlessFetch cancels the fetch if the node has meanwhile committed the log up to the state's
// checkpoint.
func (n *Node) endNeedlessFetch() {
	if t := n.transfer; t.fetcher != nil && n.delivered >= t.fetcher.wanted.Checkpoint.Index {
		// Tell the core, if it still waits for the state, so that it can ask for another one later.
		if n.endFetch(); t.wanted != nil && t.core == n.coreNumber {
			n.core.NotInstalled()
		}
	}
}

// accuseSenders raises an alarm about the peers whose state was refused. If there are several, it
// is not known which of them is at fault, so only a single sender is recorded in the peer's status.
func (n *Node) accuseSenders(index juno.Index, peers []juno.NodeID, err error) {
	var names []string
	for _, peer := range peers {
		names = append(names, peer.String())
	}
	err = fmt.Errorf("the state at %d as %s sent it is refused: %w", index,
		strings.Join(names, " and "), err)
	n.alarms.add(n.cfg.Clock(), "Y5: "+err.Error())
	if len(peers) == 1 {
		n.peers.refused(peers[0], err)
	}
}

// sources returns the nodes to fetch a state from: first the one that offered it.
func (n *Node) sources(first juno.NodeID) []juno.NodeID {
	all := []juno.NodeID{first}
	for _, p := range n.peers.list(n.cfg.ID, n.newestConfig(), n.ticks) {
		if p.Node != first {
			all = append(all, p.Node)
		}
	}
	return all
}

// fetched handles the end of a fetch in the loop. validator reflects the fetched state. fetched has
// the core install the state, unless the fetch has failed, the core has been replaced, or the state
// is no longer needed.
func (n *Node) fetched(validator Validator, err error) {
	// stale says that restartCore has replaced the core that asked for the state.
	r, stale := n.transfer.wanted, n.transfer.core != n.coreNumber
	// After errNoSource the fetcher is kept, so that the next request can continue with any part
	// that it still has.
	if n.transfer.wanted = nil; !errors.Is(err, errNoSource) {
		n.endFetch()
	}
	k := r.Checkpoint
	if s := n.core.Status(); err != nil || stale || s.Committed.Index >= k.Index || s.Superseded {
		// errLogContinued is no failure: the archive has supplied entries instead.
		if err != nil && !errors.Is(err, errLogContinued) {
			n.alarms.add(n.cfg.Clock(), fmt.Sprintf("Y5: the state at %d: %v", k.Index, err))
		}
		n.core.NotInstalled()
		return
	}
	n.validator.Validator = validator
	if err := n.core.Installed(); err != nil {
		n.fail(fmt.Errorf("install the state at %s: %w", k.Pos(), err))
		return
	}
	// The core's next Ready restarts the log, and reset then needs this membership.
	n.installing = r.Config
}

// reset handles a Ready that restarts the log after a fetched state. It queues the installation for
// the applier, and returns the channel that the writer closes once the log is reset. The applier
// waits for that, because after a crash the log determines the position of the node.
func (n *Node) reset(rd *consensus.Ready) (durable chan struct{}) {
	durable = make(chan struct{})
	n.jobs.put(job{install: &installation{at: *rd.Reset, config: n.installing, durable: durable}})
	n.delivered = rd.Reset.Index
	n.pool.truncated(0) // the new Validator knows which of the proposals are in the state
	return durable
}

// takePiece passes a piece to the fetcher, if there is one.
func (n *Node) takePiece(a arrival) {
	p, err := parsePiece(a.frame)
	to := n.asker.Load()
	if err != nil || to == nil {
		return
	}
	p.from = a.from
	to.deliver(p)
}

// stateServer answers requests for pieces of a state, in a goroutine of its own.
type stateServer struct {
	node *Node
	asks chan arrival
	open map[juno.NodeID]*serving
	// sizes holds the requested size of the next piece, for each peer that has sent a size frame
	// since its last ask.
	sizes map[juno.NodeID]int
}

func newStateServer(n *Node) stateServer {
	return stateServer{
		node: n, asks: make(chan arrival, asksWaiting), open: make(map[juno.NodeID]*serving),
		sizes: make(map[juno.NodeID]int),
	}
}

// serving is an open iterator over the state that one peer is fetching. It is kept between
// requests, so that the next piece needs no seek.
type serving struct {
	index   juno.Index // the checkpoint of the state
	after   []byte     // the key of the last element sent
	pending *Element   // the element that the seek has read ahead, or nil
	next    func() (Element, error, bool)
	stop    func()
}

func (s *stateServer) run(quit <-chan struct{}) {
	defer func() {
		for _, v := range s.open {
			v.stop()
		}
	}()
	for {
		select {
		case a := <-s.asks:
			s.answer(a)
		case <-quit:
			return
		}
	}
}

// answer handles an ask frame or a size frame. Either one makes the node retain the log entries
// after the state for a while, because the peer needs them next.
func (s *stateServer) answer(a arrival) {
	index, after, size, err := parseAsk(a.frame)
	if err != nil {
		return
	}
	s.node.holds.hold(a.from, index)
	if size > 0 {
		s.sizes[a.from] = size
		return
	}
	size = cmp.Or(s.sizes[a.from], pieceBytes)
	delete(s.sizes, a.from)
	p := &piece{index: index, after: after, what: pieceNone}
	if v := s.at(a.from, index, after); v != nil {
		if !v.fill(p, size) {
			s.close(a.from)
		}
		if p.what == pieceLast {
			s.close(a.from)
		}
	}
	s.node.transport.Send(a.from, LaneEntries, pieceFrame(p))
}

// at returns a peer's iterator, positioned after a key. It reuses the open iterator if that is at
// the key, and otherwise opens a new one and seeks. It returns nil if the state cannot be read.
func (s *stateServer) at(peer juno.NodeID, index juno.Index, after []byte) *serving {
	if v := s.open[peer]; v != nil && v.index == index && bytes.Equal(v.after, after) {
		return v
	}
	s.close(peer)
	all, err := s.node.cfg.States.Elements(index)
	if err != nil {
		return nil
	}
	v := &serving{index: index, after: bytes.Clone(after)}
	v.next, v.stop = iter.Pull2(all)
	// The iterator cannot seek, so read on to the first element after the key.
	for len(after) > 0 {
		e, err, ok := v.next()
		if err != nil {
			v.stop()
			return nil
		}
		if !ok {
			break // another peer has sent the last element
		}
		if bytes.Compare(e.Key, after) > 0 {
			v.pending = &Element{bytes.Clone(e.Key), bytes.Clone(e.Value)}
			break
		}
	}
	s.open[peer] = v
	return v
}

func (s *stateServer) close(peer juno.NodeID) {
	if v := s.open[peer]; v != nil {
		v.stop()
		delete(s.open, peer)
	}
}

// fill adds the next elements to a piece until it has at least most bytes or pieceElementsMax
// elements, or the state ends. It sets p.what. It returns false after a read error.
func (v *serving) fill(p *piece, most int) bool {
	size := 0
	for len(p.elements) < pieceElementsMax && size < most {
		e := v.pending
		v.pending = nil
		if e == nil {
			read, err, ok := v.next()
			if err != nil {
				p.elements, p.what = nil, pieceNone
				return false
			}
			if !ok {
				p.what = pieceLast
				return true
			}
			e = &Element{bytes.Clone(read.Key), bytes.Clone(read.Value)}
		}
		p.elements = append(p.elements, *e)
		size += len(e.Key) + len(e.Value)
		v.after = e.Key
	}
	p.what = pieceMore
	return true
}

// install switches the machine to a fetched state, after the log has been reset. See Node.reset.
func (a *applier) install(i *installation) error {
	select {
	case <-i.durable:
	case <-a.stopped:
		return errMachineStopped
	}
	a.reading.Lock()
	err := a.states.Install(i.at)
	a.reading.Unlock()
	if err != nil {
		return fmt.Errorf("install the state at %s: %w", i.at, err)
	}
	// The machine is now at the state's position, with no client batch in progress and no
	// checkpoint due.
	a.index, a.hash, a.config, a.batchEnd, a.due = i.at.Index, i.at.Hash, i.config, 0, false
	a.applied(i.at)
	// Some replays have waited for the execution of their entries, which the state may include.
	waiting := a.later
	a.later = nil
	for _, r := range waiting {
		a.replay(r)
	}
	return nil
}
