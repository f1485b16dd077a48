package main

import (
	"errors"
	"strconv"

	"github.com/rogpeppe/go-internal/testscript"

	"juno"
	"juno/datadir"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/vfs"
	"juno/wal"
)

// scriptTail appends the later entries of a ledger to an older copy without their certificates, as
// a crash leaves them: tail FROM TO LAST.
func scriptTail(ts *testscript.TestScript, _ bool, args []string) {
	last, err := strconv.Atoi(args[2])
	ts.Check(err)
	dir, err := datadir.Open(ts.MkAbs(args[0]))
	ts.Check(err)
	from, err := salvage.OpenLog(dir)
	ts.Check(err)
	defer from.Close()
	to, err := wal.Open(wal.Options{FS: vfs.OS{}, Dir: ts.MkAbs(args[1] + "/log")})
	ts.Check(err)
	var batch wal.Batch
	for index := to.LastIndex() + 1; index <= juno.Index(last); index++ {
		e, err := from.Entry(index)
		ts.Check(err)
		batch.Entries = append(batch.Entries, e)
	}
	if juno.Index(last) == from.LastIndex() {
		// The write was complete, so it includes the records from which the node starts again.
		for _, kind := range []juno.RecordKind{
			juno.RecordHardState, juno.RecordAccepted, juno.RecordHighQC,
		} {
			r, _ := from.Newest(kind)
			batch.Records = append(batch.Records, r)
		}
	}
	ts.Check(errors.Join(to.AppendSync(&batch), to.Close()))
}
