package handover

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/internal/query"
)

// A ledger that begins with a snapshot lacks the early entries, so its package covers the log from
// the first entry that it holds. The writer chooses that entry, and Verify cannot trust the choice.
// These two statements therefore prove that the period needs no earlier entry.

var (
	// beginStatement gives the last entry that was recorded before the period.
	beginStatement = statement{
		text: "SELECT CASE WHEN t < now() THEN index_at(t) ELSE last_index() END " +
			"FROM (SELECT end_of_day(:day) AS t) LIMIT :rows",
		columns: 1,
	}
	// debitsStatement gives the sum of the period's debits in each currency. Unlike the closing
	// balances, that sum also counts postings that cancel each other.
	debitsStatement = statement{
		text: "SELECT currency, sum(debits) FROM trial_balance_for(:from, :to) " +
			"WHERE currency >= :first GROUP BY 1 ORDER BY 1 LIMIT :rows",
		columns: 2,
	}
)

const partialReadme = `
The package is made from the log's entries from %d on. Earlier ones were
recorded before the period, and have no amount that is dated in it. Their
changes of accounts are not in account_changes.csv.
`

// errPartial means that the entries before Report.First matter to the period.
var errPartial = errors.New("the period needs the early entries")

// survey returns the index of the first entry that a ledger holds, and the newest version of the
// format that its rules allow. One query tells both if the ledger has its whole log.
func survey(ctx context.Context, ledger Ledger) (first juno.Index, version int, _ error) {
	const rules = "SELECT (SELECT CAST(value AS INTEGER) FROM settings " +
		"WHERE name = 'rules_version')"
	first = 1
	r, err := ledger.QueryReceipt(ctx, juno.Query{Text: rules + " FROM log WHERE log_index = 1"})
	if gap, _ := query.AsMissingHistory(err); gap.Kind == query.MissingEntries {
		first = gap.Last + 1
		r, err = ledger.QueryReceipt(ctx, juno.Query{Text: rules})
	}
	if err != nil || len(r.Rows) == 0 || r.Rows[0][0].Integer < juno.RulesShares {
		return first, callerlessVersion, err
	}
	if r.Rows[0][0].Integer < juno.RulesControls {
		return first, limitlessVersion, nil
	}
	return first, Version, nil
}

// explainLack adds advice to err if its cause is that the ledger does not hold the early entries.
// first is the first entry that it holds. Any other error is returned as it is.
func explainLack(err error, first juno.Index) error {
	switch e, ok := errors.AsType[*juno.QueryError](err); {
	case query.IsMissing(err, query.MissingForReceipt):
		return fmt.Errorf("%w; if no entry follows the snapshot yet, submit any command", err)
	case ok && query.StateOf(e) == query.StateNotHeld:
		// Leave out the error's hint, which is meant for the author of a statement.
		err = errors.New(e.Message)
	case errors.Is(err, errPartial):
		err = fmt.Errorf("entries 1 to %d are not held here, and %w", first-1, err)
	default:
		return err
	}
	return fmt.Errorf("%w; choose a later period, or use a ledger with the whole log: one that "+
		"has the setting archive, or is made by juno restore or from an export with --whole", err)
}

// checkBegin checks that the entries before Report.First, which the package leaves out, were
// recorded before the period.
func (b *builder) checkBegin() error {
	r := &b.report
	if r.First == 1 {
		return nil
	}
	rows, _, err := b.page(&question{
		statement: beginStatement, args: []juno.Arg{textArg("day", r.dayBefore().String())},
		at: r.Proof.Head.Index, zone: r.Zone,
	})
	// If the ledger cannot even find the entry at which the period began, that entry is among the
	// missing ones.
	if e, ok := errors.AsType[*juno.QueryError](err); ok &&
		query.IsMissing(e, query.MissingStateAtIndex, query.MissingStateAtTime) {
		return fmt.Errorf("%w: %s", errPartial, e.Message)
	}
	if err == nil && (len(rows) != 1 || juno.Index(rows[0][0].Integer) < r.First-1) {
		return b.folder.wrong(fmt.Errorf("%w: entry %d was not recorded before it", errPartial,
			r.First-1))
	}
	return err
}

// checkDebits checks that the entries before Report.First have no amount that is dated in the
// period: the ledger's debits of the period must equal the debits in the package's journal.
func (b *builder) checkDebits() error {
	r := &b.report
	if r.First == 1 {
		return nil
	}
	return b.each(totalsFile.name, debitsStatement, func(row []juno.Value) error {
		var found juno.Amount
		if t := b.books.currencies[row[0].Text]; t != nil {
			found = t.journal.debits
		}
		if want, err := juno.ParseAmount(row[1].Plain()); err != nil || !want.Equal(found) {
			return b.folder.wrong(fmt.Errorf("%w: its debits are %s %s, and those from entry %d "+
				"on %s", errPartial, row[1].Plain(), row[0].Text, r.First, found))
		}
		return nil
	}, r.args()...)
}
