package store

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
)

// When a compaction cannot create one of its tables, badger drops the error, commits the other
// tables and deletes the inputs. The records of the missing table then read as absent, so a used
// reference could pay a second time. Every compaction is therefore audited: it must add as many
// tables to the manifest as its log messages have announced (log.go). Compactions run one at a
// time, because the manifest does not tell which compactor made a change.
//
// Badger appends to the manifest before it shows the new tables to readers. So if the manifest
// shows no loss after a read, the read has met none (see Store.readWhole). After a loss, readers
// wait until the records are restored (restore.go), and then read again. If the records cannot be
// restored, the read fails.

// A compaction also loses records if one of its inputs is damaged. So it must have written as many
// records as its inputs had. It can write fewer without a loss, if some records were written twice
// around a crash. If the numbers differ, the inputs are therefore verified.

// compactors is the number of compactors that badger runs, which it numbers from 0. All compactions
// of one DropPrefix count as a single compaction, by the compactor dropCompactor.
const compactors, dropCompactor = 2, -1

// compactionAudit is the state of the audit of a store's compactions.
type compactionAudit struct {
	// committing is set from just before a compaction changes the manifest until it has passed the
	// audit. The compactions of dropCompactor do not set it.
	committing atomic.Bool
	// harmless is a length of the manifest at which the running compaction was found to have lost
	// nothing. Readers need not read the manifest again while it has that length.
	harmless atomic.Int64
	// restores counts the losses for which restore has run.
	restores atomic.Uint64

	// mu guards the fields below.
	mu sync.Mutex
	// running is the compaction in progress, or nil.
	running *compaction
	// audited is the part of the manifest that has passed the audit. If the store was opened with
	// compactions that were not audited, it includes those too, and gap describes them.
	audited manifest
	gap     auditGap
	// mayPin is true while badger can create an iterator. pinTables needs one, because badger
	// deletes no table that an open iterator uses.
	mayPin bool
	// lost is the error of a loss that could not be repaired, or of an audit that could not be
	// completed.
	lost error
}

// compaction describes the compaction that is running.
type compaction struct {
	compactor int
	// built is the number of tables that it has tried to create, and records is the number of
	// records in them.
	built   int
	records uint64
	// counted is true once records has been compared with the records of the inputs.
	counted bool
	// inputs keeps the input tables until the audit has passed. It is nil if they could not be
	// pinned.
	inputs *pinnedTables
	// ended is closed when the compaction has been audited.
	ended chan struct{}
}

// awaitTurn waits until no compaction is running, except one by the given compactor. With the
// argument compactors, which is no compactor's number, it waits for any compaction. The caller must
// hold a.mu, which is released during the wait.
func (a *compactionAudit) awaitTurn(compactor int) {
	for c := a.running; c != nil && c.compactor != compactor; c = a.running {
		a.mu.Unlock()
		<-c.ended
		a.mu.Lock()
	}
}

// allowPins records whether badger can create iterators, which it cannot while it opens, closes or
// drops a prefix. Before it forbids them, it waits for the running compaction, which may have one.
// It returns the previous setting.
func (a *compactionAudit) allowPins(allowed bool) (before bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if !allowed {
		a.awaitTurn(compactors)
	}
	before, a.mayPin = a.mayPin, allowed
	return before
}

// tableBuilt counts a table of a compaction. Badger calls it, through storeLog, before it creates
// the table's file. The call blocks while another compaction is running. For a regular compactor it
// also blocks while the disk is too full.
func (s *Store) tableBuilt(compactor int, records uint64) {
	a := &s.audit
	a.mu.Lock()
	a.awaitTurn(compactor)
	if a.running == nil {
		a.running = &compaction{compactor: compactor, ended: make(chan struct{})}
	}
	a.running.built++
	a.running.records += records
	a.mu.Unlock()
	if compactor != dropCompactor {
		s.awaitSpaceForTable()
	}
}

// beforeCommit is called before a compaction changes the manifest. Badger may split a compaction
// into parts that run in parallel, and each part calls it once it has announced all its tables.
func (s *Store) beforeCommit() {
	a := &s.audit
	// The inputs of the compaction must be among the tables that the store knows.
	if err := s.followTables(); err != nil {
		s.log.fail(err)
	}
	// A compaction that has found no record has probably skipped damaged inputs.
	if a.builtNothing() {
		_ = s.Check() // on damage, Check fails the store
	}
	s.awaitVerified()
	a.mu.Lock()
	defer a.mu.Unlock()
	c := a.running
	if c == nil || c.compactor == dropCompactor {
		// There is no compaction to audit, or a prefix is being dropped, when nothing reads the
		// store.
		return
	}
	if c.inputs == nil && a.mayPin {
		c.inputs = s.pinTables()
	}
	// Record the number of tables first, so that the next start can audit this compaction if the
	// process crashes after the commit.
	s.saveAudit(c.built)
	a.committing.Store(true)
}

