package script

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestPage runs the examples of the language's page, one after the other, as the page says.
func TestPage(t *testing.T) {
	page, err := os.ReadFile(filepath.Join("..", "..", "..", "docs", "reference", "HOPPER.md"))
	if err != nil {
		t.Fatal(err)
	}
	var script strings.Builder
	inside := false
	for _, line := range strings.Split(string(page), "\n") {
		switch {
		case line == "```hopper":
			inside = true
			line = ""
		case line == "```":
			inside = false
		}
		if !inside {
			line = "" // keep the line, so that positions match the page
		}
		script.WriteString(line + "\n")
	}
	r := Runner{Prelude: Prelude}
	failures, err := r.Run("HOPPER.md", script.String())
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range failures {
		t.Error(f)
	}
}
