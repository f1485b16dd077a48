package cluster

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/cluster/consensus"
)

// errLogContinued ends a fetch before it begins, because the archive has continued the log. The
// peers may have the remaining entries.
var errLogContinued = errors.New("the archive has continued the log")

// fetchEntriesOrState first tries to continue the log after the position committed with entries
// from the archive, the copy of the log in a folder or a bucket (Y6). It returns errLogContinued if
// that succeeds. Otherwise it fetches the state.
func (n *Node) fetchEntriesOrState(
	ctx context.Context, f *fetcher, committed juno.Pos,
) (Validator, error) {
	continued := false
	adopt := func(entries []juno.Entry, proof *juno.QuorumCertificate) error {
		err := n.adoptArchived(ctx, entries, proof)
		continued = continued || err == nil
		return err
	}
	err := n.cfg.Log.ReadArchive(ctx, committed, adopt)
	if continued {
		return nil, errLogContinued
	}
	if err != nil && ctx.Err() == nil {
		n.raise(fmt.Sprintf("Y6: the archive does not continue entry %d: %v", committed.Index, err))
	}
	return f.run(ctx)
}

// adoptArchived passes archived entries and their commit certificate to the core as a sync reply,
// so that they are verified and committed like the entries of a peer. It waits for their execution,
// which bounds the entries in memory.
func (n *Node) adoptArchived(
	ctx context.Context, entries []juno.Entry, proof *juno.QuorumCertificate,
) error {
	v := n.verifiers.Get().(*verifier)
	defer n.verifiers.Put(v)
	hint := &consensus.SyncReply{Node: n.cfg.ID, Entries: entries, Proof: proof}
	checked, err := consensus.Check(hint, v)
	if err != nil {
		return err
	}
	c := checker{node: n, seen: n.seen}
	c.verifyPart(c.clientChecks(entries))
	if err := n.call(func() error { return n.core.Step(checked) }); err != nil {
		return err
	}
	return n.Watch(ctx, func(s *Status) bool { return s.Applied.Index >= proof.Pos.Index })
}
