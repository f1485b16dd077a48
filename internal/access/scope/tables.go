package scope

import (
	"slices"
	"strings"
)

// refused names the tables and table functions that a limited reader may not query, because their
// rows cannot be filtered by account. A test of package db/sql generates the list.
const refused = `proofs snapshots evidence denied guards verify_chain verify_signatures
	verify_proofs verify_balances verify_snapshot verify_all`

// Reads reports whether a reader with the scope may query one of the ledger's own tables.
func (s Scope) Reads(table string) bool {
	if table == "entry_references" { // references belong to clients
		return !s.Limited() || s.client != ""
	}
	return !s.Limited() || !slices.Contains(strings.Fields(refused), table)
}
