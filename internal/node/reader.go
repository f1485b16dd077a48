package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"

	"juno"
	"juno/datadir"
	"juno/db"
	"juno/internal/archive/statecopy"
	"juno/internal/directory/walport"
	"juno/internal/recovery/logswap"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/tempdir"
	"juno/internal/sys/vfs"
	"juno/wal"
)

// OpenReader opens the ledger in a directory for reading, as it is now. It takes no lock, writes
// nothing to the directory, and needs no key. So it works beside a process that has the ledger
// open, on a read-only medium, and for every user who may read the files. It shows only entries
// that are committed and durable. Refresh makes later entries visible. Methods that would write to
// the ledger return ErrReadOnly. AskWitnesses still works, and is an exception to the above: it
// needs a voter's key, and stores its results in the directory.
//
// The stored state is read in place. The entries that it lacks are executed in the system's
// directory for temporary files, or in memory if that disk is full. If the state is missing or
// damaged, all of it is computed there from the log. So is the history of a restored directory that
// has not built it yet, unless another process is doing that. OpenReader then waits for it.
func OpenReader(path string, o Options) (*Ledger, error) {
	return openForReading(path, o, readerAttempt{})
}

// OpenPresent is like OpenReader, but does not get the history that a restored directory has yet to
// build. A read that needs it fails. Only Juno's own programs use OpenPresent.
func OpenPresent(path string, o Options) (*Ledger, error) {
	return openForReading(path, o, readerAttempt{present: true})
}

// OpenLog is like OpenReader, but opens no state. The result supports the methods of
// archive.Ledger, and Refresh, Head, Halted, Directory, Membership, NodeID and Close. The state is
// opened after all for a shortened log without a proven snapshot, because a new archive has to
// begin with one.
func OpenLog(path string, o Options) (*Ledger, error) {
	l, err := openForReading(path, o, readerAttempt{logOnly: true})
	if err != nil || l.Dropped() == 0 {
		return l, err
	}
	// An error matters only to a new archive.
	if stored, _ := l.provenSnapshots(l.dir.SnapshotsPath()); len(stored) > 0 {
		return l, nil
	}
	if err := l.Close(); err != nil {
		return nil, err
	}
	return OpenReader(path, o)
}

// reader holds the additional fields of a ledger from OpenReader or OpenLog.
type reader struct {
	// Dir is the temporary directory for the reader's state, its snapshots and the temporary files
	// of its statements.
	*tempdir.Dir
	// state is nil if only the log is read.
	state borrowedState
	// needsState says that the directory had the mark of package statecopy before its log was read.
	needsState bool
	// buildsHistory says that the reader continues state/, although an interim state serves.
	buildsHistory bool
	// head is the head of a ledger that reads only the log.
	head juno.Pos
	// start is where the writer's log began when a segment was last found gone, or nil.
	start atomic.Pointer[juno.Pos]
	// tail is the certificate that internals.CertifyTail has signed, or nil. It is not in the log.
	tail atomic.Pointer[juno.QuorumCertificate]
}

// borrowedState reads the directory's state in place, and holds only the changes of later entries.
type borrowedState interface {
	Use(*db.Options)
	Close()
}

func (r *reader) close() error {
	if r.state != nil {
		r.state.Close()
	}
	return r.Remove()
}

// logOnly reports whether the ledger is a reader without a state; see OpenLog.
func (l *Ledger) logOnly() bool { return l.reader != nil && l.reader.state == nil }

// openForReading implements OpenReader, OpenPresent and OpenLog.
func openForReading(path string, o Options, attempt readerAttempt) (*Ledger, error) {
	// Only a strict attempt can tell damage from a writer's work in progress. The second attempt
	// tolerates the damage that the first has found.
	for {
		l, err := openDirectoryReader(path, o, attempt)
		switch {
		case errors.Is(err, wal.ErrCorrupt) && !attempt.damaged:
			attempt.damaged = true
		case errors.Is(err, errTablesBehind):
			attempt.copiesState = true
		default:
			return l, err
		}
	}
}

// readerAttempt says how a reader is opened.
type readerAttempt struct {
	// logOnly is set for OpenLog, and present for OpenPresent.
	logOnly, present bool
	// damaged opens the log even if parts of it are damaged.
	damaged bool
	// copiesState copies the state with its memtables, instead of reading its tables in place.
	copiesState bool
}

// errTablesBehind means that the log has dropped entries which the state has only in its memtables.
// A state that is computed from a snapshot instead would lack the earlier history.
var errTablesBehind = errors.New("the tables of the state end before the log begins")

// copiedState is the borrowedState of a reader that has its own copy.
type copiedState struct{}

// Use implements borrowedState.
func (copiedState) Use(*db.Options) {}

// Close implements borrowedState.
func (copiedState) Close() {}

