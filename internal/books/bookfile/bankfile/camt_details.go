package bankfile

import (
	"cmp"
	"math/big"
	"slices"
	"strings"

	"juno"
)

// describe gives a row the texts and tags of its entry (Ntry) and of details, which are the
// elements (TxDtls) of the payments that the row stands for.
func describe(r *Row, entry *element, details []*element) {
	reversal := slices.Contains([]string{"true", "1"}, entry.get("RvslInd"))
	if reversal {
		r.tag("reversal", "true")
	}
	// The other party is the creditor (Cdtr) if money goes out, and the debtor (Dbtr) if it comes
	// in. The parties of a reversal keep the roles that they had in the payment.
	party := "Cdtr"
	if (r.Amount.Sign() > 0) != reversal {
		party = "Dbtr"
	}
	// Each payment gives the names of the other party and of the ultimate party behind it, the
	// remittance information (RmtInf) and the reason for a return (RtrInf) as the memo, the payer's
	// end-to-end id as the reference, the other party's account as a note, and the id of a direct
	// debit's mandate (MndtId).
	var names, texts, references, notes, mandates, originals []string
	for _, d := range details {
		parties := d.first("RltdPties")
		names = append(names, parties.get(party+"/Nm", party+"/Pty/Nm"),
			parties.get("Ultmt"+party+"/Nm", "Ultmt"+party+"/Pty/Nm"))
		texts = append(texts, strings.Join(d.texts("RmtInf/Ustrd"), " "))
		texts = append(texts, d.texts("RmtInf/Strd/CdtrRefInf/Ref", "RmtInf/Strd/RfrdDocInf/Nb",
			"RmtInf/Strd/AddtlRmtInf", "AddtlTxInf", "RtrInf/Rsn/Cd", "RtrInf/AddtlInf")...)
		references = append(references, identifier(d.get("Refs/EndToEndId")))
		notes = append(notes, parties.get(party+"Acct/Id/IBAN", party+"Acct/Id/Othr/Id"))
		mandates = append(mandates, identifier(d.get("Refs/MndtId")))
		originals = append(originals, foreignAmount(d, r.Currency))
		r.Type, r.Code = cmp.Or(r.Type, transactionCode(d)), cmp.Or(r.Code, d.get("Refs/ChqNb"))
	}
	r.Payee, r.Memo = join(", ", names...), join(" ", texts...)
	r.Reference, r.Type = join(" ", references...), cmp.Or(transactionCode(entry), r.Type)
	// The entry's own text is the memo if the payments have none, and otherwise a note.
	if info := squeeze(entry.get("AddtlNtryInf")); r.Memo == "" {
		r.Memo = info
	} else if info != r.Memo {
		notes = append(notes, info)
	}
	r.Note = join(" ", notes...)
	r.tag("mandate", join(" ", mandates...))
	r.tag("batch", join(" ", entry.texts("NtryDtls/Btch/PmtInfId")...))
	r.tag("original", cmp.Or(join(", ", originals...), foreignAmount(entry, r.Currency)))
}

// transactionCode returns a code such as PMNT/RCDT/ESCT, or else the bank's own.
func transactionCode(e *element) string {
	code := e.first("BkTxCd")
	if code.first("Domn") == nil {
		return code.get("Prtry/Cd")
	}
	return strings.Join(code.texts("Domn/Cd", "Domn/Fmly/Cd", "Domn/Fmly/SubFmlyCd"), "/")
}

// foreignAmount returns the amount that was instructed in another currency than the account's.
func foreignAmount(e *element, currency string) string {
	for _, path := range [...]string{"AmtDtls/InstdAmt/Amt", "AmtDtls/TxAmt/Amt", "Amt"} {
		if a := e.first(path); a != nil && a.currency != currency {
			return a.text() + " " + a.currency
		}
	}
	return ""
}

// readCharges adds to r.Fee the charges of e that the file says are included in the amount, if they
// are debits in r's currency. Other charges may be booked by an entry of their own, so they are
// only kept in a tag.
func readCharges(r *Row, e *element) {
	records := e.all("Chrgs/Rcrd")
	if len(records) == 0 {
		records = e.all("Chrgs")
	}
	var others []string
	for _, record := range records {
		amount := record.first("Amt", "TtlChrgsAndTaxAmt")
		if amount == nil {
			continue
		}
		included := slices.Contains([]string{"true", "1"}, record.get("ChrgInclInd"))
		a, currency, err := signed(record, amount, "DBIT")
		if err == nil && included && currency == r.Currency && a.Sign() <= 0 {
			r.Fee = plus(r.Fee, a.Neg())
		} else {
			others = append(others, amount.text()+" "+amount.currency)
		}
	}
	r.tag("charges", strings.Join(others, ", "))
}

// includedCharges returns the charges of e that are included in its amount, if they are debits in
// the given currency.
func includedCharges(e *element, currency string) juno.Amount {
	r := Row{Currency: currency}
	readCharges(&r, e)
	return r.Fee
}

// shareCharges takes the included charges of a batch's entry that its payments do not account for,
// and divides them among the payments in proportion to their amounts.
func shareCharges(rows []Row, entry *element) {
	rest := includedCharges(entry, rows[0].Currency)
	var weight juno.Amount
	const finest = 18
	var places uint8
	for _, r := range rows {
		rest, weight = plus(rest, r.Fee.Neg()), plus(weight, r.Amount.Abs())
		// A share is no finer than the file's amounts, so that it fits every currency.
		for places < finest && (!r.Amount.HasScale(places) || !rest.HasScale(places)) {
			places++
		}
	}
	// Each share is taken from what is left, so that the rounded shares add up exactly.
	for i := 0; i < len(rows) && rest.Sign() > 0 && weight.Sign() > 0; i++ {
		size := rows[i].Amount.Abs()
		exact := new(big.Rat).Mul(rest.Rat(), size.Rat())
		share, _ := decimal(exact.Quo(exact, weight.Rat()).FloatString(int(places)), ".")
		rows[i].Fee = plus(rows[i].Fee, share)
		rest, weight = plus(rest, share.Neg()), plus(weight, size.Neg())
	}
}
