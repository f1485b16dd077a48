package importer

import (
	"cmp"
	"fmt"
	"hash/maphash"
	"slices"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// This file finds the known rows. The reference that a row gets depends on the rest of its file, so
// the ledger may have the row under any of its [bookfile.Identities]. These are its Names, one for
// each value that can be its id, and Plain, the series that it has in a file without ids. Each name
// has two series: Given comes from the id itself, and Derived from the content, as for a file whose
// ids are not unique. An entry with a derived reference keeps its id in the tag bookfile.IDTag, or
// in bookfile.RowTag if the id was taken for a row number.
//
// An entry accounts for at most one row, unless it has several payments. In a first pass, rows
// claim the entries that have their id and their content. In a second pass, they claim entries that
// merely resemble them. An entry is free until it is claimed.

// matching is the state of the search for known rows.
type matching struct {
	seed maphash.Seed
	// claimed has the hashes of the entries that account for a row, of the void entries
	// (reversals.void), and of the claimed payment ids. The value is true if the entry has several
	// payments and the row is just one of them, so that other rows can claim the rest.
	claimed map[uint64]bool
	reversals
	filter referenceFilter
	// chained has the value precedes or follows for the log index of each import whose statement is
	// in the file's chain, or is an earlier page of its report (report_pages.go).
	chained map[int64]int
	// outside has the entries that the balances place before or after the file (shared_day.go).
	outside map[usedAt]bool
	// clashes has the rows whose id the ledger has with another amount. They are refused, unless
	// matching finds that one of the two is a batch's total.
	clashes []clash
	// reusesIDs says that the ledger has the id of a row for another day.
	reusesIDs bool
	// entryOf has the entries of the known rows, if it is not nil.
	entryOf map[int]usedAt
	// open says, by row, that the ledger has some entry under one of the row's identities, so that
	// the second pass must look at the row. It is not about open items.
	open []bool
	// repeats has, for each series with several rows in the file, the number of these rows. The key
	// is the first reference of the series.
	repeats map[string]int
	// assigned has, for each series, the last number that assign gave to a missing row.
	assigned map[bookfile.Series]int
	// unnamed counts the rows that are known although the ledger does not have their id. idless
	// counts the rows that are known although they lack the id that the ledger has.
	unnamed, idless tally
	// respelled counts the rows that the ledger has under another spelling of their id.
	respelled tally
	// roundable counts the known rows whose id has so many digits that release 0.3.0 may have
	// rounded another id to it, although it probably has not (rounded.go).
	roundable tally
	// twins has the rows that are posted although an equal entry has another id.
	twins    []rowAt
	firstDay journal.Date // the first date of a bank's file, which is sorted by date
	// joinedPostings counts the postings that no row has claimed yet (joined_exports.go).
	joinedPostings map[joinedPosting]int
	// reworded counts the rows that the ledger has with a description from other columns.
	reworded tally
	equals   equals
	// paymentIDs has the hashes of the payment ids of known rows, and of the ids given to missing
	// rows.
	paymentIDs map[uint64]bool
	// unconfirmed has, by row, the refunds that the ledger does not have exactly as the file would
	// post them.
	unconfirmed map[int]*unconfirmedRefund
	// found has the candidates of the current chunk. users has the same ones by reference, claimed
	// or not.
	found map[bookfile.Series][]*candidate
	users map[string][]*candidate
}

// rowAt is a row's place in its file, with one of its cells.
type rowAt struct {
	n    int
	cell bookfile.Cell
}

// clash is the refusal of row n, which applies only if the row is still missing after matching.
type clash struct {
	n     int
	fault error
}

func newMatching() matching {
	return matching{
		seed: maphash.MakeSeed(), claimed: map[uint64]bool{}, repeats: map[string]int{},
		assigned: map[bookfile.Series]int{}, paymentIDs: map[uint64]bool{},
		chained: map[int64]int{}, unconfirmed: map[int]*unconfirmedRefund{},
		reversals: reversals{void: map[usedAt]bool{}, cancelled: map[usedAt]bool{}},
		equals: equals{
			days: map[journal.Date]int{}, texts: map[uint64]bool{}, prefixes: map[string]bool{},
			byContent: map[uint64][]equal{}, renoted: map[datedMoney]renoted{},
			byFoldedID: map[string][]foldedEqual{},
		},
	}
}

// isClaimed reports whether an entry accounts for a row of the file, or for a row of a statement in
// the file's chain. A void entry counts as claimed too (addReversed), and so does an entry
// outside the file.
func (c *checker) isClaimed(at usedAt) bool {
	if c.outside[at] {
		return true
	}
	if len(c.chained) > 0 && c.chained[c.books.runAround(at.index).origin().Index] != 0 &&
		// An opening entry is exempt, because an account has only one for all its statements.
		!isOpening(at.reference) {
		return true
	}
	_, claimed := c.claimed[maphash.Comparable(c.seed, at)]
	return claimed
}

// claim claims an entry, and reports whether it was free.
func (c *checker) claim(at usedAt) bool {
	if c.isClaimed(at) {
		return false
	}
	c.claimed[maphash.Comparable(c.seed, at)] = false
	return true
}

// claimFor claims an entry for row n, which makes the row known. It reports whether the entry was
// free.
func (c *checker) claimFor(n int, at usedAt) bool {
	c.known[n] = c.claim(at)
	if c.known[n] && c.entryOf != nil {
		c.entryOf[n] = at
	}
	c.noteEntryOfRefund(n, at)
	if c.known[n] && c.cancelled[at] {
		c.kept = append(c.kept, keptRow{at, n})
	}
	return c.known[n]
}

// free returns the first entry of a series that fits and is not claimed, or nil.
func (c *checker) free(s bookfile.Series, fits func(*candidate) bool) *candidate {
	all := c.found[s]
	for len(all) > 0 && c.isClaimed(all[0].at()) { // many equal rows would take quadratic time
		all = all[1:]
		c.found[s] = all
	}
	for _, k := range all {
		if !c.isClaimed(k.at()) && fits(k) {
			return k
		}
	}
	return nil
}

// freeStanding is free without the entries that were reversed by hand.
func (c *checker) freeStanding(s bookfile.Series, fits func(*candidate) bool) *candidate {
	return c.free(s, func(k *candidate) bool { return !k.cancelled && fits(k) })
}

// findIdentical is the first pass for a chunk. It extends c.known by the chunk's rows, and finds
// those that the ledger has with the same content: under their own reference, under their payment
// id, or under another of their identities. It hands the rest to seekEqual.
func (c *checker) findIdentical(chunk []bookfile.Entry, n int) error {
	if n == 0 && len(chunk) > 0 {
		c.firstDay = chunk[0].Date
	}
	rows, err := c.findByReference(chunk)
	if err == nil {
		rows, err = c.findPayments(rows)
	}
	if err == nil {
		c.found, err = c.candidatesOf(rows)
	}
	if err != nil {
		return err
	}
	for _, r := range rows {
		if k := c.identicalTo(r); k != nil {
			c.claimFor(r.n, k.at())
		} else {
			c.seekEqual(r)
		}
	}
	c.notePaymentIDs(chunk, c.known[n:])
	return nil
}

// findByReference finds the rows that the ledger has just as this file would post them, which takes
// one look-up for each. It returns the others.
func (c *checker) findByReference(chunk []bookfile.Entry) (others []*row, err error) {
	var references []string
	for i := range chunk {
		e := &chunk[i]
		references = append(references, e.Reference)
		if len(e.Rounded) > 0 && e.Alias != "" {
			references = append(references, e.Alias)
		}
		for _, rounded := range e.Rounded {
			references = append(references, rounded.Reference)
		}
	}
	uses, err := c.usesOf(references)
	if err == nil {
		err = c.refuseRounded(chunk, uses)
	}
	if err != nil {
		return nil, err
	}
	var st journal.Statement
	for i := range chunk {
		e, n := &chunk[i], len(c.known)
		c.known, c.open = append(c.known, false), append(c.open, false)
		c.statement(e, &st)
		known := slices.ContainsFunc(uses[e.Reference], func(u use) bool {
			return !u.cancelled && sameDigest([]use{u}, &st) &&
				c.claimFor(n, usedAt{u.index, e.Reference})
		})
		if !known {
			others = append(others, c.rowOf(e, n))
		}
		if !known && st.Verb == journal.Reverse {
			c.unconfirmed[n] = &unconfirmedRefund{payment: e.Reverses, cell: e.ReversesCell}
		}
		if slices.ContainsFunc(uses[e.Reference], func(u use) bool {
			return u.reversed && !u.undone
		}) {
			c.reversedRows = append(c.reversedRows, rowAt{n, e.DateCell})
		}
		if e.Occurrence > 1 {
			c.repeats[c.file.Identities(e).Own.Reference(1)] = e.Occurrence
		}
	}
	return others, nil
}

// identicalTo returns a free entry that has the id and the content of a row, whichever client
// posted it.
func (c *checker) identicalTo(r *row) *candidate {
	c.open[r.n] = slices.ContainsFunc(r.series(), func(s bookfile.Series) bool {
		_, used := c.found[s]
		return used
	})
	if !r.Named {
		return c.freeStanding(r.Plain, func(k *candidate) bool { return r.isTagged(k, "", "") })
	}
	name := r.Names[0]
	if k := c.freeStanding(name.Given, r.isSame); k != nil {
		return k
	}
	return c.freeStanding(name.Derived, func(k *candidate) bool { return r.hasID(k, name.ID) })
}

// claimSimilar finds the rows of a chunk that the ledger has under one of their identities, perhaps
// with other content. The chunk begins with row n. It examines only the missing rows for which the
// ledger has a candidate, whose series has several rows, or that may have an equal entry under an
// unknown id. It returns the examined rows that are still missing.
func (c *checker) claimSimilar(chunk []bookfile.Entry, n int) (rows []*row, err error) {
	for i := range chunk {
		e := &chunk[i]
		if !c.known[n+i] && (c.open[n+i] || e.Occurrence > 1 || c.repeats[e.Reference] > 0 ||
			c.equals.hasAny() && c.mayHaveEqual(e)) {
			rows = append(rows, c.rowOf(e, n+i))
		}
	}
	if c.found, err = c.candidatesOf(rows); err != nil {
		return nil, err
	}
	c.users = map[string][]*candidate{}
	for _, all := range c.found {
		for _, k := range all {
			c.users[k.reference] = append(c.users[k.reference], k)
		}
	}
	for _, r := range rows {
		if k := c.similarTo(r); k != nil {
			c.claimFor(r.n, k.at())
			if !r.isSame(k) {
				c.Changed++
			}
		}
	}
	return slices.DeleteFunc(rows, func(r *row) bool { return c.known[r.n] }), nil
}

// claimAllSimilar runs claimSimilar over the whole file first, so that a row without an id does not
// take the entry that a row of a later chunk names.
func (c *checker) claimAllSimilar() error {
	if !c.equals.hasAny() || !slices.Contains(c.open, true) {
		return nil
	}
	return c.inChunks(noProgress, func(chunk []bookfile.Entry, n int) error {
		_, err := c.claimSimilar(chunk, n)
		return err
	})
}

// findSimilar is the second pass, for a chunk that begins with the nth row. Each row that is left
// is known, or refused, or gets a reference that is free.
func (c *checker) findSimilar(chunk []bookfile.Entry, n int) error {
	rows, err := c.claimSimilar(chunk, n)
	if err != nil {
		return err
	}
	// The client's own references are taken. Other clients' references count as taken once a row
	// has claimed them.
	taken := func(reference string) bool {
		return slices.ContainsFunc(c.users[reference], func(k *candidate) bool {
			return k.own || c.isClaimed(k.at())
		})
	}
	equal := map[usedAt]*row{}
	for _, r := range rows {
		if at := c.respelledAs(r); at != nil {
			c.claimFor(r.n, *at)
			c.respelled.add(r.Entry)
			continue
		}
		at, err := c.equalTo(r)
		if at != nil {
			c.claimFor(r.n, *at)
			equal[*at] = r
			c.idless.add(r.Entry)
			continue
		}
		if err = cmp.Or(err, c.refuseUndecided(r, taken(r.Reference))); err != nil {
			return err
		}
		if err := c.checkTwin(r); err != nil {
			return err
		}
		c.assign(r, taken)
	}
	return c.countChanged(equal)
}

// similarTo returns a free entry that is the row under another of its ids, or with revised content.
// Banks revise memos, and people revise rules: neither makes another entry.
func (c *checker) similarTo(r *row) *candidate {
	for i, name := range r.Names {
		// An entry under the id itself must be identical, or be the client's own with the same
		// money.
		k := c.free(name.Given, func(k *candidate) bool {
			return r.isSame(k) || k.own && c.sameMoney(k.held, r.Entry, &r.st)
		})
		if k == nil {
			k = c.free(name.Derived, func(k *candidate) bool {
				// A derived reference covers the id, unless the id is a number. In that case the
				// series equals Plain, and the entry's tag must have the id.
				named := name.Derived != r.Plain || k.id == name.ID
				return named && k.own || r.hasID(k, name.ID)
			})
		}
		if k != nil {
			c.countUnnamed(r, i > 0)
			return k
		}
	}
	// Last, try the references that the row has in a file without ids. A row with a real id must
	// not take an entry that is known to have another id.
	k := c.free(r.Plain, func(k *candidate) bool {
		switch {
		// A row without a real id takes the client's own entry, or any identical one.
		case !r.hasRealID():
		case !k.readable():
			return r.isTagged(k, "", "")
		case k.key == bookfile.IDTag, k.key == bookfile.RowTag && r.Names[0].Derived == r.Plain:
			return false
		}
		return k.own || r.isSame(k)
	})
	c.countUnnamed(r, k != nil)
	return k
}

// hasRealID reports whether a row has an id that distinguishes it from equal rows, as opposed to a
// row number.
func (r *row) hasRealID() bool { return r.Named && !r.Counted }

// undecided is the format of the error for a row that may or may not be some entry of the ledger.
// together is its usual remedy.
const (
	undecided = "%s entry %d of the ledger (%s) may be this row or another, as it %s: " +
		"remove the row if the ledger has it, or else %s"
	together = "import it in one file with that entry's row"
)

// refuseUndecided refuses a missing row that may or may not be a free entry, or whose id the ledger
// has for other money. taken says that the row's reference is in use.
func (c *checker) refuseUndecided(r *row, taken bool) error {
	// An opening balance that replaces an earlier one gets the next reference of its series.
	if r.IsOpening() {
		return nil
	}
	// The client has used the row's id for an entry that did not fit the row.
	own := c.freeStanding(r.Own, func(k *candidate) bool { return taken && !r.Derived && k.own })
	if own != nil {
		cause, hint := "for another date or other amounts", c.file.IDHint()
		switch {
		case !own.readable():
			cause = "for other content; it precedes the snapshot and cannot be compared"
		case r.ID != "" && r.ID == r.PaymentID && own.held.date == r.Date:
			cause = "for other accounts or amounts"
			hint = "; correct the row, or give the options of the first import"
		}
		fault := c.file.Errorf(r.ReferenceCell, "%s reference %q was used by entry %d of the "+
			"ledger %s%s", juno.CodeReference, own.reference, own.index, cause,
			cmp.Or(c.unitHint(own.index), hint))
		// A bank's id for another amount on the same day may be a batch's total and its first
		// payment, so that refusal waits until matching is done.
		if !c.file.HasBankIDs() || own.readable() && own.held.date != r.Date {
			c.reusesIDs = true
			return fault
		}
		c.clashes = append(c.clashes, clash{r.n, fault})
		return nil
	}
	// An equal entry has an id that was taken for a row number.
	numbered := c.freeStanding(r.Plain, func(k *candidate) bool {
		return k.key == bookfile.RowTag && (k.own || r.isSame(k))
	})
	if numbered != nil {
		return c.file.Errorf(r.ReferenceCell, undecided, juno.CodeReference, numbered.index,
			numbered.reference, "is equal, and its id "+numbered.id+" may have been a row number",
			together)
	}
	// An entry under one of the row's references precedes the snapshot, and its digest differs.
	unread := c.freeStanding(r.Plain, func(k *candidate) bool { return !k.readable() })
	change := "description"
	for _, name := range r.Names {
		if unread != nil {
			break
		}
		change = "id or reference"
		unread = c.freeStanding(name.Given, func(k *candidate) bool {
			return k.own && !k.readable() && !c.books.followsSnapshot(r.Date)
		})
	}
	if unread == nil {
		return nil
	}
	return c.file.Errorf(r.ReferenceCell, undecided, juno.CodeReference, unread.index,
		unread.reference, "precedes the snapshot and cannot be compared",
		together+", or change its "+change)
}

// assign gives a missing row the first free reference of its series, so that later files find it.
func (c *checker) assign(r *row, taken func(reference string) bool) {
	n := c.assigned[r.Own] + 1
	for taken(r.Own.Reference(n)) {
		n++
	}
	c.assigned[r.Own] = n
	if reference := r.Own.Reference(n); reference != r.Reference {
		r.Reference, c.renamed[r.n] = reference, reference
	}
}

// countUnnamed counts a known row in c.unnamed if unnamed is set, which says that the row's entry
// lacks its id. A row whose id is only a row number is not counted.
func (c *checker) countUnnamed(r *row, unnamed bool) {
	if unnamed && r.hasRealID() {
		c.unnamed.add(r.Entry)
	}
}

// tally counts rows, and keeps a cell of the first.
type tally struct {
	count int
	first bookfile.Cell
}

func (t *tally) add(e *bookfile.Entry) { t.addCell(e.DateCell) }

func (t *tally) addCell(cell bookfile.Cell) {
	if t.count == 0 {
		t.first = cell
	}
	t.count++
}

// note adds a warning for the user.
func (p *Plan) note(format string, args ...any) {
	p.Notes = append(p.Notes, fmt.Sprintf(format, args...))
}

// noteByContent reports the rows that are known only by their content, and not by an id. entry ends
// the note, and says how the ledger's entry differs.
func (c *checker) noteByContent(t tally, entry string) {
	c.noteTally(t, "is known by its content: the ledger has an equal entry "+entry, "")
}

// noteTally adds a note about the rows of a tally, if there are any. The argument what describes
// the first row, as "is posted again" does in "line 7 is posted again; so are 3 later ones". advice
// ends the note.
func (c *checker) noteTally(t tally, what, advice string) {
	if t.count == 0 {
		return
	}
	note := fmt.Sprintf("line %s %s", c.lineOf(t.first), what)
	if t.count == 2 {
		note += "; so is a later one"
	} else if t.count > 2 {
		note += fmt.Sprintf("; so are %d later ones", t.count-1)
	}
	c.Notes = append(c.Notes, note+advice)
}
