package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"juno/internal/books/bookfile"
)

// These constants limit how many suspected duplicates, and how many entries of each, the notes name
// individually.
const namedRowsMax, namedEntriesMax = 10, 4

const planRemedy = "write the verdicts with --plan FILE, edit them, and give --decisions FILE"

// claim returns the text that follows "line 7 may be" in a message, such as "entry 12 (inv-3):
// 40.00 EUR on 2026-03-14".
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
		if it.Memo != "" && (e.reason.certainty.isReported() || e.reason == otherDownload) {
			text += fmt.Sprintf(" %.40q", it.Memo)
		}
	}
	switch {
	case len(e.entries) > 1:
		text = "the sum of " + text
	case len(e.rows) > 1 && len(e.entries) == 1:
		text = fmt.Sprintf("one of %d rows that add up to %s", len(e.rows), text)
	// The evidence names no entry, so the text only counts the further rows.
	case len(e.rows) > 1:
		text = fmt.Sprintf(", as may %d later ones", len(e.rows)-1)
	}
	return fmt.Sprintf(e.reason.claim, text)
}

// refuseSuspects returns an error for the first evidence whose verdict is to refuse the file, if
// there is any.
func (c *checker) refuseSuspects() error {
	refused := without(c.evidence, func(e *evidence) bool { return e.verdict != verdictRefuse })
	if len(refused) == 0 {
		return nil
	}
	e, more := refused[0], ""
	if len(refused) > 1 {
		more = fmt.Sprintf(" (further doubts: %d)", len(refused)-1)
	}
	remedy := planRemedy
	if e.reason == otherDownload {
		remedy = "give --match all if the bank has changed that row, or --match none if it is " +
			"another payment; to decide row by row, " + remedy
	}
	return fmt.Errorf("line %s may be %s%s: %s", c.lineOf(e.rows[0].cell), e.claim(), more, remedy)
}

// noteVerdicts adds the notes about the verdicts. It names the posted rows that may be duplicates
// and the links that may be wrong. The rows that are posted beside an equal entry get one note for
// each reason.
func (c *checker) noteVerdicts() {
	posted := c.evidenceBy(otherPayment)
	c.noteEach(posted, "is posted, and may be", "so are %d further rows",
		"if such rows are already in the books, "+c.remedy("reverse one entry of each pair"))
	c.noteEach(c.weakLinks(), "is taken for", "%d further links may be wrong too; juno reconcile "+
		"lists all of them while the file is not imported",
		"if such a row is another payment, "+c.remedy("post it by hand"))
	c.noteOverdue(posted)
	for _, why := range []*reason{nextPayment, otherID, otherBankID} {
		var rows tally
		for _, e := range c.evidenceBy(why) {
			rows.addCell(e.rows[0].cell)
		}
		c.noteTally(rows, why.claim, "")
	}
	if c.unsearched {
		c.Notes = append(c.Notes, unsearchedNote)
	}
}

// evidenceBy returns the evidence of one reason whose rows are posted.
func (c *checker) evidenceBy(r *reason) []*evidence {
	return without(c.evidence, func(e *evidence) bool {
		return e.reason != r || c.known[e.rows[0].n]
	})
}

// noteEach adds a note for each of the first namedRowsMax elements of all. The argument what stands
// between the line and the claim, as "is taken for" does. rest is the format of the note that
// counts the others, and remedy is the last note.
func (c *checker) noteEach(all []*evidence, what, rest, remedy string) {
	for _, e := range all[:min(len(all), namedRowsMax)] {
		c.Notes = append(c.Notes, "line "+c.lineOf(e.rows[0].cell)+" "+what+" "+e.claim())
	}
	if len(all) > namedRowsMax {
		c.note(rest, len(all)-namedRowsMax)
	}
	if len(all) > 0 {
		c.Notes = append(c.Notes, remedy)
	}
}

// remedy says how to change a verdict: by a plan, after an undo unless this is a dry run. It
// returns byHand instead if an undo would not help, because the file has payment ids, which an undo
// does not free.
func (c *checker) remedy(byHand string) string {
	switch {
	case c.options.DryRun:
		return planRemedy
	case !c.file.HasPaymentIDs():
		return "run " + c.undoLine(&run{id: c.id, signer: c.client}) + ", " + planRemedy
	}
	return byHand
}

// isWeakLink reports whether the evidence is a link that may be wrong, and so gets a note.
func (e *evidence) isWeakLink() bool {
	return e.verdict == verdictLink && e.reason.certainty.isReported()
}

// weakLinks returns the links that may be wrong: first those that only --match all has made, and
// then those with the fewest shared words.
func (c *checker) weakLinks() []*evidence {
	links := without(c.evidence, func(e *evidence) bool { return !e.isWeakLink() })
	shared := func(e *evidence) int { return len(e.rows[0].sharedNames(e.entries[0])) }
	slices.SortStableFunc(links, func(a, b *evidence) int {
		return cmp.Or(cmp.Compare(b.reason.certainty, a.reason.certainty), shared(a)-shared(b))
	})
	return links
}
