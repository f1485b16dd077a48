package consensus

import (
	"errors"
	"fmt"

	"juno"
	"juno/internal/command/cost"
)

// accept accepts the entries of an append of the current term if they continue the node's chain (N3
// to N6). Some appends that cannot be accepted yet are buffered. hashes are the chain hashes of the
// entries.
func (c *Core) accept(ae *Append, hashes []juno.Hash) error {
	if c.mayNotAccept() {
		return fmt.Errorf("append of term %s: this node is muted in it", ae.Term)
	}
	// The node must not vote during a recall, before it has caught up after a snapshot, or while a
	// damaged tail hides entries that it accepted in this term. These states usually pass, so the
	// append is kept.
	if c.mayNotSign() || c.abstains() {
		c.buffer(ae, hashes)
		return fmt.Errorf("append of term %s: this node may not accept yet", ae.Term)
	}
	if c.refusesCommands(ae) {
		c.refuseWhileHalted(ae)
		return juno.ErrHalted
	}
	if c.beyondWindow(ae) {
		return fmt.Errorf("append of term %s to %s: only %s is final", ae.Term, ae.Last, c.commit)
	}
	if c.waitsForTime(ae) {
		c.buffer(ae, hashes)
		return fmt.Errorf("append of term %s: its time is too far from this clock", ae.Term)
	}
	if !c.hasAccepted() {
		return c.acceptFirst(ae, hashes)
	}
	return c.acceptMore(ae, hashes)
}

// refusesCommands reports whether the node is halted and the append has entries that a halt stops
// (H1). Refusing them is always safe, because not voting cannot commit anything wrong.
func (c *Core) refusesCommands(ae *Append) bool {
	if !c.hard.Halted {
		return false
	}
	for i := range ae.Entries {
		if stoppedByHalt(ae.Entries[i].Type) {
			return true
		}
	}
	return false
}

// stoppedByHalt reports whether a halt stops entries of a type: clients' commands, and the noops
// that capture and expire pending entries.
func stoppedByHalt(t juno.EntryType) bool {
	return t == juno.EntryCommand || t == juno.EntryBatchHead || t == juno.EntryNoop
}

// beyondWindow reports whether an append reaches further beyond the commit index than a correct
// leader would propose (N1). Without this limit, a Byzantine leader could fill the memory with
// entries that are never committed. The limit is two windows, because this node's commit index may
// lag behind the leader's. One append is allowed in addition, because a leader checks its window
// only before it proposes a batch.
func (c *Core) beyondWindow(ae *Append) bool {
	if ae.Count == 1 && ae.Prev == c.term.base {
		// The term-start is exempt. If the base already fills the window, only the commit of a
		// term-start can free it.
		return false
	}
	entriesMax := 2*c.limits.WindowEntriesMax + max(appendEntriesMax, ae.Count)
	return ae.Count > 0 && (ae.Last.Index > c.commit.Index+juno.Index(entriesMax) ||
		c.log.uncommittedBytes > 2*c.limits.WindowBytesMax)
}

// acceptFirst handles an append while the node has accepted nothing in the current term. The append
// must begin at the base (N4, N6), or at a position that the term itself has committed. Accepting
// it truncates any entries of older terms above the base.
func (c *Core) acceptFirst(ae *Append, hashes []juno.Hash) error {
	// prefix, if not nil, holds fetched entries that lead from the log to the base.
	from, prefix := ae.Prev, (*fragment)(nil)
	switch {
	case ae.Prev == c.term.base && c.log.has(ae.Prev):
		// The usual case: the log holds the base.
	case ae.Prev == c.term.base:
		if prefix = c.fragmentTo(c.term.base); prefix == nil {
			c.buffer(ae, hashes)
			c.requestFrom(ae.Leader)
			return fmt.Errorf("append of term %s: its base %s is missing", ae.Term, c.term.base)
		}
		from = prefix.start
	case c.committedInTerm(ae.Prev):
		// The node has caught up by fetching, and joins the term in the middle.
	default:
		// The append continues an earlier one of this term that is not accepted yet.
		if ae.Count > 0 {
			c.buffer(ae, hashes)
		}
		return fmt.Errorf("append of term %s from %s: its base %s must come first",
			ae.Term, ae.Prev, c.term.base)
	}
	// No correct leader begins a term inside a client batch, so this leader must be replaced.
	if ae.Prev == c.term.base && !c.isWhole(c.term.base, prefix) {
		c.requestTerm(c.hard.Term+1, CauseEvidence)
		return refuseCut("base of the term", c.term.base)
	}
	if ae.Count == 0 && !c.confirmsEpochEnd(ae.Prev, prefix) {
		return nil // a heartbeat
	}
	if err := c.checkContent(ae, prefix); err != nil {
		return c.accuseInvalid(ae, err)
	}
	// The fetched entries up to the base go into the log together with the entries of the append.
	entries := ae.Entries
	if prefix != nil {
		entries, hashes = prefix.followedBy(c.term.base.Index, ae.Entries, hashes)
	}
	if err := c.replace(from.Index, entries, hashes); err != nil {
		return c.replaceFailed(ae, err)
	}
	// If the truncation has removed the position of HighQC, the certificate of the base replaces
	// HighQC. The log of a voting node must hold that position (F4).
	if !c.log.has(c.highQC.Pos) {
		c.raise(c.baseCertificate())
	}
	c.afterAccept(ae)
	return nil
}

