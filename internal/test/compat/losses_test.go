package compat

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// losses returns the ledger and the archive of one part of the fixture losses.
func (r release) losses(t *testing.T, part string) (ledger, archive string) {
	top := filepath.Join(r.unpackInPlace(t, "losses"), part)
	return filepath.Join(top, "ledger"), filepath.Join(top, "vault")
}

// The log begins with a snapshot, and the archive has lost the file with the entries 1 to 6. The
// directory knows that from archive.coverage, and the archive from a marker.
func TestStoredLoss(t *testing.T) {
	eachOf(t, withIndexes, func(t *testing.T, r release) {
		const damaged = 3 // the exit code
		now := current(t)
		ledger, archive := r.losses(t, "lost")
		for _, args := range [][]string{
			{"status", ledger}, {"verify", archive, pinTo(t, ledger)},
		} {
			got := now.try(t, args...)
			if got.code != damaged || !strings.Contains(got.stdout+got.stderr, "1 to 6") {
				t.Errorf("juno %s does not report the loss: %+v", args[0], got)
			}
		}
		now.refuses(t, "1 to 6", "archive", ledger, "--to", archive)

		found := onlyFile(t, filepath.Dir(ledger), "found/*")
		folder := filepath.Dir(onlyFile(t, archive, "*/lost-1-6"))
		check(t, os.Rename(found, filepath.Join(folder, filepath.Base(found))))
		now.run(t, "archive", ledger, "--to", archive)
		now.run(t, "status", ledger)
		now.run(t, "verify", archive, pinTo(t, ledger))
	})
}

func TestAcceptedLoss(t *testing.T) {
	eachOf(t, withIndexes, func(t *testing.T, r release) {
		now := current(t)
		ledger, archive := r.losses(t, "accepted")
		onlyFile(t, archive, "*/loss-accepted-1-6")
		now.run(t, "status", ledger)
		now.run(t, "verify", archive, pinTo(t, ledger))
		now.shell(t, []string{ledger}, sitePayment)
		now.run(t, "archive", ledger, "--to", archive)
		hasBalance(t, ledger, "shop", "23")
	})
}

func TestRestartedArchive(t *testing.T) {
	eachOf(t, withIndexes, func(t *testing.T, r release) {
		now := current(t)
		ledger, archive := r.losses(t, "emptied")
		warns := func() bool {
			status := now.try(t, "status", ledger)
			check(t, status.err)
			return strings.Contains(status.stdout+status.stderr, "begun again")
		}
		if !warns() {
			t.Error("juno status does not warn that the archive was begun again")
		}
		now.run(t, "archive", ledger, "--to", archive, "--accept-loss")
		if warns() {
			t.Error("the warning stays after --accept-loss")
		}
	})
}
