package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"strings"
	"time"

	"juno"
	"juno/archive"
	"juno/datadir"
	"juno/embedded"
	"juno/internal/cli"
	"juno/objects"
	"juno/shell"
	"juno/snapshot"
	"juno/verify"
	"juno/verify/files"
	"juno/vfs"
)

var archiveVerb = cli.Verb{
	Name:    "archive",
	Summary: "keep the history at another place, such as a bucket, as it grows",
	Help: `  juno archive books --to s3://bucket/ledgers --follow
  juno verify s3://bucket/ledgers
  juno restore s3://bucket/ledgers again --keys saved

Run it beside the ledger or a node: it reads the log, and notes the time of each round in DIR, if
it may, for juno status and the metrics. It writes what is new since the last time, up to the
newest entry that a certificate proves, and nothing twice; with --follow it goes on until SIGINT or
SIGTERM, and then does a final round. Files are never changed or removed, so the bucket may forbid
both. It holds no keys: keep those elsewhere. Buckets are found as juno help dataset says.

Where juno.conf says log_kept = archived, it also reads back what it has written, and notes in DIR
how many entries the node may drop.
`,
	Args:  "DIR",
	Setup: setupArchive,
}

func setupArchive(set *flag.FlagSet) cli.Action {
	to := set.String("to", "", "`directory` or s3://BUCKET/PREFIX")
	follow := set.Bool("follow", false, "go on as the ledger grows")
	every := set.Duration("every", time.Minute, "with --follow, how often to look")
	limit := set.Int("limit", 0, "most `bytes` a second that are sent to a bucket; 0: no limit")
	return func(ctx context.Context, c cli.Console, words []string) (err error) {
		if *to == "" || *every <= 0 {
			return cli.Usagef("want --to, and --every more than 0")
		}
		if err := checkFollow(set, *follow); err != nil {
			return err
		}
		if *limit < 0 || *limit > 0 && !strings.Contains(*to, "://") {
			return cli.Usagef("--limit applies to a bucket only, and cannot be negative")
		}
		o := archive.Options{}
		if o.To, err = objects.Open(*to, vfs.OS{}); err != nil {
			return err
		}
		if *limit > 0 {
			objects.Limit(o.To, *limit)
		}
		ledger, err := openReader(c, words[0])
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, ledger.Close()) }()
		dir := ledger.Directory()
		o.Ledger, o.ID = ledger, dir.Genesis.ID()
		settings, err := dir.Settings(os.LookupEnv)
		if err != nil {
			return err
		}
		shown, record := juno.Index(0), archiveRounds(c, dir.Path)
		refresh := func() error { return refreshReader(c, ledger) }
		return repeat(ctx, c, *follow, *every, refresh, func(ctx context.Context) error {
			bar := shell.NewProgressBar(c.Err, "archiving")
			o.Progress = bar.Report
			last, err := archive.Update(ctx, &o)
			bar.Stop()
			record(last, err)
			if err == nil && last != shown {
				shown = last
				fmt.Fprintf(c.Out, "%s has ledger %s up to entry %d\n", o.To, o.ID, last)
			}
			if settings.LogKept != datadir.KeepUnarchived {
				return err
			}
			noted := noteArchived(ctx, c, &o, dir)
			if noted == nil && errors.Is(err, archive.ErrAhead) {
				return nil // another node archives there, too, and all that is here was read back
			}
			return errors.Join(err, noted)
		})
	}
}

// noteArchived reads back what was archived, and notes in the directory of a node how much of it
// the node may drop.
func noteArchived(
	ctx context.Context, c cli.Console, o *archive.Options, dir *datadir.Directory,
) error {
	after, to, err := archive.Held(ctx, o)
	if err != nil {
		return err
	}
	before, _ := dir.Archived() // a file that is damaged is written again
	if err := dir.SetArchived(datadir.Archived{After: after, To: to}); err != nil {
		return err
	}
	if to != before.To {
		fmt.Fprintf(c.Out, "%s may drop entries up to %d, which were read back\n", dir.Path,
			to.Index)
	}
	last := max(after, to.Index)
	if certified, err := o.Ledger.Certified(ctx); err != nil || last >= certified {
		return err
	}
	return fmt.Errorf("%s does not give back the entries after %d, so %s keeps them: juno verify "+
		"%[1]s says more", o.To, last, dir.Path)
}

var restoreVerb = cli.Verb{
	Name:    "restore",
	Summary: "make a ledger's directory from an archive",
	Help: `  juno restore s3://bucket/ledgers elsewhere                for reading, verifying
  juno restore s3://bucket/ledgers elsewhere --keys saved   for writing, too

Everything is verified on the way, as juno snapshot import does. An archive with a gap is refused
with exit code 3; --partial restores the entries before the gap.
`,
	Args:  "PLACE DIR",
	Setup: setupRestore,
}

func setupRestore(set *flag.FlagSet) cli.Action {
	partial := set.Bool("partial", false, "if the archive has a gap, restore the entries before it")
	return importFlags(set, func(
		ctx context.Context, c cli.Console, words []string, o embedded.ImportOptions,
	) error {
		from, ledger, err := openArchive(ctx, words[0], o.Pinned)
		if err != nil {
			return err
		}
		return takeIn(c, words[0], words[1], o, func(o embedded.ImportOptions) (
			embedded.ImportInfo, error,
		) {
			return embedded.ImportFrom(ctx, words[1], o, func(to snapshot.Receiver) error {
				err := archive.Read(ctx, from, ledger, to, o.Progress)
				if !errors.Is(err, archive.ErrGap) {
					return err
				}
				if !*partial {
					return fmt.Errorf("%w; --partial restores the entries before the gap", err)
				}
				fmt.Fprintf(c.Err, "warning: %v; only the entries before it are restored\n", err)
				return archive.ReadPartial(ctx, from, ledger, to, o.Progress)
			})
		})
	})
}

// openArchive returns a place, and which of the ledgers there is meant.
func openArchive(
	ctx context.Context, path string, pinned juno.ClusterID,
) (objects.Store, juno.ClusterID, error) {
	at, err := objects.Open(path, vfs.OS{})
	if err != nil || pinned != (juno.ClusterID{}) {
		return at, pinned, err
	}
	all, err := archive.Ledgers(ctx, at)
	switch {
	case err != nil:
		return nil, pinned, err
	case len(all) == 0:
		return nil, pinned, fmt.Errorf("%s: %w", path, archive.ErrNone)
	case len(all) > 1:
		names := make([]string, len(all))
		for i := range all {
			names[i] = all[i].String()
		}
		return nil, pinned, fmt.Errorf("%s has several ledgers: name one with --ledger: %s", path,
			strings.Join(names, ", "))
	}
	return at, all[0], nil
}

// isArchive reports whether a directory has parts of an archive.
func isArchive(path string) bool {
	found, err := fs.Glob(os.DirFS(path), strings.Repeat("[0-9a-f]", 2*juno.HashBytes)+"/*-*.juno")
	return err == nil && len(found) > 0
}

// verifyArchive verifies what an archive has, as if it were one export.
func verifyArchive(ctx context.Context, path string, o files.Options) (*verify.Verdict, error) {
	from, ledger, err := openArchive(ctx, path, o.Pinned)
	if err != nil {
		return nil, err
	}
	a := files.NewExportAudit(o)
	return a.Verdict(archive.Read(ctx, from, ledger, a, func(n uint64) {
		if o.Progress != nil {
			o.Progress(int64(n)<<10, 0)
		}
	}))
}
