//go:build mutant

package dataset

import (
	"testing"

	"juno/internal/mutate/rules"
)

// TestRules removes each rule in turn, and wants another test to fail.
func TestRules(t *testing.T) { rules.Needed(t) }
