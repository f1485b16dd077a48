package journal

import "strings"

// The native protocol has no kind for dates: SQL shows them as text. These functions say where,
// for front ends that have a date type.

// IsDateColumn reports whether a column of a table or a table-valued function is an accounting
// date. The tables of contracts, which have a point in their names, have none.
func IsDateColumn(table, column string) bool {
	switch column {
	case "date", "entry_date", "first_day", "last_day":
		return !strings.Contains(table, ".")
	}
	return false
}

// IsDateArgument reports whether the n-th argument of a table-valued function, from 0, is an
// accounting date.
func IsDateArgument(function string, n int) bool {
	switch function {
	case "balances", "balance_sheet":
		return n != 1
	case "income_statement", "trial_balance_for":
		return n < 2
	case "balance_sheet_by", "income_statement_by":
		return n == 1 || n == 2
	case "account_statement":
		return n > 0
	}
	return false
}