// committedInTerm reports whether p is a committed position of the log whose entry is of the
// current term. The node may accept the entries after such a position without having accepted from
// the base on, because everything that older terms committed lies before it (Lemma 3).
func (c *Core) committedInTerm(p juno.Pos) bool {
	e, ok := c.log.entry(p.Index)
	return ok && e.Term == c.hard.Term && p.Index <= c.commit.Index && c.log.has(p)
}

// baseCertificate returns the certificate that the term is based on (R5b).
func (c *Core) baseCertificate() HighQC {
	if c.term.election == nil {
		return c.epoch.baseQC()
	}
	top := c.term.election.top()
	return HighQC{Rank: top.Rank, Pos: top.Pos, Certificate: c.term.election.Base}
}

// confirmsEpochEnd reports whether an empty append after the position base is a seal (N6): base is
// the base of the term, and its entry ends the epoch. A seal is accepted, unlike a heartbeat.
// prefix, if not nil, holds that entry in place of the log.
func (c *Core) confirmsEpochEnd(base juno.Pos, prefix *fragment) bool {
	if base != c.term.base {
		return false
	}
	if prefix == nil {
		return c.endsEpoch(base.Index)
	}
	return c.isEpochEnd(&prefix.entries[base.Index-prefix.start.Index-1])
}

// endsEpoch reports whether the entry at index ends the present epoch.
func (c *Core) endsEpoch(index juno.Index) bool {
	e, ok := c.log.entry(index)
	return ok && c.isEpochEnd(&e)
}

// isEpochEnd reports whether e is a config entry of the current epoch.
func (c *Core) isEpochEnd(e *juno.Entry) bool {
	return e.Type == juno.EntryConfig && e.Term.Epoch() == c.epoch.config.Epoch
}

// acceptMore handles an append after the node has accepted something in the current term (N5). The
// append must extend the accepted chain, because a node accepts only one chain in a term (R1).
func (c *Core) acceptMore(ae *Append, hashes []juno.Hash) error {
	accepted := c.accepted.Pos
	switch {
	// There is a gap before the append. Keep it until the missing entries have arrived.
	case ae.Prev.Index > c.log.tip().Index:
		if ae.Count > 0 {
			c.buffer(ae, hashes)
		}
		return fmt.Errorf("append of term %s from %s: this log ends at %s",
			ae.Term, ae.Prev, c.log.tip())
	case ae.Prev.Index+1 < c.log.lowest():
		return nil // the append begins before the log, so it cannot be compared
	case c.log.differs(ae.Prev):
		return c.refuseConflict(ae)
	case !c.log.has(ae.Prev):
		return nil // the log is damaged there, so it cannot be compared either
	}
	// The append may overlap the accepted entries, but must not contradict them.
	for i := range hashes {
		p := juno.Pos{Index: ae.Entries[i].Index, Hash: hashes[i]}
		if p.Index <= accepted.Index && c.log.differs(p) {
			return c.refuseConflict(ae)
		}
	}
	if ae.Last.Index <= accepted.Index {
		return nil // a duplicate, or a heartbeat
	}
	if ae.Count == 0 {
		return nil // a heartbeat at an entry that was committed here without being accepted
	}
	if err := c.checkContent(ae, nil); err != nil {
		return c.accuseInvalid(ae, err)
	}
	if err := c.replace(ae.Prev.Index, ae.Entries, hashes); err != nil {
		return c.replaceFailed(ae, err)
	}
	c.afterAccept(ae)
	return nil
}

// afterAccept records an accepted append, keeps its header for other nodes, and evaluates the
// votes.
func (c *Core) afterAccept(ae *Append) {
	c.term.clock.waiting = 0
	c.setAccepted(ae.Last)
	c.keepHeader(ae.AppendHeader)
	c.evaluate()
}

