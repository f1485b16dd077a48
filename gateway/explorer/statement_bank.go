package explorer

import (
	"fmt"

	"juno"
)

// The values of paramReversed.
const reversedHidden, reversedShown = "hidden", "shown"

// unreversedSQL takes a call of account_statement, and has its rows without the entries that their
// reversals among these rows cancel. The omitted rows add up to zero, so the closing balance stays.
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

// bankView is how a statement treats an account for which the bank's statements are imported.
type bankView struct {
	imported bool // so each line is open or cleared
	hides    bool // reversed entries and their reversals
}

// bankView hides reversed pairs by default only after an undone import, which leaves one for each
// of its rows: finding them reads the journal entry of every line.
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

// clearedColumn returns a further column of the lines, or "". Subaccounts have no value in it.
func (b bankView) clearedColumn(f filter) string {
	if !b.imported {
		return ""
	}
	return ", CASE WHEN s.account <> " + quoted(f[paramAccount]) + " THEN NULL " +
		"WHEN (s.log_index, s.entry, s.currency) IN (SELECT log_index, entry, currency FROM " +
		f.openItems() + ") THEN 'open' ELSE 'cleared' END AS cleared"
}
