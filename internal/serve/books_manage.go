package serve

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"juno/datadir"
	"juno/internal/admin/bookroot"
	"juno/internal/admin/revocations"
	"juno/internal/archive/objects"
	"juno/internal/command/manage"
	"juno/internal/serve/backend"
	"juno/internal/serve/bookarchive"
	"juno/internal/serve/gateway"
	"juno/internal/serve/postgres"
	"juno/internal/write/typed"
)

// This file and books_create.go make a bookSet a manage.Books. They write the same files as an
// operator's shell would.

const (
	// manageWithin bounds a managing call, so that a client library can repeat it in time. The wait
	// after a revocation comes on top of it.
	manageWithin = 15 * time.Second
	// tokenFileBytesMax bounds the file that managing calls can make, which is about 15,000 tokens.
	// Each change stores the whole file in the archive, and each request searches its tokens.
	tokenFileBytesMax = 4 << 20
)

var _ manage.Books = (*bookSet)(nil)

func exists(path string) bool {
	_, err := os.Lstat(path)
	return !errors.Is(err, fs.ErrNotExist)
}

// checkNotServed fails for a name that the root has served, and whose directory is gone.
func (s *bookSet) checkNotServed(name string) error {
	served, err := bookroot.Served(s.root)
	if err != nil {
		return manage.Errorf(manage.Unavailable, "%v", err)
	}
	if file, found := served[name]; found && !exists(filepath.Join(s.root, name)) {
		return manage.Errorf(manage.Conflict, "the book %s is missing: restore it with juno "+
			"restore --books. If you have deleted that book, delete %s too", name, file)
	}
	return nil
}

// masterKey returns the master key of the root. If store is not nil, it must have that key.
func (s *bookSet) masterKey(
	ctx context.Context, store objects.Store,
) (bookarchive.MasterKey, error) {
	key, err := bookarchive.KeyOfRoot(s.root)
	switch {
	case err != nil:
		return nil, manage.Errorf(manage.Conflict, "%v", err)
	case store == nil:
		return key, nil
	case key == nil:
		return nil, manage.Errorf(manage.Conflict, "without a master key, the archive could not "+
			"restore a new book or token. Make one, and save a copy on another machine: "+
			"(umask 077; head -c 32 /dev/urandom | base64 > %s)",
			filepath.Join(s.root, bookarchive.MasterKeyName))
	}
	return key, archiveError(key.Check(ctx, store), manage.Unavailable)
}

// archiveError returns an error of the archive, which may be nil, as a conflict or as the given
// kind.
func archiveError(err error, otherwise manage.Kind) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, bookarchive.ErrOtherKey), errors.Is(err, bookarchive.ErrNameTaken):
		return manage.Errorf(manage.Conflict, "%v", err)
	}
	return manage.Errorf(otherwise, "the archive has failed: %v", err)
}

// heldBook is an open book during a managing call. Its ledger is not closed before release, unless
// the call outlasts a drain.
type heldBook struct {
	*book
	tenant *tenant
	dir    *datadir.Directory
	store  objects.Store // nil without an archive
}

// hold returns an open book that is no copy. It makes an attempt to open one that is unavailable.
func (s *bookSet) hold(ctx context.Context, name string) (*heldBook, error) {
	path := filepath.Join(s.root, name)
	switch {
	case !bookroot.IsName(name):
		return nil, manage.Errorf(manage.Invalid, "%.80q: %v", name, bookroot.ErrName)
	case !exists(path):
		return nil, cmp.Or(s.checkNotServed(name), s.explainAbsent(ctx, name))
	case !isFile(filepath.Join(path, bookroot.TokensName)):
		// A standby that is fetching a new book has no tokens for it yet.
		return nil, cmp.Or(s.checkPrimary(ctx), manage.Errorf(manage.Conflict, "the book %s is "+
			"closed: it has no file %s", name, bookroot.TokensName))
	}
	h := &heldBook{tenant: s.tenantOf(name)}
	// The first call waits for an attempt that is under way, and the second for the one it asked
	// for.
	for tries := 0; ; tries++ {
		if h.book = (*s.served.Load())[name]; h.tenant != nil && h.book != nil && h.backend != nil {
			break
		}
		if tries == 2 || h.tenant == nil || h.tenant.settle(ctx) != nil {
			return nil, manage.Errorf(manage.Unavailable, "the book %s is not open, and the "+
				"gateway's log says why", name)
		}
	}
	if h.dir = h.size.disk.Directory(); backend.IsCopy(h.dir.Path) {
		return nil, manage.Errorf(manage.Unavailable, "this gateway is not the book's primary: %v",
			errStandby)
	}
	var err error
	if h.store, err = s.options.Archive.StoreOf(h.dir); err != nil {
		return nil, archiveError(err, manage.Unavailable)
	}
	h.drain.requests.Add(1)
	h.drain.writes.Add(1)
	if h.drain.begun.Load() {
		h.release()
		return nil, manage.Errorf(manage.Unavailable, "the book %s is being closed", name)
	}
	return h, nil
}

