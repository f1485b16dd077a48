package importer

import (
	"juno"
	"juno/internal/books/bookfile"
)

// Some banks give a row another id in each download, or in each of their formats. Such a row is new
// by its id, and has a twin: an equal entry of the ledger that no row of the file accounts for.

// mayHaveEqual reports whether the ledger may have an entry of the file under an unknown id.
func (c *checker) mayHaveEqual(e *bookfile.Entry) bool {
	return c.lacksID(e) || c.file.HasBankIDs()
}

// checkTwin refuses a new row that has a twin, as the file would list both if they were two
// payments. Only on its first day can it begin between them; such a row is posted, and reported.
func (c *checker) checkTwin(r *row) error {
	if !c.file.HasBankIDs() {
		return nil
	}
	for _, text := range c.textsOf(r) {
		for _, twin := range c.equals.byContent[c.contentHash(text, r.st.Entry.Postings)] {
			switch {
			case c.isClaimed(twin.usedAt):
			case r.Date == c.firstDay:
				c.twins = append(c.twins, rowAt{r.n, r.DateCell})
				return nil
			default:
				return c.file.Errorf(r.ReferenceCell, "%s entry %d of the ledger (%s) is equal to "+
					"this row, and has an id that the file lacks: if the bank changes its ids, "+
					"give --columns id=-, or else %s", juno.CodeReference, twin.index,
					twin.reference, together)
			}
		}
	}
	return nil
}

func (c *checker) noteTwins() {
	c.noteTally(c.missingOf(c.twins),
		"is posted, although the ledger has an equal entry with another id",
		": if the bank changes its ids, import with --columns id=-")
}
