package main

import (
	"regexp"
	"strings"
	"testing"

	"juno/internal/cli"
	"juno/internal/test/testenv"
)

// TestInitHint types what juno init suggests. Typed twice, a journal entry is made once.
func TestInitHint(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	_, out, says := runOld("init", "books", "--clients", "bank,alice")
	shell := regexp.MustCompile(`(?m)^next: juno (.*)$`).FindStringSubmatch(out)
	lines := regexp.MustCompile(`(?m)^  (.*)$`).FindAllStringSubmatch(out, -1)
	if shell == nil || lines == nil {
		t.Fatalf("juno init suggests no commands:\n%s%s", out, says)
	}
	typed := func(text, want string) {
		t.Helper()
		wantOld(t, cli.ExitOK, want, append(strings.Fields(shell[1]), "-c", text)...)
	}
	for _, line := range lines {
		typed(line[1], "ok, entry")
	}
	typed(lines[len(lines)-1][1], "replayed")
	typed("SELECT book_balance, currency FROM accounts WHERE name = 'sales'", "12.50 | USD")
}
