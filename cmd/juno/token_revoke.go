package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"juno/datadir"
	"juno/internal/admin/bookroot"
	"juno/internal/admin/revocations"
	"juno/internal/archive/objects"
	"juno/internal/cli"
	"juno/internal/recovery/takeover"
	"juno/internal/serve/backend"
	"juno/internal/serve/bookarchive"
	"juno/internal/sys/vfs"
)

// revocation is one run of juno token NAME revoke. Unlike an editor, it can wait for the archive.
type revocation struct {
	c    cli.Console
	dir  *datadir.Directory
	file string
	// isBook says that the file is the directory's own, and is served by juno gateway --books.
	isBook bool
}

// revoke revokes the tokens of a name, and returns nil only when no gateway admits them, and no
// failover can undo that.
func (t *tokenFlags) revoke(ctx context.Context, c cli.Console) error {
	if t.file == "" {
		return cli.Usagef("revoke needs --tokens FILE. If the gateway runs without --archive, " +
			"delete the token's line instead")
	}
	tokens, err := os.ReadFile(t.file)
	if err != nil {
		return fmt.Errorf("--tokens: %w", err)
	}
	r := &revocation{c: c, file: t.file}
	own := filepath.Dir(t.file)
	if r.dir, err = datadir.Open(cmp.Or(t.dir, own)); err != nil {
		return fmt.Errorf("%w. Name the directory of the gateway's ledger with --dir", err)
	}
	inBook, _ := os.Stat(filepath.Join(r.dir.Path, bookroot.TokensName))
	named, _ := os.Stat(t.file)
	r.isBook = os.SameFile(inBook, named) && !revocations.HasOtherFile(r.dir.Path)
	if err := r.check(tokens); err != nil {
		return err
	}
	lines, err := r.record().RevokeName(tokens, t.Name)
	if err != nil {
		return fmt.Errorf("nothing was revoked: %w. Delete the token's line from %s", err, t.file)
	}
	if err := r.correctFile(t.Name); err != nil {
		warnTo(c)(fmt.Sprintf("delete the lines of %s from %s yourself: %v", t.Name, t.file, err))
	}
	// The archive is updated even for an unknown name, whose line a book may have lost by an edit.
	archive, err := r.archive(ctx)
	switch {
	case err != nil:
		return fmt.Errorf("%s refuses the tokens of %s, but a standby may admit them: %w\nRepeat "+
			"the command on the primary when the archive works", r.dir.Path, t.Name, err)
	case len(lines) == 0:
		return fmt.Errorf("%s has no token of %s, and none was revoked before: check the name. If "+
			"only a standby's file has that name, delete its line there", t.file, t.Name)
	}
	if err := r.awaitGateways(ctx, t.Name); err != nil {
		return err
	}
	fmt.Fprintf(c.Out, "revoked the tokens of %s, and stored that in %s\n", t.Name, archive)
	return nil
}

// awaitGateways waits until every gateway has either applied the revocation, or admits no token.
func (r *revocation) awaitGateways(ctx context.Context, name string) error {
	wait := revocations.ReloadWithin
	if takeover.IsBound(vfs.OS{}, r.dir.Path) {
		wait += revocations.TrustFor
		fmt.Fprintf(r.c.Err, "note: waiting for %s, until a gateway that cannot read the archive "+
			"refuses the tokens of %s too\n", wait, name)
	}
	select {
	case <-time.After(wait):
		return nil
	case <-ctx.Done():
		return fmt.Errorf("the revocation is stored, but a gateway may admit the tokens of %s for "+
			"up to %s: %w", name, wait, ctx.Err())
	}
}

// check refuses a directory whose record would not reach every gateway that admits the tokens.
func (r *revocation) check(tokens []byte) error {
	if backend.IsCopy(r.dir.Path) {
		return fmt.Errorf("%s is a copy: revoke the token on the primary. If only %s has its "+
			"name, delete its line there", r.dir.Path, r.file)
	}
	if !r.isBook && !r.record().Knows(tokens) {
		return fmt.Errorf("no gateway of %s has served %s with --archive: check both paths. "+
			"Without a standby, delete the token's line instead", r.dir.Path, r.file)
	}
	return nil
}

func (r *revocation) record() *revocations.Directory {
	if r.isBook {
		return revocations.OfBook(r.dir.Path)
	}
	return revocations.OfLedger(r.dir.Path)
}

// correctFile turns the revoked lines of a name into comments, so that the file is right even
// without the directory.
func (r *revocation) correctFile(name string) error {
	if r.isBook {
		return r.record().Correct()
	}
	return bookroot.Overwrite(r.file, name)
}

// archive adds a list to the archive in which the directory commits, and returns the name of the
// place that now has the revocation.
func (r *revocation) archive(ctx context.Context) (string, error) {
	if !takeover.IsBound(vfs.OS{}, r.dir.Path) {
		return r.dir.Path, nil
	}
	log, err := backend.OpenLog(quietOptions(r.c), r.dir.Path)
	if err != nil {
		return "", err
	}
	defer log.Close()
	guard := log.Internal().Guard()
	if guard.Archive == "" {
		return "", errors.New("the setting archive is missing")
	}
	store, err := objects.Open(guard.Archive, vfs.OS{})
	if err == nil {
		err = guard.CheckTail(ctx)
	}
	if err == nil {
		err = r.push(ctx, store)
	}
	if err != nil {
		return "", err
	}
	// A standby that has taken over before the upload may have missed the list.
	return store.String(), guard.CheckTail(ctx)
}

func (r *revocation) push(ctx context.Context, store objects.Store) error {
	if r.isBook {
		return bookarchive.Open(r.dir).Push(ctx, store)
	}
	lists := revocations.Archive{Store: store, Ledger: r.dir.Genesis.ID()}
	return r.record().Push(ctx, lists, func() (file revocations.File, err error) {
		file.Tokens, err = os.ReadFile(r.file)
		return file, err
	})
}
