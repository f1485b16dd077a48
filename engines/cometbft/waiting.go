package cometbft

import (
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/cluster"
	"juno/internal/command/outcome"
)

// waiting are the proposals that clients of this node wait for, by transaction.
type waiting map[transactionKey][]*cluster.Proposal

// add notes a proposal.
func (w waiting) add(k transactionKey, p *cluster.Proposal) { w[k] = append(w[k], p) }

// remove forgets a proposal, and reports whether it was still waiting.
func (w waiting) remove(k transactionKey, p *cluster.Proposal) bool {
	i := slices.Index(w[k], p)
	if i < 0 {
		return false
	}
	if w[k] = slices.Delete(w[k], i, i+1); len(w[k]) == 0 {
		delete(w, k)
	}
	return true
}

// end gives the proposals of a transaction an error, and forgets them.
func (w waiting) end(k transactionKey, err error) {
	for _, p := range w[k] {
		p.Finish(nil, err)
	}
	delete(w, k)
}

// undecided returns the transactions that clients of this node still wait for.
func (a *application) undecided(all []forwarded) []forwarded {
	a.mu.Lock()
	defer a.mu.Unlock()
	return slices.DeleteFunc(all, func(t forwarded) bool { return len(a.waiting[t.key]) == 0 })
}

// refuse gives an error to the proposals of a transaction that CheckTx has refused. If any of its
// request numbers is used already, they are answered from the log instead.
func (a *application) refuse(t *transaction, err error) {
	if a.isInLog(t.proposal) {
		for _, p := range a.waiting[t.key] {
			go a.recollect(p)
		}
		delete(a.waiting, t.key)
		return
	}
	// A halted ledger refuses the transaction here. But a peer's mempool may keep its copy until
	// the ledger is resumed, so the outcome is unknown.
	if errors.Is(err, juno.ErrHalted) {
		err = outcome.InDoubt(err)
	}
	a.waiting.end(t.key, err)
}

// answer gives their outcomes to the proposals whose transactions are in a block. It then answers
// the proposals whose request numbers another transaction has used.
func (a *application) answer(b *block) {
	for _, t := range b.taken {
		if t.count == 0 {
			continue
		}
		for _, p := range a.waiting[t.transaction.key] {
			a.acknowledge(p, b.outcomes(t))
		}
		delete(a.waiting, t.transaction.key)
	}
	for k, all := range a.waiting {
		if !a.isInLog(all[0]) {
			continue
		}
		for _, p := range all {
			go a.recollect(p)
		}
		delete(a.waiting, k)
	}
	a.changed(b)
}

// outcomes returns the outcomes of a transaction's commands.
func (b *block) outcomes(t taken) []juno.Outcome {
	at, count := t.at, t.count
	if b.entries[at].Type == juno.EntryBatchHead {
		at, count = at+1, count-1
	}
	all := make([]juno.Outcome, count)
	for i := range all {
		e := &b.entries[at+i]
		all[i] = juno.Outcome{Index: e.Index, Time: e.Time, Result: b.results[at+i]}
	}
	return all
}

// isInLog reports whether any request number of a proposal is used already. Checking the first
// would not be enough: another program of the client, such as juno key rotate, may have taken a
// number in the middle of a batch.
func (a *application) isInLog(p *cluster.Proposal) bool {
	return slices.Contains(a.usedRequests(p), true)
}

// usedRequests says of each request of a proposal whether it was used. The caller holds mu.
func (a *application) usedRequests(p *cluster.Proposal) []bool {
	key, first := p.Request()
	signer, known := a.prefix.Keyring().Lookup(key)
	used := make([]bool, len(commands(p)))
	for i := 0; known && i < len(used); i++ {
		_, used[i] = a.prefix.Lookup(signer.Subject, first+juno.RequestID(i))
	}
	return used
}

// recollect answers a proposal of which a request number is already used. It gives the original
// outcomes if the log holds the same commands under these numbers, and otherwise an error. It reads
// the executed state, and may wait for it.
func (a *application) recollect(p *cluster.Proposal) {
	outcomes, err := a.firstOutcomes(p)
	if err != nil {
		p.Finish(nil, err)
		return
	}
	a.acknowledge(p, outcomes)
}

// acknowledge gives a proposal its outcomes once no recovery can lose them.
func (a *application) acknowledge(p *cluster.Proposal, outcomes []juno.Outcome) {
	var last juno.Index
	for i := range outcomes {
		last = max(last, outcomes[i].Index)
	}
	a.notary.whenStored(last, func(err error) {
		if err != nil {
			outcomes = nil
		}
		p.Finish(outcomes, err)
	})
}

// firstOutcomes reads the outcomes of a proposal's commands from the log. It fails unless the log
// holds all of them, each under its request number.
func (a *application) firstOutcomes(p *cluster.Proposal) ([]juno.Outcome, error) {
	key, first := p.Request()
	record, known := a.keyring.Load().Lookup(key)
	if !known {
		return nil, fmt.Errorf("key %s: %w", key, juno.ErrUnknownKey)
	}
	a.mu.Lock()
	wanted, used := commands(p), a.usedRequests(p)
	a.mu.Unlock()
	outcomes := make([]juno.Outcome, len(wanted))
	for i := range wanted {
		if !used[i] {
			continue
		}
		request := first + juno.RequestID(i)
		index, found, err := a.options.Machine.Find(record.Subject, request)
		if err == nil && !found {
			err = a.notFound(record.Subject, request, i)
		}
		if err != nil {
			return nil, err
		}
		e, err := a.options.Log.Entry(index)
		if err != nil {
			return nil, fmt.Errorf("%w: %w", juno.ErrUnknown, err)
		}
		if !juno.SameRequest(&e, &wanted[i]) {
			return nil, fmt.Errorf("%w: it is the one at index %d", juno.ErrReused, index)
		}
		r, err := a.options.Machine.Result(index)
		if err != nil {
			return nil, fmt.Errorf("%w: %w", juno.ErrUnknown, err)
		}
		outcomes[i] = juno.Outcome{Index: index, Time: e.Time, Result: r, Replayed: true}
	}
	if i := slices.Index(used, false); i >= 0 {
		return nil, partInLog(first + juno.RequestID(i))
	}
	return outcomes, nil
}

// notFound returns the error for a request number that counts as used, but whose command is not
// found. place is the position of the command in its batch. Such a number may be too old to be
// used, or its command may precede the state with which this node began.
func (a *application) notFound(client string, request juno.RequestID, place int) error {
	switch {
	case place > 0:
		return partInLog(request)
	case a.options.Log.First() > 1:
		return fmt.Errorf("request %d of %s: %w, or another node: this one does not hold the "+
			"history of that time", request, client, juno.ErrUnknown)
	}
	return fmt.Errorf("request %d of %s: %w", request, client, juno.ErrTooOld)
}

func partInLog(missing juno.RequestID) error {
	return fmt.Errorf("%w, by itself: a part of the batch is in the log without request %d, so "+
		"the batch is not taken", juno.ErrUnknown, missing)
}
