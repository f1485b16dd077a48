package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/archive"
	"juno/datadir"
	"juno/embedded"
	"juno/internal/cli"
	"juno/internal/recovery"
	"juno/internal/recovery/salvage"
	"juno/internal/storage/partname"
	"juno/objects"
	"juno/shell"
	"juno/snapshot"
	"juno/verify"
	"juno/verify/files"
	"juno/vfs"
)

var archiveVerb = cli.Verb{
	Name:    "archive",
	Summary: "archive the log incrementally to a directory or S3",
	Help: `  juno archive books --to s3://bucket/ledgers --follow
  juno verify s3://bucket/ledgers
  juno restore s3://bucket/ledgers again --keys saved

Run it on the machine of the ledger or of a node. It appends the new entries to the archive, up to
the newest certified one. If DIR is writable, it records the time of each round there, for juno
status and the metrics. --follow repeats until SIGINT or SIGTERM, and then runs a final round. Files
are never modified or deleted, so the bucket may forbid both. The archive contains no keys: back
those up separately. For S3 settings, see juno help dataset.

With log_kept = archived in juno.conf, it also reads back what it wrote, and records in DIR how many
entries the node may drop.
`,
	Args:  "DIR",
	Setup: setupArchive,
}

func setupArchive(set *flag.FlagSet) cli.Action {
	to := set.String("to", "", "`directory` or s3://BUCKET/PREFIX")
	follow := set.Bool("follow", false, "keep running as the ledger grows")
	every := set.Duration("every", time.Minute, "polling interval with --follow")
	limit := set.Int("limit", 0, "upload rate limit in `bytes` per second; 0 is unlimited")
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
		if err := refuseRetired(dir); err != nil {
			return err
		}
		o.Ledger, o.ID = ledger, dir.Genesis.ID()
		settings, err := dir.Settings(os.LookupEnv)
		if err != nil {
			return err
		}
		shown, record := juno.Index(0), archiveRounds(c, dir.Path)
		refresh := func() error { return cmp.Or(refuseRetired(dir), refreshReader(c, ledger)) }
		return repeat(ctx, c, *follow, *every, refresh, func(ctx context.Context) error {
			bar := shell.NewProgressBar(c.Err, "archiving")
			o.Progress = bar.Report
			last, err := archive.Update(ctx, &o)
			bar.Stop()
			record(last, err)
			if err == nil && shown == 0 && ledger.Dropped() > 0 {
				err = noteSnapshotStart(ctx, c, &o)
			}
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

// noteSnapshotStart says if no part of an archive has the first entries of the ledger.
func noteSnapshotStart(ctx context.Context, c cli.Console, o *archive.Options) error {
	names, err := o.To.List(ctx)
	whole := slices.ContainsFunc(names, func(name string) bool {
		ledger, part, ok := partname.Parse(name)
		return ok && ledger == o.ID && part.From == 1 && !part.State
	})
	if err == nil && !whole {
		fmt.Fprintf(c.Err, "note: %s begins with a snapshot, and lacks the entries before\n", o.To)
	}
	return err
}

// refuseRetired fails for a node whose ledger was recovered. Its rounds would succeed for ever,
// while the entries of the successor are in no archive.
func refuseRetired(dir *datadir.Directory) error {
	if _, err := os.Stat(filepath.Join(dir.Path, recovery.SupersededName)); err != nil {
		return nil
	}
	return fmt.Errorf("%s is retired, because its ledger was recovered: archive a node of the "+
		"recovered ledger", dir.Path)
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
	Summary: "create a ledger directory from an archive",
	Help: `  juno restore s3://bucket/ledgers elsewhere                read-only
  juno restore s3://bucket/ledgers elsewhere --keys saved   writable

The archive is verified as it is restored, as in juno snapshot import. An archive with a gap, a
damaged file or conflicting histories is refused with exit code 3. --from takes missing, damaged
and newer entries from another archive, an export, a backup or a node's directory. --partial
restores the entries before a gap, and skips damaged files whose entries other files have.
`,
	Args:  "PLACE DIR",
	Setup: setupRestore,
}

func setupRestore(set *flag.FlagSet) cli.Action {
	partial := set.Bool("partial", false,
		"restore the entries before a gap, and skip damaged files that are not needed")
	var others texts
	set.Var(&others, "from", "a `source` of what the archive lacks; may be repeated")
	return importFlags(set, func(
		ctx context.Context, c cli.Console, words []string, o embedded.ImportOptions,
	) error {
		from, ledger, err := openArchive(ctx, words[0], o.Pinned)
		if err != nil {
			return err
		}
		r := restoration{c, from, ledger, append(words[:1:1], others...), *partial}
		err = takeIn(c, words[0], words[1], o, func(o embedded.ImportOptions) (
			embedded.ImportInfo, error,
		) {
			return r.run(ctx, words[1], o)
		})
		if errors.Is(err, snapshot.ErrCorrupt) { // a gap, a conflict, or any damaged file
			return refuse(c, words[0], err, "text")
		}
		return err
	})
}

// restoration is one run of juno restore.
type restoration struct {
	console cli.Console
	from    objects.Store
	ledger  juno.ClusterID
	sources []string // the archive, and those of --from
	partial bool
}

func (r *restoration) run(
	ctx context.Context, path string, o embedded.ImportOptions,
) (embedded.ImportInfo, error) {
	var info embedded.ImportInfo
	var all []*salvage.Source
	for _, place := range r.sources {
		s, err := salvage.Open(ctx, place, r.ledger, warnTo(r.console))
		if errors.Is(err, verify.ErrPin) && len(r.sources) == 1 {
			break // reading the archive says what it has instead
		}
		if err != nil {
			return info, errors.New(err.Error()) // a wrong name is no verdict on the archive
		}
		defer s.Close()
		all = append(all, s)
	}
	var damage, err error
	if len(r.sources) == 1 {
		info, err = embedded.ImportFrom(ctx, path, o, func(to snapshot.Receiver) error {
			damage = r.read(ctx, to, o.Progress)
			return damage
		})
		if !errors.Is(damage, snapshot.ErrCorrupt) || !r.partial || len(all) == 0 {
			return info, err
		}
	} else { // only this finds conflicts within the archive
		audit := files.NewExportAudit(files.Options{
			Pinned: r.ledger, HashOnly: true, StateBytesMax: o.StateBytesMax,
		})
		damage = r.read(ctx, audit, o.Progress)
		_, _ = audit.Verdict(damage) // the import gives its own
		err = damage
	}
	if errors.Is(damage, archive.ErrConflict) {
		return info, err
	}
	return embedded.ImportFrom(ctx, path, o, func(to snapshot.Receiver) error {
		gap, err := salvage.Longest(ctx, all, to)
		if err != nil || gap == nil {
			return err
		}
		if !r.partial {
			return fmt.Errorf("%w; --partial restores the entries before the gap", gap)
		}
		warnTo(r.console)(gap.Error() + "; only the entries before the gap are restored")
		return nil
	})
}

// read shows a receiver the archive alone.
func (r *restoration) read(ctx context.Context, to snapshot.Receiver, progress func(uint64)) error {
	err := archive.Read(ctx, r.from, r.ledger, to, progress)
	offer, done := "restores from the other files", "restoring from the other files"
	if errors.Is(err, archive.ErrGap) {
		offer = "restores the entries before the gap"
		done = "only the entries before it are restored"
	} else if !errors.Is(err, archive.ErrDamaged) {
		return err
	}
	switch {
	case len(r.sources) > 1:
		fmt.Fprintf(r.console.Err, "warning: %s: %v\n", salvage.NameOf(r.sources[0]), err)
		return err
	case !r.partial:
		return fmt.Errorf("%w; --partial %s", err, offer)
	}
	fmt.Fprintf(r.console.Err, "warning: %v; %s\n", err, done)
	return archive.ReadPartial(ctx, r.from, r.ledger, to, progress)
}

// openArchive returns a place, and which of the ledgers there is meant.
func openArchive(
	ctx context.Context, path string, pinned juno.ClusterID,
) (objects.Store, juno.ClusterID, error) {
	at, err := objects.Open(path, vfs.OS{})
	parent, named, isFolder := splitLedgerFolder(path)
	if err != nil || pinned != (juno.ClusterID{}) && !isFolder {
		return at, pinned, err
	}
	all, err := archive.Ledgers(ctx, at)
	switch {
	case err != nil:
		return nil, pinned, err
	case len(all) == 0 && isFolder:
		return nil, pinned, fmt.Errorf("%s names one ledger of an archive: name the archive, %s, "+
			"with --ledger %s", path, parent, named)
	case pinned != (juno.ClusterID{}):
		return at, pinned, nil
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

// splitLedgerFolder splits a place that ends in the hash of a ledger, as an archive's folders do.
func splitLedgerFolder(path string) (parent string, ledger juno.ClusterID, ok bool) {
	if abs, err := filepath.Abs(path); err == nil && !strings.Contains(path, "://") {
		path = abs
	}
	parent, name := filepath.Split(strings.TrimRight(path, "/"))
	ledger, err := juno.ParseHash(name)
	return parent, ledger, err == nil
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
