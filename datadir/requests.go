package datadir

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"strconv"
	"syscall"
	"time"

	"juno"
	"juno/vfs"
)

// The file keys/NAME.requests has the end of the request numbers of a client that were given away:
// 20 digits and a newline. All programs of the directory take their numbers there, under a lock. If
// two had the same one, of two equal payments the second would be taken for the first one, sent
// again, and never be made. A lost file loses no more than that protection.
//
// A new end is written over the old one, and synced only if somebody notes the numbers, to use them
// after a restart, too. Others need no sync: after a power failure no program has a number left,
// and the used ones are in the log. What is left of a write that was cut off is not below the old
// end, because the digits begin with the highest, and their count is always the same.
const (
	requestsSuffix    = ".requests"
	requestsFileBytes = 21
	// requestsPause is how long another program is given to take its numbers before the next try.
	// It doubles with each try, up to requestsPauseMax.
	requestsPause    = 100 * time.Microsecond
	requestsPauseMax = 5 * time.Millisecond
	// takenAhead is how many numbers more a program takes that needs some all the time: a small
	// part of those that nodes remember one by one, or they would be too old when they are used.
	takenAhead = 64
	// aheadShare is how many numbers a slower program gives away for each one that it takes ahead.
	aheadShare = 4
	// takenFor is how long numbers that were taken are used without a look at the file: others may
	// be far ahead then.
	takenFor = 10 * time.Millisecond
)

// Reservations give a program the request numbers of a client, so that no other program that uses
// the same directory gets them, too. They are safe for concurrent use.
type Reservations struct {
	dir  *Directory // nil: no other program is known
	name string

	semaphore chan struct{}  // holds a value while somebody uses what follows
	next      juno.RequestID // no number from it on was given away here
	end       juno.RequestID // what the file said last; those from next on are this program's
	taken     time.Time      // when that was
	// givenAlone counts the numbers given away since another program took some, up to a bound.
	givenAlone int
	watch      watch
}

// Reservations returns those of a client.
func (d *Directory) Reservations(name string) *Reservations {
	return &Reservations{dir: d, name: name, semaphore: make(chan struct{}, 1)}
}

// NewReservations returns those of a program whose client has no directory.
func NewReservations() *Reservations { return (*Directory)(nil).Reservations("") }

// Take returns the first of count numbers, from one on or later, that no other call gets, in this
// process or another one. With a count of 0 it only sees to it that none before from is given away
// any more. Where the directory cannot be written, the numbers are beyond those that others have
// taken by now, and others may take them as well.
func (r *Reservations) Take(
	ctx context.Context, from juno.RequestID, count int,
) (juno.RequestID, error) {
	if err := acquire(ctx, r.semaphore); err != nil {
		return 0, fmt.Errorf("take request numbers of %s: %w", r.name, err)
	}
	defer func() { <-r.semaphore }()
	first := max(r.next, from)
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

func (r *Reservations) recent() bool { return time.Since(r.taken) <= takenFor }

// current reports whether the numbers that were taken ahead are still among the newest. Looking
// takes no lock: a write that is under way reads as the old end, as if it came later, or as
// something else, which sends the caller to refill.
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

// ahead returns how many numbers to take besides the count that is needed now. What a program
// leaves when it ends stays unused, so one that sends little takes little.
func (r *Reservations) ahead(count int) int {
	switch {
	case count == 0:
		return 0
	case r.recent():
		return takenAhead
	}
	return r.givenAlone / aheadShare
}

// Reserve is Take for numbers that are used later, perhaps after this process has ended: no other
// call gets them after a crash either. The directory must be writable.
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

// rewriteRequests makes the file of a client dirty. After a failed sync it is clean, although the
// disk has an older number.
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

// refill takes count numbers or more, from one on or later, from the file, and returns the first.
func (r *Reservations) refill(
	ctx context.Context, from juno.RequestID, count int,
) (first juno.RequestID, err error) {
	f, err := r.dir.lockRequests(ctx, r.name)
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
			return from, nil // the caller chose it, so it may be far below the numbers in the log
		}
		taken, err = repairRequests(f, max(from, r.end))
	}
	if err != nil {
		return 0, err
	}
	if taken != r.end { // others took some: what is left here could soon be too old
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

// lockRequests opens the file of a client for one program at a time.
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

func (d *Directory) noteRequests(name string, end juno.RequestID) error {
	return vfs.WriteFile(d.fsys, keyPath(d.Path, name, requestsSuffix), requestsText(end))
}

func requestsText(end juno.RequestID) []byte {
	return fmt.Appendf(nil, "%0*d\n", requestsFileBytes-1, end)
}

// takenRequests returns the end of the request numbers of a client that were given away here; 0 if
// none were.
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

// copyRequests copies what was given away for clients from another directory.
func (d *Directory) copyRequests(from *Directory, clients []string) error {
	for _, name := range clients {
		end, err := from.takenRequests(name)
		if errors.Is(err, errDamagedRequests) { // an empty file has the copy repaired as well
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
