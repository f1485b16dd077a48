package handover

import "juno"

// prefetch lets a writer ask early for the first pages of some files that depend only on the
// period, which saves round trips to a distant ledger. The journal, its tags and its links are left
// out, because their pages are the longest. A verifier reads stored receipts, and needs no
// prefetching.
func (b *builder) prefetch() error {
	w, writes := b.folder.(*writer)
	if !writes {
		return nil
	}
	r := &b.report
	start := func(s statement, args ...juno.Arg) {
		q := b.pageOf(s, args, r.First, min(r.First+pageEntries, r.Proof.Head.Index+1), "")
		w.receipts.Start(q.query(w.rows))
	}
	start(balancesStatement, textArg("day", r.dayBefore().String()))
	start(balancesStatement, textArg("day", r.To.String()))
	start(accountsStatement)
	start(signersStatement)
	start(changesStatement)
	if r.Version > 1 {
		start(cosignersStatement, r.args()...)
		start(pricesStatement, r.args()...)
	}
	if r.Version > callerlessVersion {
		callers, _ := r.callers()
		start(callers)
		start(capturesStatement, r.args()...)
	}
	return nil
}
