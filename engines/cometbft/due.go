package cometbft

import (
	"errors"
	"fmt"
	"slices"
	"time"

	abci "github.com/cometbft/cometbft/abci/types"
	"github.com/cometbft/cometbft/mempool"
	"github.com/cometbft/cometbft/types"

	"juno"
	"juno/internal/command/cost"
)

// This file makes deadlines pass. If pending entries are due at a block's time, the proposer begins
// the block with a transaction of no-op entries, the steps. A proposer that leaves them out only
// delays them until the next proposer's turn.

const (
	// dueLook is how often a node checks whether a deadline has passed.
	dueLook = 50 * time.Millisecond
	// wakeAgain is how long the wake transaction may go unchecked before it is replaced. The
	// mempool can silently drop a transaction that it has accepted.
	wakeAgain = 2 * time.Second
	// blockLagMax is how far the time of a block may be behind the proposer's clock if the block is
	// to hold transactions. A block's time comes from the votes for the previous block, so after an
	// outage it is old, and the entries would get that old time. An idle ledger makes a block in
	// half of blockLagMax.
	blockLagMax = 2 * emptyBlocksEvery
	// deferralsMax is how many blocks in a row a proposer leaves empty for that reason: its own
	// clock may be wrong, and a validator that holds the time back must not stop the ledger.
	deferralsMax = 8
)

// deadlines is the application's state for processing deadlines. It is guarded by application.mu.
type deadlines struct {
	// round is the number of steps in the next block that has any. It is unrelated to CometBFT's
	// rounds.
	round int
	// deferrals counts the proposals in a row that this node has left empty because their time was
	// too old; see deferralsMax.
	deferrals int
	// wake is a dummy transaction that stays in the mempool while something is due, because only a
	// transaction makes an idle CometBFT propose at once. It never gets into a block or to a peer.
	// It is nil if there is none.
	wake     []byte
	wakes    uint64    // makes each one differ, since the mempool remembers them
	wakeSeen time.Time // when wake was made or last checked
}

// dueBy reports whether a step at a time may find something to do.
func (a *application) dueBy(t time.Time) bool {
	if a.prefix.Mode().Halted {
		return false
	}
	at, pending := a.options.Machine.Due()
	return pending && at <= max(juno.Millis(t.UnixMilli()), a.time)
}

// propose returns the transactions of a block. It puts steps first if a deadline is due at the
// block's time. It leaves the block empty if that time is too far behind now, at most deferralsMax
// times in a row; see blockLagMax.
func (a *application) propose(r *abci.RequestPrepareProposal, now time.Time) [][]byte {
	if now.Sub(r.Time) <= blockLagMax {
		a.deferrals = 0
	} else if a.deferrals < deferralsMax {
		a.deferrals++
		return nil // the votes for this block give the next one its time
	}
	if !a.dueBy(r.Time) {
		return a.choose(r.Txs)
	}
	steps := slices.Repeat([]juno.Entry{{Type: juno.EntryNoop}}, max(1, a.round))
	txs := a.choose(append([][]byte{appendTransaction(nil, steps)}, r.Txs...))
	// CometBFT's transactions alone may fill the block, so the last ones make way for the steps.
	for len(txs) > 0 && types.ComputeProtoSizeForTxs(types.ToTxs(txs)) > r.MaxTxBytes {
		txs = txs[:len(txs)-1]
	}
	return txs
}

// checkSteps returns why steps cannot be the next entries, or nil.
func (c *txChecker) checkSteps() error {
	switch {
	case c.prefix.Rules() < juno.RulesAtomic: // a log under those rules has none
		return fmt.Errorf("noop entries need rules version %d", juno.RulesAtomic)
	case c.prefix.Mode().Halted:
		return juno.ErrHalted
	}
	return nil
}

var errStepsPlace = errors.New("noop entries are the proposer's, and come first in a block")

// apply executes the entries of a block. It executes the steps separately, to measure them: if
// deadlines are still due afterwards, their duration sets the number of steps in the next block.
func (a *application) apply(b *block) error {
	steps := 0
	for steps < len(b.entries) && b.entries[steps].Type == juno.EntryNoop {
		steps++
	}
	// Without a backlog of deadlines, one step is enough for the next block.
	a.round = 1
	for i, part := range [][]juno.Entry{b.entries[:steps], b.entries[steps:]} {
		if len(part) == 0 {
			continue
		}
		began := time.Now()
		results, err := a.options.Machine.Apply(part)
		if err != nil {
			return err
		}
		b.results = append(b.results, results...)
		if i == 0 && a.dueBy(b.time) {
			a.round = cost.NextSteps(steps, time.Since(began))
		}
	}
	return nil
}

// wakeWhenDue makes CometBFT propose blocks while a deadline has passed, until quit is closed.
func (n *Node) wakeWhenDue(quit <-chan struct{}) {
	tick := time.NewTicker(dueLook)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
		case <-quit:
			return
		}
		tx := n.nextWake(time.Now())
		if tx != nil && n.comet.Mempool().CheckTx(tx, nil, mempool.TxInfo{}) != nil {
			n.mu.Lock()
			n.wake = nil // the mempool is full or busy
			n.mu.Unlock()
		}
	}
}

// nextWake returns a transaction for the mempool if one is needed, or nil.
func (a *application) nextWake(now time.Time) []byte {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.wake != nil && now.Sub(a.wakeSeen) < wakeAgain || !a.dueBy(now) {
		return nil
	}
	a.wakes, a.wakeSeen = a.wakes+1, now
	a.wake = juno.AppendU64([]byte{0}, a.wakes) // no transaction has version 0
	return a.wake
}

// checkWake is CheckTx for the wake transaction. CometBFT checks it again after each block, and
// removes it from the mempool once it is refused.
func (a *application) checkWake() *abci.ResponseCheckTx {
	if now := time.Now(); a.dueBy(now) {
		a.wakeSeen = now
		return &abci.ResponseCheckTx{}
	}
	a.wake = nil
	return &abci.ResponseCheckTx{Code: codeRefused, Log: "nothing is due"}
}
