package datadir

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"strconv"
	"sync/atomic"
	"syscall"
	"time"

	"juno"
	"juno/internal/sys/vfs"
)

// The ledger identifies a command by its client and its request number, and executes it only once.
// The file keys/NAME.requests has the first number of a client that no program has taken so far,
// called the end, as 20 digits and a newline. All programs that use the directory take their
// numbers from it, under a lock. If two programs sent equal payments under the same number, the
// ledger would take the second for a retry of the first, and never make it. Losing the file loses
// only that protection.
//
// A new end overwrites the old one. It is synced only by Reserve, whose caller stores the numbers
// to use them after a restart. Take needs no sync: after a power failure no program has a number
// left, and the used ones are in the log. A write that was cut off leaves a number that is not
// below the old end, because the most significant digit comes first, and the length never changes.
const (
	requestsSuffix    = ".requests"
	requestsFileBytes = 21
	// requestsPause is the average pause before the next attempt to lock the file, while another
	// program has it. It doubles with each attempt, up to requestsPauseMax.
	requestsPause    = 100 * time.Microsecond
	requestsPauseMax = 5 * time.Millisecond
	// takenAhead is how many extra numbers a busy program takes from the file for later calls. It
	// is a small part of the window of numbers that nodes remember, or the numbers would be too old
	// when they are used.
	takenAhead = 64
	// A slower program takes one extra number for every aheadShare numbers that it has handed out.
	aheadShare = 4
	// takenFor is how long a program uses its extra numbers without reading the file. After that,
	// other programs may be far ahead.
	takenFor = 10 * time.Millisecond
)

// Reservations hand out the request numbers of one client to a program, so that no other program
// that uses the same directory gets the same ones. They are safe for concurrent use.
type Reservations struct {
	// dir is nil if the client has no directory, and so no file to share with other programs.
	dir  *Directory
	name string

	// semaphore guards the following fields, except watch, which has its own mutex. Unlike a mutex,
	// it lets a context end the wait.
	semaphore chan struct{}
	// next is above all numbers that this program has handed out.
	next juno.RequestID
	// end is the number that the file had when this program last updated it. The numbers [next,
	// end) belong to this program.
	end juno.RequestID
	// taken is when the file was last seen to have that number.
	taken time.Time
	// givenAlone counts the numbers handed out since another program last took some, up to
	// aheadShare*takenAhead.
	givenAlone int
	watch      watch

	// skipping admits one call of SkipAfterTakeover, and skipped says that one has succeeded.
	skipping chan struct{}
	skipped  atomic.Bool
}

// Reservations returns new Reservations for the client with the given name.
func (d *Directory) Reservations(name string) *Reservations {
	r := &Reservations{
		dir: d, name: name, semaphore: make(chan struct{}, 1), skipping: make(chan struct{}, 1),
	}
	r.skipped.Store(d == nil)
	return r
}

// NewReservations returns Reservations for a client without a directory. They are not shared with
// other programs.
func NewReservations() *Reservations { return (*Directory)(nil).Reservations("") }

// Take returns the first of count consecutive numbers, at or after from, that no other call gets in
// any process. With a count of 0 it only makes sure that no number before from is handed out any
// more, except the ones that another program has already taken from the file.
//
// If the directory is read-only, the numbers are beyond the ones that other programs have taken so
// far, but those programs may take them too.
func (r *Reservations) Take(
	ctx context.Context, from juno.RequestID, count int,
) (juno.RequestID, error) {
	if err := acquire(ctx, r.semaphore); err != nil {
		return 0, fmt.Errorf("take request numbers of %s: %w", r.name, err)
	}
	defer func() { <-r.semaphore }()
	first := max(r.next, from)
	// Go to the file if this program has too few numbers left, or if another program has taken
	// newer ones since.
	if r.dir != nil && (first+juno.RequestID(count) > r.end || count > 0 && !r.current()) {
		var err error
		if first, err = r.refill(ctx, first, count); err != nil {
			return 0, fmt.Errorf("take request numbers of %s: %w", r.name, err)
		}
	}
	r.next = first + juno.RequestID(count)
	r.givenAlone = min(r.givenAlone+count, aheadShare*takenAhead)
	return first, nil
}

// recent reports whether the file was seen to have the number r.end within the last takenFor.
func (r *Reservations) recent() bool { return time.Since(r.taken) <= takenFor }

// current reports whether no other program has taken numbers since this one, so that its extra
// numbers are still the newest. It assumes so for takenFor.
//
// It reads the file without the lock. A concurrent write then reads either as the old end, as if it
// came later, or as some other value, which makes the caller refill.
func (r *Reservations) current() bool {
	if r.recent() {
		return true
	}
	now := time.Now()
	if end, err := r.watch.taken(r.dir, r.name); err != nil || end != r.end {
		return false
	}
	r.taken = now
	return true
}

// ahead returns how many extra numbers to take besides the count that is needed now. The numbers
// that a program has left when it exits stay unused, so a program that sends little takes few. A
// program counts as busy, and takes takenAhead, if it needs the file again within takenFor.
func (r *Reservations) ahead(count int) int {
	switch {
	case count == 0:
		return 0
	case r.recent():
		return takenAhead
	}
	return r.givenAlone / aheadShare
}

