package backend

import (
	"context"
	"errors"
	"path/filepath"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/node"
	"juno/internal/query"
)

// directory is the ledger of a session that opens it on demand. It is normally only read until the
// first command, so that queries add nothing to the ledger, block nobody, and need only read
// access. The first command starts the node, which holds the directory's lock until ReleaseLock or
// Close. If another process has the lock, or the node belongs to a cluster, the ledger stays a
// reader, and commands go to the process that runs the node.
type directory struct {
	options Options
	path    string
	ledger  *node.Ledger // nil until it is needed
	// replaced are the readers that getHistory has replaced. They stay open until Close, because
	// the rows of their queries may be.
	replaced []*node.Ledger
	// started says that this session runs the node, and so has the lock.
	started bool
	// node and writer are connections to the node that another process runs in the directory, or
	// nil. Reads use node to ask for that node's head, and writer submits commands. If the process
	// of a ledger's only voter ends and no other replaces it, writer takes the lock itself
	// (holder.reconnect).
	node     *nodeConn
	writer   *nodeWriter
	byQuorum bool // see ReadByQuorum
	// primaryUntil is when checkCurrent must ask the archive again.
	primaryUntil time.Time
	// released is the newest entry when the lock was last released.
	released juno.Head
	// overdueAt is the newest head at which pending entries were found to be past their deadlines,
	// or 0. Queries at that head show them as expired or captured, unless copied is set: the
	// directory was then a copy (IsCopy) or bound to a tail, and is read as it was. See overdue.go.
	overdueAt juno.Index
	copied    bool
	// began is the time of the last AdvanceDeadlines, which is called between transactions.
	// Queries show the effect of the deadlines up to that time.
	began juno.Millis
}

// OpenSession returns a session on a directory, which is opened when it is first used. name is
// the client that signs. An empty name stands for the only client whose key is in the
// directory. If there is no such key, or more than one, the session can only read.
func OpenSession(o Options, path, name string) (*Session, error) {
	dir, err := datadir.Open(path)
	if err != nil {
		return nil, err
	}
	s := &Session{dir: &directory{options: o, path: path}}
	s.AdvanceDeadlines()
	s.identity.Ledger, s.identity.FirstRules = filepath.Base(path), dir.Genesis.Contracts
	if s.name, s.unsigned = SignerName(dir, name); s.unsigned != nil {
		return s, nil
	}
	key, err := dir.ClientPublic(s.name)
	// next is the error of reading the client's pending key, so nil means that there is one.
	if _, next := dir.NextPublic(s.name); next == nil && errors.Is(err, datadir.ErrNoKey) {
		// The client is new, and its key file is still pending. Opening the ledger for writing
		// installs it.
		if _, err = s.writing(); err == nil {
			key, err = dir.ClientPublic(s.name)
		}
	}
	// The caller has named no client and may only want to read, so a damaged key fails the
	// session's commands but not its opening.
	if name == "" && errors.Is(err, datadir.ErrDamagedKey) {
		s.unsigned = err
		return s, nil
	}
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	s.identity.Client, s.identity.Key = s.name, key.ID()
	return s, nil
}

// Open opens the session's directory for reading now, to report at once what is wrong with it.
func (s *Session) Open() error {
	_, err := s.reading()
	return err
}

// reading returns the backend for a read. It opens or refreshes the session's directory, if it
// has one, so that the backend has the session's own writes and the entries that the log proves
// to be committed. It also warns of passed deadlines.
func (s *Session) reading() (Backend, error) {
	d := s.dir
	if d == nil {
		return s.backend, nil
	}
	// Wait for the session's own writes first. A refresh alone would not show them until the log
	// has their commit certificate, the signed proof that they are committed.
	if w := d.writer; w != nil {
		if err := d.readUpTo(context.Background(), w.current(), w.newest()); err != nil {
			return s.backend, err
		}
	}
	if d.ledger == nil {
		ledger, err := OpenPresent(d.options, d.path)
		if err != nil {
			return nil, err
		}
		d.ledger, s.backend = ledger, NewLocal(ledger)
	} else if err := d.ledger.Refresh(); err != nil {
		return s.backend, err
	}
	return s.backend, d.noteOverdue()
}

// lacksHistory reports whether the session reads a restored directory without its history.
func (d *directory) lacksHistory() bool {
	return d != nil && d.ledger != nil && !d.started && d.ledger.Internal().LacksHistory()
}

