package submit

import (
	"context"
	"testing"

	"juno"
)

// The refused end of a batch is sent again, unless the caller may have passed its numbers on.
func TestPacedKeepsReportedNumbers(t *testing.T) {
	commands, err := Commands([]string{`Capture "a"`, `Capture "b"`})
	if err != nil {
		t.Fatal(err)
	}
	numbered := WithNumbered(t.Context(), func(int, juno.RequestID, int) error { return nil })
	for _, c := range []struct {
		ctx  context.Context
		sent int
		code juno.Code
	}{{t.Context(), 3, ""}, {numbered, 2, juno.CodeBatch}} {
		sent := 0
		onlyFirstFits := func(s *Submission, _ juno.Progress) []juno.Outcome {
			sent += len(s.Commands)
			outcomes := make([]juno.Outcome, len(s.Commands))
			for i := range outcomes[1:] {
				outcomes[i+1].Result.Code = juno.CodeBatch
			}
			return outcomes
		}
		s := &Submission{Commands: commands, Mode: juno.Batch, BatchMax: juno.BatchCommandsMax}
		last := Paced(c.ctx, s, nil, onlyFirstFits)[1].Result
		if sent != c.sent || last.Code != c.code {
			t.Errorf("%d commands sent, code %q; want %d and %q", sent, last.Code, c.sent, c.code)
		}
	}
}
