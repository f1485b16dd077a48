package schema

import "strings"

// keys lists, by table, the sets of columns that identify a row if none of them is NULL. Unlike
// Table.Unique, they do not decide which statements are valid, and only tell the rows apart when
// the query of a write counts their uses.
var keys = map[string]string{
	"account_changes":     "log_index step field",
	"accounts":            "name currency",
	"accounts_history":    "name currency log_index, name currency version",
	"assertions":          "date account currency",
	"balance_sheet":       "account currency",
	"balance_sheet_by":    periodKeys,
	"balances":            "account currency",
	"callers":             "log_index",
	"commands":            "log_index, client request_id",
	"currencies":          "name",
	"diffs":               "log_index item",
	"entry_references":    "reference actor, reference log_index",
	"events":              "log_index op",
	"functions":           "name",
	"guards":              "name",
	"import_links":        "linked_index link",
	"imports":             "log_index, id",
	"income_statement":    "account currency",
	"income_statement_by": periodKeys,
	"journal":             "log_index entry, reference actor, reference log_index",
	"journal_tags":        "log_index entry key",
	"keys":                "key_id",
	"log":                 "log_index",
	"modules":             "name version",
	"operations":          "log_index op",
	"pending_changes":     "log_index entry account side currency",
	"pending_entries":     "reference actor, reference log_index",
	"pending_postings": "reference actor account side currency, " +
		"reference log_index account side currency",
	"postings":          "log_index op side account, transfer_id side",
	"prices":            "base quote date",
	"proofs":            "log_index node key_id covers_from",
	"restatements":      "log_index step",
	"settings":          "name",
	"transfers":         "log_index op, payment_id, transfer_id",
	"trial_balance":     "account currency",
	"trial_balance_for": "account currency",
}

const periodKeys = "period account currency, first_day account currency, last_day account currency"

// KeysOf returns the sets of columns that identify a row of one of the ledger's tables, provided
// that none of the columns is NULL. The result is nil if no key is known.
func KeysOf(table string) (all [][]string) {
	for key := range strings.SplitSeq(keys[table], ", ") {
		if key != "" {
			all = append(all, strings.Fields(key))
		}
	}
	return all
}
