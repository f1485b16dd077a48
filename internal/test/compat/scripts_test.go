package compat

import (
	"testing"

	"juno/internal/test/metamorphic"
)

// TestRandomScripts runs the whole-product test in the vocabulary of the last release.
func TestRandomScripts(t *testing.T) {
	t.Parallel()
	old, now := lastRelease.program(t), current(t)
	metamorphic.CheckRelease(t, string(now), string(old), releasedRules[lastRelease], 2)
}
