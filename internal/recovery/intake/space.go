package intake

import (
	"errors"
	"fmt"

	"juno/internal/sys/vfs"
)

// ErrNoSpace is returned if unverified data from another party would have filled the disk.
var ErrNoSpace = errors.New("too much for this disk")

const (
	// reservedShare divides the initial free space to give the number of bytes that must stay
	// free.
	reservedShare = 4
	// SpaceCheckBytes is how many bytes may be written between two checks of the free space.
	SpaceCheckBytes = 16 << 20
	// itemOverheadBytes estimates the overhead on disk of one snapshot element or entry.
	itemOverheadBytes = 32
)

// SpaceLimit limits the disk space for data that is written before it is verified: a state that
// another node sends, or an export. A forger could otherwise send data without end.
type SpaceLimit struct {
	fsys vfs.FS
	dir  string
	// keep is the number of bytes that must stay free.
	keep int64
	// taken is the number of bytes counted since the free space was last checked.
	taken int64
}

// NewSpaceLimit returns a limit for the disk that holds dir.
func NewSpaceLimit(fsys vfs.FS, dir string) (*SpaceLimit, error) {
	free, err := fsys.FreeBytes(dir)
	return &SpaceLimit{fsys: fsys, dir: dir, keep: free / reservedShare}, err
}

// Take counts some items that are about to be written, with their total size in bytes. Once for
// every SpaceCheckBytes it checks the free space, and returns ErrNoSpace if that has fallen
// below the limit.
func (r *SpaceLimit) Take(items, bytes int) error {
	r.taken += int64(items)*itemOverheadBytes + int64(bytes)
	if r.taken < SpaceCheckBytes {
		return nil
	}
	r.taken = 0
	free, err := r.fsys.FreeBytes(r.dir)
	if err == nil && free < r.keep {
		err = fmt.Errorf("%w: %d MiB are free in %s, and a quarter of what was free at the "+
			"beginning must stay, %d MiB", ErrNoSpace, free>>20, r.dir, r.keep>>20)
	}
	return err
}
