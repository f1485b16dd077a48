package query

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"juno"
)

// fromNode returns an error as a client has it, which has received only its text and its Code.
func fromNode(err error) error {
	q, _ := errors.AsType[*juno.QueryError](err)
	sent := &juno.QueryError{Message: q.Message, Code: q.Code}
	return fmt.Errorf("node 1: %w", RecoverCause(sent))
}

// reworded returns an error with another message, which no pattern matches.
func reworded(err error) error {
	q, _ := errors.AsType[*juno.QueryError](err)
	other := *q
	other.Message = "other words"
	return &other
}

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
		for _, err := range []error{c.err, reworded(c.err), fromNode(c.err)} {
			if got, ok := AsMissingHistory(err); !ok || got != c.want {
				t.Errorf("%v: got %v, want %v", err, got, c.want)
			}
		}
		quoted := RecoverCause(&juno.QueryError{Message: "no such column: " + c.text})
		bare := &juno.QueryError{Message: c.text}
		for _, err := range []error{nil, errors.New(c.text), bare, quoted} {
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
		if got := StateOf(fromNode(&juno.QueryError{Message: text})); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
		coded := fromNode(&juno.QueryError{Message: text, Code: "0A000"})
		if got := StateOf(coded); got != "0A000" {
			t.Errorf("%s: its own code gives way to %q", text, got)
		}
	}
}

// An error of this process has its SQLSTATE whatever its message says, and the patterns give the
// same one to its text. Its Code stays empty, because nodes send the Code.
func TestOwnErrorsNeedNoPattern(t *testing.T) {
	amount := func(text string) error {
		return juno.CheckArgs(juno.Args(juno.Value{Kind: juno.Exact, Text: text}))
	}
	long := juno.TextValue(strings.Repeat("x", juno.ArgsBytesMax+1))
	for _, c := range []struct {
		err  error
		want string
	}{
		{juno.CheckArgs(make([]juno.Arg, juno.ArgsMax+1)), "54023"},
		{juno.CheckArgs(juno.Args(long)), "54000"},
		{amount(strings.Repeat("9", 1000)), "22003"},
		{amount("1%0"), "22012"},
		{amount("x"), ""},
		{NotThereYet(8, 7), "22023"},
		{NoEntriesForReport(7, ""), StateNotHeld},
		{NoEntryForReceipt(7, ""), ""},
	} {
		for _, err := range []error{c.err, reworded(c.err), fromNode(c.err)} {
			if got := StateOf(err); got != c.want {
				t.Errorf("%v, as %v: got %q, want %q", c.err, err, got, c.want)
			}
		}
		if q, _ := errors.AsType[*juno.QueryError](c.err); q.Code != "" {
			t.Errorf("%v has the Code %s", q, q.Code)
		}
	}
}

func TestRefusalNeedsNoPattern(t *testing.T) {
	own := Refusal(juno.CodeFunds, "a: too little")
	for _, err := range []error{reworded(own), fromNode(own)} {
		code, message, ok := Refused(err)
		if !ok || code != juno.CodeFunds || message != "a: too little" {
			t.Errorf("%v: got %s, %q, %t", err, code, message, ok)
		}
	}
}

func TestCommandTooLong(t *testing.T) {
	c := juno.Command{Request: 1, Text: strings.Repeat("x", juno.CommandTextBytesMax+1)}
	err := fmt.Errorf("command 2: %w", c.Check())
	if own, sent := StateOf(err), RecoverState(err.Error()); own != "54000" || sent != own {
		t.Errorf("%v: got %q, and %q for its text, want 54000", err, own, sent)
	}
	if got := StateOf(juno.ErrBusy) + RecoverState(juno.ErrBusy.Error()); got != "" {
		t.Errorf("ErrBusy has the SQLSTATE %s", got)
	}
}

func TestQueued(t *testing.T) {
	const reused = "request number was used for another command: "
	if !IsQueued(reused+"it is on its way") || IsQueued(reused+"it is the one at index 7") {
		t.Error("a command in a queue is not told from one in the log")
	}
}
