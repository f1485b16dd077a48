package sql

import (
	"juno"
	"juno/db/internal/columns"
	"juno/db/internal/vector"
	"juno/internal/sql/types"
)

// turnoversShare is the part of a statement's memory that the sums of a report may take.
const turnoversShare = 4

// eachTurnover calls use with a posting for each sum that the column executor computes, and the
// number of its terms. If ok is false, it has not called it, and the caller reads rows.
func (r *report) eachTurnover(
	t vector.Turnovers, use func(sum *PostingRow, terms int64) error,
) (ok bool, _ error) {
	source, ok := r.view.View.(columns.Source)
	if !ok || r.at < r.run.limits.EntriesMin {
		return false, nil
	}
	scan, err := source.Columns(columns.Postings, 1, r.at+1)
	if scan == nil || err != nil {
		return false, err
	}
	defer scan.Close()
	host := r.run.host(nil)
	host.BytesMax = r.run.options.statementBytes() / turnoversShare
	// A report is exact in every dialect.
	host.Env.Profile, host.Env.ExactQuotients = types.ProfileOf(juno.DialectJuno), true
	sums, err := t.Fragment().Run(host, scan)
	if err != nil {
		return false, nil // the scan of rows will meet it again, if it matters
	}
	defer r.run.drop(sums.Bytes)
	var row [6]types.Value
	var p PostingRow
	for i := range sums.Rows {
		if err := sums.Read(i, row[:]); err != nil {
			return true, err
		}
		p.Account, p.Currency = row[0].Text, row[1].Text
		p.Side, p.Date = row[2].Text[0], row[3].Text
		if p.Amount, err = juno.ParseAmount(row[4].Text); err != nil {
			return true, err
		}
		if err := use(&p, row[5].Int); err != nil {
			return true, err
		}
	}
	return true, r.run.tick()
}
