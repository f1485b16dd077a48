package handover

import (
	"fmt"
	"strings"

	"juno"
)

// A restatement is an entry's change to the figures of a closed period. Nodes do not sign the
// warnings of a query, so a package derives its own warnings about restatements from signed rows,
// and writes them to README.txt.

const (
	// restatementsNamed is how many restatements the warnings name.
	restatementsNamed = 5

	restatedWarning = "restated: entry %d, signed by %s, changed the %s of %+.80q after the " +
		"books were closed through %s; juno audit --at %d gives the figures as closed, for a " +
		"period that ends by that day"
	furtherWarning  = "restatements.csv lists further changes of closed periods"
	noEquityWarning = "closing entries that post to no equity account: %d, the first in entry " +
		"%d; the income statement leaves them out, see closing_postings.csv"
)

// restatementsStatement gives the restatements that were made while the books were closed through
// :since or a later day.
var restatementsStatement = statement{
	text: "SELECT log_index, change, subject, old_value, new_value, first_day, last_day, actor, " +
		"committed_at, closed_through, closed_index, subject_index FROM restatements WHERE " +
		inPage + " AND closed_through >= :since ORDER BY log_index, step LIMIT :rows",
	columns: 12, ofLog: true,
}

// restatements writes restatements.csv.
func (b *builder) restatements() error {
	r, since := &b.report, firstDay
	// If the ledger lacks its early entries, read only the restatements from after a day of the
	// period was closed. An earlier close may be among the missing entries.
	if r.First > 1 {
		since = r.From.String()
	}
	return b.table(&restatementsFile, func(t *table) error {
		return b.each(restatementsFile.name, restatementsStatement, func(row []juno.Value) error {
			r.noteRestatement(row)
			return t.add(row...)
		}, textArg("since", since))
	})
}

// noteRestatement takes a row of restatementsStatement. It counts the row if the row changes this
// package's figures after their close (own), or the figures of the earlier packages after they were
// written (earlier). The first few such rows also get a warning.
func (r *Report) noteRestatement(row []juno.Value) {
	index, change, subject := row[0].Integer, row[1].Text, row[2].Text
	first, last, actor, through := row[5].Text, row[6].Text, row[7].Text, row[9].Text
	from, to := r.From.String(), r.To.String()
	// first and last are the closed days that the row concerns, and through is the last day that
	// was closed at the time. The package's figures were closed by then if through reaches the end
	// of the period, or today's last closed day if that is earlier.
	//
	// A change of a price or of an account's kind also changes the balance sheets of later periods,
	// so only the tag closing must concern a day of this period.
	own := through >= min(to, r.ClosedThrough) && first <= to &&
		(last >= from || change != "closing")
	earlier := r.After.Index != 0 && juno.Index(index) > r.After.Index && first < from
	if !own && !earlier {
		return
	}
	if change == "closing" && earlier {
		r.amends.retagged = append(r.amends.retagged,
			[2]string{strings.Clone(first), strings.Clone(last)})
	}
	if change == "closing" {
		change = "tag closing"
	}
	r.Restatements++
	if r.Restatements <= restatementsNamed {
		r.Warnings = append(r.Warnings, fmt.Sprintf(restatedWarning, index, actor, change, subject,
			through, row[10].Integer))
	} else if r.Restatements == restatementsNamed+1 {
		r.Warnings = append(r.Warnings, furtherWarning)
	}
}
