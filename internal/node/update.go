package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/datadir"
	"juno/db"
	"juno/db/executor"
	"juno/internal/directory/copymark"
	"juno/internal/query/known"
	"juno/internal/recovery/intake"
	"juno/internal/recovery/salvage"
	"juno/snapshot"
	"juno/snapshot/relay"
)

// An update appends the newer entries of a source to a copy. It is audited like an export that
// begins in the middle: at the copy's own state, which earlier updates have verified. So by
// induction, a series of updates accepts the same histories as one verification. The audit executes
// the entries in a temporary state, because the copy's own state cannot take an entry back.

// updateCopy implements ImportFrom with ImportOptions.Update for a directory that already has a
// ledger.
func updateCopy(
	ctx context.Context, dir *datadir.Directory, o ImportOptions,
	read func(snapshot.Receiver) error,
) (_ ImportInfo, err error) {
	o.Open.Context, o.Open.ReadOnly, o.Open.keyless, o.Open.updates = ctx, true, true, true
	l, err := openCopy(dir, &o.Open)
	if err != nil {
		return ImportInfo{}, err
	}
	defer func() { err = errors.Join(err, l.Close()) }()
	// The extension x receives the source, and keeps its new entries in a separate log until the
	// audit has accepted them. x.Start is the copy's head, and x.Tip the last new entry.
	x, err := intake.NewExtension(l.fsys, l.dir, l.log.wal(), l.Head().Pos, o.auditOptions())
	if err != nil {
		return ImportInfo{}, err
	}
	defer func() { err = errors.Join(err, x.Discard()) }()
	info := ImportInfo{Cluster: l.cluster, State: l.FirstEntry() - 1, Kept: x.Start.Index}
	x.Progress = o.Progress
	keys, err := findKeys(o.Keys, &info)
	if err == nil {
		err = l.verifyUpdate(x, &o.Open, read)
	}
	info.Verdict, info.Tip = x.Verdict, x.Tip
	if err == nil {
		err = l.applyUpdate(x, keys, &info, &o)
	}
	l.warnIfStillOutdated(ctx)
	return info, err
}

// openCopy locks and opens a directory for an update. It refuses one in which a node has run, one
// whose mark is damaged, and one that was restored to a point in time.
func openCopy(dir *datadir.Directory, o *Options) (*Ledger, error) {
	l, err := ledgerIn(dir, o)
	if err != nil {
		return nil, err
	}
	l.lock, err = dir.Lock()
	switch {
	case !copymark.IsSet(l.fsys, dir.Path):
		err = fmt.Errorf("%s is a ledger in which a node has run, and only a backup or a restored "+
			"copy can be updated: name a new directory", dir.Path)
	case copymark.Read(l.fsys, dir.Path).Damaged:
		err = fmt.Errorf("%w, so it is not known whether the copy may be updated: name a new "+
			"directory", copymark.Check(l.fsys, dir.Path))
	case copymark.Read(l.fsys, dir.Path).Rewound:
		err = fmt.Errorf("%s was restored to a point in time, and stays there: name a new "+
			"directory", dir.Path)
	case err == nil:
		return l.openLocked(*o)
	}
	return nil, errors.Join(err, l.release())
}

// verifyUpdate audits the entries that a source has after the copy's head, and stages them in x. If
// the copy's own entries have never been audited, as in a backup, it audits those first.
func (l *Ledger) verifyUpdate(
	x *intake.Extension, o *Options, read func(snapshot.Receiver) error,
) error {
	log := l.log.wal()
	// c describes the copy to the audit, which verifies only the entries after c.Verified. trial is
	// the temporary state in which the audit executes entries.
	options, c := l.dbOptions(), &executor.Copy{Verified: x.Start, HashAt: x.HashAt}
	options.Migrating, options.Warn = nil, nil
	var trial *db.Ledger
	var err error
	// The copy's mark tells up to which entry an earlier import or update has audited it. If that
	// reaches the head, the temporary state begins at a sync point of the copy's own state.
	notes := copymark.Read(l.fsys, l.dir.Path)
	audited := max(notes.Verified, notes.Audited) >= x.Start.Index
	if audited {
		trial, err = db.OpenTemporary(options)
	}
	// Otherwise it begins with the genesis, or with a snapshot if the log is shortened, and the log
	// is verified from there. That is also needed for a state that was just rebuilt from the
	// archive, which may have no sync point that the log continues.
	if !audited || errors.Is(err, db.ErrBehind) {
		options.Dir, c.Verified = "", log.Start()
		trial, err = db.OpenTemporary(options)
	}
	if err != nil {
		return err
	}
	defer trial.Close()
	c.State, c.Head = executor.State{View: trial.State(), Executor: trial}, x.Start
	// The audit gets the entries after c.Start. They begin with the last entry that the temporary
	// state has executed, if the log has it, because the next entry must follow its term and time.
	if c.StateAt, err = log.Pos(trial.Applied()); err == nil {
		c.Start, err = log.Pos(max(c.StateAt.Index, log.FirstIndex()) - 1)
	}
	if err != nil {
		return err
	}
	x.Audit.Continue(c)
	// The audit first gets the copy's own entries up to its head, and then the source.
	own := &relay.Tracer{Receiver: x.Audit, Visit: func(at juno.Pos, _ *juno.Entry) {
		if o.Progress != nil && (at.Index%1024 == 0 || at.Index == c.Head.Index) {
			o.Progress(int(at.Index-c.Start.Index), int(c.Head.Index-c.Start.Index))
		}
	}}
	if err = salvage.ShowLog(o.Context, log, c.Start.Index, c.Head.Index, own); err == nil {
		err = read(x)
	}
	err = x.Conclude(err)
	// x.Source is the newest position that the source proves at or before the copy's head. If the
	// copy has another entry there, the two have forked, which is reported before any other error.
	if err := cmp.Or(x.CheckSame(x.Source), err); err != nil {
		return err
	}
	// A source without new entries must at least reach the copy's head.
	if x.Tip == x.Start && x.Source.Index < x.Start.Index {
		return fmt.Errorf("%w whether it has the history of the copy: it ends with entry %d and "+
			"the copy with %d, so it is older or was cut off; get a newer source",
			known.ErrUndecided, x.Source.Index, x.Start.Index)
	}
	return nil
}

// applyUpdate appends and executes the verified entries.
func (l *Ledger) applyUpdate(
	x *intake.Extension, keys *datadir.Directory, info *ImportInfo, o *ImportOptions,
) error {
	// The mark is written first. Every entry that a crash then leaves in the log has been verified,
	// as the mark says.
	notes := copymark.Read(l.fsys, l.dir.Path)
	notes.Verified = x.Tip.Index
	if err := copymark.Write(l.fsys, l.dir.Path, notes); err != nil {
		return err
	}
	// So far info.CanWrite says whether the directory ImportOptions.Keys has the node's key, and
	// errKey is nil if the copy has it.
	_, errKey := l.dir.NodePublic()
	if info.CanWrite && errKey != nil {
		return fmt.Errorf("%s was restored without the node's key, and stays read-only: restore "+
			"it to a new directory with --keys", l.dir.Path)
	}
	info.CanWrite = errKey == nil
	err := x.AppendTo(l.log.wal(), info.CanWrite && l.isOnlyVoter())
	if err == nil {
		err = l.executeCommitted(&o.Open)
	}
	if err == nil && keys != nil {
		err = l.refreshKeys(keys)
	}
	if err != nil || o.Prepare == nil {
		return err
	}
	return o.Prepare(l)
}
