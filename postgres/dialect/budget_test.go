package dialect

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"strings"
	"testing"

	"juno/internal/worstcase"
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
	stars := "WITH a0 AS (SELECT 1 x)"
	for i := range 7 {
		stars += fmt.Sprintf(", a%d AS (SELECT * FROM %s)", i+1, repeated(fmt.Sprint("a", i), 10))
	}
	wide := "WITH w AS (SELECT " + repeated("1 x", 1600) + ") "
	for text, want := range map[string]string{
		stars + " SELECT 1": "columns in all its tables",
		wide + "SELECT 1 IN (" + repeated("y", 2000) + ") FROM " + repeated("w", 50): "steps",
		wide + "SELECT 1 FROM w" + strings.Repeat(" NATURAL JOIN w", 50):             "steps",
	} {
		mib, err := allocated(text)
		if err == nil || !strings.Contains(err.Error(), want) || mib > 128 {
			t.Errorf("%.60s: %v after %d MiB, want %q", text, err, mib, want)
		}
	}
	r := rand.New(rand.NewPCG(1, 2))
	for range 100 {
		text := worstcase.Query(r)
		if mib, _ := allocated(text); mib > 128 {
			t.Errorf("%.100s: allocated %d MiB", text, mib)
		}
	}
}

// TestResolveBoundaries spends each budget to its end, and one unit more.
func TestResolveBoundaries(t *testing.T) {
	for limit, spend := range map[int]func(*resolveBudget, int, int){
		resolvedColumnsMax: (*resolveBudget).copyColumns, resolveStepsMax: (*resolveBudget).search,
	} {
		var b resolveBudget
		try := func(n int) (err error) {
			defer catch(&err)
			spend(&b, 0, n)
			return nil
		}
		if at, beyond := try(limit), try(1); at != nil || beyond == nil {
			t.Errorf("at %d: %v; beyond: %v", limit, at, beyond)
		}
	}
}
