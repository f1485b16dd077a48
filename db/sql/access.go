package sql

import (
	"strings"

	"juno/internal/access/scope"
)

// A limited reader gets a View that already hides the rows outside its scope
// (docs/operate/PRIVACY.md), so the engine does not filter those rows. It must refuse the tables
// and functions that could read past that View. It allows those that are declared here to read
// nothing but the View or public data.

// access says what a table or a native function gives to a limited reader.
type access uint8

const (
	// accessUndeclared is the access of a table or a function that declares none. A limited reader
	// is refused, and a test fails.
	accessUndeclared access = iota
	accessRefused
	accessFiltered // it reads the ledger through a View alone
	accessPublic   // it reads positions of the log, the schema, or nothing of the ledger
)

// filteredFunctions and publicFunctions declare the access of native functions. A table declares
// its access in its tableInfo.
const (
	filteredFunctions = `balance balance_currency fixed hopper account_kind account_tags
		currency_scale`
	publicFunctions = `index_at last_index sha256 ed25519_verify regexp like like_case glob instr
		is_like is_not_like is_ilike is_not_ilike mask_index batch_end ||`
)

// functionAccess has the access of each function in those lists.
var functionAccess = func() map[string]access {
	byName := map[string]access{}
	for name := range strings.FieldsSeq(filteredFunctions) {
		byName[name] = accessFiltered
	}
	for name := range strings.FieldsSeq(publicFunctions) {
		byName[name] = accessPublic
	}
	return byName
}()

// admit refuses a table or a function with some access if the reader of the statement may not use
// it.
func (r *run) admit(name string, a access) error {
	if !r.limited || a >= accessFiltered {
		return nil
	}
	return scope.Forbid(name)
}
