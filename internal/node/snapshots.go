package node

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"slices"

	"juno"
	"juno/datadir"
	"juno/db"
	"juno/db/state"
	"juno/internal/access/scope"
	"juno/internal/directory/copymark"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/vfs"
	"juno/snapshot"
	"juno/wal"
)

func toInfo(l snapshot.Listed) juno.SnapshotInfo {
	info := juno.SnapshotInfo{Index: l.Index, Path: l.Path, Err: l.Err}
	if m := l.Manifest; m != nil {
		info.StateHash, info.Elements, info.Bytes = m.StateHash, m.Elements, int64(m.FileBytes)
		info.Signer, info.Signers, info.Time = m.Node.String(), 1, m.Time
	}
	if file, err := os.Stat(l.Path); err == nil {
		info.Created = juno.Millis(file.ModTime().UnixMilli())
	}
	return info
}

// Snapshot writes a signed snapshot of the current state, while commands go on. It then removes the
// oldest snapshots beyond the setting snapshots_kept, except the ones that a shortened log needs.
// progress, if not nil, counts the elements; their total is not known, and is reported as 0.
func (l *Ledger) Snapshot(ctx context.Context, progress juno.Progress) (juno.SnapshotInfo, error) {
	if err := scope.Refuse(ctx, "a snapshot"); err != nil {
		return juno.SnapshotInfo{}, err
	}
	// A ledger without a node normally takes no snapshot. The exceptions are a copy and a
	// directory of another engine, if the node's key was read.
	signsPassively := l.repairs && (copymark.IsSet(l.fsys, l.dir.Path) || !l.log.ownEngine)
	if l.readOnly && !signsPassively {
		return juno.SnapshotInfo{}, l.notWritable()
	}
	if err := l.checkNotAbandoned(ctx, l.Head().Index); err != nil {
		return juno.SnapshotInfo{}, err
	}
	return l.takeSnapshot(ctx, l.snapshotsPath(), progress)
}

// takeSnapshot writes a snapshot of the state as it is now to a folder.
func (l *Ledger) takeSnapshot(
	ctx context.Context, dir string, progress juno.Progress,
) (juno.SnapshotInfo, error) {
	if err := l.refusal(); err != nil {
		return juno.SnapshotInfo{}, err
	}
	l.snapshots.mu.Lock()
	defer l.snapshots.mu.Unlock()
	point, err := l.db().Checkpoint(ctx)
	if err != nil {
		return juno.SnapshotInfo{}, err
	}
	return l.writeSnapshotTo(ctx, dir, point, progress)
}

// writeSnapshot writes a snapshot of the state at a sync point. The caller holds l.snapshots.mu.
func (l *Ledger) writeSnapshot(ctx context.Context, point db.Point) (juno.SnapshotInfo, error) {
	return l.writeSnapshotTo(ctx, l.snapshotsPath(), point, nil)
}

func (l *Ledger) writeSnapshotTo(
	ctx context.Context, dir string, point db.Point, progress juno.Progress,
) (juno.SnapshotInfo, error) {
	if l.node != nil {
		// Flush first, so that a certificate for the manifest is in the log if the node has one.
		if err := l.node.Flush(ctx); err != nil {
			return juno.SnapshotInfo{}, err
		}
	}
	m, err := l.manifestAt(point)
	if err != nil {
		return juno.SnapshotInfo{}, err
	}
	elements := l.elementsAt(point.Pos.Index, progress)
	made, err := snapshot.Create(ctx, dir, m, elements, l.signSnapshot)
	if err != nil {
		return juno.SnapshotInfo{}, err
	}
	ring, err := l.nodeKeys()
	if err != nil {
		return juno.SnapshotInfo{}, err
	}
	info := toInfo(snapshot.Listed{
		Index: point.Pos.Index, Manifest: made,
		Path: filepath.Join(dir, fmt.Sprintf("%020d.state", point.Pos.Index)),
	})
	if l.reader != nil {
		return info, nil
	}
	return info, snapshot.Prune(dir, l.settings.SnapshotsKept, ring, l.log)
}

