package takeover

import (
	"fmt"
	"strings"
)

// This file has the remedies, which are the parts of messages that tell an operator what to run.

// promote returns the command that makes a directory the primary of the compared archive.
func (c *Comparison) promote(dir string) string {
	if c.configured {
		return "juno promote " + dir
	}
	return fmt.Sprintf("juno promote %s --archive %s", dir, c.archive)
}

// abandon returns the command that keeps the directory's history, and gives up the archive's other
// entries.
func (c *Comparison) abandon() string { return c.promote(c.dir) + " --abandon" }

// keep is the remedy that keeps the directory's history and gives up the archive's. A cluster has
// no timelines, so it needs a new archive instead. The restore fetches the entries that a shortened
// log has dropped, with which the new archive then begins.
func (c *Comparison) keep() string {
	if c.alone {
		return "stop both directories and run: " + c.abandon()
	}
	return fmt.Sprintf("stop the nodes, and begin a new archive in an empty location: juno "+
		"restore %s COPY && juno archive COPY --to NEWARCHIVE. Then name that archive in the "+
		"settings and flags of every node, and start the nodes", c.dir)
}

// switchOver is the remedy that makes a directory the primary, after commands that prepare it. It
// begins with a round of the other writer, whose newest entries are only there.
func (c *Comparison) switchOver(dir string, prepare ...string) string {
	return "stop the other writer, whose directory is OTHER, and run on its machine: " +
		"juno archive OTHER --to " + c.archive + ". Then run here: " +
		strings.Join(append(prepare, c.promote(dir)), " && ") +
		". If OTHER is lost, leave out the first command"
}

// catchUp is the remedy for a directory whose log the archive continues.
func (c *Comparison) catchUp() string {
	if c.stray(c.Tip+1).First > 0 { // a promotion appends no entries of such a writer
		return c.switchOver(c.dir, c.scrub())
	}
	return c.switchOver(c.dir)
}

// scrub returns the command that appends the archive's later entries, whoever has written them.
func (c *Comparison) scrub() string { return "juno scrub " + c.dir + " --from " + c.archive }

// adopt is the remedy for a directory that has entries which the archive's history lacks.
func (c *Comparison) adopt() string {
	if !c.alone {
		return "juno recover, with the archive as the only source"
	}
	keys := c.dir
	// An overruled directory may have a key that was replaced, so the keys must come from the other
	// one.
	if c.overruled {
		keys = "OTHER"
	}
	restore := "juno restore " + c.archive + " NEWDIR --keys " + keys
	// If the archive's history is a stray writer's, the restore must name that writer.
	if w, taken := c.writers.Of(c.Fork); taken && len(c.writers.Confirming(w)) == 0 {
		restore += " --writer " + w.String()
	}
	return c.switchOver("NEWDIR", restore)
}

// waysOut names the remedies of a fork.
func (c *Comparison) waysOut() string {
	switch {
	case c.fenced():
		return "Another copy has taken over, so do not write here. To fail " +
			"back, " + c.adopt() + ". Only if that copy was a mistake, " + c.keep()
	case c.awaitsRecord() && c.stray(c.Fork).First == 0:
		return fmt.Sprintf("The next round completes the promotion, and abandons those entries: "+
			"juno archive %s --to %s", c.dir, c.archive)
	}
	return "To keep this history, " + c.keep() + ". To keep the archive's history, " + c.adopt()
}

// describeFence is Describe for a directory that a record or a fence file has fenced.
func (c *Comparison) describeFence() string {
	w := c.fencedBy
	// The fence comes from a fence file, and the archive does not have the new writer's entries.
	if c.listed && (c.lost || !c.isBranched()) {
		return fmt.Sprintf("another copy has taken over at entry %d, and the archive %s lacks its "+
			"entries, so do not write to %s. Run juno archive beside that copy, and send it the "+
			"later commands again. Only if that copy was a mistake or is lost, %s", w.First,
			c.archive, c.dir, c.keep())
	}
	found := fmt.Sprintf(" If %s was only a test copy, you can delete it.", c.dir)
	failBack := c.catchUp()
	if first := c.FirstAbandoned(); first > 0 {
		found = fmt.Sprintf(" Its entries %d to %d are abandoned: list them with juno log %s "+
			"--from %[1]d, and send the applications' commands among them to the primary again. "+
			"Keep %[3]s until you have done so.", first, c.Tip, c.dir)
		failBack = c.adopt()
	}
	return fmt.Sprintf("another copy has taken over at entry %d, as writer %s of the archive %s, "+
		"so do not write to %s.%s To have a "+
		"standby here, run: juno restore %[3]s NEWDIR --update --follow --keys %[4]s. To have the "+
		"primary here, %[6]s. Only if the other copy took over by mistake, %[7]s",
		w.First, w, c.archive, c.dir, found, failBack, c.keep())
}
