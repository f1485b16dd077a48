package node

import (
	"cmp"
	"os"
	"path/filepath"
	"testing"

	"juno/datadir"
	"juno/db/state"
	"juno/internal/directory/walport"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// A node announces the checkpoints in its log, however it has come by its state.
func TestEveryCopyCanSendItsCheckpoints(t *testing.T) {
	testenv.Slow(t)
	check := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	original, standby := t.TempDir(), t.TempDir()
	check(datadir.Create(original, datadir.Options{Open: true, CheckpointEvery: 10}))
	for range 2 {
		l := open(t, original)
		before := l.Head().Index
		for range 13 {
			must(t, l, "operator", "ObserveAccounts")
		}
		// The commands do not wait for the checkpoint among them.
		testcluster.Await(t, "the certificate of the checkpoint", func() bool {
			return len(walport.Checkpoints(l.log.wal(), before+1, 0)) > 0
		})
		export := filepath.Join(t.TempDir(), "export")
		check(l.Export(t.Context(), export, true))
		check(nil, l.Close())
		check(Import(t.Context(), export, standby, ImportOptions{Update: true, Keys: original}))
	}
	sends := func(name, path string) {
		l := open(t, path)
		must(t, l, "operator", "ObserveAccounts")
		all := walport.Checkpoints(l.log.wal(), 0, 0)
		if len(all) < 2 {
			t.Fatalf("%s has %d checkpoints", name, len(all))
		}
		for _, k := range all {
			elements, err := (*states)(l).Elements(k.Index)
			check(nil, err)
			var set state.SetHash
			for e, failed := range elements {
				set.Add(e.Key, e.Value)
				err = cmp.Or(err, failed)
			}
			if err != nil || set.Hash() != k.StateRoot {
				t.Errorf("%s does not send the state at %d: %v", name, k.Index, err)
			}
		}
		check(nil, l.Close())
	}
	sends("an updated standby", resumeCopy(t, standby))

	check(nil, os.RemoveAll(filepath.Join(original, stateName)))
	sends("a state that a start has rebuilt", original)

	check(nil, os.RemoveAll(filepath.Join(original, stateName)))
	scrubbed, err := Open(original, Options{ReadOnly: true})
	check(nil, err)
	check(nil, scrubbed.Close())
	sends("a state that a scrub has rebuilt", original)
}
