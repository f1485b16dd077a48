package sql

import (
	"cmp"
	"math/big"
	"strings"

	"juno/db/internal/books"
)

// backwardReferences reads the index of references in descending order. The index can only be read
// forward, so a range is halved until its upper part has few rows. Those are read into memory and
// returned in reverse, and then the next lower range follows.
type backwardReferences struct {
	open   func(keyRange) (Cursor[books.Reference], error)
	ranges []keyRange        // the ranges that are still to be read, ascending
	rows   []books.Reference // the rows after those ranges, ascending; returned from the end
}

// Next implements Cursor.
func (c *backwardReferences) Next() (*books.Reference, error) {
	for len(c.rows) == 0 {
		if len(c.ranges) == 0 {
			return nil, nil
		}
		if err := c.readLast(); err != nil {
			return nil, err
		}
	}
	row := &c.rows[len(c.rows)-1]
	c.rows = c.rows[:len(c.rows)-1]
	return row, nil
}

// readLast replaces the last range by its rows, or by its halves.
func (c *backwardReferences) readLast() error {
	// A range with more than shortRows rows is halved, unless they all have one reference.
	// afterUnicode sorts after every UTF-8 text, and stands in for a missing upper bound.
	const shortRows, afterUnicode = 16, "\xf8"
	keys := c.ranges[len(c.ranges)-1]
	c.ranges = c.ranges[:len(c.ranges)-1]
	rows, err := c.open(keys)
	if err != nil {
		return err
	}
	defer rows.Close()
	for {
		row, err := rows.Next()
		switch {
		case row == nil || err != nil:
			return err
		// Skip a row before the range. A key of the index is a reference, a zero byte and a
		// client's name, so a bound that contains a zero byte can fall inside the keys of a lower
		// reference.
		case row.Reference < keys.nameFrom:
		case len(c.rows) < shortRows || row.Reference == c.rows[0].Reference:
			c.rows = append(c.rows, *row)
		default:
			low, high := keys, keys
			low.nameTo = between(row.Reference, cmp.Or(keys.nameTo, afterUnicode))
			high.nameFrom = low.nameTo
			c.ranges, c.rows = append(c.ranges, low, high), c.rows[:0]
			return nil
		}
	}
}

// Close implements Cursor.
func (c *backwardReferences) Close() {}

// between returns a text in the middle of [from, to). It reads both as numbers in base 256, and
// takes their mean.
func between(from, to string) string {
	var sum big.Int
	digits := make([]byte, len(from)+1)
	for _, bound := range []string{from, to} {
		clear(digits)
		copy(digits, bound)
		sum.Add(&sum, new(big.Int).SetBytes(digits))
	}
	return max(from, strings.TrimRight(string(sum.Rsh(&sum, 1).FillBytes(digits)), "\x00"))
}
