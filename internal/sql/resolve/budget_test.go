package resolve

import (
	"testing"

	"juno/internal/sql/parse"
)

// TestBudgetBoundaries spends each budget to its end, and one unit more.
func TestBudgetBoundaries(t *testing.T) {
	for limit, spend := range map[int]func(*budget, int, int){
		PartsMax: (*budget).visit, StepsMax: (*budget).step,
	} {
		var b budget
		try := func(n int) (err error) {
			defer parse.Catch(&err)
			spend(&b, 0, n)
			return nil
		}
		if at, beyond := try(limit), try(1); at != nil || beyond == nil {
			t.Errorf("at %d: %v; beyond: %v", limit, at, beyond)
		}
	}
}
