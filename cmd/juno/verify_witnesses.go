package main

import (
	"flag"
	"fmt"
	"strings"

	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/node/witness"
	"juno/internal/sys/vfs"
	"juno/internal/text/textfile"
	"juno/verify"
	"juno/verify/files"
)

// witnessFlags holds the flags of juno verify that require the cosignatures of witnesses. A witness
// is an outside party that signs a checkpoint of the log if it extends the last one that it signed.
type witnessFlags struct {
	keys       []*verify.NoteKey
	least      int
	checkpoint string
}

func (f *witnessFlags) add(set *flag.FlagSet) {
	set.Func("witness", "require a cosignature by the witness with this `key`; may be repeated",
		func(text string) error {
			key, err := verify.ParseNoteKey(text)
			f.keys = append(f.keys, key)
			return err
		})
	set.IntVar(&f.least, "least", 0, "minimum number of witness signatures (default: all)")
	set.StringVar(&f.checkpoint, "checkpoint", "",
		"`file` with a cosigned checkpoint (default: the directory's own)")
}

// wanted returns the witnesses that the flags require, or nil if they name none.
func (f *witnessFlags) wanted() (*verify.Witnesses, error) {
	if len(f.keys) == 0 {
		if f.least != 0 || f.checkpoint != "" {
			return nil, cli.Usagef("--least and --checkpoint want --witness KEY")
		}
		return nil, nil
	}
	w := &verify.Witnesses{Keys: f.keys, Least: f.least}
	if f.least == 0 {
		w.Least = len(f.keys)
	}
	if err := w.Check(); err != nil {
		return nil, cli.Usagef("%v", err)
	}
	return w, nil
}

// checkpoints sets o.Checkpoints to the heads that witnesses have cosigned. It reads them from the
// file of --checkpoint, or else from the ledger's directory at path.
func (f *witnessFlags) checkpoints(kind pathKind, path string, o *files.Options) error {
	switch {
	case o.Witnesses == nil:
		return nil
	case f.checkpoint != "":
		b, err := vfs.ReadFile(vfs.OS{}, f.checkpoint, checkpointBytesMax)
		if err != nil {
			return err
		}
		lines, err := textfile.Lines(b) // the signatures cover the text with LF
		if err != nil {
			return fmt.Errorf("%s: %w", f.checkpoint, err)
		}
		o.Checkpoints = []string{strings.Join(lines, "\n") + "\n"}
		return nil
	case kind == kindDirectory:
		dir, err := datadir.Open(path)
		if err != nil {
			return err
		}
		o.Checkpoints, err = witness.Checkpoints(vfs.OS{}, dir.WitnessesPath(), dir.Genesis.ID())
		return err
	}
	return cli.Usagef("%s holds no cosignatures: want --checkpoint FILE, which a witness gives at "+
		"/checkpoint/juno/HASH", path)
}

// checkpointBytesMax limits the file of --checkpoint, and is larger than any valid checkpoint.
const checkpointBytesMax = 1 << 20
