package cluster

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"juno"
	"juno/cluster/consensus"
	"juno/internal/sys/optional"
)

// applier executes final entries, outside the loop, and completes the tickets with their outcomes.
type applier struct {
	machine Machine
	states  States // nil: no checkpoints
	log     Log
	in      *queue[job]
	applied func(juno.Pos)
	// answer, if not nil, is called with executed entries and their results.
	answer func(upto juno.Pos, entries []juno.Entry, results []juno.Result)
	// executed is called with the state root after every entry that is a checkpoint.
	executed func(index juno.Index, root juno.Hash)
	fail     func(error)
	stopped  <-chan struct{}   // closed when the node has failed
	config   *juno.EpochConfig // in force at index
	index    juno.Index        // everything up to here is executed
	hash     juno.Hash         // of the chain at index
	later    []job             // replays of entries that are not executed yet
	failed   bool              // the machine failed; nothing is executed any more
	batchEnd juno.Index        // last entry of the newest client batch
	due      bool              // a checkpoint is due, and waits for the end of a batch

	// stepping sums up the nanoseconds that noops take.
	stepping      *atomic.Int64
	batchDeadline *atomic.Pointer[time.Time] // of the Node

	// replays, if not nil, are answered by a goroutine of their own, which holds reading meanwhile.
	replays *queue[job]
	reading sync.Mutex
}

var errMachineStopped = errors.New("the state machine has stopped")

// job is a stretch of final entries with the proposals in it; or a request that is in the log
// already and needs its first result; or a checkpoint that a quorum has signed; or a state that was
// fetched from others.
type job struct {
	committed *consensus.Committed
	proposals []*Proposal // by their index in the log

	replay *Proposal
	client string
	at     []juno.Index // indices of its commands; 0 is for Machine.Find, see also notInLog
	needs  juno.Index   // the entry that must be executed before it is answered

	truncated *juno.Index // the log has lost the entries above

	certified *juno.CheckpointCertificate

	install *installation
}

// run works until the queue is closed and empty, or the machine fails.
func (a *applier) run() {
	if _, concurrent := a.machine.(optional.BoundedMachine); concurrent {
		a.replays = newQueue[job]()
		var reader sync.WaitGroup
		reader.Go(a.answerReplays)
		defer reader.Wait()
		defer a.replays.close()
	}
	for {
		jobs, ok := a.in.take()
		if !ok {
			for _, j := range a.later {
				j.replay.ticket.finish(nil, juno.ErrUnknown)
			}
			return
		}
		for i := range jobs {
			if err := a.do(jobs[i]); err != nil {
				a.failed = true
				a.fail(err)
			}
			jobs[i] = job{} // its outcomes may be large
		}
	}
}

// giveUp ends the tickets of a job that the machine did not execute completely.
func giveUp(j job, err error) {
	for _, p := range j.proposals {
		p.ticket.finish(nil, fmt.Errorf("%w (%w)", juno.ErrUnknown, err))
	}
	if j.replay != nil {
		j.replay.ticket.finish(nil, fmt.Errorf("%w (%w)", juno.ErrUnknown, err))
	}
}

func (a *applier) do(j job) error {
	switch {
	case a.failed:
		giveUp(j, errMachineStopped)
		return nil
	case j.replay != nil:
		a.replay(j)
		return nil
	case j.truncated != nil:
		a.giveUpReplays(*j.truncated)
		return nil
	case j.certified != nil:
		a.states.Certified(j.certified)
		return nil
	case j.install != nil:
		return a.install(j.install)
	}
	// After a restart the core may deliver entries that the machine has executed already, because
	// the commit index is written lazily.
	entries := j.committed.Entries
	for len(entries) > 0 && entries[0].Index <= a.index {
		entries = entries[1:]
	}
	for done := false; !done; done = len(entries) == 0 {
		results, upto, err := a.execute(entries, j.committed.Pos)
		if err != nil {
			err = fmt.Errorf("execute entries up to %s: %w", j.committed.Pos, err)
			giveUp(j, err)
			return err
		}
		executed := entries[:len(results)]
		entries = entries[len(results):]
		if upto.Index > a.index {
			a.index, a.hash = upto.Index, upto.Hash
		}
		j.proposals = a.complete(j.proposals, executed, results)
		a.applied(upto)
		if a.answer != nil {
			a.answer(upto, executed, results)
		}
	}
	a.batchDeadline.Store(nil)
	waiting := a.later
	a.later = nil
	for _, r := range waiting {
		a.replay(r)
	}
	return nil
}

