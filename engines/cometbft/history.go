package cometbft

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"juno"
	"juno/cluster"
	"juno/datadir"
	"juno/internal/admin/restore"
	"juno/internal/directory/walport"
	"juno/internal/node"
	"juno/internal/sys/vfs"
	"juno/wal"
)

// A node that joins fetches the entries before a checkpoint, instead of only its state, so that it
// can serve the whole history. It does not fetch the blocks: an idle ledger makes millions a year,
// and no block holds the entries before a move.

// historyPath returns the folder in which a fetched history is verified. It exists from the
// creation of a home until the node executes its first block, so it also marks a node that has just
// joined.
func historyPath(home string) string { return filepath.Join(home, "history") }

// historyAttempts is how often all members are asked before a node goes on without the history.
const historyAttempts = 3

// historySource presents the other members as a salvage.Cluster, the source from which package
// restore fetches a ledger. Its head is a proven checkpoint.
type historySource struct {
	*exports
	members juno.EpochConfig // those that can send an export
	head    juno.Pos
}

// Members implements salvage.Cluster.
func (s *historySource) Members() *juno.EpochConfig { return &s.members }

// Newest implements salvage.Cluster.
func (s *historySource) Newest(context.Context) (juno.Head, error) {
	return juno.Head{Pos: s.head}, nil
}

// installHistory installs a checkpoint by fetching and executing all entries up to it. It reports
// false if the caller is to install only the state: the folder of historyPath is gone, the log is
// shortened or goes beyond the checkpoint, or no member sends all the entries.
func (n *Node) installHistory(b *bootstrap) (bool, error) {
	at := b.checkpoint.Pos()
	if _, err := os.Stat(historyPath(n.home)); err != nil || n.options.Log.First() > 1 ||
		n.tip.Index > at.Index {
		return false, n.life.Err()
	}
	n.fetching.Store(uint64(at.Index))
	defer n.fetching.Store(0)
	log, err := n.fetchHistory(at)
	for attempt := 1; err != nil && attempt < historyAttempts; attempt++ {
		log, err = n.fetchHistory(at)
	}
	if log != nil {
		defer log.Close()
	}
	switch {
	case n.life.Err() != nil:
		return false, n.life.Err()
	case err != nil:
		n.raise(time.Now(), fmt.Sprintf("entries 1 to %d were not fetched; the setting archive "+
			"or juno-comet reset supplies them: %v", at.Index, err))
		return false, nil
	case log == nil || log.Start().Index > 0:
		n.log.Warn("no member sends the entries before the state", "entry", at.Index)
		return false, nil
	}
	return true, n.install(b, func() error { return n.adopt(log, b) })
}

// fetchHistory restores a verified copy of the ledger up to head from the other members, and opens
// the copy's log. It returns nil, nil if no member's heartbeat says that it has executed head.
func (n *Node) fetchHistory(head juno.Pos) (*wal.Log, error) {
	source := &historySource{exports: &n.exports, members: *n.options.Known, head: head}
	all := slices.Concat(source.members.Voters, source.members.Observers)
	source.members.Observers = nil
	// The restore is to ask every member that has the entries, so observers are listed as voters.
	source.members.Voters = slices.DeleteFunc(all, func(m juno.Member) bool {
		return m.ID == n.options.ID || n.notary.progress.of(m.ID).executed < head.Index
	})
	if len(source.members.Voters) == 0 {
		return nil, nil
	}
	path := filepath.Join(historyPath(n.home), "copy")
	if err := os.RemoveAll(path); err != nil {
		return nil, err
	}
	_, err := restore.Run(n.life, path, restore.Options{
		Cluster: source, Import: node.ImportOptions{Pinned: n.options.Cluster},
		Warn:    func(text string) { n.log.Warn(text) },
		Inspect: func(*node.Ledger) error { return nil },
	})
	if err != nil {
		return nil, err
	}
	dir, err := datadir.Open(path)
	if err != nil {
		return nil, err
	}
	return walport.OpenUnverified(vfs.OS{}, dir.LogPath(), dir.Genesis)
}

// adopt appends and executes the entries of a copy up to a checkpoint. The caller holds mu.
func (n *Node) adopt(log *wal.Log, b *bootstrap) error {
	k := b.checkpoint
	for n.tip.Index < k.Index {
		end := min(n.tip.Index+executeEntries, k.Index) + 1
		if err := errors.Join(n.life.Err(), n.adoptSome(log, end)); err != nil {
			return err
		}
	}
	root, _, err := n.options.States.Checkpoint(k.Pos())
	if err == nil && root != k.StateRoot {
		err = fmt.Errorf("the entries lead to state %s, a quorum has signed %s", root, k.StateRoot)
	}
	if err != nil {
		return err
	}
	return n.notary.adopted(b, n.prefix.Config())
}

// adoptSome appends and executes the next entries of the copy, at least one and none from end on.
// It also copies their certificates.
func (n *Node) adoptSome(log *wal.Log, end juno.Index) (err error) {
	first, g := n.tip.Index+1, cluster.Group{Tip: n.tip}
	if g.Entries, err = walport.Entries(log, first, end, executeBytes); err != nil {
		return err
	}
	for i := range g.Entries {
		e := &g.Entries[i]
		if err := n.prefix.Append(e); err != nil {
			return err
		}
		g.Tip = juno.Pos{Index: e.Index, Hash: e.ChainHash(g.Tip.Hash)}
	}
	if g.Records, err = walport.Collect(log, first, g.Tip.Index+1, juno.RecordProof); err != nil {
		return err
	}
	if err := n.commit(g); err != nil {
		return err
	}
	return execute(n.options, first-1)
}
