package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"juno"
	"juno/client"
	"juno/internal/cli"
	"juno/internal/health"
)

// The exit codes of juno status for a cluster, worst first. Where several apply, the process ends
// with the lowest. They are a contract with scripts; docs/REFERENCE.md has the same list.
const (
	exitContradiction cli.ExitCode = 10 // states differ, or a node is quarantined
	exitNoQuorum      cli.ExitCode = 11 // no write can commit
	exitHalted        cli.ExitCode = 12
	exitNodeDown      cli.ExitCode = 13
	exitBehind        cli.ExitCode = 14
	exitWarning       cli.ExitCode = 15
)

// askAgain is how soon nodes are asked again that were not well.
const askAgain = 200 * time.Millisecond

// What is worth a line of its own.
const (
	// behindMax is how old the newest executed entry of a node may be, compared with the others.
	behindMax = 10 * time.Second
	// clockOffMax is how far a clock may be from the median of the nodes' clocks.
	clockOffMax = time.Second
	// alarmAgeMax is how long an alarm counts: it stays in the report until the node is restarted.
	alarmAgeMax = time.Hour
)

// problem is one thing that is not as it should be.
type problem struct {
	Code cli.ExitCode `json:"code"`
	Node string       `json:"node,omitempty"` // empty: the cluster
	Text string       `json:"text"`
}

// nodeState is a node as it answered, compared with the others.
type nodeState struct {
	*client.NodeStatus
	behind        juno.Index // entries
	behindSeconds float64
	behindBytes   int64         // estimated, from what an entry takes in its log on average
	clockOff      time.Duration // from the median of all clocks
	cannotReach   []juno.NodeID
	unreachedBy   []juno.NodeID
}

// clusterState is what juno status shows of a cluster.
type clusterState struct {
	ledger   juno.ClusterID
	config   *juno.EpochConfig
	nodes    []nodeState
	problems []problem
	// notes are shown, and do not affect the exit code.
	notes []problem
	// alarmAge is the age up to which an alarm is a problem; older ones of the last hour are notes.
	alarmAge time.Duration
}

// statusOfCluster prints how all nodes are, and ends with the code of the worst problem. For a time
// it waits until there is none but such as do not pass by themselves.
func statusOfCluster(
	ctx context.Context, c cli.Console, path, name, format string, wait time.Duration,
) error {
	show, known := statusFormats[format]
	if !known {
		return cli.Usagef("--format %.40q: want table, csv or json for a cluster", format)
	}
	k, err := connect(ctx, c, path, name)
	if err != nil {
		return err
	}
	defer k.Close()
	// Who does not answer is said below, of each node by itself.
	_ = k.awaitWithin(ctx, statusWithin)
	began := time.Now()
	look := func() *clusterState {
		nodes, alarmAge := k.nodes(ctx), alarmAgeMax
		if wait > 0 { // the caller asks whether the cluster has recovered, not what happened before
			alarmAge = min(alarmAge, time.Since(began))
		}
		return newClusterState(k.Cluster(), k.Members(), nodes, alarmAge)
	}
	s := look()
	waiting, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	for final := s.final(); s.passing(final) && waiting.Err() == nil; {
		select {
		case <-waiting.Done():
		case <-time.After(askAgain):
			s = look()
		}
	}
	if err := show(c, s); err != nil {
		return err
	}
	return cli.Exit(int(s.code()))
}

func newClusterState(
	ledger juno.ClusterID, config *juno.EpochConfig, all []client.NodeStatus,
	alarmAge time.Duration,
) *clusterState {
	s := &clusterState{
		ledger: ledger, config: config, nodes: make([]nodeState, len(all)), alarmAge: alarmAge,
	}
	for i := range all {
		s.nodes[i].NodeStatus = &all[i]
	}
	s.compare()
	s.judgeCluster(clusterHealth(config, all))
	for i := range s.nodes {
		s.judge(&s.nodes[i])
	}
	for _, n := range s.answering() {
		s.judgeAlarms(n)
		s.judgeRounds(n)
	}
	slices.SortStableFunc(s.problems, func(a, b problem) int { return cmp.Compare(a.Code, b.Code) })
	return s
}

