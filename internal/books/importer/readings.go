package importer

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
)

// The first record of a statement's import stores how its file was read (bookfile.Reading). Every
// import stores the whole reading again, so the last one that stands has all that is known, and
// undoing all imports of a layout forgets it.

// readingMark appends the readings to the selection of a record, as JSON. A record has no field for
// them, and the table imports of released nodes shows no further one.
const readingMark = " READING "

// readingsBytesMax bounds that JSON.
const readingsBytesMax = 8 << 10

// The table hides the account of a record whose signer may not speak for it, so the client's own
// records count too. A layout is of one account, so none of them can be mistaken.
const readingsSQL = "SELECT id, selection, signer FROM imports WHERE undone_by IS NULL AND " +
	"(account = ? OR account IS NULL AND signer = ?) ORDER BY log_index DESC"

// Readings returns the last stored reading of each layout of an account's statements, newest first,
// for [bookfile.Options]. place is as in [Options].
func Readings(
	ctx context.Context, ledger Ledger, client, account, place string,
) (all []bookfile.Reading, err error) {
	err = (&books{ctx: ctx, ledger: ledger}).each(readingsSQL, func(row []juno.Value) error {
		for _, r := range readingsIn(row[1].Text) {
			r.Import, r.Undo = row[0].Text, undoLine(place, row[0].Text, row[2].Text, client)
			isLater := func(o bookfile.Reading) bool { return o.Layout == r.Layout }
			if r.Layout != "" && r.DateOrder == "" && !slices.ContainsFunc(all, isLater) {
				all = append(all, r)
			}
		}
		return nil
	}, account, client)
	return all, err
}

// readingsIn returns the readings in the selection of a record. An earlier release has stored none.
func readingsIn(selection string) (all []bookfile.Reading) {
	_, text, _ := strings.Cut(selection, readingMark)
	if json.Unmarshal([]byte(text), &all) != nil {
		return nil
	}
	return all
}

// refuseOtherDateOrder refuses the new rows of a journal or a payment list if the client's last
// import of its layout had another order of dates, unless each file proves its own. Otherwise one
// of the two may have day and month exchanged, and the rows that they share would be posted twice.
func (c *checker) refuseOtherDateOrder() error {
	if c.options.newReading || !slices.Contains(c.known, false) {
		return nil
	}
	for _, own := range c.file.Readings() {
		if own.DateOrder == "" {
			continue
		}
		r, old := c.books.lastReading(own.Layout)
		if r != nil && old.DateOrder != own.DateOrder && !(old.Proven && own.Proven) {
			return fmt.Errorf("the dates have the order %s, but import %s read this layout with %s: "+
				"correct --date-order; or, if that import was wrong, undo it with %s; or, if the "+
				"files differ, give --new-reading", own.DateOrder, r.id, old.DateOrder, c.undoLine(r))
		}
	}
	return nil
}

// lastReading returns the client's last standing import of a layout, or nil, and its reading.
func (b *books) lastReading(layout string) (*run, bookfile.Reading) {
	for _, r := range slices.Backward(b.runs) {
		for _, stored := range readingsIn(r.recorded) {
			if stored.Layout == layout && r.signer == b.client && !r.undone {
				return r, stored
			}
		}
	}
	return nil, bookfile.Reading{}
}

// readings returns the end of a selection that stores the readings of the file, or "".
func (p *Plan) readings() string {
	all := p.file.Readings()
	if len(all) == 0 {
		return ""
	}
	text, _ := json.Marshal(all) // texts and numbers always have a JSON form
	return readingMark + string(text)
}

// checkReadings refuses readings that do not fit the record. The next file would otherwise be read
// without them, perhaps with the opposite signs.
func (c *checker) checkReadings() error {
	if size := len(c.readings()) - len(readingMark); size > readingsBytesMax {
		return fmt.Errorf("the options to store with the import have %d bytes, and at most %d fit: "+
			"shorten the patterns of the rules, or import files of different layouts separately",
			size, readingsBytesMax)
	}
	return nil
}

// replacesReading reports whether --new-reading gives other readings than the account's last import
// has stored. So does a file without transactions, because it can have raised a question, and
// nothing else would store the answer.
func (c *checker) replacesReading() bool {
	replaces := c.options.newReading || c.file.Rows() == 0
	for _, r := range slices.Backward(c.books.runs) {
		if replaces && r.account == c.account && !r.undone {
			return !strings.HasSuffix(r.recorded, c.readings())
		}
	}
	return false
}
