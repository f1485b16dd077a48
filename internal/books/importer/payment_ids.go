package importer

import (
	"hash/maphash"
	"maps"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
	"juno/internal/command/syntax"
)

// surveyPayments sets books.complete and books.unpaid, which let some searches for payment ids be
// skipped.
func (c *checker) surveyPayments() error {
	b := c.books
	if !c.file.HasPaymentIDs() || b.limit.Limited() {
		return nil
	}
	first, err := b.firstIn("log")
	if err != nil || first > 1 {
		return err
	}
	// paid is the index of the first posting, or the next index if there is none.
	paid, err := b.firstHeld()
	b.complete, b.unpaid = true, paid > int64(b.at)
	return err
}

// findPayments finds the rows whose payment id the ledger has with their date and amounts, as one
// payment or as a whole entry. It returns the others.
func (c *checker) findPayments(rows []*row) ([]*row, error) {
	if !c.file.HasPaymentIDs() {
		return rows, nil
	}
	var ids []string
	for _, r := range rows {
		if r.PaymentID != "" {
			ids = append(ids, r.PaymentID)
		}
	}
	transfers := map[string]entry{}
	var indexes []int64
	const query = "SELECT payment_id, log_index, entry, reference, date, " +
		"source, target, amount, currency FROM transfers WHERE payment_id"
	err := eachIn(c.books, query+inList, ids, func(row []juno.Value) error {
		amount, _ := amountOf(row[7])
		transfers[row[0].Text] = entry{
			usedAt: usedAt{row[1].Integer, row[3].Text}, statement: row[2].Integer,
			date: dateOf(row[4]), postings: []journal.Posting{
				{Account: row[5].Text, Debit: true, Amount: amount, Currency: row[8].Text},
				{Account: row[6].Text, Amount: amount, Currency: row[8].Text},
			},
		}
		indexes = append(indexes, row[1].Integer)
		return nil
	})
	if err != nil {
		return nil, err
	}
	statements, err := c.books.statementsAt(indexes)
	if err != nil {
		return nil, err
	}
	// whole has the rows that are a whole entry, whose other content countChanged compares.
	whole := map[usedAt]*row{}
	rows = slices.DeleteFunc(rows, func(r *row) bool {
		t, found := transfers[r.PaymentID]
		if !found {
			return false
		}
		entry := t.claimKey()
		key := maphash.Comparable(c.seed, entry)
		inParts, claimed := c.claimed[key]
		// The row is the whole entry, or else one of its payments. Several rows can share an entry
		// in the second way: each claims only its payment id, and the entry is marked as claimed in
		// parts.
		if c.sameMoney(statements[t.position()], r.Entry, &r.st) {
			c.known[r.n] = c.claim(entry)
			if c.known[r.n] && t.reference != "" {
				whole[entry] = r
			}
		} else if (inParts || !claimed) && c.sameMoney(t, r.Entry, &r.st) {
			// The index 0 keeps the claim of a payment id apart from the claims of entries.
			c.known[r.n] = c.claim(usedAt{0, r.PaymentID})
			c.claimed[key] = true
		}
		c.noteEntryOfRefund(r.n, entry)
		return c.known[r.n]
	})
	return rows, c.countChanged(whole)
}

// notePaymentIDs keeps the payment ids of the known rows of a chunk from being given to others.
func (c *checker) notePaymentIDs(chunk []bookfile.Entry, known []bool) {
	for i := range chunk {
		if id := chunk[i].PaymentID; known[i] && id != "" {
			c.paymentIDs[maphash.String(c.seed, id)] = true
		}
	}
}

// giveIDs decides which missing rows of a chunk are posted with their payment ids: the first row
// with each id that is valid and free. Rows with ids of their own may share a payment id, as a
// payment and its fee do, and only the first of them is posted with it.
//
// It refuses any other row whose payment id is in use. In a file with refunds, an id must name one
// payment.
func (c *checker) giveIDs(chunk []bookfile.Entry, known []bool) error {
	if !c.file.HasPaymentIDs() {
		return nil
	}
	if err := c.refuseUnreadPositions(chunk, known); err != nil {
		return err
	}
	c.notePaymentIDs(chunk, known)
	ids := make([]string, len(chunk))
	for i := range chunk {
		id := syntax.StatementID(chunk[i].PaymentID)
		if !known[i] && id != "" && journal.CheckID(id) == nil &&
			!c.paymentIDs[maphash.String(c.seed, id)] {
			ids[i] = id
		}
	}
	used, err := c.usedIDs(ids)
	if err != nil {
		return err
	}
	uses, err := c.usesOf(slices.Collect(maps.Values(used)))
	if err != nil {
		return err
	}
	for i, id := range ids {
		e := &chunk[i]
		reference, isUsed := used[id]
		if isUsed && slices.ContainsFunc(uses[reference], func(u use) bool { return u.undone }) {
			return c.file.Errorf(e.PaymentIDCell, "%s this payment id is in use, and an undone "+
				"import keeps its ids: load the file into a new ledger, or "+
				"rename the column to id, which sets only references", juno.CodeID)
		}
		// The two sides of a transfer can have one id in the statements of two accounts.
		isShared := e.ID != e.PaymentID || strings.HasSuffix(reference, "/"+id)
		if isUsed && (reference == "" || !isShared) {
			return c.file.Errorf(e.PaymentIDCell, "%s the ledger has this payment id for another "+
				"date or other amounts, or for a payment that precedes its snapshot or is hidden: "+
				"remove the row if the ledger has it; a new payment needs another id", juno.CodeID)
		}
		if c.file.HasRefunds() && !known[i] &&
			(isUsed || c.paymentIDs[maphash.String(c.seed, e.PaymentID)]) {
			return c.file.Errorf(e.PaymentIDCell, "%s another row or an earlier import has this "+
				"payment id: remove the row if it is that payment; a new payment needs another id",
				juno.CodeID)
		}
		if isUsed {
			c.paymentIDs[maphash.String(c.seed, e.PaymentID)] = true
		}
		c.giveID(e, known[i], id == e.PaymentID)
	}
	return nil
}

