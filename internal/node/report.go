package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"juno"
	"juno/cluster/unfit"
	"juno/db"
	"juno/internal/access/scope"
	"juno/internal/archive/archivefile"
	"juno/internal/directory/interim"
	"juno/internal/node/health"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/inodes"
)

// Report returns the condition of the ledger and its node, for operators. The caller that connects
// the node to the network adds the fields about the network.
func (l *Ledger) Report(ctx context.Context) (*juno.NodeReport, error) {
	status := l.Status()
	// The hash is read without the caller's scope. The end of this function removes what a limited
	// reader may not see.
	at, hash, err := l.ProjectedHash(scope.Lift(ctx))
	rules, errRules := l.db().Rules(ctx)
	// A damaged state that this ledger will rebuild is no error. The report shows it as stalled.
	if err = cmp.Or(err, errRules); err != nil && (!l.repairs || !errors.Is(err, db.ErrDamaged)) {
		return nil, err
	}
	log, state, snapshots := l.DiskBytes()
	r := &juno.NodeReport{
		Term: status.Term, Leader: status.Leader, Epoch: status.Config.Epoch,
		ExecutedTime: l.Head().Time, Clock: juno.Millis(time.Now().UnixMilli()),
		StateAt: at.Index, State: hash, Certified: status.Certified,
		ModeChange: status.ModeNonce, Evidence: status.Evidence, Peers: peerReports(&status),
		CommandsWaiting: status.Waiting, QueuedWrites: status.QueuedWrites,
		DiskWaitMillis: status.DiskWait.Milliseconds(),
		QueuedJobs:     status.QueuedJobs, FramesDropped: status.Dropped,
		LogBytes: log, StateBytes: state, SnapshotBytes: snapshots,
		DiskFreeBytes: l.DiskFreeBytes(), InodesLow: inodes.Low(l.dir.Path), Work: status.Work,
		Rules: int(rules), RulesMax: int(juno.RulesVersion()),
	}
	l.reportConsensus(r, &status)
	r.ClockOffsetMillis = int64(status.ClockOffset)
	r.CommitLatencyMicros = status.CommitLatency.Microseconds()
	// The rebuild may have ended since the hash was asked for, but this report has no hash.
	if err != nil && r.Stalled == "" {
		r.Stalled = unfit.Rebuilding
	}
	l.reportRounds(r)
	r.Storage, r.History = l.storageReport(), l.historyReport()
	r.DeadlinesHeld = l.db().DeadlinesHeld()
	for _, a := range status.Alarms {
		r.Alarms = append(r.Alarms, juno.AlarmReport{Time: a.Time, Text: a.Text})
	}
	// The alarm gets the current time, so that it does not expire.
	if gap := l.historyGap(); gap != "" {
		r.Alarms = append(r.Alarms, juno.AlarmReport{Time: r.Clock, Text: gap})
	}
	return scope.From(ctx).Report(r), nil
}

// reportRounds adds when the witnesses last cosigned and the archiver last succeeded, and up to
// which entry. An age of -1 means never.
func (l *Ledger) reportRounds(r *juno.NodeReport) {
	age := func(round health.Round) int64 {
		if round.Time == 0 {
			return -1
		}
		return max(0, int64(r.Clock-round.Time))
	}
	var cosigned health.Round
	if r.Witnesses = len(l.settings.Witnesses); r.Witnesses > 0 {
		cosigned = health.Witness.Last(l.fsys, l.dir.Path)
	}
	archived := health.Archive.Last(l.fsys, l.dir.Path)
	r.Cosigned, r.Archived, r.WitnessProblem = cosigned.Index, archived.Index, cosigned.Problem
	r.CosignedAgeMillis, r.ArchivedAgeMillis = age(cosigned), age(archived)
}

// historyReport describes which entries the node has, and the condition of its archive.
func (l *Ledger) historyReport() juno.HistoryReport {
	found := l.guard.Last()
	h := juno.HistoryReport{
		LogFrom: l.Dropped() + 1, From: l.FirstEntry(), LogKept: string(l.settings.LogKept),
		Archive:        salvage.NameOf(archivefile.Absolute(l.settings.Archive)),
		ArchiveProblem: cmp.Or(found.Unreadable(), l.coverage.Warning(), found.Superseded()),
	}
	if l.backfill.awaitsHistory(l.db()) {
		h.Rebuild = fmt.Sprintf("at entry %d of %d", l.backfill.reached.Load(), l.Head().Index)
	}
	if l.reader != nil && l.backfill.lacksHistory() &&
		!interim.Read(l.dir.Path).IsRunning(heartbeatLost) {
		h.Rebuild = "but paused until you start a gateway or run: juno scrub " + l.dir.Path
	}
	// A damaged file counts as if nothing were archived.
	noted, _ := l.dir.Archived()
	h.Verified = noted.To.Index
	l.tail.report(&h)
	return h
}
