package backend

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/command/outcome"
	"juno/internal/write/verdict"
)

// flight is a proposal that has no outcome yet.
type flight struct {
	item   rpc.Submission
	before juno.Index // see answers.before
	// copies counts how often the proposal was sent, which is once to each holder. newest collects
	// the outcomes of the last copy.
	copies atomic.Int32
	newest atomic.Pointer[answers]
}

// send sends a copy of the proposal on conn. The caller holds the writer's lock sending.
func (f *flight) send(conn *nodeConn) (err error) {
	a := &answers{conn: conn, want: max(1, len(f.item.Commands)), before: f.before}
	a.call, err = conn.begin(conn.header(), &rpc.Submit{Items: []rpc.Submission{f.item}}, a.take)
	if err == nil {
		f.copies.Add(1)
		f.newest.Store(a)
	}
	return err
}

// launch sends a new proposal. If the holder has gone, it sends the proposal to the next one.
func (w *nodeWriter) launch(f *flight) error {
	w.sending.Lock()
	conn := w.conn
	err := f.send(conn)
	if err == nil {
		w.flying = append(w.flying, f)
	}
	w.sending.Unlock()
	if errors.Is(err, errNodeGone) && w.replace(conn) == nil {
		return w.launch(f)
	}
	return err
}

// await waits for the outcomes of a proposal. If the connection ends, it continues with the
// next holder. It reports an unknown outcome if the time within passes without an outcome for a
// newer entry, from any proposal of this writer.
func (w *nodeWriter) await(f *flight, within time.Duration) ([]juno.Outcome, error) {
	defer func() {
		w.sending.Lock()
		defer w.sending.Unlock()
		w.flying = slices.DeleteFunc(w.flying, func(other *flight) bool { return other == f })
		a := f.newest.Load()
		a.conn.end(a.call)
	}()
	for {
		a, before := f.newest.Load(), w.newest()
		switch err := a.conn.await(context.Background(), a.call, within); {
		case err == nil:
			return a.outcomes, nil
		case errors.Is(err, errNodeGone):
			if err := w.replace(a.conn); err != nil {
				return nil, outcome.InDoubt(err)
			}
		case errors.Is(err, errNodeSilent):
			if w.newest() == before {
				return nil, fmt.Errorf("%w: the node has had no result for %s", juno.ErrUnknown,
					within)
			}
		case f.copies.Load() > 1 && !errors.Is(err, juno.ErrReused):
			// An earlier copy of the proposal may have been executed, so the outcome is unknown.
			return nil, outcome.InDoubt(err)
		default:
			return nil, err
		}
	}
}

// current returns the connection. It waits while replace is looking for the next holder.
func (w *nodeWriter) current() *nodeConn {
	w.sending.Lock()
	defer w.sending.Unlock()
	return w.conn
}

// replace connects to the next holder, unless another call has already replaced the connection
// broken, or has failed to. It sends the proposals in flight again, in their original order.
// They are the same signed bytes, so no command is executed twice.
func (w *nodeWriter) replace(broken *nodeConn) error {
	w.sending.Lock()
	defer w.sending.Unlock()
	if w.holder == nil {
		return errNodeGone
	} else if w.conn != broken || w.lost != nil {
		return w.lost
	}
	broken.close()
	conn, err := w.holder.reconnect()
	w.conn = cmp.Or(conn, broken)
	for i := 0; err == nil && i < len(w.flying); i++ {
		err = w.flying[i].send(conn)
	}
	if err != nil {
		w.conn.close()
		w.lost = fmt.Errorf("the process that held %s has ended: %w", w.holder.path, err)
	}
	return w.lost
}

// releaseLock closes a writer, which may be nil, if this process has become the holder.
func (w *nodeWriter) releaseLock() error {
	if w == nil || w.holder == nil || w.holder.release.Load() == nil {
		return nil
	}
	return w.close()
}

// close closes a writer, which may be nil or closed.
func (w *nodeWriter) close() error {
	if w == nil {
		return nil
	}
	h := cmp.Or(w.holder, &holder{})
	h.closed.Store(true)
	w.current().close()
	if release := h.release.Swap(nil); release != nil {
		return (*release)()
	}
	return nil
}

// answers collects the outcomes of one copy of a proposal, which come in order.
type answers struct {
	conn *nodeConn
	call *nodeCall
	want int // the number of outcomes, one for each command
	// before is the node's head just before the proposal was first sent. An outcome with an
	// index up to before comes from an earlier submission, and is marked as replayed.
	before   juno.Index
	outcomes []juno.Outcome
}

// take implements nodeCall.take. A verdict is the node's error for the proposal, and ends the
// call.
func (a *answers) take(r rpc.Response) (last bool, err error) {
	switch r := r.(type) {
	case *rpc.Verdicts:
		if len(r.Items) > 0 {
			return true, verdict.Error(&r.Items[0])
		}
	case *rpc.Answers:
		for i := range r.Sheet.Items {
			item := &r.Sheet.Items[i]
			a.outcomes = append(a.outcomes, juno.Outcome{
				Request: item.Request, Index: item.Index, Time: item.Time, Result: item.Result,
				Replayed: item.Index <= a.before,
			})
		}
	}
	return len(a.outcomes) == a.want, nil
}
