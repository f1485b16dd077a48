package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/db"
	"juno/db/sql"
	"juno/internal/access/budget"
	"juno/internal/directory/copymark"
)

// view pairs a state with the SQL engine that queries it. Ledger.view is replaced whenever the
// state is.
type view struct {
	state  *db.Ledger
	engine *sql.Engine
	// readers counts the long reads that keep a replaced interim state open; see borrow.
	readers atomic.Int32
	// repairFailed is the error of a failed attempt to replace this damaged state, which is not
	// repeated. backfill.control guards it.
	repairFailed error
	// The keys of rebuiltHashes are the entries after which a rebuild must record the new state's
	// hash, and the rebuild fills in the values. backfill.control guards it.
	rebuiltHashes map[juno.Index]juno.Hash
}

// dbOptions returns the options of the state that serves requests.
func (l *Ledger) dbOptions() db.Options {
	o := l.optionsOfWhole()
	o.Dir = l.statePath()
	if o.Dir == l.interimPath() {
		// The backfill has a second state open, which needs a cache too.
		o.CacheBytes = max(o.CacheBytes/2, budget.CacheBytesMin)
	}
	return o
}

// optionsOfWhole returns the options of the state in state/.
func (l *Ledger) optionsOfWhole() db.Options {
	o := db.Options{
		Dir: l.wholePath(), Genesis: l.dir.Genesis, Log: l.queryHistory(),
		Base: l.oldestBase, CacheBytes: int(l.settings.CacheBytes), FreeBytes: l.fsys.FreeBytes,
		Migrating: l.migrationProgress(), Warn: l.warn, Rebuilding: l.noteColumnDamage,
		Leaderless: l.settings.Engine != datadir.OwnEngine,
		Tables: db.Tables{
			Nodes: l.nodeRows, Snapshots: l.snapshotRows, Snapshot: l.verifySnapshot,
			Evidence: l.evidenceRows, Denied: l.deniedRows,
		},
	}
	if l.reader != nil {
		l.reader.state.Use(&o)
	}
	return o
}

// migrationProgress reports the beginning and the end of a migration, which converts a state that
// an earlier release has stored, and its progress every second. A state that takes no noticeable
// time is migrated silently.
func (l *Ledger) migrationProgress() juno.Progress {
	const noticeableBalances, noticeableEntries = 10_000, 100_000
	var shown time.Time
	what := l.dir.StatePath()
	if l.reader != nil {
		what = "a temporary copy of " + what
	}
	return func(done, total int) {
		small := total < noticeableBalances && l.log.wal().LastIndex() < noticeableEntries
		tooSoon := done < total && time.Since(shown) < time.Second
		if small || tooSoon {
			return
		}
		shown = time.Now()
		l.warn(fmt.Sprintf("migrating %s to the format of this release: %d of %d records",
			what, done, total))
	}
}

// openState opens the state, and lets it serve. A damaged state is rebuilt from the log. A state
// that contradicts the log is an error, because entries that were executed are missing from the
// log, and an operator must know. The exception is a log that is known to have lost its tail, for
// which the state is rebuilt.
func (l *Ledger) openState() error {
	l.temporary = newTemporaryFiles(l.fsys, l.temporaryPath())
	opened, err := l.findState()
	if err != nil {
		return err
	}
	return l.serveState(opened)
}

// findState opens the stored state, or else creates a new one from the genesis, a snapshot or the
// archive.
func (l *Ledger) findState() (*db.Ledger, error) {
	if l.needsState() {
		if opened, err := l.openNeededState(); opened != nil || err != nil {
			return opened, err
		}
	}
	// tiered is true if there is an archive, and no interim state so far.
	tiered := l.archive != nil && l.dir.StatePath() == l.wholePath()
	// The directory may have an interim state, whose backfill has published a problem.
	if !tiered && l.reader != nil {
		l.backfill.readMarker()
	}
	// A reader has no backfill in the background, so it first tries to get the whole history at
	// once.
	if tiered && l.reader != nil && l.Dropped() > 0 {
		opened, err := l.openUpToLog()
		if err == nil {
			return opened, nil
		}
		l.backfill.noteOutcome(err)
		// The directory's state is intact, so there is no lost history to report.
		if errors.Is(err, db.ErrIncomplete) {
			l.reader.needsState = false
		}
	}
	opened, err := db.Open(l.dbOptions())
	// db.ErrBehind means that the log has dropped the entries that follow the stored state.
	// db.ErrDiverged means that the state contradicts the log, and db.ErrNoBase that a shortened
	// log has no snapshot to begin with.
	if tiered && l.reader == nil && errors.Is(err, db.ErrBehind) {
		opened, err = l.openBehind()
	}
	if l.reader != nil && l.reader.state != (copiedState{}) && errors.Is(err, db.ErrBehind) {
		return nil, errTablesBehind
	}
	divergedByLoss := errors.Is(err, db.ErrDiverged) && l.log.wal().TailLost()
	if errors.Is(err, db.ErrDamaged) || errors.Is(err, db.ErrBehind) || divergedByLoss {
		opened, err = l.rebuildState(l.dbOptions(), err)
	} else if errors.Is(err, db.ErrNoBase) && l.archive != nil {
		opened, err = l.rebuildFromArchive(err)
	}
	// As the last resort, an archive in Options.RepairFrom replaces the missing snapshot.
	if errors.Is(err, db.ErrNoBase) && l.archive == nil && l.borrowArchive() {
		opened, err = l.rebuildFromArchive(err)
	}
	// A state that lacks history which the archive has becomes an interim state.
	if err == nil {
		opened, err = l.setAside(opened)
	}
	if err != nil {
		return nil, l.explainState(err)
	}
	return opened, nil
}

