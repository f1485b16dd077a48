package backend

import (
	"errors"
	"fmt"
	"io/fs"
	"sync/atomic"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/sys/vfs"
)

const (
	// holderPause is the pause between two polls, for example of the holder's socket, the lock
	// or the log.
	holderPause = 20 * time.Millisecond
	// restartWithin is how long a holder that has gone may take to come back, before the
	// program that waits for it opens the directory itself. It is also how long a request for
	// the lock stays valid; see wantedName.
	restartWithin = 2 * time.Second
)

// heldSigner returns a signer that submits to the holder of the directory. The argument locked
// is the error of the attempt to lock it. If starting is true, it waits for a holder that has
// no socket yet, and may take the lock itself; see holder.reconnect. Queries do not go to the
// holder: a reader of the directory answers them.
func (s *Session) heldSigner(locked error, starting bool) (Signer, error) {
	dir, err := datadir.Open(s.dir.path)
	if err != nil {
		return nil, err
	}
	key, err := dir.ClientKey(s.name)
	if err != nil {
		return nil, err
	}
	h := &holder{options: s.dir.options, path: dir.Path, key: key.Public()}
	conn, err := dialNode(h.path, h.key)
	if err != nil && starting {
		conn, err = h.reconnect()
	}
	switch {
	case errors.Is(err, fs.ErrPermission):
		return nil, heldError{locked, "which takes commands only from its own user: run this " +
			"as that user"}
	case err != nil:
		return nil, heldError{locked, fmt.Sprintf("which takes no commands (%v): wait for it or "+
			"stop it; several programs can write while juno gateway holds the directory", err)}
	}
	signer, err := s.writeThrough(&nodeWriter{conn: conn, holder: h}, key)
	if errors.Is(err, errNodeSilent) {
		err = fmt.Errorf("the process that holds %s does not answer: stop it, or try again", h.path)
	}
	return signer, err
}

// holder finds the next process that holds the directory of a ledger's only voter, after the
// previous one has ended.
type holder struct {
	options Options
	path    string
	key     juno.PublicKey // of the client that connects
	closed  atomic.Bool    // set when the writer is closed; it ends reconnect
	// release closes the socket and the ledger if this process has become the holder. It is nil
	// otherwise.
	release atomic.Pointer[func() error]
}

// reconnect waits for a new holder, and connects to it. If none comes within restartWithin,
// this process takes its place, so that the commands in flight get their outcomes. It gives up
// after a further ConnectWithin.
func (h *holder) reconnect() (*nodeConn, error) {
	for began := time.Now(); !h.closed.Load(); <-time.After(holderPause) {
		conn, err := dialNode(h.path, h.key)
		if err == nil || time.Since(began) > restartWithin+ConnectWithin {
			return conn, err
		}
		if time.Since(began) < restartWithin {
			continue
		}
		ledger, err := OpenLedger(h.options, h.path)
		if errors.Is(err, datadir.ErrLocked) {
			continue
		} else if err != nil {
			return nil, err
		}
		stop, err := Share(ledger, func(error) {}) // the client gets the error, too
		if err != nil {
			return nil, errors.Join(err, ledger.Close())
		}
		// This process is now the holder. The next iteration connects to its own socket.
		h.release.Store(new(func() error {
			stop()
			return ledger.Close()
		}))
	}
	return nil, errNodeGone
}

// heldError says which process holds a directory, and what to do instead of writing through it.
type heldError struct {
	locked error
	advice string
}

func (e heldError) Error() string {
	if l, ok := errors.AsType[*vfs.LockedError](e.locked); ok && l.PID != 0 {
		return fmt.Sprintf("directory %s is in use by process %d, %s", l.Dir, l.PID, e.advice)
	}
	return "the directory is in use by another process, " + e.advice
}

func (e heldError) Unwrap() error { return e.locked }
