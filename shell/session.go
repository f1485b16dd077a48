package shell

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"sync"
	"time"

	"juno"
	"juno/internal/query"
	"juno/internal/sys/home"
	"juno/internal/text/spreadsheet"
	"juno/internal/write/transaction"
	"juno/internal/write/typed"
	"juno/shell/expand"
)

// session is one run of the shell: its settings, and what it writes to.
type session struct {
	// rules remembers the rules version of the ledger.
	rules *typed.Rules

	sql         query.Settings // the settings for the statements that the user writes
	initialZone string         // the time zone that RESET restores
	asOf        past           // the setting juno.as_of, which makes queries read a past state
	unexpanded  Format         // the format that \x off restores

	ledger Ledger
	screen *screen
	getenv func(string) string
	now    func() time.Time

	interactive bool
	format      Format
	timing      bool
	pager       paging
	// file, unless it is nil, gets the results instead of the screen, after \o.
	file     *os.File
	fileName string
	// source names the script that is running, for messages; empty at the prompt.
	source string
	depth  int // the nesting depth of script files
	// answers counts the printed results, because a script prints an empty line between two tables.
	answers int

	interrupts *interrupts
	history    *history
	editor     editor
	assembler  assembler // for the prompt; each script has its own
	unclosed   string    // a failed statement whose string is still open; see discardsRest
	provable   provable  // for \receipt
	lastQuery  string    // for \g, \watch and \e
	bindings   *bindings // from --arg and \bind
	views      expand.Views
	places     places // for \places
	preset     string // the initial text of the next prompt, after \e

	// waiting guards the ledger while the shell waits for input. Two goroutines can use the ledger
	// then: Tab completion, and the timer of awaitInput, which releases the ledger's directory so
	// that other processes can write to it.
	waiting sync.Mutex

	txn               *transaction.Session
	block             block
	implicit          implicit
	mode, initialMode transaction.Mode // juno.transactions, and its default
}

// errQuit ends the shell. errFailed ends a script whose error has been printed already. errFault
// does the same after a verification has found a fault.
var (
	errQuit   = errors.New("quit")
	errFailed = errors.New("failed")
	errFault  = errors.New("verification failed")
)

func newSession(o Options, format Format) *session {
	s := &session{
		ledger: o.Ledger, screen: newScreen(o.Stdout, o.Stderr, o.Getenv), format: format,
		getenv: o.Getenv, now: o.Now, interrupts: newInterrupts(),
		history: &history{}, bindings: newBindings(),
	}
	coordinator := new(transaction.Coordinator)
	coordinator.Rules.Begin(o.Ledger.Identity().FirstRules)
	s.txn, s.rules = transaction.New(signing{s}, coordinator), &coordinator.Rules
	s.assembler = assembler{reader: o.Ledger, escapes: true}
	return s
}

func (s *session) close() {
	s.interrupts.close()
	if s.file != nil {
		if err := s.file.Close(); err != nil {
			s.say(s.screen.errStyle.bad("error:"), err.Error())
		}
	}
}

// guarded runs a script, which Ctrl-C ends, and returns its exit code.
func (s *session) guarded(ctx context.Context, run func(context.Context) error) int {
	ctx, stop := s.interrupts.guard(ctx)
	defer stop()
	err := run(ctx)
	switch {
	case errors.Is(err, errQuit):
		return ExitFine
	case errors.Is(err, errFault):
		return ExitUnverified
	}
	return exitCode(ctx, err)
}

// script runs the contents of a file or a pipe. name identifies it in messages.
func (s *session) script(ctx context.Context, name string, r io.Reader) error {
	outer := s.source
	s.source = name
	defer func() { s.source = outer }()
	return s.eachUnit(r, func(u unit) error { return s.do(ctx, u) })
}

// includeDepthMax bounds files that include files: a file that includes itself must end.
const includeDepthMax = 16

// include runs a file.
func (s *session) include(ctx context.Context, name string) error {
	if s.depth >= includeDepthMax {
		return fmt.Errorf("%s: \\i within \\i, more than %d deep", name, includeDepthMax)
	}
	f, err := os.Open(home.Expand(name))
	if err != nil {
		s.txn.Fail()
		s.problem(unit{}, err)
		return errFailed
	}
	defer f.Close()
	s.depth++
	defer func() { s.depth-- }()
	return s.script(ctx, name, f)
}

// eachUnit reads lines and calls do with their units, until the input ends or do fails.
func (s *session) eachUnit(r io.Reader, do func(unit) error) error {
	in := s.newScriptLines(r)
	// The assembler may look at the lines after the current one, so it gets access to the input.
	a := assembler{reader: s.ledger, following: in.following, findApostrophe: in.openApostrophe}
	for {
		line := in.next()
		err := line.err
		var units []unit
		var refused error
		switch {
		case err == nil:
			a.lineEnd = line.before
			units, refused = a.add(line.text)
		case errors.Is(err, io.EOF):
			units, refused = a.end()
		// The input cannot be read. A complete journal command may be held back (a.awaits) because
		// the next line could add a clause to it. It is not sent, since that clause may have been
		// lost.
		default:
			s.txn.Fail()
			if a.awaits {
				err = fmt.Errorf("%w; the command from line %d was not sent", err, a.begins)
			}
			s.problem(unit{line: a.line + 1}, err)
			return errFailed
		}
		for _, u := range units {
			if err := do(u); err != nil {
				return err
			}
		}
		if refused != nil {
			s.txn.Fail()
			s.problem(unit{line: a.line}, refused)
			return errFailed
		}
		// The only error that gets here is io.EOF.
		if err != nil {
			return nil
		}
	}
}