// serveState makes a state the one that serves requests, and owns it from then on, even after an
// error.
func (l *Ledger) serveState(opened *db.Ledger) error {
	v, err := l.newView(opened)
	if err != nil {
		return errors.Join(err, opened.Close())
	}
	l.view.Store(v)
	l.noteStateNeeded()
	if gap := l.historyGap(); gap != "" {
		l.warn(gap)
	}
	return nil
}

func (l *Ledger) newView(opened *db.Ledger) (v *view, err error) {
	v = &view{state: opened}
	var source sql.Source = opened
	if l.backfill.isInterim(opened) {
		source = interimSource{opened, &l.backfill}
	}
	v.engine, err = sql.New(source, sql.Options{
		RowsMax: l.settings.QueryRowsMax,
		Timeout: l.settings.QueryTime,
		Disk:    l.temporary,
		// Settle is called before a statement reads the state AS OF a time that the newest entry
		// has not passed (passed.go).
		Settle: func(ctx context.Context, t juno.Millis) error {
			err := l.awaitTimePassed(ctx, t)
			// The statement runs on a replaced state, which lacks the entries that it has waited
			// for.
			if err == nil && l.view.Load() != v {
				return fmt.Errorf("%w: the state was replaced during the statement", juno.ErrBusy)
			}
			return err
		},

		MemoryBytesMax: l.shares.Queries,
	})
	return v, err
}

// machine implements cluster.Machine, with which the node executes committed entries.
type machine struct{ *Ledger }

var _ cluster.Machine = machine{}

// Apply implements cluster.Machine.
func (m machine) Apply(entries []juno.Entry) ([]juno.Result, error) {
	return m.execute(entries, (*db.Ledger).Apply)
}

// ApplySome implements cluster.Machine, together with OverQuota and Lag. They let the node
// limit the resources that one client can use.
func (m machine) ApplySome(entries []juno.Entry) ([]juno.Result, error) {
	return m.execute(entries, m.check.applySampling)
}

func (m machine) OverQuota(client string) bool { return m.db().OverQuota(client) }

func (m machine) Lag() (juno.Index, int) { return m.db().Lag() }

// Due implements cluster.Machine. It returns the next deadline of a pending entry, and whether
// there is one. It hides all deadlines with Options.DeferDeadlines, and until Options.Resume is in
// the log. It also hides them while the guard defers them, because the archive may have later
// entries that have ended those pending entries.
func (m machine) Due() (juno.Millis, bool) {
	// Read resuming first. Otherwise the deadline could come from a state before the resume, and
	// the flag from after it.
	resuming := m.resuming.Load()
	at, pending := m.db().Due()
	return at, pending && !resuming && !m.defersDeadlines && !m.guard.DefersDeadlines()
}

// Result implements cluster.Machine.
func (m machine) Result(index juno.Index) (r juno.Result, err error) {
	if err := m.backfill.awaitEntry(m.derived.ctx, index); err != nil {
		return r, err
	}
	err = m.withSoundState(func() error {
		r, err = m.db().Result(index)
		return err
	})
	return r, err
}

// Find implements cluster.Machine.
func (m machine) Find(
	client string, request juno.RequestID,
) (index juno.Index, found bool, err error) {
	err = m.withSoundState(func() error {
		// The search waits for the history of a restored ledger, but not of any other.
		s := m.db()
		partial := s.FirstEntry() > 1 && !m.backfill.isRestored(s)
		index, found, err = m.backfill.findRequest(m.derived.ctx, client, request)
		if found || err != nil || !partial {
			return err
		}
		highest, err := s.HighestAtBase(client)
		if err == nil && request <= highest {
			err = fmt.Errorf("request %d of %s may be in history that this node does not hold: "+
				"ask again later, or ask another node", request, client)
		}
		return err
	})
	return index, found, err
}

// nodeRows returns the members as rows for SQL, as this node sees them.
func (l *Ledger) nodeRows(ctx context.Context) ([]sql.NodeRow, error) {
	s := l.Status()
	at, hash, err := l.db().StateHash(ctx)
	if err != nil {
		return nil, err
	}
	me, voting := juno.Member{}, true
	if s.Config != nil {
		me, voting, _ = s.Config.Member(s.ID)
	}
	now := juno.Millis(time.Now().UnixMilli())
	rows := []sql.NodeRow{{
		Node: s.ID, Address: me.Address, Role: l.Role(), Voting: voting, Term: s.Term,
		CommitIndex: s.Committed.Index, AppliedIndex: s.Applied.Index, Hash: s.Committed.Hash,
		StateHash: hash, StateIndex: at.Index, LastSeen: now,
	}}
	if copymark.IsMarked(l.fsys, l.dir.Path) { // A copy has not heard of the node that it is from.
		rows[0].LastSeen = 0
	}
	for _, p := range s.Peers {
		row := sql.NodeRow{
			Node: p.Node, Address: p.Address, Role: roleOf(&s, &p), Voting: p.Voting, Term: p.Term,
			CommitIndex: p.Committed, StateHash: p.State, StateIndex: p.StateAt,
		}
		if p.Heard >= 0 {
			row.LastSeen = now - juno.Millis(p.Heard)
		}
		if p.Committed < s.Committed.Index {
			row.Lag = uint64(s.Committed.Index - p.Committed)
		}
		rows = append(rows, row)
	}
	slices.SortFunc(rows, func(a, b sql.NodeRow) int { return cmp.Compare(a.Node, b.Node) })
	return rows, nil
}

// roleOf returns the role of another member, as far as this node can know it.
func roleOf(s *cluster.Status, p *cluster.PeerStatus) string {
	switch {
	case !p.Voting:
		return consensus.Observer.String()
	case p.Node == s.Leader && s.TermKnown:
		return consensus.Leader.String()
	}
	return consensus.Follower.String()
}
