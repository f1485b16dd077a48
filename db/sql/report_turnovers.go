package sql

import (
	"juno"
	"juno/db/internal/books"
	"juno/db/internal/columns"
	"juno/db/internal/vector"
	"juno/internal/command/journal"
	"juno/internal/sql/types"
)

// turnoversShare divides a statement's memory: the sums of a report may take a quarter.
const turnoversShare = 4

// EachTurnover implements books.Source. A turnover is the sum of an account's debits or credits in
// a period. The sums are computed from column blocks. It returns false, so that the caller reads
// the postings itself, if the log is short, if there are no blocks, or if the summing fails.
func (r *reportSource) EachTurnover(
	t books.TurnoverScan, use func(sum *books.Posting, terms int64) error,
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
	host, _ := r.run.Vector(1)
	host.BytesMax = r.run.options.statementBytes() / turnoversShare
	// A report is exact in every dialect.
	host.Env.Profile, host.Env.ExactQuotients = types.ProfileOf(juno.DialectJuno), true
	sums, err := vector.Turnovers(t).Fragment().Run(host, scan)
	if err != nil {
		return false, nil // the scan of rows will meet the error again, if it matters
	}
	defer r.run.drop(sums.Bytes)
	// A row has the account, the currency, the side, the period, the sum, and the number of
	// postings in the sum.
	var row [6]types.Value
	var p books.Posting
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

// postingsPerBalance is how many postings are summed in the time that a stored balance is read.
const postingsPerBalance = 32

// PrefersTurnovers implements books.Source. It estimates which of two ways reads fewer rows:
//   - The balances at the end of the period. This reads every stored balance, and corrects it by
//     the postings that were committed on one side of that day but are dated on the other.
//   - The turnovers of the period. This reads the blocks whose dates overlap the period.
func (r *reportSource) PrefersTurnovers(p books.Period) bool {
	source, ok := r.view.View.(columns.Source)
	if !ok || r.at < r.run.limits.EntriesMin {
		return false
	}
	// An error is ignored, because reading the balances will meet it again if that needs the
	// blocks.
	scan, _ := source.Columns(columns.Postings, 1, r.at+1)
	if scan == nil {
		return false
	}
	defer scan.Close()
	// saved is the number of rows that balances would cost, less the rows that turnovers would. It
	// begins with the cost of the stored balances, counted as one for each account.
	saved, last := postingsPerBalance*scan.Dictionary(columns.Account).Len(), int64(p.To)
	day := func(millis int64) int64 { return int64(journal.DateOf(juno.Millis(millis))) }
	for block := range scan.Blocks() {
		s := scan.Summary(block)
		first, end := s.Min[columns.Date], s.Max[columns.Date]
		// The balances need this block if it may have a posting that is dated up to the last day
		// but committed later, or dated later but committed by then.
		if first <= last && day(s.Max[columns.CommittedAt]) > last ||
			end > last && day(s.Min[columns.CommittedAt]) <= last {
			saved += s.Rows
		}
		if first <= last && end >= int64(p.From) {
			saved -= s.Rows
		}
	}
	return saved >= 0
}
