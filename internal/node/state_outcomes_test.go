package node

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/test/testcluster"
)

// The wrong node has paid twice the amount, so it refuses a payment that the ledger makes.
func TestHealingListsTheWrongOutcomes(t *testing.T) {
	testcluster.Run(t, func(t *testing.T) {
		w := newTown(t, 4, datadir.Options{})
		must(t, w.Nodes[0], "client1", "CreateAccount purse", "CreateAccount shop",
			`SetAccount "purse" floor 0`, "AdjustAccount purse 10%1", "transfer(purse->shop, 1%1)")
		w.Settle()
		w.alter(3)
		paid := must(t, w.Nodes[0], "client1", "CreateAccount other", "transfer(purse->shop, 9%1)")
		testcluster.Await(t, "the healing", func() bool {
			return w.quarantines(3) > 0 && w.Nodes[2].Status().Quarantine == ""
		})
		files, _ := filepath.Glob(filepath.Join(w.Paths[2], quarantineName, "*", "outcomes.txt"))
		if len(files) != 1 {
			t.Fatalf("the lists of wrong outcomes are %q, want one", files)
		}
		got, err := os.ReadFile(files[0])
		want := fmt.Sprintf("entry %d was refused with %s here, and is applied\n", paid[1].Index,
			juno.CodeFunds)
		if err != nil || string(got) != want {
			t.Errorf("the list is %q (%v), want %q", got, err, want)
		}
	})
}
