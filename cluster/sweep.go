package cluster

import (
	"errors"
	"fmt"

	"juno"
	"juno/cluster/consensus"
)

const (
	// sweepMax bounds the proposals that sweep looks at.
	sweepMax = 4096
	// sweepCommandsMax bounds their commands: each costs a lookup in a table, twice a second.
	sweepCommandsMax = 1 << 16
)

// sweep ends waiting proposals that cannot get into the log any more: their request is used there,
// perhaps by another variant that the client signed, their key has ended, the ledger is halted, or
// no correct leader would propose them. They would wait for ever, and cause term changes without
// end (C4).
func (n *Node) sweep() {
	ring := n.validator.Keyring()
	now := n.core.Status()
	if now.Inherited {
		return // the validator judges by the predecessor's identity yet
	}
	tip := now.Last.Index
	commands := 0
	n.pool.dropAges()
	for i, s := range n.pool.waiting {
		if i == sweepMax || commands > sweepCommandsMax {
			return
		}
		p := s.proposal
		if p == nil || !s.in(stageWaiting) {
			continue
		}
		if p.byAdmins() { // another change may have made it stale
			if n.ticks-p.admitted >= n.cfg.Limits.ForwardTicks {
				n.noteMisfit(p, &now, n.validateNext(p, tip))
			}
			continue
		}
		commands += len(p.entries)
		signer, known := ring.Lookup(p.key)
		if !known || !signer.ValidAt(tip+1) {
			n.noteMisfit(p, &now, fmt.Errorf("key %s: %w", p.key, juno.ErrKeyNotValid))
			continue
		}
		if at, used := n.partInLog(p, signer.Subject); used {
			n.pool.drop(p)
			n.replay(p, signer.Subject, at)
		} else if now.Halted && p.isCommand() {
			n.pool.drop(p)
			p.giveUp(juno.ErrHalted)
		} else if n.ticks-max(p.admitted, p.checked) >= n.cfg.Limits.ForwardTicks+p.sweepPause() {
			p.checked = n.ticks
			n.noteMisfit(p, &now, n.validateNext(p, tip))
		}
	}
}

// sweepPause is a tick for every 80 KiB: a large batch holds the loop up, so it has its turn less
// often.
func (p *Proposal) sweepPause() uint64 { return uint64(p.size / (80 << 10)) }

// noteMisfit records why a proposal does not fit after the last entry, nil if it fits, and ends
// the proposal once that entry is final. Until then another chain may replace the entry that is in
// its way; and the entry may come from the proposal itself, if it was forwarded.
func (n *Node) noteMisfit(p *Proposal, now *consensus.Status, wrong error) {
	if wrong == nil {
		p.misfitAt = juno.Pos{}
		return
	}
	// An election may have removed the recorded entry, and an idle log never grows beyond it.
	if p.misfitAt == (juno.Pos{}) || now.Last == now.Committed {
		p.misfitAt = now.Last
	}
	final := p.misfitAt == now.Committed
	if p.misfitAt.Index < now.Committed.Index {
		hash, _ := n.cfg.Log.HashAt(p.misfitAt.Index)
		if final = hash == p.misfitAt.Hash; !final {
			p.misfitAt = now.Last // another entry is at that place
		}
	}
	if final {
		n.pool.drop(p)
		p.ticket.finish(nil, wrong)
	}
}

// validateNext validates a proposal as the next entries of the log.
func (n *Node) validateNext(p *Proposal, tip juno.Index) error {
	defer n.validator.TruncateTo(tip)
	for i := range p.entries {
		e := p.entries[i]
		e.Index = tip + 1 + juno.Index(i)
		if err := n.validator.Append(&e); err != nil {
			return fmt.Errorf("%w: %w", juno.ErrRefused, err)
		}
	}
	return nil
}

// reject ends a proposal that the Validator refused as the next entry. If its request is in the log
// it is answered with the first result.
func (n *Node) reject(p *Proposal, reason error) {
	if signer, known := n.validator.Keyring().Lookup(p.key); known && !p.byAdmins() {
		if at, used := n.partInLog(p, signer.Subject); used {
			n.replay(p, signer.Subject, at)
			return
		}
	}
	// A halt ends, and an election may remove the uncommitted entry that is in the way.
	now := n.core.Status()
	if p.shared && (errors.Is(reason, juno.ErrHalted) || now.Last != now.Committed) {
		p.giveUp(reason)
		return
	}
	p.ticket.finish(nil, fmt.Errorf("%w: %w", juno.ErrRefused, reason))
}
