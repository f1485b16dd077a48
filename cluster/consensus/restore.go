package consensus

import (
	"errors"
	"fmt"

	"juno"
)

// restore rebuilds the durable state from the log. A restart makes a node merely slow, and never
// faulty, because every promise that it made was on disk before it was sent
// (docs/internals/SPECIFICATION.md §2.2).
func (c *Core) restore(st *Stored, store Log) error {
	if err := st.Genesis.Check(); err != nil {
		return err
	}
	// The chain begins at index 0, whose hash is the identity of the ledger. After a disaster
	// recovery, that is the identity of the first predecessor.
	genesis := juno.Pos{Hash: c.cluster}
	if st.Ledger != nil {
		genesis.Hash = st.Ledger.IDOf(0)
	}
	start, last := st.Start, st.Last
	if last == (juno.Pos{}) {
		start, last = genesis, genesis
	}
	// Restore the epochs first, because the other records are read relative to the last epoch.
	c.epoch = c.newEpoch(st.Genesis, genesis, nil)
	if err := c.restoreEpochs(st.Records); err != nil {
		return err
	}
	c.hard.Term, c.highQC = c.epoch.firstTerm(), c.epoch.baseQC()
	c.accused = make(map[accusation]bool)
	// The commit index is the highest of the epoch's base, the start of the log, the newest commit
	// certificate and the hint in the hard state.
	c.commit = c.epoch.base
	if start.Index > c.commit.Index {
		c.commit = start
	}
	for i := range st.Records {
		if err := c.restoreRecord(&st.Records[i]); err != nil {
			return err
		}
	}
	if c.hard.Committed.Index > c.commit.Index {
		c.commit = c.hard.Committed
	}
	c.hard.Committed = c.commit
	c.repair.entered = c.enteredEpoch(last.Index)
	// A core that only repairs reads no entries, since those that a start needs may be lost.
	if c.repair.only {
		c.log = &chain{first: last.Index + 1, prev: last.Hash, store: store}
		c.delivered, c.out.handed, c.out.durable = last.Index, last.Index, last.Index
		return nil
	}
	// If the node had entered a later epoch than its epoch records show, one of them is lost and
	// must be repaired first.
	if c.lacksEpoch() {
		return fmt.Errorf("%w: term %s in epoch %d, whose end is missing", ErrDamaged,
			c.hard.Term, c.epoch.config.Epoch)
	}
	// reenterEpoch, forgetKey and muteIfCut act only if the tail of the log was lost; see tail.go.
	c.reenterEpoch()
	if err := c.restoreLog(store, start, last, st.Unread); err != nil {
		return err
	}
	c.forgetKey()
	c.muteIfCut()
	if c.lostVote(c.epoch.config) || c.superseded() {
		c.epoch.me = -1
	}
	return c.checkRestored()
}

// restoreEpochs replays the epoch records, which leaves c.epoch at the newest epoch.
func (c *Core) restoreEpochs(records []juno.Record) error {
	for i := range records {
		if records[i].Kind != juno.RecordEpoch {
			continue
		}
		r, err := juno.ParseEpochRecord(records[i].Bytes)
		if err != nil {
			return err
		}
		if len(c.past) > 0 && r.Next.Epoch != c.epoch.config.Epoch+1 {
			return fmt.Errorf("epoch %d follows epoch %d", r.Next.Epoch, c.epoch.config.Epoch)
		}
		if err := c.heritage.checkEnd(r.Certificate); err != nil {
			return fmt.Errorf("log: %w", err)
		}
		c.past = append(c.past, r)
		c.epoch = c.newEpoch(r.Next, r.Certificate.Pos, r)
	}
	return nil
}

// restoreRecord applies a stored record to the core. It ignores epoch records, which restoreEpochs
// has read. A HighQC or a commit certificate that the restored state has already passed is ignored
// too, such as one of an earlier epoch.
func (c *Core) restoreRecord(r *juno.Record) (err error) {
	switch r.Kind {
	case juno.RecordHardState:
		c.hard, err = ParseHardState(r.Bytes)
	case juno.RecordAccepted:
		c.accepted, err = ParseAccepted(r.Bytes)
		c.everAccepted = true
	case juno.RecordHighQC:
		var h HighQC
		if h, err = ParseHighQC(r.Bytes); err == nil && c.highQC.Rank.Less(h.Rank) {
			c.highQC = h
		}
	case juno.RecordHeaders:
		c.term.headers, err = ParseHeaders(r.Bytes)
	case juno.RecordProof:
		var proof *juno.QuorumCertificate
		if proof, err = juno.ParseProof(r.Bytes); err == nil && proof.Pos.Index > c.commit.Index {
			c.commit, c.newestProof = proof.Pos, proof
		}
	case juno.RecordCheckpoint:
		c.checkpoints.newest, err = juno.ParseCheckpointCertificate(r.Bytes)
	case juno.RecordEvidence:
		err = c.restoreEvidence(r.Bytes)
	}
	return err
}

// restoreLog reads the end of the log into memory. If unread is not 0, it stops before that damaged
// entry, and records the rest as the damaged tail (X4).
func (c *Core) restoreLog(store Log, start, last juno.Pos, unread juno.Index) (err error) {
	end := last.Index
	if unread != 0 {
		// The start must wait for a repair if the entry is committed, or if the node is a quorum by
		// itself (X3).
		if unread <= c.commit.Index || c.epoch.alone() {
			return fmt.Errorf("%w: entry %d cannot be read", ErrDamaged, unread)
		}
		end, c.tail = unread-1, damagedTail{end: last, term: c.hard.Term}
		if c.everAccepted {
			c.tail.term = c.accepted.Term
		}
	}
	c.log, err = c.readWindow(store, start, end, c.cached())
	if errors.Is(err, ErrDamaged) {
		// The older committed entries are only a cache. The newest one is enough (X3).
		c.log, err = c.readWindow(store, start, end, 1)
	}
	if err == nil && unread == 0 && c.log.tip() != last {
		return fmt.Errorf("log: its entries lead to %s, it says %s", c.log.tip(), last)
	}
	return err
}

