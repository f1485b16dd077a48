package intake

import (
	"errors"
	"fmt"

	"juno/vfs"
)

// ErrNoRoom is returned where what somebody else sent would have filled the disk.
var ErrNoRoom = errors.New("too much for this disk")

const (
	// roomShare is which part of the free space stays free: one in so many bytes.
	roomShare = 4
	// RoomLook is how much may come until the disk is asked again.
	RoomLook = 16 << 20
	// roomItemBytes is what an element or entry takes beside its own bytes.
	roomItemBytes = 32
)

// Room bounds what is written to disk before it is known to be right: a state that another node
// sends, and an export. Whoever made it up could send it without end.
type Room struct {
	fsys  vfs.FS
	dir   string
	keep  int64 // stays free
	taken int64 // since the disk was asked
}

// NewRoom returns the bound for the disk of a folder.
func NewRoom(fsys vfs.FS, dir string) (*Room, error) {
	free, err := fsys.FreeBytes(dir)
	return &Room{fsys: fsys, dir: dir, keep: free / roomShare}, err
}

// Take counts what is about to be written: items, with so many bytes together.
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