// do runs one unit. If the unit fails, do prints the error before it returns one.
func (s *session) do(ctx context.Context, u unit) error {
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	s.advanceDeadlines()
	var err error
	switch u.kind {
	case unitSQL:
		err = s.sendTyped(ctx, u)
	case unitCommand:
		err = s.command(ctx, u)
	case unitBulk:
		err = s.bulk(ctx, u)
	case unitBackslash:
		err = s.backslash(ctx, u)
	case unitDot:
		err = s.dot(ctx, u)
	}
	// A failed statement aborts an open transaction, but a failed shell command does not, except
	// for an error in opening or running the file of \i.
	if err != nil && u.kind != unitBackslash && u.kind != unitDot {
		s.txn.Fail()
	}
	return s.reported(ctx, u, err)
}

// reported prints the error of a unit, if there is one, and returns the error that ends a script.
func (s *session) reported(ctx context.Context, u unit, err error) error {
	// Return at once if there is nothing to print. If the context has ended, report its cause
	// instead of the resulting error, but never hide that the outcome of a command is unknown.
	switch {
	case err == nil, errors.Is(err, errQuit), errors.Is(err, errFailed), errors.Is(err, errFault):
		return err
	case ctx.Err() != nil && !errors.Is(err, juno.ErrUnknown):
		err = context.Cause(ctx)
	}
	s.problem(u, err)
	// These two errors have their own exit codes, so they do not become errFailed.
	if errors.Is(err, juno.ErrUnknown) || errors.Is(err, errInterrupted) {
		return err
	}
	return errFailed
}

// converse runs the shell on a terminal, and returns the exit code.
func (s *session) converse(ctx context.Context, o Options, stdin *os.File) int {
	s.interactive, s.timing = true, true
	if s.getenv("TERM") != "dumb" {
		s.pager = pagingAuto
	}
	h, err := openHistory(o.HistoryFile)
	if err != nil {
		s.note(err.Error())
	}
	s.history = h
	if err := s.openEditor(ctx, stdin); err != nil {
		s.problem(unit{}, err)
		return ExitFailed
	}
	defer s.editor.Close()
	return s.talk(ctx)
}

// talk reads and runs input at the prompt, until the user quits.
func (s *session) talk(ctx context.Context) int {
	s.greet()
	for {
		prompt := s.prompt()
		line, err := s.awaitInput(func() (string, error) {
			return s.editor.ReadLine(ctx, prompt, s.takePreset())
		})
		switch {
		case errors.Is(err, errInterrupted):
			s.assembler.clear()
			s.unclosed = ""
			continue
		case errors.Is(err, io.EOF):
			if ctx.Err() != nil {
				return ExitInterrupted
			}
			return ExitFine
		case err != nil:
			s.problem(unit{}, err)
			continue
		}
		if s.entered(ctx, line) {
			return ExitFine
		}
		if ctx.Err() != nil {
			return ExitInterrupted
		}
	}
}

func (s *session) openEditor(ctx context.Context, stdin *os.File) error {
	if s.getenv("TERM") == "dumb" || s.screen.outFile == nil {
		s.editor = &plainEditor{
			out: s.screen.out, lines: newLines(stdin), interrupts: s.interrupts.signals,
		}
		return nil
	}
	complete := func(text, after string) completion {
		s.waiting.Lock()
		defer s.waiting.Unlock()
		c := &completer{ledger: s.ledger, ctx: ctx, schema: s.schema(), after: after}
		return c.complete(s.assembler.pending, text)
	}
	e, err := newLineEditor(stdin, s.screen.outFile, s.history.entries, s.screen.width, complete)
	s.editor = e
	return err
}

func (s *session) takePreset() string {
	p := s.preset
	s.preset = ""
	return p
}

