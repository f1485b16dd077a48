package tail

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"slices"
	"sync"

	"juno"
	"juno/internal/archive/objects"
)

// keptEvery is the distance between the objects that are never deleted. Objects are deleted only
// before such an object, so a claim that has taken a deleted name always finds a later one, even if
// its listing runs beside further deletions. Claims are never deleted either, because a replaced
// primary must find its next name taken, however long it was frozen.
const keptEvery = 1000

// Trimmable reports whether Trim may find something to delete.
func (w *Writer) Trimmable() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.m.State.Number >= w.m.State.Trimmed+keptEvery
}

// Trim deletes the objects that are not needed any more. The caller has read the parts with the
// entries up to covered back from the archive.
func (w *Writer) Trim(ctx context.Context, covered juno.Index) error {
	// The stored number is the limit, so that the next start finds the object that it names.
	w.mu.Lock()
	from, to := w.m.State.Trimmed, w.m.State.Number/keptEvery*keptEvery
	w.mu.Unlock()
	for ; to > from; to -= keptEvery {
		o, err := w.m.read(ctx, to)
		if err != nil && !objects.IsCold(err) {
			return err
		} else if err == nil && o.End().Index <= covered {
			break
		}
	}
	if to <= from {
		return nil
	}
	// The object that the next Audit would look for may be deleted now.
	w.audited.Store(max(w.audited.Load(), to))
	if err := w.deleteRange(ctx, from, to); err != nil {
		return err
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	next := w.m.State
	next.Trimmed = to
	return w.m.save(next)
}

// deleteRange deletes the objects [from, to), except those that are kept for ever.
func (w *Writer) deleteRange(ctx context.Context, from, to uint64) error {
	listed, err := w.m.list(ctx, from)
	if err != nil {
		return err
	}
	end, _ := slices.BinarySearch(listed, to)
	for some := range slices.Chunk(listed[:end], readsAhead) {
		errs := make([]error, len(some))
		var deleting sync.WaitGroup
		for i, number := range some {
			if number%keptEvery != 0 {
				deleting.Go(func() { errs[i] = w.deleteUnlessClaim(ctx, number) })
			}
		}
		deleting.Wait()
		if err := cmp.Or(cmp.Or(errs...), ctx.Err()); err != nil {
			return err
		}
	}
	return nil
}

func (w *Writer) deleteUnlessClaim(ctx context.Context, number uint64) error {
	// The objects after the session's own claim are known to be no claims.
	if number <= w.claimed {
		o, err := w.m.read(ctx, number)
		mayBeClaim := objects.IsCold(err) || err == nil && o.Kind == KindClaim
		if mayBeClaim || errors.Is(err, fs.ErrNotExist) {
			return nil
		} else if err != nil {
			return err
		}
	}
	return w.m.Folder.Remove(ctx, nameOf(number))
}
