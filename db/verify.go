package db

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"sync"
	"sync/atomic"

	"juno"
	"juno/db/audit"
	"juno/db/executor"
	"juno/db/internal/store"
	"juno/db/internal/views"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/access/scope"
	"juno/internal/sys/workers"
	"juno/verify"
)

// verifyChunkEntries is the largest number of entries that are handed to an auditor at a time.
const verifyChunkEntries = 1024

// SnapshotRecord is the position and the state hash that a snapshot claims, after its file and its
// signatures were verified.
type SnapshotRecord struct {
	Pos       juno.Pos
	StateHash juno.Hash
}

// Verify returns a cursor over the findings of Audit. The check runs when the first row is read.
func (l *Ledger) Verify(
	ctx context.Context, request sql.VerifyRequest,
) (sql.Cursor[juno.Finding], error) {
	var rows []juno.Finding
	begun := false
	return views.NewCursor(ctx, func() (*juno.Finding, error) {
		if !begun {
			begun = true
			var err error
			if rows, err = l.Audit(ctx, request, nil); err != nil {
				return nil, err
			}
		}
		if len(rows) == 0 {
			return nil, nil
		}
		row := rows[0]
		rows = rows[1:]
		return &row, nil
	}), nil
}

// Audit carries out a check and returns its findings. It calls progress, which may be nil, with the
// number of checked entries and their total. An error means that the check could not be carried
// out.
//
// A check of signatures or proofs alone begins at the newest sync point before the range, with the
// keys and members of that state, or at a later one if the log no longer continues it. A check that
// needs the balances begins with the oldest stored state that the log still continues.
func (l *Ledger) Audit(
	ctx context.Context, r sql.VerifyRequest, progress func(done, total juno.Index),
) ([]juno.Finding, error) {
	if err := scope.Refuse(ctx, "verification"); err != nil {
		return nil, err
	}
	if progress == nil {
		progress = func(_, _ juno.Index) {}
	}
	if r.Kind == sql.VerifySnapshot {
		return l.auditSnapshot(ctx, r.From, progress)
	}
	r.To = min(r.To, l.Applied()+1)
	r.From = max(r.From, l.base+1, l.options.Log.Start().Index+1)
	if r.From >= r.To {
		return nil, nil
	}
	if err := l.projector.await(ctx, r.To-1); err != nil {
		return nil, err
	}
	// These checks compare the state at the end of the range, and readers see no state inside an
	// atomic batch. Extend the range to the end of the batch.
	if r.Kind == sql.VerifyBalances || r.Kind == sql.VerifyAll {
		last, err := l.whole(ctx, r.To-1)
		if err := cmp.Or(err, l.projector.await(ctx, last)); err != nil {
			return nil, err
		}
		r.To = last + 1
	}
	if r.Kind == sql.VerifyChain {
		return l.auditChain(ctx, r.From, r.To, progress)
	}
	o, err := l.auditOptions(ctx, r)
	if err != nil {
		return nil, err
	}
	findings, err := l.audit(ctx, o, progress)
	if err != nil {
		return nil, err
	}
	wanted := map[sql.VerifyKind]string{
		sql.VerifySignatures: audit.CheckSignatures, sql.VerifyProofs: audit.CheckProofs,
		sql.VerifyBalances: audit.CheckBalances,
	}
	// Return the finding that was asked for, and any other that has failed.
	if name := wanted[r.Kind]; name != "" {
		findings = slices.DeleteFunc(findings, func(f juno.Finding) bool {
			return f.Check != name && f.OK
		})
	}
	return findings, nil
}

// auditOptions returns where an audit begins, and what it checks.
func (l *Ledger) auditOptions(ctx context.Context, r sql.VerifyRequest) (*audit.Options, error) {
	o := &audit.Options{Genesis: l.options.Genesis, From: r.From, To: r.To}
	start := l.base
	switch r.Kind {
	case sql.VerifySignatures, sql.VerifyProofs:
		o.Signatures, o.Proofs = r.Kind == sql.VerifySignatures, r.Kind == sql.VerifyProofs
		// These checks need no balances, so they can begin at the newest sync point before the
		// range.
		point, found, err := l.store.PointAt(r.From-1, false)
		if err != nil {
			return nil, err
		}
		if found {
			start = point.Pos.Index
		}
	case sql.VerifyBalances:
		o.Balances, o.Results = l.balancesAt(r.To-1), l.store.Results
	case sql.VerifyAll:
		o.Signatures, o.Proofs, o.Replay, o.Balances = true, true, true, l.balancesAt(r.To-1)
		// The caller may have said, with executor.Elsewhere, that it executes the log itself and
		// compares the stored results. This audit then need not replay, and takes the postings from
		// those results.
		if executor.IsElsewhere(ctx) {
			o.Replay, o.Results = false, l.store.Results
		}
		var err error
		if o.Recorded, err = l.recorded(ctx, r.To); err != nil {
			return nil, err
		}
	default:
		return nil, fmt.Errorf("db: unknown check %d", r.Kind)
	}
	if o.Proofs {
		var err error
		if o.Members, err = l.members(); err != nil {
			return nil, err
		}
	}
	return o, l.auditFrom(o, start)
}

