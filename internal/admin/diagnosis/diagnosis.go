// Package diagnosis compares the status reports of a cluster's nodes and lists what is wrong, with
// the exit codes of juno status. Whether writes can commit is decided by package health.
//
// Read diagnosis.go first. Each other file looks for one kind of problem.
//
// Reports are unverified claims, so a diagnosis proves nothing. The package asks no node itself and
// prints nothing.
package diagnosis

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"juno"
	"juno/client"
	"juno/cluster/wire"
	"juno/internal/cli"
	"juno/internal/node/health"
)

// The exit codes of juno status for a cluster, worst first. Where several apply, the process ends
// with the lowest. They are a contract with scripts; docs/reference/REFERENCE.md has the same list.
const (
	ExitContradiction cli.ExitCode = 10 // states differ, or a node is quarantined
	ExitNoQuorum      cli.ExitCode = 11 // no write can commit
	ExitHalted        cli.ExitCode = 12 // administrators have halted the ledger
	ExitNodeDown      cli.ExitCode = 13 // a node does not answer the caller
	ExitBehind        cli.ExitCode = 14 // a node lags, catches up, or completes no writes
	ExitWarning       cli.ExitCode = 15 // any other problem, such as a nearly full disk
	ExitOldRules      cli.ExitCode = 16 // the ledger is healthy, but needs juno upgrade
)

// The thresholds from which juno status reports a problem.
const (
	// behindMax is how much older a node's last executed entry may be than the newest entry
	// that any node has executed.
	behindMax = 10 * time.Second
	// clockOffMax is how far a clock may be from the median of the nodes' clocks.
	clockOffMax = time.Second
	// AlarmAgeMax is the age from which an alarm is no longer shown. A limit is needed because
	// the node goes on reporting old alarms.
	AlarmAgeMax = time.Hour
)

// Problem is one finding of juno status, such as a node that does not answer.
type Problem struct {
	Code cli.ExitCode `json:"code"`
	Node string       `json:"node,omitempty"` // empty: the cluster
	Text string       `json:"text"`
}

// Node is a node's report, with the results of comparing it with the other reports.
type Node struct {
	*client.NodeStatus
	Behind        juno.Index    // how many entries up to Cluster.Committed it has not executed
	BehindSeconds float64       // the same lag, measured by the times of the entries
	BehindBytes   int64         // estimated from the average size of an entry in its log
	ClockOff      time.Duration // from the median of all clocks
	CannotReach   []juno.NodeID // the peers to which it reports no connection
	UnreachedBy   []juno.NodeID // the nodes that report no connection to it
}

// ClockWrong reports whether the node's clock differs from the others' by more than is tolerated.
func (n *Node) ClockWrong() bool { return n.ClockOff.Abs() > clockOffMax+n.ClockError }

// Cluster is what juno status shows of a cluster.
type Cluster struct {
	Ledger   juno.ClusterID
	Config   *juno.EpochConfig
	Nodes    []Node
	Problems []Problem
	// Notes are shown, and do not affect the exit code.
	Notes []Problem
	// alarmAge is the age up to which an alarm is a problem; older ones of the last hour are notes.
	alarmAge time.Duration
}

// New diagnoses a cluster from the answers of its nodes. Alarms up to alarmAge are problems.
func New(
	ledger juno.ClusterID, config *juno.EpochConfig, all []client.NodeStatus,
	alarmAge time.Duration,
) *Cluster {
	s := &Cluster{
		Ledger: ledger, Config: config, Nodes: make([]Node, len(all)), alarmAge: alarmAge,
	}
	for i := range all {
		s.Nodes[i].NodeStatus = &all[i]
	}
	s.compare()
	s.checkCluster(Health(config, all))
	s.checkRules()
	for i := range s.Nodes {
		s.checkNode(&s.Nodes[i])
	}
	for _, n := range s.answering() {
		s.checkAlarms(n)
		s.checkRounds(n)
		s.checkStorage(n)
		s.checkHistory(n)
	}
	slices.SortStableFunc(s.Problems, func(a, b Problem) int { return cmp.Compare(a.Code, b.Code) })
	return s
}

// Health reports whether a cluster can commit writes.
func Health(config *juno.EpochConfig, all []client.NodeStatus) health.Cluster {
	var voters []*juno.NodeReport
	for i := range all {
		if all[i].Err == nil && all[i].Voter {
			voters = append(voters, &all[i].Report)
		}
	}
	return health.OfCluster(config, voters)
}