// clusterHealth judges whether a cluster can commit writes.
func clusterHealth(config *juno.EpochConfig, all []client.NodeStatus) health.Cluster {
	var voters []*juno.NodeReport
	for i := range all {
		if all[i].Err == nil && all[i].Voter {
			voters = append(voters, &all[i].Report)
		}
	}
	return health.OfCluster(config, voters)
}

// final returns the newest entry that any node calls final.
func (s *clusterState) final() (newest juno.Index) {
	for _, n := range s.answering() {
		newest = max(newest, n.Report.Committed)
	}
	return newest
}

// passing reports whether something may get better by itself soon, as a node that does not have yet
// what was final when the waiting began.
func (s *clusterState) passing(final juno.Index) bool {
	for _, n := range s.answering() {
		if n.Report.Executed < final || slices.ContainsFunc(n.cannotReach, s.answers) {
			return true
		}
	}
	return s.code() != cli.ExitOK && s.code() != exitWarning
}

// code is the exit code of the worst problem.
func (s *clusterState) code() cli.ExitCode {
	if len(s.problems) == 0 {
		return cli.ExitOK
	}
	return s.problems[0].Code
}

func (s *clusterState) add(code cli.ExitCode, n *nodeState, format string, args ...any) {
	p := problem{Code: code, Text: fmt.Sprintf(format, args...)}
	if n != nil {
		p.Node = n.Node.ID.String()
	}
	s.problems = append(s.problems, p)
}

// answering returns the nodes that answer.
func (s *clusterState) answering() (all []*nodeState) {
	for i := range s.nodes {
		if s.nodes[i].Err == nil {
			all = append(all, &s.nodes[i])
		}
	}
	return all
}

// compare finds out how far each node is behind the others, in entries and in time, and who reaches
// whom.
func (s *clusterState) compare() {
	committed := s.final()
	var newest juno.Millis
	var clocks []time.Duration
	for _, n := range s.answering() {
		newest = max(newest, n.Report.ExecutedTime)
		if n.Report.Clock != 0 { // release 5d3b088 reports no times
			clocks = append(clocks, n.ClockAhead)
		}
	}
	slices.Sort(clocks)
	for _, n := range s.answering() {
		r := &n.Report
		if r.Executed < committed {
			n.behind = committed - r.Executed
			if r.ExecutedTime != 0 {
				n.behindSeconds = newest.Time().Sub(r.ExecutedTime.Time()).Seconds()
			}
			if r.Last > 0 {
				n.behindBytes = int64(float64(r.LogBytes) / float64(r.Last) * float64(n.behind))
			}
		}
		if r.Clock != 0 {
			n.clockOff = n.ClockAhead - clocks[len(clocks)/2]
		}
		for _, p := range r.Peers {
			if p.Connected {
				continue
			}
			n.cannotReach = append(n.cannotReach, p.Node)
			for i := range s.nodes {
				if s.nodes[i].Node.ID == p.Node {
					s.nodes[i].unreachedBy = append(s.nodes[i].unreachedBy, n.Node.ID)
				}
			}
		}
	}
}

// judgeCluster looks for what is wrong with all of them together.
func (s *clusterState) judgeCluster(state health.Cluster) {
	halted := 0
	states := make(map[juno.Index]*nodeState)
	for _, n := range s.answering() {
		if n.Report.Halted {
			halted++
		}
		at := n.Report.StateAt
		if other := states[at]; other == nil {
			states[at] = n
		} else if other.Report.State != n.Report.State {
			s.add(exitContradiction, nil, "STATES DIFFER: %s and %s at entry %d: stop all nodes, "+
				"and copy their directories", other.Node.ID, n.Node.ID, at)
		}
	}
	if state.Stalled != "" {
		s.add(exitNoQuorum, nil, "no quorum: %s", state.Stalled)
	}
	if halted > 0 {
		s.add(exitHalted, nil, "halted by administrators, as %d nodes say; juno resume ends that",
			halted)
	}
}

