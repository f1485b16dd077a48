package views

import (
	"cmp"
	"slices"
	"unsafe"

	"juno"
	"juno/db/effects"
	"juno/db/internal/columns"
)

// paymentMask finds the payments of a column block that a limited reader sees. It reassembles each
// journal entry for masker, so that blocks and the log are masked by the same rule.
//
// The masker only copies amounts, so paymentMask passes it row numbers in their place, and so
// learns from which row each masked payment has its amount. A transfer gets its row in transfers,
// such as 5. A posting gets the bitwise complement of its row in postings, such as -6 for row 5.
type paymentMask struct {
	scan      *scopedScan
	transfers columns.Reader
	log       rangeScan
	masker    masker
	entry     effects.Entry

	// The fields below are the results for one block. computed is the number of that block plus 1,
	// or 0 for none.
	computed   int
	payments   []effects.Payment
	entries    []uint32 // for each payment, the row of a posting of its journal entry
	ofPostings []int64  // columns.TransferOp of the reader's postings
}

func (m *paymentMask) bytes() int {
	const textBytes = 64
	return cap(m.payments)*(int(unsafe.Sizeof(m.payments[0]))+textBytes) + 8*cap(m.ofPostings)
}

// compute masks the journal entries of r.own, the postings of a block that are in the scope.
func (m *paymentMask) compute(r *scopedReader, block int) error {
	if m.computed == block+1 {
		return nil
	}
	const both = entryKey | 1<<columns.Op | 1<<columns.Currency
	postings, errPostings := r.postings.Read(block,
		both|1<<columns.Account|1<<columns.Side|1<<columns.TransferOp)
	transfers, err := m.transfers.Read(block,
		both|1<<columns.SourceName|1<<columns.TargetName|1<<columns.Kind|1<<columns.ID)
	if err = cmp.Or(errPostings, err); err != nil {
		return err
	}
	m.computed, m.payments, m.entries = 0, m.payments[:0], m.entries[:0]
	m.ofPostings = m.ofPostings[:0]
	// Each round masks one journal entry, and adds one element to m.ofPostings for each of its
	// postings in the scope. next is the first row of transfers that is not read yet.
	for next := 0; len(m.ofPostings) < len(r.own); {
		row := int(r.own[len(m.ofPostings)])
		m.readLines(postings, row)
		next = m.readPayments(transfers, next, postings, row)
		if err := m.readPairing(postings, row); err != nil {
			return err
		}
		m.masker.reset()
		shown := m.masker.mask(m.entry)
		for i := range shown.Lines {
			m.ofPostings = append(m.ofPostings, int64(shown.Lines[i].Payment))
		}
		for _, p := range shown.Payments {
			m.payments, m.entries = append(m.payments, p), append(m.entries, uint32(row))
		}
	}
	m.computed = block + 1
	return nil
}

func (m *paymentMask) name(b *columns.Batch, c columns.Column, row int) string {
	return m.scan.postings.Dictionary(c).Text(b.Codes[c][row])
}

// readLines reads into m.entry all postings of the journal entry to which the row one belongs.
func (m *paymentMask) readLines(b *columns.Batch, one int) {
	row := one
	for row > 0 && compareEntries(b, row-1, b, one) == 0 {
		row--
	}
	m.entry.Lines = m.entry.Lines[:0]
	for ; row < b.Rows && compareEntries(b, row, b, one) == 0; row++ {
		l := effects.Line{
			Op: int(b.Ints[columns.Op][row]), Payment: int(b.Ints[columns.TransferOp][row]),
		}
		l.Account, l.Currency = m.name(b, columns.Account, row), m.name(b, columns.Currency, row)
		l.Debit, l.Amount = m.name(b, columns.Side, row) == "D", juno.NewAmount(^int64(row))
		m.entry.Lines = append(m.entry.Lines, l)
	}
}

