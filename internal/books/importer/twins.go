package importer

import (
	"slices"
	"strings"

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

// mayHaveEqual reports whether the ledger may have an entry of the file under an unknown id, or
// under another spelling of its id. It must be called after findEquals.
func (c *checker) mayHaveEqual(e *bookfile.Entry) bool {
	return c.lacksID(e) || c.mayHaveTwin(e) || c.equals.byFoldedID[bookfile.FoldID(e.ID)] != nil
}

// foldedEqual is an entry with an id. It has the contentHash of an entry of the log, or else the
// candidate for an entry before the snapshot.
type foldedEqual struct {
	usedAt
	content uint64
	unread  *candidate
}

func (q *equals) addFolded(id string, e foldedEqual) {
	key := bookfile.FoldID(id)
	q.byFoldedID[key] = append(q.byFoldedID[key], e)
}

// idIn returns the id from which a reference was made, without the account of a statement.
func (c *checker) idIn(reference string) string {
	id := bookfile.IDOf(reference)
	if _, own, found := strings.Cut(id, "/"); found && c.file.Shape == bookfile.Statement {
		return own
	}
	return id
}

// respelledAs returns the free entry that equals a row, and has the row's id apart from its case
// and its leading zeros, as after a spreadsheet has turned 00417 into 417. It returns nil if there
// is none.
func (c *checker) respelledAs(r *row) *usedAt {
	if !r.hasRealID() {
		return nil
	}
	for _, e := range c.equals.byFoldedID[bookfile.FoldID(r.ID)] {
		texts := c.textsOf(r)
		equal := slices.ContainsFunc(texts[:], func(text uint64) bool {
			return e.content == c.contentHash(text, r.st.Entry.Postings)
		})
		equal = equal || e.unread != nil && r.identical(e.unread, r.labels()...)
		if equal && !c.isClaimed(e.usedAt) {
			return &e.usedAt
		}
	}
	return nil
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

// separateByIDs takes a row of the file's first day for another payment than an imported row that
// has its text and another id, because a download can begin between two equal payments. Another
// format would have another text too.
func (g *register) separateByIDs() {
	for _, e := range g.matches {
		l, it := e.rows[0], e.entries[0]
		if e.reason == otherDownload && l.date == g.first && it.Day == g.first && l.id != "" &&
			bookfile.IDOf(it.Reference) != "" && wordsOf(it.Memo) == l.words[:l.described] {
			e.reason = otherPayment
		}
	}
}

// findTwins returns the missing rows that have a twin as evidence. They are posted with a note.
func (c *checker) findTwins() (all []*evidence, _ error) {
	why := otherID
	if c.file.HasBankIDs() {
		why = otherBankID
	}
	for _, r := range c.twins {
		if !c.known[r.n] {
			all = append(all, &evidence{rows: []*line{{rowAt: r}}, reason: why})
		}
	}
	return all, nil
}
