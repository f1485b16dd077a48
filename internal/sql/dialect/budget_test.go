package dialect

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"strings"
	"testing"

	"juno/internal/test/testenv"
	"juno/internal/test/worstcase"
)

func repeated(part string, n int) string { return strings.Repeat(part+", ", n-1) + part }

// allocated returns the MiB that reading a statement allocates, and its error.
func allocated(text string) (uint64, error) {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	_, err := Read(text)
	runtime.ReadMemStats(&after)
	return (after.TotalAlloc - before.TotalAlloc) >> 20, err
}

// TestExpansionIsRefused: a statement that stands for a huge one is refused while it is resolved.
func TestExpansionIsRefused(t *testing.T) {
	testenv.Slow(t)
	stars := "WITH a0 AS (SELECT 1 x)"
	for i := range 7 {
		stars += fmt.Sprintf(", a%d AS (SELECT %s FROM a%d)", i+1, repeated("*", 10), i)
	}
	mib, err := allocated(stars + " SELECT 1")
	if err == nil || !strings.Contains(err.Error(), "too many columns") || mib > 128 {
		t.Errorf("%v after %d MiB", err, mib)
	}
	r := rand.New(rand.NewPCG(1, 2))
	for range 100 {
		text := worstcase.Query(r)
		if mib, _ := allocated(text); mib > 128 {
			t.Errorf("%.100s: allocated %d MiB", text, mib)
		}
	}
}
