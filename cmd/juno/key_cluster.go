package main

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/serve/backend"
)

// keyStep, if it is set, is called at each step of a change of keys that goes through
// client.OpenKeys. Tests use it to simulate a crash.
var keyStep func(context.Context, client.KeyStep)

// changeKeyOfCluster is changeKey for a cluster.
func changeKeyOfCluster(
	ctx context.Context, c cli.Console, path, name string, change keyChange,
) (err error) {
	dir, err := datadir.Open(path)
	if err != nil {
		return err
	}
	if name, err = backend.SignerName(dir, name); err != nil {
		return err
	}
	keys, err := client.OpenKeys(path, backend.ClientOptions(backendOptions(c), name))
	// A node of the cluster may be running in this directory.
	if errors.Is(err, datadir.ErrLocked) {
		return changeKeyOfHolder(ctx, c, path, name, err, change)
	}
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, keys.Close()) }()
	keys.OnStep, keys.Within = keyStep, backend.ConnectWithin
	o, err := change(keys)
	switch {
	case errors.Is(err, juno.ErrUnknown):
		return fmt.Errorf("%w: give the same command again", err)
	case err != nil:
		return backend.ExplainReach(err, path, keys.Name())
	}
	return sayKeyChange(c, &o)
}

// sayKeyChange prints the outcome of a change of keys, or returns its refusal as an error.
func sayKeyChange(c cli.Console, o *juno.Outcome) error {
	index, r := o.Index, &o.Result
	if r.Status != juno.StatusOK {
		return fmt.Errorf("refused at index %d: %s %s", index, r.Code, juno.Clean(r.Message))
	}
	fmt.Fprintf(c.Out, "done at index %d, with effect from index %d\n", index, index+1)
	if r.Value != "" {
		fmt.Fprintf(c.Err, "warning: %s\n", juno.Clean(r.Value))
	}
	return nil
}
