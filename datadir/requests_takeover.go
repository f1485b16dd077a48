package datadir

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"

	"juno"
	"juno/internal/sys/vfs"
)

// A copy that takes over does not know which request numbers the former primary has handed out
// beyond those in the log. Their callers may still retry with them. So each client skips a gap once
// after a takeover. The file skippedName exists from a takeover on, and has a line for each client
// that has skipped since. A line that is lost only makes its client skip again.
const (
	skippedName     = "requests.skipped"
	skippedBytesMax = 64 << 20
)

// takeoverGapSpread bounds the random part of the gap. The former primary may have skipped from the
// same number, and logged nothing since, so an equal gap would lead to the same numbers.
const takeoverGapSpread = 1 << 28

// NoteTakeover records that a directory is about to become the primary; see
// [Reservations.SkipAfterTakeover].
func NoteTakeover(fsys vfs.FS, path string) error {
	return vfs.WriteFile(fsys, filepath.Join(path, skippedName), nil)
}

// SkipAfterTakeover moves the client's numbers far beyond highest, which is its highest number in
// the log, unless it has done so since the directory's last takeover. Once a new number is used,
// the ledger refuses an unused number of the former primary as too old.
func (r *Reservations) SkipAfterTakeover(ctx context.Context, highest juno.RequestID) error {
	if r.skipped.Load() {
		return nil
	}
	if err := acquire(ctx, r.skipping); err != nil {
		return fmt.Errorf("take request numbers of %s: %w", r.name, err)
	}
	defer func() { <-r.skipping }()
	path := filepath.Join(r.dir.Path, skippedName)
	lines, err := vfs.ReadFile(r.dir.fsys, path, skippedBytesMax)
	if errors.Is(err, fs.ErrNotExist) {
		err = nil
	} else if err == nil && !slices.Contains(strings.Split(string(lines), "\n"), r.name) {
		from := highest + repairGap + rand.N[juno.RequestID](takeoverGapSpread)
		if _, err = r.Reserve(ctx, from, 1); err == nil {
			err = vfs.WriteFile(r.dir.fsys, path, append(lines, r.name+"\n"...))
		}
	}
	r.skipped.Store(err == nil)
	return err
}