// members returns the verified memberships of all epochs, from the genesis on.
func (l *Ledger) members() (*verify.Memberships, error) {
	m, err := verify.FromGenesis(l.options.Genesis, l.cluster)
	if err != nil {
		return nil, fmt.Errorf("db: audit: %w", err)
	}
	all, err := l.options.Log.Epochs()
	if err == nil {
		err = m.ExtendAll(all)
	}
	if err != nil {
		return nil, fmt.Errorf("db: audit: %w", err)
	}
	return m, nil
}

// auditFrom makes an audit begin at the sync point start, or at a later one if the log has dropped
// entries after start. At the genesis the audit needs nothing from the store.
func (l *Ledger) auditFrom(o *audit.Options, start juno.Index) (err error) {
	if dropped := l.FirstEntry() - 1; start < dropped {
		// The log has dropped entries after start. Begin at the oldest sync point that the log
		// still continues. Versions returns the newest first.
		points, err := l.store.Versions(nil, store.KeyPoint, dropped, o.To, nil)
		if err != nil {
			return err
		}
		if len(points) > 0 {
			start = points[len(points)-1].Index
			o.From = max(o.From, start+1)
		}
	}
	if o.Start, err = l.options.Log.Pos(start); err != nil {
		return fmt.Errorf("db: audit: %w", err)
	}
	if start > 0 {
		o.State = l.store.StateAt(start)
	}
	return nil
}

// balancesAt returns a function that yields all balances right after an entry.
func (l *Ledger) balancesAt(
	at juno.Index,
) func(func(account, currency string, amount juno.Amount) bool) error {
	return func(yield func(account, currency string, amount juno.Amount) bool) error {
		var failed error
		prefix := []byte{byte(state.KindBalance)}
		err := l.store.Scan(prefix, at, func(key, value []byte, _ juno.Index) bool {
			k, err := l.store.KeyOfElement(key)
			if err == nil {
				var b state.Balance
				if b, err = state.ParseBalance(value); err == nil {
					return yield(k.Name, k.Currency, b.Amount)
				}
			}
			failed = l.store.Damaged(fmt.Errorf("balance %.80q: %w", key, err))
			return false
		})
		if failed != nil {
			return failed
		}
		return err
	}
}

// recorded returns the state hashes that this node has recorded in its sync points and snapshots,
// for the entries before to.
func (l *Ledger) recorded(ctx context.Context, to juno.Index) ([]audit.RecordedState, error) {
	points, err := l.store.Versions(nil, store.KeyPoint, l.base, to, nil)
	if err != nil {
		return nil, err
	}
	var all []audit.RecordedState
	for _, c := range points {
		p, err := store.ParsePoint(c.Value)
		if err != nil {
			return nil, l.store.Damaged(err)
		}
		all = append(all, audit.RecordedState{
			Index: p.Pos.Index, Hash: p.StateHash,
			Where: fmt.Sprintf("sync point %d of this node", p.Pos.Index),
		})
	}
	if l.options.Tables.Snapshots == nil {
		return all, nil
	}
	snapshots, err := l.options.Tables.Snapshots(ctx)
	for _, s := range snapshots {
		if s.Index < to {
			all = append(all, audit.RecordedState{
				Index: s.Index, Hash: s.StateHash,
				Where: fmt.Sprintf("snapshot %d", s.Index),
			})
		}
	}
	return all, err
}

// audit runs an auditor over the log, within the memory limits of the caller, and returns its
// findings.
func (l *Ledger) audit(
	ctx context.Context, o *audit.Options, progress func(done, total juno.Index),
) ([]juno.Finding, error) {
	release, err := limitAudit(ctx, o)
	if err != nil {
		return nil, err
	}
	defer release()
	if replay := l.openReplay(o); replay != nil {
		defer replay.Close()
		o.State = executor.State{View: replay.store.StateAt(o.Start.Index), Executor: replay}
	}
	a, err := audit.New(*o)
	if err != nil {
		return nil, err
	}
	err = l.feed(ctx, a, o, progress)
	findings, errFinish := a.Finish()
	if err == nil {
		err = errFinish
	}
	return findings, err
}

