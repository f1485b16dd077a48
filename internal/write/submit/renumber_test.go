package submit

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"juno"
)

func TestRenumbering(t *testing.T) {
	unknown := fmt.Errorf("%w (%w)", juno.ErrUnknown, juno.ErrReused)
	for _, c := range []struct {
		name     string
		first    juno.RequestID
		err      error
		failures int // of the second command
		sent     int // how often it is sent
		want     error
	}{
		{"reused", 0, juno.ErrReused, 1, 2, nil},
		{"too old", 0, juno.ErrTooOld, 1, 2, nil},
		{"at the limit", 0, juno.ErrReused, RenumberMax, RenumberMax + 1, nil},
		{"beyond it", 0, juno.ErrReused, RenumberMax + 1, RenumberMax + 1, juno.ErrReused},
		{"unknown", 0, unknown, 1, 1, juno.ErrUnknown},
		{"refused", 0, juno.ErrRefused, 1, 1, juno.ErrRefused},
		{"chosen", 5, juno.ErrReused, 1, 1, juno.ErrReused},
	} {
		sent, skips := map[string]int{}, 0
		run := Renumbering(t.Context(), func(s *Submission, _ juno.Progress) (all []juno.Outcome) {
			for _, k := range s.Commands {
				o := juno.Outcome{Result: juno.Result{Value: k.Text}}
				if sent[k.Text]++; k.Text == "b" && sent[k.Text] <= c.failures {
					o.Err = c.err
				}
				all = append(all, o)
			}
			return all
		}, func(juno.RequestID) { skips++ })
		got := run(&Submission{
			First: c.first, Commands: []juno.Command{{Text: "a"}, {Text: "b"}, {Text: "c"}},
		}, nil)
		counts := []int{sent["a"], sent["b"], sent["c"], skips}
		if !slices.Equal(counts, []int{1, c.sent, 1, c.sent - 1}) ||
			!errors.Is(got[1].Err, c.want) || got[1].Result.Value != "b" {
			t.Errorf("%s: sent and skipped %v, outcomes %+v", c.name, counts, got)
		}
	}
}