// setAccepted records that the chain up to pos is accepted from the leader of the present term. The
// entries and this record go to disk before the vote leaves.
func (c *Core) setAccepted(pos juno.Pos) {
	if !c.stalled() {
		c.timers.commit = c.ticks // the timer P2 starts, since there is something to commit
	}
	c.accepted, c.everAccepted = Accepted{Term: c.hard.Term, Pos: pos}, true
	c.out.dirtyAccepted, c.out.dirtyVote = true, true
	if c.epoch.alone() {
		// The node is a quorum by itself, so its own accept proves as much as a prepare
		// certificate. Preparing at once lets one sync cover both promises.
		c.raise(HighQC{Rank: juno.Rank{Term: c.hard.Term, Index: pos.Index}, Pos: pos})
	}
}

// hasAccepted reports whether something was accepted in the present term.
func (c *Core) hasAccepted() bool { return c.everAccepted && c.accepted.Term == c.hard.Term }

// keepsAccepted reports whether the log still holds the accepted position. A position before the
// log, or in a damaged part, is assumed to be held. That is safe because a node that switches to
// another chain, or restarts its log after a snapshot, is muted.
func (c *Core) keepsAccepted() bool {
	return c.archived(c.accepted.Pos) || c.log.has(c.accepted.Pos)
}

// mayNotAccept reports whether the node is muted: it may not accept any more in this term (F10).
func (c *Core) mayNotAccept() bool {
	return c.hard.EverMuted && c.hard.Muted == c.hard.Term
}

// errInvalid reports entries that no correct leader proposes.
var errInvalid = errors.New("invalid entry")

// checkContent checks the terms, types and times of an append's entries, and that its client
// batches are whole (N3). The validator checks the payloads later. prefix holds the preceding
// entries if they are not in the log.
func (c *Core) checkContent(ae *Append, prefix *fragment) error {
	if ae.Count == 0 {
		return nil
	}
	// before is the entry that precedes the append. If ok is false it is zero, and limits nothing.
	before, ok := c.log.entry(ae.Prev.Index)
	if prefix != nil && ae.Prev.Index > prefix.start.Index {
		before, ok = prefix.entries[ae.Prev.Index-prefix.start.Index-1], true
	}
	if ok && c.isEpochEnd(&before) {
		return fmt.Errorf("%w: entry %d follows the end of the epoch", errInvalid, before.Index+1)
	}
	last := before.Time
	for i := range ae.Entries {
		e := &ae.Entries[i]
		if err := c.checkPlace(e, i == len(ae.Entries)-1); err != nil {
			return err
		}
		if e.Time < last {
			return fmt.Errorf("%w: entry %d at %s is older than the one before, at %s",
				errInvalid, e.Index, e.Time, last)
		}
		last = e.Time
	}
	return checkGroups(ae.Entries)
}

// checkPlace checks the term, the type and the size of one entry. A term-start must come right
// after the base and nowhere else, and its payload must have the size of a hash (see
// ElectionCertificate.Hash). A config entry must be the last of its append, which last indicates.
func (c *Core) checkPlace(e *juno.Entry, last bool) error {
	opens := e.Index == c.term.base.Index+1
	switch {
	case e.Term != c.hard.Term:
		return fmt.Errorf("%w: entry %d of term %s in term %s", errInvalid, e.Index, e.Term,
			c.hard.Term)
	case !e.Type.Valid() || len(e.Payload) > juno.EntryPayloadBytesMax:
		return fmt.Errorf("%w: entry %d is %s with %d bytes", errInvalid, e.Index, e.Type,
			len(e.Payload))
	case opens != (e.Type == juno.EntryTermStart):
		return fmt.Errorf("%w: entry %d is %s, the term begins at %s", errInvalid, e.Index, e.Type,
			c.term.base)
	case opens && len(e.Payload) != juno.HashBytes:
		return fmt.Errorf("%w: entry %d starts the term with %d bytes", errInvalid, e.Index,
			len(e.Payload))
	case e.Type == juno.EntryConfig && !last:
		return fmt.Errorf("%w: entry %d follows the end of the epoch", errInvalid, e.Index+1)
	}
	return nil
}

// validate passes an entry to the validator. For a config entry it first checks that the entry
// names the next epoch and the current membership, because enterEpoch relies on that.
func (c *Core) validate(e *juno.Entry) error {
	if e.Type == juno.EntryConfig {
		change, err := juno.ParseConfigChange(e.Payload)
		if err != nil {
			return err
		}
		config := c.epoch.config
		if change.Next.Epoch != config.Epoch+1 || change.Previous != config.Hash() {
			return fmt.Errorf("membership of epoch %d on top of %s: now is epoch %d, %s",
				change.Next.Epoch, change.Previous.Short(), config.Epoch, config.Hash().Short())
		}
	}
	return c.validator.Append(e)
}

