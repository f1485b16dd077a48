package typed

import (
	"context"

	"juno"
)

// Accounts returns at most limit names of accounts that begin with prefix, in byte order.
func Accounts(ctx context.Context, query Query, prefix string, limit int) ([]string, error) {
	// U+10FFFF is a noncharacter that sorts after all characters, so this range means "begins
	// with".
	rows, err := query(ctx, juno.Query{
		Text: "SELECT DISTINCT name FROM accounts WHERE name >= ? AND name < ? " +
			"ORDER BY name LIMIT ?",
		Args: juno.Args(juno.TextValue(prefix), juno.TextValue(prefix+"\U0010ffff"),
			juno.IntegerValue(int64(limit))),
	})
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	var names []string
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		names = append(names, row[0].Text)
	}
	return names, rows.Err()
}
