package datadir

import (
	"errors"
	"log/slog"

	"juno"
	"juno/internal/sys/vfs"
)

// repairGap is how many request numbers the repair of a damaged NAME.requests skips. Programs may
// still hold numbers that they took before the damage, and those must not be handed out again. The
// gap is far more than programs reserve beyond the numbers in the log. It also far exceeds the
// window of 4,096 numbers that the ledger remembers, so once a new number is used, a command with
// an old one is refused as too old.
const repairGap = 1 << 22

var errDamagedRequests = errors.New("damaged file of request numbers; the next command with an " +
	"automatic number repairs it, if its program may write the file")

// repairRequests rewrites a damaged file, which the caller has locked, and returns its new end,
// which is the first number that no program has taken. unused must be above the numbers in the log.
// After a crash the file may still be damaged, and is then repaired again.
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
