package cometbft

import (
	"errors"
	"slices"

	"juno"
	"juno/cluster"
	"juno/verify"
)

// known returns a copy of the memberships that are proven, which the caller may extend.
func (n *notary) known() *verify.Memberships {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.members.Clone()
}

// askBootstrap asks the others for the bootstrap of a height.
func (n *notary) askBootstrap(height int64) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.send(frameWanted, juno.AppendU64(nil, uint64(height)))
}

// sendBulk sends a large frame to one member. Juno's transport has separate queues, called lanes,
// and this frame takes the lane for entries so that it does not delay votes.
func (n *notary) sendBulk(to juno.NodeID, kind byte, body []byte) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.sendTo(to, cluster.LaneEntries, kind, body)
}

// endsUntil returns the ends of the epochs that ended at an entry or before it.
func (n *notary) endsUntil(index juno.Index) []juno.EpochChange {
	n.mu.Lock()
	defer n.mu.Unlock()
	after := func(e juno.EpochChange) bool { return e.Entry.Index > index }
	if i := slices.IndexFunc(n.ends, after); i >= 0 {
		return slices.Clone(n.ends[:i])
	}
	return slices.Clone(n.ends)
}

// endOf returns the last entry of an epoch, its term, and the membership of that epoch. It returns
// zero values if the epoch's end is not proven.
func (n *notary) endOf(epoch uint32) (juno.Index, juno.Term, *juno.EpochConfig) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if int64(epoch) >= int64(len(n.ends)) {
		return 0, 0, nil
	}
	e := &n.ends[epoch].Entry
	return e.Index, e.Term, n.members.Of(epoch).Config()
}

// missing takes the ends of all epochs from the first on, and returns log records for the ones that
// this node has no proof of yet.
func (n *notary) missing(ends []juno.EpochChange) []*juno.EpochRecord {
	n.mu.Lock()
	defer n.mu.Unlock()
	var all []*juno.EpochRecord
	for _, e := range ends[min(len(n.ends), len(ends)):] {
		all = append(all, &juno.EpochRecord{Payload: e.Entry.Payload, Certificate: e.Certificate})
	}
	return all
}

// restart empties the log, which then begins after the checkpoint of a verified bootstrap, and
// updates the notary to match. config is the membership in force at that checkpoint.
func (n *notary) restart(b *bootstrap, config *juno.EpochConfig) error {
	at, records := b.checkpoint.Pos(), []juno.Record{b.checkpoint.Record()}
	for _, e := range n.missing(b.ends) {
		records = append(records, e.Record())
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if err := n.members.ExtendAll(b.ends[min(len(n.ends), len(b.ends)):]); err != nil {
		return err
	}
	n.writing.Lock()
	defer n.writing.Unlock()
	g := cluster.Group{Reset: &at, Tip: at, Records: records}
	if err := n.options.Log.Write(g); err != nil {
		return err
	}
	n.ends, n.config = b.ends, config
	n.own, n.proof, n.self.executed = nil, nil, at.Index
	n.states.mine, n.states.certified = nil, b.checkpoint
	return nil
}

// adopted updates the notary after the log has received all entries up to a proven checkpoint.
func (n *notary) adopted(b *bootstrap, config *juno.EpochConfig) (err error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	k := b.checkpoint
	n.config, n.self.executed, n.own = config, k.Index, nil
	for i := len(n.ends); i < len(b.ends); i++ {
		if err := n.end(&b.ends[i]); err != nil {
			return err
		}
	}
	n.transport.SetMembers(n.others())
	// The entries came with their certificates, which did not pass through the notary. Read the
	// newest one back from the log.
	stored, err := n.options.Log.Stored()
	if err != nil {
		return err
	}
	for _, r := range stored.Records {
		if r.Kind == juno.RecordProof {
			n.proof, err = juno.ParseProof(r.Bytes)
		}
	}
	return errors.Join(err, n.keepState(k))
}
