// Package find looks up the log entry that a person names by a reference or a payment id, for the
// shell's \tx and for juno receipt.
//
// A word such as 918 could be both an index and an invoice's reference. It always means the index,
// so that its meaning does not depend on the ledger's contents. The front ends have another
// spelling for such a reference, and show the note of Namesake.
package find

import (
	"context"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"juno"
)

// Query starts a statement on a ledger. The caller closes the rows.
type Query func(context.Context, juno.Query) (juno.Rows, error)

// matchesText gives the entries with a reference or a payment id. Each client has its own
// references, so there can be several. A limited reader finds other clients' entries only in the
// journal, which lacks the references of groups and of pending entries.
const matchesText = "SELECT log_index, actor FROM entry_references WHERE reference = ?1 " +
	"UNION SELECT log_index, actor FROM journal WHERE reference = ?1 " +
	"UNION SELECT log_index, actor FROM transfers WHERE payment_id = ?1 ORDER BY 1 LIMIT 10"

// number matches a whole number. One with a leading zero, such as 0041, is a reference.
var number = regexp.MustCompile(`^(0|[1-9][0-9]*|[1-9][0-9]{0,2}(,[0-9]{3})+)$`)

// IsNumber reports whether a word is read as a number, and not as a name.
func IsNumber(word string) bool { return number.MatchString(word) }

// Entry returns the only entry that has a reference or a payment id.
func Entry(ctx context.Context, query Query, name string) (juno.Index, error) {
	all, err := matches(ctx, query, name)
	switch {
	case err != nil:
		return 0, err
	case len(all) == 0:
		return 0, fmt.Errorf("no entry has the reference or payment id %.100q. A refused command "+
			"has neither, so name it by its index: SELECT log_index, body FROM commands WHERE "+
			"status = 'refused'", name)
	case len(all) > 1:
		return 0, fmt.Errorf("%.100q is the reference or payment id of %s; name one by its index",
			name, describe(all))
	}
	return all[0].index, nil
}

// Namesake returns a note if an index is also the reference or the payment id of another entry, and
// otherwise "". A failed query gives no note, because the entry itself may still be readable.
func Namesake(ctx context.Context, query Query, index juno.Index) string {
	all, _ := matches(ctx, query, strconv.FormatUint(uint64(index), 10))
	if len(all) == 0 || len(all) == 1 && all[0].index == index {
		return ""
	}
	return fmt.Sprintf("note: this is entry %d; %[1]d is also the reference or payment id of %s",
		index, describe(all))
}

type match struct {
	index juno.Index
	actor string
}

func matches(ctx context.Context, query Query, name string) (all []match, _ error) {
	rows, err := query(ctx, juno.Query{Text: matchesText, Args: juno.Args(juno.TextValue(name))})
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		// A capture's payment may have another actor than its reference, and is still one entry.
		index := juno.Index(row[0].Integer)
		if len(all) == 0 || all[len(all)-1].index != index {
			all = append(all, match{index, strings.Clone(row[1].Text)})
		}
	}
	return all, rows.Err()
}

func describe(all []match) string {
	var parts []string
	for _, m := range all {
		part := fmt.Sprint("entry ", m.index)
		if m.actor != "" {
			part += " (" + juno.Clean(m.actor) + ")"
		}
		parts = append(parts, part)
	}
	return strings.Join(parts, " and ")
}