// readPayments reads into m.entry the transfers of the journal entry of the posting in the row of.
// It searches b from row on, and returns the row after those transfers.
func (m *paymentMask) readPayments(b *columns.Batch, row int, postings *columns.Batch, of int) int {
	for row < b.Rows && compareEntries(b, row, postings, of) < 0 {
		row++
	}
	m.entry.Payments = m.entry.Payments[:0]
	for ; row < b.Rows && compareEntries(b, row, postings, of) == 0; row++ {
		m.entry.Payments = append(m.entry.Payments, effects.Payment{
			Op: int(b.Ints[columns.Op][row]), Kind: uint8(b.Codes[columns.Kind][row]),
			Source: m.name(b, columns.SourceName, row), Target: m.name(b, columns.TargetName, row),
			Currency: m.name(b, columns.Currency, row), Amount: juno.NewAmount(int64(row)),
			ID: string(b.Texts[columns.ID].At(row)),
		})
	}
	return row
}

// readPairing reads from the log how the postings of m.entry were paired, if it has more than two
// postings and issues or redeems money. The kind that the reader sees depends on that pairing,
// which blocks do not store.
func (m *paymentMask) readPairing(postings *columns.Batch, row int) error {
	// The kind 0 is state.OpTransfer, an ordinary transfer.
	own, issues := m.entry.Payments, func(p effects.Payment) bool { return p.Kind != 0 }
	if len(m.entry.Lines) <= 2 || !slices.ContainsFunc(own, issues) {
		return nil
	}
	index := juno.Index(postings.Ints[columns.LogIndex][row])
	m.log.From, m.log.To, m.log.size = index, index+1, 1
	e, err := m.log.next()
	for i := 0; e != nil && i < len(e.moves); i++ {
		logged := &e.moves[i]
		if int64(logged.Place) == postings.Ints[columns.Entry][row] &&
			len(logged.Payments) == len(own) {
			for j := range own {
				own[j].Matched = logged.Payments[j].Matched
			}
			return nil
		}
	}
	return cmp.Or[error](err, &columns.Mismatch{File: "state", From: index, To: index + 1})
}

// readTransfers fills the batch of a reader with the payments.
func (m *paymentMask) readTransfers(r *scopedReader, block int, set columns.Set) error {
	const (
		ofEntry = entryKey | 1<<columns.CommittedAt | 1<<columns.Date | 1<<columns.Actor |
			1<<columns.Memo
		ofRow = 1<<columns.Currency | 1<<columns.Amount | 1<<columns.Reference
	)
	if err := m.compute(r, block); err != nil {
		return err
	}
	postings, errPostings := r.postings.Read(block, set&(ofEntry|ofRow))
	transfers, err := m.transfers.Read(block, set&ofRow)
	if err = cmp.Or(errPostings, err); err != nil {
		return err
	}
	out := &r.batch
	out.Gather(postings, set&ofEntry, m.entries)
	for c := range columns.Count {
		if !(set &^ ofEntry).Has(c) {
			continue
		}
		out.Ints[c], out.Codes[c] = out.Ints[c][:0], out.Codes[c][:0]
		out.Texts[c].Reset()
		out.Amounts.Reset() // harmless before Amount, which is the last column filled
		for i := range m.payments {
			// The amount is a row number (see paymentMask). A negative one refers to postings.
			if row, _, _ := m.payments[i].Amount.Fraction(); row < 0 {
				m.addCell(out, c, &m.payments[i], postings, int(^row))
			} else {
				m.addCell(out, c, &m.payments[i], transfers, int(row))
			}
		}
	}
	return nil
}

// addCell appends the value of column c for a payment. The payment stands for the given row of the
// batch from.
func (m *paymentMask) addCell(
	out *columns.Batch, c columns.Column, p *effects.Payment, from *columns.Batch, row int,
) {
	account := p.Source
	switch c {
	case columns.Op:
		out.Ints[c] = append(out.Ints[c], int64(p.Op))
	case columns.TargetName:
		account = p.Target
		fallthrough
	case columns.SourceName:
		code, _ := m.scan.accounts.Code(account)
		out.Codes[c] = append(out.Codes[c], code)
	case columns.Kind:
		out.Codes[c] = append(out.Codes[c], uint32(p.Kind))
	case columns.Currency:
		out.Codes[c] = append(out.Codes[c], from.Codes[c][row])
	case columns.Reference:
		out.Texts[c].Add(from.Texts[c].At(row))
	case columns.ID:
		out.Texts[c].Add([]byte(p.ID))
	case columns.Amount:
		out.Amounts.Add(&from.Amounts, uint32(row))
	}
}
