package main

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"juno/engines/cometbft"
	"juno/internal/directory/rejection"
	"juno/internal/test/testcluster"
	"juno/internal/test/testcluster/servers"
	"juno/internal/test/testenv"
)

// The reset deletes the wrong state, and another process gets the right one.
func TestResetNodeListsItsWrongOutcomes(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	s := newScene(t, cometbft.Name, 3)
	s.miscompile()
	s.startCluster()
	s.openAccounts()
	refused := s.refusePayment()
	testcluster.Await(t, "the wrong node to stop", func() bool { return !s.Nodes[2].Running() })
	servers.Kill(s.Processes, 3)

	s.programs[3] = os.Args[0]
	s.reset(2)
	testcluster.Await(t, "the comparison", func() bool {
		_, err := os.Stat(filepath.Join(s.path(2), rejection.OutcomesFileName))
		return os.IsNotExist(err)
	})
	files, _ := filepath.Glob(filepath.Join(s.path(2), "quarantine", "*", "outcomes.txt"))
	if len(files) != 1 {
		t.Fatalf("the lists of wrong outcomes are %q, want one", files)
	}
	got, err := os.ReadFile(files[0])
	want := fmt.Sprintf("entry %d was refused with E-FUNDZ here, and is refused with E-FUNDS\n",
		refused)
	if err != nil || string(got) != want {
		t.Errorf("the list is %q (%v), want %q", got, err, want)
	}
}