// builtNothing reports whether a compaction has read its inputs without announcing a table. It
// always reports false while another compaction is running, and while badger opens, closes or drops
// a prefix.
func (a *compactionAudit) builtNothing() bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.running == nil && a.mayPin
}

// countRecords compares the number of records that a committed compaction has written with the
// number in its inputs. If they differ, it verifies the inputs, and returns an error if one is
// damaged. It compares only once for each compaction, and never for dropCompactor. The caller must
// hold s.audit.mu.
func (s *Store) countRecords(c *compaction) error {
	if c.counted || c.compactor == dropCompactor {
		return s.verifier.err()
	}
	c.counted = true
	inputs, records := s.tables.replaced(), uint64(0)
	for _, t := range inputs {
		records += t.records
	}
	if records == c.records {
		return nil
	}
	return s.verifyTables(inputs, nil)
}

// compactionEnded audits the compaction of a compactor, and restores the records that it has lost.
// It is also called for a failed compaction, which may have committed nevertheless.
func (s *Store) compactionEnded(compactor int) {
	a := &s.audit
	a.mu.Lock()
	c := a.running
	if c == nil || c.compactor != compactor {
		a.mu.Unlock()
		// The compactor has announced no table. Only DropPrefixes removes records, so a regular
		// compaction always has something to write, unless it could not read its inputs.
		if compactor != dropCompactor && s.log.err() == nil {
			_ = s.FailDamaged(errors.New("a compaction has found no record in its inputs"))
		}
		return
	}
	now, missing, err := s.missingTables()
	a.mu.Unlock()
	if missing != 0 && err == nil {
		err = s.restore(c, missing)
		a.restores.Add(1)
	}
	if err != nil {
		s.log.fail(err)
	}

	a.mu.Lock()
	defer a.mu.Unlock()
	if a.lost = errors.Join(a.lost, err); a.lost == nil {
		a.audited = now
		s.saveAudit(0)
		s.tables.forgetReplaced()
		a.committing.Store(false)
	}
	// After damage the inputs stay pinned, so that badger does not delete them, and the next start
	// can find the damaged one.
	if s.verifier.err() == nil {
		c.inputs.close()
	}
	a.harmless.Store(0)
	a.running = nil
	close(c.ended)
}

// missingTables returns the current manifest, and the number of tables of the running compaction
// that it lacks. That number is 0 if the compaction has not committed. The caller must hold
// s.audit.mu.
func (s *Store) missingTables() (now manifest, missing int, err error) {
	now, err = readManifest(s.dir)
	if err == nil && now == nil {
		err = os.ErrNotExist
	}
	if err != nil {
		return nil, 0, fmt.Errorf("db: audit a compaction of %s: %w", s.dir, err)
	}
	changes := now.since(s.audit.audited)
	if changes.compactions > 0 {
		missing = s.audit.running.built - changes.outputs
		if err = s.followTables(); err == nil {
			err = s.countRecords(s.audit.running)
		}
	}
	return now[:changes.end], missing, err
}

// awaitWhole waits while a compaction has lost a table and its records are not restored yet. It
// returns an error if they cannot be restored.
func (s *Store) awaitWhole() error {
	a := &s.audit
	if !a.committing.Load() {
		return nil
	}
	info, err := os.Stat(filepath.Join(s.dir, ManifestName))
	if err == nil && info.Size() == a.harmless.Load() {
		return nil
	}
	c, err := s.losingCompaction()
	if c == nil {
		return err
	}
	select {
	case <-c.ended:
	case <-s.log.stopped:
		// Do not wait for the repair, which may be stuck in badger for ever.
	}
	return s.log.err()
}

// losingCompaction returns the running compaction if it has committed with a loss.
func (s *Store) losingCompaction() (*compaction, error) {
	a := &s.audit
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.lost != nil || a.running == nil {
		return nil, a.lost
	}
	now, missing, err := s.missingTables()
	if missing != 0 {
		return a.running, nil
	}
	if err == nil {
		a.harmless.Store(int64(len(now)))
	}
	return nil, err
}

// DropPrefixes removes all records with one of some prefixes. Nothing else may use the store
// meanwhile.
func (s *Store) DropPrefixes(prefixes ...[]byte) error {
	s.audit.allowPins(false)
	defer s.audit.allowPins(true)
	err := s.badger.DropPrefix(prefixes...)
	// Badger does not log the end of a DropPrefix that has failed.
	s.log.dropping.Store(false)
	s.compactionEnded(dropCompactor)
	errFollow := s.followTables()
	s.tables.forgetReplaced()
	return errors.Join(err, errFollow, s.log.err())
}
