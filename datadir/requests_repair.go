package datadir

import (
	"errors"
	"log/slog"

	"juno"
	"juno/vfs"
)

// repairGap is how many numbers a repair skips: far more than programs reserve beyond the log,
// whose window is 4,096 numbers. A number from before the damage is then never given away again. It
// becomes too old, which its holder is told.
const repairGap = 1 << 22

var errDamagedRequests = errors.New("damaged file of request numbers; the next command with an " +
	"automatic number repairs it, if its program may write the file")

// repairRequests rewrites a damaged file, which is locked, and returns its new end. unused is above
// the numbers in the log. After a crash the file may be damaged still, and is repaired again.
func repairRequests(f vfs.File, unused juno.RequestID) (juno.RequestID, error) {
	end := unused + repairGap
	if _, err := f.WriteAt(requestsText(end), 0); err != nil {
		return 0, err
	}
	if err := f.Truncate(requestsFileBytes); err != nil {
		return 0, err
	}
	slog.Warn("repaired a damaged file of request numbers", "file", f.Name(), "next", uint64(end))
	return end, nil
}
