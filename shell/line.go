package shell

import (
	"context"
	"errors"
	"io"
	"os"
	"os/signal"
	"strings"
	"sync"

	"github.com/chzyer/readline"
)

// At a prompt, Ctrl-C cancels the running statement and not the shell. Unless TERM is dumb, a paste
// of several lines waits for Enter, and Alt-Enter starts a new line. Only its owner can read the
// history file. Input that begins with a blank is not kept there, unless it is a statement whose
// lines are entered one by one.

// editor reads lines from a person.
type editor interface {
	// ReadLine shows the prompt and returns the input, which contains line ends if it was pasted.
	// It returns errInterrupted at Ctrl-C. It returns io.EOF at Ctrl-D on an empty line, at the end
	// of the input, and once ctx is done. preset is the initial text of the line; plainEditor
	// ignores it.
	ReadLine(ctx context.Context, prompt, preset string) (string, error)
	// Remember adds an entry to the history that the arrow keys browse.
	Remember(entry string)
	// Close restores the terminal.
	Close() error
}

// errInterrupted means that the user pressed Ctrl-C.
var errInterrupted = errors.New("interrupted")

// lineEditor is the editor on a terminal. It uses github.com/chzyer/readline, but replaces its key
// handling, completion and history, which have faults (see keys, silent and newLineEditor).
type lineEditor struct {
	instance *readline.Instance
	keys     *keys
	complete func(before, after string) completion // takes the text around the cursor
	width    func() int
	fd       int

	resizes chan os.Signal
	resized func() // makes readline read the width again

	mutex sync.Mutex
	state *readline.State // the terminal's state before raw mode; nil outside it
	out   *echo
	// above and below say that the screen shows more of the input on that side of the cursor.
	above, below bool
}

// Bracketed paste (xterm's mode 2004): the terminal says where a paste begins and ends.
const (
	bracketedPasteOn  = "\x1b[?2004h"
	bracketedPasteOff = "\x1b[?2004l"
	clearScreen       = "\x1b[H\x1b[2J"
)

// newLineEditor returns an editor on a terminal. entries is its initial history.
func newLineEditor(
	in, out *os.File, entries []string, width func() int,
	complete func(before, after string) completion,
) (*lineEditor, error) {
	e := &lineEditor{complete: complete, width: width, fd: int(in.Fd())}
	e.out = &echo{w: out, width: width}
	e.resizes = make(chan os.Signal, 1)
	notifyResize(e.resizes)
	e.keys = newKeys(in, e.suspend)
	instance, err := readline.NewEx(&readline.Config{
		Stdin:  e.keys,
		Stdout: e.out,
		Stderr: e.out,
		// The shell writes the history file itself. Readline would make it readable for all, and
		// would write an entry of several lines as several entries.
		HistoryLimit:           historyEntriesMax,
		DisableAutoSaveHistory: true,
		HistorySearchFold:      true,
		AutoComplete:           silent{},
		Listener:               e,
		Painter:                e,
		FuncFilterInputRune:    e.markArrows,
		FuncGetWidth:           width,
		FuncIsTerminal:         func() bool { return true },
		FuncMakeRaw:            e.enterRaw,
		FuncExitRaw:            e.exitRaw,
		FuncOnWidthChanged:     func(resized func()) { e.resized = resized },
	})
	if err != nil {
		return nil, err
	}
	e.instance = instance
	// Readline crashes when the user leaves a search in an empty history, so add at least "".
	for _, entry := range append([]string{""}, entries...) {
		e.Remember(entry)
	}
	return e, nil
}

// resize passes a pending change of width to readline. That must not happen directly at SIGWINCH,
// which may come in the middle of drawing, because readline does not lock all its uses of the
// width.
func (e *lineEditor) resize() {
	select {
	case <-e.resizes:
		e.resized()
	default:
	}
}

func (e *lineEditor) ReadLine(ctx context.Context, prompt, preset string) (string, error) {
	stop := context.AfterFunc(ctx, func() { _ = e.keys.Close() })
	defer stop()
	e.resize()
	e.instance.SetPrompt(prompt)
	e.out.setPrompt(prompt)
	var line string
	var err error
	if preset != "" {
		line, err = e.instance.ReadlineWithDefault(oneLine(preset))
	} else {
		line, err = e.instance.Readline()
	}
	switch {
	case errors.Is(err, readline.ErrInterrupt):
		return "", errInterrupted
	case ctx.Err() != nil || err != nil:
		return "", io.EOF
	}
	return strings.ReplaceAll(line, string(markNewline), "\n"), nil
}

func oneLine(s string) string { return strings.ReplaceAll(s, "\n", string(markNewline)) }

func (e *lineEditor) Remember(entry string) {
	// The first call moves readline's place in its history to the end; otherwise it would store
	// the entry that the arrow keys stopped at.
	_ = e.instance.SaveHistory("")
	if entry != "" {
		_ = e.instance.SaveHistory(oneLine(entry))
	}
}

