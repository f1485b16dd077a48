package query

import "strings"

// payoutMark begins the comment that ends the query of a write. It is a comment and not a setting,
// because a node refuses a setting that it does not know, and the writes of a cluster must go on
// during a rolling upgrade. At the end of the text, it moves no offset of an error.
const payoutMark = " /* rows to write:"

// AsPayout marks a query whose rows will be written. The engine then warns if the query uses a row
// of the ledger twice, and transaction.Fill refuses the write. columns are the columns that the
// results go into, such as source, target, amount and currency. Without them, the engine checks
// only the aggregates.
func AsPayout(text string, columns ...string) string {
	return text + payoutMark + " " + strings.Join(columns, " ") + " */"
}

// PayoutColumns reports whether a query was marked by AsPayout, and returns the columns.
func PayoutColumns(text string) (columns []string, ok bool) {
	if text, ok = strings.CutSuffix(text, " */"); !ok {
		return nil, false
	}
	_, list, ok := strings.CutLast(text, payoutMark)
	return strings.Fields(list), ok
}
