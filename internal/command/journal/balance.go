package journal

import "juno"

// Imbalance returns the first currency in which postings do not sum to zero, and the debits less
// the credits in it. The currency is "" if they balance. The error reports a sum beyond
// juno.AmountBitsMax.
func Imbalance(postings []Posting) (currency string, excess juno.Amount, err error) {
	if p := postings; len(p) == 2 && p[0].Debit != p[1].Debit && p[0].Currency == p[1].Currency &&
		p[0].Amount.Equal(p[1].Amount) { // the usual case
		return "", excess, nil
	}
	var few [4]Limit
	sums := few[:0]
	for i := range postings {
		p, at := &postings[i], 0
		for at < len(sums) && sums[at].Currency != p.Currency {
			at++
		}
		if at == len(sums) {
			sums = append(sums, Limit{Currency: p.Currency})
		}
		if sums[at].Amount, err = sums[at].Amount.Sub(p.Change()); err != nil {
			return p.Currency, excess, err
		}
	}
	for _, sum := range sums {
		if sum.Amount.Sign() != 0 {
			return sum.Currency, sum.Amount, nil
		}
	}
	return "", excess, nil
}
