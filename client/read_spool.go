package client

import (
	"context"
	"fmt"
	"os"
	"runtime"
	"sync/atomic"
	"time"

	"juno/cluster/rpc"
	"juno/internal/access/budget"
	"juno/internal/sys/vfs"
)

const (
	// decodedBytesMax is how much of a result is kept in decoded form, without counting towards the
	// memory budget. The rest goes into a spool.
	decodedBytesMax = 1 << 20
	// spooledBytesMax bounds the temporary files of all results of the process.
	spooledBytesMax int64 = 4 << 30
	// diskReserveBytes is the disk space that spools leave free, since a node may use the same
	// disk.
	diskReserveBytes = 1 << 30
)

var (
	// spooledBytes is the total size of the temporary files.
	spooledBytes atomic.Int64
	// overdraft lets one result at a time exceed the memory budget if its temporary file cannot
	// grow. Results that waited for each other's memory would deadlock.
	overdraft = budget.NewSlots(1)
)

// spool is a queue of the encoded frames of a result: in memory within budget.ResultBytesMax, and
// beyond that in a temporary file. A nil spool is empty.
type spool struct {
	*spoolSpace
	frames  []spooledFrame
	cleanup runtime.Cleanup
	scratch []byte
}

// spooledFrame is in memory, or else at an offset of the file.
type spooledFrame struct {
	data         []byte
	offset, size int64
}

// spoolSpace is the memory and the file that a spool uses. It is a separate object, so that it can
// be released after the spool has been garbage collected.
type spoolSpace struct {
	file             *os.File
	inMemory, onDisk int64
	// overdrawn says that this spool holds the slot of overdraft.
	overdrawn bool
}

func newSpool() *spool {
	s := &spool{spoolSpace: &spoolSpace{}}
	// Release the space even if close is never called. Applications need not close complete rows,
	// and nobody reads the result of a voter that the others contradict.
	s.cleanup = runtime.AddCleanup(s, (*spoolSpace).release, s.spoolSpace)
	return s
}

// add appends a frame. It waits if there is neither memory nor disk.
func (s *spool) add(ctx context.Context, rows *rpc.Rows) error {
	s.scratch = rpc.AppendResponse(s.scratch[:0], rpc.Header{}, rows)
	size := int64(len(s.scratch))
	if !s.overdrawn && budget.ResultBytes.Load()+size > budget.ResultBytesMax() {
		if s.write(s.scratch) {
			s.frames = append(s.frames, spooledFrame{offset: s.onDisk - size, size: size})
			return nil
		}
		if overdraft.Acquire(ctx, time.Now()) != nil {
			return ctx.Err()
		}
		s.overdrawn = true
	}
	budget.ResultBytes.Add(size)
	s.inMemory += size
	s.frames = append(s.frames, spooledFrame{data: append([]byte(nil), s.scratch...)})
	return nil
}

// write appends to the file, and reports whether it could.
func (s *spoolSpace) write(data []byte) bool {
	size := int64(len(data))
	free, err := vfs.OS{}.FreeBytes(os.TempDir())
	if err != nil || free < diskReserveBytes || spooledBytes.Load()+size > spooledBytesMax {
		return false
	}
	if s.file == nil {
		if s.file, err = os.CreateTemp("", "juno-result-"); err != nil {
			return false
		}
		_ = os.Remove(s.file.Name()) // so that a killed process leaves nothing
		budget.Spills.Add(1)
	}
	if _, err := s.file.WriteAt(data, s.onDisk); err != nil {
		return false
	}
	s.onDisk += size
	spooledBytes.Add(size)
	budget.SpilledBytes.Add(size)
	return true
}

func (s *spool) isEmpty() bool { return s == nil || len(s.frames) == 0 }

// next removes the first frame. The spool is closed after the last one.
func (s *spool) next() (*rpc.Rows, error) {
	f := s.frames[0]
	s.frames = s.frames[1:]
	if s.isEmpty() {
		defer s.close()
	}
	var err error
	if f.data == nil {
		f.data = make([]byte, f.size)
		_, err = s.file.ReadAt(f.data, f.offset)
	}
	if err == nil {
		var response rpc.Response
		_, response, err = rpc.ParseResponse(f.data)
		if rows, ok := response.(*rpc.Rows); ok && err == nil {
			return rows, nil
		}
	}
	return nil, fmt.Errorf("read a result from its temporary file: %w", err)
}

func (s *spool) close() {
	if s != nil {
		s.cleanup.Stop()
		s.release()
		s.frames = nil
	}
}

func (s *spoolSpace) release() {
	budget.ResultBytes.Add(-s.inMemory)
	spooledBytes.Add(-s.onDisk)
	if s.overdrawn {
		overdraft.Release()
	}
	if s.file != nil {
		_ = s.file.Close()
		_ = os.Remove(s.file.Name()) // Windows removes no open file
	}
	*s = spoolSpace{}
}
