package main

import (
	"context"
	"errors"

	"juno/internal/cli"
	"juno/internal/recovery/takeover"
	"juno/verify"
)

// checkFence fails for a directory that another copy has replaced. Its log is consistent and
// signed, but it is no longer the ledger's history. The verdict has only the fence that the
// directory remembers, so the answer of the archive replaces that.
func checkFence(ctx context.Context, c cli.Console, path string, v *verify.Verdict) (err error) {
	if !v.Verified() && !errors.Is(v.Missing, takeover.ErrFenced) {
		return nil
	}
	withGuard(c, path, func(guard *takeover.Guard) { v.Missing, err = nil, guard.FindFence(ctx) })
	return err
}
