package demo

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"

	"juno"
	"juno/client"
	"juno/internal/node"
)

// snapshot waits until every node has a snapshot that a quorum has signed.
func (d *clusterRun) snapshot(ctx context.Context) error {
	d.say("A signed snapshot: these nodes take one every %d entries", checkpointEvery)
	lacks := func(n client.NodeStatus) bool { return n.Err != nil || n.Report.Certified == 0 }
	var at juno.Index
	err := d.await(ctx, "all nodes have a signed snapshot", func(all []client.NodeStatus) bool {
		at = all[0].Report.Certified
		return !slices.ContainsFunc(all, lacks)
	})
	if err != nil {
		return err
	}
	d.printf("a quorum has signed the state at entry %d", at)
	d.conclude(useSnapshots, "a quorum signed the state at entry %d", at)
	return nil
}

// restartFromSnapshot starts a new directory from the newest snapshot of a stopped ledger and the
// entries after it, and compares the two states.
func (s *stage) restartFromSnapshot(ctx context.Context, path string) error {
	file, restarted := path+"-snapshot.juno", path+"-restarted"
	if err := s.quietly(ctx, filepath.Dir(path), "snapshot", "export", path, file); err != nil {
		return err
	}
	err := s.quietly(ctx, filepath.Dir(path), "snapshot", "import", file, restarted)
	if err != nil {
		return err
	}
	wantAt, want, errOriginal := stateOf(ctx, path)
	gotAt, got, errCopy := stateOf(ctx, restarted)
	if err := errors.Join(errOriginal, errCopy); err != nil {
		return err
	}
	if gotAt != wantAt || got != want {
		return fmt.Errorf("%s has state %s at %s, want %s at %s", restarted, got, gotAt, want,
			wantAt)
	}
	s.printf("both have state %s at entry %d", got.Short(), gotAt.Index)
	s.conclude(useSnapshots, "a copy started from the newest snapshot, and reached the same state")
	return nil
}

// stateOf returns the last position of a stopped ledger, and the hash of its state there.
func stateOf(ctx context.Context, path string) (at juno.Pos, state juno.Hash, err error) {
	ledger, err := node.OpenReader(path, node.Options{})
	if err != nil {
		return at, state, err
	}
	at, state, err = ledger.StateHash(ctx)
	return at, state, errors.Join(err, ledger.Close())
}