// Reserve is like Take, for numbers that are used later, perhaps after this process has ended. It
// syncs the file, so that no other call gets them even after a crash. The directory must be
// writable.
func (r *Reservations) Reserve(
	ctx context.Context, from juno.RequestID, count int,
) (juno.RequestID, error) {
	first, err := r.Take(ctx, from, count)
	if err != nil || r.dir == nil {
		return first, err
	}
	f, err := r.dir.fsys.OpenReadWrite(keyPath(r.dir.Path, r.name, requestsSuffix))
	if err == nil {
		err = errors.Join(r.dir.rewriteRequests(ctx, r.name), f.Sync(), f.Close(),
			r.dir.syncKeys())
	}
	if err != nil {
		return 0, fmt.Errorf("reserve request numbers of %s, which takes a directory "+
			"that can be written: %w", r.name, err)
	}
	return first, nil
}

// rewriteRequests writes the file's contents again, so that the next sync has something to write.
// After a failed sync the kernel considers the file clean, although the disk has an older number.
func (d *Directory) rewriteRequests(ctx context.Context, name string) error {
	f, err := d.lockRequests(ctx, name)
	if err != nil {
		return err
	}
	taken, err := readRequests(f)
	if err == nil {
		_, err = f.WriteAt(requestsText(taken), 0)
	}
	return errors.Join(err, f.Close())
}

// refill takes count numbers, and perhaps some extra ones, from the file. It returns the first,
// which is at least from.
func (r *Reservations) refill(
	ctx context.Context, from juno.RequestID, count int,
) (first juno.RequestID, err error) {
	f, err := r.dir.lockRequests(ctx, r.name)
	// In a read-only directory, the numbers cannot be recorded (see Take).
	if errors.Is(err, fs.ErrPermission) || errors.Is(err, syscall.EROFS) {
		taken, err := r.dir.takenRequests(r.name)
		return max(from, taken), err
	}
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	taken, err := readRequests(f)
	if errors.Is(err, errDamagedRequests) {
		if count == 0 {
			// The caller has chosen the number. It may be far below the numbers in the log, so it
			// is no safe base for a repair.
			return from, nil
		}
		taken, err = repairRequests(f, max(from, r.end))
	}
	if err != nil {
		return 0, err
	}
	// Another program has taken numbers. Give up this program's remaining ones, which could soon be
	// too old.
	if taken != r.end {
		from, r.givenAlone = max(from, taken), 0
	}
	end := max(taken, from+juno.RequestID(count+r.ahead(count)))
	if end != taken {
		if _, err := f.WriteAt(requestsText(end), 0); err != nil {
			return 0, err
		}
	}
	r.end, r.taken = end, time.Now()
	return from, nil
}

// lockRequests opens and locks the file of a client, which it creates if necessary. It waits for
// other programs until ctx ends.
func (d *Directory) lockRequests(ctx context.Context, name string) (vfs.File, error) {
	if err := CheckClientName(name); err != nil {
		return nil, err
	}
	file := keyPath(d.Path, name, requestsSuffix)
	for pause := requestsPause; ; pause = min(2*pause, requestsPauseMax) {
		f, err := d.fsys.OpenLocked(file)
		if errors.Is(err, fs.ErrNotExist) {
			if err = d.createRequests(ctx, name); err == nil {
				continue
			}
		}
		if !errors.Is(err, ErrLocked) {
			return f, err
		}
		select {
		case <-time.After(pause/2 + rand.N(pause)):
		case <-ctx.Done():
			return nil, errors.Join(err, ctx.Err())
		}
	}
}

// noteRequests atomically creates or replaces the file of a client, with the given end.
func (d *Directory) noteRequests(name string, end juno.RequestID) error {
	return vfs.WriteFile(d.fsys, keyPath(d.Path, name, requestsSuffix), requestsText(end))
}

func requestsText(end juno.RequestID) []byte {
	return fmt.Appendf(nil, "%0*d\n", requestsFileBytes-1, end)
}

// takenRequests returns the number in the file of a client, or 0 if there is no file. It takes no
// lock.
func (d *Directory) takenRequests(name string) (juno.RequestID, error) {
	f, err := d.fsys.Open(keyPath(d.Path, name, requestsSuffix))
	if errors.Is(err, fs.ErrNotExist) {
		return 0, nil
	}
	if err != nil {
		return 0, err
	}
	defer func() { _ = f.Close() }() // only read from
	return readRequests(f)
}

// readRequests returns the end in a file. The error wraps errDamagedRequests if the file has
// another format.
func readRequests(f vfs.File) (juno.RequestID, error) {
	var b [requestsFileBytes + 1]byte
	n, err := f.ReadAt(b[:], 0)
	if err != nil && err != io.EOF {
		return 0, err
	}
	end, err := strconv.ParseUint(string(b[:requestsFileBytes-1]), 10, 64)
	if err != nil || n != requestsFileBytes || b[n-1] != '\n' {
		return 0, fmt.Errorf("%s: %w", f.Name(), errDamagedRequests)
	}
	return juno.RequestID(end), nil
}

// copyRequests copies the clients' files of request numbers from another directory.
func (d *Directory) copyRequests(from *Directory, clients []string) error {
	for _, name := range clients {
		end, err := from.takenRequests(name)
		// An empty file is damaged too, so the copy gets repaired like the original.
		if errors.Is(err, errDamagedRequests) {
			err = vfs.WriteFile(d.fsys, keyPath(d.Path, name, requestsSuffix), nil)
		} else if err == nil && end != 0 {
			err = d.noteRequests(name, end)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
