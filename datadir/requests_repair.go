package datadir

import (
	"errors"
	"log/slog"

	"juno"
	"juno/vfs"
)

// repairGap is how many numbers a repair skips. It is far more than programs reserve beyond the
// numbers in the log, whose window is 4,096 numbers. So a number from before the damage is never
// handed out again. It becomes too old instead, and its holder gets an error.
const repairGap = 1 << 22

var errDamagedRequests = errors.New("damaged file of request numbers; the next command with an " +
	"automatic number repairs it, if its program may write the file")

// repairRequests rewrites a damaged file, which the caller has locked, and returns its new end.
// unused is above the numbers in the log. After a crash the file may still be damaged, and is then
// repaired again.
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