// Committed returns the newest entry that any node reports as committed.
func (s *Cluster) Committed() (newest juno.Index) {
	for _, n := range s.answering() {
		newest = max(newest, n.Report.Committed)
	}
	return newest
}

// Transient reports whether it is worth waiting for a better diagnosis. That is so if any
// problem is worse than a warning, if a node cannot reach another one that answers, or if a
// node has not executed the entry final. final is the newest committed entry when the caller
// began to wait.
func (s *Cluster) Transient(final juno.Index) bool {
	for _, n := range s.answering() {
		if n.Report.Executed < final || slices.ContainsFunc(n.CannotReach, s.answers) {
			return true
		}
	}
	return s.Code() != cli.ExitOK && s.Code() < ExitWarning
}

// Code returns the exit code of the worst problem, or cli.ExitOK if there is no problem.
func (s *Cluster) Code() cli.ExitCode {
	if len(s.Problems) == 0 {
		return cli.ExitOK
	}
	return s.Problems[0].Code
}

// add records a problem of the node n, or of the whole cluster if n is nil.
func (s *Cluster) add(code cli.ExitCode, n *Node, format string, args ...any) {
	p := Problem{Code: code, Text: fmt.Sprintf(format, args...)}
	if n != nil {
		p.Node = n.Node.ID.String()
	}
	s.Problems = append(s.Problems, p)
}

// answering returns the nodes that have answered the caller's request for a report.
func (s *Cluster) answering() (all []*Node) {
	for i := range s.Nodes {
		if s.Nodes[i].Err == nil {
			all = append(all, &s.Nodes[i])
		}
	}
	return all
}

// compare finds out how far each node is behind the others, in entries and in time, and who reaches
// whom.
func (s *Cluster) compare() {
	committed := s.Committed()
	var newest juno.Millis
	var clocks []time.Duration
	for _, n := range s.answering() {
		newest = max(newest, n.Report.ExecutedTime)
		clocks = append(clocks, n.ClockAhead)
	}
	slices.Sort(clocks)
	for _, n := range s.answering() {
		r := &n.Report
		if r.Executed < committed {
			n.Behind = committed - r.Executed
			if r.ExecutedTime != 0 {
				n.BehindSeconds = newest.Time().Sub(r.ExecutedTime.Time()).Seconds()
			}
			if r.Last > 0 {
				n.BehindBytes = int64(float64(r.LogBytes) / float64(r.Last) * float64(n.Behind))
			}
		}
		n.ClockOff = n.ClockAhead - clocks[len(clocks)/2]
		for _, p := range r.Peers {
			if p.Connected {
				continue
			}
			n.CannotReach = append(n.CannotReach, p.Node)
			for i := range s.Nodes {
				if s.Nodes[i].Node.ID == p.Node {
					s.Nodes[i].UnreachedBy = append(s.Nodes[i].UnreachedBy, n.Node.ID)
				}
			}
		}
	}
}

// checkCluster finds the problems of the cluster as a whole.
func (s *Cluster) checkCluster(state health.Cluster) {
	halted := 0
	for _, n := range s.answering() {
		if health.HaltedByOrder(&n.Report) {
			halted++
		}
	}
	s.checkStates()
	if state.Stalled != "" && s.quorumOutOfReach() {
		s.add(ExitNoQuorum, nil, "the nodes that answer have a quorum, but this machine reaches "+
			"too few voters for --connect: use a node's ports or directory")
	} else if state.Stalled != "" {
		s.add(ExitNoQuorum, nil, "no quorum: %s", state.Stalled)
	}
	// Without a quorum, the few nodes that answer cannot show that the halt has ended, so one
	// halted node is enough to report it.
	state.Halted = state.Halted || halted > 0 && state.Stalled != ""
	for _, n := range s.answering() {
		if health.HaltedByOrder(&n.Report) && !state.Halted {
			s.add(ExitBehind, n, "is halted, unlike the cluster")
		}
	}
	if state.Halted {
		s.add(ExitHalted, nil, "halted by administrators, as %d nodes say; juno resume DIR ends "+
			"that", halted)
	}
	if state.DeadlinesHeld {
		s.add(ExitWarning, nil, "deadlines are held: no pending entry expires or is captured by "+
			"time; juno resume DIR ends that")
	}
}

