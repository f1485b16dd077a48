package takeover

import (
	"fmt"
	"path/filepath"

	"juno/internal/storage/copymark"
)

// DescribeCopy says that the directory, a copy of a single-node ledger, accepts no writes, and
// names the command that makes it the primary.
func (g *Guard) DescribeCopy() string {
	what := "a copy"
	if !copymark.IsMarked(g.FS, g.Dir) {
		what = fmt.Sprintf("a copy (%s shows that its files were copied, or moved to another "+
			"disk, or that file is damaged)", filepath.Join(g.Dir, copymark.IdentityName))
	}
	return fmt.Sprintf("%s is %s, and accepts no writes. If it is to replace the primary, stop "+
		"the primary and run: %s. For a test, use juno restore --sandbox", g.Dir, what,
		g.TakeoverCommand())
}

// TakeoverCommand returns the command that makes a copy of a single-node ledger the primary. A copy
// with an archive needs a promotion, because only that catches up and replaces the old primary.
func (g *Guard) TakeoverCommand() string {
	address := g.address()
	if address == "" && IsBound(g.FS, g.Dir) {
		return "juno promote " + g.Dir + " --accept-loss"
	} else if address == "" {
		return "juno resume " + g.Dir
	}
	command := "juno promote " + g.Dir
	if g.Archive == "" {
		command += " --archive " + address
	}
	if c := g.Last(); c.HasFiles() && !c.HasTail() {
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
