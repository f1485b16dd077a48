package importer

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
	"juno/internal/command/syntax"
)

// The ledger refuses a refund that exceeds its payment. That alone would stop a large file after
// its first atomic batches, so the check adds up the refunds of each payment beforehand. It
// compares the sum with the payment's row if the file posts that. Otherwise it asks the ledger in a
// trial, which also finds a payment before the snapshot.
//
// A refund can itself be refunded. It has then come back, and its amount can be refunded again.
// The check has two gaps, both for a file that returns a refund which the ledger already has, and
// then refunds the payment again. If the first refund precedes the snapshot, the check cannot tell
// whose refund came back, and may refuse a right file. Importing the return first avoids that. If
// the two refunds are split differently among several accounts, only the ledger checks the second
// one, when it applies the row.

// refunded is a payment that missing rows refund, such as "pay-2", which has paid 40 USD and of
// which the rows so far take back 30 USD.
type refunded struct {
	// paid has the payment's amounts, with debits and credits exchanged as in a refund. It is nil
	// unless an earlier row of the file posts the payment.
	paid map[journal.Side]juno.Amount
	// taken has the sum of the file's refunds so far, less the refunds that came back. It can be
	// negative if the file returns a refund that the ledger has.
	taken []journal.Posting
	// reverses is the id of the payment that this payment has refunded, if it is itself a refund.
	reverses string
}

// refundCheck is the state of checkRefunds.
type refundCheck struct {
	*checker
	payments map[string]*refunded // by payment id
	trials   []refundTrial        // in the order of the rows
}

// refundTrial is a command that takes back as much of a payment as the file does up to some row.
type refundTrial struct {
	command string
	cell    bookfile.Cell
	sums    bool // the command includes earlier rows
}

// checkRefunds refuses the first refund whose payment is unknown, or has less left than the refund.
func (c *checker) checkRefunds() error {
	if !c.file.HasRefunds() {
		return nil
	}
	if err := c.refuseUncounted(); err != nil || c.Known == c.Entries {
		return err
	}
	k := &refundCheck{checker: c, payments: map[string]*refunded{}}
	err := c.eachMissingEntry(func(_ int, _ *bookfile.Entry, st *journal.Statement) error {
		if id := st.Entry.ReversesID; id != "" {
			k.payments[strings.Clone(id)] = new(refunded)
		}
		return nil
	})
	if err != nil || len(k.payments) == 0 {
		return err
	}
	if err := k.findEarlierPayments(); err != nil {
		return err
	}
	// add stops at the first row that it refuses. The trials that it has planned are of earlier
	// rows, so their refusal comes first.
	refusal := c.eachMissingEntry(k.add)
	if err := k.runTrials(); err != nil {
		return err
	}
	return refusal
}

// findEarlierPayments follows the refunded payments that are themselves refunds in the ledger. It
// adds the payments that those have refunded to k.payments, and so on, since a refund that comes
// back makes its amount refundable.
func (k *refundCheck) findEarlierPayments() error {
	for ids := slices.Sorted(maps.Keys(k.payments)); len(ids) > 0; {
		idOf := map[usedAt]string{}
		err := eachIn(k.books, transfersWhere+"payment_id"+inList, ids, readPaymentIDs(idOf))
		if err != nil {
			return err
		}
		reverses, err := k.books.refundedBy(slices.Collect(maps.Keys(idOf)))
		if err != nil {
			return err
		}
		ids = nil
		for at, earlier := range reverses {
			if journal.CheckID(earlier) != nil { // No row can name that payment.
				continue
			}
			k.payments[idOf[at]].reverses = earlier
			if k.payments[earlier] == nil {
				k.payments[earlier], ids = new(refunded), append(ids, earlier)
			}
		}
	}
	return nil
}