// checkNode finds the problems of one node.
func (s *Cluster) checkNode(n *Node) {
	r := &n.Report
	if n.Err != nil {
		text := n.Err.Error()
		if others := len(s.answering()); others > len(n.UnreachedBy) {
			text += fmt.Sprintf("; %d of the %d nodes that answer reach it", others-
				len(n.UnreachedBy), others)
		}
		switch {
		case errors.Is(n.Err, wire.ErrWrongKey):
			text += "; if the node was replaced, stop the old node, and start the new one"
		case errors.Is(n.Err, context.DeadlineExceeded):
			text += "; its process may be frozen or overloaded, or the network may drop its packets"
		}
		s.add(ExitNodeDown, n, "no answer: %s", text)
		return
	}
	if r.Quarantine != "" {
		s.add(ExitContradiction, n, "quarantined: %s; its evidence is in the folder quarantine of "+
			"its directory: compare it with the other nodes, "+
			"see docs/operate/RECOVERY.md", r.Quarantine)
	}
	if n.Behind > client.LagMax || n.BehindSeconds > behindMax.Seconds() {
		s.add(ExitBehind, n, "behind by %d entries, %.0f seconds", n.Behind, n.BehindSeconds)
	}
	if r.Stalled != "" {
		s.add(ExitBehind, n, "does not complete writes: %s", r.Stalled)
	}
	if r.Recalling {
		s.add(ExitBehind, n, "has just started, and asks the others what it has signed")
	}
	if r.Fetching > 0 {
		s.add(ExitBehind, n, "fetches the state at entry %d from the others", r.Fetching)
	}
	switch {
	case r.Forgotten:
		s.add(ExitWarning, n, "does not vote: its key has signed what its log does not know, as "+
			"in a copy or a backup: juno node recover gives it a new one")
	case r.Observing:
		s.add(ExitWarning, n, "does not vote: the membership names another key for it")
	}
	if n.ClockWrong() {
		s.add(ExitWarning, n, "its clock is %s off the others'", n.ClockOff.Round(time.Millisecond))
	}
	ahead := r.ExecutedTime.Time().Sub(r.Clock.Time())
	if ahead > health.ClockOffsetMax && !n.ClockWrong() {
		s.add(ExitWarning, n, "the ledger's time is %s ahead of its clock: deadlines wait for it",
			ahead.Round(time.Second))
	}
	if r.DiskFreeBytes >= 0 && r.DiskFreeBytes < juno.DiskLowBytes {
		s.add(ExitWarning, n, "its disk is nearly full: %s free", BytesText(r.DiskFreeBytes))
	}
	if r.InodesLow {
		s.add(ExitWarning, n, "its disk has few inodes left")
	}
	if r.Evidence > 0 {
		s.add(ExitWarning, n, "has %d proofs that others contradict themselves: SELECT * FROM "+
			"evidence", r.Evidence)
	}
	for _, p := range r.Peers {
		if !p.Connected && s.answers(p.Node) {
			s.add(ExitWarning, n, "does not reach %s: %s", p.Node, p.Problem)
		}
	}
}

// checkAlarms records a node's alarms as warnings or as notes, depending on their age.
func (s *Cluster) checkAlarms(n *Node) {
	for _, a := range n.Report.Alarms {
		switch age := n.Report.Clock.Time().Sub(a.Time.Time()); {
		case age < s.alarmAge:
			s.add(ExitWarning, n, "%s: %s", a.Time, a.Text)
		case age < AlarmAgeMax:
			s.note(n, "earlier alarm: %s: %s", a.Time, a.Text)
		}
	}
}

// checkRounds warns if witnesses have not cosigned for a node, and notes the node's last
// cosignature and archive round.
func (s *Cluster) checkRounds(n *Node) {
	if problem := n.Report.WitnessProblem; problem != "" {
		s.add(ExitWarning, n, "witness %s", problem)
	}
	for _, f := range health.RoundFacts(&n.Report) {
		s.note(n, "%s: %s", f.Name, f.Value.Text)
	}
}

func (s *Cluster) note(n *Node, format string, args ...any) {
	s.Notes = append(s.Notes, Problem{Node: n.Node.ID.String(), Text: fmt.Sprintf(format, args...)})
}

func (s *Cluster) answers(id juno.NodeID) bool {
	return slices.ContainsFunc(s.answering(), func(n *Node) bool { return n.Node.ID == id })
}

// BytesText returns a size for people: "3.2 GiB".
func BytesText(n int64) string {
	units := []string{"bytes", "KiB", "MiB", "GiB", "TiB"}
	size, unit := float64(n), 0
	for size >= 1024 && unit < len(units)-1 {
		size, unit = size/1024, unit+1
	}
	if unit == 0 {
		return fmt.Sprintf("%d %s", n, units[0])
	}
	return fmt.Sprintf("%.1f %s", size, units[unit])
}
