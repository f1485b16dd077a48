package bookroot

import (
	"time"

	"juno"
	"juno/internal/command/manage"
	"juno/internal/node/health"
	"juno/internal/sys/vfs"
)

// BackupRecord is the file in a book that records its newest backup, for its status. The copy has
// the file too, so that a restore can tell how old the tokens are.
const BackupRecord health.Job = "backup.round"

// Status returns what the book's files say about it. The caller sets the state and the last entry.
func (b Book) Status() manage.Status {
	s := manage.Status{Book: b.Name, State: "ok"}
	s.BackupIndex, s.BackupAge = lastRound(BackupRecord, b.Path)
	s.ArchivedIndex, s.ArchivedAge = lastRound(health.Archive, b.Path)
	if b.Genesis != nil {
		s.Ledger = b.Genesis.ID().String()
	}
	return s
}

// lastRound returns the newest entry that a backup or archive job has covered, and the age of that
// run in milliseconds. The age is -1 if no run is recorded.
func lastRound(job health.Job, path string) (juno.Index, int64) {
	r := job.Last(vfs.OS{}, path)
	if r.Time == 0 {
		return 0, -1
	}
	return r.Index, max(0, time.Now().UnixMilli()-int64(r.Time))
}
