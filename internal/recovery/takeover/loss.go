package takeover

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/tail"
	"juno/internal/directory/lineage"
)

// A promotion without a tail cannot know whether the old primary has acknowledged entries that
// never reached the archive, so the operator must accept that. This file keeps that consent from
// covering more: a promotion gives up no entry that one of the directory's sources shows.

// Attempt is what a promotion has learned while it tried to catch up with the archive.
type Attempt struct {
	// HadFiles says that the archive has shown files since the promotion began.
	HadFiles bool
	// Failure is why the entries could not be appended, or nil. Gap is the first entry that the
	// archive lacks, or 0 if that is not the reason.
	Failure error
	Gap     juno.Index
}

// CheckOthers makes the checks of CheckSources that catching up cannot change, so that a promotion
// which they refuse has appended nothing.
func (g *Guard) CheckOthers(ctx context.Context) error {
	if err := g.CheckReadable(ctx); err != nil {
		return err
	}
	for _, address := range g.sources("") {
		if g.isOwn(address) {
			continue
		}
		if s := g.search(ctx, address, quick); s.Claimed > g.Last().Claimed && s.Fork == 0 {
			if err := g.checkArchive(ctx, s, Attempt{}); err != nil {
				return err
			}
		}
	}
	return nil
}

// CheckSources returns an error unless the directory has every entry of its sources, and of the
// directory from which it took its keys. A source that cannot be read must have been given up.
func (g *Guard) CheckSources(ctx context.Context, a Attempt) error {
	for _, address := range g.sources("") {
		d, attempt := exhaustive, Attempt{}
		if g.isOwn(address) {
			attempt = a
		}
		// An attempt that has succeeded has listed the whole archive already.
		if g.isConfigured(address) && a.Failure == nil {
			d = quick
		}
		s := g.search(ctx, address, d)
		// An operator settles a fork by naming the archive of the right history in the settings.
		settled := s.Fork > 0 && g.Archive != "" && !s.configured
		if err := g.checkArchive(ctx, s, attempt); err != nil && !settled {
			return err
		}
	}
	_, tip := g.Committed()
	end, _ := g.Pos(tip) // a position that cannot be read agrees with no log
	return cmp.Or(ctx.Err(), g.CheckKeysLog(end))
}

func (g *Guard) checkArchive(ctx context.Context, s *search, a Attempt) error {
	// unread is why an archive that exists does not show where it ends.
	var unread error
	var foreign juno.Index
	if s.listed {
		foreign = s.firstForeign()
		unread = s.addTail(ctx)
	} else if a.HadFiles || s.files {
		unread = s.Err
	}
	switch {
	case s.Fork > 0:
		return fmt.Errorf("%s has %s", g.Dir, s.describeFork())
	case foreign > 0:
		return fmt.Errorf("%s has taken over at entry %d, and the archive %s has %s of another "+
			"directory, which cannot be compared: %s. Correct that, and repeat the command. To "+
			"keep this history, %s", g.Dir, foreign, s.archive, entries(foreign, s.Claimed),
			s.Unreadable(), s.keep())
	case s.Claimed > s.Tip && !s.configured && g.Archive != "":
		return fmt.Errorf("%s lacks %s of the archive %s. To take them, run: juno scrub %[1]s "+
			"--from %[3]s. %s", g.Dir, entries(s.Tip+1, s.Claimed), s.archive, s.BeyondGap(0))
	case s.Claimed > s.Tip && !s.configured:
		return fmt.Errorf("%s lacks %s of the archive %s. To take them, run: %s", g.Dir,
			entries(s.Tip+1, s.Claimed), s.archive, s.promote(g.Dir))
	case s.Claimed > s.Tip:
		cause := cmp.Or(a.Failure, s.Err, errors.New("another directory is adding entries"))
		return fmt.Errorf("%s lacks %s of the archive %s: %w. Correct that, and repeat the "+
			"command. %s", g.Dir, entries(s.Tip+1, s.Claimed), s.archive, cause,
			s.BeyondGap(a.Gap))
	case unread != nil:
		return fmt.Errorf("the archive %s may have entries after %d: %w. Correct that, and "+
			"repeat the command. To go on without them, under a new identity: %s", s.archive, s.Tip,
			unread, EndAt(g.Dir, "", s.Tip))
	}
	return g.checkReadable(s.Comparison)
}

// firstForeign returns the entry from which the archive's files have another history although they
// cannot be read, or 0. A round stores a writer's name before its entries. So if the archive lacks
// the name of one of the log's writers, then its entries in that place are another writer's.
func (s *search) firstForeign() juno.Index {
	for _, w := range lineage.Read(s.guard.FS, s.dir).UpTo(min(s.Tip, s.Claimed)) {
		if w.First > s.Proven && !slices.Contains(s.writers, w) {
			return w.First
		}
	}
	return 0
}

// addTail extends the comparison to the newest object of the archive's tail. The object's signature
// is not verified, because it can only cause a refusal.
func (s *search) addTail(ctx context.Context) error {
	if archivefile.IsBucket(s.archive) {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, archivefile.AnswerWithin)
		defer cancel()
	}
	last, err := tail.In(s.store, s.guard.Ledger).Last(ctx)
	if errors.Is(err, tail.ErrNone) {
		return nil
	} else if err != nil {
		return err
	}
	end := last.End()
	s.Claimed = max(s.Claimed, end.Index)
	if own, err := s.guard.Pos(end.Index); err == nil && own != end && s.Fork == 0 {
		s.Fork, s.theirs = end.Index, end
	}
	return nil
}

// CheckKeysLog fails if the directory of the keys has a log that goes on after the position end. It
// may be the old primary, or a newer backup. A log with another history was ruled out by the
// restore.
func (g *Guard) CheckKeysLog(end juno.Pos) error {
	path := tail.ReadState(g.FS, g.Dir).Keys
	if path == "" {
		return nil
	}
	log, err := g.OpenLog(path)
	if err != nil { // saved keys have no log
		return nil
	}
	defer log.Close()
	there, err := log.Pos(end.Index)
	if err != nil || there != end || log.LastIndex() == end.Index {
		return nil
	}
	return fmt.Errorf("%s lacks %s, which the directory of its keys has. To take them, run: juno "+
		"scrub %[1]s --from %[3]s", g.Dir, entries(end.Index+1, log.LastIndex()), path)
}
