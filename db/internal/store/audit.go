package store

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
)

// When a compaction cannot create one of its tables, badger drops the error, commits the others and
// deletes the inputs. The records of that table then read as absent: a reference as unused. So
// every compaction is audited: the tables that it built, which its traces announce, must be those
// that it adds to the manifest. Compactions run one at a time, since a change set does not name its
// compactor.
//
// Badger appends to the manifest before it shows readers the new tables. So a read that is followed
// by a manifest without a loss has met none (Store.readWhole). After a loss readers wait until the
// records are restored (restore.go), and read again.

// A compaction also loses records where an input is damaged. So it must have written as many as its
// inputs had. It writes fewer without a loss if a crash left some twice: then the inputs are
// verified.

// compactors is how many compactors badger runs. It numbers them from 0. All compactions of a
// DropPrefix count as one, of dropCompactor.
const compactors, dropCompactor = 2, -1

// compactionAudit is what a store knows of its compactions.
type compactionAudit struct {
	// committing is set from before a compaction commits until it has passed the audit.
	committing atomic.Bool
	// harmless is a length of the manifest at which the running compaction had lost nothing.
	harmless atomic.Int64
	restores atomic.Uint64 // counts the losses that were repaired

	mu      sync.Mutex
	running *compaction // nil between compactions
	audited manifest    // none of its compactions has lost a table, unless doubt says so
	doubt   doubt
	mayPin  bool  // badger can make an iterator
	lost    error // a loss that could not be repaired
}

// compaction is the one that is running.
type compaction struct {
	compactor int
	built     int           // tables that it has tried to create
	records   uint64        // in those
	counted   bool          // they were compared with those of its inputs
	inputs    *pinnedTables // nil if they could not be pinned
	ended     chan struct{}
}

// awaitTurn waits until no compaction is running, except one of the given compactor. a.mu is held,
// and released meanwhile.
func (a *compactionAudit) awaitTurn(compactor int) {
	for c := a.running; c != nil && c.compactor != compactor; c = a.running {
		a.mu.Unlock()
		<-c.ended
		a.mu.Lock()
	}
}

// allowPins says whether badger can make iterators: not while it opens, closes or drops a prefix.
// Refusing them waits for the running compaction, which may have one. It reports whether they
// were allowed.
func (a *compactionAudit) allowPins(allowed bool) (before bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if !allowed {
		a.awaitTurn(compactors)
	}
	before, a.mayPin = a.mayPin, allowed
	return before
}

// tableBuilt is called by a compaction before it creates the file of a table.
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
		s.awaitRoom()
	}
}

// beforeCommit is called by each part of a compaction when it has announced all its tables.
func (s *Store) beforeCommit() {
	a := &s.audit
	if err := s.followTables(); err != nil { // its inputs are among them
		s.log.fail(err)
	}
	if a.builtNothing() {
		_ = s.Check() // damage has failed the store
	}
	s.awaitVerified()
	a.mu.Lock()
	defer a.mu.Unlock()
	c := a.running
	if c == nil || c.compactor == dropCompactor {
		return // nothing reads the store while a prefix is dropped
	}
	if c.inputs == nil && a.mayPin {
		c.inputs = s.pinTables()
	}
	s.saveAudit(c.built)
	a.committing.Store(true)
}

// builtNothing reports whether a compaction that has read its inputs has met no record in them.
func (a *compactionAudit) builtNothing() bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.running == nil && a.mayPin
}

// countRecords returns an error if a compaction that has committed had a damaged input.
// s.audit.mu is held.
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

// compactionEnded audits the compaction of a compactor, and repairs what it lost. One that has
// failed may have committed nevertheless.
func (s *Store) compactionEnded(compactor int) {
	a := &s.audit
	a.mu.Lock()
	c := a.running
	if c == nil || c.compactor != compactor {
		a.mu.Unlock()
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
	if s.verifier.err() == nil { // a damaged input stays, for the next start to find
		c.inputs.close()
	}
	a.harmless.Store(0)
	a.running = nil
	close(c.ended)
}

// missingTables returns the manifest, and how many tables of the running compaction it lacks; none
// if that has not committed. s.audit.mu is held.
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

// awaitWhole waits while the store lacks a table.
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
	case <-s.log.stopped: // the repair may be stuck in badger for ever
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
	s.log.dropping.Store(false) // a failure is not traced
	s.compactionEnded(dropCompactor)
	errFollow := s.followTables()
	s.tables.forgetReplaced()
	return errors.Join(err, errFollow, s.log.err())
}
