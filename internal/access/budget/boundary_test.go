package budget

import (
	"runtime"
	"testing"
)

func TestCoresOfAClient(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	for cores, want := range map[int][2]int{1: {1, 1}, 7: {3, 1}, 8: {4, 2}} {
		runtime.GOMAXPROCS(cores)
		c := NewClient()
		if got := [2]int{c.Running.Size(), c.Quick.Size()}; got != want {
			t.Errorf("%d cores: %d slots, want %d", cores, got, want)
		}
	}
}
