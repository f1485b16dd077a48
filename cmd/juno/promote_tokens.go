package main

import (
	"context"
	"errors"
	"fmt"
	"os"

	"juno/internal/serve/backend"
	"juno/internal/serve/bookroot"
)

// revokeTokens gives a standby book the tokens of its primary. It must precede the promotion, after
// which the book keeps every token that it has not seen in the archive.
func (p *promotion) revokeTokens(ctx context.Context) error {
	dir := p.party.Dir
	tokens, err := bookroot.ReadTokens(p.path)
	if err != nil || !backend.IsCopy(p.path) {
		return nil // the directory admits nobody by a file of its own, or that file is the newest
	}
	settings, err := dir.Settings(os.LookupEnv)
	if err != nil {
		return err
	}
	t := &restoredTokens{
		c: p.c, path: p.path, backup: bookroot.Book{Genesis: dir.Genesis, Tokens: tokens},
	}
	err = t.findLists(ctx, []string{settings.Archive})
	if err != nil && !errors.Is(err, errNoTokenList) && !p.acceptLoss {
		return fmt.Errorf("nothing was promoted, because a revoked token might work again: %w", err)
	}
	return t.mergeInCopy()
}
