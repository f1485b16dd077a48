package state

import (
	"bytes"
	"fmt"
	"slices"

	"juno"
	"juno/db/effects"
	"juno/db/hopper"
	"juno/internal/command/journal"
)

// refundingModule is the bundled contract that limits refunds by the rows of its own table. A
// Reverse would not update those rows, so the contract and the Reverse could each refund the whole
// payment. Since juno.RulesAtomic, Reverse therefore refuses such a payment, which is called
// contracted.
//
// The payment's reference records that it is contracted. For payments from before juno.RulesAtomic,
// the upgrade records it in claims instead.
const refundingModule = "reversal"

// contractedPrefix is the common prefix of the keys of that contract's payments.
var contractedPrefix = AppendRowPrefix(nil, refundingModule, "payments")

// isContracted reports whether a statement has written a row of that contract, as a payment through
// it does.
func isContracted(st *effects.Applied) bool {
	return slices.ContainsFunc(st.Ops, func(o hopper.Op) bool {
		return o.Kind == hopper.OpPut && o.Item.Name == refundingModule
	})
}

// contractedPayment identifies a payment by its log entry and its payee. The contract's row has
// both, and so does the payment's reference.
type contractedPayment struct {
	entry juno.Index
	payee string
}

// name returns the name of the payment's claim.
func (p contractedPayment) name() string { return fmt.Sprintf("%d %s", p.entry, p.payee) }

// parseContractedPayment parses an element, and reports whether it is a record Payment of the
// bundled contract.
func parseContractedPayment(key, value []byte) (contractedPayment, bool) {
	const fields, payeeField, entryField = 8, 1, 5
	if !bytes.HasPrefix(key, contractedPrefix) {
		return contractedPayment{}, false
	}
	v, _ := hopper.ParseValue(value)
	row, ok := v.(*hopper.Record)
	if !ok || len(row.Fields) != fields {
		return contractedPayment{}, false
	}
	payee, _ := row.Fields[payeeField].(hopper.Text)
	entry, _ := row.Fields[entryField].(hopper.Int)
	index, _ := entry.Int64()
	p := contractedPayment{juno.Index(index), string(payee)}
	return p, index > 0 && juno.CheckName(p.payee) == nil
}

// hasContractedPayments reports whether the contract has any payments, for which an upgrade must
// make claims.
func (r *run) hasContractedPayments() (bool, error) {
	found := false
	err := r.view.Scan(contractedPrefix, nil, func(_, _ []byte) bool {
		found = true
		return false
	})
	return found, err
}

// checkUncontracted refuses to reverse a journal entry whose refunds the contract counts.
func (j *journalRun) checkUncontracted(name string, ref *journal.Reference) error {
	contracted := ref.Contracted
	// An earlier payment lacks the flag, and has a claim under its entry and its payee instead. Any
	// credited account may be that payee.
	for _, p := range ref.Postings {
		if contracted || p.Debit || !j.unified() {
			continue
		}
		payee, err := j.claim(claimRefunds, contractedPayment{ref.Index, p.Account}.name())
		if err != nil {
			return err
		}
		contracted = payee != ""
	}
	if !contracted {
		return nil
	}
	return refuse(juno.CodeReserved, "%q cannot be reversed: the contract %s counts its "+
		"refunds, and %[2]s.reverse! makes them", name, refundingModule)
}
