package postgres

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"juno/internal/command/syntax"
	"juno/internal/sql/dialect"
)

// checkHeader compares the header line with the column list. Without MATCH, PostgreSQL skips the
// first line whatever it says. But a committed payment cannot be undone, so two likely mistakes are
// refused here: a header that has a listed column in another position, and a first line that is a
// payment.
func checkHeader(o *dialect.CopyOptions, header [][]byte) error {
	if o.Match {
		return matchHeader(o.Columns, header)
	}
	names := make([]string, len(header))
	for i, field := range header {
		names[i] = strings.ToLower(strings.TrimSpace(string(field)))
	}
	for i, column := range o.Columns {
		if at := slices.Index(names, column); at >= 0 && (i >= len(names) || names[i] != column) {
			return fmt.Errorf("%q is field %d of the header, but column %d of the column list: "+
				"list the columns in the file's order", column, at+1, i+1)
		}
	}
	text := func(name string) bool {
		_, err := syntax.PlainNumber(name)
		return err != nil
	}
	// If the first line has a number in the place of the amount, it is probably a payment and not a
	// header. But some programs number their columns, so a line of numbers alone is accepted.
	if at := slices.Index(o.Columns, "amount"); at >= 0 && len(names) == len(o.Columns) &&
		!text(names[at]) && slices.ContainsFunc(names, text) {
		return errors.New("the first line has an amount, and HEADER would skip that payment")
	}
	return nil
}

func matchHeader(columns []string, header [][]byte) error {
	if len(header) != len(columns) {
		return fmt.Errorf("wrong number of fields in header line: got %d, expected %d",
			len(header), len(columns))
	}
	for i, column := range columns {
		if string(header[i]) != column {
			return fmt.Errorf("column name mismatch in header line field %d: got %.60q, "+
				"expected %q", i+1, header[i], column)
		}
	}
	return nil
}
