package servers

import (
	"io"
	"testing"
	"time"

	"juno/datadir"
	"juno/internal/serve/backend"
	"juno/internal/test/testcluster"
)

// The nodes are close to each other, so their round trips say nothing about the caller's.
func TestStatusWaitsForADistantMember(t *testing.T) {
	testcluster.Run(t, func(t *testing.T) {
		c := Start(t, 4, datadir.Options{Clients: []string{"bank"}})
		<-time.After(3 * time.Second)
		testcluster.NetworkOf(t).Delay(testcluster.Clients, 4, 330*time.Millisecond)
		testcluster.NetworkOf(t).Delay(4, testcluster.Clients, 330*time.Millisecond)
		k, err := backend.Connect(t.Context(), backend.Options{Err: io.Discard}, c.Paths[0], "")
		if err != nil {
			t.Fatal(err)
		}
		defer k.Close()
		for _, n := range k.DistantNodes(t.Context()) {
			if n.Err != nil {
				t.Errorf("%s: %v", n.Node.ID, n.Err)
			}
		}
	})
}
