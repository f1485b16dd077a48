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
)

// applier is the goroutine that executes committed entries, takes checkpoints, and ends tickets
// with their outcomes.
type applier struct {
	machine Machine
	states  States // nil if the node takes no checkpoints
	log     Log
	in      *queue[job]
	applied func(juno.Pos) // is called with each newly executed position
	// answer, if not nil, is called with executed entries and their results.
	answer func(upto juno.Pos, entries []juno.Entry, results []juno.Result)
	// executed is called with the state root of every checkpoint, once that state is durable,
	// unless a later state has replaced it by then. Both executed and fail may be called by another
	// goroutine.
	executed func(index juno.Index, root juno.Hash)
	fail     func(error)
	stopped  <-chan struct{}   // closed when the node has failed
	config   *juno.EpochConfig // the membership in force at index
	index    juno.Index        // the newest executed entry
	hash     juno.Hash         // the chain hash at index
	later    []job             // replays that wait for entries which are not executed yet
	failed   bool              // the machine has failed, so nothing more is executed
	batchEnd juno.Index        // the last entry of the newest client batch
	due      bool              // a checkpoint is due, and waits for the end of a batch

	// stepping accumulates the execution time of noops, in nanoseconds. It points to
	// deadlines.took, from which the leader sizes the next round of noops (due.go).
	stepping      *atomic.Int64
	batchDeadline *atomic.Pointer[time.Time] // points to Node.batchDeadline

	// replays is the queue of a separate goroutine that answers replays. That goroutine holds
	// reading while it reads results, so that install cannot replace the state meanwhile.
	replays *queue[job]
	reading sync.Mutex
}

// errMachineStopped is the error of the jobs that follow a failure of the machine.
var errMachineStopped = errors.New("the state machine has stopped")

// job is one request to the applier. Each group of fields below is one kind of job, and a job uses
// only one group.
type job struct {
	// committed holds entries to execute, and proposals are the proposals that end in them.
	committed *consensus.Committed
	proposals []*Proposal // sorted by log index

	// replay is a proposal whose request numbers the log has already used. It is answered with the
	// first results. client is the owner of its key.
	replay *Proposal
	client string
	at     []juno.Index // the log index of each command; see Node.partInLog
	needs  juno.Index   // the entry that must be executed before the answer

	truncated *juno.Index // the log has lost the entries above this index

	certified *juno.CheckpointCertificate // a quorum has signed this checkpoint

	install *installation // a state fetched from peers replaces the current one
}

// run processes jobs until the queue is closed and empty. After the machine has failed, it only
// ends the tickets of the remaining jobs.
func (a *applier) run() {
	a.replays = newQueue[job]()
	var reader sync.WaitGroup
	reader.Go(a.answerReplays)
	defer reader.Wait()
	defer a.replays.close()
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

// do performs one job. An error stops the node.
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
	// The loop runs at least once, so that the tickets end even if no entry is left to execute.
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
	// Answer the replays whose entries are executed now. The others return to a.later.
	waiting := a.later
	a.later = nil
	for _, r := range waiting {
		a.replay(r)
	}
	return nil
}

// execute executes a prefix of entries, whose last entry is at the position end. The prefix ends at
// the next checkpoint or membership change, between noops and other entries, or where the machine
// chooses to stop. It returns the results of the prefix and the position of its last entry.
func (a *applier) execute(entries []juno.Entry, end juno.Pos) ([]juno.Result, juno.Pos, error) {
	if len(entries) == 0 {
		return nil, end, nil
	}
	began := time.Now()
	together := entries[:a.untilCheckpoint(entries[:sameKind(entries)])]
	a.expectBatch(began)
	results, err := a.machine.ApplySome(together)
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

// posAfter returns the position of the last of entries, which must directly follow a.index. It
// computes the chain hash itself only if the log cannot supply it, as when it is damaged there.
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
		// Inside a client batch, the checkpoint waits for the batch's last entry.
		if due && entries[i].Index >= a.batchEnd {
			return i + 1
		}
	}
	return len(entries)
}

// checkpoint is called after the entries in run were executed, the last of them at the position at.
// It follows a membership change, and takes a checkpoint if one is due. Only the last entry can
// need either, because untilCheckpoint ends a run there.
func (a *applier) checkpoint(run []juno.Entry, at juno.Pos) error {
	e := &run[len(run)-1]
	// A checkpoint becomes due when the run reaches or crosses a multiple of the interval.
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
	begun, err := a.states.BeginCheckpoint(at, func(root juno.Hash) { a.executed(at.Index, root) },
		func(err error) { a.fail(fmt.Errorf("checkpoint at %s: %w", at, err)) })
	a.due = !begun // inside a client batch the checkpoint stays due
	return err
}

// complete takes the proposals of a job, sorted by log index, and the newest executed entries with
// their results. It ends the proposals whose entries are all executed now, and returns the others.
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

// collect appends to p.outcomes the outcomes of the commands of p that have been executed since the
// last call. entries and results are from the newest execution. Older outcomes are read back from
// the log and the machine.
func (a *applier) collect(p *Proposal, entries []juno.Entry, results []juno.Result) (err error) {
	n := len(p.commands())
	p.outcomes = slices.Grow(p.outcomes, n-len(p.outcomes))
	// next is the index of the first command whose outcome has not been collected.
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
