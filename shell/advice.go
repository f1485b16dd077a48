package shell

import (
	"cmp"
	"strings"

	"juno"
	"juno/internal/query"
	"juno/internal/text/lazy"
)

// codeNames maps the error codes of docs/reference/COMMANDS.md to short names, which a terminal
// shows beside them.
var codeNames = map[juno.Code]string{
	"E-ACCT-EXISTS": "already exists",
	"E-AMOUNT":      "invalid amount",
	"E-ASSERT":      "assertion failed",
	"E-ATOMIC":      "batch aborted",
	"E-AUTH":        "permission denied",
	"E-BALANCE":     "unbalanced entry",
	"E-BATCH":       "batch budget exceeded",
	"E-CEILING":     "balance limit exceeded",
	"E-CONFLICT":    "precondition failed",
	"E-CURRENCY":    "invalid currency",
	"E-DEADLINE":    "deadline passed",
	"E-DIV0":        "division by zero",
	"E-EXCESS":      "remaining amount exceeded",
	"E-EXPIRED":     "request expired",
	"E-FUNDS":       "insufficient funds",
	"E-ID":          "duplicate payment id",
	"E-IDEMPOTENCY": "idempotency key reused",
	"E-KEY":         "invalid key",
	"E-LANG":        "unsupported command",
	"E-LITERAL":     "invalid literal",
	"E-NAME":        "invalid name",
	"E-NOACCT":      "unknown account",
	"E-NOENTRY":     "unknown entry",
	"E-NUM-SIZE":    "numeric overflow",
	"E-PERIOD":      "invalid accounting period",
	"E-QUOTA":       "quota exceeded",
	"E-RANGE":       "out of range",
	"E-REFERENCE":   "duplicate reference",
	"E-RESERVED":    "reserved name",
	"E-REVERSED":    "already reversed",
	"E-SCALE":       "too many decimal places",
	"E-SETTLED":     "already settled",
	"E-SIG":         "invalid signature",
	"E-SIZE":        "size limit exceeded",
	"E-STATUS":      "invalid account status",
	"E-SYNTAX":      "syntax error",
	"E-UNDATED":     "balance unknown",
	"E-USED":        "duplicate request",
	"E-WITHDRAWN":   "deal withdrawn",
}

// advices has, for some error codes, a hint on what to do about the refusal.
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
	juno.CodeCeiling: "SetAccount changes a limit: SELECT name, max, ceiling FROM accounts",
	juno.CodeName:    "Choose a name with visible characters that looks like no other account's.",
	juno.CodeConflict: "The ledger changed after the group's expectation was read. Read again, " +
		"and send a new group.",
}

// plainWords rewords refusals for a terminal. The ledger itself must keep its wording, because
// receipts that were issued earlier contain it.
var plainWords = strings.NewReplacer(
	" forms within each other", " nested forms", " calls within each other", " nested calls",
	" values within each other", " nested values", " within each other", " of them nested",
	"quotes stands in quotes", "quotes must be quoted", "a text stands in", "write a text in",
	"no verb of this ledger, and no contract, which stands in", "not a command, or a program in",
)

var refusalCode = lazy.Regexp(`E(-[A-Z0-9]+)+`)

// advice returns a further line for the text of a refusal, or "".
func advice(refusal string) string {
	code := juno.Code(refusalCode().FindString(refusal))
	if text := cmp.Or(advices[code], query.Caution(code, refusal)); text != "" {
		return "\nhint: " + text
	}
	return ""
}
