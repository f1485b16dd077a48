package scope

import (
	"slices"
	"strings"
)

// Refused names the tables and table functions that a limited reader may not query, because their
// rows cannot be filtered by account. The names are separated by white space.
const Refused = `proofs snapshots evidence denied guards verify_chain verify_signatures
	verify_proofs verify_balances verify_snapshot verify_all`

// Reads reports whether a reader with the scope may query one of the ledger's own tables.
func (s Scope) Reads(table string) bool {
	if table == "entry_references" { // references belong to clients
		return !s.Limited() || s.client != ""
	}
	return !s.Limited() || !slices.Contains(strings.Fields(Refused), table)
}
