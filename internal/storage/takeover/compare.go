package takeover

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"sort"
	"time"

	"juno"
	"juno/internal/recovery/salvage"
	"juno/internal/storage/copymark"
	"juno/internal/storage/lineage"
	"juno/internal/storage/partname"
	"juno/vfs"
)

const (
	// answerWithin bounds how long an archive that does not answer delays a start.
	answerWithin = 5 * time.Second
	// proveWithin is the bound if the archive claims later entries, which a write would fork from.
	proveWithin = time.Minute
	// triesMax bounds the damaged or forged files that one search reads.
	triesMax = 8
	// agreedName is the file that names the newest file of the archive that agrees with the log,
	// so that short-lived processes do not each read it.
	agreedName = "archive.agreed"
)

// search is one comparison under way. Hashes are chained, so the newest common entry decides.
type search struct {
	*Comparison
	*listing
	guard *Guard
	start juno.Index
}

func (g *Guard) compare(
	ctx context.Context, address string, from juno.Index, agreed string,
) *Comparison {
	if address == "" {
		return &uncompared
	}
	c := &Comparison{
		dir: g.Dir, archive: salvage.NameOf(address), alone: g.Alone(),
		copied: copymark.IsSet(g.FS, g.Dir),
	}
	s := &search{Comparison: c, guard: g}
	s.listing, c.Err = list(ctx, address, g.Ledger, from)
	s.start, c.Tip = g.Committed() // after the listing, or a busy ledger would seem to be behind
	if c.Err != nil {
		return c
	}
	c.Claimed, c.writers, c.Halt = s.parts[0].To-1, s.recorded, s.halt
	c.own = lineage.Read(g.FS, g.Dir)
	c.Other = s.otherWriter(c.own, c.Tip)
	within := answerWithin
	if c.Claimed > c.Tip {
		within = proveWithin
	}
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	s.compareCommon(ctx, agreed)
	for _, p := range s.parts[:min(len(s.parts), triesMax)] {
		if p.From > c.Tip+1 && c.Fork == 0 && !c.Behind() { // it lies beyond a gap
			s.judge(ctx, p)
		}
	}
	return c
}

// compareCommon finds the newest file that shows whether the histories agree.
func (s *search) compareCommon(ctx context.Context, agreed string) {
	parts := slices.DeleteFunc(slices.Clone(s.parts), func(p partname.Part) bool {
		return p.From > s.Tip+1 || p.To <= s.start
	})
	for i, p := range parts[:min(len(parts), triesMax)] {
		note := s.agreement(p)
		if note != "" && note == agreed {
			s.Proven, s.listFrom = max(s.Proven, p.To-1), p.From
			return
		}
		differs, decided := s.judge(ctx, p)
		if differs {
			earlier := parts[i+1:]
			sort.Search(len(earlier), func(n int) bool { // judge notes the earliest difference
				differs, _ := s.judge(ctx, earlier[n])
				return !differs
			})
			return
		}
		if decided {
			s.listFrom = p.From
			s.noteAgreed(note)
			return
		}
	}
}

// judge reads one file, and adds what it proves to the result.
func (s *search) judge(ctx context.Context, p partname.Part) (differs, decided bool) {
	e, err := s.read(ctx, p)
	if err != nil {
		s.Err = cmp.Or(s.Err, fmt.Errorf("%s: %w", p.Name, err))
		return false, false
	}
	s.Proven = max(s.Proven, e.last())
	if e.last() > s.Tip {
		s.ahead = e
	}
	first, decided := e.firstDifference(s.guard, s.start, s.Tip)
	if first > 0 {
		s.Fork = min(cmp.Or(s.Fork, first), first)
	}
	return first > 0, decided
}

// agreement returns the note that a file agrees with the log; nothing if it goes on after the log.
func (s *search) agreement(p partname.Part) string {
	if p.To-1 > s.Tip {
		return ""
	}
	at, err := s.guard.Pos(p.To - 1)
	if err != nil {
		return ""
	}
	return fmt.Sprintf("%s/%s %s\n", s.archive, p.Name, at.Hash)
}

func (s *search) noteAgreed(note string) {
	g := s.guard
	if note == "" || s.copied || !g.Locked() {
		return
	}
	g.noting.Lock()
	defer g.noting.Unlock()
	_ = vfs.WriteFile(g.FS, filepath.Join(g.Dir, agreedName), []byte(note)) // it only saves time
}

func (g *Guard) readAgreed() string {
	const bytesMax = 8 << 10
	b, _ := vfs.ReadFile(g.FS, filepath.Join(g.Dir, agreedName), bytesMax)
	return string(b)
}
