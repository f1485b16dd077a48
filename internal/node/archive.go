package node

import (
	"context"
	"path/filepath"
	"sync"

	"juno"
	"juno/datadir"
	"juno/internal/archive/tier"
	"juno/internal/directory/lineage"
	"juno/internal/recovery/salvage"
	"juno/internal/recovery/takeover"
	"juno/verify"
)

// The archive has these terms:
//
//   - The setting log_kept says which entries the log must keep: all (datadir.KeepAll), the ones
//     that are not archived (datadir.KeepUnarchived), or just the ones that the node needs. The
//     sources are the archive and the copies in Options.RepairFrom.
//   - The archiver is the process that extends the archive, and a round is one pass of it. The
//     tracker (package coverage) remembers which entries the archive has. An operator can give up
//     entries that the archive has lost, so that the node stops waiting for them.
//   - An interim state begins with a snapshot, and serves while the backfill rebuilds the whole
//     history from the archive.

// These are the names in a ledger's directory that are used with the setting archive: the file with
// the hashes that anchor stores, and the folder that caches what was read from the archive.
const (
	anchorsName      = "anchors"
	archiveCacheName = "cache"
)

// openArchive prepares reading from the archive in the settings, if there is one. It reads no file
// of the archive, although it may start listing them in the background.
func (l *Ledger) openArchive() {
	if l.settings.Archive == "" {
		return
	}
	o := tier.Options{
		Address: l.settings.Archive, Genesis: l.dir.Genesis, Verify: l.certificateVerifier(),
		Warn: l.warn, FS: l.fsys, AnchorsPath: filepath.Join(l.dir.Path, anchorsName),
		CacheDir:   filepath.Join(l.dir.Path, archiveCacheName),
		CacheBytes: l.settings.ArchiveCacheBytes, KeepsAll: l.settings.LogKept == datadir.KeepAll,
		// A promotion begins a timeline: a branch of the history with its own folder in the
		// archive. The names of the archive's files then do not follow from their entries.
		Branched: takeover.HasSeenTimeline(l.fsys, l.dir.Path),
	}
	// A ledger without a node may be a copy whose setting names a folder without this ledger. It
	// then reads the archive of the original directory.
	if l.readOnly {
		o.Address = lineage.HistoryArchive(l.fsys, l.dir.Path, o.Address, l.dir.Genesis)
	}
	// A ledger from OpenReader writes nothing to the directory, so its cache is temporary.
	if l.reader != nil {
		o.CacheDir, o.ReadOnly = filepath.Join(l.reader.Path, archiveCacheName), true
	}
	l.archive = tier.New(o, l.log.Start())
	l.log.archive = l.archive
}

// certificateVerifier returns a function that verifies a commit certificate against the memberships
// that this node has proven. It caches them, and proves them again only if the certificate or the
// end of the log is in a later epoch.
func (l *Ledger) certificateVerifier() func(*juno.QuorumCertificate) error {
	var mu sync.Mutex
	var known *verify.Memberships
	return func(c *juno.QuorumCertificate) error {
		mu.Lock()
		defer mu.Unlock()
		if known == nil || known.Newest().Config().Epoch < max(c.Term.Epoch(), l.epoch()) {
			m, err := salvage.Members(l.dir, l.log.wal())
			if err != nil {
				return err
			}
			known = m
		}
		_, err := known.Position(c, nil)
		return err
	}
}

// epoch returns the epoch of the newest entry of the log, 0 if it has none.
func (l *Ledger) epoch() uint32 {
	log := l.log.wal()
	e, _ := log.Entry(log.LastIndex()) // the zero entry has epoch 0
	return e.Term.Epoch()
}

// anchor stores hashes of the committed entries up to last, before the log drops them. Archived
// entries are later checked against these hashes. A failure only makes the first read of those
// entries slow.
func (l *clusterLog) anchor(last juno.Index) {
	if l.archive == nil {
		return
	}
	log := l.wal()
	if err := l.archive.Anchor(log.Start(), min(last, log.LastIndex()), log.Pos); err != nil {
		l.warn(err.Error())
	}
}

// ReadArchive implements cluster.Log. A node that is far behind its peers calls it to
// continue its log from the archive, instead of fetching a state and beginning a new log.
//
// It does nothing if there is no archive, or if log_kept allows the whole log to be deleted. In the
// second case the node can vote sooner if it fetches a state, and the backfill reads the same
// entries afterwards.
func (l *clusterLog) ReadArchive(
	ctx context.Context, after juno.Pos, adopt func([]juno.Entry, *juno.QuorumCertificate) error,
) error {
	// The archive may have the log's entries by now, which changes the result of mustRetain.
	if l.mustRetain() {
		l.consultArchive(ctx)
	}
	if l.archive == nil || !l.mustRetain() {
		return nil
	}
	source, err := salvage.Open(ctx, l.settings.Archive, l.options.Cluster, l.warn)
	if err != nil {
		return err
	}
	return source.RunsAfter(ctx, after, adopt)
}
