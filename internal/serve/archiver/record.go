package archiver

import (
	"fmt"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/node/health"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/vfs"
)

// roundRecorder returns a function that records a successful round in the ledger's directory, for
// juno status and the metrics. An archiver that may not write there goes on, and warns once.
func roundRecorder(dir string, warn func(string)) func(last juno.Index) {
	warned := false
	return func(last juno.Index) {
		round := health.Round{Time: juno.Millis(time.Now().UnixMilli()), Index: last}
		if err := health.Archive.Record(vfs.OS{}, dir, round); err != nil && !warned {
			warned = true
			warn(fmt.Sprintf("monitoring will not see this archive's age: %v", err))
		}
	}
}

// InheritRound records a round without entries in a node of a recovered ledger, if the predecessor
// was archived. That is so if source, from which the node was seeded, is an archive or has the
// record of a round. The node then reports the age of its archive, so an alert fires if nobody
// starts an archiver for the recovered ledger.
func InheritRound(dir *datadir.Directory, source string, warn func(string)) {
	if salvage.KindOf(source) == salvage.Archive ||
		health.Archive.Last(vfs.OS{}, source).Time != 0 {
		roundRecorder(dir.Path, warn)(0)
	}
}
