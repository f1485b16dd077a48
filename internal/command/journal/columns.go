package journal

import "strings"

// IsDateColumn reports whether a column of a table is an accounting date. Juno's own protocol has
// no type for dates and sends them as text, so front ends that have such a type need this list. The
// tables of contracts, which have a dot in their names, have no such columns.
func IsDateColumn(table, column string) bool {
	switch column {
	case "date", "entry_date", "first_day", "last_day", "closed_through":
		return !strings.Contains(table, ".")
	}
	return false
}
