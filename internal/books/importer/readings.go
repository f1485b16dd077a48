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
		var stored []bookfile.Reading
		_, text, _ := strings.Cut(row[1].Text, readingMark)
		if json.Unmarshal([]byte(text), &stored) != nil {
			return nil // an earlier release has stored no reading
		}
		for _, r := range stored {
			r.Import, r.Undo = row[0].Text, undoLine(place, row[0].Text, row[2].Text, client)
			isLater := func(o bookfile.Reading) bool { return o.Layout == r.Layout }
			if r.Layout != "" && !slices.ContainsFunc(all, isLater) {
				all = append(all, r)
			}
		}
		return nil
	}, account, client)
	return all, err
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
