package importer

import (
	"slices"
	"strings"

	"juno/internal/books/bookfile"
)

// planAgain ends the errors about a plan file that is out of date.
const planAgain = "write a new plan with --plan"

// decided is a missing row with the user's verdict.
type decided struct {
	*decision
	row *line
	of  *register
}

// applyDecisions replaces the verdicts from the table (verdict.go) by the user's. If some decisions
// ask to post the rows of reversed entries again, it only returns those entries, because that
// changes which rows are known, and the check must start over.
func (c *checker) applyDecisions() (reposts map[usedAt]bool, err error) {
	d, seen := c.options.Decisions, map[*decision]bool{}
	reposts = map[usedAt]bool{}
	var rows []decided
	err = c.eachNumbered(func(e *bookfile.Entry, n int) error {
		row := d.byRow[c.rowKey(e, n)]
		seen[row] = true
		// The verdict review leaves the row to the table.
		switch {
		case row == nil || row.verdict == verdictReview:
			return nil
		case c.known[n]:
			return c.decideKnown(row, n, reposts)
		}
		g := c.registers[flowKey{e.Postings[0].Account, e.Postings[0].Currency}]
		rows = append(rows, decided{row, c.newLine(e, n), g})
		return c.checkDecision(row, n)
	})
	for _, row := range d.all {
		// A decision about an opening balance may be left over, because not every run adds that
		// entry (opening.go).
		if err == nil && !seen[row] && !strings.HasPrefix(row.row, "opening") {
			err = d.errorf(row, "the statement, or how it is read, has changed since the plan: "+
				planAgain)
		}
	}
	if err != nil || len(reposts) > 0 {
		return reposts, err
	}
	rows = c.withoutUnedited(rows)
	if err := c.withdrawEvidence(rows); err != nil {
		return nil, err
	}
	return nil, c.addDecided(rows)
}

// decideKnown applies a decision to a known row. It ignores a decision that was made for another
// state of the row: that one may have been applied already, and the same command must be able to
// run again.
func (c *checker) decideKnown(row *decision, n int, reposts map[usedAt]bool) error {
	switch at := c.entryOf[n]; {
	// A row that is known already needs no skipping.
	case row.state != c.stateKeys[n], row.verdict == verdictSkip:
	// The verdict known confirms that a row which seemed to be booked twice is right.
	case row.verdict == verdictKnown:
		if found := c.doubledAt[at]; found != nil {
			found.verdict = verdictKnown
		}
	case row.verdict == verdictPost && c.cancelled[at]:
		reposts[at] = true
	default:
		return c.options.Decisions.errorf(row, "the row was imported before: write known, or "+
			"first undo its import or reverse its entry")
	}
	return nil
}

// checkDecision refuses a decision about a missing row if the row's evidence has changed since the
// plan was written, or if the verdict cannot apply to the row. A link, and the posting of a row
// without evidence, are accepted despite such a change.
func (c *checker) checkDecision(row *decision, n int) error {
	d, changed := c.options.Decisions, row.state != c.stateKeys[n]
	switch {
	case c.options.reposted != nil: // the first round has checked them
	case row.verdict == verdictLink && c.file.Shape != bookfile.Statement:
		return d.errorf(row, "only the row of a statement can be linked: write skip or post")
	// A link is checked by resolveLink. A row without evidence can be posted whatever the plan
	// showed.
	case row.verdict == verdictLink, row.verdict == verdictPost && c.evidenceOf[n] == nil:
	case changed:
		return d.errorf(row, "the entries that the row may be have changed since the plan: "+
			planAgain)
	case row.verdict == verdictKnown:
		return d.errorf(row, "no entry accounts for the row yet: write link, post or skip")
	}
	return nil
}

// withoutUnedited drops the decisions that merely repeat the table's verdict, if that verdict comes
// with a note and its certainty is inferred or distinct. The plan was written with these verdicts,
// so they do not show that the user has looked at their rows, and the note must stay. Evidence
// about several rows keeps its note only if none of them was edited.
func (c *checker) withoutUnedited(rows []decided) []decided {
	unedited := map[*evidence]int{}
	for _, r := range rows {
		e := c.evidenceOf[r.row.n]
		switch {
		case e == nil || r.verdict != e.planned():
		case e.reason.certainty == distinct,
			e.reason.certainty == inferred && e.isWeakLink() && e.hasLabels(r.entries):
			unedited[e]++
		}
	}
	return slices.DeleteFunc(rows, func(r decided) bool {
		e := c.evidenceOf[r.row.n]
		return e != nil && unedited[e] == len(e.rows)
	})
}

