package explorer

import (
	"cmp"
	"fmt"

	"juno"
)

// The values of paramReversed.
const reversedHidden, reversedShown = "hidden", "shown"

// unreversedSQL wraps a call of account_statement. It omits each entry that is cancelled by
// reversals within the same statement, and those reversals. The omitted rows add up to zero, so the
// closing balance does not change.
//
// The step linked gives each line its change of the balance (delta) and its origin, which is the
// entry that it reverses, or else its own. The step paired adds up the lines of each origin. The
// final SELECT computes the running balance again from the lines that remain.
const unreversedSQL = `(WITH lines AS (SELECT row_number() OVER () AS n, * FROM %s),
  linked AS (SELECT l.*, j.reverses, coalesce(j.reverses, l.log_index) AS origin,
      iif(j.reverses IS NULL, l.reference, j.reverses_reference) AS origin_reference,
      book_balance - coalesce(lag(book_balance) OVER (PARTITION BY currency ORDER BY n), 0) AS delta
    FROM lines l LEFT JOIN journal j ON j.log_index = l.log_index AND j.entry = l.entry),
  paired AS (SELECT *, sum(delta) OVER pair AS net, count(reverses) OVER pair AS reversals
    FROM linked WINDOW pair AS (PARTITION BY currency, account, origin, origin_reference))
  SELECT date, line, account, currency, debit, credit, reference, memo, log_index, entry,
    sum(delta) OVER (PARTITION BY currency ORDER BY n) AS book_balance
  FROM paired WHERE net <> 0 OR reversals = 0 ORDER BY n)`

// reversedSQL is the condition that the journal entry j of the line s is wholly reversed by a day,
// which is the format argument, or reverses an entry or a group that is. A refund of only a part is
// an ordinary payment.
const reversedSQL = `EXISTS (SELECT 1 FROM journal j
  WHERE j.log_index = s.log_index AND j.entry = s.entry
    AND (EXISTS (SELECT 1 FROM journal r WHERE r.log_index = j.reversed_by AND r.date <= %s)
      OR EXISTS (SELECT 1 FROM journal o WHERE o.log_index = j.reverses AND (o.reversed_by =
        j.log_index OR o.reversed_by IS NOT NULL AND o.reference IS j.reverses_reference))))`

// bankView says how a statement shows an account whose bank statements are imported. A line is
// open while only the books have it. An entry and its reversal cancel each other, and are marked
// as reversed, because the bank need not have seen either. Any other line is cleared.
type bankView struct {
	imported bool // an import is in effect, so each line is marked
	hides    bool // reversed entries and their reversals are hidden
}

// bankView returns the view of the filter's account. By default it hides reversed pairs only after
// an import was undone, which leaves one pair for each imported row. Hiding is not the general
// default because it reads the journal entry of every line.
func (v *visit) bankView(f filter) (b bankView, _ error) {
	row, err := v.one("SELECT count(*), count(undone_by) FROM imports WHERE account = ?",
		juno.TextValue(f[paramAccount]))
	if row != nil {
		b = bankView{imported: row[0].Integer > row[1].Integer, hides: row[1].Integer > 0}
	}
	if f[paramReversed] != "" {
		b.hides = f[paramReversed] == reversedHidden
	}
	return b, unlessRefused(err)
}

// source returns the rows of a call of account_statement that the page shows, as the table s.
func (b bankView) source(call string) string {
	if b.hides {
		call = fmt.Sprintf(unreversedSQL, call)
	}
	return call + " s"
}

// clearedColumn returns the column that marks each line, or "" if the account has no import that is
// still in effect. The column is NULL for subaccounts.
func (b bankView) clearedColumn(f filter) string {
	if !b.imported {
		return ""
	}
	return ", CASE WHEN s.account <> " + quoted(f[paramAccount]) + " THEN NULL " +
		"WHEN (s.log_index, s.entry, s.currency) IN (SELECT log_index, entry, currency FROM " +
		f.openItems() + ") THEN 'open' WHEN " +
		fmt.Sprintf(reversedSQL, quoted(cmp.Or(f[paramTo], lastDate))) +
		" THEN 'reversed' ELSE 'cleared' END AS cleared"
}
