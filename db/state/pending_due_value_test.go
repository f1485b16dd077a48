package state

import (
	"strings"
	"testing"

	"juno"
)

func TestDueValueStaysWithinAResult(t *testing.T) {
	long := strings.Repeat("x", juno.ResultTextBytesMax-len("expired a, "+dueValueCut))
	for _, c := range []struct{ last, want string }{
		{long, "expired a, " + long},
		{long + "x", "expired a" + dueValueCut},
	} {
		if got := joinWithin("expired ", []string{"a", c.last}); got != c.want {
			t.Errorf("got %.40q, %d bytes, want %.40q, %d", got, len(got), c.want, len(c.want))
		}
	}
}
