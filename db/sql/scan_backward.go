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
	ranges []unreadRange     // the ranges that are still to be read, ascending
	rows   []books.Reference // the rows after those ranges, ascending; returned from the end
	empty  bool              // whether the range that was read last had no rows
}

// unreadRange is a range of references. If it is known to be too long, beyond is one of its
// references that has shortRows rows before it.
type unreadRange struct {
	keyRange
	beyond string
}

// A range with more than shortRows rows is halved, unless they all have one reference.
const shortRows = 16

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

// readLast replaces the last range by its rows, or by its two parts.
func (c *backwardReferences) readLast() (err error) {
	// afterUnicode sorts after every UTF-8 text, and stands in for a missing upper bound.
	const afterUnicode = "\xf8"
	low := c.ranges[len(c.ranges)-1]
	c.ranges = c.ranges[:len(c.ranges)-1]
	if low.beyond == "" {
		low.beyond, err = c.read(low.keyRange)
		c.empty = len(c.rows) == 0
		if low.beyond == "" {
			return err
		}
	}
	high, to := unreadRange{keyRange: low.keyRange}, cmp.Or(low.nameTo, afterUnicode)
	high.nameFrom = between(low.beyond, to)
	// Names often share a long prefix, along which halving would advance by one bit at a time. So
	// after an empty part, the range is divided at the end of a longer prefix.
	if c.empty {
		shared := len(books.Keys{From: low.beyond, To: to}.Prefix())
		if end := books.PrefixEnd(low.beyond[:(shared+len(low.beyond)+1)/2]); end > low.beyond {
			high.nameFrom = min(high.nameFrom, end)
		}
	}
	if low.nameTo = high.nameFrom; low.nameTo == low.beyond {
		low.beyond = ""
	}
	c.ranges, c.rows = append(c.ranges, low, high), c.rows[:0]
	return nil
}

// read sets c.rows to the rows of a range. If they are too many, it returns the reference of the
// first one that it has left out.
func (c *backwardReferences) read(keys keyRange) (beyond string, _ error) {
	rows, err := c.open(keys)
	if err != nil {
		return "", err
	}
	defer rows.Close()
	for {
		row, err := rows.Next()
		switch {
		case row == nil || err != nil:
			return "", err
		// Skip a row before the range. A key of the index is a reference, a zero byte and a
		// client's name, so a bound that contains a zero byte can fall inside the keys of a lower
		// reference.
		case row.Reference < keys.nameFrom:
		case len(c.rows) < shortRows || row.Reference == c.rows[0].Reference:
			c.rows = append(c.rows, *row)
		default:
			return row.Reference, nil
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
