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
	// accessUndeclared is the access of a name that accessOf does not list. A limited reader is
	// refused, and a test fails.
	accessUndeclared access = iota
	accessRefused
	accessFiltered // it reads the ledger through a View alone
	accessPublic   // it reads positions of the log, the schema, or nothing of the ledger
)

// accessOf returns the declared access of a table or a native function.
var accessOf = declare(map[access]string{
	accessFiltered: `accounts accounts_history currencies transfers postings commands log keys
		nodes settings trial_balance modules functions operations events diffs trial journal
		journal_tags entry_references statement balances balance_sheet income_statement
		account_statement pending_entries pending_postings prices assertions imports import_links
		balance_sheet_by income_statement_by trial_balance_for account_changes pending_changes
		open_items balance balance_currency fixed hopper restatements closing_postings conversions
		account_kind account_tags callers currency_scale`,
	accessPublic: `generate_series tables columns json_each json_tree
		index_at last_index sha256 ed25519_verify regexp like like_case glob instr is_like
		is_not_like is_ilike is_not_ilike mask_index batch_end ||`,
	accessRefused: scope.Refused,
})

// declare turns lists of names, separated by spaces, into a function that looks up one name.
func declare(names map[access]string) func(string) access {
	byName := map[string]access{}
	for a, list := range names { // order: each has its own names
		for _, name := range strings.Fields(list) {
			byName[name] = a
		}
	}
	return func(name string) access {
		if isContractTable(name) {
			return accessFiltered
		}
		return byName[name]
	}
}

// admit refuses a table or a function that the reader of the statement may not use.
func (r *run) admit(name string) error {
	if !r.limited || accessOf(name) >= accessFiltered {
		return nil
	}
	return scope.Forbid(name)
}
