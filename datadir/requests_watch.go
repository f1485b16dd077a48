package datadir

import (
	"sync"
	"sync/atomic"
	"time"

	"juno"
	"juno/vfs"
)

// watchFor is how long the file of a client's request numbers stays open for looking at it. Opening
// costs several times as much as reading, and Reservations are never closed.
const watchFor = time.Second

// watches counts the files that this process keeps open so; there are at most watchesMax.
var watches atomic.Int64

// watch reads the file of a client again and again.
type watch struct {
	mu   sync.Mutex
	file vfs.File // nil if it is not open
}

// taken is takenRequests. It may read a file that has lost its name within watchFor.
func (w *watch) taken(d *Directory, name string) (juno.RequestID, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.file != nil {
		return readRequests(w.file)
	}
	if watches.Add(1) > watchesMax() {
		watches.Add(-1)
		return d.takenRequests(name)
	}
	f, err := d.fsys.Open(keyPath(d.Path, name, requestsSuffix))
	if err != nil {
		watches.Add(-1)
		return 0, err
	}
	w.file = f
	time.AfterFunc(watchFor, w.close)
	return readRequests(f)
}

func (w *watch) close() {
	w.mu.Lock()
	defer w.mu.Unlock()
	_ = w.file.Close() // only read from
	w.file = nil
	watches.Add(-1)
}
