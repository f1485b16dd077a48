package backend

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/cluster/rpc"
	"juno/cluster/unfit"
	"juno/datadir"
	"juno/internal/archive/archivefile"
)

// RunsNode reports whether another process runs the node of a directory.
func RunsNode(dir *datadir.Directory) bool {
	conn, err := dialOwnNode(dir)
	if err == nil {
		conn.close()
	}
	return err == nil
}

// CheckCommitting returns an error if a process serves the directory of a primary, and cannot
// commit in its archive now. It asks that process, whose credentials and network may differ from
// the caller's, and gives it a few seconds.
func CheckCommitting(ctx context.Context, dir *datadir.Directory) error {
	// A gateway that has started during an outage waits for the archive as a standby does.
	if HasStandby(dir.Path) {
		return errors.New(unfit.ArchiveDown)
	}
	conn, err := dialOwnNode(dir)
	if err != nil {
		return nil // nothing runs there
	}
	defer conn.close()
	const within = archivefile.AnswerWithin
	status, err := askNode[*rpc.Facts](ctx, conn, &rpc.Status{}, within)
	if err == nil {
		if r := juno.ReadNodeReport(status.Facts); r.Stalled != "" {
			return errors.New(juno.Clean(r.Stalled))
		}
		// An idle primary notices an outage only at its next beat. This makes it ask the archive.
		_, err = askNode[*rpc.Positioned](ctx, conn, &rpc.Position{}, within)
	}
	switch {
	case errors.Is(err, errNodeGone):
		return nil
	case errors.Is(err, errNodeSilent):
		return fmt.Errorf("it or its archive has not answered for %s", within)
	}
	return err
}
