package datadir

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"path/filepath"
	"strings"
	"sync"

	"juno/internal/sys/vfs"
)

// A file of request numbers is created under the lock on keys/. Otherwise one program could replace
// the file from which another has already taken numbers. Creating a file waits for the disk, so the
// goroutines of a process share that lock, and create the files of different clients concurrently.

// creationsMax bounds the files that a process makes at once; each takes a thread and a descriptor.
const creationsMax = 16

var creations = struct {
	slots chan struct{}

	mu   sync.Mutex
	held map[keysFolder]*sharedLock
}{slots: make(chan struct{}, creationsMax), held: make(map[keysFolder]*sharedLock)}

type keysFolder struct {
	fsys vfs.FS
	path string
}

// sharedLock is the lock on a keysFolder, with the clients whose files are being made under it.
type sharedLock struct {
	lock  io.Closer
	names map[string]bool
}

// createRequests creates the file of a client, unless it exists. ErrLocked means that another
// process or goroutine may be creating it.
func (d *Directory) createRequests(ctx context.Context, name string) (err error) {
	if err := acquire(ctx, creations.slots); err != nil {
		return err
	}
	defer func() { <-creations.slots }()
	folder := keysFolder{d.fsys, filepath.Join(d.Path, keysName)}
	if err := folder.join(name); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, folder.leave(name)) }()
	_, err = d.fsys.Stat(keyPath(d.Path, name, requestsSuffix))
	if errors.Is(err, fs.ErrNotExist) {
		return d.noteRequests(name, 0)
	}
	return err
}

// join gets a share of the lock on the folder, in order to create the file of a client. It returns
// ErrLocked if another goroutine is creating that file, or if another holder has the lock.
func (f keysFolder) join(name string) error {
	creations.mu.Lock()
	defer creations.mu.Unlock()
	shared := creations.held[f]
	if shared == nil {
		lock, err := f.fsys.Lock(f.path)
		if err != nil {
			return err
		}
		shared = &sharedLock{lock, make(map[string]bool)}
		creations.held[f] = shared
	}
	// Some file systems have one file for names that differ only in case.
	if shared.names[strings.ToLower(name)] {
		return &vfs.LockedError{Dir: f.path}
	}
	shared.names[strings.ToLower(name)] = true
	return nil
}

// leave ends a share from join. The last share releases the lock.
func (f keysFolder) leave(name string) error {
	creations.mu.Lock()
	defer creations.mu.Unlock()
	shared := creations.held[f]
	if delete(shared.names, strings.ToLower(name)); len(shared.names) > 0 {
		return nil
	}
	delete(creations.held, f)
	return shared.lock.Close()
}

// acquire takes a slot of a semaphore. It takes a free slot even if ctx has ended.
func acquire(ctx context.Context, semaphore chan struct{}) error {
	select {
	case semaphore <- struct{}{}:
		return nil
	default:
	}
	select {
	case semaphore <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
