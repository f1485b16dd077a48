package handover

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"juno"
	"juno/internal/query"
)

// These queries have a name and a number in each row. incomeText gives the net income of each
// currency; its %s is for the reporting currency. laterText gives two counts of the entries that
// were recorded after :position. "reversals" are dated after the period and reverse an entry of the
// period, and "backdated" are dated up to :to. :held is the first entry that the ledger has.
const (
	incomeText = "SELECT currency, total FROM income_statement(:from, :to%s) " +
		"WHERE section = 'net income'"
	laterText = "WITH r AS MATERIALIZED (SELECT reverses, reverses_entry FROM journal " +
		"WHERE log_index > :position AND date > :to AND reverses >= :held) " +
		"SELECT 'reversals', count(*) FROM r WHERE EXISTS (SELECT 1 FROM journal o " +
		"WHERE o.log_index = r.reverses AND o.entry = coalesce(r.reverses_entry, o.entry) " +
		"AND o.date >= :from AND o.date <= :to) UNION ALL " +
		"SELECT 'backdated', count(*) FROM journal WHERE log_index > :position AND date <= :to"
)

// asker calls use for each row of a query.
type asker func(q juno.Query, use func(row []juno.Value)) error

// askRows returns an asker for a ledger that gives plain rows.
func askRows(ctx context.Context, ledger Queried) asker {
	return func(q juno.Query, use func([]juno.Value)) error {
		q.Whole = true
		rows, err := ledger.Query(ctx, q)
		if err != nil {
			return err
		}
		defer rows.Close()
		for row, ok := rows.Next(); ok; row, ok = rows.Next() {
			use(row)
		}
		return rows.Err()
	}
}

// askReceipts returns an asker for a ledger that gives only receipts. They are not verified,
// because the results are only used for warnings.
func askReceipts(ctx context.Context, ledger Ledger) asker {
	return func(q juno.Query, use func([]juno.Value)) error {
		r, err := ledger.QueryReceipt(ctx, q)
		if err != nil {
			return err
		}
		for _, row := range r.Rows {
			use(row)
		}
		return nil
	}
}

// numbers returns the second column of a result by the first.
func (ask asker) numbers(q juno.Query) (map[string]juno.Amount, error) {
	all := map[string]juno.Amount{}
	var malformed error
	err := ask(q, func(row []juno.Value) {
		n, err := juno.ParseAmount(row[1].Plain())
		all[strings.Clone(row[0].Text)], malformed = n, cmp.Or(malformed, err)
	})
	if err != nil && query.StateOf(err) == query.StateNotHeld {
		return nil, errors.New("the ledger lacks early entries")
	}
	return all, cmp.Or(err, malformed)
}

// fromLedger compares two income statements of a period: as of the entry at which the period was
// reported, and today's. They are converted to currency, unless that is empty.
func (v *review) fromLedger(p reported, currency string) ([]ChangedResult, error) {
	q := juno.Query{
		Text: fmt.Sprintf(incomeText, ""), At: p.at,
		Args: []juno.Arg{textArg("from", cmp.Or(p.from, firstDay)), textArg("to", p.to)},
	}
	if currency != "" {
		q.Text = fmt.Sprintf(incomeText, ", :currency")
		q.Args = append(q.Args, textArg("currency", currency))
	}
	was, err := v.ledger.numbers(q)
	if err != nil {
		return nil, err
	}
	q.At = v.at
	now, err := v.ledger.numbers(q)
	if err != nil {
		return nil, err
	}
	return p.changes(was, now, currency != "")
}

// laterEntries warns of entries that were recorded after the position of the last package, and that
// the packages would list or sum if they were written today: entries dated up to the end of its
// period, and later reversals. from is the first day that the packages cover. Such entries need not
// change the packages' results.
func (v *review) laterEntries(last *Report, from string) {
	at, to := last.Proof.Head.Index, last.To.String()
	n, err := v.ledger.numbers(juno.Query{Text: laterText, Args: []juno.Arg{
		indexArg("position", at), indexArg("held", last.First), textArg("from", from),
		textArg("to", to),
	}})
	if err != nil {
		last.alertf("cannot tell what was recorded after entry %d: %v", at, err)
	} else if n["backdated"].Sign() > 0 || n["reversals"].Sign() > 0 {
		last.alertf("recorded after entry %d, and so in no file: entries dated up to %s: %s, "+
			"later reversals: %s", at, to, n["backdated"], n["reversals"])
	}
}
