package node

import (
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/datadir"
	"juno/internal/sys/vfs"
)

// readIdentity reads the node's id and, unless keyless is set, its key. It also reads the next key,
// if one has been generated and has not replaced the current one yet. If the key is missing or a
// key file is damaged, the ledger becomes read-only.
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
		l.nextKeys = append(l.nextKeys, next)
	} else if !errors.Is(err, datadir.ErrNoKey) {
		return err
	}
	return l.checkNodeKey(l.key.Public())
}

// lookForDamagedKey sets l.damagedKey and warns if one of the node's key files is damaged. That is
// no error, because reading the ledger needs no key.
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

// nodePublics returns the functions that read the node's current and next public key.
func (l *Ledger) nodePublics() []func() (juno.PublicKey, error) {
	return []func() (juno.PublicKey, error){l.dir.NodePublic, l.dir.NextNodePublic}
}

// checkNodeKey detects a directory whose files come from two ledgers, or from two nodes. A key that
// belongs to no member is accepted if the membership can change, because the membership that names
// the key may not be known here yet.
func (l *Ledger) checkNodeKey(key juno.PublicKey) error {
	g := l.dir.Genesis.FirstConfig()
	// Without administrators the membership never changes, so the genesis has the node's only key.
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

// mayBeginLog returns nil if a missing log may be created, and otherwise an error with the remedy.
// A directory normally gets its log when it is made, so a missing log is lost. The exception is a
// single node's directory from an older release, which left the log to the first start.
func (l *Ledger) mayBeginLog() error {
	// A reader may go on too, because it creates the empty log only in memory (see readLog).
	if !l.dir.LogBegun() && l.alone() && (!l.readOnly || l.reader != nil) {
		return nil
	}
	if _, inMemory := l.fsys.(*vfs.Mem); inMemory {
		return errors.New("a ledger cannot run in vfs.NewMem(), because its state is always on " +
			"disk: for tests, use package juno/embedded/scratch")
	}
	// A directory for clients has the genesis and their keys, and never had a log.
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
