package cluster

import (
	"context"
	"errors"
	"fmt"
	"time"

	"juno"
	"juno/cluster/consensus"
	"juno/cluster/loss"
)

// repairsMax bounds the repair jobs that wait for the log. It can be small, because the core has
// only one request outstanding with each peer.
const repairsMax = 64

// repairer queues the core's repair requests for a goroutine of its own. They must not run in the
// loop, because they hash entries and rewrite files.
//
// A repair has three steps. The log reports its gaps, the entries and records that it has lost. The
// core fetches copies from peers, and offers each to the log as a patch. Finally the log rewrites
// the damaged files.
type repairer struct {
	log   Log
	jobs  chan repairJob
	alarm func(text string)
}

// repairJob is one queued call of the log. It returns the peers that have sent wrong entries.
type repairJob func() (wrong []juno.NodeID, err error)

func newRepairer(log Log, alarm func(string)) *repairer {
	return &repairer{log, make(chan repairJob, repairsMax), alarm}
}

// Gaps implements consensus.RepairPort.
func (r *repairer) Gaps() []loss.Gap { return r.log.Gaps() }

// RequestOffer implements consensus.RepairPort.
func (r *repairer) RequestOffer(p loss.Patch) {
	r.put(func() ([]juno.NodeID, error) { return r.log.Offer(p) })
}

// RequestRepair implements consensus.RepairPort. A repair gives up the lost records that the log
// has not been offered and that are not in keep, so it must run after all earlier offers or not at
// all. It is therefore skipped while the queue is so full that an offer may have been dropped.
func (r *repairer) RequestRepair(keep []juno.Record) {
	if len(r.jobs) < repairsMax/2 {
		r.put(func() ([]juno.NodeID, error) { return nil, r.log.Repair(keep) })
	}
}

// put queues a job, or drops it if the queue is full. The core repeats its requests.
func (r *repairer) put(job repairJob) {
	select {
	case r.jobs <- job:
	default:
	}
}

// run does the queued jobs until quit is closed.
func (r *repairer) run(quit <-chan struct{}) {
	for {
		select {
		case job := <-r.jobs:
			r.do(job)
		case <-quit:
			return
		}
	}
}

// do runs a job. An error only raises an alarm: the core asks again, and if the log has failed, the
// next write stops the node.
func (r *repairer) do(job repairJob) {
	wrong, err := job()
	for _, id := range wrong {
		r.alarm(fmt.Sprintf("X2: %s sent wrong entries for the repair of the log", id))
	}
	if err != nil {
		r.alarm(fmt.Sprintf("X2: repair the log: %v", err))
	}
}

// raise raises an alarm from outside the loop.
func (n *Node) raise(text string) {
	n.request(func() { n.alarms.add(n.cfg.Clock(), text) })
}

// Repair is called instead of Start if the start needs entries or records that the log has lost
// (X3). It connects to the other members, serves them the intact entries, and fetches the damaged
// ones. It makes no promise, such as a vote. It returns nil when the start is worth another
// attempt. cfg needs no Machine, Validator or States.
func Repair(ctx context.Context, cfg Config, alarm func(text string)) (err error) {
	n := newNode(cfg)
	n.repairOnly, n.repairer = true, newRepairer(cfg.Log, alarm)
	if cfg.Connect == nil {
		return errors.New("repair: it needs a transport")
	}
	if err := n.begin(cfg.Stored); err != nil {
		return err
	}
	if err := n.openTransport(); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, n.transport.Close()) }()
	ticker, v := time.NewTicker(tickEvery), n.newVerifier()
	defer ticker.Stop()
	for len(n.repairer.jobs) > 0 || !n.core.Status().Repaired {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case job := <-n.repairer.jobs:
			n.repairer.do(job)
		case <-ticker.C:
			n.core.Tick(n.cfg.Clock())
			n.stepSync(v, append(n.inbox.takeUrgent(), n.inbox.takeBulk()...))
		}
		for rd, ok := n.core.Ready(); ok; rd, ok = n.core.Ready() {
			n.send(rd.Now)
			for _, a := range rd.Alarms {
				alarm(a.Text)
			}
		}
	}
	return nil
}

// stepSync passes the sync requests and sync replies among the frames to the core, and drops all
// other frames.
func (n *Node) stepSync(v *verifier, all []arrival) {
	for _, a := range all {
		if frameKind(a.frame[0]) != frameMessage {
			continue
		}
		kind := consensus.MessageKind(a.frame[2])
		if kind != consensus.KindSyncRequest && kind != consensus.KindSyncReply {
			continue
		}
		m, err := consensus.Decode(a.frame[1:])
		if err != nil {
			continue
		}
		if checked, err := consensus.Check(m, v); err == nil {
			_ = n.core.Step(checked) // an unanswered or useless request is repeated
		}
	}
}