// getHistory replaces a reader that lacks the history. That can take as long as executing the log,
// so a session does it only when a read needs it.
func (s *Session) getHistory(ctx context.Context) error {
	d := s.dir
	if !d.lacksHistory() {
		return nil
	}
	ledger, err := openWith(d.options, d.path,
		func(path string, o node.Options) (*node.Ledger, error) {
			o.Context = ctx
			return node.OpenReader(path, o)
		})
	if err != nil {
		return err
	}
	// The previous reader may have followed the node beyond the certificates in the log.
	head := d.ledger.Head().Pos
	d.replaced = append(d.replaced, d.ledger)
	d.ledger, s.backend = ledger, NewLocal(ledger)
	return ledger.Internal().Follow(head)
}

// queryWithHistory runs a statement on the open backend, and gets the history first if the
// statement needs it. Every query of a session goes through it.
func (s *Session) queryWithHistory(ctx context.Context, q juno.Query) (juno.Rows, error) {
	rows, err := s.backend.Query(ctx, q)
	if !s.dir.lacksHistory() || !query.IsMissing(err, query.MissingEntriesYet) {
		return rows, err
	}
	if err := s.getHistory(ctx); err != nil {
		return nil, err
	}
	return s.backend.Query(ctx, q)
}

// readingHistory is reading for a read that may need the history.
func (s *Session) readingHistory(ctx context.Context) (Backend, error) {
	if b, err := s.reading(); err != nil {
		return b, err
	}
	err := s.getHistory(ctx)
	return s.backend, err
}

// passive reports whether the directory is a copy whose node must not start.
func (d *directory) passive() bool { return d != nil && !d.started && IsPassive(d.path) }

// writing returns the backend for a write. If the session has a directory, writing takes its
// lock and starts its node, unless that was done before. The error wraps datadir.ErrLocked if
// another process has the lock.
func (s *Session) writing() (Backend, error) {
	d := s.dir
	if d == nil || d.started {
		return s.backend, nil
	}
	// If the writer has taken the lock in place of a holder that ended, it must release it first.
	if err := d.writer.releaseLock(); err != nil {
		return nil, err
	}
	ledger, err := OpenLedger(d.options, d.path)
	if err != nil {
		return nil, err
	}
	// This closes the reader, and the connection to the previous holder.
	if err := s.Close(); err != nil {
		return nil, errors.Join(err, ledger.Close())
	}
	d.ledger, d.started, s.backend = ledger, true, NewLocal(ledger)
	return s.backend, nil
}

// signer returns the signer for the session's commands. It submits to the node that the session
// starts, or to the process that holds the directory.
func (s *Session) signer() (Signer, error) {
	if s.unsigned != nil {
		return nil, s.unsigned
	}
	d := s.dir
	// A service has asked for the lock (AskForLock), so the session writes through that service.
	yields := d != nil && isWanted(d.path)
	if yields {
		if err := s.ReleaseLock(); err != nil {
			return nil, err
		}
	}
	if d != nil && d.writer != nil && d.writer.current().up() {
		return d.writer.signer, nil
	}
	// A node that cannot commit alone is not started for a command. Commands go to the process that
	// runs it.
	if d != nil && !d.started && !d.passive() {
		if dir := clusterNodeDirectory(d.path); dir != nil {
			return s.nodeSigner(dir)
		}
	}
	if yields {
		// The service may not have opened its socket yet, so true makes heldSigner wait for it.
		return s.heldSigner(datadir.ErrLocked, true)
	}
	b, err := s.writing()
	switch {
	case err == nil:
		return b.Signer(s.name)
	case !errors.Is(err, datadir.ErrLocked):
		return nil, err
	case d.passive():
		// An update has the lock, and waiting for its end would not help.
		return nil, s.refuseCopy()
	}
	// Another process has the lock. If the session has written through an earlier holder, it waits
	// for the new one to open its socket.
	return s.heldSigner(err, d.writer != nil)
}

// ReleaseLock implements shell.Ledger. It stops the node that the session has started.
func (s *Session) ReleaseLock() error {
	d := s.dir
	if d == nil {
		return nil
	} else if !d.started {
		// The writer has the lock if it has taken the place of a holder that ended.
		return d.writer.releaseLock()
	}
	ledger := d.ledger
	d.released = ledger.Head()
	d.ledger, d.started, s.backend = nil, false, nil
	return ledger.Close()
}

// Close closes the directory that the session has opened, if any.
func (s *Session) Close() error {
	if s.dir == nil || s.dir.ledger == nil {
		return nil
	}
	err := s.dir.writer.close()
	s.dir.node.close()
	for _, reader := range s.dir.replaced {
		err = errors.Join(err, reader.Close())
	}
	s.dir.node, s.dir.writer, s.dir.replaced = nil, nil, nil
	return errors.Join(err, s.dir.ledger.Close())
}