func (e *lineEditor) Close() error {
	signal.Stop(e.resizes)
	_ = e.keys.Close()
	return e.instance.Close()
}

func (e *lineEditor) enterRaw() error {
	state, err := readline.MakeRaw(e.fd)
	if err != nil {
		return err
	}
	e.mutex.Lock()
	e.state = state
	e.mutex.Unlock()
	_, err = io.WriteString(e.out, bracketedPasteOn)
	return err
}

func (e *lineEditor) exitRaw() error {
	e.mutex.Lock()
	state := e.state
	e.state = nil
	e.mutex.Unlock()
	if state == nil {
		return nil
	}
	_, err := io.WriteString(e.out, bracketedPasteOff)
	return errors.Join(err, readline.Restore(e.fd, state))
}

// suspend does what Ctrl-Z does outside raw mode: it stops the whole job, and returns when the job
// is resumed. Readline's own handler is not used, because it also stops the parent process.
func (e *lineEditor) suspend() {
	e.instance.Clean()
	_ = e.exitRaw()
	stopJob()
	_ = e.enterRaw()
	e.instance.Refresh()
}

// OnChange is called by readline after every key, with the resulting line. It implements completion
// and the keys that arrive as marks.
func (e *lineEditor) OnChange(line []rune, pos int, key rune) ([]rune, int, bool) {
	e.resize()
	if pos > len(line) {
		return nil, 0, false
	}
	// marked is true if readline has inserted the key's mark before the cursor.
	marked := pos > 0 && line[pos-1] == key
	switch key {
	case readline.CharTab:
		return e.tab(line, pos)
	case markPaste:
		text := e.keys.Paste()
		if !marked {
			break // the history search has consumed the mark
		}
		return splice(line, pos-1, pos, []rune(oneLine(text)))
	case markDelete:
		if marked {
			return splice(line, pos-1, min(pos+1, len(line)), nil)
		}
	case markUp, markDown:
		if marked {
			line, pos, _ = splice(line, pos-1, pos, nil)
			return line, nextLine(line, pos, key == markUp), true
		}
	case markClear:
		if marked {
			_, _ = e.instance.Stdout().Write([]byte(clearScreen))
			return splice(line, pos-1, pos, nil)
		}
	}
	return nil, 0, false
}

// splice replaces line[from:to] and puts the cursor after the replacement.
func splice(line []rune, from, to int, by []rune) ([]rune, int, bool) {
	out := append(append(append([]rune{}, line[:from]...), by...), line[to:]...)
	return out, from + len(by), true
}

// tab completes the word before the cursor and corrects its case, or lists the choices.
func (e *lineEditor) tab(line []rune, pos int) ([]rune, int, bool) {
	text := strings.ReplaceAll(string(line[:pos]), string(markNewline), "\n")
	c := e.complete(text, strings.ReplaceAll(string(line[pos:]), string(markNewline), "\n"))
	if len(c.choices) == 0 {
		return nil, 0, false
	}
	word := []rune(text[c.start:])
	by := []rune(c.common)
	if len(c.choices) > 1 && len(by) <= len(word) {
		_, _ = e.instance.Stdout().Write([]byte(c.list(e.width())))
	}
	if len(by) < len(word) {
		return nil, 0, false
	}
	return splice(line, pos-len(word), pos, []rune(oneLine(string(by))))
}

// silent is an AutoCompleter without candidates. Readline's own menu can divide by zero if a
// candidate is wider than the screen, and cannot correct the case of the typed text.
type silent struct{}

func (silent) Do([]rune, int) ([][]rune, int) { return nil, 0 }

// plainEditor reads lines from a terminal without cursor control (TERM=dumb). It shows the prompt,
// and leaves editing to the terminal.
type plainEditor struct {
	out        io.Writer
	lines      *lines
	interrupts <-chan os.Signal
	// reading delivers the line that is being read. It is kept after an interrupt, because a read
	// of the terminal cannot be cancelled.
	reading chan readLine
}

// readLine is the result of one read.
type readLine struct {
	text string
	err  error
}

func (e *plainEditor) ReadLine(ctx context.Context, prompt, _ string) (string, error) {
	if _, err := io.WriteString(e.out, prompt); err != nil {
		return "", io.EOF
	}
	if e.reading == nil {
		c := make(chan readLine, 1)
		e.reading = c
		go func() {
			text, err := e.lines.next()
			c <- readLine{text, err}
		}()
	}
	select {
	case r := <-e.reading:
		e.reading = nil
		return r.text, r.err
	case <-e.interrupts:
		_, _ = io.WriteString(e.out, "\n")
		return "", errInterrupted
	case <-ctx.Done():
		return "", io.EOF
	}
}

func (e *plainEditor) Remember(string) {}
func (e *plainEditor) Close() error    { return nil }
