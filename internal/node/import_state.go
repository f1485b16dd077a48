package node

import (
	"cmp"
	"errors"
	"fmt"

	"juno/datadir"
	"juno/db/executor"
)

// findKeys opens the directory of ImportOptions.Keys, checks that it belongs to the same ledger,
// and sets info.CanWrite if it has the node's key. It returns nil for an empty path. It runs before
// the long part of an import, so that a mistake is reported early.
func findKeys(path string, info *ImportInfo) (*datadir.Directory, error) {
	if path == "" {
		return nil, nil
	}
	dir, err := datadir.Open(path)
	if err != nil {
		return nil, err
	}
	if id := dir.Genesis.ID(); id != info.Cluster {
		return nil, fmt.Errorf("%s has the keys of ledger %s, and the source is of ledger %s", path,
			id.Short(), info.Cluster.Short())
	}
	_, err = dir.NodePublic()
	info.CanWrite = err == nil
	if errors.Is(err, datadir.ErrNoKey) {
		return dir, nil
	}
	return dir, err
}

// execute computes the state of the imported log, so that no reader has to. It also copies the
// settings and the keys, and calls o.Prepare.
func (i *importer) execute(o *ImportOptions) error {
	if i.keyDir != nil {
		if err := i.Dir.CopySettings(i.keyDir); err != nil {
			return err
		}
	}
	// The first opening executes the log, and compares the state hashes with the signed
	// checkpoints.
	checked := o.Open
	checked.checkpoints = &executor.Checkpoints{}
	if err := i.reviewKeptState(checked); err != nil {
		return err
	}
	l, err := i.open(checked)
	if err != nil && o.Update {
		return cmp.Or(i.refuseExecution(err), err)
	} else if err != nil {
		return err
	}
	err = i.reportChecks(l, checked.checkpoints, o.Update)
	if err == nil {
		if l, err = i.adoptEarlier(l, o.Open); err != nil {
			return err
		}
	}
	// The keys are copied after the ledger was opened, so that an encrypted key needs no
	// passphrase.
	if err == nil && i.keyDir != nil {
		_, err = i.Dir.CopyKeys(i.keyDir)
	}
	if err == nil && o.Prepare != nil {
		err = o.Prepare(l)
	}
	return errors.Join(err, l.Close())
}

// open opens the unfinished directory, whose lock the importer holds. It starts no node.
func (i *importer) open(o Options) (*Ledger, error) {
	o.Context, o.ReadOnly, o.Resume, o.imports = i.ctx, true, nil, true
	l, err := ledgerIn(i.Dir, &o)
	if err != nil {
		return nil, err
	}
	return l.openLocked(o)
}
