package importer

import (
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
)

// How many doubts, and how many entries of one, are named one by one.
const doubtsMax, namedEntriesMax = 10, 4

const planRemedy = "write the verdicts with --plan FILE, edit them, and give --decisions FILE"

const linkRemedy = "; if it is another payment, undo this import and decide it with --plan"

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
		noted := e.verdict == verdictLink && e.reason.certainty == certain ||
			e.reason.certainty == distinct && !c.known[e.rows[0].n]
		if !noted || e.reason.claim == "" || e.reason == byBalancesAlone {
			continue
		}
		if tallies[e.reason] == nil {
			tallies[e.reason], reasons = new(tally), append(reasons, e.reason)
		}
		tallies[e.reason].addCell(e.rows[0].cell)
	}
	for _, r := range reasons {
		advice := ""
		if r.certainty == certain {
			advice = linkRemedy
		}
		c.noteTally(*tallies[r], r.claim, advice)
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
	remedy := planRemedy
	switch {
	case len(doubts) == 0:
		return
	case c.options.DryRun:
	case c.atomic:
		remedy = "run " + c.undoLine(&run{id: c.id, signer: c.client}) + ", " + remedy
	default:
		remedy = "reverse one entry of each pair"
	}
	c.Notes = append(c.Notes, "if such rows are already in the books, "+remedy)
}

// noteWeakLinks names the links that --strict would have refused, and then the links of different
// texts, with the fewest shared words first.
func (c *checker) noteWeakLinks() {
	links := slices.DeleteFunc(slices.Clone(c.evidence), func(e *evidence) bool {
		return e.verdict != verdictLink ||
			e.reason.certainty != disputed && e.reason != byBalancesAlone
	})
	strength := func(e *evidence) int {
		if e.reason != byBalancesAlone {
			return -1
		}
		return e.sharedWords()
	}
	slices.SortStableFunc(links, func(a, b *evidence) int { return strength(a) - strength(b) })
	for _, e := range links[:min(len(links), doubtsMax)] {
		c.Notes = append(c.Notes, fmt.Sprintf("line %s is taken for %s%s",
			c.lineOf(e.rows[0].cell), e.claim(), linkRemedy))
	}
	if more := len(links) - doubtsMax; more > 0 {
		c.Notes = append(c.Notes, fmt.Sprintf("%d further links are not named", more))
	}
}
