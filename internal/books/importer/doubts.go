package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
)

// How many doubts, and how many entries of one, are named one by one.
const doubtsMax, namedEntriesMax = 10, 4

const planRemedy = "write the verdicts with --plan FILE, edit them, and give --decisions FILE"

// claim returns what the first row of some evidence may be.
func (e *evidence) claim() string {
	var names []string
	for _, it := range e.entries[:min(len(e.entries), namedEntriesMax)] {
		name := it.name()
		if e.reason == reversedEntry && it.isVoid() && !it.isReversal() {
			name = "the reversed " + name
		}
		names = append(names, name)
	}
	if more := len(e.entries) - len(names); more > 0 {
		names = append(names, fmt.Sprint(more, " more"))
	}
	text := strings.Join(names, " and ")
	if len(e.entries) == 1 && e.register != nil {
		it := e.entries[0]
		text += fmt.Sprintf(": %s on %s", bookfile.Money(it.Amount, e.register.currency), it.Day)
		if it.Memo != "" && e.reason.certainty.isReported() {
			text += fmt.Sprintf(" %.40q", it.Memo)
		}
	}
	switch {
	case len(e.entries) > 1:
		text = "the sum of " + text
	case len(e.rows) > 1 && len(e.entries) == 1:
		text = fmt.Sprintf("one of %d rows that add up to %s", len(e.rows), text)
	case len(e.rows) > 1:
		text = fmt.Sprintf(", as may %d later ones", len(e.rows)-1)
	}
	return fmt.Sprintf(e.reason.claim, text)
}

// refuseDoubts returns the first refusal among the verdicts.
func (c *checker) refuseDoubts() error {
	refused := slices.DeleteFunc(c.doubts(), func(e *evidence) bool {
		return e.verdict != verdictRefuse
	})
	if len(refused) == 0 {
		return nil
	}
	e, more, flags := refused[0], "", "--match none posts all such rows"
	if e.fault != nil {
		return e.fault
	}
	if len(refused) > 1 {
		more = fmt.Sprintf(" (further doubts: %d)", len(refused)-1)
	}
	if e.reason.certainty <= likely {
		flags = "--match all links all such rows, and --match none posts them"
	}
	return fmt.Errorf("line %s may be %s%s: %s; %s", c.lineOf(e.rows[0].cell), e.claim(), more,
		planRemedy, flags)
}

// noteVerdicts reports the doubtful rows, and counts the others whose reason has a note.
func (c *checker) noteVerdicts() {
	c.noteDoubts(c.doubts())
	c.noteWeakLinks()
	c.noteOverdue()
	var reasons []*reason
	tallies := map[*reason]*tally{}
	for _, e := range c.evidence {
		if e.reason.certainty != distinct || c.known[e.rows[0].n] {
			continue
		}
		if tallies[e.reason] == nil {
			tallies[e.reason], reasons = new(tally), append(reasons, e.reason)
		}
		tallies[e.reason].addCell(e.rows[0].cell)
	}
	for _, r := range reasons {
		c.noteTally(*tallies[r], r.claim, "")
	}
	if c.unsearched {
		c.Notes = append(c.Notes, unsearchedNote)
	}
	if c.Matched > 0 && !c.atomic {
		c.Notes = append(c.Notes, fmt.Sprintf("matched rows are not linked below rules version "+
			"%d, so another statement can match their entries again", juno.RulesAtomic))
	}
}

func (c *checker) noteDoubts(doubts []*evidence) {
	for _, e := range doubts[:min(len(doubts), doubtsMax)] {
		c.Notes = append(c.Notes, fmt.Sprintf("line %s is posted, and may be %s",
			c.lineOf(e.rows[0].cell), e.claim()))
	}
	if more := len(doubts) - doubtsMax; more > 0 {
		c.Notes = append(c.Notes, fmt.Sprintf("so are %d further rows", more))
	}
	if len(doubts) > 0 {
		c.Notes = append(c.Notes, "if such rows are already in the books, "+
			c.remedy("reverse one entry of each pair"))
	}
}

// remedy says how to change a verdict. byHand is for a ledger that cannot undo an import.
func (c *checker) remedy(byHand string) string {
	switch {
	case c.options.DryRun:
		return planRemedy
	case c.atomic:
		return "run " + c.undoLine(&run{id: c.id, signer: c.client}) + ", " + planRemedy
	}
	return byHand
}

func (e *evidence) isWeakLink() bool {
	return e.verdict == verdictLink && e.reason.certainty.isReported()
}

// noteWeakLinks names the links that may be wrong: first those that --strict would have refused,
// and then those with the fewest shared words.
func (c *checker) noteWeakLinks() {
	type link struct {
		*evidence
		shared int
	}
	var links []link
	for _, e := range c.evidence {
		if e.isWeakLink() {
			links = append(links, link{e, e.sharedWords()})
		}
	}
	if len(links) == 0 {
		return
	}
	slices.SortStableFunc(links, func(a, b link) int {
		return cmp.Or(cmp.Compare(b.reason.certainty, a.reason.certainty), a.shared-b.shared)
	})
	for _, e := range links[:min(len(links), doubtsMax)] {
		c.Notes = append(c.Notes, fmt.Sprintf("line %s is taken for %s", c.lineOf(e.rows[0].cell),
			e.claim()))
	}
	if more := len(links) - doubtsMax; more > 0 {
		c.Notes = append(c.Notes, fmt.Sprintf("%d further links may be wrong too; juno reconcile "+
			"lists all of them while the file is not imported", more))
	}
	c.Notes = append(c.Notes, "if such a row is another payment, "+c.remedy("post it by hand"))
}
