package reading

import (
	"testing"

	"juno"
)

func TestResultSizeBoundary(t *testing.T) {
	for text, fits := range map[string]bool{"ab": true, "abc": false} {
		size := Size(256<<20 - 66)
		if err := size.Add([]juno.Value{juno.TextValue(text)}); (err == nil) != fits {
			t.Errorf("%d bytes: %v", size, err)
		}
	}
}
