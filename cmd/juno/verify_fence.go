package main

import (
	"context"
	"errors"

	"juno/internal/cli"
	"juno/internal/storage/takeover"
)

// checkFence fails for a directory that another copy has replaced. Its log is consistent and
// signed, but it is no longer the ledger's history.
func checkFence(ctx context.Context, c cli.Console, path string) (err error) {
	withGuard(c, path, func(guard *takeover.Guard) {
		if text := guard.Fence(ctx); text != "" {
			err = errors.New(text)
		}
	})
	return err
}
