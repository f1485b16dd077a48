package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"

	"juno"
	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/node"
	"juno/internal/serve/backend"
	"juno/shell"
)

var snapshotVerb = cli.Verb{
	Name:    "snapshot",
	Summary: "create, list, verify, prune, export and import snapshots",
	Help: `  juno snapshot create books
  juno snapshot list books
  juno snapshot verify books/snapshots/00000000000000001000.manifest
  juno snapshot prune books --keep 1
  juno snapshot export books books.juno --whole          with all history; - is standard output
  juno snapshot import books.juno elsewhere
`,
	Verbs: []cli.Verb{
		{
			Name: "create", Args: "DIR", Summary: "write a snapshot of the current state",
			Help:  "  juno snapshot create books\n",
			Setup: cli.NoFlags(createSnapshot),
		},
		listVerb("list"), listVerb("show"),
		{
			Name: "verify", Args: "FILE", Summary: "verify a snapshot offline, like juno verify",
			Help:  "  juno snapshot verify books/snapshots/00000000000000001000.manifest\n",
			Setup: setupVerify,
		},
		{
			Name: "prune", Args: "DIR", Summary: "remove old snapshots, and list the others",
			Help:  "  juno snapshot prune books --keep 1      removes all but the newest\n",
			Setup: setupPrune,
		},
		{
			Name: "export", Args: "DIR FILE",
			Summary: "write a ledger to one file: a snapshot and the entries after it",
			Help: `  juno snapshot export books books.juno
  juno snapshot export books books.juno --whole      all history
  juno snapshot export books books.juno --whole --with-snapshot

--with-snapshot attaches a signed snapshot to the whole history. The file grows by the size of the
compressed state, and a restore with the node's key takes payments sooner.
`,
			Setup: setupExportLedger,
		},
		{
			Name: "import", Args: "FILE DIR", Summary: "create a ledger directory from an " +
				"export file",
			Help: `  juno snapshot import books.juno elsewhere                read-only
  juno snapshot import books.juno elsewhere --keys books   writable after juno promote

This is juno restore, which also takes archives, backups and a point in time.
`,
			Setup: setupImport,
		},
	},
}

// listVerb returns the subcommand that lists snapshots. It has two names, list and show.
func listVerb(name string) cli.Verb {
	return cli.Verb{
		Name: name, Args: "DIR", Summary: "list the snapshots",
		Help: "  juno snapshot " + name + " books\n",
		Setup: cli.NoFlags(func(_ context.Context, c cli.Console, words []string) error {
			return listSnapshots(c, words[0])
		}),
	}
}

func setupPrune(set *flag.FlagSet) cli.Action {
	keep := set.Int("keep", 1, "number of newest snapshots to retain")
	return func(_ context.Context, c cli.Console, words []string) error {
		return pruneSnapshots(c, words[0], *keep)
	}
}

func setupExportLedger(set *flag.FlagSet) cli.Action {
	var r node.ExportRequest
	set.BoolVar(&r.Whole, "whole", false, "export the whole history, from the first entry")
	set.BoolVar(&r.WithSnapshot, "with-snapshot", false,
		"with --whole, attach a snapshot for a quick restore")
	return func(ctx context.Context, c cli.Console, words []string) error {
		if r.WithSnapshot && !r.Whole {
			return cli.Usagef("--with-snapshot needs --whole; any other export begins with a " +
				"snapshot")
		}
		return exportLedger(ctx, c, words[0], words[1], r)
	}
}

func createSnapshot(ctx context.Context, c cli.Console, words []string) error {
	bar := shell.NewProgressBar(c.Err, "writing a snapshot")
	info, err := backend.Snapshot(ctx, backendOptions(c), words[0], bar.Report)
	bar.Stop()
	if err != nil {
		return err
	}
	printSnapshot(c, info)
	return nil
}

func printSnapshot(c cli.Console, s juno.SnapshotInfo) {
	if s.Err != nil {
		fmt.Fprintf(c.Out, "%10d  DAMAGED: %v\n", s.Index, s.Err)
		return
	}
	fmt.Fprintf(c.Out, "%10d  %s  state %s  %d elements, %d bytes, signed by %s  %s\n", s.Index,
		s.Time, s.StateHash.Short(), s.Elements, s.Bytes, s.Signer, s.Path)
}

func listSnapshots(c cli.Console, path string) error {
	dir, err := datadir.Open(path)
	if err != nil {
		return err
	}
	all, err := node.Snapshots(dir)
	if err != nil {
		return err
	}
	if len(all) == 0 {
		fmt.Fprintf(c.Err, "no snapshots yet; create one with: juno snapshot create %s\n", path)
	}
	for _, s := range all {
		printSnapshot(c, s)
	}
	return nil
}

// pruneSnapshots removes old snapshots and lists what is left.
func pruneSnapshots(c cli.Console, path string, keep int) error {
	if keep < 1 {
		return cli.Usagef("--keep %d: want at least 1", keep)
	}
	dir, err := datadir.Open(path)
	if err != nil {
		return err
	}
	if err := node.PruneSnapshots(dir, keep); err != nil {
		return err
	}
	// Only a terminal gets the heading, because scripts expect one snapshot on each line.
	if shell.IsTerminal(c.Out) {
		fmt.Fprintln(c.Out, "retained snapshots:")
	}
	return listSnapshots(c, path)
}

func exportLedger(
	ctx context.Context, c cli.Console, path, file string, r node.ExportRequest,
) (err error) {
	ledger, err := openBooksShowing(c, path)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, ledger.Close()) }()
	exporter, progress := ledger.Internal(), phases{console: c}
	r.Snapshotting, r.Writing = progress.of("writing a snapshot"), progress.of("exporting")
	id := ledger.Directory().Genesis.ID()
	if !isPipeOrDevice(c, file) {
		info, err := exporter.Export(ctx, file, r)
		progress.stop()
		if err != nil {
			return err
		}
		printExport(c, c.Out, file, r, info)
		return printCheck(c.Err, id, file)
	}
	out, err := createOutput(c, file)
	if err != nil {
		return err
	}
	info, err := exporter.ExportTo(ctx, out, r)
	progress.stop()
	if err = out.end(err); err != nil {
		return err
	}
	printExport(c, out.messages, file, r, info)
	return printCheck(c.Err, id, "-")
}

func printExport(
	c cli.Console, w io.Writer, file string, r node.ExportRequest, info node.ExportInfo,
) {
	what := fmt.Sprintf("entries %d to %d", info.From, info.To-1)
	if info.To <= info.From {
		what = "no entries"
	}
	if info.State > 0 {
		what = fmt.Sprintf("the state at %d and %s", info.State, what)
	}
	if info.Attached > 0 {
		what += fmt.Sprintf(" and the state at %d", info.Attached)
	}
	fmt.Fprintf(w, "%s holds %s, %d bytes\n", file, what, info.Bytes)
	if info.State > 0 {
		fmt.Fprintf(c.Err, "note: it has no history up to entry %d, such as the journal; --whole "+
			"exports that too\n", info.State)
	} else if !r.Whole && info.To > info.From {
		fmt.Fprintln(c.Err, "note: it has the whole history, because no snapshot is certified yet")
	} else if r.WithSnapshot && info.Attached == 0 {
		fmt.Fprintln(c.Err, "note: it has no snapshot, because none is certified yet. A restore "+
			"works without it, but takes longer. For a snapshot of a cluster, export again after "+
			"its next checkpoint; the table settings has their interval as checkpoint_every")
	}
}
