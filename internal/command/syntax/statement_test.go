package syntax

import (
	"strings"
	"testing"
)

// TestUnclosedCommentsAreScannedOnce would run for hours if the scan searched the rest of the text
// at each beginning of a comment.
func TestUnclosedCommentsAreScannedOnce(t *testing.T) {
	for _, opener := range []string{"/*a", "--"} {
		text := strings.Repeat(opener, 4<<20) + " 'x" + Mark + "'"
		if is, closed := MarkIsText(text); !is || !closed {
			t.Errorf("after %s: got %t and %t, want a mark in a closed string", opener, is, closed)
		}
	}
}