// add records a missing entry if it is a refund, or a payment that later rows refund.
func (k *refundCheck) add(_ int, e *bookfile.Entry, st *journal.Statement) error {
	// A refund of a refund gives its amount back to the first payment, and so on in alternation.
	part, takes := st.Entry.Postings, true
	for id := st.Entry.ReversesID; id != ""; id = k.payments[id].reverses {
		p := k.payments[id]
		sums := len(p.taken) > 0
		p.count(part, takes)
		if takes {
			if err := k.checkTaken(e, id, sums); err != nil {
				return err
			}
		}
		part, takes = exchangeSides(part), !takes
	}
	// If later rows refund this entry, record what it has paid.
	p := k.payments[st.Entry.ID]
	// If a refund has preceded its payment, the trial of that refund fails.
	if p == nil || len(p.taken) > 0 {
		return nil
	}
	p.paid, p.reverses = map[journal.Side]juno.Amount{}, strings.Clone(st.Entry.ReversesID)
	for _, posting := range exchangeSides(st.Entry.Postings) {
		posting.Account = strings.Clone(posting.Account)
		p.paid[posting.Side()] = plus(p.paid[posting.Side()], posting.Amount)
	}
	return nil
}

// count adds a part to p.taken, or subtracts it if takes is false.
func (p *refunded) count(part []journal.Posting, takes bool) {
	for _, posting := range part {
		posting.Account = strings.Clone(posting.Account)
		if !takes {
			posting.Amount = posting.Amount.Neg()
		}
		p.taken = append(p.taken, posting)
	}
	p.taken, _ = journal.Summed(p.taken) // Sums of movable amounts cannot overflow.
}

// checkTaken compares the refunds of a payment, up to the entry e, with the payment's row. If the
// file has no such row, it plans a trial instead. sums says that earlier rows have refunded the
// payment too, for the advice in an error.
func (k *refundCheck) checkTaken(e *bookfile.Entry, id string, sums bool) error {
	p := k.payments[id]
	if p.paid == nil {
		// While the file has given back more than it has taken, the payment has enough left.
		isNegative := func(t journal.Posting) bool { return t.Amount.Sign() < 0 }
		if !journal.AllZero(p.taken) && !slices.ContainsFunc(p.taken, isNegative) {
			st := journal.Statement{Verb: journal.Reverse, Entry: journal.Entry{
				ReversesID: id, Date: e.Date, Postings: p.taken,
			}}
			k.trials = append(k.trials, refundTrial{st.String(), e.ReversesCell, sums})
		}
		return nil
	}
	for _, t := range p.taken {
		if paid := p.paid[t.Side()]; t.Amount.Cmp(paid) > 0 {
			verb := map[bool]string{true: "from", false: "to"}[t.Debit]
			return k.file.Errorf(e.ReversesCell, "%s the refunds of %q up to this line move %s "+
				"back %s %s, and the payment has moved %s", juno.CodeExcess, id,
				bookfile.Money(t.Amount, t.Currency), verb, t.Account,
				bookfile.Money(paid, t.Currency))
		}
	}
	return nil
}

// runTrials returns the error for the first trial that the ledger refuses.
func (k *refundCheck) runTrials() error {
	var commands []string
	for _, t := range k.trials {
		commands = append(commands, t.command)
	}
	// A trial lacks the file's other entries, so tryFlows decides about floors and ceilings.
	query := fmt.Sprintf("SELECT command FROM trial WHERE what = 'code' AND "+
		"item NOT IN ('%s', '%s') AND signers = ? AND command", juno.CodeFunds, juno.CodeCeiling)
	refused := map[string]bool{}
	err := eachIn(k.books, query+inList, commands, func(row []juno.Value) error {
		refused[row[0].Text] = true
		return nil
	}, k.client)
	first := slices.IndexFunc(k.trials, func(t refundTrial) bool { return refused[t.command] })
	if err != nil || first < 0 {
		return err
	}
	t := k.trials[first]
	code, message, err := k.books.try(t.command)
	if err != nil {
		return err
	}
	advice := ""
	switch {
	case code == juno.CodeNoEntry && !k.file.HasPaymentIDs():
		advice = "; an imported payment has an id only if its file has a column payment_id, " +
			"spelled exactly so"
	case code == juno.CodeNoEntry:
		advice = "; the payment must have this payment_id, in the ledger or on an earlier line"
	case code == juno.CodeExcess && t.sums:
		advice = "; that amount includes the refunds on earlier lines"
	}
	return k.file.Errorf(t.cell, "%s%s", refusal(code, message), advice)
}

