package shell

import (
	"testing"

	"juno"
)

func TestEarliestFailure(t *testing.T) {
	for _, c := range []struct {
		checks []juno.Finding
		want   int
	}{
		{[]juno.Finding{{OK: true}}, -1},
		{[]juno.Finding{{OK: true}, {}, {}}, 1},
		{[]juno.Finding{{FirstBad: 9}, {FirstBad: 7}, {FirstBad: 7}}, 1},
		{[]juno.Finding{{FirstBad: 7}, {}}, 0},
		{[]juno.Finding{{}, {FirstBad: 7}}, 1},
	} {
		if got := earliestFailure(c.checks); got != c.want {
			t.Errorf("%+v: check %d, want %d", c.checks, got, c.want)
		}
	}
}
