package serve

import (
	"context"
	"fmt"
	"io"

	"juno/internal/serve/backend"
	"juno/server"
)

// Node runs a node of a cluster with the ports that o names, until ctx ends, or the node or a port
// fails. It prints their addresses to out and then calls ready, if that is not nil.
func Node(
	ctx context.Context, s *server.Server, o Options, out io.Writer, ready func() error,
) error {
	node := backend.NewNode(backend.Options{Version: o.Version}, s.Ledger, s.Report)
	defer node.Disconnect()
	fmt.Fprintf(out, "%s of ledger %s listens on %s\n", node.NodeID(), node.Genesis().ID().Short(),
		s.Address())
	ports, err := Start(node, o)
	if err != nil {
		return err
	}
	defer func() { _ = ports.Close() }() // what was asked is answered, or asked again elsewhere
	ports.Announce(out, node.NodeID().String())
	if ready != nil {
		if err := ready(); err != nil {
			return err
		}
	}
	return ports.Wait(ctx)
}
