package takeover

import (
	"context"

	"juno"
)

// This file says which entries of a fenced directory must not count as evidence. They have valid
// signatures, so no verifier can tell them from the entries that have replaced them.

// replacedFrom returns the first index that belongs to another writer's history, or 0 if the
// directory is not fenced. Where the comparison is not exact, it returns the earliest candidate.
func (c *Comparison) replacedFrom() (first juno.Index) {
	if !c.fenced() {
		return 0
	}
	foreign := c.writers.Other(c.own, 0, c.Claimed)
	if foreign.First > 0 && c.copied && c.Fork == 0 {
		// A copy may not know the writer of its own entries, which agree with the archive.
		foreign = c.Other
	}
	for _, index := range []juno.Index{c.Fork, c.fencedBy.First, foreign.First} {
		if index > 0 && (first == 0 || index < first) {
			first = index
		}
	}
	return first
}

// IsAbandoned reports whether the directory is fenced, and the history of the new writer lacks the
// entry. If this process has not compared the log with the archive yet, it does so now.
func (g *Guard) IsAbandoned(ctx context.Context, index juno.Index) bool {
	if g.last.Load() == nil && g.canBeFenced() {
		g.Check(ctx)
	}
	first := g.Last().replacedFrom()
	return first > 0 && index >= first
}

// Fence describes the fence of a directory and its remedies, or returns "" if there is none. It
// asks the archive, and writes nothing. A copy that is merely older than the takeover gets "",
// because every backup is older than something, and its entries are still the ledger's.
func (g *Guard) Fence(ctx context.Context) string {
	if !g.canBeFenced() {
		return ""
	}
	c := g.compare(ctx, g.address(), quick)
	if !c.fenced() {
		c.recall(g.known())
	}
	if !c.fenced() || c.copied && c.replacedFrom() > c.Tip {
		return ""
	}
	return c.Describe()
}

// canBeFenced reports whether the directory is that of a single node whose archive is only a
// backup. A directory that commits through the tail logs no entry that a takeover could abandon.
func (g *Guard) canBeFenced() bool {
	return g.address() != "" && g.Alone() && !IsBound(g.FS, g.Dir)
}
