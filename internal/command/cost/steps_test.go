package cost

import (
	"testing"
	"time"
)

func TestNextSteps(t *testing.T) {
	for _, c := range []struct {
		steps int
		took  time.Duration
		want  int
	}{
		{0, 0, 1},
		{1, 0, 2},
		{8, roundTime / 10, 16},
		{8, roundTime, 8},
		{8, 4 * roundTime, 2},
		{8, time.Hour, 1},
		{StepsMax, 0, StepsMax},
	} {
		if got := NextSteps(c.steps, c.took); got != c.want {
			t.Errorf("%+v: got %d", c, got)
		}
	}
}
