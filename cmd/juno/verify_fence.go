package main

import (
	"context"
	"errors"

	"juno/internal/cli"
	"juno/internal/recovery/takeover"
	"juno/verify"
)

// noteFence records in a verdict whether another copy has replaced the directory. Its log is then
// consistent and signed, but is no longer the ledger's history. The verdict has only the fence that
// the directory remembers, so the answer of the archive replaces that.
func noteFence(ctx context.Context, c cli.Console, path string, v *verify.Verdict) {
	if v.Verified() || errors.Is(v.Missing, takeover.ErrFenced) {
		withGuard(c, path, func(guard *takeover.Guard) { v.Missing = guard.FindFence(ctx) })
	}
}
