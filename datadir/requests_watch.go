package datadir

import (
	"sync"
	"sync/atomic"
	"time"

	"juno"
	"juno/internal/sys/vfs"
)

// watchFor is how long a watch keeps its file open. Opening costs several times as much as reading,
// but Reservations have no Close, so a timer has to close the file.
const watchFor = time.Second

// watches counts the files that the watches of this process keep open, up to watchesMax.
var watches atomic.Int64

// watch keeps a client's file of request numbers open, to make repeated reads cheap.
type watch struct {
	mu   sync.Mutex
	file vfs.File // nil if it is not open
}

// taken is like takenRequests, but reuses the open file. For up to watchFor, it may therefore read
// a file that has been removed or replaced.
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
