package shell

import (
	"regexp"

	"juno"
)

// advices say what to do about a refusal.
var advices = map[juno.Code]string{
	juno.CodeBalance: "Debits must equal credits in each currency. An exchange goes through a " +
		"conversion account.",
	juno.CodeReference: "A reference belongs to one entry of one client, permanently: " +
		"SELECT * FROM journal WHERE reference = '…'",
	juno.CodeReversed: "An entry is reversed once: " +
		"SELECT reversed_by FROM journal WHERE reference = '…'",
	juno.CodeExcess: "Captures and reversals never exceed their entry. Without an amount they " +
		"take what is left.",
	juno.CodeSettled: "A pending entry ends once: " +
		"SELECT state, ended_index FROM pending_entries WHERE reference = '…'",
	juno.CodePeriod: "Entries need a date in the open period, and only past days close: " +
		"SELECT name, value FROM settings WHERE name IN ('closed_through', 'days_ahead')",
	juno.CodeStatus: "Frozen and closed accounts neither pay nor receive, blocked ones do not " +
		"pay, and closing needs zero balances: SELECT name, status, balance FROM accounts",
	juno.CodeCeiling: "SetAccount changes a ceiling: SELECT name, balance, ceiling FROM accounts",
	juno.CodeName:    "Choose a name with visible characters that looks like no other account's.",
	juno.CodeConflict: "The ledger changed after the group's expectation was read. Read again, " +
		"and send a new group.",
}

var refusalCode = regexp.MustCompile(`E(-[A-Z0-9]+)+`)

// advice returns a further line for the text of a refusal, or "".
func advice(refusal string) string {
	if text := advices[juno.Code(refusalCode.FindString(refusal))]; text != "" {
		return "\nhint: " + text
	}
	return ""
}
