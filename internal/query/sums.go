package query

import (
	"encoding/base64"
	"errors"

	"juno"
)

// Sums need nodes that know rules version 6.

// Sum is the net change that commands have made to one total of an account, such as -5 USD to the
// pending debits of "card". It replaces those commands in a query that reads only such totals.
type Sum struct {
	Change
	Of Total
}

// Total names an amount that an account has in each currency.
type Total uint8

// The totals. The numbers are part of the encoding.
const (
	Balance Total = iota
	PendingDebits
	PendingCredits
)

// appendSums appends their number (uvarint), then for each its total (1) and its change.
func appendSums(b []byte, sums []Sum) []byte {
	b = juno.AppendUvarint(b, uint64(len(sums)))
	for _, s := range sums {
		b = appendChange(append(b, byte(s.Of)), s.Change)
	}
	return b
}

func (d *decoder) sums() (all []Sum) {
	for n := d.count(0, ChangesMax, "sums"); n > 0 && d.Err() == nil; n-- {
		of := Total(d.U8())
		if of > PendingCredits {
			d.Fail("unknown total %d", of)
		}
		all = append(all, Sum{d.changes(1)[0], of})
	}
	return all
}

// SumsCell returns the cell that follows KeyCells in a report with sums.
func SumsCell(sums []Sum) string { return base64.StdEncoding.EncodeToString(appendSums(nil, sums)) }

func readSums(cell string) ([]Sum, error) {
	b, err := base64.StdEncoding.DecodeString(cell)
	d := &decoder{Decoder: *juno.NewDecoder(b), copied: string(b)}
	all := d.sums()
	return all, errors.Join(err, d.Done())
}