// manifestAt returns the manifest of the state at a sync point, with the commit certificate of that
// entry if the log has one.
func (l *Ledger) manifestAt(p db.Point) (snapshot.Manifest, error) {
	m := snapshot.Manifest{
		Cluster: l.cluster, Pos: p.Pos, StateHash: p.StateHash, Time: p.Time,
		Node: l.id,
	}
	// The term stays 0 if the log does not have the entry.
	if p.Pos.Index > l.log.wal().Start().Index {
		e, err := l.log.wal().Entry(p.Pos.Index)
		if err != nil {
			return m, err
		}
		m.Term = e.Term
	}
	if r, err := l.log.wal().Find(juno.RecordProof, p.Pos.Index); err == nil {
		m.Certificate = r.Bytes
	}
	return m, nil
}

// elementsAt yields the elements of the state at a sync point. It calls progress, unless nil, after
// every 1,000 elements.
func (l *Ledger) elementsAt(
	at juno.Index, progress juno.Progress,
) iter.Seq2[snapshot.Element, error] {
	return func(yield func(snapshot.Element, error) bool) {
		n := 0
		for e, err := range l.db().Elements(at) {
			if n++; progress != nil && n%1000 == 0 {
				progress(n, 0)
			}
			if !yield(snapshot.Element(e), err) {
				return
			}
		}
	}
}

func (l *Ledger) signSnapshot(body []byte) (juno.KeyID, juno.Signature) {
	// An error is not expected: a reader has already read the key in takeSnapshotToExport.
	key, _, _ := l.secret()
	e := juno.Seal(key, l.cluster, juno.KindSnapshot, body)
	return e.Key, e.Signature
}

// nodeKeys returns the keys that may have signed the directory's snapshots: the keys that a
// membership names, and this node's own.
//
// The node's own keys are needed because a new node fetches a state, and signs its snapshot, before
// it has the membership that names its key. A verifier of the directory accepts only the keys that
// a membership names.
func (l *Ledger) nodeKeys() (*juno.Keyring, error) {
	named, err := l.dir.NodeKeys()
	if err != nil {
		return nil, err
	}
	own, err := l.ownKeys()
	if err != nil {
		return nil, err
	}
	records := named.Records()
	for _, public := range own {
		if _, known := named.Lookup(public.ID()); !known {
			records = append(records, juno.KeyRecord{
				ID: public.ID(), Subject: l.id.String(), Role: juno.RoleNode, Public: public,
			})
		}
	}
	return juno.NewKeyring(l.cluster, records)
}

// ownKeys returns the node's current and next public key, as far as their files exist. A reader
// skips a file that it may not read, and a read-only ledger skips a damaged one.
func (l *Ledger) ownKeys() (keys []juno.PublicKey, err error) {
	for _, read := range l.nodePublics() {
		key, err := read()
		switch {
		case err == nil:
			keys = append(keys, key)
		case errors.Is(err, datadir.ErrNoKey):
		case l.reader != nil && errors.Is(err, fs.ErrPermission):
		case l.readOnly && errors.Is(err, datadir.ErrDamagedKey):
		default:
			return nil, err
		}
	}
	return keys, nil
}

// listSnapshots returns the snapshots of an open ledger, oldest first.
func (l *Ledger) listSnapshots() ([]snapshot.Listed, error) {
	ring, err := l.nodeKeys()
	if err != nil {
		return nil, err
	}
	return snapshot.List(l.dir.SnapshotsPath(), ring)
}

// Snapshots returns the snapshots of a directory, oldest first. A damaged one has the reason in
// Err.
func Snapshots(d *datadir.Directory) ([]juno.SnapshotInfo, error) {
	ring, err := d.NodeKeys()
	if err != nil {
		return nil, err
	}
	all, err := snapshot.List(d.SnapshotsPath(), ring)
	if err != nil {
		return nil, err
	}
	infos := make([]juno.SnapshotInfo, len(all))
	for i, s := range all {
		infos[i] = toInfo(s)
	}
	return infos, nil
}

// PruneSnapshots removes the snapshots of an abandoned history, and then all but the newest keep,
// which must be at least 1. It spares the snapshots that a shortened log needs. It holds the
// directory's lock meanwhile.
func PruneSnapshots(d *datadir.Directory, keep int) (err error) {
	ring, err := d.NodeKeys()
	if err != nil {
		return err
	}
	lock, err := d.Lock()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, lock.Close()) }()
	log, err := wal.OpenReader(vfs.OS{}, d.LogPath(), d.Genesis.ID())
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, log.Close()) }()
	return errors.Join(snapshot.Forget(d.SnapshotsPath(), ring, log),
		snapshot.Prune(d.SnapshotsPath(), keep, ring, log))
}

