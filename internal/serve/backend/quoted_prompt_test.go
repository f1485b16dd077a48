//go:build unix

package backend

import (
	"io"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/creack/pty"

	"juno/shell"
)

// typeLines enters a text at the prompt of a terminal that does not mark pastes. Unlike a script,
// the prompt goes on after an error.
func (b quotedBooks) typeLines(text string) {
	keyboard, terminal, err := pty.Open()
	mustSucceed(b.t, err)
	defer keyboard.Close()
	defer terminal.Close()
	go func() { _, _ = io.Copy(io.Discard, keyboard) }()
	go func() { _, _ = io.WriteString(keyboard, text+"\n\x04") }() // Ctrl-D
	shell.Run(b.t.Context(), shell.Options{
		Ledger: b.ledger, Stdin: terminal, Stdout: terminal, Stderr: io.Discard,
		Getenv: func(name string) string { return map[string]string{"TERM": "dumb"}[name] },
	})
}

func TestQuotedTextAtThePromptIsNoCommand(t *testing.T) {
	b, rng := newQuotedBooks(t), rand.New(rand.NewPCG(*quotedSeed, 0))
	var stolen int64
	for _, form := range append(payingForms, otherForms...) {
		for _, text := range hostileTexts(rng) {
			if !strings.Contains(text, "\n") {
				continue // a script has the same lines
			}
			b.typeLines(fillForm(form, text))
			if n := b.count(countPostings, "other"); n != stolen {
				t.Errorf("the text has paid: %q", fillForm(form, text))
				stolen = n
				break
			}
		}
	}
	b.typeLines("psot memo 'a\nb' debit\npost memo 'after' debit cash 1 USD, credit shop 1 USD;")
	if b.count(countWithMemo, "after") != 1 {
		t.Error("the line after the string has not run")
	}
}

func TestQueryInParenthesesIsNoProgram(t *testing.T) {
	b := newQuotedBooks(t)
	for _, query := range []string{
		"(SELECT 40 + 2) UNION ALL (SELECT 1);", "(\n  select 40 + 2\n)", "((VALUES (40 + 2)))",
		"(WITH a(n) AS (SELECT 40 + 2) TABLE a);", "(with recursive a as (select 40 + 2) table a)",
	} {
		if got := b.run(query, ""); !strings.Contains(got, "42") || strings.Contains(got, "entry") {
			t.Errorf("%s: %s", query, got)
		}
	}
	if got := b.run("(with r (a 1))", ""); !strings.Contains(got, "refused, entry") {
		t.Errorf("a program has become SQL: %s", got)
	}
}
