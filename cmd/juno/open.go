package main

import (
	"context"
	"errors"
	"flag"
	"path/filepath"
	"slices"
	"strings"

	"juno/internal/admin/restore"
	"juno/internal/admin/unpack"
	"juno/internal/cli"
	"juno/internal/node"
	"juno/internal/recovery/salvage"
	"juno/internal/serve/backend"
	"juno/internal/sys/tempdir"
	"juno/verify"
)

// backendOptions returns the options with which this program opens ledgers.
func backendOptions(c cli.Console) backend.Options {
	return backend.Options{Version: version, Err: c.Err}
}

// unlimitedOptions is backendOptions with the highest limits on a query's time and rows, for a
// subcommand that runs no query of a user.
func unlimitedOptions(c cli.Console) backend.Options {
	o := backendOptions(c)
	o.Lookup = unpack.Unlimited
	return o
}

// openLedger opens a directory, and starts its node.
func openLedger(c cli.Console, path string) (*node.Ledger, error) {
	return backend.OpenLedger(backendOptions(c), path)
}

// openPresent opens a directory without writing to it, for a subcommand that queries no history.
func openPresent(c cli.Console, path string) (*node.Ledger, error) {
	return backend.OpenPresent(backendOptions(c), path)
}

// openBooks opens a directory without writing to it, for a subcommand that shows or exports
// balances. It warns of deadlines that have passed.
func openBooks(o backend.Options, path string) (*node.Ledger, error) {
	ledger, err := backend.OpenReader(o, path)
	if err != nil {
		return nil, err
	}
	return warnOfBooks(o, ledger)
}

// openBooksShowing is openBooks for a long task that queries no history. If the directory must
// first be replayed, as a backup must, it shows the progress even if standard error is no terminal.
func openBooksShowing(c cli.Console, path string) (*node.Ledger, error) {
	if err := backend.WantEntries(path); err != nil {
		return nil, err
	}
	progress := phases{console: c}
	o := node.Options{Warn: warnTo(c), Progress: progress.of("replaying the log")}
	ledger, err := node.OpenPresent(path, o)
	progress.stop()
	if err != nil {
		return nil, err
	}
	return warnOfBooks(backendOptions(c), ledger)
}

// warnOfBooks warns if the cluster's node in a reader's directory may be out of date, warns of
// overdue pending entries, and returns the reader. If the check for those entries fails, it closes
// the reader.
func warnOfBooks(o backend.Options, ledger *node.Ledger) (*node.Ledger, error) {
	backend.WarnStale(o, ledger)
	if _, err := backend.WarnOverdue(o, ledger); err != nil {
		return nil, errors.Join(err, ledger.Close())
	}
	return ledger, nil
}

// connect connects to the cluster of a clients' directory as the named client. It does not wait for
// the nodes to respond.
func connect(ctx context.Context, c cli.Console, path, name string) (*backend.Remote, error) {
	return backend.Connect(ctx, backendOptions(c), path, name)
}

// readerFlag adds --as to a subcommand that reads from a cluster with --connect.
func readerFlag(set *flag.FlagSet) *string {
	return set.String("as", "", "with --connect, read as the client with this `name`")
}

// checkReader refuses --as without --connect. It would be ignored, because a directory is read
// without any client's scope.
func checkReader(set *flag.FlagSet) error {
	if cli.GivenFlags(set)["as"] && set.Lookup("connect").Value.String() == "" {
		return cli.Usagef("--as needs --connect")
	}
	return refuseEmpty(set, "as")
}

// actAs returns the named client of a ledger. An empty name stands for the directory's only client.
func actAs(ledger *node.Ledger, name string) (*node.Client, error) {
	name, err := backend.SignerName(ledger.Directory(), name)
	if err != nil {
		return nil, err
	}
	return ledger.Client(name)
}

// place splits the positional arguments of a subcommand that is called as DIR [ARG] or as --connect
// DIR [ARG]. It returns DIR and ARG. word is the name of ARG in the usage error, or "" if the
// subcommand takes no ARG.
func place(words []string, connect, word string) (path, value string, err error) {
	want, all := 1, words
	if word != "" {
		want = 2
	}
	if connect != "" {
		all = append([]string{connect}, words...)
	}
	if len(all) != want {
		return "", "", cli.Usagef("want %s, or %s", strings.TrimSpace("DIR "+word),
			strings.TrimSpace("--connect DIR "+word))
	}
	return all[0], strings.Join(all[1:], ""), nil
}

// withCluster connects to the cluster of the clients' directory o.Sources[0], makes that cluster
// the source of the restore o, and calls use.
func withCluster(
	ctx context.Context, c cli.Console, name string, o *restore.Options, use func() error,
) error {
	cluster, err := connect(ctx, c, o.Sources[0], name)
	if err != nil {
		return err
	}
	defer cluster.Close()
	if _, err := verify.FromGenesis(cluster.Genesis(), o.Import.Pinned); err != nil {
		return refuse(c, o.Sources[0], err, "text")
	}
	if err := cluster.AwaitWithin(ctx, salvage.QuorumWithin); err != nil {
		return err
	}
	o.Cluster, o.Import.Pinned = cluster.Client, cluster.Genesis().ID()
	return use()
}

// withDownload restores the cluster of the clients' directory *path into a temporary directory,
// sets *path to that verified copy, and calls use. It removes the copy afterwards.
func withDownload(
	ctx context.Context, c cli.Console, name string, path *string, use func() error,
) error {
	scratch, err := tempdir.New()
	if err != nil {
		return err
	}
	defer scratch.Remove()
	o := restore.Options{Sources: []string{*path}, Warn: warnTo(c)}
	// restore.Run requires this function, but there is nothing to inspect here.
	o.Inspect = func(*node.Ledger) error { return nil }
	*path = filepath.Join(scratch.Path, "copy-of-"+filepath.Base(*path))
	err = withCluster(ctx, c, name, &o, func() error {
		_, err := restore.Run(ctx, *path, o)
		return err
	})
	if err != nil {
		return err
	}
	return use()
}

// withDownloads applies withDownload to each of paths that is a clients' directory.
func withDownloads(ctx context.Context, c cli.Console, paths []string, use func() error) error {
	i := slices.IndexFunc(paths, backend.IsClientDirectory)
	if i < 0 {
		return use()
	}
	return withDownload(ctx, c, "", &paths[i], func() error {
		return withDownloads(ctx, c, paths[i+1:], use)
	})
}
