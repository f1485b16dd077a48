package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/signal"
	"strings"
	"syscall"

	"juno"
	"juno/internal/admin/enrol"
	"juno/internal/admin/unpack"
	"juno/internal/archive"
	"juno/internal/cli"
	"juno/internal/node"
	"juno/internal/recovery/salvage"
	"juno/internal/serve/backend"
	"juno/snapshot"
	"juno/verify"
)

// sourceHelp ends the help of every subcommand that reads a source.
const sourceHelp = `
DIR may also be a backup, an export or an archive. An export or an archive is verified, and unpacked
into TMPDIR for this run. --ledger refuses any other ledger, with the exit code 3.
`

// exportSuffix ends the usual name of an export.
const exportSuffix = ".juno"

// source is the ledger that a reading subcommand was given: a directory, a backup, a cluster's
// clients' directory, an export or an archive. An example is books.juno with the hash of --ledger.
type source struct {
	path string
	// ledger is the value of --ledger, or nil.
	ledger *string
}

// sourceFlag adds --ledger to a subcommand that reads a source. The caller sets the path.
func sourceFlag(set *flag.FlagSet) *source {
	return &source{ledger: ledgerFlag(set, "read only the ledger with this `hash`")}
}

// isPacked reports whether the source is an export or an archive, which has no keys and accepts no
// writes.
func (s *source) isPacked() bool {
	kind := salvage.KindOf(s.path)
	return kind == salvage.Export || kind == salvage.Archive
}

// describe returns a sentence such as "books.juno is an export".
func (s *source) describe() string {
	return fmt.Sprintf("%s is %s", salvage.NameOf(s.path), salvage.KindOf(s.path))
}

// options returns the options with which the source's directory is opened.
func (s *source) options(c cli.Console) backend.Options {
	o := backendOptions(c)
	o.Name = salvage.NameOf(s.path)
	return o
}

// withDirectory calls use with a directory that has the source's ledger. For an export or an
// archive, that is a verified copy, which is removed afterwards. Any other path is passed on as it
// is. use is not called for another ledger than --ledger names.
func (s *source) withDirectory(
	ctx context.Context, c cli.Console, use func(dir string) error,
) error {
	pinned, err := s.pin()
	if err != nil {
		return err
	}
	if s.isDamagedExport() {
		c.Out = c.Err
		return refuse(c, s.path, salvage.Explain(s.path), "text")
	}
	if !s.isPacked() {
		if err := checkLedger(s.path, pinned); err != nil {
			return s.explain(c, err)
		}
		return use(s.path)
	}
	// SIGPIPE would end the process before it has removed the copy. A write fails instead.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE)
	copied, err := s.unpack(ctx, c, pinned)
	if err != nil {
		return s.explain(c, err)
	}
	if err = s.noteExtent(c, copied); err == nil {
		err = use(copied.Path)
	}
	return errors.Join(err, copied.Remove())
}

// isDamagedExport reports whether the source is a file that is named like an export, or is given
// with --ledger, but is neither an export nor a genesis.
func (s *source) isDamagedExport() bool {
	info, err := os.Stat(s.path)
	meant := strings.HasSuffix(s.path, exportSuffix) || s.ledger != nil && *s.ledger != ""
	if err != nil || !info.Mode().IsRegular() || !meant ||
		salvage.KindOf(s.path) != salvage.Unknown {
		return false
	}
	_, err = enrol.ReadLedger(s.path)
	return err != nil && !errors.Is(err, fs.ErrPermission)
}

// withReader calls use with a reader of the source. It warns of deadlines that have passed.
func (s *source) withReader(
	ctx context.Context, c cli.Console, use func(*node.Ledger) error,
) error {
	return s.withDirectory(ctx, c, func(dir string) error {
		ledger, err := openBooks(s.options(c), dir)
		if err != nil {
			return err
		}
		return errors.Join(use(ledger), ledger.Close())
	})
}

func (s *source) pin() (juno.ClusterID, error) {
	if s.ledger == nil {
		return juno.ClusterID{}, nil
	}
	return parsePin(*s.ledger)
}

// checkLedger returns verify.ErrPin if a directory or a genesis file is of another ledger than
// pinned. The zero hash accepts any ledger.
func checkLedger(path string, pinned juno.ClusterID) error {
	if pinned == (juno.ClusterID{}) {
		return nil
	}
	l, err := enrol.ReadLedger(path)
	if err == nil {
		_, err = verify.FromGenesis(l.Genesis, pinned)
	}
	return err
}

func (s *source) unpack(
	ctx context.Context, c cli.Console, pinned juno.ClusterID,
) (*unpack.Copy, error) {
	from, err := salvage.Identify(ctx, s.path, pinned, pinned, warnTo(c))
	if err != nil {
		return nil, err
	}
	progress := phases{console: c}
	defer progress.stop()
	// Update makes a wrong client signature or checkpoint an error. A restore accepts these, so
	// that they cannot prevent a recovery, but a reader must get no row from a changed history.
	return unpack.NewCopy(ctx, &salvage.History{Source: from}, node.ImportOptions{
		Pinned: pinned, Update: true,
		Progress: func(n uint64) { progress.report("verifying", int(n), 0) },
		Open:     node.Options{Warn: warnTo(c), Progress: progress.of("executing")},
	})
}

// explain adds the remedy to the error of a source that could not be read. A source that is changed
// or of another ledger gives cli.ExitVerify.
func (s *source) explain(c cli.Console, err error) error {
	switch {
	case unpack.IsFull(err):
		return fmt.Errorf("%w; set TMPDIR to a folder with space for the whole ledger", err)
	case errors.As(err, new(*verify.ClaimError)):
		err = fmt.Errorf("%w. %s", err, unprovenExportAdvice)
	case errors.Is(err, archive.ErrNone) && s.ledger != nil && *s.ledger != "":
		// The archive has only other ledgers.
	case !errors.Is(err, verify.ErrPin) && !errors.Is(err, node.ErrNotProven) &&
		!errors.Is(err, snapshot.ErrCorrupt):
		return err
	}
	// Standard output stays empty, because a program may take it for rows.
	c.Out = c.Err
	return refuse(c, salvage.NameOf(s.path), err, "text")
}

// noteExtent says where the history of an unpacked source ends, and what it lacks before. No report
// on it can include a later entry, whatever dates the report names.
func (s *source) noteExtent(c cli.Console, copied *unpack.Copy) error {
	ledger, err := openPresent(c, copied.Path)
	if err != nil {
		return err
	}
	head, unpinned := ledger.Head(), ""
	if !copied.Verdict.Pinned {
		unpinned = fmt.Sprintf(". Its ledger %s is not pinned; --ledger does that",
			copied.Cluster.Short())
	}
	fmt.Fprintf(c.Err, "note: %s that ends with entry %d of %s, and lacks anything later%s\n",
		s.describe(), head.Index, head.Time, unpinned)
	if copied.State > 0 {
		fmt.Fprintf(c.Err, "note: %s has the state after entry %d, but not the history up to it. "+
			"For that, ask for an export from: juno snapshot export DIR FILE --whole\n",
			salvage.NameOf(s.path), copied.State)
	}
	return ledger.Close()
}
