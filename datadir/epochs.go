package datadir

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"

	"juno"
	"juno/internal/sys/vfs"
	"juno/verify"
)

// The file "epochs" has the proofs of the membership changes (juno.AppendEpochChanges). It lets a
// program learn the nodes' keys without reading the log, and lets the log drop the entries of those
// changes. A clients' directory has it too.
//
// Each change is signed by the members before it, beginning with the genesis. So the file need not
// be trusted, and any other node's file will do. It may lack the newest changes, which are in the
// log, and it may be missing as long as the log has dropped nothing.
const epochsBytesMax = 64 << 20

// NoteEpochs writes the proofs of all membership changes into the file of epochs, unless
// [Directory.Epochs] already returns at least as many. It replaces a file that cannot be read or
// verified.
func (d *Directory) NoteEpochs(all []juno.EpochChange) error {
	if there, err := d.Epochs(); err == nil && len(there) >= len(all) {
		return nil
	}
	return vfs.WriteFile(d.fsys, d.epochsPath(), juno.AppendEpochChanges(nil, all))
}

// Epochs returns the membership changes that the genesis inherits and the later ones in the file of
// epochs, verified from the genesis on. The log may have newer ones.
func (d *Directory) Epochs() ([]juno.EpochChange, error) {
	if _, err := d.Memberships(juno.ClusterID{}); err != nil {
		return nil, err
	}
	all, err := d.readEpochs()
	// A ledger that was recovered from another one inherits that ledger's changes through its
	// genesis.
	return d.Genesis.Epochs(all), err
}

// Memberships returns the memberships that the genesis and the file of epochs prove. pinned is the
// ledger hash that the directory must have; zero accepts any.
func (d *Directory) Memberships(pinned juno.ClusterID) (*verify.Memberships, error) {
	m, err := verify.FromGenesis(d.Genesis, pinned)
	if err != nil {
		return nil, err
	}
	all, err := d.readEpochs()
	if err != nil {
		return nil, err
	}
	if err := m.ExtendAll(all); err != nil {
		return nil, d.badEpochs(err)
	}
	return m, nil
}

// readEpochs returns the changes in the file of epochs, without verifying them.
func (d *Directory) readEpochs() ([]juno.EpochChange, error) {
	b, err := vfs.ReadFile(d.fsys, d.epochsPath(), epochsBytesMax)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read epochs: %w", err)
	}
	all, err := juno.ParseEpochChanges(b)
	if err != nil {
		return nil, d.badEpochs(err)
	}
	return all, nil
}

func (d *Directory) epochsPath() string { return filepath.Join(d.Path, epochsName) }

func (d *Directory) badEpochs(err error) error {
	return fmt.Errorf("%w: %s: %w; put that of another node in its place, or, where the log has "+
		"dropped nothing, delete it and open the ledger", verify.ErrEvidence, d.epochsPath(), err)
}

// NodeKeys returns the keys of all past and current nodes, which may sign snapshots. The keyring
// also has the administrators' keys.
func (d *Directory) NodeKeys() (*juno.Keyring, error) {
	m, err := d.Memberships(juno.ClusterID{})
	if err != nil {
		return nil, err
	}
	return m.NodeKeys()
}
