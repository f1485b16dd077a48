package embedded

import (
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/datadir"
	"juno/vfs"
)

// readIdentity reads who the node is, and its keys. One that was drawn for it and is not in force
// yet comes along. Without its key the node says nothing, and the ledger can be read.
func (l *Ledger) readIdentity(keyless bool) (err error) {
	if l.id, err = l.dir.NodeID(); err != nil || keyless {
		return err
	}
	if l.lookForDamagedKey(); l.damagedKey != nil {
		l.readOnly = true
		return nil
	}
	switch l.key, err = l.dir.NodeKey(); {
	case errors.Is(err, datadir.ErrNoKey):
		l.readOnly = true
		return nil
	case err != nil:
		return err
	}
	l.repairs = true
	next, err := l.dir.NextNodeKey()
	if err == nil {
		l.spareKeys = append(l.spareKeys, next)
	} else if !errors.Is(err, datadir.ErrNoKey) {
		return err
	}
	return l.checkNodeKey(l.key.Public())
}

// lookForDamagedKey notes a key file of the node that holds no key, and warns of it. Reading the
// ledger needs none.
func (l *Ledger) lookForDamagedKey() {
	for _, read := range l.nodePublics() {
		if _, err := read(); errors.Is(err, datadir.ErrDamagedKey) {
			l.damagedKey = err
			l.warn(fmt.Sprintf("%v; the ledger can be read, not written: put the file back from a "+
				"copy", err))
			return
		}
	}
}

// nodePublics returns the readers of the node's public key and of its next one.
func (l *Ledger) nodePublics() []func() (juno.PublicKey, error) {
	return []func() (juno.PublicKey, error){l.dir.NodePublic, l.dir.NextNodePublic}
}

// checkNodeKey finds files that were put together from two ledgers, or from two nodes. A key may be
// nobody's: the membership that names it may not be known here yet.
func (l *Ledger) checkNodeKey(key juno.PublicKey) error {
	g := l.dir.Genesis.FirstConfig()
	if m, _, ok := g.Member(l.id); g.AdminThreshold == 0 && ok && m.Public != key {
		return fmt.Errorf("%s: key %s, the genesis names %s: the files are of two ledgers",
			l.dir.NodeKeyPath(), key.ID(), m.Public.ID())
	}
	if m, err := l.dir.Memberships(l.cluster); err == nil {
		g = m.Newest().Config()
	}
	for _, m := range slices.Concat(g.Voters, g.Observers) {
		if m.Public == key && m.ID != l.id {
			return fmt.Errorf("%s is the key of %s, and this is the directory of %s: put the "+
				"right file back, or if it is lost: juno node recover CLIENTS NEWDIR %d",
				l.dir.NodeKeyPath(), m.ID, l.id, l.id)
		}
	}
	return nil
}

// ErrLogLost is returned for a directory that should have a log, and has none.
var ErrLogLost = errors.New("the log is gone")

// mayBeginLog reports whether a log that is not there can be begun. It is begun when the directory
// is made; only older programs left that of a single node to the first start.
func (l *Ledger) mayBeginLog() error {
	if !l.dir.LogBegun() && l.alone() && (!l.readOnly || l.reader != nil) {
		return nil
	}
	if _, inMemory := l.fsys.(*vfs.Mem); inMemory {
		return errors.New("a ledger cannot run in vfs.NewMem(), because its state is always on " +
			"disk: for tests, use package juno/embedded/scratch")
	}
	if _, err := l.dir.NodePublic(); errors.Is(err, datadir.ErrNoKey) {
		return fmt.Errorf("%s: no log and no node key, so this directory is for clients: reach "+
			"the cluster with --connect %s", l.dir.Path, l.dir.Path)
	}
	err := fmt.Errorf("%s: %w", l.dir.LogPath(), ErrLogLost)
	if l.readOnly {
		return fmt.Errorf("%w; %w", err, l.notWritable())
	}
	return l.advise(err, l.tailRemedy()+"put it back from a backup")
}
