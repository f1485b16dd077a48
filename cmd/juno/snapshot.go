package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"

	"juno"
	"juno/datadir"
	"juno/db/audit"
	"juno/embedded"
	"juno/internal/cli"
	"juno/internal/keys/cosign"
	"juno/shell"
	"juno/verify"
)

var snapshotVerb = cli.Verb{
	Name:    "snapshot",
	Summary: "create, list, verify, prune, export and import snapshots",
	Help: `  juno snapshot create books
  juno snapshot list books
  juno snapshot verify books/snapshots/00000000000000001000.manifest
  juno snapshot prune books --keep 1
  juno snapshot export books books.juno                  - is standard output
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
			Name: "prune", Args: "DIR", Summary: "remove old snapshots",
			Help:  "  juno snapshot prune books --keep 1      removes all but the newest\n",
			Setup: setupPrune,
		},
		{
			Name: "export", Args: "DIR FILE",
			Summary: "write a ledger to one file: a snapshot and the entries after it",
			Help: `  juno snapshot export books books.juno
  juno snapshot export books books.juno --whole      all history
`,
			Setup: setupExportLedger,
		},
		{
			Name: "import", Args: "FILE DIR", Summary: "create a ledger directory from an " +
				"export file",
			Help: `  juno snapshot import books.juno elsewhere                read-only
  juno snapshot import books.juno elsewhere --keys books   writable
`,
			Setup: setupImport,
		},
	},
}

// listVerb is the verb that lists snapshots, which has two names.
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
	whole := set.Bool("whole", false, "export the whole history, from the first entry")
	return func(ctx context.Context, c cli.Console, words []string) error {
		return exportLedger(ctx, c, words[0], words[1], *whole)
	}
}

// unprovenExportAdvice is for an export in which nothing is wrong, and whose state lacks a proof.
const unprovenExportAdvice = "Default exports of clusters of release 5d3b088 are like this. " +
	"Export again from an upgraded node. If this file is all you have and you trust its source: " +
	"juno snapshot import --trust-state"

func setupImport(set *flag.FlagSet) cli.Action {
	trust := set.Bool("trust-state", false,
		"accept a state that one node has signed and no quorum has certified")
	return importFlags(set, func(
		ctx context.Context, c cli.Console, words []string, o embedded.ImportOptions,
	) error {
		o.TrustState = *trust
		return takeIn(c, words[0], words[1], o, func(o embedded.ImportOptions) (
			embedded.ImportInfo, error,
		) {
			info, err := embedded.Import(ctx, words[0], words[1], o)
			if errors.As(err, new(*verify.ClaimError)) {
				err = fmt.Errorf("%w. %s", err, unprovenExportAdvice)
			}
			return info, err
		})
	})
}

// importFlags adds the flags of verbs that make a directory of what is kept elsewhere.
func importFlags(
	set *flag.FlagSet,
	run func(context.Context, cli.Console, []string, embedded.ImportOptions) error,
) cli.Action {
	ledger := set.String("ledger", "", "require the ledger with this `hash`")
	known := set.String("known", "", knownUsage)
	memory := memoryFlag(set)
	keys := set.String("keys", "",
		"copy keys and settings from this `directory`, to resume writing")
	return func(ctx context.Context, c cli.Console, words []string) error {
		if err := refuseEmpty(set, "ledger", "known", "keys"); err != nil {
			return err
		}
		pinned, err := parsePin(*ledger)
		if err != nil {
			return err
		}
		at, err := parseKnown(*known)
		if err != nil {
			return err
		}
		return run(ctx, c, words, embedded.ImportOptions{
			Pinned: pinned, Known: at, Keys: *keys, StateBytesMax: memory(),
		})
	}
}

func createSnapshot(ctx context.Context, c cli.Console, words []string) (err error) {
	ledger, err := openLedger(c, words[0])
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, ledger.Close()) }()
	bar := shell.NewProgressBar(c.Err, "writing a snapshot")
	info, err := ledger.Snapshot(ctx, bar.Report)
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
	all, err := embedded.Snapshots(dir)
	if err != nil {
		return err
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
	if err := embedded.PruneSnapshots(dir, keep); err != nil {
		return err
	}
	return listSnapshots(c, path)
}

func exportLedger(ctx context.Context, c cli.Console, path, file string, whole bool) (err error) {
	ledger, err := openBooks(c, path)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, ledger.Close()) }()
	if !isThere(c, file) {
		info, err := ledger.Export(ctx, file, whole)
		if err == nil {
			printExport(c.Out, file, info)
		}
		return err
	}
	out, err := createOutput(c, file)
	if err != nil {
		return err
	}
	info, err := ledger.ExportTo(ctx, out, whole)
	if err = out.end(err); err == nil {
		printExport(out.messages, file, info)
	}
	return err
}

func printExport(w io.Writer, file string, info embedded.ExportInfo) {
	what := fmt.Sprintf("entries %d to %d", info.From, info.To-1)
	if info.To <= info.From {
		what = "no entries"
	}
	if info.State > 0 {
		what = fmt.Sprintf("the state at %d and %s", info.State, what)
	}
	fmt.Fprintf(w, "%s holds %s, %d bytes\n", file, what, info.Bytes)
}

// takeIn makes a ledger in path of what is at another place, and says what became of it.
func takeIn(
	c cli.Console, from, path string, o embedded.ImportOptions,
	read func(embedded.ImportOptions) (embedded.ImportInfo, error),
) error {
	bar := shell.NewProgressBar(c.Err, "importing")
	o.Progress = func(n uint64) { bar.Report(int(n), 0) }
	info, err := read(o)
	bar.Stop()
	if errors.Is(err, embedded.ErrNotProven) || errors.Is(err, verify.ErrPin) {
		return refuse(c, from, err, "text")
	}
	if errors.Is(err, audit.ErrMemory) {
		return fmt.Errorf("%w; --memory raises that", err)
	}
	if err != nil {
		return err
	}
	printImport(c, path, info)
	party, err := cosign.Open(path, nil)
	if err == nil && info.CanWrite && len(party.Members().Voters) > 1 {
		fmt.Fprintf(c.Err, "warning: %s has the key of a cluster's node, and has forgotten its "+
			"votes: do not start it. Use juno node recover, or without a quorum juno recover\n",
			path)
	}
	return nil
}

func printImport(c cli.Console, path string, info embedded.ImportInfo) {
	pinned := ""
	if !info.Verdict.Pinned {
		pinned = " (not pinned)"
	}
	fmt.Fprintf(c.Out, "ledger %s%s in %s, up to %d/%s\n", info.Cluster, pinned, path,
		info.Tip.Index, info.Tip.Hash)
	if missing := info.Verdict.Missing; missing != nil {
		fmt.Fprintf(c.Out, "trusted, not proven: %s\n", juno.Clean(missing.Error()))
	}
	if info.State > 0 {
		fmt.Fprintf(c.Out, "it holds no history before %d: AS OF an earlier index is an error\n",
			info.State)
	}
	if !info.CanWrite {
		fmt.Fprintln(c.Out, "it has no node key: it can be read and verified only")
	}
}
