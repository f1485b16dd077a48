package embedded

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"juno"
	"juno/archive"
	"juno/datadir"
	"juno/internal/health"
	"juno/internal/sys/inside"
	"juno/objects"
	"juno/vfs"
	"juno/wal"
)

// Under log_kept = archived an entry may be deleted once it was read back from an archive, which a
// file in the directory notes. juno archive does that for the node that it runs beside. A node with
// the setting archive also does it itself, so one archiver serves a whole cluster.

// consultEvery is how often a node reads back the new files of its archive. It does not wait until
// it would drop their entries, because they may be in a cold storage class by then.
const consultEvery = time.Minute

// readBack is the state of consultArchive.
type readBack struct {
	*Ledger
	reading sync.Mutex
	options archive.Options // remember the files that were read
	problem string          // the newest one that was reported

	requests   chan *confirmation // for watchArchive
	confirming *confirmation      // the newest, which belongs to the writer of the log
}

// Certified implements archive.Ledger without the node, which may not run yet.
func (r *readBack) Certified(context.Context) (juno.Index, error) { return r.proven(), nil }

// archived returns the last entry up to which an archive was found to have everything that the log
// holds; 0 if nothing proves that. What says so is a file that anything may have happened to: it
// counts only for the very entry that the log has at that index.
func (l *clusterLog) archived() juno.Index {
	found, err := l.dir.Archived()
	if err != nil {
		l.warn(fmt.Sprintf("%v; until then no entry is dropped", err))
		return 0
	}
	if found.To.Index == 0 || found.After > l.Start().Index {
		return 0 // nothing is archived yet, or the archive begins later than the log
	}
	here, err := l.wal().Pos(found.To.Index)
	switch {
	case errors.Is(err, wal.ErrOutOfRange):
		return 0 // dropped before, or not here yet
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

func (l *clusterLog) consultsArchive() bool {
	return l.settings.LogKept == datadir.KeepUnarchived && l.settings.Archive != ""
}

// consultArchive reads back the archive of the settings, and notes how much of the log it has.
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

func (r *readBack) note(ctx context.Context) error {
	if r.options.To == nil {
		store, err := objects.Open(r.settings.Archive, vfs.OS{})
		if err != nil {
			return err
		}
		r.options.Ledger, r.options.ID, r.options.To = r, r.cluster, store
		r.options.InternalTrack(inside.Key{}, r.coverage)
		r.options.InternalResume(inside.Key{}, r.log.archived(), time.Now())
	}
	after, to, err := archive.Held(ctx, &r.options)
	if err != nil {
		return err
	}
	return r.dir.SetArchived(datadir.Archived{After: after, To: to})
}

// watchArchive consults the archive periodically, and after a checkpoint that the note does not
// reach, until ctx ends. The goroutine that writes the log drops entries when it is next idle.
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
		needless := juno.Index(l.certified.Load())
		wanted := needless != seen && needless > l.archived()
		if wanted || time.Now().After(next) && !l.hasArchiver() {
			l.consultArchive(ctx)
			next = time.Now().Add(consultEvery)
		}
		seen = needless
	}
}

// hasArchiver reports whether juno archive runs beside this node, and keeps the note current. It
// does not if it writes to another archive than that of the settings.
func (l *clusterLog) hasArchiver() bool {
	round := health.Archive.Last(l.options.FS, l.dir.Path)
	return time.Since(round.Time.Time()) < 2*consultEvery && l.archived() >= round.Index
}
