package backend

import (
	"context"

	"juno"
	"juno/client"
	"juno/cluster/rpc"
	"juno/datadir"
)

// Resign makes the node that runs in a directory give up the leadership, if it leads. It
// returns the node's report once another node leads.
func Resign(ctx context.Context, path string) (*juno.NodeReport, error) {
	if err := WantEntries(path); err != nil {
		return nil, err
	}
	dir, err := datadir.Open(path)
	if err != nil {
		return nil, err
	}
	conn, err := dialOwnNode(dir)
	if err != nil {
		return nil, err
	}
	defer conn.close()
	const within = 2 * client.DefaultTimeout // the node gives up sooner, and says why
	// This request without a payload asks the node to resign; see sharedPort.Admin.
	_, err = askNode[*rpc.Done](ctx, conn, &rpc.Admin{Kind: juno.KindRevolution}, within)
	if err != nil {
		return nil, err
	}
	status, err := askNode[*rpc.Facts](ctx, conn, &rpc.Status{}, within)
	if err != nil {
		return nil, err
	}
	return juno.ReadNodeReport(status.Facts), nil
}
