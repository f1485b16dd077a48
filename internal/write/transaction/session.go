package transaction

import (
	"cmp"
	"context"
	"slices"
	"time"

	"juno"
	"juno/internal/access/budget"
)

// Ledger is a ledger as one client reads and writes it. One goroutine calls it at a time, unless it
// is Concurrent.
type Ledger interface {
	// Client returns who signs the commands.
	Client() string
	// Head returns the entry that a snapshot taken now is at.
	Head(ctx context.Context) (juno.Head, error)
	// Query runs a query with quorum consistency, because its result decides what is signed. See
	// also nearby.Hint.
	Query(ctx context.Context, q juno.Query) (juno.Rows, error)
	// Tables lists the tables, including the contracts' tables. It returns nil if it fails.
	Tables(ctx context.Context) []juno.TableInfo
	// Submit signs commands under the numbers from first on, or under new ones if first is 0, and
	// returns an outcome for each. An error means that nothing was sent.
	Submit(ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode) (
		[]juno.Outcome, error)
	// CheckKey returns why the signer's key cannot be used now, or nil if no reason is known. It
	// signs nothing, because a person may have to confirm each signature.
	CheckKey(ctx context.Context) error
}

// State says whether a session is in a block.
type State uint8

// The states.
const (
	Idle   State = iota
	Open         // after BEGIN
	Failed       // after an error: statements are refused until ROLLBACK
)

// savepointsMax bounds the savepoints of a block. It is more than any program nests.
const savepointsMax = 1000

// Session is the transaction state of one connection or shell. It is not safe for concurrent use.
// Rollback releases its locks.
type Session struct {
	ledger      Ledger
	coordinator *Coordinator
	locker      locker
	lockTimeout time.Duration
	// leftUnlocked is the result of LeftUnlocked.
	leftUnlocked bool
	repeated     repetition
	access
	clock
	block

	locksForbidden bool

	skipped skipped

	memory  budget.Holding
	growing Growing
}

// block is the state that begins and ends with a transaction block.
type block struct {
	state    State
	level    Isolation
	begun    bool       // a statement has read or written
	read     bool       // a statement has read
	snapshot juno.Index // the entry that statements read at; 0 until it is taken
	buffer   buffer
	// time is the wall clock at the newest write that was buffered or tried. Trials and reads take
	// it as the commit time.
	time       juno.Millis
	savepoints []savepoint
	locked     bool // set by Lock, as for LOCK TABLE or a locking read
	reads      readSet
	observed   observed
	awaited    []awaited
	// blamed, if it is set, is the error that COMMIT returns. It is set when a statement fails
	// because of an earlier write of the block. Without it, ROLLBACK TO would let the application
	// skip a valid write, as if that had been refused.
	blamed error
	// triedAhead says that a single node has tried a write, perhaps at an entry after the snapshot;
	// see trial_nearby.go.
	triedAhead bool
}

type savepoint struct {
	name    string
	mark    mark
	locks   int            // the number of locks held
	request juno.RequestID // the request number that the application had chosen by then
	// readOnly is restored when the savepoint is released or rolled back to.
	readOnly bool
	repeated repetition
}

// New returns a session. All sessions of a server share one coordinator.
func New(ledger Ledger, c *Coordinator) *Session { return &Session{ledger: ledger, coordinator: c} }

// State returns whether a block is open.
func (s *Session) State() State { return s.state }

// Isolation returns the level of the open block.
func (s *Session) Isolation() Isolation { return s.level }

// Buffered returns how many commands wait for COMMIT.
func (s *Session) Buffered() int { return s.buffer.count }

// Request returns the number that the buffered writes are to be committed under, 0 if none.
func (s *Session) Request() juno.RequestID { return s.buffer.request }

// Writes returns how many statements are buffered.
func (s *Session) Writes() int { return s.buffer.statements }

// Begin opens a block. The session must be Idle.
func (s *Session) Begin(level Isolation) { s.block = block{state: Open, level: level} }

// end forgets the block, and releases its locks.
func (s *Session) end() {
	s.block, s.repeated.inBlock = block{}, false
	s.unlock(0)
}

// SetIsolation changes the level of a block that has neither read nor written.
func (s *Session) SetIsolation(level Isolation) error {
	if level != s.level && s.begun {
		return fail("25001", "SET TRANSACTION ISOLATION LEVEL must be called before any query")
	}
	s.level = level
	return nil
}

// Fail notes that a statement has failed, and with it the block, if there is one. As in
// PostgreSQL, that releases the locks since its newest savepoint.
func (s *Session) Fail() {
	if s.state != Open {
		return
	}
	s.state = Failed
	kept := 0
	if n := len(s.savepoints); n > 0 {
		kept = s.savepoints[n-1].locks
	}
	s.unlock(kept)
}

// Rollback ends the block and discards its buffered writes.
func (s *Session) Rollback() { s.end() }

// Savepoint marks the present state of the block. next is the request number that the application
// has chosen for the next write, or 0.
func (s *Session) Savepoint(name string, next juno.RequestID) error {
	switch {
	case s.state == Idle:
		return outsideBlock("SAVEPOINT")
	case len(s.savepoints) == savepointsMax:
		return fail("54000", "more than %d savepoints", savepointsMax)
	}
	s.savepoints = append(s.savepoints, savepoint{
		name, s.buffer.mark, len(s.locker.held), cmp.Or(s.buffer.request, next), s.readOnly,
		s.repeated,
	})
	return nil
}

// Savepoints returns how many savepoints there are.
func (s *Session) Savepoints() int { return len(s.savepoints) }

// Release forgets the newest savepoint of a name, and those after it.
func (s *Session) Release(name string) error {
	i, err := s.find("RELEASE SAVEPOINT", name)
	if err == nil {
		s.readOnly = s.savepoints[i].readOnly
		s.savepoints = s.savepoints[:i]
	}
	return err
}

// RollbackTo discards the writes after a savepoint, which is the newest one afterwards. Recorded
// reads stay: the application has seen their results.
func (s *Session) RollbackTo(name string) error {
	i, err := s.find("ROLLBACK TO SAVEPOINT", name)
	if err != nil {
		return err
	}
	to := s.savepoints[i]
	s.savepoints, s.state, s.readOnly = s.savepoints[:i+1], Open, to.readOnly
	s.buffer.restore(to.mark)
	s.repeated = to.repeated
	if s.buffer.count == 0 && !s.repeated.inBlock { // the earlier write is gone too
		s.blamed = nil
	}
	// The request number was chosen after the savepoint, so it is rolled back too.
	if s.buffer.request != to.request {
		s.buffer.request, s.buffer.logged = 0, ""
	}
	s.unlock(to.locks)
	return nil
}

// find returns the index of the newest savepoint with a name. statement is for the error.
func (s *Session) find(statement, name string) (int, error) {
	if s.state == Idle {
		return 0, outsideBlock(statement)
	}
	for i, p := range slices.Backward(s.savepoints) {
		if p.name == name {
			return i, nil
		}
	}
	return 0, fail("3B001", "savepoint %q does not exist", name)
}

func outsideBlock(statement string) error {
	return fail("25P01", "%s can only be used in transaction blocks", statement)
}
