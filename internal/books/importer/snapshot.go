package importer

import (
	"fmt"
	"regexp"
	"slices"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/query"
)

// lostDays caches what is known about the dates of the lost entries, which cannot be read because
// the ledger begins with a snapshot or its log was shortened. An entry can be dated ahead, so their
// dates may be later than the snapshot.
type lostDays struct {
	through journal.Date // some may have this date or a later one
	before  journal.Date // all are earlier; 0 if no such date is known
}

// followsSnapshot reports whether all entries that are dated on or after a date can be read. If the
// ledger cannot tell, it reports false.
func (b *books) followsSnapshot(date journal.Date) bool {
	// Ask the ledger only about a date that lies between the two cached bounds.
	switch {
	case date <= b.lost.through:
	case b.lost.before != 0 && date >= b.lost.before:
	case b.mayLack(date):
		b.lost.through = date
	default:
		b.lost.before = date
	}
	return date > b.lost.through
}

// mayLack reports whether a lost entry may have the date or a later one. It asks for the turnover
// from that date on, as of the last lost entry. If the ledger refuses that report for lack of
// history, or the report has a turnover, there may be such an entry.
func (b *books) mayLack(date journal.Date) bool {
	first, err := b.firstIn("log")
	if err != nil || first == 1 {
		return err != nil
	}
	then := books{ctx: b.ctx, ledger: b.ledger, at: juno.Index(first - 1)}
	found, err := then.exists("SELECT 1 FROM trial_balance_for(?, '9999-12-31') "+
		"WHERE debits <> 0 OR credits <> 0 LIMIT 1", date.String())
	if err == nil || query.IsMissing(err, query.MissingForReport) {
		return found || err != nil
	}
	// The query has failed for another reason, for example because the balances do not fit a
	// report. Fall back to two queries that need little memory. The first fails if the ledger lacks
	// the history for the day before. The second finds entries that were dated ahead, but reads
	// every reference.
	_, err = b.exists("SELECT 1 FROM balances(?) LIMIT 1", addDays(date, -1).String())
	if err == nil {
		found, err = b.exists(fmt.Sprintf("SELECT 1 FROM entry_references WHERE date >= ? AND "+
			"log_index < %d LIMIT 1", first), date.String())
	}
	return found || err != nil
}

// dateLost makes the register's book balance on the statement's last day agree with the ledger's
// own figure, although the dates of some entries are lost. present is the balance with all entries,
// and undated has the reversals without a date.
//
// If some of those reversals explain the difference, it dates them after that day, and returns
// present. Otherwise it returns present less the lost entries of later days. If the ledger cannot
// give its figure, it sets g.estimated and returns present.
func (c *checker) dateLost(
	g *register, present juno.Amount, undated []*entry,
) (juno.Amount, error) {
	// later starts as the book balance on the last day, computed from present and the entries that
	// were read. Subtracting the ledger's own figure leaves the sum of the lost entries that belong
	// to later days.
	later := minus(present, minus(g.book.BookedOn(lastDate), g.book.BookedOn(g.through)))
	const text = "SELECT net_debit FROM balances(?) WHERE account = ? AND currency = ?"
	err := c.books.each(text, func(row []juno.Value) error {
		booked, _ := amountOf(row[0])
		later = minus(later, booked)
		return nil
	}, g.through.String(), g.account, g.currency)
	if err != nil { // the ledger may lack the history for that day
		g.estimated = true
		return present, c.books.ctx.Err()
	}
	// The newest reversals are the likeliest to be dated later.
	slices.SortFunc(undated, func(p, q *entry) int { return q.compare(p.usedAt) })
	rest, n := later, 0
	for ; n < len(undated) && rest.Sign() != 0; n++ {
		rest = minus(rest, itemOf(undated[n], g.currency).Amount)
	}
	if rest.Sign() != 0 {
		return minus(present, later), nil
	}
	for _, e := range undated[:n] {
		e.date = addDays(g.through, 1)
	}
	return present, nil
}

// findDropped sets b.dropped to the last entry that the nodes of a cluster lack. A local directory
// leaves such entries out of a result, but nodes refuse a query unless its conditions exclude them.
// It asks until a query succeeds, because a refusal may name only some of the missing entries.
func (b *books) findDropped() error {
	for {
		_, err := b.firstIn("log")
		gap, ok := query.AsMissingHistory(err)
		if !ok || gap.Kind != query.MissingEntries || gap.Last <= b.dropped {
			return err
		}
		b.dropped = gap.Last
	}
}

var historyTable = regexp.MustCompile(`FROM (log|journal|postings|transfers)\b`)

// retained rewrites a query so that it excludes the entries that findDropped has found.
func (b *books) retained(text string) string {
	if b.dropped == 0 {
		return text
	}
	return historyTable.ReplaceAllString(text,
		fmt.Sprintf("FROM (SELECT * FROM $1 WHERE log_index > %d) AS $1", b.dropped))
}
