//go:build mutant

package witness

import (
	"testing"

	"juno/internal/test/mutate/rules"
)

// TestRules removes each rule in turn, and wants another test to fail.
func TestRules(t *testing.T) { rules.Needed(t) }
