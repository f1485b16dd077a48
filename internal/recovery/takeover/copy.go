package takeover

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"

	"juno/internal/directory/copymark"
	"juno/internal/text/redact"
)

// DescribeCopy says that the directory, a copy of a single-node ledger, accepts no writes, and
// names the command that makes it the primary.
func (g *Guard) DescribeCopy() string {
	what := "a copy"
	if !copymark.IsMarked(g.FS, g.Dir) {
		what = fmt.Sprintf("a copy (%s shows that its files were copied, or moved to another "+
			"disk, or that file is damaged)", filepath.Join(g.Dir, copymark.IdentityName))
	}
	command, needsStop := g.takeover(g.address(), g.Last(), func(s string) string { return s })
	if needsStop {
		command = "stop the primary and run: " + command
	} else {
		command = "run: " + command
	}
	return fmt.Sprintf("%s is %s, and accepts no writes. If it is to replace the primary, %s. For "+
		"a test, use juno restore --sandbox", g.Dir, what, command)
}

// TakeoverCommand returns the command that makes a copy of a single-node ledger the primary. source
// is the archive that the copy was restored from, or empty. It counts if the copy has no archive.
// quote prepares a path for a shell.
func (g *Guard) TakeoverCommand(
	ctx context.Context, source string, quote func(string) string,
) string {
	address := cmp.Or(g.address(), source)
	command, _ := g.takeover(address, g.compare(ctx, address, quick), quote)
	return command
}

// takeover returns the command that makes a copy the primary, and whether the operator must stop
// the old primary first. c is the comparison with the copy's archive, whose address may be empty. A
// copy with an archive needs a promotion, because only that catches up and replaces the old
// primary.
func (g *Guard) takeover(
	address string, c *Comparison, quote func(string) string,
) (command string, needsStop bool) {
	if address == "" && !IsBound(g.FS, g.Dir) {
		return "juno resume " + quote(g.Dir) + " --accept-loss", true
	}
	command = "juno promote " + quote(g.Dir)
	if g.Archive == "" {
		command += " --archive " + quote(cmp.Or(redact.Location(address), "ARCHIVE"))
	}
	// An archive that is empty or out of reach may have a tail, in which a primary still commits.
	if c.HasFiles() && !c.HasTail() {
		return command + " --accept-loss", true
	}
	return command, false
}

// CheckCopy returns a juno.ErrReadOnly for a copy of a single-node ledger. It does not ask the
// archive.
func (g *Guard) CheckCopy() error {
	if !copymark.IsSet(g.FS, g.Dir) || !g.Alone() {
		return nil
	}
	return &refusal{reason: g.DescribeCopy()}
}
