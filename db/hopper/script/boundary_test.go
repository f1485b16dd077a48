package script

import (
	"fmt"
	"strings"
	"testing"
)

// A module that passes its tests fits into a command.
func TestModuleSizeBoundary(t *testing.T) {
	for n, want := range map[int]int{64 << 10: 0, 64<<10 + 1: 1} {
		text := fmt.Sprintf("%-*s)", n-1, "(module m always")
		failures, err := (&Runner{Prelude: Prelude}).Run("a.hop", text)
		if err != nil || len(failures) != want ||
			want > 0 && !strings.Contains(failures[0].String(), "E-SIZE") {
			t.Errorf("%d bytes: %.200v, %v", n, failures, err)
		}
	}
}