// entered runs one entry from the prompt: a line, or the lines of a paste. It reports whether the
// shell is to end.
func (s *session) entered(ctx context.Context, entry string) (quit bool) {
	if s.discardsRest(entry) {
		return false
	}
	// The history gets a statement as one entry once it is complete, however many lines it took.
	whole := strings.TrimPrefix(s.assembler.pending+"\n"+entry, "\n")
	defer func() {
		if !s.assembler.open() {
			s.remember(strings.TrimRight(whole, " \t\n"))
		}
	}()
	s.assembler.line = 0
	pasted := strings.Split(entry, "\n")
	for i, line := range pasted {
		s.assembler.pasting = i < len(pasted)-1
		// A word such as "quit" is an alias only where a new unit can begin. That includes the line
		// after a complete journal command that is only waiting for further clauses.
		idle := !s.assembler.open() || s.assembler.awaits
		if word := strings.TrimSpace(line); idle && aliases[word] != "" {
			line = aliases[word]
		}
		units, refused := s.assembler.add(line)
		for _, u := range units {
			u.line = 0
			err := s.guardedUnit(ctx, u)
			if errors.Is(err, errQuit) {
				return true
			}
			if err != nil {
				// Skip the rest of a paste, which assumed that this unit succeeds. An unfinished
				// statement is kept only if the failed unit was a shell command typed in the middle
				// of it.
				if u.kind != unitBackslash {
					s.assembler.clear()
				}
				s.noteFailed(whole)
				return false
			}
		}
		if refused != nil {
			s.txn.Fail() // a mistyped write must not be left out of a commit
			s.problem(unit{}, refused)
			s.assembler.clear()
			s.noteFailed(whole)
			return false
		}
	}
	return false
}

// guardedUnit runs one unit, which Ctrl-C cancels.
func (s *session) guardedUnit(ctx context.Context, u unit) error {
	ctx, stop := s.interrupts.guard(ctx)
	defer stop()
	return s.do(ctx, u)
}

// aliases maps words that people know from other shells to backslash commands.
var aliases = map[string]string{
	"?":    `\?`,
	"quit": `\q`, "quit;": `\q`, "exit": `\q`, "exit;": `\q`,
}

// remember adds an entry to the history. The editor gets it only if the history has accepted it,
// which it does not for a repetition, for example.
func (s *session) remember(entry string) {
	fresh, err := s.history.add(entry)
	if err != nil {
		s.note(err.Error())
		s.history.path = "" // stop writing the file, so the error appears only once
	}
	if fresh {
		s.editor.Remember(entry)
	}
}

// greet prints the names of the ledger and the client.
func (s *session) greet() {
	id := s.ledger.Identity()
	who := "for reading only"
	if id.Client != "" {
		who = fmt.Sprintf("as %s (key %s)", clean(id.Client), id.Key)
	}
	kind := "ledger"
	if id.Remote {
		kind = "cluster"
	}
	fmt.Fprintf(s.screen.out, "juno: %s %s, %s. \\? for help, \\q to quit.\n",
		kind, clean(id.Ledger), who)
}

// prompt returns the prompt, which shows the ledger's latest log index and the state of the
// transaction: "juno@12*> " in a block, and "juno@12!> " in a failed one. An unfinished statement
// gets dots instead.
func (s *session) prompt() string {
	marks := [...]string{transaction.Open: "*", transaction.Failed: "!"}
	p := fmt.Sprintf("juno@%d", s.ledger.Head().Index)
	if s.asOf.index != 0 {
		p += fmt.Sprintf(" as of %d", s.asOf.index)
	}
	p += marks[s.txn.State()] + "> "
	if s.assembler.open() || s.unclosed != "" {
		return strings.Repeat(" ", max(0, len(p)-5)) + "...> "
	}
	return s.screen.outStyle.bold(p)
}

// say prints a message with a label to standard error. The text is cleaned, since it may come from
// the ledger.
func (s *session) say(label, text string) {
	s.write(s.screen.errs, label+" "+cleanLines(text)+"\n")
}

// note prints a remark.
func (s *session) note(text string) {
	s.write(s.screen.errs, s.screen.errStyle.dim(cleanLines(text))+"\n")
}

// write prints a message. It ignores an error, since there is nowhere left to report it.
func (s *session) write(w io.Writer, text string) { _, _ = io.WriteString(w, text) }

// bar starts a progress bar. It draws nothing unless standard error is a terminal that is not dumb.
func (s *session) bar(label string) *ProgressBar {
	if !s.screen.errTerminal || s.getenv("TERM") == "dumb" {
		return newProgressBar(nil, s.screen.width, label)
	}
	return newProgressBar(s.screen.errs, s.screen.width, label)
}

// output is where one answer goes.
type output struct {
	*bufio.Writer
	look  look
	close func() error
}

// output opens the file of \o, the pager or the screen.
func (s *session) output() (*output, error) {
	l := look{style: s.screen.outStyle, now: s.now, terminal: s.screen.outTerminal}
	w, end := s.stdout(), func() error { return nil }
	switch {
	case s.file != nil:
		l.style, l.terminal, l.escaper = style{}, false, new(spreadsheet.Escaper)
		w = s.file
	case s.pager == pagingOn && s.screen.outTerminal && !s.implicit.open:
		p, err := s.openPager()
		if errors.Is(err, errNoPager) {
			s.withoutPager(err)
			return s.output()
		}
		if err != nil {
			return nil, err
		}
		w, end = p, p.Close
	case s.screen.outTerminal:
		l.width = s.screen.width()
		if s.pager == pagingAuto && !s.implicit.open {
			p := &lazyPager{session: s, screen: w, linesLeft: s.screen.lines() - 1}
			w, end = p, p.Close
		}
	}
	return &output{bufio.NewWriterSize(w, 64<<10), l, end}, nil
}
