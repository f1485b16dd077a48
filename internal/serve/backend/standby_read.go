package backend

import (
	"cmp"
	"context"
	"sync"

	"juno"
	"juno/cluster/unfit"
	"juno/internal/node/nodeport"
	"juno/internal/query"
	"juno/internal/query/nearby"
)

var _ Backend = (*Standby)(nil)

// Query implements Backend.
func (s *Standby) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	if o := s.current.Load(); !o.ReadOnly() {
		return o.Query(ctx, q)
	}
	s.follow() // so that it sees an update that has just ended
	// A writing statement must not decide on the rows of a copy, even if it then writes nothing.
	if writes, _ := nearby.Writes(ctx); writes {
		if _, err := s.node(); err != nil {
			return nil, err
		}
	}
	if s.follows && nearby.Decides(ctx) {
		var err error
		if ctx, err = s.Confirm(ctx); err != nil {
			return nil, err
		}
	}
	o, done := s.use()
	rows, err := o.Query(ctx, q)
	if err != nil {
		done()
		return nil, err
	}
	return standbyRows{query.Wrap(nodeport.Warn(rows, s.Stale(ctx))), sync.OnceFunc(done)}, nil
}

// standbyRows are the rows of a passive standby. They keep their opening open until they are
// closed.
type standbyRows struct {
	query.Rows
	done func()
}

// Close implements juno.Rows.
func (r standbyRows) Close() error {
	defer r.done()
	return r.Rows.Close()
}

// AwaitExecuted implements Backend. The head of a passive standby moves only when its opening
// is replaced.
func (s *Standby) AwaitExecuted(ctx context.Context, index juno.Index) error {
	for {
		o := s.current.Load()
		if !o.ReadOnly() {
			return o.AwaitExecuted(ctx, index)
		}
		if s.Head().Index >= index {
			return nil
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-o.replaced:
		}
	}
}

// Report implements Backend. A passive copy is reported as reachable, because it has lost no
// quorum, and must not raise that alert.
func (s *Standby) Report(ctx context.Context) (*juno.NodeReport, error) {
	o, done := s.use()
	defer done()
	r, err := o.Report(ctx)
	if err == nil && o.ReadOnly() {
		r.Reachable = true
	}
	// A primary that has started without its archive follows until it can claim the tail.
	if err == nil && s.follows && !IsCopy(s.dir.Path) {
		r.Stalled = unfit.ArchiveDown
	}
	return r, err
}

// Genesis implements Backend.
func (s *Standby) Genesis() *juno.Genesis { return s.dir.Genesis }

// Failed implements Backend.
func (s *Standby) Failed() <-chan struct{} { return s.failed }

// Head implements Backend.
func (s *Standby) Head() juno.Head {
	o, done := s.use()
	defer done()
	return o.Head()
}

// Err implements Backend.
func (s *Standby) Err() error {
	select {
	case <-s.failed:
		if s.follows {
			return cmp.Or(s.current.Load().Err(), ErrPromoted)
		}
	default:
	}
	o, done := s.use()
	defer done()
	return o.Err()
}

// Schema implements Backend.
func (s *Standby) Schema(ctx context.Context) (juno.Schema, error) {
	o, done := s.use()
	defer done()
	return o.Schema(ctx)
}

// Describe implements Backend.
func (s *Standby) Describe(
	ctx context.Context, text string, given []juno.ValueKind,
) ([]juno.ValueKind, []juno.Column, error) {
	o, done := s.use()
	defer done()
	return o.Describe(ctx, text, given)
}

// Accounts implements Backend.
func (s *Standby) Accounts(ctx context.Context, prefix string, limit int) ([]string, error) {
	o, done := s.use()
	defer done()
	return o.Accounts(ctx, prefix, limit)
}

// Certified implements Backend.
func (s *Standby) Certified(ctx context.Context) (juno.Index, error) {
	o, done := s.use()
	defer done()
	return o.Certified(ctx)
}

// Receipt implements Backend.
func (s *Standby) Receipt(ctx context.Context, index juno.Index) ([]byte, error) {
	o, done := s.use()
	defer done()
	return o.Receipt(ctx, index)
}

// QueryReceipt implements Backend.
func (s *Standby) QueryReceipt(ctx context.Context, q juno.Query) (*juno.QueryReceipt, error) {
	o, done := s.use()
	defer done()
	return o.QueryReceipt(ctx, q)
}

// Epochs implements Backend.
func (s *Standby) Epochs(from uint32) ([]juno.EpochChange, error) {
	o, done := s.use()
	defer done()
	return o.Epochs(from)
}

// Verify implements Backend.
func (s *Standby) Verify(
	ctx context.Context, from, to juno.Index, progress juno.Progress,
) ([]juno.Finding, error) {
	o, done := s.use()
	defer done()
	return o.Verify(ctx, from, to, progress)
}

// Snapshot implements Backend.
func (s *Standby) Snapshot(ctx context.Context, progress juno.Progress) (juno.SnapshotInfo, error) {
	o, done := s.use()
	defer done()
	return o.Snapshot(ctx, progress)
}

// Status implements Backend.
func (s *Standby) Status(ctx context.Context) ([]juno.Fact, error) {
	o, done := s.use()
	defer done()
	return o.Status(ctx)
}

// ConfirmsByDefault implements Backend.
func (s *Standby) ConfirmsByDefault() bool {
	return s.follows || s.current.Load().ConfirmsByDefault()
}

// Confirm implements Backend.
func (s *Standby) Confirm(ctx context.Context) (context.Context, error) {
	if s.follows {
		return s.catchUp(ctx)
	}
	o, done := s.use()
	defer done()
	return o.Confirm(ctx)
}

// passiveWarning comes with the rows of a copy, unless they were confirmed to be current.
const passiveWarning = "the answer may be stale: this is a passive copy, in which no deadline " +
	"passes"

// Stale implements Backend.
func (s *Standby) Stale(ctx context.Context) string {
	o, done := s.use()
	defer done()
	if o.ReadOnly() && ctx.Value(confirmedKey{}) == nil {
		return passiveWarning
	}
	return o.Stale(ctx)
}

// Writers implements Backend.
func (s *Standby) Writers() string {
	o, done := s.use()
	defer done()
	return o.Writers()
}
