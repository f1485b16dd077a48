package takeover

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/storage/halt"
	"juno/internal/storage/lineage"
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
	own           lineage.Writers // of the directory
	ahead         *evidence       // of entries after Tip, or nil
	fencedBy      lineage.Writer  // of a signed fence file, or zero
	lost          bool            // the archive has had the entries of that writer
	resumed       lineage.Writer  // that an earlier comparison has proven, or zero
	successor     juno.ClusterID  // that has superseded the ledger, or zero
	missing       error           // why the entries of a predecessor cannot be read
	// unknownFence is the damage of the file that stores a fence, if the archive could not be
	// compared either. Nothing then shows whether the directory is fenced.
	unknownFence error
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
	return c.fenced() || c.overtaken() && c.Fork == 0 && (c.copied || c.Other.First > c.Tip+1)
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
	return slices.ContainsFunc(c.writers, func(w lineage.Writer) bool {
		return w.Resumed && !slices.Contains(c.own, w) && since <= w.First && w.First <= c.Proven
	})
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
	case c.fencedBy.First > 0:
		return fmt.Sprintf("another copy has taken over with juno resume at entry %d, and the "+
			"archive lacks its entries, so do not write to %s. Run juno archive beside that copy, "+
			"and send it the later commands again. Only if that copy was a mistake or is lost: "+
			"stop it, and remove the file fence-%s* from the archive %s", c.fencedBy.First, c.dir,
			c.fencedBy, c.archive)
	case c.Fork > 0:
		return fmt.Sprintf("forked from the archive %s: entries %d to %d here differ from its "+
			"entries %d to %d. %s", c.archive, c.Fork, c.Tip, c.Fork, c.Claimed, c.waysOut())
	case c.Behind() && c.Other.First > 0:
		return fmt.Sprintf("another copy has taken over: the archive %s has entries %d to %d of "+
			"writer %s, and %s ends with entry %d. To continue here with those entries, %s. Only "+
			"if that copy was a mistake, %s", c.archive, c.Other.First, c.Claimed, c.Other, c.dir,
			c.Tip, c.switchOver(c.dir, "juno scrub "+c.dir+" --from "+c.archive),
			keep(c.Other.First))
	case c.Behind():
		return fmt.Sprintf("%s ends with entry %d, and the archive of the settings has entries up "+
			"to %d", c.dir, c.Tip, c.Claimed)
	case c.Err != nil && c.Tip > 0:
		return fmt.Sprintf("the archive cannot show whether %s is the newest copy of the ledger; "+
			"unless nothing was archived yet, an older one would fork it: %v", c.dir, c.Err)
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

// keep is the remedy that keeps this history, which the archive has before an entry.
func keep(before juno.Index) string {
	return fmt.Sprintf("copy the archive's files that end before entry %d to a new location, "+
		"set archive to that and restart", before)
}

// switchOver is the remedy that makes a directory the writer, after commands that give it the
// archive's entries. It begins with a round of the other writer, whose newest ones are only there.
func (c *Comparison) switchOver(dir string, fetch ...string) string {
	const archive = "juno archive %s --to %s"
	steps := slices.Concat([]string{fmt.Sprintf(archive, "OTHER", c.archive)}, fetch,
		[]string{"juno resume " + dir, fmt.Sprintf(archive, dir, c.archive)})
	return "stop the other writer, whose directory is OTHER, and run: " +
		strings.Join(steps, " && ") + ". If OTHER is lost, leave out the first command"
}

func (c *Comparison) waysOut() string {
	keep := keep(cmp.Or(c.Fork, c.Tip+1))
	adopt := "juno restore " + c.archive + " NEWDIR --keys " + c.dir
	if w, taken := c.writers.Of(c.Fork); taken && len(c.writers.Confirming(w)) == 0 {
		adopt += " --writer " + w.String()
	}
	adopt = c.switchOver("NEWDIR", adopt)
	if !c.alone {
		adopt = "juno recover, with the archive as the only source"
	}
	if c.fenced() {
		return "Another copy has taken over with juno resume, so do not write here. To fail " +
			"back, " + adopt + ". Only if that copy was a mistake, " + keep
	}
	return "To keep this history, " + keep + ". To keep the archive's: " + adopt
}
