package backend

import (
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/node"
)

func TestHighestNumberFollowsTheLog(t *testing.T) {
	path := t.TempDir()
	if _, err := datadir.Create(path, datadir.Options{Clients: []string{"a", "b"}}); err != nil {
		t.Fatal(err)
	}
	ledger, err := node.Open(path, node.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer ledger.Close()
	var used usedNumbers
	for _, step := range []struct {
		client       string
		number, want juno.RequestID // want is of client a
	}{{"b", 7, 0}, {"a", 50, 50}, {"b", 90, 50}, {"a", 40, 50}, {"a", 60, 60}} {
		c, err := ledger.Client(step.client)
		if err == nil {
			_, err = c.SubmitEachAt(t.Context(), step.number, []string{"ObserveAccounts"},
				juno.Single, nil)
		}
		if err != nil {
			t.Fatal(err)
		}
		if got, err := used.highest(t.Context(), ledger, "a"); err != nil || got != step.want {
			t.Errorf("after %+v: %d, %v", step, got, err)
		}
	}
}
