package node

import (
	"context"
	"fmt"

	"juno"
	"juno/cluster/unfit"
	"juno/datadir"
	"juno/internal/archive/coverage"
	"juno/internal/node/scrub"
	"juno/internal/recovery/salvage"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
	"juno/verify"
	"juno/wal"
)

// newGuard returns the takeover.Guard that decides whether this directory may write.
func (l *Ledger) newGuard(lookup func(string) (string, bool)) *takeover.Guard {
	return &takeover.Guard{
		FS: l.fsys, Dir: l.dir.Path, Ledger: l.cluster, Archive: l.settings.Archive,
		Genesis: l.dir.Genesis, Committed: l.committedRange, Alone: l.isOnlyVoter, Reach: l.reach,
		CheckVoter: l.checkVoter, NodeKey: l.dir.NodePublic, OpenLog: openLogAt,
		RelativeArchive: l.dir.RelativeArchive(lookup), LogPath: l.dir.LogPath(),
		Locked: func() bool { return l.lock != nil },
		Pos:    func(index juno.Index) (juno.Pos, error) { return l.log.wal().Pos(index) },
		Members: func() (*verify.Memberships, error) {
			return l.dir.Memberships(l.cluster)
		},
		Entry: func(index juno.Index) (juno.Entry, error) { return l.log.wal().Entry(index) },
	}
}

// newTracker returns the tracker that knows which entries the archive has. It writes its file only
// while this process has locked the directory.
func (l *Ledger) newTracker() *coverage.Tracker {
	return &coverage.Tracker{
		FS: l.fsys, Dir: l.dir, Archive: l.settings.Archive, LogKept: l.settings.LogKept,
		Stores: func() bool { return l.lock != nil },
		Start:  func() juno.Pos { return l.log.wal().Start() },
	}
}

// committedRange returns the index before the log's first entry, and its last committed entry.
func (l *Ledger) committedRange() (start, tip juno.Index) {
	start = l.log.Start().Index
	if l.node == nil {
		return start, max(start, l.lastCommitted())
	}
	// The node delays writing certificates, so it may know of later committed entries than the log
	// shows.
	return start, max(l.proven(), min(l.node.Status().Committed.Index, l.log.wal().LastIndex()))
}

// openLogAt implements takeover.Guard.OpenLog.
func openLogAt(path string) (*wal.Log, error) {
	dir, err := datadir.Open(path)
	if err != nil {
		return nil, err
	}
	return salvage.OpenLog(dir)
}

// reach tells the guard how far the cluster's log goes. last is the highest index that the running
// node has in its log, or that a peer has committed. heard reports whether the node has heard from
// a quorum.
func (l *Ledger) reach() (last juno.Index, heard bool) {
	s := l.node.Status()
	last = s.Last.Index
	for _, p := range s.Peers {
		last = max(last, p.Committed)
	}
	// A node that has just started is still asking its peers what it has signed (Recalling).
	return last, s.Reachable && !s.Recalling
}

// warnIfOutdated warns if the directory's own files say that it is retired or fenced.
func warnIfOutdated(fsys vfs.FS, path string, warn func(string)) {
	if text := takeover.Outdated(fsys, path); text != "" {
		warn(text)
	}
}

// warnIfStillOutdated is like warnIfOutdated, but is called after a repair or an update. That may
// have appended the entries of the new writer, whose promotion has fenced this directory. So it
// first compares the log with the archive again, which lifts the fence in that case.
func (l *Ledger) warnIfStillOutdated(ctx context.Context) {
	if takeover.Outdated(l.fsys, l.dir.Path) != "" {
		l.guard.Check(ctx)
		warnIfOutdated(l.fsys, l.dir.Path, l.warn)
	}
}

// checkNotAbandoned refuses to sign or hand out evidence of an entry that a takeover has replaced.
func (l *Ledger) checkNotAbandoned(ctx context.Context, index juno.Index) error {
	if l.guard.IsAbandoned(ctx, index) {
		return unfit.ErrAbandoned
	}
	return nil
}

// checkVoter returns an error if the directory is the backup of a cluster's voter.
func (l *Ledger) checkVoter() error {
	// startNode reports the error.
	members, _ := l.knownMembers()
	return takeover.CheckVoter(l.fsys, l.dir.Path, members, l.id)
}

// scrubArchive is the part of a scrub that compares the log with the archive, and lists the archive
// to see whether it has the entries that the log has dropped. Ledger.Report has the results.
func (l *Ledger) scrubArchive(ctx context.Context, _ []byte, _ scrub.Pace) ([]byte, error) {
	// The comparison and the listing replace some damaged control files. The first check reports
	// the damage, and the second one the repair.
	l.checkControlFiles()
	defer l.checkControlFiles()
	l.guard.Scrub(ctx)
	// The last argument, 0, lists the archive however many files it has.
	if err := l.coverage.Ask(ctx, l.Dropped(), 0); err != nil && ctx.Err() == nil {
		l.warn(fmt.Sprintf("the archive cannot show whether it has every entry: %v", err))
	}
	return nil, nil
}
