package salvage

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"

	"juno"
	"juno/snapshot"
)

// overshootMax limits how many entries a node may send after the last wanted one. An honest
// node goes on to its next certificate, which can be ahead by the entries in flight and an
// atomic batch. The limit is twice that distance.
const overshootMax = 2 * (65_536 + juno.AtomicCommandsMax)

// errOnlyState means that a node has begun with a snapshot while download.acceptState is not
// set.
var errOnlyState = errors.New("it has a state in the place of the first entries")

// download shows a receiver the entries of a cluster as one export. If the stream from one node
// breaks, the next node continues it. The download is itself the receiver of each stream, and drops
// the entries and records that it has passed on already.
type download struct {
	snapshot.Receiver
	cluster Cluster
	nodes   []juno.NodeID
	// upto is the last entry that is wanted: the head that a quorum has confirmed.
	upto juno.Index
	// acceptState allows a node to send a snapshot in place of the first entries.
	acceptState bool

	// node is the node that is being read.
	node juno.NodeID
	// senders are the nodes whose data the receiver has got, in the order of their first data.
	senders []juno.NodeID
	failed  map[juno.NodeID]error // why the last stream of a node broke
	// refused is the error that the receiver has returned, or nil.
	refused error

	// The genesis and the ends of epochs are held back until it is known whether a snapshot
	// follows.
	genesis *juno.Genesis
	epochs  []*juno.EpochChange
	// inState says that a snapshot has begun and not ended. No other node can continue it.
	inState bool
	// last is the newest entry that the receiver has. records has the index of its newest record of
	// each kind.
	last    juno.Index
	records map[juno.RecordKind]juno.Index
}

// read asks the nodes in rotation until one has sent the rest. It gives up when all of them
// have failed in a row without a new entry. It stops at once if the receiver returns an error,
// or a stream breaks inside a snapshot.
func (d *download) read(ctx context.Context, to snapshot.Receiver) error {
	after := min(to.After().Index, d.upto)
	d.Receiver, d.last = to, after
	d.failed, d.records = map[juno.NodeID]error{}, map[juno.RecordKind]juno.Index{}
	for turn, idle := 0, 0; idle < len(d.nodes); turn++ {
		d.node, d.epochs = d.nodes[turn%len(d.nodes)], nil
		last := d.last
		// Records follow their entries, so a broken stream may have left entries without their
		// records. The next stream therefore begins after the newest proof, and not after the
		// newest entry.
		err := d.stream(ctx, min(max(after, d.records[juno.RecordProof]), d.upto))
		if err == nil || d.refused != nil || d.inState || ctx.Err() != nil {
			return cmp.Or(ctx.Err(), d.refused, err)
		}
		d.failed[d.node] = err
		idle++
		if d.last > last {
			idle = 0
		}
	}
	all := []error{errors.New("no node has sent the entries")}
	for _, node := range d.nodes {
		all = append(all, d.failed[node])
	}
	return errors.Join(all...)
}

// failures returns the last error of each node whose stream has broken, in the order of the
// nodes' ids.
func (d *download) failures() (all []string) {
	for _, node := range slices.Sorted(maps.Keys(d.failed)) {
		all = append(all, d.failed[node].Error())
	}
	return all
}

// stream reads one node's entries after an index.
func (d *download) stream(ctx context.Context, after juno.Index) error {
	ctx, cancel := context.WithCancel(ctx)
	r, w := io.Pipe()
	sent := make(chan error, 1)
	go func() {
		err := d.cluster.ExportAfter(ctx, w, d.node, after, d.upto)
		if ctx.Err() != nil {
			err = nil // the reader has given up first
		}
		sent <- err
		_ = w.Close()
	}()
	err := snapshot.Continue(ctx, r, after, d, nil)
	cancel()
	_ = r.Close()
	broken := <-sent
	switch {
	case err == nil:
		return nil
	case errors.Is(err, errOnlyState):
		return fmt.Errorf("%s: %w", d.node, errOnlyState)
	case broken != nil:
		return broken
	}
	// Bad data from one node does not show that the ledger is corrupt, so the error is not
	// wrapped.
	return fmt.Errorf("%s: %v", d.node, err)
}

// pass calls the receiver, and remembers its error and the sending node. Before the first call it
// shows the genesis.
func (d *download) pass(call func() error) error {
	if len(d.senders) == 0 {
		d.refused = d.Receiver.Genesis(d.genesis)
	}
	if !slices.Contains(d.senders, d.node) {
		d.senders = append(d.senders, d.node)
	}
	if d.refused == nil {
		d.refused = call()
	}
	return d.refused
}

// Genesis implements snapshot.Receiver.
func (d *download) Genesis(g *juno.Genesis) error {
	d.genesis = g
	return nil
}

// Epoch implements snapshot.Receiver. The ends of epochs are kept only for a snapshot that may
// follow, because entries bring them as records. The cluster's current epoch bounds their number.
func (d *download) Epoch(e *juno.EpochChange) error {
	if len(d.epochs) <= int(d.cluster.Members().Epoch) {
		d.epochs = append(d.epochs, e)
	}
	return nil
}

// Manifest implements snapshot.Receiver. It accepts a snapshot only with acceptState, and only
// if the receiver has no entry yet.
func (d *download) Manifest(m *snapshot.Manifest) error {
	if d.last > 0 {
		return errors.New("it sent a state instead of the entries")
	}
	if !d.acceptState {
		return errOnlyState
	}
	d.inState, d.last = true, m.Pos.Index
	return d.pass(func() error {
		for _, e := range d.epochs {
			if err := d.Receiver.Epoch(e); err != nil {
				return err
			}
		}
		return d.Receiver.Manifest(m)
	})
}

// ManifestEnd implements snapshot.Receiver.
func (d *download) ManifestEnd() error {
	d.inState = false
	return d.pass(d.Receiver.ManifestEnd)
}

// Entries implements snapshot.Receiver.
func (d *download) Entries(all []juno.Entry) error {
	last := all[len(all)-1].Index
	if last > d.upto+overshootMax {
		return fmt.Errorf("it sent entry %d, and was asked for those up to %d", last, d.upto)
	}
	if last <= d.last {
		return nil
	}
	// Drop the entries that the receiver already has from an earlier stream.
	all = all[len(all)-min(len(all), int(last-d.last)):]
	d.last = last
	return d.pass(func() error { return d.Receiver.Entries(all) })
}

// Record implements snapshot.Receiver.
func (d *download) Record(r juno.Record) error {
	if r.Index <= d.records[r.Kind] {
		return nil
	}
	d.records[r.Kind] = r.Index
	return d.pass(func() error { return d.Receiver.Record(r) })
}

// End implements snapshot.Receiver.
func (d *download) End() error { return d.pass(d.Receiver.End) }
