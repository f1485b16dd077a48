package cluster

import (
	"context"
	"errors"
	"fmt"
	"time"

	"juno"
	"juno/cluster/consensus"
	"juno/internal/sys/optional"
)

// repairsMax bounds the patches that wait for the log. Each peer has one request outstanding.
const repairsMax = 64

// repairer is the log as the core sees it, if it survives damage. It works beside the loop, since
// it hashes entries and rewrites files.
type repairer struct {
	consensus.Log
	log   optional.RepairableLog
	jobs  chan repairJob
	alarm func(text string)
}

// repairJob is a call of the log. It returns the peers that have sent wrong entries.
type repairJob func() (wrong []juno.NodeID, err error)

var _ optional.RepairPort = (*repairer)(nil)

// newRepairer returns nil for a log that survives no damage.
func newRepairer(log Log, alarm func(string)) *repairer {
	repairable, ok := log.(optional.RepairableLog)
	if !ok {
		return nil
	}
	return &repairer{log, repairable, make(chan repairJob, repairsMax), alarm}
}

// Gaps implements optional.RepairPort.
func (r *repairer) Gaps() []optional.Gap { return r.log.Gaps() }

// RequestOffer implements optional.RepairPort.
func (r *repairer) RequestOffer(p optional.Patch) {
	r.put(func() ([]juno.NodeID, error) { return r.log.Offer(p) })
}

// RequestRepair implements optional.RepairPort. It comes after every offer, or not at all: it gives
// up the records that the log has not been offered.
func (r *repairer) RequestRepair(keep []juno.Record) {
	if len(r.jobs) < repairsMax/2 {
		r.put(func() ([]juno.NodeID, error) { return nil, r.log.Repair(keep) })
	}
}

func (r *repairer) put(job repairJob) {
	select {
	case r.jobs <- job:
	default:
	}
}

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

// do reports errors and goes on: the core asks again, and a log that has failed stops its writer.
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

// Repair takes the place of Start while a start needs what the log has lost (X3). It connects to
// the other members, serves them what is intact, fetches what is not, and promises nothing. It
// returns nil when the start is worth another attempt. Of cfg it needs neither Machine, Validator
// nor States; the Log must be that of package embedded.
func Repair(ctx context.Context, cfg Config, alarm func(text string)) (err error) {
	n := newNode(cfg)
	n.repairOnly, n.repairer = true, newRepairer(cfg.Log, alarm)
	if n.repairer == nil || cfg.Connect == nil {
		return errors.New("repair: it needs a transport, and a log that survives damage")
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

// stepSync gives the core the sync requests and replies among some frames.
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
			_ = n.core.Step(checked) // a request is repeated, and so is one whose answer is useless
		}
	}
}
