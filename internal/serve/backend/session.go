package backend

import (
	"cmp"
	"context"
	"path/filepath"

	"juno"
	"juno/internal/admin/cosign"
	"juno/internal/node"
	"juno/internal/node/nodeport"
	"juno/shell"
)

// Session is one client's use of a backend: who signs, under which request numbers and with which
// cosigners. One goroutine uses it at a time.
type Session struct {
	Languages
	// Cosign gives the commands cosigners or a gas limit; nil: none.
	Cosign *cosign.Sender

	backend  Backend    // nil while a directory is not open
	dir      *directory // nil: the caller has opened the backend
	identity shell.Identity
	name     string // of the client that signs
	unsigned error  // if not nil, why no client signs
	// request is the number of the next command. With 0 the signer chooses the numbers.
	request juno.RequestID
	// sent says that a command may have reached the ledger.
	sent bool
}

// HasSent reports whether a command of the session may have reached the ledger.
func (s *Session) HasSent() bool { return s.sent }

var _ shell.Numbered = (*Session)(nil)

// Session returns a session of the named client. With an empty name the session only reads.
func (l *Local) Session(name string) (*Session, error) {
	s := &Session{backend: l, name: name}
	s.identity.Ledger = filepath.Base(l.Directory().Path)
	s.identity.FirstRules = l.Genesis().Contracts
	if name == "" {
		s.unsigned = node.ErrReadOnly
		return s, nil
	}
	c, err := l.Client(name)
	if err != nil {
		return nil, err
	}
	s.identity.Client, s.identity.Key = name, c.KeyID()
	return s, nil
}

// RefuseWrites makes the session only read. name is what the user calls the ledger, and refusal is
// the error of every write.
func (s *Session) RefuseWrites(name string, refusal error) {
	s.identity.Ledger, s.unsigned = filepath.Base(name), refusal
}

// Session returns a session of the connection's client. Call it after nodes have answered, so
// that it can check whose key the connection has. name is the client that the user named: it is
// an error if that client cannot sign. If the user named none and it is not clear who signs,
// the session only reads.
func (k *Remote) Session(name string) (*Session, error) {
	s := &Session{backend: k, name: k.As, unsigned: k.Signs(name)}
	if s.unsigned != nil && name != "" {
		return nil, s.unsigned
	}
	s.identity = shell.Identity{
		Ledger: filepath.Base(k.Path), Remote: true, FirstRules: k.Genesis().Contracts,
	}
	if s.unsigned == nil {
		s.identity.Client, s.identity.Key = cmp.Or(k.Name(), k.As), k.KeyID()
	}
	return s, nil
}

// Identity implements shell.Ledger.
func (s *Session) Identity() shell.Identity { return s.identity }

// Head implements shell.Ledger.
func (s *Session) Head() juno.Head {
	neverOpened := s.dir != nil && s.backend == nil && s.dir.released.Index == 0
	if neverOpened || s.dir != nil && s.dir.unread() {
		_, _ = s.reading() // the next query reports what is wrong
	}
	if s.backend == nil {
		return s.dir.released
	}
	return s.backend.Head()
}

// Genesis returns the genesis of the session's ledger.
func (s *Session) Genesis() (*juno.Genesis, error) {
	b, err := s.reading()
	if err != nil {
		return nil, err
	}
	return b.Genesis(), nil
}

// Author implements cosign.Ledger.
func (s *Session) Author() (cosign.Author, error) { return s.signer() }

// SetRequest implements shell.Numbered.
func (s *Session) SetRequest(first juno.RequestID) { s.request = first }

// NextRequest returns the number of the next command, or 0 if the signer chooses it.
func (s *Session) NextRequest() juno.RequestID { return s.request }

// Cosigned reports whether commands have cosigners or a gas limit.
func (s *Session) Cosigned() bool { return s.Cosign.Needed() }

// SubmitEach implements shell.Ledger. A passive copy answers observations without a node.
func (s *Session) SubmitEach(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	if s.dir.passive() && s.unsigned == nil && onlyObserves(texts...) {
		b, err := s.reading()
		if err != nil {
			return nil, err
		}
		return observeAll(ctx, b, s.name, texts)
	}
	signer, err := s.signer()
	if err != nil {
		return nil, err
	}
	s.sent = s.sent || len(texts) > 0
	first := s.request
	if first != 0 {
		s.request += juno.RequestID(len(texts))
	}
	switch {
	case s.Cosign.Needed():
		return s.Cosign.Submit(ctx, s, first, texts)
	case first == 0:
		return signer.SubmitEach(ctx, texts, mode, progress)
	}
	return signer.SubmitEachAt(ctx, first, texts, mode, progress)
}

// Query implements shell.Ledger.
func (s *Session) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	stale, err := s.freshness(ctx, &q)
	if err != nil {
		return nil, err
	}
	if _, err := s.reading(); err != nil {
		return nil, err
	}
	if err := s.startForWrite(ctx, &q); err != nil {
		return nil, err
	}
	if s.dir != nil && !s.dir.byQuorum {
		ctx = node.WithLocalReads(ctx)
	}
	rows, err := s.queryRecent(s.dir.withDeadlines(ctx, &q), q)
	if err != nil {
		return nil, err
	}
	return nodeport.Warn(rows, stale), nil
}

// Accounts implements shell.Ledger.
func (s *Session) Accounts(ctx context.Context, prefix string, limit int) ([]string, error) {
	b, err := s.reading()
	if err != nil {
		return nil, err
	}
	return b.Accounts(ctx, prefix, limit)
}

// Receipt implements shell.Ledger.
func (s *Session) Receipt(ctx context.Context, index juno.Index) ([]byte, error) {
	b, err := s.readingHistory(ctx)
	if err != nil {
		return nil, err
	}
	return b.Receipt(ctx, index)
}

// Verify implements shell.Ledger. If the directory cannot be read, it looks for the damage in
// the files.
func (s *Session) Verify(
	ctx context.Context, from, to juno.Index, progress juno.Progress,
) ([]juno.Finding, error) {
	b, err := s.readingHistory(ctx)
	if err != nil {
		return findDamage(ctx, s.dir.path, err)
	}
	return b.Verify(ctx, from, to, progress)
}

// Snapshot implements shell.Ledger.
func (s *Session) Snapshot(ctx context.Context, progress juno.Progress) (juno.SnapshotInfo, error) {
	if s.dir != nil && !s.dir.started && staysStopped(s.dir.path) {
		return Snapshot(ctx, s.dir.options, s.dir.path, progress)
	}
	b, err := s.writing()
	if err != nil {
		return juno.SnapshotInfo{}, err
	}
	return b.Snapshot(ctx, progress)
}

// Status implements shell.Ledger.
func (s *Session) Status(ctx context.Context) ([]juno.Fact, error) {
	b, err := s.reading()
	if err != nil {
		return nil, err
	}
	return b.Status(ctx)
}
