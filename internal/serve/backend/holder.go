package backend

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"sync/atomic"
	"time"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/embedded"
	"juno/internal/serve/socket"
	"juno/vfs"
)

const (
	// holderPause is the time between two looks at the connection, the lock or the log.
	holderPause = 20 * time.Millisecond
	// restartWithin is how long a holder that has gone may take to come back, before the program
	// that waits for it opens the directory itself.
	restartWithin = 2 * time.Second
)

// holder submits a client's commands to the process that holds their directory. Queries do not go
// there: a reader of the directory answers them, as it does without a holder.
type holder struct {
	options    Options
	path, name string
	conn       *socket.Conn
	client     *client.Client
	// writes counts the submissions, and read those that the reader has taken in.
	writes, read atomic.Uint64
}

var _ Signer = (*holder)(nil)

// heldSigner returns what submits to the process whose lock has given the error locked.
func (s *Session) heldSigner(locked error) (Signer, error) {
	d := s.dir
	dir, err := datadir.Open(d.path)
	if err != nil {
		return nil, err
	}
	node, err := dir.NodeID()
	if err != nil {
		return nil, err
	}
	if d.holder, err = dialHolder(d.options, dir, node, s.name, locked); err != nil {
		return nil, err
	}
	return d.holder, nil
}

// dialHolder connects to the holder of the directory of a ledger's only voter.
func dialHolder(
	o Options, dir *datadir.Directory, node juno.NodeID, name string, locked error,
) (*holder, error) {
	path := dir.Path
	key, err := dir.ClientKey(name)
	if err != nil {
		return nil, err
	}
	h := &holder{options: o, path: path, name: name}
	switch h.conn, err = socket.Dial(path, key.Public()); {
	case errors.Is(err, fs.ErrPermission):
		return nil, heldError{locked, "which takes commands only from its own user: run this " +
			"as that user"}
	case err != nil:
		return nil, heldError{locked, fmt.Sprintf("which takes no commands (%v): wait for it or "+
			"stop it; several programs can write while juno gateway holds the directory", err)}
	}
	if err := h.open(dir, node, key); err != nil {
		h.conn.Close()
		return nil, err
	}
	return h, nil
}

// open starts the client, and waits for the holder's first answer.
func (h *holder) open(dir *datadir.Directory, node juno.NodeID, key juno.PrivateKey) (err error) {
	var started atomic.Bool
	cfg := client.Config{
		Cluster: dir.Genesis.ID(), Genesis: dir.Genesis, Key: key,
		Nodes:    []client.Node{{ID: node, Address: socket.Name}},
		Reserved: dir.Reservations(h.name),
		Dial: func(n client.Node, receive func([]byte), changed func(error)) (client.Conn, error) {
			if n.ID != node || started.Swap(true) {
				return nil, fmt.Errorf("%s is not at the socket of %s", n.ID, h.path)
			}
			h.conn.Start(receive, changed)
			return h.conn, nil
		},
	}
	if cfg.Epochs, err = dir.Epochs(); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), ConnectWithin)
	defer cancel()
	if h.client, err = client.Open(ctx, cfg); err != nil {
		return err
	}
	_, err = attended(ctx, h, h.client.Next)
	if owner := h.client.Name(); err == nil && owner != "" {
		err = datadir.CheckOwner(h.name, owner)
	} else if errors.Is(err, juno.ErrNoQuorum) {
		err = fmt.Errorf("the process that holds %s does not answer: stop it, or try again", h.path)
	}
	if err != nil {
		h.client.Close()
	}
	return err
}

// heldError says what holds a directory, and what to do instead of writing through it.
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

// Name implements Signer.
func (h *holder) Name() string { return h.name }

// Submit implements Signer.
func (h *holder) Submit(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	defer h.writes.Add(1)
	return attended(ctx, h, func(ctx context.Context) ([]juno.Outcome, error) {
		return h.client.Submit(ctx, texts, mode, progress)
	})
}

// SubmitAt implements Signer.
func (h *holder) SubmitAt(
	ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode,
	progress juno.Progress,
) ([]juno.Outcome, error) {
	defer h.writes.Add(1)
	return attended(ctx, h, func(ctx context.Context) ([]juno.Outcome, error) {
		return h.client.SubmitAt(ctx, first, texts, mode, progress)
	})
}

// SubmitSigned implements Signer.
func (h *holder) SubmitSigned(
	ctx context.Context, kind juno.EntryType, payload []byte,
) (juno.Outcome, error) {
	defer h.writes.Add(1)
	return attended(ctx, h, func(ctx context.Context) (juno.Outcome, error) {
		return h.client.SubmitSigned(ctx, kind, payload)
	})
}

// Reserve implements Signer.
func (h *holder) Reserve(ctx context.Context, count int) (juno.RequestID, error) {
	return attended(ctx, h, func(ctx context.Context) (juno.RequestID, error) {
		return h.client.Reserve(ctx, count)
	})
}

// unread reports whether commands were submitted since the reader last caught up.
func (h *holder) unread() bool { return h.read.Load() != h.writes.Load() }

// certify has the holder write the certificate of the newest entry, as it does for every answer to
// a query. A reader waits for that, and the holder would otherwise take a second.
func (h *holder) certify() {
	if !h.unread() || !h.conn.Up() {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), StatusWithin)
	defer cancel()
	if rows, err := h.client.Query(ctx, juno.Query{Text: "SELECT 1"}, client.Local); err == nil {
		for _, more := rows.Next(); more; {
			_, more = rows.Next()
		}
		_ = rows.Close() // catchUp finds out whether it has helped
	}
}

// catchUp waits until a reader of the directory has every command that was acknowledged.
func (h *holder) catchUp(reader *embedded.Ledger) error {
	writes := h.writes.Load()
	err := awaitEntry(reader, h.client.Head().Index)
	if err == nil {
		h.read.Store(writes)
	}
	return err
}

// awaitEntry waits until a reader has an entry that another process has acknowledged.
func awaitEntry(reader *embedded.Ledger, acknowledged juno.Index) error {
	for end := time.Now().Add(ConnectWithin); reader.Head().Index < acknowledged; {
		if time.Now().After(end) {
			return fmt.Errorf("entry %d is committed, but the log of %s does not prove it yet: "+
				"run the query again when the node runs", acknowledged, reader.Directory().Path)
		}
		<-time.After(holderPause)
		if err := reader.Refresh(); err != nil {
			return err
		}
	}
	return nil
}
