package shell

import (
	"context"
	"errors"
	"io"
	"os"
	"strings"
)

// Conversation is a talk in another language than the shell's: somebody types, and is answered.
type Conversation struct {
	In  io.Reader
	Out io.Writer
	// Prompt is what stands before the next line. It is shown at a terminal only.
	Prompt func() string
	// Words are what Tab completes.
	Words func() []string
	// Answer takes a line, or the lines of a paste, and reports whether the talk goes on.
	Answer func(text string) bool
	// Interrupted is told of Ctrl-C: what was begun is to be forgotten.
	Interrupted func()
}

// Run talks until Answer ends it, the input is over or ctx is done. At a terminal the keys are
// those of the shell.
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
