package server

import (
	"context"
	"errors"
	"fmt"
	"time"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/cluster/unfit"
	"juno/internal/node/health"
	"juno/internal/sys/inodes"
)

// These intervals and thresholds decide when the watcher logs an event.
const (
	lookEvery     = time.Second
	progressEvery = 10 * time.Second
	// quorumLostAfter is how long the node may be without a quorum, as at its start or after a
	// broken connection, before that is logged.
	quorumLostAfter = 3 * time.Second
	// diskSlowAfter is how long a write or a sync may take before that is logged.
	diskSlowAfter = 3 * time.Second
	// clockLeap is how far the wall clock may diverge from the monotonic clock between two checks.
	clockLeap = time.Second
	// A node is logged as catching up once it is more than catchupBegins entries behind, which
	// takes it seconds to execute. It has caught up once it is fewer than catchupEnds entries
	// behind, since ordinary load can cause such a lag.
	catchupBegins = 20_000
	catchupEnds   = 1_000
)

// watcher logs the changes of a node's status. One goroutine uses it. Its boolean fields remember
// which conditions have been logged, so that each is logged once while it lasts.
type watcher struct {
	journal
	before news

	// looked is the time of the last call of look, with its monotonic reading.
	looked time.Time
	// wall is the wall clock at that call, in Unix milliseconds.
	wall int64
	// alone is since when too few voters have been reachable, or zero if enough are. Progress in
	// catching up restarts it; see lookAtQuorum.
	alone time.Time
	// lost is true once EventQuorumLost has been logged for the current outage. The next five
	// fields do the same for a hanging disk, low disk space, few inodes, catching up, and a clock
	// that is far from the leader's. progressAt is when progress was last logged, and fetchBegan is
	// when the current state transfer began.
	lost       bool
	hanging    bool
	low        bool
	inodesLow  bool
	behind     bool
	clockOff   bool
	progressAt time.Time
	fetchBegan time.Time

	// committed and fetched are the node's progress at the last call of look.
	committed juno.Index
	fetched   uint64
}

// news is the part of a node's status whose changes the watcher examines at once. See
// cluster.Status for the fields.
type news struct {
	role       consensus.Role
	term       juno.Term
	leader     juno.NodeID
	reachable  bool
	halted     bool
	selfHalted bool // see unfit.HaltedItself
	observing  bool
	forgotten  bool
	removed    bool
	quarantine string
	evidence   int
	alarm      cluster.AlarmStatus // the newest
	fetching   juno.Index
}

func newsOf(s *cluster.Status) news {
	n := news{
		role: s.Role, term: s.Term, reachable: s.Reachable, halted: s.Halted,
		observing: s.Observing, forgotten: s.Forgotten, quarantine: s.Quarantine,
		evidence: s.Evidence, fetching: s.Fetching, removed: s.Stalled == unfit.Removed,
		selfHalted: s.Stalled == unfit.HaltedItself,
	}
	if s.TermKnown {
		n.leader = s.Leader
	}
	if len(s.Alarms) > 0 {
		n.alarm = s.Alarms[len(s.Alarms)-1]
	}
	return n
}

// watch logs the changes of the node's status, until ctx ends or the node stops.
func (s *Server) watch(ctx context.Context) {
	w := &watcher{journal: s.journal, alone: time.Now()}
	for ctx.Err() == nil {
		var now cluster.Status
		step, done := context.WithTimeout(ctx, lookEvery)
		err := s.Ledger.Watch(step, func(status *cluster.Status) bool {
			now = *status
			return newsOf(status) != w.before
		})
		done()
		switch {
		case err == nil:
			w.changed(time.Now(), &now)
		case !errors.Is(err, context.DeadlineExceeded):
			return
		}
		if t := time.Now(); t.Sub(w.looked) >= lookEvery {
			w.look(t, t.UnixMilli(), &now, s.Ledger.DiskFreeBytes())
			w.lookAtInodes(inodes.Low(s.Ledger.Directory().Path))
		}
	}
}

