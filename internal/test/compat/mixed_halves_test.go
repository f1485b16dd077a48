package compat

import (
	"fmt"
	"testing"

	"juno/internal/test/testenv"
)

// Every quorum of two released and two current nodes has both kinds. The batch and its rows are
// long enough to be compressed.
func TestHalfOfTheNodesAreReleased(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	programs := []program{lastRelease.program(t), current(t)}
	for _, transport := range []string{"zmq", "tls"} {
		for i, leader := range []string{"released", "current"} {
			t.Run(fmt.Sprint(transport, "/", leader), func(t *testing.T) {
				c := newCluster(t, programs[0], "--transport", transport)
				c.start(t, programs[i], 1, 2)
				c.start(t, programs[1-i], 3, 4)
				openAccounts(t, programs[0], c)
				for n, client := range programs {
					useCluster(t, client, c, n*paidPerUse)
					rows := client.shell(t, c.as("bank"), "batch test:500 ObserveAccount bob",
						"SELECT * FROM log LIMIT 500")
					if got := len(rows[len(rows)-1]); got != 500 {
						t.Errorf("%d rows, want 500", got)
					}
				}
			})
		}
	}
}
