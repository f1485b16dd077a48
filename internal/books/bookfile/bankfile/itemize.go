package bankfile

import (
	"slices"
	"strconv"

	"juno"
)

// A final statement often has only the total of a batch, while an interim notification has its
// single payments.

// itemize replaces each such total in the final statements with the payments. A row is a batch's
// total if it has the batch's day and amount, and either has its id, or is the only row of its
// statement with that day and amount.
func (f *File) itemize(all []*statement) {
	batches := reportedBatches(all)
	if len(batches) == 0 {
		return
	}
	f.Itemized = map[[2]string]bool{}
	for _, s := range all {
		if s.interim {
			continue
		}
		// equal counts the statement's rows for each day and amount.
		equal := map[payment]int{}
		for i := range s.rows {
			equal[paymentOf(&s.rows[i]).unnamed()]++
		}
		var rows []Row
		for _, r := range s.rows {
			key := paymentOf(&r)
			var parts []Row
			if equal[key.unnamed()] == 1 {
				parts = batches[key.unnamed()]
			} else if r.ID != "" {
				parts = batches[key]
			}
			// Keep a row that is no batch's total, that is one payment of a batch already, or whose
			// fee would be lost.
			if parts == nil || r.Batch.Size > 0 || !hasFeeOf(parts, &r) {
				rows = append(rows, r)
				continue
			}
			f.Itemized[[2]string{key.date, key.amount}] = true
			rows = append(rows, asPartsOf(parts, &r)...)
		}
		s.rows = rows
	}
}

// unnamed returns the key without its id or texts, so that only the day, the amount, the currency
// and the pending flag count.
func (p payment) unnamed() payment {
	p.name = ""
	return p
}

// reportedBatches returns the payments of each batch in the interim statements. Each batch is
// listed under two keys: the key of its total (paymentOf), and the same key without the id.
func reportedBatches(all []*statement) map[payment][]Row {
	batches := map[payment][]Row{}
	for _, s := range all {
		for i := 0; s.interim && i < len(s.rows); i++ {
			if r := &s.rows[i]; r.Batch.Size > 0 && r.Batch.Place == 0 {
				parts := slices.Clone(s.rows[i:][:r.Batch.Size])
				for n := range parts {
					parts[n].File = s.file
				}
				batches[paymentOf(r)], batches[paymentOf(r).unnamed()] = parts, parts
			}
		}
	}
	return batches
}

// hasFeeOf reports whether parts account for the fee of total, so that no charges are lost when
// they replace it.
func hasFeeOf(parts []Row, total *Row) bool {
	var fee juno.Amount
	for i := range parts {
		fee = plus(fee, parts[i].Fee)
	}
	return total.Fee.Sign() == 0 || fee.Equal(total.Fee)
}

// asPartsOf returns copies of parts with the ids that the final statement would give them, so that
// they are recognized if that statement is imported alone. For a total with the id X, these are X,
// X/2, X/3 and so on. The copies keep the total's text as a note, for the user's rules that match
// it.
func asPartsOf(parts []Row, total *Row) []Row {
	parts = slices.Clone(parts)
	for i := range parts {
		r := &parts[i]
		r.ID, r.Batch.ID = total.ID, total.ID
		if i > 0 && r.ID != "" {
			r.ID += "/" + strconv.Itoa(i+1)
		}
		r.Note = join(" ", r.Note, total.Payee, total.Memo, total.Note)
	}
	return parts
}
