package state

import (
	"bytes"
	"fmt"
	"slices"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/effects"
	"juno/internal/command/journal"
)

// refundingModule is the bundled contract that limits refunds by its own rows. Reverse would not
// change those, so that each could refund the whole payment. A reference says that it paid through
// the contract; for payments from before juno.RulesAtomic, the upgrade makes claims that say so.
const refundingModule = "reversal"

// contractedPrefix begins the keys of the payments of that contract.
var contractedPrefix = AppendRowPrefix(nil, refundingModule, "payments")

// isContracted reports whether a statement paid through that contract.
func isContracted(st *effects.Applied) bool {
	return slices.ContainsFunc(st.Ops, func(o hopper.Op) bool {
		return o.Kind == hopper.OpPut && o.Item.Name == refundingModule
	})
}

// contractedPayment is what a row of the contract and a reference both know of a payment.
type contractedPayment struct {
	entry juno.Index
	payee string
}

// name returns the name of its claim.
func (p contractedPayment) name() string { return fmt.Sprintf("%d %s", p.entry, p.payee) }

// parseContractedPayment reads an element if it is a record Payment of the bundled contract.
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

// hasContractedPayments reports whether an upgrade has such payments to claim.
func (r *run) hasContractedPayments() (bool, error) {
	found := false
	err := r.view.Scan(contractedPrefix, nil, func(_, _ []byte) bool {
		found = true
		return false
	})
	return found, err
}

// checkUncontracted refuses to reverse an entry whose refunds the contract counts.
func (j *journalRun) checkUncontracted(name string, ref *journal.Reference) error {
	contracted := ref.Contracted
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