// openDirectoryReader makes one attempt to open a reader.
func openDirectoryReader(path string, o Options, attempt readerAttempt) (_ *Ledger, err error) {
	logOnly := attempt.logOnly
	l, err := readDirectory(path, &o)
	if err != nil {
		return nil, err
	}
	l.readOnly = true
	if l.id, err = l.dir.NodeID(); err != nil {
		return nil, err
	}
	l.reader = &reader{Dir: tempdir.NewOrName(), needsState: statecopy.IsNeeded(l.fsys, path)}
	defer func() {
		if err != nil {
			_ = l.release()
		}
	}()
	// Nothing here needs the private key, but a directory whose files are from two ledgers or two
	// nodes is refused.
	l.lookForDamagedKey()
	if own, err := l.ownKeys(); err != nil {
		return nil, err
	} else if len(own) > 0 {
		if err := l.checkNodeKey(own[0]); err != nil {
			return nil, err
		}
	}
	if err := l.prepareHistory(&o, attempt); err != nil {
		return nil, err
	}
	// The held position and the state are read before the log. Otherwise a running writer could
	// advance them beyond the end of the log as this reader has seen it.
	held := l.heldPosition()
	if !logOnly {
		l.borrowState(attempt.copiesState)
	}
	if err := l.readLog(held, attempt.damaged); err != nil {
		return nil, err
	}
	if err := l.checkTail(&o); err != nil {
		return nil, err
	}
	if logOnly {
		err = l.executeUpTo(l.lastCommitted(), &o)
	} else {
		err = l.openReaderState(attempt.copiesState)
	}
	if err == nil {
		err = l.executeCommitted(&o)
	}
	if damage := l.log.wal().Damage(); errors.Is(err, wal.ErrCorrupt) && len(damage) > 0 {
		err = l.explainDamage(err, damage)
	}
	return l, err
}

// prepareHistory refuses a directory whose history has contradicted its state, and decides how a
// reader gets the history of a restored one.
func (l *Ledger) prepareHistory(o *Options, attempt readerAttempt) error {
	if attempt.logOnly {
		return nil
	}
	if err := l.backfill.checkHistoryAgrees(); err != nil || attempt.present {
		return err
	}
	return l.awaitBackfillElsewhere(o)
}

// openReaderState opens the state of a reader. A young state may be only in the memtables of its
// writer. Its empty tables then look like a new state, which would begin at a snapshot.
func (l *Ledger) openReaderState(copied bool) error {
	if err := l.openState(); err != nil || copied || !l.lacksKeptHistory() {
		return err
	}
	if _, err := l.fsys.Stat(l.dir.StatePath()); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return errTablesBehind
}

// borrowState opens the directory's state in place. If that fails, the state is copied. If that
// fails too, it is computed from the log.
func (l *Ledger) borrowState(copies bool) {
	var err error
	from := l.dir.StatePath()
	if l.reader.buildsHistory {
		from = l.wholePath()
	}
	if copies {
		l.reader.state = copiedState{}
		if err = db.CopyState(from, l.statePath()); err != nil {
			err = errors.Join(err, os.RemoveAll(l.statePath()))
		}
	} else {
		l.reader.state, err = db.BorrowState(from, l.statePath())
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		l.warn(fmt.Sprintf("%v; computing the state from the log", err))
	}
}

// recomputeState discards a reader's temporary state and opens a new one, because the directory's
// state is damaged or was replaced.
func (l *Ledger) recomputeState(cause error) (*db.Ledger, error) {
	l.warn(fmt.Sprintf("%v; computing the state from the log", cause))
	if err := os.RemoveAll(l.statePath()); err != nil {
		return nil, err
	}
	return l.findState()
}

// queryReader implements Query for a reader. A reader has no background work that would replace a
// damaged state, so the query does that itself.
func (l *Ledger) queryReader(ctx context.Context, q juno.Query) (rows juno.Rows, err error) {
	err = l.withSoundState(func() error {
		rows, err = l.Engine().Query(ctx, q)
		return err
	})
	return rows, err
}

// statePath returns the folder of the state that this process writes. A reader's is temporary.
func (l *Ledger) statePath() string {
	if l.reader != nil {
		return filepath.Join(l.reader.Path, "state")
	}
	return l.dir.StatePath()
}

// temporaryPath returns where the temporary files of statements are.
func (l *Ledger) temporaryPath() string {
	if l.reader != nil {
		return filepath.Join(l.reader.Path, "tmp")
	}
	return l.dir.TemporaryPath()
}

// snapshotsPath returns where new snapshots are written.
func (l *Ledger) snapshotsPath() string {
	if l.reader != nil {
		return filepath.Join(l.reader.Path, "snapshots")
	}
	return l.dir.SnapshotsPath()
}

