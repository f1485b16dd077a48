package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/admin/inventory"
	"juno/internal/admin/restore"
	"juno/internal/archive"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/tail"
	"juno/internal/cli"
	"juno/internal/directory/lineage"
	"juno/internal/node"
	"juno/internal/query/known"
	"juno/internal/recovery/salvage"
	"juno/internal/recovery/takeover"
	"juno/internal/serve/archiver"
	"juno/internal/serve/backend"
	"juno/internal/serve/standby"
	"juno/internal/sys/vfs"
)

// takeoverPoll is the interval at which a standby checks, between updates, whether it has taken
// over.
const takeoverPoll = 200 * time.Millisecond

// checkRestoreFollow refuses the flags and sources with which juno restore cannot follow.
func checkRestoreFollow(set *flag.FlagSet, update bool, source string, every time.Duration) error {
	given := cli.GivenFlags(set)
	for _, name := range []string{"connect", "from", "partial"} {
		if given[name] {
			return cli.Usagef("--follow does not go with --%s: use that in a single update", name)
		}
	}
	// An archive that is not mounted, or has no file yet, is of an unknown kind.
	kind := salvage.KindOf(source)
	_, errHash := juno.ParseHash(filepath.Base(source))
	switch {
	case !update:
		return cli.Usagef("--follow needs --update")
	case every <= 0:
		return cli.Usagef("want --every more than 0")
	case kind != salvage.Archive && kind != salvage.Unknown, source == "":
		return cli.Usagef("--follow follows an archive, and SOURCE is none")
	case !archiver.FitsSetting(source):
		return cli.Usagef("SOURCE begins or ends with a blank, or has a line break")
	// The setting archive cannot name the folder of a single ledger.
	case errHash == nil:
		return cli.Usagef("SOURCE is the folder of one ledger: for --follow, name the archive " +
			"above it, and choose the ledger with --ledger")
	}
	return refuseEmpty(set, "metrics")
}

// checkSingleRestore refuses the flags that apply only with --follow.
func checkSingleRestore(set *flag.FlagSet) error {
	if cli.GivenFlags(set)["metrics"] {
		return cli.Usagef("--metrics applies only with --follow")
	}
	return checkFollow(set, false)
}

// follower is one run of juno restore --follow, which keeps a standby up to date with an archive.
type follower struct {
	c            cli.Console
	source, path string
	options      restore.Options
	metrics      *standby.Metrics

	wasCopy bool       // the directory had not taken over when the command began
	current time.Time  // when the newest successful update began; zero before the first
	last    juno.Index // the standby's last entry after that update
	failing bool       // the newest update has failed
	// warnings has the warnings of the running update.
	warnings  []string
	announced []string // the warnings of the previous update, which are not printed again
}

// followArchive updates a standby until it is promoted, ctx ends, or step returns an error, as it
// does if the history differs from the archive's. Each update takes the directory's lock and
// releases it, so juno promote can run between two updates.
func followArchive(
	ctx context.Context, c cli.Console, path string, o restore.Options, every time.Duration,
	metricsAddress string,
) error {
	f := &follower{
		c: c, source: o.Sources[0], path: path, options: o, metrics: standby.NewMetrics(),
	}
	if metricsAddress != "" {
		url, stop, err := f.metrics.Serve(metricsAddress)
		if err != nil {
			return err
		}
		defer stop()
		fmt.Fprintf(c.Out, "the metrics of %s are served at %s\n", path, url)
	}
	f.wasCopy = !f.hasTakenOver()
	f.options.Warn, f.options.Inspect = f.warn, f.writeSetting
	if err := f.checkSetting(); err != nil {
		return err
	}
	for ctx.Err() == nil {
		if f.hasTakenOver() && f.isPrimary(ctx) {
			fmt.Fprintf(c.Out, "%s was promoted, and follows the archive no more\n", path)
			return nil
		}
		if err := f.step(ctx); err != nil {
			return err
		}
		f.pause(ctx, every)
	}
	return nil
}

// step runs one update and reports its outcome. An error ends the command.
func (f *follower) step(ctx context.Context) error {
	began, first := time.Now(), f.current.IsZero()
	f.announced, f.warnings = f.warnings, nil
	// Like an archiver, a standby lists the whole archive at first, and then once a day (UTC).
	const day = 24 * time.Hour
	f.options.KnownEnd = 0
	if f.current.Truncate(day).Equal(began.Truncate(day)) {
		f.options.KnownEnd = f.last
	}
	r, err := restoreOnce(ctx, f.c, f.path, f.options)
	// A promotion can come at any moment, so both cases below must have the same answer.
	switch tookOver := f.hasTakenOver(); {
	case err == nil:
		f.metrics.Updated(began, r.Tip.Index, r.time.Time())
		if first {
			r.print(f.c)
		}
		if first || f.failing || r.Tip.Index != f.last {
			fmt.Fprintf(f.c.Out, "%s has the whole archive, up to entry %d, which was committed "+
				"%s ago\n", f.path, r.Tip.Index, roundedAge(r.time.Time()))
		}
		f.current, f.last, f.failing = began, r.Tip.Index, false
		f.warnOfLogKept()
		// A new standby has only now received its settings, from the directory of --keys.
		return f.checkSetting()
	case ctx.Err() != nil, tookOver && f.isPrimary(ctx):
		return nil // the caller ends the command
	// An error ends the command in four cases:
	//
	//   - The directory has taken over, but is not the primary, so it is no standby.
	//   - The archive's history was refused, for a reason that is not transient.
	//   - No update has succeeded yet, and the error is not transient. It is then most likely a
	//     mistake in the command.
	//   - A key cannot sign, so the standby could not replace the primary.
	case tookOver, !f.isTransient(err) && (first || isRefusal(err)),
		errors.Is(err, inventory.ErrUnusable):
		if abandoned, ok := errors.AsType[*abandonedError](err); ok {
			abandoned.follows = true
		}
		return explainFailure(f.c, f.path, f.options, err)
	}
	f.failing = true
	lag := "has had no update since this command began"
	if !first {
		lag = fmt.Sprintf("ends with entry %d, and last had the whole archive %s ago", f.last,
			roundedAge(f.current))
	}
	warnTo(f.c)(fmt.Sprintf("the update failed, and is tried again: %s; %s %s",
		juno.Clean(err.Error()), f.path, lag))
	return nil
}

