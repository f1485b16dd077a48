package node

import (
	"fmt"
	"path/filepath"
	"strings"

	"juno"
	"juno/db"
	"juno/internal/directory/rejection"
	"juno/internal/sys/vfs"
)

// A node with a wrong state may have told clients and feeds that a payment was refused, although
// the ledger has made it. A rebuild or a reset deletes the only record of those outcomes. So the
// node stores them first. Once the voters have confirmed a new state, it lists the entries for
// which that state has another result.

const (
	// outcomesLoggedMax limits the warnings about wrong outcomes. The file outcomesName lists all
	// of them.
	outcomesLoggedMax = 100
	outcomesName      = "outcomes.txt"
)

// loadOutcomes reads the outcomes that an earlier run has stored.
func (c *stateCheck) loadOutcomes() {
	var err error
	if c.reported, err = rejection.ReadOutcomes(c.fsys, c.dir.Path); err != nil {
		c.warn(fmt.Sprintf("the outcomes of a rejected state cannot be compared: %v; delete that "+
			"file", err))
	}
}

// storeOutcomes keeps the results of the current state that the voters have not confirmed. dir is
// the folder of the quarantine.
func (c *stateCheck) storeOutcomes(dir string) {
	// Keep the outcomes that are already stored. They are from the state that the clients saw,
	// whereas the current state may already be rebuilt.
	if c.reported != nil {
		return
	}
	s := c.db()
	last := s.Applied()
	o := &rejection.Outcomes{
		Folder: filepath.Base(dir), First: max(c.confirmed+1, s.FirstEntry()),
	}
	if last >= o.First+rejection.OutcomesMax {
		c.warn(fmt.Sprintf("the outcomes of entries %d to %d will not be compared: there are too "+
			"many", o.First, last-rejection.OutcomesMax))
		o.First = last - rejection.OutcomesMax + 1
	}
	for index := o.First; index <= last; index++ {
		r, err := s.Result(index)
		if err != nil {
			c.warn(fmt.Sprintf("the outcomes of entries %d to %d will not be compared: %v", index,
				last, err))
			break
		}
		o.All = append(o.All, rejection.OutcomeOf(&r))
	}
	c.reported = o
	if err := rejection.WriteOutcomes(c.fsys, c.dir.Path, o); err != nil {
		c.warn(fmt.Sprintf("store the outcomes of the rejected state: %v", err))
	}
}

// compareOutcomes lists the stored outcomes that were wrong, once the state has all their entries.
// The voters must have confirmed the state.
func (c *stateCheck) compareOutcomes() {
	o := c.reported
	if o == nil || c.db().Applied() < o.Last() {
		return
	}
	c.reported = nil
	err := c.listWrongOutcomes(wrongOutcomes(o, c.db()), o.Folder)
	if err == nil { // Otherwise the next start tries again.
		err = rejection.ClearOutcomes(c.fsys, c.dir.Path)
	}
	if err != nil {
		c.warn(fmt.Sprintf("list the wrong outcomes: %v", err))
	}
}

// wrongOutcomes returns a line for each entry that has another result in the right state.
func wrongOutcomes(reported *rejection.Outcomes, right *db.Ledger) (lines []string) {
	for i, before := range reported.All {
		index := reported.First + juno.Index(i)
		r, err := right.Result(index)
		switch now := rejection.OutcomeOf(&r); {
		case err != nil:
			// A state that begins at a later snapshot has no results of the entries before it.
			lines = append(lines, fmt.Sprintf("entry %d was %s here, and cannot be compared: %v",
				index, before, err))
		case now.Code != before.Code:
			lines = append(lines, fmt.Sprintf("entry %d was %s here, and is %s", index, before,
				now))
		case now != before:
			lines = append(lines, fmt.Sprintf("entry %d was %s here, with another value or other "+
				"effects than it has", index, before))
		}
	}
	return lines
}

// listWrongOutcomes logs lines, and writes them into a folder of the quarantine.
func (c *stateCheck) listWrongOutcomes(lines []string, folder string) error {
	if len(lines) == 0 {
		return nil
	}
	for _, line := range lines[:min(len(lines), outcomesLoggedMax)] {
		c.warn("wrong outcome: " + line)
	}
	dir := filepath.Join(c.dir.Path, quarantineName, filepath.Base(folder))
	if err := vfs.MkdirAllSync(c.fsys, dir); err != nil {
		return err
	}
	path := filepath.Join(dir, outcomesName)
	if err := vfs.WriteFile(c.fsys, path, []byte(strings.Join(lines, "\n")+"\n")); err != nil {
		return err
	}
	c.warn(fmt.Sprintf("clients and feeds of this node may have got the wrong outcomes that %s "+
		"lists; their number is %d", path, len(lines)))
	return nil
}
