package client

import (
	"os"
	"testing"

	"juno"
	"juno/verify"
)

// TestMergeReceipts: the first node that answers does not decide the result, and a result that too
// few voters signed is left out.
func TestMergeReceipts(t *testing.T) {
	text, err := os.ReadFile("../internal/test/compat/testdata/ddd072e/cluster-receipt.json")
	if err != nil {
		t.Fatal(err)
	}
	const falseResult = -1
	for _, c := range []struct {
		answers []int // which answer each node's receipt has
		proven  bool
	}{
		{[]int{0, 1}, true},
		{[]int{falseResult, 0, 1}, true},
		{[]int{0, falseResult, 1}, true},
		{[]int{falseResult, 0}, false},
		{[]int{0, 0}, false},
	} {
		all := receipts{ledger: verify.Unpinned}
		for _, i := range c.answers {
			r, err := juno.ParseReceipt(text)
			if err != nil {
				t.Fatal(err)
			}
			if i == falseResult {
				r.Result.Value, r.Answers = "false", nil
			} else {
				r.Answers = r.Answers[i : i+1]
			}
			all.add(r)
		}
		report, err := verify.ReceiptAnyResult(all.best(), verify.Unpinned)
		if err != nil || !report.Verified() || report.ResultProven() != c.proven ||
			all.lackAnswers() == c.proven {
			t.Errorf("answers %v: %v, %v; want proven: %t", c.answers, report, err, c.proven)
		}
	}
}

// One node that leaves out the result of a noop does not end the search for it.
func TestAStepWithoutAResultNeedsMoreThanFReceipts(t *testing.T) {
	report := &verify.Report{Type: juno.EntryNoop, AnswerFaulty: 1}
	all := receipts{received: []*juno.Receipt{{}, {Result: &juno.Result{}}}}
	if all.needNoResult(report) {
		t.Error("one node is believed")
	}
	all.received = append(all.received, &juno.Receipt{})
	if !all.needNoResult(report) {
		t.Error("two nodes are not believed")
	}
}