// snapshotRows returns the undamaged snapshots as rows for SQL.
func (l *Ledger) snapshotRows(context.Context) ([]juno.SnapshotInfo, error) {
	all, err := Snapshots(l.dir)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(all, func(s juno.SnapshotInfo) bool { return s.Err != nil }), nil
}

// verifySnapshot checks the signature, the file and the elements of the snapshot at an index, for
// the SQL function verify_snapshot.
func (l *Ledger) verifySnapshot(ctx context.Context, index juno.Index) (db.SnapshotRecord, error) {
	all, err := l.listSnapshots()
	if err != nil {
		return db.SnapshotRecord{}, err
	}
	i := slices.IndexFunc(all, func(s snapshot.Listed) bool { return s.Index == index })
	if i < 0 {
		return db.SnapshotRecord{}, fmt.Errorf("this node has no snapshot at entry %d: %w", index,
			fs.ErrNotExist)
	}
	s, err := snapshot.Open(ctx, all[i], nil)
	if err != nil {
		return db.SnapshotRecord{}, err
	}
	defer s.Close()
	record := db.SnapshotRecord{Pos: s.Manifest.Pos, StateHash: s.Manifest.StateHash}
	return record, s.Verify(ctx, new(state.SetHash), nil)
}

// oldestBase returns the snapshot with which a new state begins, or nil if there is none. That is
// the oldest proven snapshot that the log continues, because the most history can be computed from
// there. A snapshot that is not proven is the last choice, and causes a warning. Snapshots before
// the start of the log are ignored. Others that are damaged, or that the log does not continue, are
// skipped with a warning.
func (l *Ledger) oldestBase() (*db.Base, error) {
	all, err := l.bases(l.dir.SnapshotsPath())
	if err != nil {
		return nil, err
	}
	for _, listed := range all {
		s, err := snapshot.Open(context.Background(), listed.Listed, nil)
		if errors.Is(err, wal.ErrCorrupt) {
			// The damage is in the log. Using a later snapshot instead would lose history.
			return nil, err
		}
		if err != nil {
			l.warn(fmt.Sprintf("snapshot %d passed over: %v", listed.Index, err))
			continue
		}
		if !listed.Proven {
			l.warn(fmt.Sprintf("the state begins with snapshot %d, which is signed only by %s",
				listed.Index, s.Manifest.Node))
		}
		m := s.Manifest
		return &db.Base{Pos: m.Pos, StateHash: m.StateHash, Elements: stateElements(s)}, nil
	}
	return nil, nil
}

// bases returns the snapshots in a folder from which the log could be executed.
func (l *Ledger) bases(folder string) ([]salvage.Base, error) {
	ring, err := l.nodeKeys()
	if err != nil {
		return nil, err
	}
	return salvage.Bases(l.dir, l.log.wal(), folder, ring)
}

// certifyBase writes a checkpoint certificate for the snapshot with which an imported log begins,
// if this node is the only voter and the log has no checkpoint yet. A node that joins later can
// fetch only the state at a checkpoint.
func (l *Ledger) certifyBase() error {
	if l.Dropped() == 0 || !l.isOnlyVoter() {
		return nil
	}
	if _, found := l.log.newestBefore(juno.RecordCheckpoint, 0); found {
		return nil
	}
	log := l.log.wal()
	stored, _ := l.provenSnapshots(l.dir.SnapshotsPath()) // the scrub reports a damaged one
	members, err := salvage.Members(l.dir, log)
	if len(stored) == 0 || err != nil {
		return nil
	}
	k, err := salvage.CertifyState(l.dir, members, stored[0].Manifest)
	if k == nil {
		return err
	}
	return log.AppendSync(&wal.Batch{Tip: log.Tip(), Records: []juno.Record{k.Record()}})
}

// stateElements yields a snapshot's elements and closes it after them.
func stateElements(s *snapshot.Snapshot) iter.Seq2[state.Element, error] {
	return func(yield func(state.Element, error) bool) {
		defer s.Close()
		for e, err := range s.Elements() {
			if !yield(state.Element(e), err) {
				return
			}
		}
	}
}
