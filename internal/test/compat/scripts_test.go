package compat

import (
	"testing"

	"juno/internal/test/metamorphic"
)

// TestRandomScripts runs the whole-product test in the vocabulary of each release.
func TestRandomScripts(t *testing.T) {
	eachRelease(t, func(t *testing.T, r release) {
		metamorphic.CheckRelease(t, string(current(t)), string(r.program(t)), releasedRules[r], 2)
	})
}