// checkGroups checks that every client batch in entries is complete and within its size limit. One
// signature covers the whole batch, so it must be validated at once
// (docs/internals/SPECIFICATION.md §3.2).
func checkGroups(entries []juno.Entry) error {
	for i := 0; i < len(entries); {
		// The group that begins at i must have want entries, whose payloads take size bytes.
		size, want, bytesMax := 0, 1, cost.BatchBytesMax
		if entries[i].Type == juno.EntryBatchHead {
			head, err := juno.ParseBatchHead(entries[i].Payload)
			if err != nil {
				return fmt.Errorf("%w: entry %d: %w", errInvalid, entries[i].Index, err)
			}
			want = 1 + head.Count
			if head.Atomic {
				bytesMax = cost.AtomicBytesMax
			}
		}
		if want > len(entries)-i {
			return fmt.Errorf("%w: the batch at %d has %d commands, %d are there", errInvalid,
				entries[i].Index, want-1, len(entries)-i-1)
		}
		for _, e := range entries[i : i+want] {
			size += len(e.Payload)
		}
		if size > bytesMax {
			return fmt.Errorf("%w: the batch at %d takes %d bytes, at most %d", errInvalid,
				entries[i].Index, size, bytesMax)
		}
		i += want
	}
	return nil
}

// A client batch is validated as a whole (docs/internals/SPECIFICATION.md §3.2), so it must also be
// committed as a whole. If a term began in the middle of a batch, the rest of the batch could not
// follow the term-start.
//
// Correct nodes accept only whole batches. But a Byzantine vote for a position inside a batch could
// make that position the highest one that a quorum has reached. So certificates, bases and commits
// count only at the ends of batches, and other positions are rounded down or refused (N9, E4, Y3).
// The safety proof in docs/internals/SPECIFICATION.md §2.2 still holds, because a vote for a
// position is also a vote for the rounded one.

// wholeTo rounds an index of the log down to the nearest index that does not split a client batch.
// A committed index is returned unchanged.
func (c *Core) wholeTo(index juno.Index) juno.Index {
	if index <= c.commit.Index {
		return index
	}
	// c.log.long lists the uncommon batches that have more than juno.BatchCommandsMax commands.
	for _, b := range c.log.long {
		if b.head <= index && index < b.last {
			return max(b.head-1, c.commit.Index)
		}
	}
	// This runs for every vote, so it must not search far. The long batches were handled above, and
	// no other batch has more than juno.BatchCommandsMax commands.
	before := max(c.commit.Index, index-min(index, juno.BatchCommandsMax))
	return before + juno.Index(uncut(c.log.slice(before+1, index+1)))
}

// isWhole reports whether a position splits no client batch. The position is looked up in the
// fragment f, or in the log if f is nil or begins later. It returns true for a position that it
// looks up in the log and does not find.
func (c *Core) isWhole(p juno.Pos, f *fragment) bool {
	if f == nil || p.Index <= f.start.Index {
		return !c.log.has(p) || c.wholeTo(p.Index) == p.Index
	}
	n := int(p.Index - f.start.Index)
	return uncut(f.entries[:n]) == n
}

// groupSize returns the number of entries in the group that e begins. That is 1, unless e is a
// batch head, whose group includes its commands.
func groupSize(e *juno.Entry) int {
	if e.Type == juno.EntryBatchHead {
		if head, err := juno.ParseBatchHead(e.Payload); err == nil {
			return 1 + head.Count
		}
	}
	return 1
}

// groupLen is groupSize for the first of entries, limited to the number of entries present.
func groupLen(entries []juno.Entry) int {
	if len(entries) == 0 {
		return 0
	}
	return min(groupSize(&entries[0]), len(entries))
}

// uncut returns the length of entries without an incomplete client batch at its end. For example,
// it returns 2 for a noop, a key change, the head of a batch of three commands, and one of those
// commands. It finds the batch only if the head is among entries. The search goes back no further
// than the longest possible batch.
func uncut(entries []juno.Entry) int {
	lowest := max(0, len(entries)-juno.AtomicCommandsMax)
	for n := len(entries) - 1; n >= lowest; n-- {
		// Skip the commands. The first other entry is the only one that can head a cut batch.
		if entries[n].Type == juno.EntryCommand {
			continue
		}
		if n+groupSize(&entries[n]) > len(entries) {
			return n
		}
		break
	}
	return len(entries)
}

// refuseCut returns the error for a position in the middle of a batch.
func refuseCut(what string, p juno.Pos) error {
	return fmt.Errorf("%s %s: it is in the middle of a client batch", what, p)
}
