package cluster

import (
	"bytes"
	"fmt"
	"slices"

	"juno"
)

// effectsBytesMax bounds the total size of Result.Program, which lists a program's effects, in the
// outcomes of one proposal. The outcomes beyond the limit go without it.
const effectsBytesMax = 16 << 20

// boundEffects adds the size of the outcome's Result.Program to the counter effects, and returns
// the outcome. It omits Result.Program if the counter exceeds effectsBytesMax.
func boundEffects(o juno.Outcome, effects *int) juno.Outcome {
	if *effects += len(o.Result.Program); *effects > effectsBytesMax {
		o.Result.Program = ""
	}
	return o
}

// outcome reads the outcome of an executed entry from the log and the machine.
func (a *applier) outcome(index juno.Index) (juno.Outcome, error) {
	e, err := a.log.Entry(index)
	if err != nil {
		return juno.Outcome{}, err
	}
	r, err := a.machine.Result(index)
	return juno.Outcome{Index: index, Time: e.Time, Result: r}, err
}

// replay answers a retry of a request that is in the log with its first result, or postpones it
// until the entry is executed. Reading results back is slow and may wait for the store, so a
// separate goroutine does it.
func (a *applier) replay(j job) {
	if j.needs > a.index {
		a.later = append(a.later, j)
		return
	}
	a.replays.put(j)
}

// giveUpReplays ends the replays that wait for entries after last, which the log has lost.
func (a *applier) giveUpReplays(last juno.Index) {
	a.later = slices.DeleteFunc(a.later, func(j job) bool {
		if j.needs > last {
			j.replay.ticket.finish(nil, fmt.Errorf("%w: the log lost entry %d", juno.ErrUnknown,
				j.needs))
		}
		return j.needs > last
	})
}

// answerReplays is the goroutine that answers replays beside the execution. It works until its
// queue is closed and empty.
func (a *applier) answerReplays() {
	for jobs, ok := a.replays.take(); ok; jobs, ok = a.replays.take() {
		for i := range jobs {
			a.reading.Lock()
			jobs[i].replay.ticket.finish(a.firstOutcomes(jobs[i]))
			a.reading.Unlock()
			jobs[i] = job{}
		}
	}
}

// firstOutcomes returns the original outcomes of the commands of a replay, whose entries must be
// executed. It fails if a request number was used by another command, or if only a part of a batch
// is in the log.
func (a *applier) firstOutcomes(j job) ([]juno.Outcome, error) {
	commands := j.replay.commands()
	outcomes := make([]juno.Outcome, len(commands))
	// missing is the position of a command that is not in the log, or -1.
	missing, effects := -1, 0
	// head is the index of the batch head, once the log is found to hold the very same atomic
	// batch. Its commands follow the head, and need not be located and compared one by one.
	head := juno.Index(0)
	for i := range commands {
		if j.at[i] == notInLog {
			missing = i
			continue
		}
		index := head + 1 + juno.Index(i)
		if head == 0 {
			var err error
			if index, err = a.locate(j, i); err != nil {
				return nil, err
			}
			if err := a.sameCommand(j, i, index, &commands[i]); err != nil {
				return nil, err
			}
		}
		if i == 0 && a.isHead(j.replay, index-1) {
			head = index - 1
		}
		o, err := a.outcome(index)
		if err != nil {
			return nil, fmt.Errorf("%w: %w", juno.ErrUnknown, err)
		}
		o.Replayed = true
		outcomes[i] = boundEffects(o, &effects)
	}
	if missing >= 0 {
		return nil, fmt.Errorf("%w, by itself: a part of the batch is in the log without request "+
			"%d, so the batch is not taken", juno.ErrUnknown,
			j.replay.request+juno.RequestID(missing))
	}
	return outcomes, nil
}

// isHead reports whether p is an atomic batch whose head is the log entry at index.
func (a *applier) isHead(p *Proposal, index juno.Index) bool {
	if !p.atomic || index < a.log.First() {
		return false
	}
	e, err := a.log.Entry(index)
	return err == nil && e.Type == juno.EntryBatchHead &&
		bytes.Equal(e.Payload, p.entries[0].Payload)
}

// locate returns the log index of command i of a replay. If the validator no longer knew the index,
// it searches the executed state.
func (a *applier) locate(j job, i int) (juno.Index, error) {
	if j.at[i] != 0 {
		return j.at[i], nil
	}
	request := j.replay.request + juno.RequestID(i)
	index, ok, err := a.machine.Find(j.client, request)
	if err != nil {
		return 0, fmt.Errorf("%w: %w", juno.ErrUnknown, err)
	}
	if !ok {
		return 0, fmt.Errorf("request %d of %s: %w", request, j.client, juno.ErrTooOld)
	}
	return index, nil
}

// sameCommand returns an error unless the entry at index holds the same command as again, which is
// command i of the replay. The error is juno.ErrReused if the request number belongs to another
// command, and juno.ErrUnknown if the entry cannot be read or has been replaced.
func (a *applier) sameCommand(
	j job, i int, index juno.Index, again *juno.Entry,
) error {
	first, err := a.log.Entry(index)
	if err != nil {
		return fmt.Errorf("%w: %w", juno.ErrUnknown, err)
	}
	if juno.SameRequest(&first, again) {
		return nil
	}
	request := j.replay.request + juno.RequestID(i)
	// The entry is not the same command. If it has the same key and request number, the number was
	// reused. Otherwise the client may have signed it with another of its keys, which Find can
	// tell, or the entry may have been replaced.
	if ask, ok := juno.AskOf(&first); ok && ask.Key == j.replay.key && ask.Request == request {
		return fmt.Errorf("%w: it is the one at index %d", juno.ErrReused, index)
	}
	if found, ok, err := a.machine.Find(j.client, request); err != nil || !ok || found != index {
		// The entry of another leader took this place in the meantime.
		return fmt.Errorf("%w: it lost its place at index %d", juno.ErrUnknown, index)
	}
	return fmt.Errorf("%w: it is the one at index %d", juno.ErrReused, index)
}
