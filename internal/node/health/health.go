// Package health decides from the reports of nodes whether writes can commit, and which requests a
// node refuses. juno status, /readyz, the metrics, writes, reads, change feeds and logins all ask
// it, so they apply the same rules.
//
// Whether a node votes and whether it answers are separate questions. A node answers if it has
// a state from which it can sign results. A node that rebuilds its state votes and does not
// answer, and an observer answers and does not vote. A write needs a quorum of voters that
// vote, and f+1 that answer, where f is the number of voters that may be faulty. The engine of
// a node is its consensus protocol: Juno's own, or CometBFT.
//
// A node detects on its own that its writes do not complete, and reports that stall in
// juno.NodeReport.Stalled (see cluster/progress.go).
//
// Reports are unverified claims. If all other voters work, the false reports of up to f voters
// cannot make the cluster look stalled or halted.
//
// The package also keeps the records of the newest archive and witness rounds.
package health

import (
	"fmt"
	"slices"
	"time"

	"juno"
	"juno/cluster/unfit"
	"juno/datadir"
)

// ClockOffsetMax is how far a clock may be from the time of new entries without a warning. It is
// half of the offset at which voters refuse the entries.
const ClockOffsetMax = 5 * time.Second

// Obstacles returns the reasons why a write that is sent to the reporting node cannot complete. The
// list is empty if the report shows no such reason.
func Obstacles(r *juno.NodeReport) []string {
	all := faults(r)
	if HaltedByOrder(r) {
		all = append(all, "administrators have halted the ledger")
	}
	return all
}

// HaltedByOrder reports whether a node obeys a halt that the administrators have signed.
func HaltedByOrder(r *juno.NodeReport) bool { return r.Halted && r.Stalled != unfit.HaltedItself }

// Works reports whether a node completes writes, or would but for a halt by the administrators.
// A node that has halted itself does not work.
func Works(r *juno.NodeReport) bool { return len(faults(r)) == 0 }

// faults returns the obstacles other than a halt by the administrators, which is deliberate.
func faults(r *juno.NodeReport) []string {
	if r.Stalled == unfit.Removed || r.Stalled == unfit.KeyRefused {
		return []string{r.Stalled}
	}
	all := []string{}
	if !r.Reachable {
		all = append(all, "no quorum of voters is reachable")
	}
	if r.Stalled != "" {
		all = append(all, r.Stalled)
	}
	if r.Quarantine != "" {
		all = append(all, "the node is quarantined: "+r.Quarantine)
	}
	if r.Fetching != 0 {
		all = append(all, fmt.Sprintf("the state of entry %d is being fetched", r.Fetching))
	}
	return all
}

// consensusFaults returns the faults that keep a voter from helping to commit entries. A node that
// does not answer is stalled because it executes nothing, which does not affect its votes. If its
// votes do not suffice, the other voters report a stall of their own.
func consensusFaults(r *juno.NodeReport) []string {
	if !Answers(r) && r.Reachable {
		return nil
	}
	return faults(r)
}

// onOtherEngine reports whether a node runs CometBFT rather than Juno's own consensus.
func onOtherEngine(r *juno.NodeReport) bool {
	return r.Engine != "" && r.Engine != datadir.OwnEngine
}

// Quorum returns how many voters must vote for a write. comet says that the engine is CometBFT,
// which needs more than two thirds of the voters.
func Quorum(config *juno.EpochConfig, comet bool) int {
	if comet {
		return 2*len(config.Voters)/3 + 1
	}
	return config.Quorum()
}

// Cluster is the state of all voters together.
type Cluster struct {
	// Quorum reports whether a quorum of voters votes, and f+1 voters answer.
	Quorum bool
	// Halted reports whether so many voters obey a halt that no command commits.
	Halted bool
	// Stalled says why no write can commit, apart from a halt; empty if writes can.
	Stalled string
	// Down reports whether so many voters say that they hear no quorum that the remaining ones
	// are no quorum. If it is false, a stall may be due to the network of the process that has
	// collected the reports.
	Down bool
	// DeadlinesHeld reports whether so many voters say that deadlines are held that the
	// remaining ones are no quorum. While deadlines are held, no pending entry ends at its
	// deadline.
	DeadlinesHeld bool
}

