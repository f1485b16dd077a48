package bookfile

// Two overlapping exports that were joined into one file list some payments twice. This file finds
// such payments.

// refuseOrNote reports something that is probably wrong, but that a right file can have too.
// Earlier releases imported such files, and must not be contradicted by a new refusal, so it
// becomes a note. They could not import a file with the role reverses, so such a file is refused
// instead.
func (f *File) refuseOrNote(fault error) error {
	if f.HasRefunds() {
		return fault
	}
	f.note("%v", fault)
	return nil
}

// repeatedPayment returns an error if the current entry may be a payment that the file lists twice.
// earlier is the line of an earlier entry with the same id, or 0.
func (b *builder) repeatedPayment(earlier uint32) error {
	switch {
	case b.Exported || b.source != nil:
		return nil
	case earlier != 0 && b.idColumn() == b.paymentColumn:
		return b.Errorf(b.entry.PaymentIDCell, "line %d has this payment id too, so the payment "+
			"would count twice: remove one, or give each payment its own id", earlier)
	case b.Shape != Journal:
		return nil
	case repeatsPostings(b.entry.Postings):
		return b.Errorf(b.entry.ReferenceCell, "%s has each of its postings more than once, as if "+
			"two exports were joined: remove the copies, or add up equal rows if all count",
			b.entryName())
	case b.HasRefunds():
		return b.resumedEntry()
	}
	return nil
}

// repeatsPostings reports whether postings consist of two or more copies of a shorter list, in any
// order. It is false for fewer than JoinedPostingsMin postings.
func repeatsPostings(postings []Posting) bool {
	if len(postings) < JoinedPostingsMin {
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
