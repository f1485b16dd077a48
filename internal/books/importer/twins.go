package importer

import (
	"juno"
	"juno/internal/books/bookfile"
)

// Some banks give a row another id in each download, or in each of their formats. Likewise, a row
// with a payment id may have been imported without one. Such a row is new by its id, but has a
// twin: an equal entry of the ledger that no row of the file accounts for.

// mayHaveTwin reports whether the ledger may have an entry of the file under another id.
func (c *checker) mayHaveTwin(e *bookfile.Entry) bool {
	return c.file.HasBankIDs() || e.PaymentID != "" && !c.lacksID(e)
}

// mayHaveEqual reports whether the ledger may have an entry of the file under an unknown id.
func (c *checker) mayHaveEqual(e *bookfile.Entry) bool {
	return c.lacksID(e) || c.mayHaveTwin(e)
}

// checkTwin handles a missing row that has a twin. A file in a bank's own format would list both if
// they were two payments, so its row is refused. The exception is the file's first day, because the
// file can begin between the two. A row of that day, or of any other kind of file, is posted and
// reported.
func (c *checker) checkTwin(r *row) error {
	if !c.mayHaveTwin(r.Entry) {
		return nil
	}
	for _, text := range c.textsOf(r) {
		for _, twin := range c.equals.byContent[c.contentHash(text, r.st.Entry.Postings)] {
			switch {
			case c.isClaimed(twin.usedAt), c.cancelled[twin.usedAt]:
			case r.Date == c.firstDay, !c.file.HasBankIDs():
				c.twins = append(c.twins, rowAt{r.n, r.DateCell})
				return nil
			default:
				fault := c.file.Errorf(r.ReferenceCell, "%s entry %d of the ledger (%s) is equal "+
					"to this row, and has an id that the file lacks: if the bank changes its ids, "+
					"give %s, or else %s", juno.CodeReference, twin.index, twin.reference,
					c.file.ColumnsFlag("id=-"), together)
				if r.Statement == nil || !r.Statement.Interim && r.Statement.Opening == nil {
					return fault
				}
				// One of the two may be from an interim report, which matching finds out. So the
				// refusal waits until then.
				c.clashes = append(c.clashes, clash{r.n, fault})
				return nil
			}
		}
	}
	// A twin before the snapshot can be found only by its date and amounts.
	if !c.file.HasBankIDs() && len(c.equals.unread) > 0 && !c.books.followsSnapshot(r.Date) {
		c.seekByMoney(r)
	}
	return nil
}

const (
	twinNote       = "is posted, although the ledger has an equal entry with another id"
	twinRemedy     = ": if it is the same payment, reverse one of them"
	bankTwinRemedy = ": if the bank changes its ids, import with --columns id=-"
)

// findDistinct returns as evidence what the search for known rows has noticed about missing ones:
// that they have a twin, or an entry with day and month exchanged. Such rows are posted with a
// note.
func (c *checker) findDistinct() (all []*evidence, _ error) {
	reasons := [...]*reason{otherID, exchanged}
	if c.file.HasBankIDs() {
		reasons[0] = otherBankID
	}
	for i, rows := range [...][]rowAt{c.twins, c.exchangedRows} {
		for _, r := range rows {
			if !c.known[r.n] {
				all = append(all, &evidence{rows: []*line{{rowAt: r}}, reason: reasons[i]})
			}
		}
	}
	return all, nil
}