// changed logs how a status differs from the previous one.
func (w *watcher) changed(at time.Time, s *cluster.Status) {
	before, now := w.before, newsOf(s)
	w.before = now
	if now.term != before.term || now.leader != before.leader || now.role != before.role {
		w.logTerm(s, before)
	}
	switch {
	case now.reachable && !w.alone.IsZero():
		w.info(EventQuorumReached, "a quorum of voters is reachable")
		w.alone, w.lost = time.Time{}, false
	case !now.reachable && w.alone.IsZero():
		w.alone = at
	}
	if now.selfHalted && !before.selfHalted {
		w.error(EventHalted, unfit.HaltedItself)
	} else if now.halted && !before.halted {
		w.warn(EventHalted, "administrators have halted the ledger; it can still be read")
	} else if before.halted && !now.halted {
		w.info(EventResumed, "administrators have ended the halt")
	}
	if now.forgotten && !before.forgotten {
		w.error(EventNotVoting, "the key of this node has signed what its log does not know, "+
			"as in a copy or a backup: it follows, and does not vote; juno node recover gives it "+
			"a new key")
	} else if now.observing && !before.observing {
		w.warn(EventNotVoting, "the membership names another key for this node: it follows, and "+
			"does not vote")
	}
	if now.removed && !before.removed {
		w.warn(EventNotVoting, unfit.Removed+": it refuses writes, and can be stopped")
	}
	if now.evidence > before.evidence {
		w.error(EventEvidence, "a member contradicts itself: see the table evidence", "count",
			now.evidence)
	}
	if now.alarm != before.alarm {
		w.logAlarms(s, before.alarm)
	}
	if now.quarantine != before.quarantine && now.quarantine != "" {
		w.error(EventQuarantine, "this node is quarantined; see the folder quarantine in its "+
			"directory", "reason", now.quarantine)
	}
	if now.fetching != before.fetching {
		w.logTransfer(at, now.fetching, before.fetching, s.Committed.Index)
	}
}

// logTerm logs a new epoch and a new leader.
func (w *watcher) logTerm(s *cluster.Status, before news) {
	if s.Term.Epoch() != before.term.Epoch() {
		w.info(EventEpoch, "another membership is in force", "epoch", s.Term.Epoch(), "voters",
			len(s.Config.Voters), "observers", len(s.Config.Observers))
	}
	if s.Leader == 0 || !s.TermKnown && s.Role != consensus.Leader {
		// Nobody leads, or the leader will be logged once the term is known to have one.
		return
	}
	fields := []any{"term", s.Term.String(), "leader", s.Leader.String(), "role", s.Role.String()}
	if s.Term.Round() > 0 && s.Cause != 0 {
		fields = append(fields, "why", s.Cause.String())
	}
	w.info(EventLeader, fmt.Sprintf("%s leads", s.Leader), fields...)
}

// logAlarms logs the alarms that follow last, the newest one that was logged before.
func (w *watcher) logAlarms(s *cluster.Status, last cluster.AlarmStatus) {
	from := len(s.Alarms)
	for from > 0 && s.Alarms[from-1] != last {
		from--
	}
	for _, a := range s.Alarms[from:] {
		w.error(EventAlarm, a.Text)
	}
}

// logTransfer logs the end of one state transfer and the beginning of the next. now and before are
// the log indexes of the state that is and was being fetched, or 0 for none. A transfer that is
// only replaced by a newer one is not logged as failed.
func (w *watcher) logTransfer(at time.Time, now, before, committed juno.Index) {
	fields := []any{"index", before, "seconds", int(at.Sub(w.fetchBegan).Seconds())}
	switch {
	case before == 0:
	case committed >= before:
		w.info(EventTransferDone, "the transfer of the state has ended", fields...)
	case now == 0:
		w.warn(eventTransferFailed, "the state could not be fetched; it is tried again", fields...)
	}
	if now != 0 {
		w.fetchBegan, w.progressAt = at, at
		w.info(EventTransferBegun, "this node cannot catch up from the others' logs: it "+
			"fetches the state", "index", now)
	}
}

