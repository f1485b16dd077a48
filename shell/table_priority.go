package shell

import (
	"cmp"
	"slices"
	"strings"
)

// essentialColumns say whose money moved, how much, when, by whom and why. A table that is too wide
// keeps them before all others, in this order.
var essentialColumns = strings.Fields(`
	name account source target amount delta debit credit currency side date committed_at
	actor client signer command balance book_balance reference memo status log_index`)

// byPriority returns the positions of the columns, the most important first. The result's leftmost
// column counts as the most important, unless it is only an identifier that the ledger has
// assigned: log_index or transfer_id.
func byPriority(columns []tableColumn) []int {
	dated := slices.ContainsFunc(columns, func(c tableColumn) bool { return c.name == "date" })
	rank := func(i int) int {
		name := strings.ToLower(columns[i].name)
		place := slices.Index(essentialColumns, name)
		switch {
		case i == 0 && name != "log_index" && name != "transfer_id":
			return -1
		// Unlisted columns come last. So does committed_at if the result also has a date.
		case place < 0, dated && name == "committed_at":
			return len(essentialColumns)
		}
		return place
	}
	order := make([]int, len(columns))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(rank(a), rank(b)) })
	return order
}