// readWindow reads the entries after the position from, up to the index end. Of the committed ones
// it reads only the newest keep.
func (c *Core) readWindow(store Log, from juno.Pos, end, keep juno.Index) (*chain, error) {
	if c.commit.Index > from.Index+keep {
		h, ok := store.HashAt(c.commit.Index - keep)
		if !ok {
			return nil, fmt.Errorf("%w: no hash at %d", ErrDamaged, c.commit.Index-keep)
		}
		from = juno.Pos{Index: c.commit.Index - keep, Hash: h}
	}
	return readChain(store, from, end)
}

// cached returns how many committed entries stay in memory. The newest is never dropped, so that
// decisions about it do not depend on a read that may fail (X1).
func (c *Core) cached() juno.Index { return juno.Index(max(c.limits.CacheEntriesMax, 1)) }

// checkRestored checks that the restored records agree with the log, and derives the state that is
// not stored.
func (c *Core) checkRestored() error {
	switch {
	case c.hard.Term.Epoch() != c.epoch.config.Epoch:
		return fmt.Errorf("term %s in epoch %d", c.hard.Term, c.epoch.config.Epoch)
	case !c.log.has(c.commit):
		return fmt.Errorf("log: committed %s, the log ends at %s", c.commit, c.log.tip())
	case c.highQC.Pos.Index <= c.log.tip().Index && !c.log.has(c.highQC.Pos) &&
		!c.archived(c.highQC.Pos):
		return fmt.Errorf("log: the highest certificate is at %s, the log ends at %s",
			c.highQC.Pos, c.log.tip())
	case c.lacksAccepted():
		return fmt.Errorf("log: accepted %s, the log ends at %s", c.accepted.Pos, c.log.tip())
	}
	// After a snapshot the log may begin right after the position of HighQC. That certificate then
	// supplies the header of the entry before the log.
	if c.highQC.Pos.Index+1 == c.log.lowest() {
		c.log.anchored(c.highQC.Certificate)
	}
	// HighQC lies beyond the log if a snapshot was installed and the entries up to its certificate
	// have not arrived yet (Y5).
	c.sync.incomplete = c.highQC.Pos.Index > max(c.log.tip().Index, c.tail.end.Index)
	// A single voter stores HighQC without a certificate; see commitTo.
	if p := c.newestProof; p != nil && c.highQC.Certificate == nil && p.Pos == c.highQC.Pos {
		c.highQC.Certificate = p
	}
	// A HighQC of the current term is the position that the node has prepared in it.
	if c.hasAccepted() && c.highQC.Rank.Term == c.hard.Term {
		p := c.highQC.Pos
		c.prepared = &p
	}
	c.delivered = c.commit.Index
	c.log.markCommitted(0, c.commit.Index)
	tip := c.log.tip().Index
	c.out.handed, c.out.durable = tip, tip
	if c.tail.exists() {
		c.out.durable = c.wholeTo(tip) // execution must not stop inside a batch that damage has cut
	}
	return nil
}

// begin starts the protocol on the restored state. If recalls is set, the node first asks its peers
// what it has signed (H3).
func (c *Core) begin(recalls bool) {
	// openRound0 resets c.term. Keep the restored headers that still belong to the accepted chain.
	headers := c.term.headers
	c.resetPeers()
	c.openRound0()
	for _, h := range headers {
		if h.Term == c.hard.Term && c.hasAccepted() && c.log.has(h.Last) && c.log.has(h.Prev) {
			c.term.headers = append(c.term.headers, h)
		}
	}
	c.pruneHeaders()
	if c.commit == c.log.tip() {
		c.adoptMode(false) // an imported or seeded log has no hard state that holds the mode
	}
	if recalls {
		c.startRecall()
		c.askRecall()
	}
	c.resume()
	c.finishEpoch()
}

// resume takes the role that follows from the restored state.
func (c *Core) resume() {
	c.timers.start(c)
	c.out.dirtyVote = true
	c.takeRole()
	switch {
	case c.mayNotSign():
		// Do nothing yet. The end of a recall calls resume again.
	case c.role == Follower && c.hard.EverLed && c.hard.Led == c.hard.Term:
		// The node led this term before it stopped, and may have sent entries that it has not
		// stored. It must never lead a term twice (F8), so it asks for the next one.
		c.requestTerm(c.hard.Term+1, CauseResign)
	case c.role == Candidate && c.epoch.alone():
		// The node stopped between entering the term and opening it. A single voter without peers
		// has no heartbeat that repeats the new-term message, and no other node could lead.
		c.wantNewTerm()
	}
}

// AloneRecords returns the records with which a single voter can continue a log that it did not
// write, for instance an imported one. The log must end at the position of proof, a commit
// certificate. The records say that the whole log is committed, and that the term of proof must not
// be led again.
//
// This is correct only for a cluster with one voter. With more voters, a node must never use an
// identity whose earlier messages it does not know (docs/internals/SPECIFICATION.md §3.4).
func AloneRecords(proof *juno.QuorumCertificate) []juno.Record {
	hard := HardState{Term: proof.Term, Led: proof.Term, EverLed: true, Committed: proof.Pos}
	accepted := Accepted{Term: proof.Term, Pos: proof.Pos}
	high := HighQC{
		Rank: proof.Rank(), Pos: proof.Pos,
		Certificate: proof,
	}
	return []juno.Record{hard.Record(), accepted.record(), high.record()}
}
