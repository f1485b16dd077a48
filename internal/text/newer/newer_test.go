package newer

import (
	"errors"
	"testing"
)

func TestFormat(t *testing.T) {
	for name, want := range map[string]bool{
		"juno receipt 3": true, "juno receipt 10": true,
		"juno receipt 2": false, "juno receipt 0": false, "juno receipt 03": false,
		"juno receipt +3": false, "juno receipt ": false, "juno dataset 3": false, "3": false,
	} {
		if got := errors.Is(Format(name, "juno receipt 2"), Err); got != want {
			t.Errorf("%q is newer: %t, want %t", name, got, want)
		}
	}
}
