package backend

import (
	"context"
	"errors"
	"fmt"

	"juno"
)

// Writer is a directory that one client reads and writes, by itself or through its holder.
// Unlike with a Session, a query may start while the rows of another are open, because the
// reader advances only at the first query after a write.
type Writer struct {
	Signer
	session *Session
}

// OpenWriter opens a directory for the named client. An empty name stands for the only client
// whose key is in the directory.
func OpenWriter(o Options, path, name string) (*Writer, error) {
	if err := WantEntries(path); err != nil {
		return nil, err
	}
	s, err := OpenSession(o, path, name)
	if err != nil {
		return nil, err
	}
	w := &Writer{session: s}
	if w.Signer, err = s.signer(); err == nil {
		err = s.Open()
	}
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return w, nil
}

// OpenDryRun is OpenWriter for a caller that submits nothing. The result has no Signer, and leaves
// the directory unchanged. It also returns the name of the client.
func OpenDryRun(o Options, path, name string) (_ *Writer, client string, err error) {
	s := &Session{dir: &directory{options: o, path: path}}
	s.AdvanceDeadlines()
	err = s.Open()
	if err == nil {
		client, err = SignerName(s.dir.ledger.Directory(), name)
	}
	if err != nil {
		return nil, "", errors.Join(err, s.Close())
	}
	if stale, _ := s.freshness(context.Background(), &juno.Query{}); stale != "" {
		fmt.Fprintf(o.Err, "warning: %s\n", stale)
	}
	return &Writer{session: s}, client, nil
}

// Query starts one SQL statement, which sees every acknowledged command of this Writer.
func (w *Writer) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	if w.session.dir.unread() {
		return w.session.Query(ctx, q)
	}
	return w.session.queryWithHistory(w.session.dir.withDeadlines(ctx, &q), q)
}

// Close closes the directory.
func (w *Writer) Close() error { return w.session.Close() }
