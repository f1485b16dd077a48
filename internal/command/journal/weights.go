package journal

import "juno"

// Since juno.RulesControls, an entry stores the proportions in which prorata divides it. They are
// called its weights: the amount that was left of each side before the first part with prorata. A
// later part is rounded together with the earlier ones, so that the errors do not add up.
//
// For example, a hold of 97 for a seller and 3 for fees keeps the weights 97 and 3, also after it
// was adjusted to 0.10 and nothing is pending for the fees.

// encodeAmounts appends a count and the amounts.
func encodeAmounts(b []byte, amounts []juno.Amount) []byte {
	b = juno.AppendUvarint(b, uint64(len(amounts)))
	for _, a := range amounts {
		b = juno.AppendAmount(b, a)
	}
	return b
}

func decodeAmounts(d *juno.Decoder) (all []juno.Amount) {
	for n := d.Count(d.Rest()); n > 0 && d.Err() == nil; n-- {
		all = append(all, d.Amount())
	}
	return all
}