// feed passes the entries after o.Start and before o.To to an auditor, in chunks of bounded size,
// with their certificates if proofs are checked. If o.To cuts a client's batch whose signature the
// auditor checks, it also passes the rest of the batch.
func (l *Ledger) feed(
	ctx context.Context, a *audit.Auditor, o *audit.Options, progress func(done, total juno.Index),
) error {
	log := l.options.Log
	for from, end := o.Start.Index+1, o.To; from < end; {
		to := min(from+verifyChunkEntries, end)
		if o.Results != nil {
			to = l.store.ResultsEnd(from, to, views.ChunkBytesMax)
		}
		chunk, bytes := make([]juno.Chained, 0, to-from), 0
		for e, err := range log.Chain(from, to) {
			if err != nil {
				// An entry that cannot be read is a finding of the audit, not an error.
				a.Entries(chunk)
				a.Damage(from+juno.Index(len(chunk)), err)
				return nil
			}
			chunk = append(chunk, e)
			if bytes += len(e.Payload); bytes > views.ChunkBytesMax {
				to = e.Index + 1
				break
			}
		}
		a.Entries(chunk)
		end = max(end, min(a.BatchEnd(), l.Applied())+1)
		if o.Proofs {
			if err := l.feedProofs(a, max(from, o.From), min(to, o.To)); err != nil {
				return err
			}
		}
		if err := ctx.Err(); err != nil {
			return err
		}
		from = to
		progress(min(to, o.To)-o.Start.Index-1, o.To-o.Start.Index-1)
	}
	return nil
}

// feedProofs passes the commit certificates of the entries [from, to) to an auditor.
func (l *Ledger) feedProofs(a *audit.Auditor, from, to juno.Index) error {
	if from >= to {
		return nil
	}
	for c, err := range l.options.Log.Certificates(from, to) {
		if err != nil {
			return fmt.Errorf("db: audit: read proofs: %w", err)
		}
		a.Certificate(c)
	}
	return nil
}

// auditChain checks the hash chain of the entries [from, to), with several goroutines.
func (l *Ledger) auditChain(
	ctx context.Context, from, to juno.Index, progress func(done, total juno.Index),
) ([]juno.Finding, error) {
	log := l.options.Log
	start, err := log.Pos(from - 1)
	if err != nil {
		return nil, fmt.Errorf("db: audit: %w", err)
	}
	chain := audit.NewChain(start, to)
	var (
		group workers.Group
		next  atomic.Uint64 // the first entry that no goroutine has claimed
		mu    sync.Mutex
		done  juno.Index
	)
	next.Store(uint64(from))
	work := func() {
		for ctx.Err() == nil {
			lo := juno.Index(next.Add(chainChunkEntries)) - chainChunkEntries
			if lo >= to {
				return
			}
			hi := min(lo+chainChunkEntries, to)
			chunk, bytes := make([]juno.Chained, 0, hi-lo), 0
			first := lo // the index of the chunk's first entry
			for e, err := range log.Chain(lo, hi) {
				if err != nil {
					chain.Damage(first+juno.Index(len(chunk)), err)
					break
				}
				chunk = append(chunk, e)
				if bytes += len(e.Payload); bytes > views.ChunkBytesMax {
					chain.Stretch(chunk)
					chunk, bytes, first = nil, 0, e.Index+1
				}
			}
			chain.Stretch(chunk)
			mu.Lock()
			done += hi - lo
			progress(done, to-from)
			mu.Unlock()
		}
	}
	for range views.WorkersOf(ctx) {
		group.Go(work)
	}
	group.Wait()
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	return []juno.Finding{chain.Finish()}, nil
}

// chainChunkEntries is the number of entries that one goroutine of auditChain claims at a time.
const chainChunkEntries = 8192

// auditSnapshot verifies the snapshot at an index, and checks that replaying the log gives its
// state.
func (l *Ledger) auditSnapshot(
	ctx context.Context, index juno.Index, progress func(done, total juno.Index),
) ([]juno.Finding, error) {
	if l.options.Tables.Snapshot == nil {
		return nil, fmt.Errorf("db: this ledger has no snapshots")
	}
	// The finding is a failure until the end of this function.
	finding := juno.Finding{Check: "snapshot", From: index, To: index + 1, FirstBad: index}
	record, err := l.options.Tables.Snapshot(ctx, index)
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrPermission) {
		return nil, err
	}
	if err != nil {
		finding.Expected, finding.Actual, finding.Detail = "a valid snapshot", "damage", err.Error()
		return []juno.Finding{finding}, ctx.Err()
	}
	o := &audit.Options{
		Genesis: l.options.Genesis, To: index + 1, Replay: true, Known: []juno.Pos{record.Pos},
		Recorded: []audit.RecordedState{{Index: index, Hash: record.StateHash, Where: "snapshot"}},
	}
	if index < l.base || index > l.Applied() || record.Pos.Index != index {
		return nil, l.outside(index)
	}
	if err := l.auditFrom(o, l.base); err != nil {
		return nil, err
	}
	findings, err := l.audit(ctx, o, progress)
	if err != nil {
		return nil, err
	}
	finding.OK, finding.FirstBad, finding.Items = true, 0, 1
	return append([]juno.Finding{finding}, findings...), nil
}
