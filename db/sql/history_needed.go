package sql

import "slices"

// A source that begins with a snapshot shows some rows otherwise than one with the whole history,
// and not every such difference is recorded as a lack. If the history is on its way, statements can
// wait for it, and so no difference is acceptable. They may then read only the tables that are
// known to show none.

// mayDiffer reports whether a scan of some columns of a table may give other rows than it would
// with the whole history.
func (r *run) mayDiffer(t *tableInfo, columns []int) bool {
	return !t.exactWithoutHistory || slices.ContainsFunc(columns, func(i int) bool {
		name := t.columns[i].name
		return isListed(t.historic, name) || r.limited && isListed(t.historicIfLimited, name)
	})
}