// hasLabels reports whether the given labels, in any order, are the labels of the evidence's
// entries.
func (e *evidence) hasLabels(given []string) bool {
	return slices.Equal(slices.Sorted(strings.FieldsSeq(labels(e.entries))),
		slices.Sorted(slices.Values(given)))
}

// withdrawEvidence removes the decided rows from the detectors' evidence. It refuses decisions that
// cover only some rows of a sum.
func (c *checker) withdrawEvidence(rows []decided) error {
	decisions := map[int]*decision{}
	for _, r := range rows {
		decisions[r.row.n] = r.decision
		delete(c.evidenceOf, r.row.n)
	}
	isDecided := func(l *line) bool { return decisions[l.n] != nil }
	for _, e := range c.evidence {
		i := slices.IndexFunc(e.rows, isDecided)
		if i < 0 {
			continue
		}
		first := decisions[e.rows[i].n]
		// Posting the row leaves its items open, and noteOverdue reports them. A cheque that only
		// had the row's amount needs no such note.
		for _, it := range e.entries {
			it.overruled = first.verdict == verdictPost && e.reason != otherCheque
		}
		e.rows = slices.DeleteFunc(e.rows, isDecided)
		if len(e.rows) > 0 && len(e.entries) > 0 {
			return c.options.Decisions.errorf(first, "the row and line %s of the statement are "+
				"parts of one sum: decide both", c.lineOf(e.rows[0].cell))
		}
	}
	c.evidence = slices.DeleteFunc(c.evidence, func(e *evidence) bool { return len(e.rows) == 0 })
	return nil
}

// labelled identifies entries of a register by their labels, such as "#12 #15".
type labelled struct {
	*register
	labels string
}

// addDecided adds the decisions as evidence. Rows that name the same entries are one link.
func (c *checker) addDecided(rows []decided) error {
	links := map[labelled]*evidence{}
	var firsts []decided
	for _, r := range rows {
		key := labelled{r.of, strings.Join(r.entries, " ")}
		if e := links[key]; e != nil {
			e.rows, c.evidenceOf[r.row.n] = append(e.rows, r.row), e
			continue
		}
		e := &evidence{rows: []*line{r.row}, reason: byDecision, register: r.of, verdict: r.verdict}
		c.addEvidence(e)
		if r.verdict == verdictLink {
			links[key], firsts = e, append(firsts, r)
		}
	}
	free := c.linkableItems()
	for _, r := range firsts {
		if err := c.resolveLink(r, c.evidenceOf[r.row.n], free); err != nil {
			return err
		}
	}
	return nil
}

// linkableItems returns the items that a decision can link. It leaves out those that a known row,
// another statement of the chain or another link accounts for, and reversed entries that have had a
// row. A stated item can be linked only if the search has paired it, as the row of another
// download.
func (c *checker) linkableItems() map[labelled]*item {
	free := map[labelled]*item{}
	for _, g := range c.registerList {
		for _, it := range g.items {
			if !it.claimed && !it.apart && (it.Reversed == 0 || it.Reversal != nil) &&
				(!it.stated() || it.line != nil) {
				free[labelled{g, it.label()}] = it
			}
		}
	}
	for _, e := range c.evidence {
		for i := 0; e.verdict == verdictLink && i < len(e.entries); i++ {
			delete(free, labelled{e.register, e.entries[i].label()})
		}
	}
	return free
}

// resolveLink sets e.entries to the entries that a decision names, and takes them out of free. It
// checks that they add up to the rows of e.
func (c *checker) resolveLink(r decided, e *evidence, free map[labelled]*item) error {
	d, sum := c.options.Decisions, zero
	for _, label := range r.entries {
		it := free[labelled{r.of, label}]
		// A reversed entry without a correction can be linked only if the plan was written after
		// the reversal, which the row's state shows.
		if it == nil || it.isUncorrected() && r.state != c.stateKeys[r.row.n] {
			return d.errorf(r.decision, "entry %s is no open item of %s, as it is reversed, is "+
				"linked with another row, or does not post to the account: name another, or %s",
				label, r.of.account, planAgain)
		}
		delete(free, labelled{r.of, label})
		e.entries = append(e.entries, it)
	}
	for _, l := range e.rows {
		sum = plus(sum, l.amount)
	}
	switch books := sumOf(e.entries); {
	case len(e.rows) > 1 && len(e.entries) > 1:
		return d.errorf(r.decision, "several rows name the same several entries: link one row "+
			"with several entries, or several rows with one")
	case !sum.Equal(books):
		return d.errorf(r.decision, "the bank has %s for %s, and the books have %s: reverse the "+
			"wrong entry and book it again, or book the difference and name that entry too",
			bookfile.Money(sum, r.of.currency), labels(e.entries),
			bookfile.Money(books, r.of.currency))
	}
	return nil
}
