package resolve

// Newcomers guess the names that other ledgers use. These hints say where Juno has those things.

const (
	entriesHint = "journal has the entries, postings their debits and credits, and transfers the " +
		"payments between two accounts"
	postingsHint = "postings has an entry's accounts and amounts: " +
		"JOIN postings USING (log_index, entry)"
)

// tableHints has the hints for tables that do not exist.
var tableHints = map[string]string{
	"transactions": entriesHint, "entries": entriesHint, "journal_entries": entriesHint,
	"payments": entriesHint, "ledger": entriesHint, "lines": entriesHint,
}

// columnHints has the hints for columns that do not exist, by table.column.
var columnHints = map[string]string{
	"journal.amount": postingsHint, "journal.account": postingsHint,
	"journal.currency": postingsHint, "journal.debit": postingsHint, "journal.credit": postingsHint,

	"postings.debit":    "write CASE side WHEN 'D' THEN amount END",
	"postings.credit":   "write CASE side WHEN 'C' THEN amount END",
	"accounts.owner":    "owner_key is the owner's key, and the table keys has its client",
	"accounts.account":  "the column is called name",
	"accounts.type":     "the column is called kind",
	"transfers.account": "source is the debited account, and target the credited one",
}
