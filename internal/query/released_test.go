package query

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"juno"
)

// TestMissingHistory pins texts that released programs parse. They must never change.
func TestMissingHistory(t *testing.T) {
	for _, c := range []struct {
		err        *juno.QueryError
		code, text string
		want       MissingHistory
	}{
		{
			NoEntries(7, "hint"), "55000", "entries 1 to 7 are not held here",
			MissingHistory{MissingEntries, 7},
		},
		{
			NoEntriesYet(7, 3, "the archive"), "58030", "entries 1 to 7 are not held here yet: " +
				"the history is being rebuilt from the archive, and has reached entry 3",
			MissingHistory{MissingEntriesYet, 7},
		},
		{
			NoEntriesForReport(7, ""), "",
			"the report needs entries 1 to 7, which are not held here",
			MissingHistory{MissingForReport, 7},
		},
		{
			NoEntryForReceipt(7, ""), "", "a receipt needs entry 7, which is not held here",
			MissingHistory{MissingForReceipt, 7},
		},
		{
			NoStateAtIndex(7, "others"), "22023", "there is no state at index 7: others",
			MissingHistory{Kind: MissingStateAtIndex},
		},
		{
			NoStateAtTime(1, 2, "others"), "22023", "there is no state at " +
				"1970-01-01T00:00:00.001Z: others, from 1970-01-01T00:00:00.002Z on",
			MissingHistory{Kind: MissingStateAtTime},
		},
	} {
		if c.err.Message != c.text || c.err.Code != c.code {
			t.Errorf("got %s %q, want %s %q", c.err.Code, c.err.Message, c.code, c.text)
		}
		fromOldNode := fmt.Errorf("node 1: %w", &juno.QueryError{Message: c.text})
		for _, err := range []error{c.err, fromOldNode} {
			if got, ok := AsMissingHistory(err); !ok || got != c.want {
				t.Errorf("%v: got %v, want %v", err, got, c.want)
			}
		}
		quoted := &juno.QueryError{Message: "no such column: " + c.text}
		for _, err := range []error{nil, errors.New(c.text), quoted} {
			if got, ok := AsMissingHistory(err); ok {
				t.Errorf("%v is taken for %v", err, got)
			}
		}
	}
}

func TestStateOfReleasedErrors(t *testing.T) {
	for text, want := range map[string]string{
		"receipt of entry 3: entries 1 to 7 are not held here":     "55000",
		"the report needs entries 1 to 7, which are not held here": "55000",
		"40000 arguments, at most 32766":                           "54023",
		"E-DIV0: division by zero":                                 "22012",
		"something else":                                           "",
	} {
		if got := StateOf(&juno.QueryError{Message: text}); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
		if got := StateOf(&juno.QueryError{Message: text, Code: "0A000"}); got != "0A000" {
			t.Errorf("%s: its own code gives way to %q", text, got)
		}
	}
}

func TestCommandTooLong(t *testing.T) {
	c := juno.Command{Request: 1, Text: strings.Repeat("x", juno.CommandTextBytesMax+1)}
	if err := c.Check(); !IsCommandTooLong(err) || IsCommandTooLong(juno.ErrBusy) {
		t.Errorf("%v is not told from other errors", err)
	}
}
