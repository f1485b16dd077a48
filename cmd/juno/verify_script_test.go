package main

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"

	"github.com/rogpeppe/go-internal/testscript"

	"juno"
	"juno/datadir"
	"juno/db"
	"juno/internal/sys/vfs"
	"juno/wal"
)

// scriptUnlink removes a part from an archive of one ledger: unlink ARCHIVE NAME.
func scriptUnlink(ts *testscript.TestScript, _ bool, args []string) {
	found, err := filepath.Glob(filepath.Join(ts.MkAbs(args[0]), "*", args[1]))
	if err != nil || len(found) != 1 {
		ts.Fatalf("%s is in the archive %d times, want once: %v", args[1], len(found), err)
	}
	ts.Check(os.Remove(found[0]))
}

// forgedLog is the db.Log of scriptForgeState.
type forgedLog struct {
	*wal.Log
	unusedLog
}

// unusedLog has the methods that a wal.Log lacks.
type unusedLog struct{ db.Log }

func (unusedLog) Archived() bool { return false }

// scriptForgeState writes a consistent state/ that has executed another text than the log has, into
// a ledger that has none: forgestate DIR TEXT OTHER.
func scriptForgeState(ts *testscript.TestScript, _ bool, args []string) {
	dir, err := datadir.Open(ts.MkAbs(args[0]))
	ts.Check(err)
	log, err := wal.OpenReadOnly(wal.Options{
		FS: vfs.OS{}, Dir: dir.LogPath(), Cluster: dir.Genesis.ID(),
	})
	ts.Check(err)
	state, err := db.Open(db.Options{
		Dir: dir.StatePath(), Genesis: dir.Genesis, Log: forgedLog{Log: log},
	})
	ts.Check(err)
	for e, err := range log.Entries(1, log.LastIndex()+1) {
		ts.Check(err)
		e.Payload = bytes.ReplaceAll(e.Payload, []byte(args[1]), []byte(args[2]))
		_, err = state.Apply([]juno.Entry{e})
		ts.Check(err)
	}
	ts.Check(errors.Join(state.Close(), log.Close()))
}