// exchangeSides returns a copy of postings with debits and credits exchanged.
func exchangeSides(postings []journal.Posting) []journal.Posting {
	postings = slices.Clone(postings)
	for i := range postings {
		postings[i].Debit = !postings[i].Debit
	}
	return postings
}

// unconfirmedRefund is a refund's row that the ledger does not have exactly as the file would post
// it. It may be known by an entry with other content, such as the ordinary payment that an import
// without the role reverses has made of it.
type unconfirmedRefund struct {
	payment string // the id of the refunded payment
	cell    bookfile.Cell
	entry   usedAt // the entry that accounts for the row, if there is one
}

// noteEntryOfRefund records the entry that accounts for row n, if the row is known and is in
// c.unconfirmed.
func (c *checker) noteEntryOfRefund(n int, at usedAt) {
	if r := c.unconfirmed[n]; r != nil && c.known[n] {
		r.entry = at
	}
}

// refuseUncounted refuses a known refund whose entry does not count against the row's payment. That
// payment could be refunded again.
func (c *checker) refuseUncounted() error {
	var entries []usedAt
	for _, r := range c.unconfirmed {
		if r.entry.index != 0 {
			entries = append(entries, r.entry)
		}
	}
	reverses, err := c.books.refundedBy(entries)
	if err != nil {
		return err
	}
	for _, n := range slices.Sorted(maps.Keys(c.unconfirmed)) {
		r := c.unconfirmed[n]
		if payment, readable := reverses[r.entry]; readable && payment != r.payment {
			return c.file.Errorf(r.cell, "entry %d of the ledger is this row, but is no refund of "+
				"%q, which can therefore be refunded again: load a new ledger, or link the refund "+
				"as in docs/develop/MIGRATION.md and empty this cell", r.entry.index, r.payment)
		}
	}
	return nil
}

// transfersWhere begins the query that readPaymentIDs reads.
const transfersWhere = "SELECT log_index, entry, reference, payment_id FROM transfers WHERE "

// readPaymentIDs returns a visitor of rows that stores each entry's payment id by its claimKey.
func readPaymentIDs(ids map[usedAt]string) func([]juno.Value) error {
	return func(row []juno.Value) error {
		ids[claimKeyIn(row)] = syntax.StatementID(row[3].Text)
		return nil
	}
}

// claimKeyIn returns the claimKey of a row that begins with log_index, entry and reference.
func claimKeyIn(row []juno.Value) usedAt {
	e := entry{usedAt: usedAt{row[0].Integer, row[2].Text}, statement: row[1].Integer}
	return e.claimKey()
}

// refundedBy returns, for each of some entries, the id of the payment that the entry reverses, or
// "" if it is no reversal. It leaves out an entry if the entry or its payment cannot be read.
func (b *books) refundedBy(entries []usedAt) (map[usedAt]string, error) {
	var indexes, targets []int64
	wanted := map[usedAt]bool{}
	for _, at := range entries {
		indexes, wanted[at] = append(indexes, at.index), true
	}
	payments := map[usedAt]string{}
	reversals := map[[2]int64][]usedAt{} // by the log index and the place of the reversed entry
	const query = "SELECT log_index, entry, reference, reverses, reverses_entry FROM journal " +
		"WHERE log_index"
	err := b.eachHeld(query, indexes, func(row []juno.Value) error {
		switch at, target := claimKeyIn(row), [2]int64{row[3].Integer, row[4].Integer}; {
		case !wanted[at]:
		case row[3].Kind == juno.Null:
			payments[at] = ""
		default:
			reversals[target], targets = append(reversals[target], at), append(targets, target[0])
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return payments, b.eachHeld(transfersWhere+"log_index", targets, func(row []juno.Value) error {
		for _, at := range reversals[[2]int64{row[0].Integer, row[1].Integer}] {
			payments[at] = syntax.StatementID(row[3].Text)
		}
		return nil
	})
}

// isImportedRefund reports whether the reversal at an index is a row of an import. Every other
// reversal is made by hand or by an undo, outside the batches of imports.
func (b *books) isImportedRefund(index int64) bool { return b.runAround(index) != nil }
