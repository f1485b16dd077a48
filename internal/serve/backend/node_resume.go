package backend

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/client"
	"juno/cluster/rpc"
	"juno/datadir"
)

// ResumeRunning logs an approved resume through the socket of the node that runs in a directory,
// and returns when it is committed.
func ResumeRunning(ctx context.Context, dir *datadir.Directory, change *juno.ModeChange) error {
	conn, err := dialOwnNode(dir)
	if err != nil {
		return fmt.Errorf("%w; stop the process that has it open, and repeat the command", err)
	}
	defer conn.close()
	request := &rpc.Admin{Kind: juno.KindMode, Payload: change.Payload()}
	_, err = askNode[*rpc.Done](ctx, conn, request, client.DefaultTimeout)
	if errors.Is(err, errNodeGone) || errors.Is(err, errNodeSilent) {
		return fmt.Errorf("%w: %w; repeat the command", juno.ErrUnknown, err)
	}
	return err
}