// judge looks for what is wrong with one node.
func (s *clusterState) judge(n *nodeState) {
	r := &n.Report
	if n.Err != nil {
		text := n.Err.Error()
		if others := len(s.answering()); others > len(n.unreachedBy) {
			text += fmt.Sprintf("; %d of the %d nodes that answer reach it", others-
				len(n.unreachedBy), others)
		}
		s.add(exitNodeDown, n, "no answer: %s", text)
		return
	}
	if r.Quarantine != "" {
		s.add(exitContradiction, n, "quarantined: %s; its evidence is in the folder quarantine of "+
			"its directory: compare it with the other nodes, see docs/RECOVERY.md", r.Quarantine)
	}
	if n.behind > client.LagMax || n.behindSeconds > behindMax.Seconds() {
		s.add(exitBehind, n, "behind by %d entries, %.0f seconds", n.behind, n.behindSeconds)
	}
	if r.Stalled != "" {
		s.add(exitBehind, n, "does not complete writes: %s", r.Stalled)
	}
	if r.Recalling {
		s.add(exitBehind, n, "has just started, and asks the others what it has signed")
	}
	if r.Fetching > 0 {
		s.add(exitBehind, n, "fetches the state at entry %d from the others", r.Fetching)
	}
	switch {
	case r.Forgotten:
		s.add(exitWarning, n, "does not vote: its key has signed what its log does not know, as "+
			"in a copy or a backup: juno node recover gives it a new one")
	case r.Observing:
		s.add(exitWarning, n, "does not vote: the membership names another key for it")
	}
	if off := n.clockOff.Abs(); off > clockOffMax+n.ClockError {
		s.add(exitWarning, n, "its clock is %s off the others'", n.clockOff.Round(time.Millisecond))
	}
	if r.DiskFreeBytes >= 0 && r.DiskFreeBytes < juno.DiskLowBytes {
		s.add(exitWarning, n, "its disk is nearly full: %s free", bytesText(r.DiskFreeBytes))
	}
	if r.Evidence > 0 {
		s.add(exitWarning, n, "has %d proofs that others contradict themselves: SELECT * FROM "+
			"evidence", r.Evidence)
	}
	for _, p := range r.Peers {
		if !p.Connected && s.answers(p.Node) {
			s.add(exitWarning, n, "does not reach %s: %s", p.Node, p.Problem)
		}
	}
}

// judgeAlarms shows a node's recent alarms.
func (s *clusterState) judgeAlarms(n *nodeState) {
	for _, a := range n.Report.Alarms {
		switch age := n.Report.Clock.Time().Sub(a.Time.Time()); {
		case age < s.alarmAge:
			s.add(exitWarning, n, "%s: %s", a.Time, a.Text)
		case age < alarmAgeMax:
			s.note(n, "earlier alarm: %s: %s", a.Time, a.Text)
		}
	}
}

// judgeRounds shows how a node's witnesses and its archiver keep up.
func (s *clusterState) judgeRounds(n *nodeState) {
	if problem := n.Report.WitnessProblem; problem != "" {
		s.add(exitWarning, n, "witness %s", problem)
	}
	for _, f := range roundFacts(&n.Report) {
		s.note(n, "%s: %s", f.Name, f.Value.Text)
	}
}

func (s *clusterState) note(n *nodeState, format string, args ...any) {
	s.notes = append(s.notes, problem{Node: n.Node.ID.String(), Text: fmt.Sprintf(format, args...)})
}

func (s *clusterState) answers(id juno.NodeID) bool {
	return slices.ContainsFunc(s.answering(), func(n *nodeState) bool { return n.Node.ID == id })
}
