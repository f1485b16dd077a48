package node

import (
	"context"
	"path/filepath"
	"time"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/node/scrub"
)

const (
	// scrubName is the file that records the progress of scrubbing.
	scrubName = "scrub.round"
	// scrubDelay keeps programs that open a ledger only briefly from beginning a pass.
	scrubDelay = time.Minute
)

// StartScrub begins to reread the log, the state and the snapshots at full speed, and to repair any
// damage. The pass is complete when Storage.Scrubs in the Report has reached the returned number.
// Even without a call, the ledger makes a slow pass in every scrub_period, unless that is 0.
func (l *Ledger) StartScrub(ctx context.Context) (uint64, error) {
	if err := scope.Refuse(ctx, "a scrub"); err != nil {
		return 0, err
	}
	if l.scrubber == nil {
		return 0, l.notWritable()
	}
	return l.scrubber.Request(), nil
}

func (l *Ledger) scrubPath() string { return filepath.Join(l.dir.Path, scrubName) }

// scrubOptions lists the parts of a pass. The log comes first, because the state and the snapshots
// are repaired from it.
func (l *Ledger) scrubOptions() scrub.Options {
	return scrub.Options{
		FS: l.fsys, File: l.scrubPath(), Period: l.settings.ScrubPeriod, Warn: l.warn,
		Delay: scrubDelay,
		Parts: []scrub.Part{
			{Name: "log", Bytes: l.logScrubBytes, Step: l.scrubLog},
			{Name: "state", Bytes: l.stateScrubBytes, Step: l.scrubState},
			{Name: "snapshots", Bytes: l.snapshotScrubBytes, Step: l.scrubSnapshot},
			{Name: "history", Bytes: func() int64 { return 0 }, Step: l.backfill.awaitHistory},
			{Name: "archive", Bytes: func() int64 { return 0 }, Step: l.scrubArchive},
		},
	}
}

func (l *Ledger) logScrubBytes() int64 { return l.log.wal().ScrubBytes(0) }

// scrubLog rereads the segment at cursor, and returns the next cursor. After the last segment it
// asks the sources for the damaged parts, and returns nil.
func (l *Ledger) scrubLog(
	ctx context.Context, cursor []byte, pace func(bytes int64) error,
) ([]byte, error) {
	next, err := l.log.wal().Scrub(juno.NewDecoder(cursor).U64(), pace)
	if err != nil || next != 0 {
		return juno.AppendU64(nil, next), err
	}
	return nil, l.repairer.Fill(ctx)
}

// reportScrub fills in the progress of scrubbing, and returns its problem or "". A reader takes
// both from the file that the directory's node has written.
func (l *Ledger) reportScrub(s *juno.StorageReport) (problem string) {
	if l.scrubber == nil {
		return scrub.Last(l.fsys, l.scrubPath(), s)
	}
	return l.scrubber.Report(s)
}
