package node

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"juno"
	"juno/db"
	"juno/internal/directory/walport"
)

// Executing the entries takes most of an import's time, so the state of an interrupted import is
// kept. Its log is not: the next import may have another source or another end, and verifies all of
// it. A state depends only on its base snapshot and its entries, so the kept state is right if the
// new import has the same ones.

// reviewKeptState removes the state of an interrupted import unless this import can continue it. If
// it can, the checkpoints that the state has passed are not executed again. So o.checkpoints gets
// their certificates, and the hashes that the kept state had there, to compare them all the same.
func (i *importer) reviewKeptState(o Options) error {
	path := i.Dir.StatePath()
	info, err := os.Lstat(path)
	if errors.Is(err, fs.ErrNotExist) || i.info.Unexecuted > 0 {
		return nil
	} else if err != nil {
		return err
	}
	// Through a symbolic link, the state would be written elsewhere.
	if !info.IsDir() {
		return os.Remove(path)
	}
	l, err := ledgerIn(i.Dir, &o)
	if err != nil {
		return err
	}
	defer l.derived.cancel()
	if err := l.openLog(); err != nil {
		return errors.Join(err, l.release())
	}
	points, unfit := i.keptPoints(l)
	checkpoints := walport.Checkpoints(l.log.wal(), i.Start.Index, 0)
	if err := cmp.Or(l.release(), i.ctx.Err()); err != nil {
		return err
	}
	// A state that another process has open must not be removed.
	if errors.Is(unfit, db.ErrLocked) {
		return unfit
	}
	if unfit != nil {
		l.warn(fmt.Sprintf("the state of an interrupted restore is not used: %v", unfit))
		return os.RemoveAll(path)
	}
	for _, k := range checkpoints {
		o.checkpoints.Add(k)
	}
	for _, p := range points {
		o.checkpoints.Reached(p.Pos, p.StateHash)
	}
	return nil
}

// keptPoints returns the sync points of the kept state at the checkpoints that it has passed. An
// error is the reason why the state cannot be continued. Only the log of l is open.
func (i *importer) keptPoints(l *Ledger) (points []db.Point, err error) {
	// This refuses a state of another ledger or history, and one that is ahead of the log.
	kept, err := db.Open(l.dbOptions())
	if err != nil {
		return nil, err
	}
	defer func() { err = cmp.Or(err, kept.Close()) }()
	if base := kept.FirstEntry() - 1; base != i.Start.Index {
		return nil, fmt.Errorf("it begins after entry %d, and the source after entry %d", base,
			i.Start.Index)
	}
	if i.base != nil {
		p, err := pointAt(kept, i.Start.Index)
		if err != nil || p.StateHash != i.base.StateHash {
			return nil, cmp.Or(err, errors.New("it begins with another snapshot than the source"))
		}
	}
	for _, k := range walport.Checkpoints(l.log.wal(), i.Start.Index, kept.Applied()+1) {
		p, err := pointAt(kept, k.Index)
		if err != nil {
			return nil, err
		}
		points = append(points, p)
	}
	// Check the whole state: nothing has scrubbed it since the interruption, and the execution
	// reads only a part of it.
	return points, kept.Check(i.ctx)
}

// pointAt returns the sync point at an index, or db.ErrNoPoint.
func pointAt(s *db.Ledger, at juno.Index) (db.Point, error) {
	p, found, err := s.PointAt(at)
	if err == nil && !found {
		err = fmt.Errorf("%w: %d", db.ErrNoPoint, at)
	}
	return p, err
}
