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
	replaced := map[string]bool{} // the layouts whose older imports had another reading
	err = (&books{ctx: ctx, ledger: ledger}).each(readingsSQL, func(row []juno.Value) error {
		for _, r := range readingsIn(row[1].Text) {
			r.Import, r.Undo = row[0].Text, undoLine(place, row[0].Text, row[2].Text, client)
			isLater := func(o bookfile.Reading) bool { return o.Layout == r.Layout }
			at := slices.IndexFunc(all, isLater)
			isDropped := func(line string) bool { return !slices.Contains(all[at].Options, line) }
			switch {
			case r.Layout == "" || r.NoAccount:
			case at < 0:
				all = append(all, r)
			case replaced[r.Layout] || slices.ContainsFunc(r.Options, isDropped):
				replaced[r.Layout] = true
			default:
				all[at].Undo += ", then " + r.Import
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

// refuseOtherDateOrder refuses the new rows of a file whose order of dates differs from an earlier
// import's, unless each file proves its own. One of the two may have day and month exchanged, and
// the rows that they share would be posted twice. This concerns the files that inherit no order:
// journals, payment lists, and the first statement of another layout.
func (c *checker) refuseOtherDateOrder() error {
	if c.options.newReading || !slices.Contains(c.known, false) {
		return nil
	}
	for _, own := range c.file.Readings() {
		if own.DateOrder == "" {
			continue
		}
		r, old := c.earlierDates(own)
		if r != nil && old.DateOrder != own.DateOrder && !(old.Proven && own.Proven) {
			return fmt.Errorf("the dates have the order %s, but import %s read its file with %s: "+
				"correct --date-order; or, if that import was wrong, undo it with %s; or, if the "+
				"files differ, give --new-reading", own.DateOrder, r.id, old.DateOrder,
				c.undoLine(r))
		}
	}
	return nil
}

// earlierDates returns the client's last standing import with an order of dates for a layout, and
// its reading. Without one, it returns the last such import to the statement's account, or nil.
func (c *checker) earlierDates(own bookfile.Reading) (last *run, reading bookfile.Reading) {
	for _, r := range slices.Backward(c.books.runs) {
		for _, old := range readingsIn(r.recorded) {
			switch {
			case r.signer != c.client || r.undone || old.DateOrder == "":
			case old.Layout == own.Layout:
				return r, old
			case last == nil && !own.NoAccount && r.account == c.account:
				last, reading = r, old
			}
		}
	}
	return last, reading
}

// readings returns the end of a selection that stores the readings of the file, or "". A run that
// only recategorizes stores none, because its record stays when the import of its rows is undone.
func (p *Plan) readings() string {
	all := p.file.Readings()
	if len(all) == 0 || p.options.Recategorize && !p.options.newReading && p.Matched == 0 &&
		!slices.Contains(p.known, false) {
		return ""
	}
	text, _ := json.Marshal(all) // texts and numbers always have a JSON form
	return readingMark + string(text)
}

// checkReadings refuses readings that do not fit the record. The next file would otherwise be read
// without them, perhaps with the opposite signs.
func (c *checker) checkReadings() error {
	if size := len(c.readings()) - len(readingMark); size > readingsBytesMax {
		return fmt.Errorf("the options to store with the import have %d bytes, and at most %d "+
			"fit: shorten the patterns of the rules, or import files of other layouts separately",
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
