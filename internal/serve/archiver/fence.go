package archiver

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/internal/storage/archivefile"
	"juno/internal/storage/lineage"
	"juno/vfs"
)

// fenceAfter explains the failure of a single node's round, and fences the other directories all
// the same if this one was resumed.
func (a *Archiver) fenceAfter(ctx context.Context, failure error) error {
	failure = cmp.Or(a.guard.Dispute(ctx, a.to.address), failure)
	fenced, err := a.guard.Fence(ctx, a.to.address, a.to.dir.NodeKey)
	if err != nil {
		return errors.Join(failure, fmt.Errorf("this round has fenced no other directory: %w", err))
	} else if fenced {
		a.output.Note(fmt.Sprintf("%s records the takeover by %s, so other directories are fenced",
			a.o.To, a.to.dir.Path))
	}
	return failure
}

// noteRound follows a successful round. Archiving needs no key, so a failure is only a warning.
func (a *Archiver) noteRound(ctx context.Context, last juno.Index) {
	if err := a.guard.NoteRound(ctx, a.o.To, a.to.address, last, a.to.dir.NodeKey); err != nil {
		a.output.Warn(fmt.Sprintf("no fence file was stored, so only the archived entries fence "+
			"other directories: %v", err))
	}
}

// checkFenceable fails before the first round after a takeover if the original's archive is empty.
// That may be its mount point, where the original never sees the new entries.
func (a *Archiver) checkFenceable(ctx context.Context) error {
	if a.tracker == nil {
		return nil
	}
	a.tracker.TakesOver = false
	path, had := a.to.dir.Path, a.tracker.Last().Had
	known, _ := lineage.ReadKnown(vfs.OS{}, path) // CheckRound refuses if it is damaged
	resumed := lineage.Read(vfs.OS{}, path).Takeovers().LastResumed()
	archived := len(had) > 0 && had[len(had)-1].Last >= resumed.First
	seen := known.Seen && a.to.is(known.Archive)
	if resumed.First == 0 || archived || !seen && !a.to.is(known.Original) {
		return nil
	}
	first := func(l *archivefile.Listing, _ archivefile.Part) bool { return len(l.Parts) == 0 }
	l, err := archivefile.ListWhile(ctx, a.o.To, a.o.ID, 0, first)
	if err != nil || len(l.Parts) > 0 {
		return nil // the round itself reports an outage
	}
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