// explainAbsent returns the error for a book that the root lacks. A standby may not have it yet.
func (s *bookSet) explainAbsent(ctx context.Context, name string) error {
	return cmp.Or(s.checkPrimary(ctx), manage.Errorf(manage.NoBook, "there is no book %s", name))
}

func (h *heldBook) release() {
	h.drain.endWrite()
	h.drain.requests.Add(-1)
}

// archive stores the book's tokens and name in its archive. It fails unless the book is still the
// primary afterwards, so every later primary finds them there.
func (h *heldBook) archive(ctx context.Context) error {
	err := h.checkPrimary(ctx)
	if err == nil && h.store != nil {
		if err := bookarchive.Open(h.dir).Push(ctx, h.store); err != nil {
			return archiveError(err, manage.Unknown)
		}
		err = h.checkPrimary(ctx)
	}
	if err != nil {
		return manage.Errorf(manage.Unknown, "the archive may lack the change: %v", err)
	}
	return nil
}

// editTokens changes the book's token file, and puts the result into effect and into the archive.
// The archive comes last, so that its outage does not delay a revocation.
func (h *heldBook) editTokens(ctx context.Context, edit func([]byte) ([]byte, error)) error {
	err := revocations.OfBook(h.dir.Path).Edit(func(tokens []byte) ([]byte, error) {
		if err := bookroot.ReadBinding(tokens).Check(h.dir.Genesis, h.options.Tokens); err != nil {
			return nil, manage.Errorf(manage.Conflict, "%v", err)
		}
		return edit(tokens)
	})
	if errors.As(err, new(*manage.Error)) {
		return err
	}
	if err = cmp.Or(err, h.tenant.settle(ctx)); err != nil {
		return manage.Errorf(manage.Unknown, "cannot change the tokens: %v", err)
	}
	if err := h.archive(ctx); err != nil {
		return manage.Errorf(manage.Unknown, "the change is in effect at this gateway, but %v", err)
	}
	return nil
}

// Tokens implements manage.Books.
func (s *bookSet) Tokens(ctx context.Context, name string) ([]manage.Token, error) {
	ctx, cancel := context.WithTimeout(ctx, manageWithin)
	defer cancel()
	h, err := s.hold(ctx, name)
	if err != nil {
		return nil, err
	}
	defer h.release()
	text, err := bookroot.ReadTokens(h.dir.Path)
	if err != nil {
		return nil, manage.Errorf(manage.Unavailable, "%v", err)
	}
	text, _ = revocations.OfBook(h.dir.Path).Filter(text)
	tokens, _ := gateway.ReadTokens(bytes.NewReader(text)) // an invalid line admits nobody
	return tokens.Describe(), nil
}

// PutToken implements manage.Books.
func (s *bookSet) PutToken(ctx context.Context, name string, t manage.Token, secret string) error {
	line, err := lineOf(t, secret)
	if err != nil {
		return manage.Errorf(manage.Invalid, "%v", err)
	}
	existed, changed := false, false
	held, err := s.holding(ctx, name, func(ctx context.Context, h *heldBook) error {
		if err := s.checkIssuing(ctx, h); err != nil {
			return err
		}
		return h.editTokens(ctx, func(tokens []byte) ([]byte, error) {
			_, old := bookroot.Replace(tokens, t.Name, "")
			next, err := withToken(tokens, t.Name, secret, line)
			existed, changed = old != nil, !bytes.Equal(next, tokens)
			return next, err
		})
	})
	if err != nil || !existed {
		return err
	}
	return held.awaitGateways(ctx, changed)
}

// holding calls do with a held book and a time limit, and returns the book's tenant.
func (s *bookSet) holding(
	ctx context.Context, name string, do func(context.Context, *heldBook) error,
) (*tenant, error) {
	ctx, cancel := context.WithTimeout(ctx, manageWithin)
	defer cancel()
	h, err := s.hold(ctx, name)
	if err != nil {
		return nil, err
	}
	defer h.release()
	return h.tenant, do(ctx, h)
}

