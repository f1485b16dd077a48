package demo

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"juno/internal/node/server"
	"juno/internal/serve/backend"
)

// reopen starts the nodes again and ends in the shell. The first node serves the ports, as the node
// of an application does. It runs in this process, because only the demo may choose other ports if
// the usual ones are taken, and generate a token where the system needs one.
func (d *clusterRun) reopen(ctx context.Context) (err error) {
	first := d.nodes[0]
	if err := d.installKey(first); err != nil {
		return fmt.Errorf("give %s the key of %s: %w", first.id, clientName, err)
	}
	own, err := server.Open(first.path, server.Options{
		Software: "juno " + d.tools.Version, Context: ctx,
	})
	if err != nil {
		return fmt.Errorf("start %s: %w", first.id, err)
	}
	served := backend.NewNode(d.backendOptions(), own.Ledger, own.Report)
	defer func() {
		served.Disconnect()
		d.disconnect()
		err = errors.Join(err, own.Close(), d.stopAll())
	}()
	if err := d.start(ctx, d.nodes[1:]); err != nil {
		return errors.Join(err, d.dead())
	}
	if _, err := d.leader(ctx); err != nil {
		return err
	}
	fmt.Fprintf(d.Out, "\nThe %d nodes run again, until you leave. Another terminal can join:\n",
		len(d.nodes))
	fmt.Fprintf(d.Out, "juno shell --connect %s; juno status --connect %s\n", d.path, d.path)
	fmt.Fprintf(d.Out, "The ports below are those of %s, so their callers trust that node.\n"+
		"The shell compares the rows of several nodes, and so does juno gateway --connect.\n",
		first.id)
	return d.open(ctx, d.shell, served)
}

// installKey copies the client's key into the directory of a node. The node needs it to ask the
// other nodes for their signatures under the results in its receipts.
func (d *clusterRun) installKey(n *member) error {
	name := filepath.Join("keys", clientName+".key")
	key, err := os.ReadFile(filepath.Join(d.path, name))
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Join(n.path, "keys"), 0o700); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(n.path, name), key, 0o600)
}
