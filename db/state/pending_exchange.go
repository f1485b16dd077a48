package state

import (
	"errors"
	"math/big"

	"juno"
	"juno/internal/command/journal"
)

// checkExchangePart refuses the capture of a part of an entry in several currencies, unless the
// part keeps the entry's rates or its payers have signed. Otherwise the holder could take one
// currency without giving the other. p already has the amounts after the capture.
func (j *journalRun) checkExchangePart(p *pendingEntry) error {
	if !j.progress.follows(juno.RulesControls) {
		return refuse(juno.CodeAmount, "%q is in several currencies, and is captured whole",
			p.name.Reference)
	}
	// Whether a part keeps the rates would tell a limited sender the amounts that it does not see.
	hidden := j.hidesAmounts(j.earlier(p, ""))
	if !hidden {
		if keeps, err := j.keepsRates(p); keeps || err != nil {
			return err
		}
	}
	err := j.checkPayersSigned(p)
	if refusal, ok := errors.AsType[*Refusal](err); !ok || refusal.Code != juno.CodeAuth {
		return err
	}
	if hidden {
		return refuseHiddenPart(j.earlier(p, ""))
	}
	return refuse(juno.CodeAuth, "this part changes the exchange rate of %q, so all its payers "+
		"must sign: without them, capture the same fraction of every posting", p.name.Reference)
}

// keepsRates reports whether the captures of an entry have together taken the same fraction of each
// posting, apart from an error of less than one unit of its currency.
//
// The currency with the fewest units sets that fraction. For example, if 1 GOLD without decimal
// places is exchanged for 1000 USD, then 400 USD and no gold is not a matter of rounding.
func (j *journalRun) keepsRates(p *pendingEntry) (bool, error) {
	type fraction struct{ taken, whole *big.Int }
	sides, totals := make([]fraction, len(p.Postings)), make(map[string]fraction)
	for i, l := range p.Postings {
		c, err := j.readCurrency(l.Currency)
		if err != nil {
			return false, err
		}
		scale := uint8(juno.MinorScaleMax)
		if c.Scale != ScaleAny {
			scale = uint8(c.Scale)
		}
		taken, whole := unitsOf(p.Captured[i], scale), unitsOf(l.Amount, scale)
		sides[i] = fraction{taken, whole.Add(whole, taken)}
		if _, seen := totals[l.Currency]; !seen {
			totals[l.Currency] = fraction{new(big.Int), new(big.Int)}
		}
		if total := totals[l.Currency]; l.Debit {
			total.taken.Add(total.taken, taken)
			total.whole.Add(total.whole, whole)
		}
	}
	var coarsest fraction
	for _, l := range p.Postings {
		t := totals[l.Currency]
		if t.whole.Sign() > 0 && (coarsest.whole == nil || t.whole.Cmp(coarsest.whole) < 0) {
			coarsest = t
		}
	}
	// All amounts are too small to count, which only a currency without a scale allows.
	if coarsest.whole == nil {
		return false, nil
	}
	for _, s := range sides {
		off := new(big.Int).Mul(s.taken, coarsest.whole)
		if off.Sub(off, new(big.Int).Mul(s.whole, coarsest.taken)).CmpAbs(coarsest.whole) >= 0 {
			return false, nil
		}
	}
	return true, nil
}

// checkPayersSigned refuses signers who may not debit every account that a pending entry debits.
func (j *journalRun) checkPayersSigned(p *pendingEntry) error {
	j.chargeReversal(p.Postings)
	j.m.slots = j.m.slots[:0]
	for _, l := range p.Postings {
		if !l.Debit {
			continue
		}
		debit := journal.Posting{Account: l.Account, Debit: true, Currency: l.Currency}
		if _, err := j.admitPosting(&debit, true); err != nil {
			return err
		}
	}
	return nil
}
