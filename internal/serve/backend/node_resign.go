package backend

import (
	"context"

	"juno"
	"juno/client"
	"juno/cluster/rpc"
	"juno/datadir"
)

// Resign makes the node that runs in a directory hand over, if it leads, and returns its report
// once another node does.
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
