package node

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/archive"
	"juno/internal/archive/objects"
	"juno/internal/node/health"
	"juno/internal/sys/vfs"
	"juno/wal"
)

// With log_kept = archived, an entry may be deleted once it has been read back from an archive. The
// file "archived" in the directory records how far that has got (datadir.Archived). juno archive
// writes that file for the node that it runs beside. A node with the setting archive also reads
// back by itself, so one archiver serves a whole cluster.

// consultEvery is how often a node reads back the new files of its archive. It does not wait until
// it would drop their entries, because they may be in a cold storage class by then.
const consultEvery = time.Minute

// readBack holds the state of reading entries back from the archive, for consultArchive and for
// confirmed. It implements archive.Ledger.
type readBack struct {
	*Ledger
	// reading is held by consultArchive, and guards options and problem.
	reading sync.Mutex
	// options is reused, because it remembers which files have been read.
	options archive.Options
	// problem is the last warning, which is not repeated.
	problem string

	// requests passes confirmations to the goroutine of watchArchive.
	requests chan *confirmation
	// confirming is the newest confirmation, or nil. Only the goroutine that writes the log uses
	// this field.
	confirming *confirmation
}

// Certified implements archive.Ledger without the node, which may not run yet.
func (r *readBack) Certified(context.Context) (juno.Index, error) { return r.proven(), nil }

// archived returns the last entry up to which an archive was found to have all entries of the log,
// or 0 if nothing proves that. It does not trust the file "archived" blindly: the position there
// counts only if the log has the same hash at that index.
func (l *clusterLog) archived() juno.Index {
	found, err := l.dir.Archived()
	if err != nil {
		l.warn(fmt.Sprintf("%v; until then no entry is dropped", err))
		return 0
	}
	if found.To.Index == 0 || found.After > l.Start().Index {
		// Nothing is archived yet, or the archive begins later than the log.
		return 0
	}
	here, err := l.wal().Pos(found.To.Index)
	switch {
	case errors.Is(err, wal.ErrOutOfRange):
		// The log has dropped that entry, or does not have it yet.
		return 0
	case err != nil:
		l.readFailed(err)
		return 0
	case here != found.To:
		l.warn(fmt.Sprintf("the archive has another history than this ledger: entry %d is %s "+
			"there, and %s here; no entry is dropped", here.Index, found.To.Hash, here.Hash))
		return 0
	}
	return here.Index
}

// consultsArchive reports whether this node reads back the archive by itself.
func (l *clusterLog) consultsArchive() bool {
	return l.settings.LogKept == datadir.KeepUnarchived && l.settings.Archive != ""
}

// consultArchive reads back the archive that the settings name, and records how much of the log it
// has. It reports a failure as a warning.
func (l *clusterLog) consultArchive(ctx context.Context) {
	if !l.consultsArchive() {
		return
	}
	r := &l.readBack
	r.reading.Lock()
	defer r.reading.Unlock()
	problem := ""
	if err := r.note(ctx); err != nil && ctx.Err() == nil {
		problem = fmt.Sprintf("entries are kept until the archive gives them back: %v", err)
	}
	if problem != "" && problem != r.problem {
		l.warn(problem)
	}
	r.problem = problem
}

// note does the work of consultArchive. The caller holds r.reading.
func (r *readBack) note(ctx context.Context) error {
	// The first call opens the archive. The tracker gets each complete listing of it, and
	// Resume lets Held continue after the entries that are already known to be archived.
	if r.options.To == nil {
		store, err := objects.Open(r.settings.Archive, vfs.OS{})
		if err != nil {
			return err
		}
		r.options.Ledger, r.options.ID, r.options.To = r, r.cluster, store
		r.options.Track(r.coverage)
		r.options.Resume(r.log.archived(), time.Now())
	}
	after, to, err := archive.Held(ctx, &r.options)
	if err != nil {
		return err
	}
	return r.dir.SetArchived(datadir.Archived{After: after, To: to})
}

// watchArchive runs until ctx ends, if log_kept is "archived". It carries out the requested
// confirmations. It also consults the archive: after a new checkpoint that is not known to be
// archived, and periodically unless an archiver runs beside the node. It drops nothing; the
// goroutine that writes the log does that when it is next idle.
func (l *clusterLog) watchArchive(ctx context.Context) {
	seen, next := juno.Index(0), time.Now().Add(consultEvery)
	for l.settings.LogKept == datadir.KeepUnarchived {
		select {
		case <-ctx.Done():
			return
		case c := <-l.readBack.requests:
			l.confirm(ctx, c)
		case <-time.After(pathCheckEvery):
		}
		if !l.consultsArchive() {
			continue
		}
		// needless is the index up to which the node could drop entries, and seen is its value in
		// the previous iteration.
		needless := juno.Index(l.certified.Load())
		wanted := needless != seen && needless > l.archived()
		if wanted || time.Now().After(next) && !l.hasArchiver() {
			l.consultArchive(ctx)
			next = time.Now().Add(consultEvery)
		}
		seen = needless
	}
}

// hasArchiver reports whether juno archive has recently run beside this node, and keeps the file
// "archived" up to date. An archiver that writes to another archive than the one in the settings
// does not do that.
func (l *clusterLog) hasArchiver() bool {
	round := health.Archive.Last(l.options.FS, l.dir.Path)
	return time.Since(round.Time.Time()) < 2*consultEvery && l.archived() >= round.Index
}
