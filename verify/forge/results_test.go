package forge

import (
	"fmt"
	"slices"
	"testing"

	"juno"
	"juno/verify/files"
)

// resultEdits change a proven result, as anybody can without a key.
var resultEdits = []struct {
	name string
	edit func(r *juno.Result)
}{
	{"status", func(r *juno.Result) {
		if r.Status == juno.StatusOK {
			r.Status, r.Code = juno.StatusRefused, juno.CodeFunds
		} else {
			r.Status, r.Code, r.Message = juno.StatusOK, "", ""
		}
	}},
	{"code", func(r *juno.Result) { r.Status, r.Code = juno.StatusRefused, "E-OTHER" }},
	{"value", func(r *juno.Result) { r.Value += "0" }},
	{"message", func(r *juno.Result) { r.Message += "paid in full" }},
	{"gas", func(r *juno.Result) { r.Gas++ }},
}

// answerEdits hide an edit of the result.
var answerEdits = []struct {
	name string
	edit func(r *juno.Receipt, faulty int)
}{
	{"kept", func(*juno.Receipt, int) {}},
	{"removed", func(r *juno.Receipt, _ int) { r.Answers = nil }},
	{"too few", func(r *juno.Receipt, faulty int) { r.Answers = r.Answers[:faulty] }},
	{"edited alike", func(r *juno.Receipt, _ int) {
		for i := range r.Answers {
			r.Answers[i].Result = *r.Result
		}
	}},
}

// eachEditedResult yields receipts whose proven result was edited in every way.
func eachEditedResult(t *testing.T, yield func(name string, text []byte, out *outcome)) {
	t.Helper()
	for _, result := range resultEdits {
		for _, answers := range answerEdits {
			name := fmt.Sprintf("%s, answers %s", result.name, answers.name)
			c := ruleForgery{name, aReceipt, answered(func(f *forger, r *juno.Receipt) bool {
				edited := *r.Result
				result.edit(&edited)
				r.Result, r.Answers = &edited, slices.Clone(r.Answers)
				answers.edit(r, f.faultyMore()-1)
				return true
			})}
			n := c.try(t, "", func(f *forger, _ func() *outcome) bool {
				text, err := f.p.receiptText()
				if err != nil {
					t.Fatal(err)
				}
				yield(name, text, judgeText(text, files.Options{}))
				return true
			})
			if n == 0 {
				t.Errorf("%s: it fits no receipt", name)
			}
		}
	}
}

// TestEditedResults: no edit of a result is verified or returned. No node signs the message, so one
// that is changed in the answers too cannot be detected: it is never returned.
func TestEditedResults(t *testing.T) {
	eachEditedResult(t, func(name string, _ []byte, out *outcome) {
		r := out.report
		switch {
		case r == nil:
		case name == "message, answers edited alike":
			if r.Result.Message != "" {
				t.Errorf("%s: the report has the message %q", name, r.Result.Message)
			}
		case r.Verified() || r.Record().Verified || r.Result != nil || r.Record().Result != "":
			t.Errorf("%s: %+v", name, r.Record())
		}
	})
}

func TestOpinionsOnEditedResults(t *testing.T) {
	others := newOpinions(t)
	eachEditedResult(t, func(name string, text []byte, out *outcome) {
		for _, said := range others.on(t, "receipt/", text) {
			if why := difference(out, said); why != "" {
				t.Errorf("%s: %s", name, why)
			}
		}
	})
}
