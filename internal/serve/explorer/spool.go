package explorer

import (
	"os"
	"sync/atomic"

	"juno/internal/sys/vfs"
)

// All spools of a process hold at most spoolBytesMax, and at most 1/spoolShare of the disk's free
// space. The ledger may be on the same disk, and its payments need the rest. The quota of the SQL
// engine cannot serve here, because the ledger may also be in another process.
const spoolBytesMax, spoolShare = 512 << 20, 4

// spooledBytes is what all spools hold.
var spooledBytes atomic.Int64

// spool holds a download in a temporary file, as long as there is space for it.
type spool struct {
	file  *os.File // nil unless it has all that was written
	bytes int64
	limit int64 // for all spools together
}

func newSpool() *spool {
	free, _ := (vfs.OS{}).FreeBytes(os.TempDir()) // after an error, nothing fits
	s := &spool{limit: min(spoolBytesMax, free/spoolShare)}
	if file, err := os.CreateTemp("", "juno-download-"); err == nil {
		s.file = file
		_ = os.Remove(file.Name()) // so that a killed process leaves nothing
	}
	return s
}

// Write implements io.Writer. It never fails, but discards the spool if the bytes do not fit.
func (s *spool) Write(b []byte) (int, error) {
	if s.file == nil {
		return len(b), nil
	}
	s.bytes += int64(len(b))
	if spooledBytes.Add(int64(len(b))) > s.limit {
		s.discard()
	} else if _, err := s.file.Write(b); err != nil {
		s.discard()
	}
	return len(b), nil
}

// discard removes the file. It may be called repeatedly.
func (s *spool) discard() {
	if s.file != nil {
		spooledBytes.Add(-s.bytes)
		_ = s.file.Close()
		_ = os.Remove(s.file.Name()) // Windows removes no open file
		*s = spool{}
	}
}
