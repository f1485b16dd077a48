package takeover

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/directory/lineage"
)

// An archive can lose the part in which a takeover begins. The replaced directory would then agree
// with the archive again, and the unsigned marker of the new writer cannot fence it. So release
// 0.9.0 also stored the signed fence file LEDGER/fence-WRITER-HASH for each resumed takeover,
// with the chain hash of the writer's first entry. That file fences a directory only if the archive
// has lost the takeover, or the directory's log has another entry at that index (see
// lostTakeovers).

// archivedTakeover is what the name of such a file says.
type archivedTakeover struct {
	lineage.Writer
	hash juno.Hash
	name string
}

// archivedTakeovers returns the fence files of that form among the markers. It verifies none.
func archivedTakeovers(ledger juno.ClusterID, markers []string) (all []archivedTakeover) {
	for _, name := range markers {
		text, ok := strings.CutPrefix(name, fencePrefix(ledger))
		cut := strings.LastIndex(text, "-")
		if !ok || cut < 0 {
			continue
		}
		w := lineage.Parse(text[:cut]).LastResumed()
		if hash, err := juno.ParseHash(text[cut+1:]); err == nil && w.First > 0 {
			all = append(all, archivedTakeover{w, hash, name})
		}
	}
	return all
}

// lostTakeovers returns the fence files of takeovers that the archive has lost, and that are not
// part of the directory's history. own has the directory's writers. A takeover can count as lost
// only if the archive's files end before its first entry, or if the log has another entry at that
// index.
func (s *search) lostTakeovers(own lineage.Writers, markers []string) []archivedTakeover {
	writer, _ := own.Of(s.Tip + 1)
	return slices.DeleteFunc(archivedTakeovers(s.guard.Ledger, markers),
		func(t archivedTakeover) bool {
			if own.MayInclude(t.Writer) || s.knows(t.Writer) {
				return true
			} else if t.First > s.Tip {
				// The takeover is after the log. It is left out if the archive still has files for
				// it.
				return t.First <= s.Claimed
			}
			at, err := s.guard.Pos(t.First)
			if err == nil && at.Hash != t.hash {
				return false
			}
			// The log has the writer's first entry too, or has dropped it. That alone does not make
			// the takeover part of its history, because two writers can begin with the same entry.
			// The takeover is left out in three cases:
			//   - The archive still has it.
			//   - The directory is a copy, which may just not know its writer.
			//   - The directory's own writer began no earlier.
			return t.First <= s.Claimed || s.copied || writer.First >= t.First
		})
}

// mayBeReplaced reports whether an archive names a takeover that the directory does not know of.
func (g *Guard) mayBeReplaced(ctx context.Context, at objects.Store) bool {
	l, _ := archivefile.List(ctx, at, g.Ledger, archivefile.OnlyMarkers) // the round reports it
	own := lineage.Read(g.FS, g.Dir)
	return slices.ContainsFunc(archivedTakeovers(g.Ledger, l.Markers),
		func(t archivedTakeover) bool { return !own.MayInclude(t.Writer) })
}

// LostTakeover returns a message if a fence file names a takeover after the archive's last entry,
// so that the archive must have lost files. Otherwise it returns "". last is the last entry that
// the caller has read. The signature is not verified, because the result only raises an alarm.
func LostTakeover(
	ctx context.Context, at objects.Store, ledger juno.ClusterID, last juno.Index,
) (string, error) {
	l, err := archivefile.List(ctx, at, ledger, last+1)
	for _, t := range slices.Backward(archivedTakeovers(ledger, l.Markers)) {
		if t.First > max(last, l.Last()) { // a round may have added files since they were read
			return fmt.Sprintf("it has lost the entries from %d on, at least up to the takeover "+
				"at entry %d. Put the files back, or run juno archive beside writer %s. To give "+
				"the entries up, stop that writer, and run juno promote with --accept-loss on "+
				"another directory", last+1, t.First, t.Writer), err
		}
	}
	return "", err
}
