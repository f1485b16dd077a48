package explorer

import (
	"slices"

	"juno"
)

// posted is one journal entry of a command, as the page of the log entry shows it. place is its
// number within the command.
type posted struct {
	Facts    []Fact
	Postings Table

	place    int64
	captures bool // it captures a pending entry
}

const (
	// postedMax is how many journal entries, and how many pending entries, the page of a log entry
	// shows.
	postedMax = 20

	postedPlacesSQL = "SELECT entry FROM journal WHERE log_index = ? ORDER BY entry LIMIT ?"
	postedFactsSQL  = "SELECT date, reference, memo, tags, reverses, reversed_by FROM journal " +
		"WHERE log_index = ? AND entry = ?"
	// atomicFactsSQL is postedFactsSQL under juno.RulesAtomic. A fact that is NULL is not shown, so
	// the original tags appear only if they were changed, and a reversal is shown as either whole
	// or partial.
	atomicFactsSQL = "SELECT date, reference, memo, tags, " +
		"iif(tags IS original_tags, NULL, coalesce(original_tags, 'none')) AS original_tags, " +
		"captures_reference AS captures, iif(" + reversesPart + ", NULL, reverses) AS reverses, " +
		"iif(" + reversesPart + ", reverses, NULL) AS reverses_part, reversed_by, " +
		refundedSoFar + " AS refunded, " +
		"iif(j.forced, 'whatever the floors and the status blocked', NULL) AS forced " +
		"FROM journal j WHERE log_index = ? AND entry = ?"
	// reversesPart is a condition that holds if the journal entry j reverses less than the whole
	// entry that it names, in some currency. A group, which is a command with several statements,
	// is only reversed whole.
	reversesPart = "CASE WHEN j.reverses IS NOT NULL THEN EXISTS (SELECT 1 FROM postings o " +
		"WHERE o.log_index = j.reverses AND o.reference IS j.reverses_reference " +
		"GROUP BY o.currency HAVING sum(o.amount) > coalesce((SELECT sum(x.amount) " +
		"FROM postings x WHERE x.log_index = j.log_index AND x.entry = j.entry " +
		"AND x.currency = o.currency), 0)) END"
	// refundedSoFar is the amount that partial reversals have taken back from the journal entry j.
	// It is NULL if there are none, if j is reversed completely, or if j has several currencies.
	refundedSoFar = "CASE WHEN j.reversed_by IS NULL AND j.refunded > 0 THEN fixed(j.refunded, " +
		"(SELECT min(x.currency) FROM postings x " +
		"WHERE x.log_index = j.log_index AND x.entry = j.entry)) END"
	postingsSQL = "SELECT account, iif(side = 'D', fixed(amount, currency), NULL) AS debit, " +
		"iif(side = 'C', fixed(amount, currency), NULL) AS credit, currency FROM postings " +
		"WHERE log_index = ? AND entry = ? ORDER BY op"
)

// journal adds the journal entries of a journal command to its page.
func (e *entryPage) journal(v *visit, atomic bool) error {
	at, facts := juno.IndexValue(e.Index), postedFactsSQL
	if atomic {
		facts = atomicFactsSQL
	}
	var places []juno.Value
	err := v.each(postedPlacesSQL, func(row []juno.Value) { places = append(places, row[0]) }, at,
		juno.IntegerValue(postedMax+1))
	if err != nil {
		return err
	}
	cut := len(places) > postedMax
	for _, place := range places[:min(len(places), postedMax)] {
		p := posted{place: place.Integer}
		p.Postings = Table{Caption: "Postings", Empty: "It has no postings.", Stack: true}
		if p.Facts, err = v.facts(facts, at, place); err != nil {
			return err
		}
		p.captures = slices.ContainsFunc(p.Facts, func(f Fact) bool { return f.Name == "Captures" })
		more, err := v.list(&p.Postings, v.size(partsMax), postingsSQL, at, place)
		v.needsPrintView = v.needsPrintView || more
		if err != nil {
			return err
		}
		e.Posted, cut = append(e.Posted, p), cut || more
	}
	if cut {
		e.AllPostings = v.Link("/sql", "sql", "SELECT * FROM postings WHERE log_index = "+
			indexText(e.Index))
	}
	return nil
}
