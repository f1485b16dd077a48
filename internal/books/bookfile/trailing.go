package bookfile

import "slices"

// In a table with running balances, nothing checks the rows after the last balance. Such a row is
// usually a pending payment, which the bank may still change, or a balance under an unknown label.
// A later download has it with a balance if it moved money, so it is left to that download.

// skipTrailingRows leaves out the rows after the last running balance of each chain. The rule
// "post-status pending" posts them, and so does a --balance that includes them.
func (f *File) skipTrailingRows() error {
	o := &f.options
	if f.source != nil || f.ignoresBalances() || f.statusOf("pending") == postedStatus {
		return nil
	}
	skipped := f.Skipped
	var r row
	for i := range f.chains {
		c := &f.chains[i]
		if o.balance != nil && o.balance.Abs().Equal(plus(c.opening, c.moved).Abs()) {
			continue
		}
		for _, index := range c.trailing {
			if err := f.rows.read(int(index), &r); err != nil {
				return err
			}
			switch {
			case f.isConfirmed(c, &r), f.isNotice(&r):
			// If most rows lack a balance, the column may hold no running balance at all.
			case len(c.trailing) > c.balances && f.statusOf("pending") == pendingStatus:
				f.recordAmbiguity(askUndecided(f.fault(&r, f.at[roleBalance],
					`the rows from this one on have no running balance: add "post-status `+
						`pending" to --rules if they are booked, or "skip-status pending" to `+
						`leave them to a later download`),
					"post-status pending", "skip-status pending"))
				return nil
			default:
				f.skip(&r, "it follows the last running balance")
			}
		}
	}
	if f.Skipped > skipped {
		f.order = slices.DeleteFunc(f.order, func(i int32) bool { return f.kinds[i] != dataRow })
		f.note("rows after the last running balance may be pending, and are left to a later " +
			`download; if this bank has booked them, add "post-status pending" to --rules`)
	}
	return nil
}

// skip marks a row of data as skipped, and says why. The caller removes it from f.order.
func (f *File) skip(r *row, reason string) {
	f.kinds[r.index] = skippedRow
	f.Skipped++
	if f.Skipped <= notesMax {
		f.note("line %d is skipped: %s", r.line, reason)
	}
}

// isConfirmed reports whether a row without a running balance counts as booked all the same: it has
// a status, a labelled balance includes it, or its balance is a formula without a stored result.
func (f *File) isConfirmed(c *chain, r *row) bool {
	l := f.lastLabels[c.currency]
	return r.raw(f.at[roleStatus]) != "" || !l.Opening && l.Date >= f.date(r) ||
		f.workbook && f.cells.uncomputed.has(r.line, f.at[roleBalance])
}