// idsStayUsed returns a warning to append to the advice to undo an import, or "" if the file has no
// payment ids.
func (c *checker) idsStayUsed() string {
	if !c.file.HasPaymentIDs() {
		return ""
	}
	return " (that frees no payment id: to keep the ids, load a new ledger instead)"
}

// giveID appends to c.withID whether the next entry is posted with its payment id. That is so for a
// missing entry if valid is set, and neither an earlier row nor the ledger has the id.
func (c *checker) giveID(e *bookfile.Entry, known, valid bool) {
	key := maphash.String(c.seed, e.PaymentID)
	wants := !known && e.PaymentID != "" && !c.paymentIDs[key]
	if wants && valid {
		c.paymentIDs[key] = true
	} else if wants && !c.file.Exported {
		c.withoutID.addCell(e.PaymentIDCell)
	}
	c.withID = append(c.withID, wants && valid)
}

// usedIDs returns the ids that are in use, each with its payment's reference if that can be read.
func (c *checker) usedIDs(ids []string) (used map[string]string, err error) {
	ids, used = without(ids, func(id string) bool { return id == "" }), map[string]string{}
	if !c.books.complete {
		if used, err = c.tryIDs(ids); err != nil {
			return nil, err
		}
		ids = slices.Sorted(maps.Keys(used))
	}
	const query = "SELECT payment_id, reference FROM transfers WHERE payment_id"
	return used, eachIn(c.books, query+inList, ids, func(row []juno.Value) error {
		used[row[0].Text] = row[1].Text
		return nil
	})
}

// tryIDs is like usedIDs, but uses trials, and so returns no references. It tries an entry of zero
// with each id, which the ledger refuses with E-ID if the id is in use. Only a trial finds a
// payment before the snapshot, or outside the client's scope.
func (c *checker) tryIDs(ids []string) (map[string]string, error) {
	nothing := journal.Posting{Account: c.books.standIn, Currency: standInCurrency}
	postings := []journal.Posting{nothing, nothing}
	postings[0].Debit = true
	tried, used := map[string]string{}, map[string]string{}
	for _, id := range ids {
		st := journal.Statement{Verb: journal.Post}
		st.Entry = journal.Entry{ID: id, Postings: postings}
		tried[st.String()] = id
	}
	query := "SELECT command FROM trial WHERE what = 'code' AND item = '" + string(juno.CodeID) +
		"' AND signers = ? AND command"
	commands := slices.Sorted(maps.Keys(tried))
	err := eachIn(c.books, query+inList, commands, func(row []juno.Value) error {
		used[tried[row[0].Text]] = ""
		return nil
	}, c.client)
	return used, err
}

// refuseUnreadPositions refuses a missing row whose payment id is a position before the snapshot. A
// payment without an id of its own is named by its position in the log, such as "17.0". The row may
// thus be a payment of this ledger that cannot be compared.
func (c *checker) refuseUnreadPositions(chunk []bookfile.Entry, known []bool) error {
	oldest, lowest := -1, int64(c.books.at)+1
	for i := range chunk {
		id := chunk[i].PaymentID
		text, _, _ := strings.Cut(id, ".")
		index, err := strconv.ParseInt(text, 10, 64)
		if !known[i] && err == nil && syntax.CheckID(id) != nil && index > 0 && index < lowest {
			oldest, lowest = i, index
		}
	}
	if oldest < 0 {
		return nil
	}
	if _, err := c.books.statementsAt([]int64{lowest}); err != nil {
		return c.file.Errorf(chunk[oldest].PaymentIDCell, "%s the payment may be of this ledger: "+
			"%v; remove the row if it is; a new payment needs another id", juno.CodeID, err)
	}
	return nil
}
