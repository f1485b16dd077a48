package node

import (
	"os"
	"path/filepath"
	"testing"

	"juno"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// epochs returns what Epochs does, with what was still on its way to the disk of the node.
func (w *town) epochs(id juno.NodeID, from uint32) ([]juno.EpochChange, error) {
	l := w.Nodes[id-1]
	if err := l.node.Flush(w.context()); err != nil {
		return nil, err
	}
	return l.Epochs(from)
}

// Who begins with the genesis must be able to follow the membership, also where the log that the
// changes are in was dropped.
func TestEpochsOutliveTheLog(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testEpochsOutliveTheLog)
}

func testEpochsOutliveTheLog(t *testing.T) {
	w := &town{t: t, limits: consensus.DefaultLimits(), drops: true}
	w.build(4, datadir.Options{Admins: []string{"ann"}, CheckpointEvery: 100})
	w.change(1, juno.Demote(4), nil)
	w.change(2, juno.Promote(4), nil)
	for range 10 {
		w.submit(2, 200, juno.Single)
	}
	w.dropped(100)
	const id = 1
	check := func(when string) {
		t.Helper()
		all, err := w.epochs(id, 0)
		if err != nil || len(all) != 2 {
			t.Errorf("%s: proofs of %d epochs, want 2: %v", when, len(all), err)
		}
		m, err := w.Nodes[id-1].dir.Memberships(juno.ClusterID{})
		if err != nil || m.Newest().Config().Epoch != 2 {
			t.Errorf("%s: the directory does not prove the members of epoch 2: %v", when, err)
		}
	}
	check("running")
	w.Stop(id)
	w.Start(id)
	check("opened again")
	w.change(2, juno.Demote(4), nil)
	w.Settle()
	if all, err := w.epochs(id, 1); err != nil || len(all) != 2 {
		t.Errorf("proofs of %d epochs after the first, want 2: %v", len(all), err)
	}
}

// The file of another node may know more than the log: who has missed that all others have other
// keys is told to take it. Where the log has dropped epochs it is not for more than those.
func TestEpochsOfAnotherNode(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testEpochsOfAnotherNode)
}

func testEpochsOfAnotherNode(t *testing.T) {
	w := &town{t: t, limits: consensus.DefaultLimits(), drops: true}
	w.build(5, datadir.Options{Admins: []string{"ann"}, CheckpointEvery: 100})
	w.change(1, juno.Demote(5), nil)
	for range 10 {
		w.submit(2, 200, juno.Single)
	}
	w.dropped(100)
	const id = 4
	w.Stop(id)
	w.change(2, juno.Promote(5), nil)
	if _, err := w.epochs(1, 0); err != nil {
		t.Fatal(err)
	}
	if err := w.Nodes[0].log.noteEpochs(); err != nil {
		t.Fatal(err)
	}
	file, err := os.ReadFile(filepath.Join(w.Paths[0], epochsName))
	if err != nil {
		t.Fatal(err)
	}
	err = os.WriteFile(filepath.Join(w.Paths[id-1], epochsName), file, 0o600)
	if err != nil {
		t.Fatal(err)
	}
	w.Start(id)
	w.Settle()
	if all, err := w.epochs(id, 0); err != nil || len(all) != 2 {
		t.Errorf("proofs of %d epochs, want 2: %v", len(all), err)
	}
}
