package importer

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"juno/internal/books/bookfile"
	"juno/internal/command/iso4217"
)

// The flag --unit scales the amounts of a table, for example from cents. A row's content, and so
// its derived reference, has the amounts after that conversion. So every import records its unit,
// and later ones look for their rows in the other units too.

// A record has no field for the unit, so these marks append it to the selection, which is otherwise
// in lower case. The digest of the table's header follows, as in "UNIT minor HEADER 5ad3c7f2". The
// unit 1 is left out unless a reading follows.
const unitMark, headerMark = "UNIT ", " HEADER "

// selection returns what a record says about how the file was read.
func (p *Plan) selection() string {
	text, readings := lastBytes(p.file.Selection()), p.readings()
	unit, _ := p.file.Unit()
	if unit == bookfile.WholeUnit && readings == "" {
		return text
	}
	return strings.TrimPrefix(text+" "+unitMark, " ") + string(unit) + headerMark +
		p.file.HeaderDigest() + readings
}

// cutUnit is the inverse of Plan.selection. Any client can write a record, with any text, so a text
// that does not parse is taken for a selection with the unit 1.
func cutUnit(recorded string) (selection string, _ bookfile.Unit, header string) {
	selection, text, _ := strings.Cut(recorded, unitMark)
	text, _, _ = strings.Cut(text, readingMark)
	text, header, _ = strings.Cut(text, headerMark)
	unit, err := bookfile.ParseUnit(text)
	if err != nil {
		return recorded, bookfile.WholeUnit, ""
	}
	return strings.TrimSuffix(selection, " "), unit, header
}

// checkUnit refuses a table without --unit if an earlier import of such a file had a unit other
// than 1. It also refuses a table that names a unit, as the header amount_cents does, unless its
// currencies count in that unit too.
func (c *checker) checkUnit() error {
	unit, given := c.file.Unit()
	if unit != bookfile.WholeUnit && c.options.purpose != reconciling {
		return nil
	}
	if given || !c.file.IsTable() {
		return nil
	}
	ambiguity, header := c.file.UnitAmbiguity, c.file.HeaderDigest()
	for _, r := range c.books.runs {
		// An earlier import's unit matters if this file's unit is ambiguous, or if the client has
		// imported a file with the same name or header.
		sameJob := ambiguity != nil ||
			r.signer == c.client && (r.file == c.options.Name || r.header == header)
		if sameJob && !r.undone && r.account == c.account && r.unit != unit {
			return fmt.Errorf("import %s read %.60q with --unit %s: give that flag again, or "+
				"--unit 1 to post the amounts as they are written", r.id, r.file, r.unit)
		}
	}
	if ambiguity == nil {
		return nil
	}
	return c.file.Each(func(e *bookfile.Entry) error {
		for _, p := range e.Postings {
			if c.books.needsConversion(p.Currency, ambiguity.Minor) {
				return ambiguity.Fault
			}
		}
		return nil
	})
}

// needsConversion reports whether amounts in a minor unit, or else in a multiple, must be converted
// for a currency. They need not be if the currency may itself be such a unit, like CENTS without
// decimal places, or TEUR.
func (b *books) needsConversion(currency string, minor bool) bool {
	places, standard := iso4217.Places(currency)
	if scale, exists := b.scales[currency]; exists && scale != anyScale {
		places = scale
	}
	return minor && places > 0 || !minor && standard
}

// otherUnits returns the other units in which the ledger may have rows of the file.
func (c *checker) otherUnits() []bookfile.Unit {
	// Imports below rules version 4 have left no record, and always had the unit 1.
	units := map[bookfile.Unit]bool{}
	if c.books.derived {
		units[bookfile.WholeUnit] = true
	}
	for _, r := range c.books.runs {
		if !r.undone && r.account == c.account {
			units[r.unit] = true
		}
	}
	own, _ := c.file.Unit()
	delete(units, own)
	return slices.Sorted(maps.Keys(units))
}

// refuseOtherUnits refuses a missing row that a standing entry has in another unit, unless that
// entry accounts for another row.
func (c *checker) refuseOtherUnits() error {
	for _, unit := range c.otherUnits() {
		err := c.inChunks(noProgress, func(chunk []bookfile.Entry, n int) error {
			return c.refuseInUnit(unit, chunk, c.known[n:])
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// refuseInUnit does the work of refuseOtherUnits for one unit and one chunk.
func (c *checker) refuseInUnit(unit bookfile.Unit, chunk []bookfile.Entry, known []bool) error {
	var rows []*row
	for i := range chunk {
		if known[i] {
			continue
		}
		e := c.file.InUnit(&chunk[i], unit, c.books.scales)
		if e != nil && !slices.EqualFunc(e.Postings, chunk[i].Postings, sameAmount) {
			rows = append(rows, c.rowOf(e, i))
		}
	}
	var err error
	if c.found, err = c.candidatesOf(rows); err != nil {
		return err
	}
	for _, r := range rows {
		for _, s := range r.series() {
			k := c.free(s, func(k *candidate) bool {
				return !k.reversed && c.books.runAround(k.index).unitOrWhole() == unit &&
					(s.Derived || c.sameMoney(k.held, r.Entry, &r.st))
			})
			if k != nil {
				return c.file.Errorf(r.Postings[0].AmountCell, "entry %d of the ledger is this "+
					"row%s", k.index, c.unitHint(k.index))
			}
		}
	}
	return nil
}

func sameAmount(p, q bookfile.Posting) bool { return p.Amount.Equal(q.Amount) }

// unitOrWhole returns the unit of an import, which may be nil.
func (r *run) unitOrWhole() bookfile.Unit {
	if r == nil {
		return bookfile.WholeUnit
	}
	return r.unit
}

// unitHint continues a message about an entry that has another unit than the file, or returns "".
func (c *checker) unitHint(index int64) string {
	r, remedy := c.books.runAround(index), "reverse the entry"
	if own, _ := c.file.Unit(); r.unitOrWhole() == own {
		return ""
	}
	if r != nil {
		remedy = "run " + c.undoLine(r) + c.idsStayUsed()
	}
	return fmt.Sprintf(", posted with --unit %s: if that was wrong, first %s", r.unitOrWhole(),
		remedy)
}
