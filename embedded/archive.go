package embedded

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"

	"juno"
	"juno/internal/tier"
	"juno/verify"
)

// The names in a ledger's directory that belong to the setting archive.
const (
	anchorsName      = "anchors"
	archiveCacheName = "cache"
)

// openArchive prepares reading from the archive of the settings. It does not contact it.
func (l *Ledger) openArchive() {
	if l.settings.Archive == "" {
		return
	}
	o := l.tierOptions(l.settings.Archive, filepath.Join(l.dir.Path, archiveCacheName))
	o.AnchorsPath = filepath.Join(l.dir.Path, anchorsName)
	if l.reader != nil {
		o.CacheDir, o.ReadOnly = filepath.Join(l.reader.scratch, archiveCacheName), true
	}
	l.archive = tier.New(o, l.log.Start())
	l.log.archive = l.archive
}

func (l *Ledger) tierOptions(address, cacheDir string) tier.Options {
	return tier.Options{
		Address: address, Genesis: l.dir.Genesis, Verify: l.certificateVerifier(), Warn: l.warn,
		FS: l.fsys, CacheDir: cacheDir, CacheBytes: l.settings.ArchiveCacheBytes,
	}
}

// certificateVerifier returns a function that verifies a commit certificate by the memberships that
// this node has proven. It proves them again only for a certificate of their newest epoch or later.
func (l *Ledger) certificateVerifier() func(*juno.QuorumCertificate) error {
	var mu sync.Mutex
	var known *verify.Memberships
	return func(c *juno.QuorumCertificate) error {
		mu.Lock()
		defer mu.Unlock()
		if known == nil || known.Newest().Config().Epoch < max(c.Term.Epoch(), l.epoch()) {
			ends, err := l.log.epochs()
			if err != nil {
				return err
			}
			m, err := l.memberships(ends)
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

// anchor notes hashes of the committed entries up to one, before the log loses them. A failure only
// makes the first read of those entries slow.
func (l *clusterLog) anchor(last juno.Index) {
	if l.archive == nil {
		return
	}
	log := l.wal()
	if err := l.archive.Anchor(log.Start(), min(last, log.LastIndex()), log.Pos); err != nil {
		l.warn(err.Error())
	}
}

// archivedRange returns the entries after one committed position up to another from the archive at
// an address, and their certificates and ends of epochs in the order of their indexes. The entries
// are proven to lead from the one position to the other, so the log need not have them intact.
func (l *Ledger) archivedRange(
	ctx context.Context, address string, after, last juno.Pos,
) (entries []juno.Entry, records []juno.Record, err error) {
	if after.Index >= last.Index {
		return nil, nil, fmt.Errorf("no entries after %s up to %s", after, last)
	}
	if err := l.fsys.MkdirAll(l.temporaryPath()); err != nil {
		return nil, nil, err
	}
	// A tier of its own: the caller's positions must not become anchors of the node.
	cacheDir, err := os.MkdirTemp(l.temporaryPath(), archiveCacheName)
	if err != nil {
		return nil, nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(cacheDir)) }()
	h := l.history(ctx)
	h.archive = tier.New(l.tierOptions(address, cacheDir), after)
	defer h.archive.Close()
	from, to := after.Index+1, last.Index+1
	err = h.archive.Below(ctx, last, 0).Scan(from, to, false, func(c *juno.Chained) bool {
		entries = append(entries, c.Entry)
		return true
	})
	if err != nil {
		return nil, nil, err
	}
	for r, err := range mergeRecords(h.archivedRecords(juno.RecordProof, last, from, to),
		h.archivedRecords(juno.RecordEpoch, last, from, to)) {
		if err != nil {
			return nil, nil, err
		}
		records = append(records, r)
	}
	return entries, records, nil
}
