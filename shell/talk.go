package shell

import (
	"context"
	"errors"
	"io"
	"os"
	"strings"
)

// Conversation is a read-eval-print loop with the shell's line editor, for a language other than
// the shell's.
type Conversation struct {
	In  io.Reader
	Out io.Writer
	// Prompt returns the prompt for the next line. It is shown only on a terminal.
	Prompt func() string
	// Words returns the words that Tab completes.
	Words func() []string
	// Answer takes a line, or the lines of a paste, and reports whether the loop continues.
	Answer func(text string) bool
	// Interrupted is called at Ctrl-C, and should discard any unfinished input.
	Interrupted func()
}

// Run reads and answers input until Answer returns false, the input ends or ctx is done. On a
// terminal, the keys work as in the shell.
func (c *Conversation) Run(ctx context.Context) error {
	screen := newScreen(c.Out, io.Discard, os.Getenv)
	stdin, typed := terminal(c.In)
	if !typed || !screen.outTerminal || os.Getenv("TERM") == "dumb" {
		return c.read(ctx)
	}
	e, err := newLineEditor(stdin, screen.outFile, nil, screen.width, c.complete)
	if err != nil {
		return err
	}
	defer e.Close()
	for {
		text, err := e.ReadLine(ctx, c.Prompt(), "")
		switch {
		case errors.Is(err, errInterrupted):
			c.Interrupted()
			continue
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return err
		}
		e.Remember(text)
		if !c.Answer(text) {
			return nil
		}
	}
}

// read answers the lines of a file or a pipe.
func (c *Conversation) read(ctx context.Context) error {
	in := newLines(c.In)
	for ctx.Err() == nil {
		line, err := in.next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		if !c.Answer(line) {
			return nil
		}
	}
	return ctx.Err()
}

// complete completes the word before the cursor.
func (c *Conversation) complete(text, _ string) completion {
	start := strings.LastIndexAny(text, " \t\n(){}\"") + 1
	if start == len(text) {
		return completion{start: start}
	}
	return choose(start, text[start:], c.Words())
}
