package archiver

import (
	"context"
	"fmt"

	"juno"
	"juno/internal/storage/archivefile"
	"juno/internal/storage/lineage"
	"juno/internal/storage/takeover"
	"juno/vfs"
)

// updateTimeline is update for the only voter. If entries of a former primary are in the way, and
// an operator has promoted or resumed this directory, it continues in a new timeline.
func (a *Archiver) updateTimeline(ctx context.Context) (last juno.Index, _ error) {
	round := a.timelineRound()
	view, err := a.guard.Enter(ctx, round)
	if err != nil {
		return 0, err
	}
	a.o.To = view
	// An upload that fails may have met a former primary's entries. Resolve then returns the view
	// of a new timeline for a second attempt, or else an error.
	if last, err = a.upload(ctx); err != nil {
		if view, err = a.guard.Resolve(ctx, round, err); err != nil {
			return last, err
		}
		a.o.To = view
		if last, err = a.upload(ctx); err != nil {
			return last, err
		}
	}
	round.Store = view
	// NoteRound may sign a fence file with the node's key. An archiver need not be able to read
	// that key, so a failure is only a warning.
	if err := a.guard.NoteRound(ctx, round, last); err != nil {
		a.output.Warn(fmt.Sprintf("no fence file was stored, so only the archived entries fence "+
			"other directories: %v", err))
	}
	return last, nil
}

func (a *Archiver) timelineRound() takeover.Round {
	return takeover.Round{
		Address: a.to.address, Store: a.store, NodeKey: a.to.dir.NodeKey, Note: a.output.Note,
	}
}

// checkFenceable checks the archive in the first round after a takeover that an operator has
// ordered. An empty location may be the mount point of the original's archive, where the original
// never sees the new entries and so is not fenced. That is an error if the archive is known to have
// had files, and otherwise a warning.
func (a *Archiver) checkFenceable(ctx context.Context) error {
	if a.tracker == nil {
		return nil
	}
	a.tracker.TakesOver = false
	// had lists the ranges of entries that the archive is known to have had. resumed is the newest
	// takeover that an operator has ordered; its First is 0 if there is none. seen says that this
	// destination is known to have had files of the ledger.
	path, had := a.to.dir.Path, a.tracker.Last().Had
	known, _ := lineage.ReadKnown(vfs.OS{}, path) // a damaged file skips this check
	resumed := lineage.Read(vfs.OS{}, path).Takeovers().LastResumed()
	archived := len(had) > 0 && had[len(had)-1].Last >= resumed.First
	seen := known.Seen && a.to.is(known.Archive)
	// The check applies only to a takeover that is not archived yet, and only to a destination that
	// was seen with files or is the original's archive.
	if resumed.First == 0 || archived || !seen && !a.to.is(known.Original) {
		return nil
	}
	// One file is enough to show that the archive is not empty.
	first := func(l *archivefile.Listing, _ archivefile.Part) bool { return len(l.Parts) == 0 }
	l, err := archivefile.ListWhile(ctx, a.o.To, a.o.ID, 0, first)
	if err != nil || len(l.Parts) > 0 {
		return nil // the round itself reports an outage
	}
	// The archive may never have had a file, so an empty one is only a warning.
	if !seen {
		a.output.Warn(fmt.Sprintf("the archive %s was found empty. Is it mounted? Unless nothing "+
			"was archived yet, the original is NOT fenced", a.o.To))
		return nil
	}
	a.tracker.TakesOver = true
	return fmt.Errorf("the archive %s was found empty, so the original is NOT fenced. Mount the "+
		"archive and repeat the command. If it is lost for good, keep the original stopped; "+
		"later rounds continue the new one", a.o.To)
}
