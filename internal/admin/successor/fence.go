package successor

import (
	"context"
	"errors"
	"os"
	"time"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/admin/cosign"
	"juno/internal/directory/recovery"
)

// fenceTry is the time limit for sending the halt to a predecessor's nodes, and also for
// collecting their reports.
const fenceTry = 2 * time.Second

// Fence halts the predecessor's nodes permanently, by sending them the signed halt in the genesis
// of the successor's directory dir. It repeats that until all nodes are halted or ctx ends, and
// returns their last reports. It connects with the key of one of the predecessor's administrators
// in dir, which is the first of by if that names any.
func Fence(
	ctx context.Context, dir *datadir.Directory, by []string, as client.Options,
) (_ []client.NodeStatus, err error) {
	g := dir.Genesis
	head, err := recovery.Recovered(dir.Path, g)
	if err != nil {
		return nil, err
	}
	keys, err := cosign.AdminKeys(dir.Path, by, head.Members)
	if err != nil {
		return nil, err
	}
	as.Key = &keys[0]
	path, err := os.MkdirTemp("", "juno-fence-")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(path)) }()
	if err := predecessorDirectory(path, dir, head); err != nil {
		return nil, err
	}
	c, err := client.Connect(context.WithoutCancel(ctx), path, as)
	if err != nil {
		return nil, err
	}
	defer c.Close()
	halt := g.Recoveries[len(g.Recoveries)-1].Halt().Payload()
	for {
		// An exchange is not cut short, so that the last reports are complete.
		try, cancel := context.WithTimeout(context.WithoutCancel(ctx), fenceTry)
		_ = c.Admin(try, juno.KindMode, halt) // the reports say who has obeyed
		cancel()
		try, cancel = context.WithTimeout(context.WithoutCancel(ctx), fenceTry)
		nodes := c.Status(try)
		cancel()
		all := true
		for i := range nodes {
			all = all && Fenced(&nodes[i])
		}
		if all {
			return nodes, nil
		}
		select {
		case <-ctx.Done():
			return nodes, nil
		case <-time.After(fenceTry / 10):
		}
	}
}

// Fenced reports whether a node says that it is halted permanently.
func Fenced(n *client.NodeStatus) bool {
	return n.Err == nil && n.Report.Halted && n.Report.ModeChange == juno.FinalNonce
}

// Runs reports whether a node has answered, even if only to refuse the administrator's key.
func Runs(n *client.NodeStatus) bool {
	return n.Err == nil || errors.Is(n.Err, client.ErrNotAdmitted)
}

// predecessorDirectory makes a clients' directory of the predecessor in path, without keys. of
// is the successor's directory, from which the transport is taken.
func predecessorDirectory(path string, of *datadir.Directory, head *recovery.Head) error {
	settings, err := of.Settings(os.LookupEnv)
	if err != nil {
		return err
	}
	dir, err := datadir.Begin(path, of.Genesis.Predecessor())
	if err != nil {
		return err
	}
	err = errors.Join(dir.SetTransport(settings.Transport), dir.NoteEpochs(head.Epochs))
	if err != nil {
		return errors.Join(err, dir.Abandon())
	}
	return dir.Finish()
}
