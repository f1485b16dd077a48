package sim

import (
	"fmt"
	"runtime/debug"

	"juno"
)

// A run has two phases. In the first, there are faults, of which each plan has a selection.
// Messages are lost, delayed, duplicated and reordered. Nodes freeze, or crash and lose their
// unsynced writes. Clocks jump by up to an hour, the network is partitioned, the membership
// changes, and administrators halt and resume the ledger. An adversarial scheduler strikes at the
// worst moments: when a node has just entered a term, begun to lead, accepted, formed a certificate
// or committed. In the second phase those faults have ended, and the cluster must make progress.
// The adversary remains, and a node with a wrong state stays wrong. A copied disk is first used in
// this phase (copies.go).
//
// In about a fifth of the runs, the logs of all correct nodes are damaged too, whether the nodes
// are running or stopped. The code calls such damage rot. Bits flip, sectors are zeroed or
// misdirected, and files are truncated. One intact copy is left of each entry that the cluster may
// need. The nodes scrub their logs, the adversary lies in repairs, and in the end every log must
// verify.
//
// In every seventh run the quorum is lost before healing; see Disaster. Package recovery then
// recovers the ledger from the survivors and from backups, and the run continues with the same
// clients in a second World, the successor. The old nodes return, and run until the permanent halt
// has spread among them.

// Result is the result of a run.
type Result struct {
	Plan      Plan
	Violation *Violation  // nil if every invariant held and the cluster made progress
	Digest    uint64      // a hash of the nodes' messages; equal plans have equal digests
	History   []Operation // client operations, except answered atomic batches and lost operations
	Trace     []string    // nil unless it was requested
	Stats     Stats
}

// Run carries out a plan. If trace is set, the result also has a trace, which shows the nodes'
// messages and the faults.
func Run(p Plan, trace bool) (r Result) {
	w := newWorld(p)
	w.logging = trace
	defer func() {
		caught := recover()
		switch v := caught.(type) {
		case nil:
		case *Violation:
			r.Violation = v
		default:
			r.Violation = &Violation{w.now, "panic", fmt.Sprint(v)}
			if trace {
				w.note(nil, "panic", "%s", debug.Stack())
			}
		}
		r.Plan, r.History = p, w.operations()
		// Combine the successor and its predecessors. The oldest trace comes first.
		for ; w != nil; w = w.before {
			w.sum()
			r.Digest, r.Trace = r.Digest*31+w.digest, append(w.log, r.Trace...)
			r.Stats.Add(&w.Stats)
		}
	}()
	// After a disaster, the run continues in the World of the successor.
	for w.run(); w.struck; w.run() {
		w = w.recover()
	}
	return r
}

// more is how many further entries must be committed after healing.
const more = 10

// run runs the cluster until it has recovered from all faults, or until the disaster happens.
func (w *World) run() {
	for _, n := range w.nodes {
		n.guard(n.start)
	}
	w.unleash()
	if w.plan.Disaster == nil {
		w.queue.plan(w.plan.Chaos, w.heal)
	}
	// World.struck says that the disaster has happened.
	if !w.runUntil(w.plan.Chaos+w.plan.Limit, func() bool {
		return w.struck || w.healed && w.isWell()
	}) {
		if w.beyondRepair() {
			return
		}
		w.oracle.fail("live", "%s after healing: %s", w.plan.Limit, w.stragglers())
	}
	// Make the final checks: nodes with wrong states are quarantined, logs are intact, and the
	// certificates of a successor and its predecessor verify only as pinned describes.
	for _, n := range w.honest {
		w.oracle.damaged(n)
	}
	w.verifyLogs()
	if w.before != nil {
		w.pinned()
	}
}

// runUntil runs events until done returns true. It returns false if the time end passes first.
func (w *World) runUntil(end Micros, done func() bool) bool {
	for !done() {
		e, ok := w.queue.next()
		if !ok {
			w.oracle.fail("live", "nothing happens any more")
		}
		w.now = e.at
		w.count(Events)
		if e.run(); w.now > end {
			return false
		}
	}
	return true
}

// heal ends all faults except for the adversary.
func (w *World) heal() {
	w.healed = true
	w.links.heal()
	w.setClocks()
	w.note(nil, "heal", "all links; who is down starts")
	for _, n := range w.nodes {
		if !n.up {
			n.guard(n.start)
		}
	}
	w.resume()
	w.target = juno.Index(len(w.oracle.golden) - 1 + more)
	w.checkedAt = w.now
}

// isWell reports whether every correct node has executed enough entries, every command from before
// the healing was answered, and all damage is repaired. A node that computes wrong states is
// exempt, because it is quarantined. It also waits for the detection of a wrong state and for the
// use of a copied disk, if the plan has them. isWell checks at most once in 5 ms.
func (w *World) isWell() bool {
	if w.now-w.checkedAt < 5*millisecond {
		return false
	}
	w.checkedAt = w.now
	if w.plan.Faults.Corrupt && w.now < w.plan.Chaos+3*second {
		return false // wait until the wrong state must have been detected
	}
	// Wait until the plan's copy of a disk has been used, or given up.
	if !w.copied && (w.plan.Faults.PutBack || w.plan.Faults.Twin) {
		return false
	}
	for _, n := range w.honest {
		if n.executed < w.target && n.corrupt == 0 {
			return false
		}
	}
	for _, c := range w.clients {
		if c.op != nil && c.op.Call < w.plan.Chaos {
			return false
		}
	}
	return w.whole()
}

// stragglers describes all correct nodes, and the clients that have not made progress, for an error
// message.
func (w *World) stragglers() string {
	text := fmt.Sprintf("history to %d, wanted %d;", len(w.oracle.golden)-1, w.target)
	for _, n := range w.honest {
		st := n.core.Status()
		text += fmt.Sprintf(" %d is %s in %s, asks for %s, log to %d, high %s/%d, executed %d;",
			n.id, st.Role, st.Term, st.RequestedTerm, st.Last.Index, st.HighRank.Term,
			st.HighRank.Index, n.executed)
		if d, ok := n.disk.(*walDisk); ok && d.hurt {
			text += fmt.Sprintf(" its log has the gaps %v;", d.Gaps())
		}
	}
	for _, c := range w.clients {
		if c.op != nil && c.op.Call < w.plan.Chaos {
			text += fmt.Sprintf(" client %d waits since %s;", c.number, c.op.Call)
		}
	}
	return text
}

// operations returns the operations of the clients, unanswered ones last.
func (w *World) operations() []Operation {
	all := w.history
	for _, c := range w.clients {
		if c.op != nil {
			all = append(all, *c.op)
		}
	}
	return all
}
