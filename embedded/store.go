package embedded

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"time"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/db"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/optional"
	"juno/wal"
)

// stateLog is the write-ahead log as the computed state sees it.
type stateLog struct {
	*wal.Log
	epochs func() ([]juno.EpochChange, error)
}

var _ db.Log = stateLog{}

// Epochs implements db.Log.
func (l stateLog) Epochs() ([]juno.EpochChange, error) { return l.epochs() }

// Certificates implements db.Log.
func (l stateLog) Certificates(from, to juno.Index) iter.Seq2[*juno.QuorumCertificate, error] {
	return func(yield func(*juno.QuorumCertificate, error) bool) {
		for r, err := range l.Records(juno.RecordProof, from, to) {
			if err != nil {
				yield(nil, err)
				return
			}
			c, err := juno.ParseProof(r.Bytes)
			if !yield(c, err) || err != nil {
				return
			}
		}
	}
}

// view is the computed state, and the engine that asks it.
type view struct {
	state  *db.Ledger
	engine *sql.Engine
}

func (l *Ledger) dbOptions() db.Options {
	return db.Options{
		Dir: l.statePath(), Genesis: l.dir.Genesis, Log: stateLog{l.log.wal(), l.log.epochs},
		Base: l.oldestBase, CacheBytes: int(l.settings.CacheBytes), FreeBytes: l.fsys.FreeBytes,
		Migrating: l.migrationProgress(), Warn: l.warn,
		Leaderless: l.settings.Engine != datadir.OwnEngine,
		Tables: db.Tables{
			Nodes: l.nodeRows, Snapshots: l.snapshotRows, Evidence: l.evidenceRows,
			Denied: l.deniedRows,
		},
	}
}

// migrationProgress reports the beginning and the end of a migration of the state, and its progress
// every second. A state that takes no noticeable time is migrated silently.
func (l *Ledger) migrationProgress() juno.Progress {
	const noticeableBalances, noticeableEntries = 10_000, 100_000
	var shown time.Time
	what := l.dir.StatePath()
	if l.reader != nil {
		what = "a temporary copy of " + what
	}
	return func(done, total int) {
		if total < noticeableBalances && l.log.wal().LastIndex() < noticeableEntries ||
			done < total && time.Since(shown) < time.Second {
			return
		}
		shown = time.Now()
		l.warn(fmt.Sprintf("migrating %s to the format of this release: %d of %d balances",
			what, done, total))
	}
}

// openState opens the computed state. One that is damaged is computed again from the log.
// One that contradicts the log is not: then entries that were executed are missing from the log,
// and an operator must know.
func (l *Ledger) openState() error {
	l.temporary = newTemporaryFiles(l.fsys, l.temporaryPath())
	o := l.dbOptions()
	opened, err := db.Open(o)
	if errors.Is(err, db.ErrDamaged) || errors.Is(err, db.ErrBehind) {
		opened, err = l.rebuildState(o, err)
	}
	if err != nil {
		return l.explainState(err)
	}
	return l.show(opened)
}

// show makes a computed state the one that is asked.
func (l *Ledger) show(opened *db.Ledger) error {
	engine, err := sql.New(opened, sql.Options{
		RowsMax: l.settings.QueryRowsMax,
		Timeout: l.settings.QueryTime,
		Settle:  l.awaitTimePassed,
		Disk:    l.temporary,

		MemoryBytesMax: l.shares.Queries,
	})
	if err != nil {
		return errors.Join(err, opened.Close())
	}
	l.view.Store(&view{opened, engine})
	return nil
}

// machine is the ledger as its node sees it where execution is concerned.
type machine struct{ *Ledger }

var (
	_ cluster.Machine         = machine{}
	_ optional.BoundedMachine = machine{}
	_ optional.DueMachine     = machine{}
	_ optional.ModeValidator  = (*state.Prefix)(nil)
)

// Apply implements cluster.Machine.
func (m machine) Apply(entries []juno.Entry) ([]juno.Result, error) { return m.db().Apply(entries) }

// ApplySome, OverQuota and Lag let the node bound what one client can use.
func (m machine) ApplySome(entries []juno.Entry) ([]juno.Result, error) {
	return m.db().ApplySome(entries)
}

func (m machine) OverQuota(client string) bool { return m.db().OverQuota(client) }

func (m machine) Lag() (juno.Index, int) { return m.db().Lag() }

// Due implements optional.DueMachine.
func (m machine) Due() (juno.Millis, bool) { return m.db().Due() }

// Result implements cluster.Machine.
func (m machine) Result(index juno.Index) (juno.Result, error) { return m.db().Result(index) }

// Find implements cluster.Machine.
func (m machine) Find(client string, request juno.RequestID) (juno.Index, bool, error) {
	return m.db().Find(client, request)
}

// nodeRows shows the members to SQL, as this node sees them.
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

// roleOf returns what another member is, as far as this node can know.
func roleOf(s *cluster.Status, p *cluster.PeerStatus) string {
	switch {
	case !p.Voting:
		return consensus.Observer.String()
	case p.Node == s.Leader && s.TermKnown:
		return consensus.Leader.String()
	}
	return consensus.Follower.String()
}
