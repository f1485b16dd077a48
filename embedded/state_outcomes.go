package embedded

import (
	"fmt"
	"path/filepath"
	"strings"

	"juno"
	"juno/db"
	"juno/vfs"
)

// A node with a wrong state may have told clients and feeds that a payment was refused, although
// the ledger has made it. The rebuild deletes the only record of those answers, so the node notes
// them before, and lists the entries for which the new state has another result.

const (
	// outcomesComparedMax bounds the memory and the delay of the rebuild. The voters confirm a
	// state every few seconds, so fewer entries are in doubt unless the node has just started.
	outcomesComparedMax = 500_000
	// outcomesLoggedMax bounds the lines of the log. The file outcomesName has all.
	outcomesLoggedMax = 100
	outcomesName      = "outcomes.txt"
)

// notedOutcome is what a comparison needs of a result.
type notedOutcome struct {
	code juno.Code // empty for an applied command
	hash juno.Hash
}

func outcomeOf(r *juno.Result) notedOutcome { return notedOutcome{r.Code, r.Hash()} }

// String implements fmt.Stringer.
func (o notedOutcome) String() string {
	if o.code == "" {
		return "applied"
	}
	return "refused with " + string(o.code)
}

// notedOutcomes are the results of consecutive entries in a rejected state.
type notedOutcomes struct {
	first juno.Index
	all   []notedOutcome
}

// noteOutcomes reads the results that the voters have not confirmed from the current state.
func (l *Ledger) noteOutcomes() notedOutcomes {
	s := l.db()
	last := s.Applied()
	noted := notedOutcomes{first: max(l.check.confirmed+1, s.FirstEntry())}
	if last >= noted.first+outcomesComparedMax {
		l.warn(fmt.Sprintf("the outcomes of entries %d to %d are not compared after the rebuild: "+
			"there are too many", noted.first, last-outcomesComparedMax))
		noted.first = last - outcomesComparedMax + 1
	}
	for index := noted.first; index <= last && l.derived.ctx.Err() == nil; index++ {
		r, err := s.Result(index)
		if err != nil {
			l.warn(fmt.Sprintf("the outcomes of entries %d to %d are not compared after the "+
				"rebuild: %v", index, last, err))
			break
		}
		noted.all = append(noted.all, outcomeOf(&r))
	}
	return noted
}

// differences returns a line for each entry that has another result in a rebuilt state.
func (n notedOutcomes) differences(rebuilt *db.Ledger) (lines []string) {
	for i, before := range n.all {
		index := n.first + juno.Index(i)
		r, err := rebuilt.Result(index)
		switch now := outcomeOf(&r); {
		case err != nil:
			// A rebuild from a later snapshot has no results of the entries before it.
			lines = append(lines, fmt.Sprintf("entry %d was %s here, and cannot be compared: %v",
				index, before, err))
		case now.code != before.code:
			lines = append(lines, fmt.Sprintf("entry %d was %s here, and is %s", index, before,
				now))
		case now.hash != before.hash:
			lines = append(lines, fmt.Sprintf("entry %d was %s here, with another value or other "+
				"effects than it has", index, before))
		}
	}
	return lines
}

// reportWrongOutcomes logs the entries whose result the rebuild has changed, and writes them into
// the folder of the quarantine.
func (l *Ledger) reportWrongOutcomes(noted notedOutcomes, dir string) {
	// If the rebuild has failed, the node stops, and there is nothing to compare with.
	if l.db().Err() != nil {
		return
	}
	lines := noted.differences(l.db())
	if len(lines) == 0 {
		return
	}
	for _, line := range lines[:min(len(lines), outcomesLoggedMax)] {
		l.warn("wrong outcome: " + line)
	}
	path := filepath.Join(dir, outcomesName)
	if err := vfs.WriteFile(l.fsys, path, []byte(strings.Join(lines, "\n")+"\n")); err != nil {
		l.warn(fmt.Sprintf("list the %d wrong outcomes: %v", len(lines), err))
		return
	}
	l.warn(fmt.Sprintf("clients and feeds of this node may have got the wrong outcomes that %s "+
		"lists; their number is %d", path, len(lines)))
}