// checkIssuing fails unless a restore of a book would bring back a new token.
func (s *bookSet) checkIssuing(ctx context.Context, h *heldBook) error {
	if err := h.checkPrimary(ctx); err != nil {
		return manage.Errorf(manage.Unavailable, "this gateway is not the book's primary: %v", err)
	}
	if _, err := s.masterKey(ctx, h.store); err != nil {
		return err
	}
	if err := h.awaitFirstRound(ctx); err != nil {
		return manage.Errorf(manage.Unavailable, "%v", err)
	}
	return nil
}

// lineOf returns the line of a token whose secret a caller has chosen.
func lineOf(t manage.Token, secret string) (string, error) {
	if err := manage.CheckSecret(secret); err != nil {
		return "", err
	}
	verifier, err := postgres.Verifier(secret)
	if err != nil {
		return "", err
	}
	return t.Line(secret, verifier, "")
}

// withToken returns a token file in which a line is the only one of its name.
func withToken(tokens []byte, name, secret, line string) ([]byte, error) {
	next, old := bookroot.Replace(tokens, name, line)
	// Each verifier has a new salt, so a repeated call differs from the first in the last word.
	words := strings.Fields(line)
	if len(old) == 1 && slices.Equal(old[0][:len(old[0])-1], words[:len(words)-1]) {
		return tokens, nil
	}
	// A revoked line counts too, because a secret that was revoked has probably leaked.
	others, _ := bookroot.Replace(tokens, name, "")
	if bytes.Contains(others, fmt.Appendf(nil, "%x", sha256.Sum256([]byte(secret)))) {
		return nil, manage.Errorf(manage.Conflict, "another token of the book has this secret, "+
			"so that revoking one would leave the other: generate a new secret for each token")
	}
	if len(next) > tokenFileBytesMax && len(next) > len(tokens) {
		return nil, manage.Errorf(manage.Conflict, "the book's tokens would take more than %d "+
			"bytes: revoke those that are unused or expired", tokenFileBytesMax)
	}
	return next, nil
}

// RevokeToken implements manage.Books.
func (s *bookSet) RevokeToken(ctx context.Context, name, token string) error {
	found := false
	held, err := s.holding(ctx, name, func(ctx context.Context, h *heldBook) (err error) {
		// The exchange with the archive may add a line that an earlier primary has stored late, so
		// the edit is repeated until it finds nothing.
		for again := true; again && err == nil; found = found || again {
			err = h.editTokens(ctx, func(tokens []byte) ([]byte, error) {
				next, old := bookroot.Replace(tokens, token, "")
				again = old != nil
				return next, nil
			})
		}
		return err
	})
	if err == nil {
		err = held.awaitGateways(ctx, found)
	}
	if err == nil && !found {
		return manage.Errorf(manage.NoToken, "the book %s has no token %.80q", name, token)
	}
	return err
}

// List implements manage.Books. Unlike juno status --books, it asks the open ledgers.
func (s *bookSet) List(ctx context.Context) (all []manage.Status, _ error) {
	ctx, cancel := context.WithTimeout(ctx, manageWithin)
	defer cancel()
	books, err := bookroot.List(s.root, func(string) {}) // scan logs the closed copies
	if err != nil && !errors.Is(err, bookroot.ErrEmpty) {
		return nil, manage.Errorf(manage.Unavailable, "%v", err)
	}
	for _, found := range books {
		status, b := found.Status(), (*s.served.Load())[found.Name]
		switch {
		case found.Problem != nil:
			status.State, status.Problem = "failed", found.Problem.Error()
		case found.Closed:
			status.State = "closed"
		case b == nil || b.backend == nil:
			status.State, status.Problem = "failed", "it is not open; the gateway's log says why"
		default:
			status.LastIndex = b.backend.Head().Index
			status.State, status.Problem = b.state(ctx)
		}
		all = append(all, status)
	}
	return all, nil
}

// state returns the fields State and Problem of an open book's manage.Status.
func (b *book) state(ctx context.Context) (state, problem string) {
	if backend.IsCopy(b.size.disk.Directory().Path) {
		return "copy", ""
	}
	if _, full := b.isFull(); full {
		return "full", "the book refuses new writes; raise its setting size_bytes_max"
	}
	report, err := b.backend.Report(ctx)
	if err = cmp.Or(err, b.backend.Verdict().Writes); err != nil {
		return "failed", err.Error()
	}
	if err := typed.CheckRules(report.Rules); err != nil {
		return "old", err.Error()
	}
	return "ok", ""
}
