package main

import (
	"context"
	"errors"
	"fmt"
	"os"

	"juno/internal/admin/bookroot"
	"juno/internal/admin/revocations"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/archive/tail"
	"juno/internal/serve/backend"
	"juno/internal/serve/bookarchive"
	"juno/internal/sys/vfs"
)

// revokeTokens gives a standby the revocations of its primary. It must precede the promotion, after
// which a book keeps every token that it has not seen in the archive, and after which the directory
// may have left that archive.
func (p *promotion) revokeTokens(ctx context.Context) error {
	dir := p.party.Dir
	settings, err := dir.Settings(os.LookupEnv)
	if err != nil || settings.Archive == "" || !backend.IsCopy(p.path) {
		return err
	}
	store, err := objects.Open(settings.Archive, vfs.OS{})
	if err != nil {
		return nil // the promotion reports an address that cannot be used
	}
	ctx, cancel := context.WithTimeout(ctx, 2*archivefile.AnswerWithin)
	defer cancel()
	// lists reports whether the archive shows a list, which --accept-loss does not give up.
	lists := func() bool {
		number, _ := archivefile.LastTokenList(ctx, store, dir.Genesis.ID())
		return number > 0
	}
	tokens, err := bookroot.ReadTokens(p.path)
	isBook := err == nil && !revocations.HasOtherFile(p.path)
	if isBook {
		var revoked []string
		revoked, err = bookarchive.Open(dir).Pull(ctx, store)
		printRevoked(p.c, revoked)
	} else {
		_, err = revocations.OfLedger(p.path).Pull(ctx,
			revocations.Archive{Store: store, Ledger: dir.Genesis.ID()})
	}
	const refusal = "nothing was promoted, because a revoked token might work again: %w\n"
	switch {
	// After a rollback of the archive, the directory knows more than any list there.
	case err == nil, errors.Is(err, revocations.ErrRolledBack),
		isBook && len(bookroot.LineHashes(tokens)) == 0:
		return nil
	// The promotion reports an outage, and the gateway does not start without the newest list.
	case !isBook && !p.acceptLoss:
		return nil
	case lists():
		return fmt.Errorf(refusal+"Make that file readable, or put it back from a copy of the "+
			"archive. If none has it, remove it, and revoke its tokens again afterwards", err)
	case p.acceptLoss:
		return nil
	}
	return fmt.Errorf(refusal+"The promotion needs the archive. %s", err, tail.OutageAdvice)
}

// inheritRevocations is for a copy that is promoted with a loss. It takes the revocations from the
// directory of its keys, which may be the old primary or a newer backup, and warns of the others.
func (p *promotion) inheritRevocations() error {
	if !backend.IsCopy(p.path) {
		return nil
	}
	if keys := tail.ReadState(vfs.OS{}, p.path).Keys; keys != "" {
		if err := revocations.Inherit(p.path, keys); err != nil {
			return err
		}
	}
	warnTo(p.c)("revocations of tokens since this copy was made or updated may be missing: " +
		"check its token file before you serve it")
	return nil
}
