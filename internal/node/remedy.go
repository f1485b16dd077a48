package node

import (
	"errors"
	"fmt"
	"path/filepath"

	"juno"
	"juno/datadir"
	"juno/db"
	"juno/internal/archive/statecopy"
	"juno/internal/recovery/salvage"
	"juno/wal"
)

// ErrPromises is returned for one voter among several whose directory is not as the node left it.
// The node may have forgotten its votes, and could contradict them, so it must never sign with its
// key again. Reset also returns it for any directory on Juno's own engine.
var ErrPromises = errors.New("this node votes in a cluster, and may have forgotten what it " +
	"promised the others")

// promised reports whether other nodes rely on this directory to remember its votes: the node's key
// was read, and it is one voter among several.
func (l *Ledger) promised() bool { return l.repairs && l.votes() }

// votes reports whether the directory belongs to one voter among several.
func (l *Ledger) votes() bool {
	config, _ := l.knownMembers()
	_, votes := config.Voter(l.id)
	return votes && len(config.Voters) > 1
}

// advise adds a remedy to an error about the directory's files. For a node of a cluster on another
// engine, the remedy is a reset. For one voter among several, it is a new directory and key. For
// any other directory, it is the parameter otherwise.
func (l *Ledger) advise(err error, otherwise string) error {
	if l.settings.Engine != datadir.OwnEngine && len(l.dir.Genesis.Config.Voters) > 1 {
		return fmt.Errorf("%w; the other nodes have everything: run juno-comet reset %s",
			err, l.dir.Path)
	}
	if !l.votes() {
		return fmt.Errorf("%w; %s", err, otherwise)
	}
	return fmt.Errorf("%w; %w: keep a copy of %s, and give the node a new directory and key with: "+
		"juno node recover CLIENTS NEWDIR %d", err, ErrPromises, l.dir.Path, l.id)
}

// tailRemedy returns the first advice for a log that ends too early, to be followed by another
// remedy. It is "" unless this node is the only voter.
func (l *Ledger) tailRemedy() string {
	if !l.isOnlyVoter() {
		return ""
	}
	return fmt.Sprintf("an archive, export or backup with the later entries repairs it: juno "+
		"scrub %s --from SOURCE; otherwise ", l.dir.Path)
}

// explainLog adds the remedy to the error of a log that cannot be opened. held is the position in
// the file "held", or zero.
func (l *Ledger) explainLog(err error, held juno.Pos) error {
	switch {
	case errors.Is(err, wal.ErrDiverged), errors.Is(err, wal.ErrNoLog) && held != juno.Pos{}:
		file := filepath.Join(l.dir.Path, heldName)
		err = fmt.Errorf("%w; %s remembers entry %d: this log is an older copy, or its end is "+
			"missing", err, file, held.Index)
		state := l.dir.StatePath()
		if statecopy.IsNeeded(l.fsys, l.dir.Path) {
			state = "replace " + state + " by the one that was copied with this log"
		}
		return l.advise(err, fmt.Sprintf("%sput the newer log back, or to give up on purpose "+
			"what is not in this one delete %s and %s", l.tailRemedy(), file, state))
	case errors.Is(err, wal.ErrCorrupt):
		otherwise := "put the log back from a copy, and see which entries are lost with: " +
			"juno verify " + l.dir.Path
		var c *wal.CorruptError
		if errors.As(err, &c) && c.Remedy() != "" {
			otherwise = c.Remedy()
		}
		err = fmt.Errorf("%w; nothing was changed", err)
		if l.reader != nil {
			err = fmt.Errorf("%w; a node that runs repairs its log, and so does juno scrub %s "+
				"--from SOURCE; if neither can", err, l.dir.Path)
		}
		return l.advise(err, otherwise)
	}
	return err
}

// explainState adds the remedy to the error of a state that has no snapshot to begin with, or that
// contradicts the log.
func (l *Ledger) explainState(err error) error {
	if errors.Is(err, db.ErrNoBase) && l.archive == nil {
		return fmt.Errorf("%w; an archive that begins with entry 1 replaces it: juno scrub %s "+
			"--from ARCHIVE", err, l.dir.Path)
	}
	if !errors.Is(err, db.ErrDiverged) {
		return err
	}
	step := "delete " + l.dir.StatePath() + " to compute the state again from it"
	// A state that is rebuilt by replay would lack the history that the log has dropped.
	if statecopy.IsNeeded(l.fsys, l.dir.Path) {
		step = "replace " + l.dir.StatePath() + " by the one in that backup"
	}
	return l.advise(err, fmt.Sprintf("%sif %s was put back from a backup on purpose, %s",
		l.tailRemedy(), l.dir.LogPath(), step))
}

// checkPromises detects a voter whose log was replaced by an older copy. A voter signs its own
// snapshots. If the log does not lead to one of them, the node once had a log that did, and has
// forgotten the votes in it.
func (l *Ledger) checkPromises() error {
	// A node whose log has lost its tail does not vote, so it cannot contradict itself.
	if !l.promised() || l.log.wal().TailLost() {
		return nil
	}
	all, err := l.listSnapshots()
	if err != nil {
		return err
	}
	for _, s := range all {
		m := s.Manifest
		// Skip the snapshots that prove nothing about this log. One that was fetched from peers has
		// no term, and is written before the log that follows it.
		if m == nil || m.Node != l.id || m.Term == 0 || s.Index < l.log.Start().Index {
			continue
		}
		err := salvage.Continues(l.log.wal(), m.Pos)
		// Damage in the log shows nothing about its age, and is repaired elsewhere.
		if err != nil && !errors.Is(err, wal.ErrCorrupt) {
			return l.advise(fmt.Errorf("%w: snapshot %d was taken here, and the log does not lead "+
				"to it: %w", wal.ErrDiverged, s.Index, err), "")
		}
	}
	return nil
}
