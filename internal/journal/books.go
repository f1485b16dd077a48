package journal

import (
	"fmt"

	"juno"
)

// BooksKind is the key of the element that CloseBooks writes. Before the first one there is none.
const BooksKind = 'l'

const booksVersion = 1

// AppendBooks appends the canonical bytes of the element: version (1), and the day through which
// the books are closed (uvarint, YYYYMMDD).
func AppendBooks(b []byte, through Date) []byte {
	return juno.AppendUvarint(append(b, booksVersion), uint64(through))
}

// ParseBooks reads what AppendBooks wrote. An absent element, nil, gives 0.
func ParseBooks(value []byte) (through Date, err error) {
	if value == nil {
		return 0, nil
	}
	d := juno.NewDecoder(value)
	d.Version(booksVersion, "books")
	if through = Date(d.Count(9999_12_31)); !through.Valid() {
		d.Fail("date %d", through)
	}
	if err := d.Done(); err != nil {
		return 0, fmt.Errorf("books: %w", err)
	}
	return through, nil
}
