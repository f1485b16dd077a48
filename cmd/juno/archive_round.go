package main

import (
	"fmt"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/health"
	"juno/internal/recovery/salvage"
	"juno/vfs"
)

// archiveRounds returns a function that records each successful round in the ledger's directory,
// for juno status and the metrics. An archiver that may not write there goes on, and warns once.
func archiveRounds(c cli.Console, dir string) func(last juno.Index, err error) {
	warned := false
	return func(last juno.Index, err error) {
		if err != nil {
			return
		}
		round := health.Round{Time: juno.Millis(time.Now().UnixMilli()), Index: last}
		if err := health.Archive.Record(vfs.OS{}, dir, round); err != nil && !warned {
			warned = true
			fmt.Fprintf(c.Err, "warning: monitoring will not see this archive's age: %v\n", err)
		}
	}
}

// inheritArchiveRound gives a node of a recovered ledger the archive metrics if its source shows
// that the predecessor was archived, so that an archiver that nobody restarts raises the alert.
func inheritArchiveRound(c cli.Console, dir *datadir.Directory, source string) {
	if salvage.KindOf(source) == salvage.Archive ||
		health.Archive.Last(vfs.OS{}, source).Time != 0 {
		archiveRounds(c, dir.Path)(0, nil)
	}
}
