package backend

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/cluster/unfit"
	"juno/db"
	"juno/internal/command/outcome"
	"juno/wal"
)

// A tenant must not learn the server's paths, and must still learn that an outcome is unknown.
func TestPublicError(t *testing.T) {
	const path = "/srv/books/north"
	full := fmt.Errorf("%w: %w: 3 MiB free in %s", db.ErrFailed, db.ErrFull, path)
	for _, c := range []struct{ err, want error }{
		{nil, nil},
		{juno.ErrHalted, juno.ErrHalted},
		{full, unfit.ErrStopped},
		{outcome.InDoubt(full), juno.ErrUnknown},
		{fmt.Errorf("%w: write %s", wal.ErrFailed, path), unfit.ErrStopped},
		{fmt.Errorf("%w: %w: %s", db.ErrFailed, db.ErrDamaged, path), unfit.ErrRebuilding},
		{fmt.Errorf("%w: %s", unfit.ErrRebuilding, path), unfit.ErrRebuilding},
	} {
		got := PublicError(c.err)
		if !errors.Is(got, c.want) || strings.Contains(fmt.Sprint(got), path) {
			t.Errorf("%v: got %v, want %v without the path", c.err, got, c.want)
		}
	}
}