// look logs the conditions that depend on time. It is called about every lookEvery, with the
// monotonic time, the wall clock, the newest status, and the free bytes of the disk, which are
// negative if they are unknown.
func (w *watcher) look(now time.Time, wallMillis int64, s *cluster.Status, free int64) {
	if !w.looked.IsZero() {
		passed := now.Sub(w.looked)
		leap := time.Duration(wallMillis-w.wall)*time.Millisecond - passed
		if leap.Abs() > clockLeap {
			w.warn(EventClock, "the clock of this machine has leapt: is it synchronized?", "by",
				leap.Round(time.Millisecond).String())
		}
	}
	w.looked, w.wall = now, wallMillis
	w.lookAtQuorum(now, s)
	if slow := s.DiskWait > diskSlowAfter; slow && !w.hanging {
		w.hanging = true
		w.error(EventDiskSlow, "the disk does not answer: a write or sync hangs", "seconds",
			int(s.DiskWait.Seconds()))
	} else if w.hanging && !slow {
		w.hanging = false
		w.info(EventDiskAnswers, "the disk answers again")
	}
	if low := free >= 0 && free < juno.DiskLowBytes; low && !w.low {
		w.low = true
		w.error(EventDiskLow, "the disk is nearly full: the node will stop", "free_bytes", free)
		// Twice the threshold must be free again, so that the two events do not alternate.
	} else if w.low && free >= 2*juno.DiskLowBytes {
		w.low = false
		w.info(EventDiskEnough, "the disk has free space again", "free_bytes", free)
	}
	w.lookAtLag(now, s)
	w.lookAtOffset(s)
}

// lookAtQuorum logs that too few voters have been reachable for quorumLostAfter. That time starts
// again whenever the node makes progress in catching up, because a node that joins cannot verify
// the others' votes before it has reached their epoch.
func (w *watcher) lookAtQuorum(now time.Time, s *cluster.Status) {
	catchesUp := s.Committed.Index > w.committed || s.Fetched > w.fetched
	w.committed, w.fetched = s.Committed.Index, s.Fetched
	switch {
	case w.lost || w.alone.IsZero() || s.Stalled == unfit.Removed:
	case catchesUp:
		w.alone = now
	case now.Sub(w.alone) >= quorumLostAfter:
		w.lost = true
		w.error(EventQuorumLost, "too few voters are reachable: nothing can be committed",
			"voters", len(s.Config.Voters))
	}
}

// lookAtOffset warns when the timestamps of new entries diverge from this machine's clock.
func (w *watcher) lookAtOffset(s *cluster.Status) {
	by := time.Duration(s.ClockOffset) * time.Millisecond
	off := by.Abs() > health.ClockOffsetMax
	if off && !w.clockOff {
		w.warn(EventClock, "the time of new entries is far from the clock of this machine: "+
			"check it and the leader's", "offset", by.String(), "leader", s.Leader.String())
	}
	w.clockOff = off
}

func (w *watcher) lookAtInodes(low bool) {
	if low && !w.inodesLow {
		w.error(EventDiskLow, "the disk has few inodes left: the node will stop")
	} else if w.inodesLow && !low {
		w.info(EventDiskEnough, "the disk has enough inodes again")
	}
	w.inodesLow = low
}

// lookAtLag logs the beginning, progress and end of catching up, and the progress of a state
// transfer.
func (w *watcher) lookAtLag(now time.Time, s *cluster.Status) {
	known := s.Committed.Index
	for _, p := range s.Peers {
		known = max(known, p.Committed)
	}
	left := known - min(known, s.Applied.Index)
	fields := []any{"executed", s.Applied.Index, "of", known}
	switch due := now.Sub(w.progressAt) >= progressEvery; {
	case !w.behind && left > catchupBegins:
		w.behind, w.progressAt = true, now
		w.info(EventCatchupBegun, "this node is behind, and catches up", fields...)
	case w.behind && left < catchupEnds:
		w.behind = false
		w.info(EventCatchupDone, "this node has caught up", fields...)
	case w.behind && due:
		w.progressAt = now
		w.info(EventCatchupProgress, "this node catches up", fields...)
	case s.Fetching != 0 && due:
		w.progressAt = now
		w.info(EventTransferProgress, "the state is being fetched", "index", s.Fetching, "elements",
			s.Fetched)
	}
}
