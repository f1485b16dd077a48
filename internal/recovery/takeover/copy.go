package takeover

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"juno/internal/archive/outage"
	"juno/internal/directory/copymark"
	"juno/wal"
)

// CheckCopy returns a juno.ErrReadOnly for a copy of a single-node ledger. It names the command
// that makes the copy the primary, for which it reads the copy's sources.
func (g *Guard) CheckCopy() error {
	if !copymark.IsSet(g.FS, g.Dir) || !g.Alone() {
		return nil
	}
	what := "a copy"
	if copymark.IsDisplaced(g.FS, g.Dir) {
		what = fmt.Sprintf("a copy (%s shows that its files were copied, or moved to another "+
			"disk, or that file is damaged)", filepath.Join(g.Dir, copymark.IdentityName))
	}
	first := "stop the primary and "
	if g.Last().HasTail() {
		first = ""
	}
	return &refusal{reason: fmt.Sprintf("%s is %s, and accepts no writes. If it is to replace the "+
		"primary, %s. For a test, use juno restore --sandbox", g.Dir, what, g.advise(first))}
}

// advise returns the end of a sentence about a takeover: the words first and the command, or else
// why no command can work now.
func (g *Guard) advise(first string) string {
	command, err := g.TakeoverCommand(context.Background(), "", func(s string) string { return s })
	if err != nil {
		return "juno promote cannot take over now, because " + err.Error()
	}
	return first + "run: " + command
}

// DescribeCopy says in one sentence why a directory is a copy, and what to run. It has no paths,
// because clients can read a status.
func (g *Guard) DescribeCopy() string {
	why := "it is a backup, a restored copy or a standby"
	if copymark.IsDisplaced(g.FS, g.Dir) {
		why = "its files were copied or moved"
	}
	command, err := g.TakeoverCommand(context.Background(), "", func(path string) string {
		if path == g.Dir {
			return "DIR"
		}
		return "ARCHIVE"
	})
	if err != nil {
		return why + ", so it accepts no writes; it cannot take over now, because an archive " +
			"cannot be read or has another history"
	}
	return why + ", so it accepts no writes until " + command
}

// IsMoved reports whether a directory has the files of a primary that was closed cleanly, as after
// a move to another disk. It then has every entry that the primary had acknowledged.
func (g *Guard) IsMoved() bool {
	displaced := copymark.IsDisplaced(g.FS, g.Dir)
	// A reader has not called MarkUnclosed, and leaves the log as it was copied.
	if (displaced || copymark.HasOtherFiles(g.FS, g.Dir)) && !g.Locked() &&
		!wal.WasClosed(g.FS, g.LogPath) {
		return false
	}
	return (displaced || copymark.IsDuplicate(g.FS, g.Dir)) &&
		!copymark.IsMarked(g.FS, g.Dir) && !copymark.IsUnclosed(g.FS, g.Dir)
}

// MarkUnclosed marks the files of a primary that was running or had crashed when they were copied,
// so that IsMoved is false for them. The caller has the directory's lock, and has not opened the
// log yet, because closing that would hide the difference.
func (g *Guard) MarkUnclosed() error {
	switch {
	case !g.IsMoved() || !g.Alone() || wal.WasClosed(g.FS, g.LogPath):
		return nil
	case copymark.IsDisplaced(g.FS, g.Dir):
		return copymark.Set(g.FS, g.Dir)
	case copymark.HasOtherFiles(g.FS, g.Dir):
		return copymark.MarkUnclosed(g.FS, g.Dir)
	}
	return nil // the duplicate's own node has crashed
}

// TakeoverCommand returns the command that makes a copy of a single-node ledger the primary, or why
// none can do that now. source is the archive that the copy was restored from, or empty. quote
// prepares a path for a shell.
func (g *Guard) TakeoverCommand(
	ctx context.Context, source string, quote func(string) string,
) (string, error) {
	if copymark.Read(g.FS, g.Dir).Rewound {
		return "juno recover continue " + quote(g.Dir) + " NEWDIR", nil
	}
	promote, all := "juno promote "+quote(g.Dir), g.compareSources(ctx, source, quick)
	with := func(c *Comparison) string {
		if c.configured {
			return promote
		}
		return promote + " --archive " + quote(c.archive)
	}
	// longest is the first of the sources with the most entries.
	longest := &uncompared
	for _, c := range all {
		if c.Claimed > longest.Claimed {
			longest = c
		}
		if !c.configured && g.Archive != "" {
			continue
		} else if c.Fork > 0 {
			return "", errors.New("it has " + c.describeFork())
		} else if can, err := g.canClaim(ctx, c); can || err != nil {
			return with(c), err
		}
	}
	switch err := g.checkReadable(all...); {
	case g.isWhole(ctx, all):
		return promote, nil
	case err != nil && longest.Claimed > 0 && g.LacksArchive(ctx) &&
		!outage.IsGivenUp(g.FS, g.Dir, g.Archive):
		return "", fmt.Errorf("%w. %s", err, g.ReplacingAdvice(longest.archive))
	case err != nil:
		return "", err
	case longest.Claimed == 0:
	case g.Archive == "", !all[0].HasFiles() && g.IsReplacement(ctx, longest.address):
		promote = with(longest)
	case !longest.configured && longest.Claimed > longest.Tip && longest.Fork == 0:
		promote = "juno scrub " + quote(g.Dir) + " --from " + quote(longest.archive) + " && " +
			promote
	}
	return promote + " --accept-loss", nil
}