// execute applies the first of the entries up to end: until a checkpoint, or as many as the machine
// takes at a time. It returns their results and the position of the last one.
func (a *applier) execute(entries []juno.Entry, end juno.Pos) ([]juno.Result, juno.Pos, error) {
	if len(entries) == 0 {
		return nil, end, nil
	}
	began := time.Now()
	together := entries[:a.untilCheckpoint(entries[:sameKind(entries)])]
	a.expectBatch(began)
	results, err := applySome(a.machine, together)
	if entries[0].Type == juno.EntryNoop {
		a.stepping.Add(int64(time.Since(began)))
	}
	if err != nil {
		return nil, end, err
	}
	if len(results) < len(entries) {
		end = a.posAfter(entries[:len(results)])
	}
	return results, end, a.checkpoint(entries[:len(results)], end)
}

// posAfter returns the position of the last of the entries that follow the executed ones. It hashes
// them only if the log is damaged there.
func (a *applier) posAfter(entries []juno.Entry) juno.Pos {
	index := entries[len(entries)-1].Index
	hash, held := a.log.HashAt(index)
	if !held {
		hash = a.hash
		for i := range entries {
			hash = entries[i].ChainHash(hash)
		}
	}
	return juno.Pos{Index: index, Hash: hash}
}

// untilCheckpoint returns how many entries can be executed together: up to a checkpoint, or to a
// change of the membership, which may move the checkpoints. A checkpoint is at the first entry at
// or after a multiple of the interval that is not inside a client's batch. That is the same entry
// on all nodes.
func (a *applier) untilCheckpoint(entries []juno.Entry) int {
	due := a.due
	for i := range entries {
		switch e := &entries[i]; e.Type {
		case juno.EntryConfig:
			return i + 1
		case juno.EntryBatchHead:
			if h, err := juno.ParseBatchHead(e.Payload); err == nil {
				a.batchEnd = e.Index + juno.Index(h.Count)
			}
		}
		due = due || uint64(entries[i].Index)%a.config.CheckpointEvery == 0
		if due && entries[i].Index >= a.batchEnd {
			return i + 1
		}
	}
	return len(entries)
}

// checkpoint handles a change of the membership or a checkpoint at the last executed entry. The
// entries before it in run can only have made a checkpoint due.
func (a *applier) checkpoint(run []juno.Entry, at juno.Pos) error {
	e := &run[len(run)-1]
	a.due = a.due || uint64(e.Index)/a.config.CheckpointEvery >
		uint64(run[0].Index-1)/a.config.CheckpointEvery
	if e.Type == juno.EntryConfig {
		change, err := juno.ParseConfigChange(e.Payload)
		if err != nil {
			return fmt.Errorf("the final entry %d is no membership change: %w", e.Index, err)
		}
		a.config = &change.Next
	}
	if a.states == nil || !a.due {
		return nil
	}
	root, ok, err := a.states.Checkpoint(at)
	if err != nil || !ok {
		return err // inside a batch: it is still due
	}
	a.due = false
	a.executed(e.Index, root)
	return nil
}

// complete ends the proposals whose entries are all executed now, and returns the others.
func (a *applier) complete(
	all []*Proposal, entries []juno.Entry, results []juno.Result,
) []*Proposal {
	for ; len(all) > 0; all[0], all = nil, all[1:] {
		p := all[0]
		if err := a.collect(p, entries, results); err != nil {
			p.ticket.finish(nil, fmt.Errorf("%w: %w", juno.ErrUnknown, err))
			continue
		}
		if p.last() > a.index {
			break
		}
		p.ticket.finish(p.outcomes, nil)
	}
	return all
}

// collect adds to a proposal the outcomes of those of its commands that are among the executed
// entries.
func (a *applier) collect(p *Proposal, entries []juno.Entry, results []juno.Result) (err error) {
	n := len(p.commands())
	p.outcomes = slices.Grow(p.outcomes, n-len(p.outcomes))
	next := p.last() + 1 - juno.Index(n-len(p.outcomes))
	for index := next; index <= min(p.last(), a.index); index++ {
		var o juno.Outcome
		if len(entries) > 0 && index >= entries[0].Index {
			k := index - entries[0].Index
			o = juno.Outcome{Index: index, Time: entries[k].Time, Result: results[k]}
		} else if o, err = a.outcome(index); err != nil { // it was executed in an earlier job
			return err
		}
		p.outcomes = append(p.outcomes, boundEffects(o, &p.effects))
	}
	return nil
}
