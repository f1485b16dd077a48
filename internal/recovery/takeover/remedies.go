package takeover

import (
	"fmt"
	"strings"
)

// This file has the remedies, which are the parts of messages that tell an operator what to run.

// promote returns the command that makes a directory the primary of the compared archive.
func (c *Comparison) promote(dir string) string {
	command := "juno promote " + dir
	if !c.configured {
		command += " --archive " + c.archive
	}
	if !c.HasTail() {
		command += " --accept-loss"
	}
	return command
}

// abandon returns the command that keeps the directory's history, and leaves the archive.
func (c *Comparison) abandon() string { return "juno promote " + c.dir + " --accept-loss" }

// keep is the remedy that keeps the directory's history and gives up the archive's. Either kind of
// ledger then needs a new archive. The restore fetches the entries that a shortened log has
// dropped, with which the new archive begins.
func (c *Comparison) keep() string {
	if c.alone {
		return "stop both directories, and leave this archive for a new one: " + c.abandon()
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
func (c *Comparison) catchUp() string { return c.switchOver(c.dir) }

// adopt is the remedy for a directory that has entries which the archive's history lacks.
func (c *Comparison) adopt() string {
	if !c.alone {
		return "juno recover, with the archive as the only source"
	}
	restore := "juno restore " + c.archive + " NEWDIR --keys " + c.dir
	// If the archive's history is a stray writer's, the restore must name that writer.
	if w, taken := c.writers.Of(c.Fork); taken && len(c.writers.Confirming(w)) == 0 {
		restore += " --writer " + w.String()
	}
	return c.switchOver("NEWDIR", restore)
}

// waysOut names the remedies of a fork.
func (c *Comparison) waysOut() string {
	if c.fenced() {
		return "Another copy has taken over, so do not write here. To fail " +
			"back, " + c.adopt() + ". Only if that copy was a mistake, " + c.keep()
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
		"standby here, run: juno restore %[3]s NEWDIR --keys %[4]s && juno gateway NEWDIR "+
		"--archive %[3]s --standby. To have the primary here, %[6]s. Only if the other copy "+
		"took over by mistake, %[7]s",
		w.First, w, c.archive, c.dir, found, failBack, c.keep())
}