// isTransient reports whether an update has failed for a reason that can end by itself: the archive
// is unreachable, empty or older than the standby, has damaged files, or lacks files that the
// primary may archive again. Another process may also hold the standby's lock for a moment.
func (f *follower) isTransient(err error) bool {
	if errors.Is(err, known.ErrContradicted) {
		// A history that contradicts a known entry will go on doing so.
		return false
	}
	passing := []error{
		salvage.ErrUnread, salvage.ErrKind, archive.ErrNone, archive.ErrGap, archive.ErrDamaged,
		datadir.ErrLocked, restore.ErrHaltUnread,
	}
	return isUndecided(err) || archivefile.IsUndelivered(err) ||
		salvage.KindOf(f.source) == salvage.Unknown ||
		slices.ContainsFunc(passing, func(target error) bool { return errors.Is(err, target) })
}

func roundedAge(since time.Time) time.Duration {
	return max(0, time.Since(since)).Round(time.Second)
}

// pause waits for the next update. It ends early with ctx, or when the standby has taken over.
func (f *follower) pause(ctx context.Context, every time.Duration) {
	due, poll := time.After(every), time.Tick(takeoverPoll)
	for !f.hasTakenOver() {
		select {
		case <-ctx.Done():
			return
		case <-due:
			return
		case <-poll:
		}
	}
}

// hasTakenOver reports whether the directory is a ledger, and no longer a copy.
func (f *follower) hasTakenOver() bool {
	_, err := datadir.Open(f.path)
	return err == nil && !backend.IsCopy(f.path)
}

// isPrimary reports whether an operator has promoted or resumed the directory, and no other
// directory is known to have replaced it. A former primary is no standby, so the command must not
// report success for it.
func (f *follower) isPrimary(ctx context.Context) (is bool) {
	// The takeover has happened while this command ran, so it is recent.
	if f.wasCopy {
		return true
	}
	// Only a directory that was restored from an archive has recorded its keys, and only one that
	// has taken over without a tail has a writer.
	state, writers := tail.ReadState(vfs.OS{}, f.path), lineage.Read(vfs.OS{}, f.path)
	promoted := state.Binds() && state.Keys != "" || writers.LastResumed().First > 0
	// The directory may have been promoted long ago, and replaced since. The comparison with the
	// archive also records a new fence in the directory, which Outdated then finds.
	withGuard(f.c, f.path, func(guard *takeover.Guard) {
		is = promoted && guard.Check(ctx).Fork == 0 &&
			!errors.Is(guard.CheckTail(ctx), tail.ErrTaken)
	})
	return is && takeover.Outdated(vfs.OS{}, f.path) == ""
}

// checkSetting fails if the standby exists, and its setting archive names another archive than the
// source. The standby would then catch up from one archive at its takeover, while the primary looks
// for its fence in another.
func (f *follower) checkSetting() error {
	dir, err := datadir.Open(f.path)
	if err != nil {
		return nil // the update makes the directory, or explains why it cannot
	}
	_, err = archiver.CheckSetting(dir, f.source)
	return err
}

// warnOfLogKept warns if the standby's settings ask for a shortened log. That needs signed
// snapshots, and an update does not read the node's key, so that it needs no passphrase.
func (f *follower) warnOfLogKept() {
	dir, err := datadir.Open(f.path)
	if err != nil {
		return // the next update reports it
	}
	if s, err := dir.Settings(os.LookupEnv); err == nil && s.LogKept != datadir.KeepAll {
		f.warn(fmt.Sprintf("this command keeps the whole log, despite log_kept = %s. To shorten "+
			"it, run instead: juno gateway %s --archive %s --standby", s.LogKept, shellWord(f.path),
			shellWord(salvage.NameOf(f.source))))
	}
}

// writeSetting stores the source as the standby's setting archive. It runs inside an update whose
// source was verified. So a mistyped source never becomes the setting, and a new standby never
// exists without it.
func (f *follower) writeSetting(l *node.Ledger) error {
	return archiver.WriteSetting(l.Directory(), f.source)
}

// warn prints a warning, unless the previous update had the same one.
func (f *follower) warn(text string) {
	f.warnings = append(f.warnings, text)
	if !slices.Contains(f.announced, text) {
		warnTo(f.c)(text)
	}
}
