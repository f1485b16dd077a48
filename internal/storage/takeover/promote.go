package takeover

import (
	"fmt"
	"slices"
	"strings"

	"juno/internal/storage/archivefile"
	"juno/internal/storage/lineage"
)

// decidePromotion is decide for juno promote. A fence alone does not stop it, because the operator
// replaces whoever is the primary now. Among other cases, it refuses if archived entries would be
// given up without --abandon or --force. tried says that the directory has tried to catch up, and
// failure is the error of that attempt.
func (g *Guard) decidePromotion(
	c *Comparison, intent Intent, tried bool, failure error,
) (step, error) {
	refused := func(format string, args ...any) (step, error) {
		return refuse, &refusal{reason: fmt.Sprintf(format, args...)}
	}
	// force and abandon are the command lines that the refusals suggest.
	force, abandon := g.promotion(intent|Force), g.promotion(intent|Abandon)
	switch stray := c.stray(c.Tip + 1); {
	case !g.Alone():
		return refused("%s is not the only voter of its ledger, and a cluster chooses its leader "+
			"itself; if it has lost its quorum, use juno recover", g.Dir)
	case g.Archive == "" && !intent.Has(Force):
		return refused("%s has no setting archive, so it can neither catch up nor fence the old "+
			"primary: add --archive ARCHIVE, or to go on without one: %s", g.Dir, force)
	case !c.HasFiles() && !intent.Has(Force):
		return refused("the archive %s cannot be used: %v. Is it mounted, and is the address "+
			"right? If you cannot wait for it, you can go on without its newest entries, and "+
			"without fencing the old primary: %s", c.archive, c.Err, force)
	case c.fault() != nil && !intent.Has(Force):
		return refused("%v. To go on all the same: %s", c.fault(), force)
	case intent.Has(Abandon):
		// The remaining cases protect archived entries, which the operator has chosen to give up.
	case c.Fork > 0:
		return refused("entries %d to %d of %s differ from entries %[1]d to %[4]d of the archive "+
			"%s. To keep the archive's entries and give up the entries of %[3]s, %[6]s. To keep "+
			"the entries of %[3]s and abandon the archive's entries: %[7]s", c.Fork, c.Tip, g.Dir,
			c.Claimed, c.archive, c.adopt(), abandon)
	case stray.First > 0:
		return refused("entries %d to %d of the archive %s are of a copy that nobody "+
			"promoted (writer %s). To keep them: %s && %s. If that was a test copy: %s",
			stray.First, c.Claimed, c.archive, stray, c.scrub(), g.promotion(intent), abandon)
	case c.Claimed > c.Tip && !tried:
		return catchUp, ErrBehind
	case c.Claimed > c.Tip:
		return refuse, c.cannotAppend(failure, abandon)
	// The archive has lost the files of a takeover after the end of the log, so the directory
	// cannot catch up with those entries.
	case c.lost && c.fencedBy.First > c.Tip:
		return refused("%s", c.Describe())
	case c.Err != nil && c.Proven < c.Claimed && !intent.Has(Force):
		return refused("entries %d to %d of the archive %s cannot be compared: %v. To go on all "+
			"the same: %s", c.Proven+1, c.Claimed, c.archive, c.Err, force)
	}
	if err := g.checkSigner(c); err != nil {
		return refuse, err
	}
	return fence, nil
}

// promotion returns the command line of a promotion.
func (g *Guard) promotion(intent Intent) string {
	command := "juno promote " + g.Dir
	if intent.Has(Abandon) {
		command += " --abandon"
	}
	if intent.Has(Force) {
		command += " --force"
	}
	return command
}

// checkSigner refuses a directory whose record would be invalid or overruled.
func (g *Guard) checkSigner(c *Comparison) error {
	own, err := g.loggedMembers()
	if err != nil {
		return err
	}
	if c.archived != nil && !archivefile.HasChanges(own, c.archived) {
		return &refusal{reason: fmt.Sprintf("the archive has a change of the node's key or of the "+
			"membership that %s lacks, and no promotion can abandon that. Make a new copy with "+
			"the present keys: juno restore %s NEWDIR --keys KEYS && juno promote NEWDIR", g.Dir,
			c.archive)}
	}
	if voters := own.Newest().Config().Voters; !g.HasKey(voters[0].Public) {
		return &refusal{reason: fmt.Sprintf("the node's key was replaced, and %s has the old one. "+
			"Make a new copy with the present keys: juno restore %[1]s NEWDIR --keys KEYS && juno "+
			"promote NEWDIR", g.Dir)}
	}
	return nil
}

// newOrder returns the order for the new writer w. before has the directory's earlier writers.
func (g *Guard) newOrder(c *Comparison, before lineage.Writers, w lineage.Writer) lineage.Order {
	// The record of an earlier attempt can still arrive, and must not fence the directory.
	last, _ := lineage.LastOrder(g.FS, g.Dir) // a damaged order is replaced
	o := lineage.Order{Writer: w, Replaces: append(last.Replaces, last.Writer), Promoted: true}
	// remembered is the newest promotion record that the directory has seen in the archive, or nil.
	remembered := g.remembered(g.Archive)
	// A promotion replaces every writer that the operator could see: in the directory, in the
	// archive, in the stored fence, in the remembered record and in the names of fence files.
	k := g.known()
	o.Replaces = slices.Concat(o.Replaces, before, c.writers, lineage.Parse(k.Writers+" "+k.Fence))
	if remembered != nil {
		o.Replaces = append(o.Replaces, remembered.Writer())
	}
	for _, name := range c.markers {
		fencing := lineage.Parse(strings.TrimPrefix(name, fencePrefix(g.Ledger)))
		o.Replaces = append(o.Replaces, fencing...)
	}
	for _, t := range archivedTakeovers(g.Ledger, c.markers) {
		o.Replaces = append(o.Replaces, t.Writer)
	}
	return o
}
