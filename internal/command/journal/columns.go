package journal

import "strings"

// The native protocol has no kind for dates: SQL shows them as text. IsDateColumn says where,
// for front ends that have a date type.

// IsDateColumn reports whether a column of a table or a table-valued function is an accounting
// date. The tables of contracts, which have a point in their names, have none.
func IsDateColumn(table, column string) bool {
	switch column {
	case "date", "entry_date", "first_day", "last_day", "closed_through":
		return !strings.Contains(table, ".")
	}
	return false
}
