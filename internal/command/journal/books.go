package journal

import (
	"fmt"

	"juno"
)

// BooksKind is the first byte of the keys of several small kinds of elements, such as the dates of
// the whole ledger, quotas, scopes, prices, assertions and daily sums.
const BooksKind = 'l'

// These are the keys of the dates. Each element is absent until it has a date.
const (
	// ClosedKey is the key of the day through which the books are closed.
	ClosedKey = string(BooksKind)
	// LatestKey is the key of the latest date that any entry has named. Since juno.RulesAtomic, a
	// date after the commit day counts as the commit day (see FuturePrefix). A ledger that begins
	// with a snapshot lacks the entries before it. This date tells it from which day on its reports
	// do not depend on them.
	LatestKey = string(BooksKind) + "d"
)

const booksVersion = 1

// AppendBooks appends the canonical bytes of an element that holds one date: version (1), and the
// day (uvarint, YYYYMMDD).
func AppendBooks(b []byte, day Date) []byte {
	return juno.AppendUvarint(append(b, booksVersion), uint64(day))
}

// ParseBooks reads what AppendBooks wrote. An absent element, nil, gives 0.
func ParseBooks(value []byte) (day Date, err error) {
	if value == nil {
		return 0, nil
	}
	d := juno.NewDecoder(value)
	d.Version(booksVersion, "books")
	if day = Date(d.Count(9999_12_31)); !day.Valid() {
		d.Fail("date %d", day)
	}
	if err := d.Done(); err != nil {
		return 0, fmt.Errorf("books: %w", err)
	}
	return day, nil
}
