package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// unitList returns the words of all lines of a unit in deploy that set a key.
func unitList(t *testing.T, unit, key string) (words []string) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("..", "..", "deploy", unit+"@.service"))
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		if value, ok := strings.CutPrefix(line, key+"="); ok {
			words = append(words, strings.Fields(value)...)
		}
	}
	return words
}

// TestArchiverStopsLast checks that the archiver's final round follows the last acknowledged write.
// systemd stops units in the reverse of their start order, so the archiver must start before every
// unit that writes to its directory, and after the network.
func TestArchiverStopsLast(t *testing.T) {
	before, after := unitList(t, "juno-archive", "Before"), unitList(t, "juno-archive", "After")
	for _, writer := range []string{"juno", "juno-comet", "juno-gateway"} {
		name := writer + "@%i.service"
		if !slices.Contains(before, name) || slices.Contains(after, name) {
			t.Errorf("the archiver has Before=%s and After=%s, so it may stop while %s writes",
				before, after, name)
		}
	}
	if !slices.Contains(after, "network-online.target") {
		t.Errorf("the archiver has After=%s, so its final round may find no network", after)
	}
}
