package sql

import (
	"slices"
	"strings"
)

// A source that begins with a snapshot shows some rows otherwise than one with the whole history,
// and not every such difference is recorded as a lack. If the history is on its way, statements can
// wait for it, and so no difference is acceptable. They may then read only the tables that are
// known to show none.

// exactWithoutHistory lists the tables whose rows do not depend on the entries before a snapshot,
// except where the statement records a lack (run.lack and run.lackCell).
var exactWithoutHistory = strings.Fields(`
	accounts currencies settings keys guards modules pending_entries pending_postings
	entry_references nodes snapshots denied evidence tables columns functions generate_series trial
	log commands operations events transfers postings journal journal_tags callers accounts_history
	pending_changes`)

// mayDiffer reports whether a scan of some columns of a table may give other rows than it would
// with the whole history. The tables of contracts are only in the state.
func (r *run) mayDiffer(t *tableInfo, columns []int) bool {
	readsAny := func(names ...string) bool {
		return slices.ContainsFunc(columns, func(i int) bool {
			return slices.Contains(names, t.columns[i].name)
		})
	}
	switch {
	case findTable(t.name) != t:
		return false
	case t.name == "modules":
		return readsAny("deployed_by", "deployed_index", "deployed_at")
	case t.name == "entry_references":
		// Only the entry says whether a limited reader may see the digest.
		return r.limited && readsAny("digest")
	}
	return !slices.Contains(exactWithoutHistory, t.name)
}
