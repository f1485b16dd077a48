package bookfile

import (
	"slices"
	"strings"

	"juno/internal/text/lazy"
)

// Two overlapping exports that were joined into one file list some payments twice. This file finds
// such payments.

// repeatedPayment returns an error if the current entry may be a payment that the file lists twice.
// earlier is the line of an earlier entry with the same id, or 0. In a statement that entry must
// have the same amount too, because a payment's fee or refund can have the payment's id.
func (b *builder) repeatedPayment(earlier uint32) error {
	switch {
	case b.Exported || b.source != nil:
	case earlier != 0 && b.idColumn() == b.paymentColumn:
		return b.Errorf(b.entry.PaymentIDCell, "line %d has this payment id too, so the payment "+
			"would count twice: remove one, or give each payment its own id", earlier)
	case b.Shape == Journal && b.HasRefunds():
		return b.resumedEntry()
	}
	return nil
}

// checkCopy handles an entry that repeats an id. equal is the line of an earlier entry with the
// same id and content, or 0. Other repeats are numbered in a column with the role id. In a
// reference column, they only mean that the column does not identify the entries.
func (b *builder) checkCopy(equal uint32) error {
	switch {
	case equal == 0:
	case b.has(roleID):
		flag := "--columns"
		if b.source != nil {
			flag = b.ColumnsFlag("id=-")
		}
		return b.Errorf(b.entry.ReferenceCell, "line %d has the same id and content: remove one, "+
			"or ignore the column with %s if both count", equal, flag)
	case b.Ambiguity == nil && !b.Exported && b.source == nil:
		b.Ambiguity = b.Errorf(b.entry.ReferenceCell, "line %d has the same reference and "+
			"content: remove one, or give %s if both count", equal,
			b.roleFlag(b.idColumn(), roleMemo))
	}
	return nil
}

// repeatedPostings returns an error if the current entry of a journal consists of several copies.
func (b *builder) repeatedPostings() error {
	if b.Exported || b.source != nil || b.label == "" || !repeatsPostings(b.entry.Postings) {
		return nil
	}
	remedy := "add up equal rows"
	// Numbered entries can have equal rows, such as two tickets. They are suspect only if the copy
	// stands apart, or follows a complete entry.
	if b.has(roleEntry) {
		adjacent := int(slices.Max(b.indexes)-slices.Min(b.indexes)) < len(b.indexes)
		if b.columns[b.key].given || adjacent && b.entry.Joined == nil {
			return nil
		}
		remedy = "give " + b.roleFlag(b.key, roleEntry)
	}
	return b.Errorf(Cell{int(b.indexes[0]), b.key}, "%s has each of its postings more than once, "+
		"as if two exports were joined: remove the copies, or %s if all count", b.entryName(),
		remedy)
}

// exponentID matches a long id that a spreadsheet has taken for a number, such as 8.12346E+17.
var exponentID = lazy.Regexp(`^\d(?:[.,]\d+)?[Ee]\+\d+$`)

// roundedID returns an error if an id of the current entry has lost its last digits. The ledger may
// have the payment under its real id.
func (b *builder) roundedID() error {
	cells := [...]Cell{b.entry.ReferenceCell, b.entry.PaymentIDCell}
	for i, id := range [...]string{b.id, b.entry.PaymentID} {
		if strings.Contains(id, "+") && !b.Exported && exponentID().MatchString(id) {
			return b.Errorf(cells[i], "a spreadsheet has rounded this id: export the file again, "+
				"or give %s to identify rows by their content",
				b.roleFlag(cells[i].column, roleNone))
		}
	}
	return nil
}

// repeatsPostings reports whether postings consist of two or more copies of a shorter list, in any
// order. It is false for fewer than JoinedPostingsMin postings.
func repeatsPostings(postings []Posting) bool {
	// Nearly every entry lacks a copy of its first posting, which needs no map to find out.
	isCopy := func(p Posting) bool {
		return p.Account == postings[0].Account && p.Amount.Equal(postings[0].Amount)
	}
	if len(postings) < JoinedPostingsMin || !slices.ContainsFunc(postings[1:], isCopy) {
		return false
	}
	counts := map[[3]string]int{}
	for _, p := range postings {
		counts[[3]string{p.Account, p.Currency, p.Amount.String()}]++
	}
	copies := 0 // the greatest common divisor of the counts
	for _, n := range counts {
		for n != 0 {
			copies, n = n, copies%n
		}
	}
	return copies > 1
}

// resumedEntry returns an error if the rows of a journal's entry balance, and more of them follow
// after other rows. Those may be a changed copy of the payment.
func (b *builder) resumedEntry() error {
	var sums sums
	// moves says that some posting so far is not zero. Posting i comes from the row before index,
	// and follows says that the two rows are adjacent in the file.
	moves := false
	for i, index := range b.indexes[1:] {
		p := &b.entry.Postings[i]
		sums.add(p.Currency, p.Amount)
		moves = moves || p.Amount.Sign() != 0
		follows := index == b.indexes[i]+1 || index == b.indexes[i]-1
		if follows || !moves || len(sums.open()) > 0 {
			continue
		}
		var last row
		if err := b.rows.read(int(b.indexes[i]), &last); err != nil {
			return err
		}
		return b.Errorf(Cell{int(index), b.key}, "%s is complete on line %d, as if two exports "+
			"were joined: remove one copy, or put all rows of the entry together", b.entryName(),
			last.line)
	}
	return nil
}
