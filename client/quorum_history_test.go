package client

import (
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/query"
)

// Nodes that are rebuilding their history end a query only if too few others are left.
func TestUnavailableHistoryIsNoRefusal(t *testing.T) {
	places := make([]datadir.Place, 4)
	for i := range places {
		places[i].Path = t.TempDir()
	}
	if _, err := datadir.CreateCluster(places, datadir.Options{}); err != nil {
		t.Fatal(err)
	}
	dir, err := datadir.Open(places[0].Path)
	if err != nil {
		t.Fatal(err)
	}
	proven, err := dir.Memberships(dir.Genesis.ID())
	if err != nil {
		t.Fatal(err)
	}
	m := newMembers(proven)
	var all []said
	for nodes := 1; nodes <= 3; nodes++ {
		all = append(all, said{err: &juno.QueryError{Code: query.StateUnavailable}})
		if err := refusedBy(m, all); query.Unavailable(err) != (nodes == 3) {
			t.Errorf("%d of 4 nodes: %v", nodes, err)
		}
	}
}
