package takeover

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"

	"juno/internal/directory/copymark"
	"juno/internal/text/redact"
	"juno/wal"
)

// DescribeCopy says that the directory, a copy of a single-node ledger, accepts no writes, and
// names the command that makes it the primary.
func (g *Guard) DescribeCopy() string {
	what := "a copy"
	if copymark.IsDisplaced(g.FS, g.Dir) {
		what = fmt.Sprintf("a copy (%s shows that its files were copied, or moved to another "+
			"disk, or that file is damaged)", filepath.Join(g.Dir, copymark.IdentityName))
	}
	c, first := g.Last(), ""
	if !c.HasTail() {
		first = "stop the primary and "
	}
	return fmt.Sprintf("%s is %s, and accepts no writes. If it is to replace the primary, %srun: "+
		"%s. For a test, use juno restore --sandbox", g.Dir, what, first,
		g.takeover(g.address(), c, func(s string) string { return s }))
}

// DescribeCopyBriefly is DescribeCopy in one sentence, and without paths, for a status that clients
// can read.
func (g *Guard) DescribeCopyBriefly() string {
	why := "it is a backup, a restored copy or a standby"
	if copymark.IsDisplaced(g.FS, g.Dir) {
		why = "its files were copied or moved"
	}
	return why + ", so it accepts no writes until " + g.takeover(g.address(), g.Last(),
		func(path string) string {
			if path == g.Dir {
				return "DIR"
			}
			return "ARCHIVE"
		})
}

// IsMoved reports whether a directory has the files of a primary that was closed cleanly, as after
// a move to another disk. It then has every entry that the primary had acknowledged.
func (g *Guard) IsMoved() bool {
	return (copymark.IsDisplaced(g.FS, g.Dir) || copymark.IsDuplicate(g.FS, g.Dir)) &&
		!copymark.IsMarked(g.FS, g.Dir) && !copymark.IsUnclosed(g.FS, g.Dir)
}

// MarkUnclosed marks the files of a primary that was running or had crashed when they were copied,
// so that IsMoved is false for them. The caller has the directory's lock, and has not opened the
// log at logPath yet, because closing that would hide the difference.
func (g *Guard) MarkUnclosed(logPath string) error {
	switch {
	case !g.IsMoved() || !g.Alone() || wal.WasClosed(g.FS, logPath):
		return nil
	case copymark.IsDisplaced(g.FS, g.Dir):
		return copymark.Set(g.FS, g.Dir)
	case copymark.HasOtherFiles(g.FS, g.Dir):
		return copymark.MarkUnclosed(g.FS, g.Dir)
	}
	return nil // the duplicate's own node has crashed
}

// TakeoverCommand returns the command that makes a copy of a single-node ledger the primary. source
// is the archive that the copy was restored from, or empty. It counts if the copy has no archive.
// quote prepares a path for a shell.
func (g *Guard) TakeoverCommand(
	ctx context.Context, source string, quote func(string) string,
) string {
	if archive := g.Replacement(ctx); archive != "" {
		return "juno promote " + quote(g.Dir) + " --archive " + quote(archive) + " --accept-loss"
	}
	address := cmp.Or(g.address(), source)
	return g.takeover(address, g.compare(ctx, address, quick), quote)
}

// takeover returns the command that makes a copy the primary. c is the comparison with the copy's
// archive, whose address may be empty.
func (g *Guard) takeover(address string, c *Comparison, quote func(string) string) string {
	command := "juno promote " + quote(g.Dir)
	hasNone := address == "" && !IsBound(g.FS, g.Dir)
	if g.Archive == "" && !hasNone {
		command += " --archive " + quote(cmp.Or(redact.Location(address), "ARCHIVE"))
	} else if source := g.Source(); hasNone && source != "" && !g.IsMoved() {
		command += " --archive " + quote(source)
	}
	// An archive that is empty or out of reach may have a tail, in which a primary still commits.
	lacksTail := hasNone || c.HasFiles() && !c.HasTail()
	if lacksTail && (!g.IsMoved() || c.Behind()) {
		command += " --accept-loss"
	}
	return command
}

// CheckCopy returns a juno.ErrReadOnly for a copy of a single-node ledger. It does not ask the
// archive.
func (g *Guard) CheckCopy() error {
	if !copymark.IsSet(g.FS, g.Dir) || !g.Alone() {
		return nil
	}
	return &refusal{reason: g.DescribeCopy()}
}