// readLog opens the log read-only. held is the position in the file "held", and damaged makes the
// log tolerate damage.
func (l *Ledger) readLog(held juno.Pos, damaged bool) error {
	path := l.dir.LogPath()
	// A crash in the middle of logswap.Swap leaves the valid log under its temporary name, and a
	// reader cannot finish the swap.
	if _, err := l.fsys.Stat(path); errors.Is(err, fs.ErrNotExist) {
		if _, err := l.fsys.Stat(path + logswap.OldSuffix); err == nil {
			path += logswap.NextSuffix
		}
	}
	o := l.logOptions()
	o.Dir, o.Held, o.Tolerant = path, held, damaged
	if !damaged {
		o.Observer = nil
	}
	log, err := wal.OpenReadOnly(o)
	if missing := errors.Is(err, wal.ErrNoLog) || errors.Is(err, fs.ErrNotExist); missing &&
		held == (juno.Pos{}) && l.mayBeginLog() == nil {
		// Nobody has opened the ledger yet: it is empty.
		o.FS, o.Dir = vfs.NewMem(), "/log"
		log, err = wal.Create(o, juno.Pos{Hash: o.Origin})
	}
	if err != nil {
		return l.explainLog(err, held)
	}
	l.useLog(log, o)
	return nil
}

// lastCommitted returns the newest entry that the log shows to be committed. With Juno's own
// engine, that is the newest entry with a certificate, or, in a directory that has the only voter's
// key, normally the end of the log (see salvage.Committed). Other engines write only committed
// entries.
func (l *Ledger) lastCommitted() juno.Index {
	if l.settings.Engine != datadir.OwnEngine {
		return l.log.wal().LastIndex()
	}
	return salvage.Committed(l.dir, l.log.wal(), l.proven())
}

// awaitProof gives the directory's node, in another process, time to write the certificate of the
// entries that it has just acknowledged, so that a reader sees them.
func (l *Ledger) awaitProof() error {
	if l.reader == nil {
		return nil
	}
	_, err := walport.AwaitProof(l.log.wal(), l.Head().Pos)
	return err
}

// executeCommitted executes the entries that the log shows to be committed, and reads the
// membership after them. It is for a ledger without a node.
func (l *Ledger) executeCommitted(o *Options) error {
	if err := l.awaitProof(); err != nil {
		return err
	}
	if err := l.executeUpTo(l.lastCommitted(), o); err != nil {
		return err
	}
	return l.readMembers()
}

// executeUpTo replays the log up to the entry to, unless the state is already there. A reader
// without a state only moves its head.
func (l *Ledger) executeUpTo(to juno.Index, o *Options) (err error) {
	if l.logOnly() {
		l.reader.head, err = l.log.wal().Pos(to)
		return err
	}
	return l.withSoundState(func() error {
		// A standby executes entries while its backfill runs.
		l.backfill.executing.Lock()
		defer l.backfill.executing.Unlock()
		if to <= l.db().Applied() {
			return nil
		}
		return l.replay(cmp.Or(o.Context, l.derived.ctx), l.db(), to, o.Progress, o.checkpoints)
	})
}

// readMembers stores the membership in force after the head, for a ledger without a node.
func (l *Ledger) readMembers() error {
	m, err := salvage.Members(l.dir, l.log.wal())
	if err != nil {
		return err
	}
	l.members.Store(m.At(l.Head().Index + 1).Config())
	return nil
}

// Refresh makes the entries visible that were committed since the reader was opened or last
// refreshed. The rows of all queries must be closed first. It is cheap if nothing was written, and
// does nothing for a ledger from Open.
func (l *Ledger) Refresh() error {
	if l.reader == nil {
		return nil
	}
	head := l.Head().Pos
	news, err := l.log.wal().Refresh(head)
	if err != nil {
		return err
	}
	if v := l.view.Load(); v != nil && v.damaged() {
		err = l.repairState(v)
	}
	if err != nil || !news {
		return err
	}
	if l.log.Start().Index > head.Index {
		return fmt.Errorf("the log of %s begins after entry %d now: open the ledger again",
			l.dir.Path, l.log.Start().Index)
	}
	return l.executeCommitted(&Options{})
}

// signs reports whether this node is a current voter, so that its signature counts. A ledger
// without a node must also be able to read the file of that voter's key. signs needs no passphrase.
func (l *Ledger) signs() bool {
	m, votes := l.Membership().Voter(l.id)
	if l.node != nil || !votes {
		return votes
	}
	own, err := l.ownKeys()
	return err == nil && slices.Contains(own, m.Public)
}

// secret returns the node's private key, and whether it is the key of a current voter. A ledger
// without a node reads a voter's key file at each call, and may need a passphrase for it. If it has
// no voter's key, the key that it returns may be zero.
func (l *Ledger) secret() (key juno.PrivateKey, votes bool, err error) {
	if l.node != nil {
		return l.node.Secret(), l.signs(), nil
	}
	if !l.signs() {
		return l.key, false, nil
	}
	m, _ := l.Membership().Voter(l.id)
	read := l.dir.NodeKey
	if next, err := l.dir.NextNodePublic(); err == nil && next == m.Public {
		read = l.dir.NextNodeKey
	}
	key, err = read()
	return key, err == nil, err
}