// OfCluster derives the state of a cluster from the reports of its voters. A voter that has not
// responded has no element in voters.
func OfCluster(config *juno.EpochConfig, voters []*juno.NodeReport) Cluster {
	// The counts are of voters. working counts those that vote and have no consensusFaults, and
	// accepting counts the working ones that are not halted. ahead counts those in a later
	// epoch than config, and isolated those that hear no quorum. example is the first fault of
	// a voter that votes and does not work.
	voting, answering, working, accepting, halted, held := 0, 0, 0, 0, 0, 0
	comet, ahead, isolated, example := 0, 0, 0, ""
	for _, r := range voters {
		if onOtherEngine(r) {
			comet++
		}
		if r.Epoch > config.Epoch {
			ahead++
		}
		if HaltedByOrder(r) {
			halted++
		}
		if r.DeadlinesHeld {
			held++
		}
		if !r.Reachable {
			isolated++
		}
		if Answers(r) {
			answering++
		}
		if !Votes(r) {
			continue
		}
		voting++
		if all := consensusFaults(r); len(all) == 0 {
			working++
			if !r.Halted {
				accepting++
			}
		} else if example == "" {
			example = fmt.Sprintf("%s: %s", r.Node, all[0])
		}
	}
	// The engine counts as CometBFT only if more voters say so than may be faulty.
	all, needed := len(config.Voters), Quorum(config, comet > config.Faulty())
	c := Cluster{Quorum: voting >= needed && answering > config.Faulty()}
	c.Down = isolated > all-needed
	c.Halted = halted > all-config.Quorum()
	c.DeadlinesHeld = held > all-config.Quorum()
	switch {
	// The membership in config is outdated, so a count of its voters would mislead.
	case working < needed && ahead > config.Faulty():
		c.Stalled = fmt.Sprintf("the membership of epoch %d has changed, and too few voters work "+
			"to prove the next one: start those that are down", config.Epoch)
	case len(voters) < needed:
		c.Stalled = fmt.Sprintf("%d of %d voters answer, %d are needed", len(voters), all, needed)
	case voting < needed:
		c.Stalled = fmt.Sprintf("%d of %d voters vote, %d are needed", voting, all, needed)
	case answering <= config.Faulty():
		c.Stalled = fmt.Sprintf("%d of %d voters have a usable state, %d are needed to confirm a "+
			"result", answering, all, config.Faulty()+1)
	case working < needed:
		c.Stalled = fmt.Sprintf("%d of %d voters complete writes, %d are needed (%s)", working, all,
			needed, example)
	// Enough voters work, but too few of them are free of a halt.
	case accepting < needed:
		c.Halted = true
	}
	return c
}

// LagDefault is how many committed entries a node may have left to execute and still be ready.
const LagDefault = 10_000

// LagMax returns the Lag up to which a node is ready. It adds to LagDefault the unexecuted entries
// of the node's own log, up to the size of the largest atomic batch. All nodes execute a large
// batch at the same time, so without that allowance a load balancer would have no ready node left.
func LagMax(r *juno.NodeReport) uint64 {
	if r.Node == 0 { // The gateway of a cluster has no log of its own.
		return LagDefault + juno.AtomicCommandsMax
	}
	return LagDefault + uint64(min(r.Last-min(r.Last, r.Executed), juno.AtomicCommandsMax))
}

// Lag returns how many entries are committed and not executed by a node. The node also takes the
// commit indexes that its peers claim into account. Faulty peers may claim too much, so it ignores
// the highest claims, one for each voter that a quorum can do without.
func Lag(r *juno.NodeReport) uint64 {
	claims := make([]juno.Index, len(r.Peers))
	for i := range r.Peers {
		claims[i] = r.Peers[i].Committed
	}
	slices.Sort(claims)
	committed := r.Committed
	if at := len(claims) - 1 - max(0, r.Voters-r.Quorum); at >= 0 {
		committed = max(committed, claims[at])
	}
	return uint64(committed - min(committed, r.Executed))
}
