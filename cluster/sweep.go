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
	// sweepCommandsMax bounds the commands of those proposals, but the last one may exceed it. Each
	// command costs a map lookup, twice a second.
	sweepCommandsMax = 1 << 16
)

// sweep ends the waiting proposals that can no longer get into the log. They would otherwise keep
// waiting and, except during a halt, make the node ask for one term change after another (C4). That
// happens if:
//
//   - the log has used the request number, perhaps for another command that the client signed;
//   - the client's key is no longer valid;
//   - the ledger is halted, and the proposal is a command or a batch; or
//   - the validator refuses the proposal, so that no correct leader would propose it.
//
// On a node with a transport, the loop calls it every Limits.ForwardTicks, and each call looks at
// the oldest proposals only.
func (n *Node) sweep() {
	ring := n.validator.Keyring()
	now := n.core.Status()
	if now.Inherited {
		return // the validator still verifies under the predecessor's identity
	}
	tip := now.Last.Index
	commands := 0
	n.pool.dropAges()
	for i, s := range n.pool.waiting {
		if i == sweepMax || commands > sweepCommandsMax {
			return
		}
		p := s.proposal
		// The queue still has the old elements of proposals that have left it.
		if p == nil || !s.in(stageWaiting) {
			continue
		}
		// A change of the membership or the mode has no client key and no request number. But
		// another change may have made it invalid.
		if p.byAdmins() {
			if n.ticks-p.admitted >= n.cfg.Limits.ForwardTicks {
				n.noteValidation(p, &now, n.validateNext(p, tip))
			}
			continue
		}
		commands += len(p.entries)
		signer, known := ring.Lookup(p.key)
		if !known || !signer.ValidAt(tip+1) {
			n.noteValidation(p, &now, fmt.Errorf("key %s: %w", p.key, juno.ErrKeyNotValid))
			continue
		}
		// If the log has used the request number, answer the proposal as a retry. The full
		// validation comes last, and runs only at intervals, because it is expensive.
		if at, used := n.partInLog(p, signer.Subject); used {
			n.pool.drop(p)
			n.replay(p, signer.Subject, at)
		} else if now.Halted && p.isCommand() {
			n.pool.drop(p)
			p.giveUp(juno.ErrHalted)
		} else if n.ticks-max(p.admitted, p.checked) >= n.cfg.Limits.ForwardTicks+p.sweepPause() {
			p.checked = n.ticks
			n.noteValidation(p, &now, n.validateNext(p, tip))
		}
	}
}

// sweepPause returns the additional ticks between two validations of a proposal by sweep, one for
// every 80 KiB. Validating a large batch blocks the loop, so it is done less often.
func (p *Proposal) sweepPause() uint64 { return uint64(p.size / (80 << 10)) }

// noteValidation records the result of validating a proposal after the last entry of the log. wrong
// is the reason why the proposal is invalid there, or nil. An invalid proposal is ended only once
// that last entry is committed. Until then another chain may replace the conflicting entry, and
// that entry may even be a forwarded copy of the proposal itself.
func (n *Node) noteValidation(p *Proposal, now *consensus.Status, wrong error) {
	if wrong == nil {
		p.invalidAt = juno.Pos{}
		return
	}
	// An election may have removed the recorded entry, and an idle log never grows beyond it.
	if p.invalidAt == (juno.Pos{}) || now.Last == now.Committed {
		p.invalidAt = now.Last
	}
	// The proposal is certainly invalid once the position at which it was found invalid is
	// committed.
	committed := p.invalidAt == now.Committed
	if p.invalidAt.Index < now.Committed.Index {
		hash, _ := n.cfg.Log.HashAt(p.invalidAt.Index)
		if committed = hash == p.invalidAt.Hash; !committed {
			p.invalidAt = now.Last // the recorded entry was replaced, so start again
		}
	}
	if committed {
		n.pool.drop(p)
		p.ticket.finish(nil, wrong)
	}
}

// validateNext validates a proposal as the entries after tip, which is the last index of the log.
// It then restores the validator.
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

// reject ends a proposal that the core or the Validator refused as the next entry. If the log has
// used its request number, it is answered as a retry instead.
func (n *Node) reject(p *Proposal, reason error) {
	if signer, known := n.validator.Keyring().Lookup(p.key); known && !p.byAdmins() {
		if at, used := n.partInLog(p, signer.Subject); used {
			n.replay(p, signer.Subject, at)
			return
		}
	}
	// The refusal may be temporary, since a halt can end and an election can remove the uncommitted
	// entry that conflicts. If another node may have a copy, which p.shared says, that copy could
	// then still commit. giveUp therefore reports the outcome as unknown.
	now := n.core.Status()
	if p.shared && (errors.Is(reason, juno.ErrHalted) || now.Last != now.Committed) {
		p.giveUp(reason)
		return
	}
	p.ticket.finish(nil, fmt.Errorf("%w: %w", juno.ErrRefused, reason))
}
