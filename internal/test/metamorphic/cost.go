package metamorphic

import txn "juno/internal/write/transaction"

// shortTransaction is the number of commands in the shorter of two transactions.
const shortTransaction = 20

// checkCost runs a transaction of any commands, and one of ten times as many. Each statement must
// have the model's verdict, although the ledger does not execute the earlier ones again.
func (w *world) checkCost(d *draw) {
	d.client = oneOf(d.Rand, operator, operator, clients[1])
	var work [2]int
	for i, n := range []int{shortTransaction, 10 * shortTransaction} {
		s := w.session(d.client, new(txn.Coordinator))
		s.begin(oneOf(d.Rand, txn.ReadCommitted, txn.RepeatableRead, txn.Serializable))
		for s.Buffered() < n {
			c, applies := d.forTransaction()
			if e := errorOf(s.call(c)); applies != (e.State == "") {
				sameResults.failf("%s> %s\nafter %d commands of a transaction, the model applies "+
					"it: %t; the ledger: %s", d.client, c.text, s.Buffered(), applies, e.Message)
			}
			d.m.try(c)
		}
		must(s.Commit(w.ctx))
		work[i] = s.steps
	}
	w.checkModel()
	if work[1] > 12*work[0] {
		linearCost.failf("the ledger has executed %d and %d commands", work[0], work[1])
	}
}
