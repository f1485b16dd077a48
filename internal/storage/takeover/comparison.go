package takeover

import (
	"cmp"
	"fmt"
	"slices"

	"juno"
	"juno/internal/storage/archivefile"
	"juno/internal/storage/halt"
	"juno/internal/storage/lineage"
	"juno/verify"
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

	ledger        juno.ClusterID
	dir, archive  string
	alone, copied bool
	writers       lineage.Writers // of the archive
	halts         halt.Archive
	order         lineage.Order   // of the directory, or zero
	own           lineage.Writers // of the directory
	ahead         *evidence       // of entries after Tip, or nil
	fencedBy      lineage.Writer  // of a promotion record or a signed fence file, or zero
	lost          bool            // the archive has had the entries of that writer
	resumed       lineage.Writer  // that an earlier comparison has proven, or zero
	successor     juno.ClusterID  // that has superseded the ledger, or zero
	missing       error           // why the entries of a predecessor cannot be read
	// unknownFence is the damage of the file that stores a fence, if the archive could not be
	// compared either. Nothing then shows whether the directory is fenced.
	unknownFence error

	exact      bool   // the entry before Fork is proven to agree
	location   string // of the archive, whatever the working directory is
	configured bool   // the setting archive names it
	listed     bool   // it has answered, although it may be empty
	// timeline is the winner, and markers are the names that it shows. It is nil without an answer.
	timeline *archivefile.Timeline
	markers  []string
	// archived is the newest memberships in the archive; nil unless a record may have to be signed.
	archived *verify.Memberships
	// overruled says that the directory's order is void, because it lacks one of them.
	overruled bool
}

// Behind reports whether the archive is proven to go on after the log.
func (c *Comparison) Behind() bool { return c.Proven > c.Tip }

// otherWriter computes Other. That writer can begin within the log, since two directories that
// start at the same ledger time write the same entry. A copy may just not know its own writer.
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
func (c *Comparison) overtaken() bool { return c.alone && c.Behind() && c.Other.First > 0 }

// superseded reports whether a copy has taken over from a directory that is itself a writer.
func (c *Comparison) superseded() bool { return c.overtaken() && !c.copied }

func (c *Comparison) differs() bool { return c.Fork > 0 || c.superseded() || c.fencedBy.First > 0 }

// NeedsResume reports whether an operator has resumed another directory since a copy was made.
func (c *Comparison) NeedsResume() bool {
	w := cmp.Or(c.writers.UpTo(c.Proven).LastResumed(), c.resumed)
	return c.copied && w.First > 0 && w.First >= c.Tip && !slices.Contains(c.own, w)
}

// stopped reports whether a takeover keeps the directory from writing, also after a resume.
func (c *Comparison) stopped() bool {
	lacksOwn := c.copied || c.Other.First > c.Tip+1
	return c.fenced() || (c.overtaken() && c.Fork == 0 && lacksOwn && !c.awaitsRecord())
}

// fenced reports whether the archive's other history is that of a writer whom an operator has
// resumed since the directory's own began, or since the fork.
func (c *Comparison) fenced() bool {
	if c.fencedBy.First > 0 {
		return true
	}
	if !c.alone || c.Fork == 0 && !c.overtaken() {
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

// Problem says why the ledger is not healthy; nothing if it is.
func (c *Comparison) Problem() string {
	if !c.differs() {
		return ""
	}
	return c.Describe()
}

// Describe says how the two differ, and what to do; nothing if they agree.
func (c *Comparison) Describe() string {
	switch {
	case c.overruled:
		return fmt.Sprintf("another copy has changed the node's key or the membership, and %s "+
			"lacks that change, so do not write here. To fail back, %s", c.dir, c.adopt())
	case c.fencedBy.First > 0:
		return c.describeFence()
	case c.Fork > 0:
		return fmt.Sprintf("forked from the archive %s: entries %d to %d here differ from its "+
			"entries %d to %d. %s", c.archive, c.Fork, c.Tip, c.Fork, c.Claimed, c.waysOut())
	case c.Behind() && c.Other.First > 0:
		return fmt.Sprintf("another copy has taken over: the archive %s has entries %d to %d of "+
			"writer %s, and %s ends with entry %d. To continue here with those entries, %s. Only "+
			"if that copy was a mistake, %s", c.archive, c.Other.First, c.Claimed, c.Other, c.dir,
			c.Tip, c.catchUp(), c.keep())
	case c.Behind():
		return fmt.Sprintf("%s ends with entry %d, and its archive %s has entries up to %d",
			c.dir, c.Tip, c.archive, c.Claimed)
	case c.Err != nil && c.Tip > 0:
		return fmt.Sprintf("the archive cannot show whether %s is the newest copy of the ledger, "+
			"so a promotion of another copy cannot be seen; unless nothing was archived yet, an "+
			"older copy would fork the ledger: %v", c.dir, c.Err)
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
