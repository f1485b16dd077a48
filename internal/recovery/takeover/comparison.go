package takeover

import (
	"fmt"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/halt"
	"juno/internal/directory/lineage"
)

// Comparison is how a log relates to an archive. For example, with Tip 9, Proven 7 and Fork 5, both
// have the same entries up to 4, and then go on differently.
type Comparison struct {
	// Tip is the last committed entry of the log.
	Tip juno.Index
	// Claimed is the archive's last entry by the names of its files, and Proven the last whose
	// certificate was verified.
	Claimed, Proven juno.Index
	// Fork is the first entry that is proven to differ; 0 if none is.
	Fork juno.Index
	// Other is the first other writer of the entries after Tip; zero if there is none.
	Other lineage.Writer
	// Err says why the archive could not be compared.
	Err error

	ledger juno.ClusterID
	// dir is the path of the directory, and archive the archive's address as messages show it.
	dir, archive string
	// alone says that the directory belongs to the only voter, and copied that it is a copy.
	alone, copied bool
	// writers are the writers that the archive names, and halts its halts and resumes.
	writers lineage.Writers
	halts   halt.Archive
	// bound says that the directory writes only through the tail, which makes fences needless.
	bound bool
	// own are the writers of the directory's history.
	own lineage.Writers
	// ahead has the proven hashes of a file that extends beyond Tip, or is nil. Guard.Last compares
	// later entries with it.
	ahead *evidence
	// fencedBy is the writer whose promotion record or signed fence file fences the directory, or
	// zero.
	fencedBy lineage.Writer
	// lost says that the archive once had the entries of that writer, and that either it has lost
	// them or the log has another entry in place of the first.
	lost bool
	// successor is the ledger that has superseded this one, or zero.
	successor juno.ClusterID
	// missing says why the entries of a predecessor cannot be read, or is nil.
	missing error
	// unknownFence is the damage of the file that stores a fence, if the archive could not be
	// compared either. Nothing then shows whether the directory is fenced.
	unknownFence error

	depth depth
	// exact says that the entry before Fork is proven to agree, so Fork is the very first
	// difference.
	exact bool
	// location is the archive's address, independent of the working directory.
	location string
	// configured says that the "archive" setting names this archive.
	configured bool
	// seen says that the directory has seen its archive with files.
	seen bool
	// listed says that the archive has answered, although it may be empty.
	listed bool
	// timeline is the winning timeline, and markers has the names that its listing shows. Both are
	// nil if the archive has not answered.
	timeline *archivefile.Timeline
	markers  []string
}

// Behind reports whether the archive is proven to go on after the log.
func (c *Comparison) Behind() bool { return c.Proven > c.Tip }

// Answered reports whether the archive could be listed, although it may be empty.
func (c *Comparison) Answered() bool { return c.listed }

// KnownEnd returns Claimed if the whole archive was listed, and otherwise 0.
func (c *Comparison) KnownEnd() juno.Index {
	if c.depth < exhaustive || !c.listed {
		return 0
	}
	return c.Claimed
}

// otherWriter computes Other. The other writer can begin within the log, because two directories
// that start at the same ledger time write the same first entry. The loop finds such a writer: one
// that is later than the directory's own. A copy is exempt from that rule, because it may just not
// know the writer of its own entries.
func (c *Comparison) otherWriter() lineage.Writer {
	own, _ := c.own.Of(c.Tip + 1)
	for _, w := range c.writers.UpTo(c.Tip + 1) {
		later := w.First > own.First || w.First == own.First && w.Resumed && !own.Resumed
		if later && !c.copied && c.Claimed > c.Tip {
			return w
		}
	}
	return c.writers.Other(ownWriters(c.own, c.writers, c.Tip, c.copied), c.Tip, c.Claimed)
}

// overtaken reports whether another writer has continued the log of the only voter.
func (c *Comparison) overtaken() bool {
	return c.alone && !c.bound && c.Behind() && c.Other.First > 0
}

// superseded reports whether a copy has taken over from a directory that is itself a writer.
func (c *Comparison) superseded() bool { return c.overtaken() && !c.copied }

// differs reports whether the directory has forked from the archive, or has been replaced.
func (c *Comparison) differs() bool { return c.Fork > 0 || c.superseded() || c.fencedBy.First > 0 }

// stopped reports whether a takeover keeps the directory from writing until it is promoted. That
// is so if it is fenced. It is also so if another writer has continued its log without a fork, and
// it may lack entries of its own writer.
func (c *Comparison) stopped() bool {
	// If the other writer begins after the next entry, this directory's writer wrote that entry. A
	// copy may always be older than its original.
	lacksOwn := c.copied || c.Other.First > c.Tip+1
	return c.fenced() || (c.overtaken() && c.Fork == 0 && lacksOwn)
}

// fenced reports whether an operator has chosen another writer in the directory's place. Either a
// signed object says so, or the archive has another history with a resumed writer that the
// directory does not know. That writer must begin no earlier than the directory's own writer, or
// than the last entry before the fork.
func (c *Comparison) fenced() bool {
	if c.fencedBy.First > 0 {
		return true
	}
	if !c.alone || c.bound || c.Fork == 0 && !c.overtaken() {
		return false
	}
	own, _ := c.own.Of(c.Tip + 1)
	since := own.First
	if c.Fork > 0 {
		since = min(since, c.Fork-1)
	}
	w := c.lastResume()
	return w.First > 0 && !c.knows(w) && since <= w.First
}

// Problem describes how the directory has forked from the archive or has been replaced. It returns
// "" if the comparison shows neither.
func (c *Comparison) Problem() string {
	if !c.differs() {
		return ""
	}
	return c.Describe()
}

// Describe says how the log and the archive differ, and what to do. It returns "" if they agree.
func (c *Comparison) Describe() string {
	switch {
	case c.fencedBy.First > 0:
		return c.describeFence()
	case c.Fork > 0:
		return fmt.Sprintf("forked from the archive %s: entries %d to %d here differ from its "+
			"entries %d to %d. %s", c.archive, c.Fork, c.Tip, c.Fork, c.Claimed, c.waysOut())
	case c.Behind() && c.Other.First > 0 && !c.bound:
		return fmt.Sprintf("another copy has taken over: the archive %s has entries %d to %d of "+
			"writer %s, and %s ends with entry %d. To continue here with those entries, %s. Only "+
			"if that copy was a mistake, %s", c.archive, c.Other.First, c.Claimed, c.Other, c.dir,
			c.Tip, c.catchUp(), c.keep())
	case c.Behind():
		return fmt.Sprintf("%s ends with entry %d, and its archive %s has entries up to %d",
			c.dir, c.Tip, c.archive, c.Claimed)
	case c.Err != nil && c.Tip > 0:
		question := "That is normal before the first archive round. Otherwise, is"
		if c.seen {
			question = "Is"
		}
		return fmt.Sprintf("the archive cannot show whether %s is the newest copy of the ledger, "+
			"so a promotion of another copy cannot be seen. %s the archive mounted and reachable? "+
			"The cause: %v", c.dir, question, c.Err)
	}
	return ""
}

// MayBeFenced reports whether the only voter refuses to start because a damaged file may have held
// a fence.
func (c *Comparison) MayBeFenced() bool { return c.alone && c.unknownFence != nil }

func (c *Comparison) describeUnknownFence() string {
	return fmt.Sprintf("%v, and the archive %s cannot be compared: %v. %s", c.unknownFence,
		c.archive, c.Err, knownAdvice)
}
