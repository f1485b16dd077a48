package tidy

import (
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"
)

// TestIdioms tolerates exemptions that have become needless. With -rewrite it removes them; it
// never adds one.
func TestIdioms(t *testing.T) {
	file := filepath.Join(root, exemptIdiomsPath)
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	exempt := make(map[string]int)
	for line := range strings.Lines(string(text)) {
		if !strings.HasPrefix(line, "#") {
			exempt[strings.TrimSpace(line)]++
		}
	}
	for _, s := range readModule(t).sources {
		report(t, Idioms(s, exempt))
	}
	for _, module := range beside {
		sources, _, err := ReadModule(filepath.Join(root, module))
		if err != nil {
			t.Fatal(err)
		}
		for _, s := range sources {
			s.Path, s.Package = path.Join(module, s.Path), path.Join(module, s.Package)
			report(t, Idioms(s, exempt))
		}
	}
	if !*rewrite {
		return
	}
	var needed []byte
	for line := range strings.Lines(string(text)) {
		if key := strings.TrimSpace(line); exempt[key] > 0 {
			exempt[key]--
		} else {
			needed = append(needed, line...)
		}
	}
	if err := os.WriteFile(file, needed, 0o644); err != nil {
		t.Fatal(err)
	}
}

func TestIdiomsRule(t *testing.T) {
	text := strings.ReplaceAll(`package wal
func f() {
	if flush(); done {} // want 'bare statement'
	if n++; n > 1 {} // want 'bare statement'
	if s.next = nil; done {} // want 'bare statement'
	if s.next, err = read(); err != nil {}
	if n := count(); n > 1 {}
	if old(); done {}
	if old(); done {} // want 'wal: old()'
	strings.Contains(err.Error(), "full") // want 'match of a message'
	fmt.Sscanf(q.Message, "entry %d", &n) // want 'match of a message'
	_ = q.Message == full // want 'match of a message'
	switch err.Error() {} // want 'match of a message'
	text := err.Error()
	pattern.MatchString(text) // want 'match of a message'
	_ = q.Message != "" && err.Error() == before.Error()
	fmt.Println(err.Error())
}
func g(text string) { pattern.MatchString(text) }
`, "'", "`")
	exempt := map[string]int{"wal: old()": 1, "db: flush()": 1}
	expect(t, text, Idioms(parse(t, "wal/a.go", text), exempt))
	report(t, Idioms(parse(t, "wal/a_test.go", text), nil))
}
