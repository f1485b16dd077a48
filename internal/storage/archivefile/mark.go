package archivefile

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"time"

	"juno/objects"
	"juno/vfs"
)

// Mark creates a marker of which only the name counts, unless it exists. content is printed into it
// as a line of text.
func Mark(ctx context.Context, at objects.Store, name string, content any) error {
	return Put(ctx, at, name, fmt.Appendln(nil, content))
}

// Put tries to lock a folder every lockPoll, for at most lockWait.
const lockPoll, lockWait = 10 * time.Millisecond, 2 * time.Second

// Put creates a small object, unless it exists.
func Put(ctx context.Context, at objects.Store, name string, content []byte) error {
	file, err := at.CreateNew(ctx, name)
	// The books of one gateway start together, and each locks their folder for a moment.
	for waited := time.Duration(0); errors.Is(err, vfs.ErrLocked) && waited < lockWait &&
		ctx.Err() == nil; waited += lockPoll {
		time.Sleep(lockPoll)
		file, err = at.CreateNew(ctx, name)
	}
	if err != nil {
		return err
	}
	defer file.Abort()
	if _, err := file.Write(content); err != nil {
		return err
	}
	if err := file.Commit(); !errors.Is(err, fs.ErrExist) {
		return err
	}
	return nil
}
