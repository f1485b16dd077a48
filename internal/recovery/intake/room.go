package intake

import (
	"errors"
	"fmt"

	"juno/vfs"
)

// ErrNoRoom is returned if unverified data from another party would have filled the disk.
var ErrNoRoom = errors.New("too much for this disk")

const (
	// One byte in roomShare of the initial free space must stay free.
	roomShare = 4
	// RoomLook is how many bytes may be written between two checks of the free space.
	RoomLook = 16 << 20
	// roomItemBytes estimates the overhead on disk of one element or entry.
	roomItemBytes = 32
)

// Room limits the disk space for data that is written before it is verified: a state that another
// node sends, or an export. A forger could otherwise send data without end.
type Room struct {
	fsys vfs.FS
	dir  string
	// keep is the number of bytes that must stay free.
	keep int64
	// taken is the number of bytes counted since the free space was last checked.
	taken int64
}

// NewRoom returns a limit for the disk that holds dir.
func NewRoom(fsys vfs.FS, dir string) (*Room, error) {
	free, err := fsys.FreeBytes(dir)
	return &Room{fsys: fsys, dir: dir, keep: free / roomShare}, err
}

// Take counts some items that are about to be written, with their total size in bytes. It fails if
// the free space has fallen below the limit.
func (r *Room) Take(items, bytes int) error {
	r.taken += int64(items)*roomItemBytes + int64(bytes)
	if r.taken < RoomLook {
		return nil
	}
	r.taken = 0
	free, err := r.fsys.FreeBytes(r.dir)
	if err == nil && free < r.keep {
		err = fmt.Errorf("%w: %d MiB are free in %s, and a quarter of what was free at the "+
			"beginning must stay, %d MiB", ErrNoRoom, free>>20, r.dir, r.keep>>20)
	}
	return err
}
