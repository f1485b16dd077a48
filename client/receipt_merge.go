package client

import (
	"cmp"
	"slices"

	"juno"
	"juno/internal/command/cost"
	"juno/verify"
)

// receipts collects the verified receipts that several nodes gave for one entry. A voter's receipt
// normally contains its signed answer if the entry has a result, and f+1 equal answers prove the
// result. No receipt is preferred, because the first may state a false result, or lack the newest
// membership.
type receipts struct {
	ledger   juno.ClusterID
	received []*juno.Receipt
	complete *juno.Receipt // the first that needs no more answers; nil if there is none yet
}

// add adds a receipt, copies answers in both directions between it and the earlier ones, and sets
// complete if any receipt now has enough of them.
func (all *receipts) add(r *juno.Receipt) {
	for _, earlier := range all.received {
		all.merge(earlier, r)
		all.merge(r, earlier)
	}
	all.received = append(all.received, r)
	for _, r := range all.received {
		report, err := verify.ReceiptAnyResult(r, all.ledger)
		if err == nil && (report.ResultProven() || all.needNoResult(report)) {
			all.complete = r
			return
		}
	}
}

// needNoResult reports whether the entry has no result to prove. Every command has one. A noop or a
// term start has one only if it ended pending entries whose deadline had passed. A single node
// could conceal that result, so more than f receipts must agree that there is none.
func (all *receipts) needNoResult(report *verify.Report) bool {
	if !cost.IsStep(report.Type) {
		return report.Type != juno.EntryCommand
	}
	without := 0
	for _, r := range all.received {
		if r.Result == nil {
			without++
		}
	}
	// AnswerFaulty is f, the number of Byzantine voters that are tolerated.
	return without > report.AnswerFaulty
}

// merge copies answers from one receipt to another. It skips an answer of a node that the target
// already has, and one with which the target no longer verifies, such as an answer for a different
// result.
func (all *receipts) merge(to, from *juno.Receipt) {
	for _, a := range from.Answers {
		if slices.ContainsFunc(to.Answers, func(b juno.Answer) bool { return b.Node == a.Node }) {
			continue
		}
		more := *to
		more.Answers = append(slices.Clone(to.Answers), a)
		if _, err := verify.ReceiptAnyResult(&more, all.ledger); err == nil {
			to.Answers = more.Answers
		}
	}
}

// lackAnswers reports whether the entry is proven, and its result is not.
func (all *receipts) lackAnswers() bool { return len(all.received) > 0 && all.complete == nil }

// best returns the complete receipt. Otherwise it returns the first one, without a result that is
// not proven. It adds the witnesses' proof from any receipt that has one. At least one receipt must
// have been received.
func (all *receipts) best() *juno.Receipt {
	best := *cmp.Or(all.complete, all.received[0])
	if report, err := verify.ReceiptAnyResult(&best, all.ledger); err != nil || !report.Verified() {
		best.Result, best.Answers = nil, nil
	}
	for _, r := range all.received {
		best.Witnessed = cmp.Or(best.Witnessed, r.Witnessed)
	}
	return &best
}
