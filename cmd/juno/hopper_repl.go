package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/contracts"
	"juno/db/hopper"
	"juno/db/hopper/script"
	"juno/internal/cli"
	"juno/internal/node"
	"juno/shell"
)

var hopperReplVerb = cli.Verb{
	Name: "repl", Args: "[DIR]",
	Summary: "evaluate Hopper interactively; writes only on :send",
	Help: `  juno hopper repl            on a test ledger, with funds for alice, bob and carol
  juno hopper repl books      on the current state of a ledger

The REPL shows each command's result and effects. A form may span several lines. :help lists the
REPL's commands; :save FILE saves the session, and :send submits it to the ledger. If the input is
not a terminal, the exit code is 1 when any command was refused, and 4 when an outcome is unknown.
`,
	Setup: cli.NoFlags(hopperRepl),
}

const replHelp = `Type a form, on one or more lines: (transfer! "alice" "bob" "USD" 5)

  (as $bob)          bob signs from here on; (as $alice $bob): both
  (at @2026-02-01)   set the time
  (load "hold")      a bundled contract; (load "my.hop"): a file
  :help NAME         describe a function, such as transfer!
  :source MODULE     show a contract's source
  :reset             discard the session's commands
  :save FILE         save the session to a new file, for juno hopper test
  :send              submit the session's commands to the ledger; nothing is written until then
  :quit

docs/reference/HOPPER.md teaches the language.
`

// repl is one session of juno hopper repl. Its commands run in a script.Session, and reach the
// ledger only with :send.
type repl struct {
	console cli.Console
	// path is the ledger's directory, or "" for a test ledger.
	path string
	// ledger is a reader of that directory.
	ledger *node.Ledger
	// signs is the form that sets the first signer, such as (as $alice).
	signs   string
	session *script.Session
	// deliver is the method submit, unless a test replaces it.
	deliver func(context.Context, *script.Command) error

	// pending is the beginning of a form that continues on the next line.
	pending string
	// typed has the inputs that have succeeded, for :save.
	typed []string
	// tried has the commands that change the state, for :send.
	tried []*script.Command
	// refused counts the errors in the inputs, for the exit code.
	refused int
	// unknown is set once the outcome of a command that was sent is unknown.
	unknown bool
}

// hopperRepl implements juno hopper repl. If the input is not a terminal, a refused input makes it
// fail at the end.
func hopperRepl(ctx context.Context, c cli.Console, words []string) error {
	r := &repl{console: c, signs: "(as $alice)", path: strings.Join(words, "")}
	r.deliver = r.submit
	return r.run(ctx)
}

// run answers the inputs until they end.
func (r *repl) run(ctx context.Context) (err error) {
	c := r.console
	defer func() { err = errors.Join(err, r.close()) }()
	if err := r.begin(ctx); err != nil {
		return err
	}
	talk := shell.Conversation{
		In: c.In, Out: c.Out, Prompt: r.prompt, Words: replWords,
		Answer:      func(text string) bool { return r.answer(ctx, text) },
		Interrupted: func() { r.pending = "" },
	}
	person := shell.IsTerminal(c.In)
	if person {
		where := "A ledger of its own: alice has 1000 USD, bob 1000 EUR, carol 500 USD."
		if r.path != "" {
			where = "The ledger in " + r.path + ", entry " + fmt.Sprint(r.ledger.Head().Index) + "."
		}
		fmt.Fprintln(c.Out, where+" Nothing is written. :help helps, :quit ends.")
	}
	if err := talk.Run(ctx); err != nil {
		return err
	}
	// Try a form that was never closed, so that its error is reported.
	if r.pending != "" {
		r.try(r.pending)
	}
	switch {
	case r.unknown && !person:
		return juno.ErrUnknown
	case r.refused == 1 && !person:
		return errors.New("a command was refused")
	case r.refused > 1 && !person:
		return fmt.Errorf("%d commands were refused", r.refused)
	}
	return nil
}

// begin starts a new session on the ledger's current state, and discards the earlier commands.
func (r *repl) begin(ctx context.Context) (err error) {
	r.pending, r.typed, r.tried = "", nil, nil
	runner := &script.Runner{Prelude: script.Prelude, Ran: r.ran}
	runner.Load = func(name string) (string, error) { return loadContract(".", name) }
	if r.path != "" {
		if err := r.close(); err != nil {
			return err
		}
		if r.ledger, err = openBooks(backendOptions(r.console), r.path); err != nil {
			return err
		}
		// The session begins at the present time, but not before the ledger's last entry. Hopper
		// counts time in microseconds.
		now := max(juno.Millis(time.Now().UnixMilli()), r.ledger.Head().Time)
		runner.Prelude, runner.Base, runner.Time = "", r.ledger.Contracts(), hopper.Time(now)*1000
		runner.Signer = func(name string) (hopper.Signer, error) { return r.signer(ctx, name) }
		// If the directory has exactly one client's key, that client signs. Otherwise nobody does
		// until the user says who.
		r.signs = "(as)"
		if name, err := r.ledger.Directory().Signer(); err == nil {
			r.signs = "(as $" + name + ")"
		}
	}
	if r.session, err = runner.Begin(); err != nil {
		return err
	}
	_, err = r.session.Try("begin", r.signs)
	return err
}

func (r *repl) close() error {
	if r.ledger == nil {
		return nil
	}
	l := r.ledger
	r.ledger = nil
	return l.Close()
}

// loadContract returns the text of a bundled contract or of a .hop file. A relative file name is
// resolved against folder.
func loadContract(folder, name string) (string, error) {
	if filepath.Ext(name) != ".hop" {
		return contracts.Text(name)
	}
	if !filepath.IsAbs(name) {
		name = filepath.Join(folder, name)
	}
	return readHopperFile(name)
}

// signer returns the newest valid key of a client of the ledger.
func (r *repl) signer(ctx context.Context, name string) (s hopper.Signer, err error) {
	rows, err := r.ledger.Query(ctx, juno.Query{
		Text: "SELECT public_key, role FROM keys WHERE subject = ? AND role <> 'node' AND " +
			"valid_to_index IS NULL ORDER BY valid_from_index DESC LIMIT 1",
		Args: juno.Args(juno.TextValue(name)),
	})
	if err != nil {
		return s, err
	}
	defer rows.Close()
	row, ok := rows.Next()
	if !ok {
		return s, errors.Join(rows.Err(), fmt.Errorf("the ledger has no client of that name; "+
			"SELECT subject FROM keys names them"))
	}
	key, err := juno.ParsePublicKey(row[0].Text)
	return hopper.Signer{
		Key: hopper.Key(key), Client: name, Operator: row[1].Text == juno.RoleOperator.String(),
	}, err
}

func (r *repl) prompt() string {
	if r.pending != "" {
		return "...> "
	}
	who := strings.Join(r.session.Signers(), "+")
	if who == "" {
		who = "nobody"
	}
	return who + "> "
}

// replWords returns the words that the REPL completes.
func replWords() []string {
	words := []string{":help", ":source", ":reset", ":save", ":send", ":quit"}
	for _, f := range append(hopper.Functions(), hopper.Forms()...) {
		words = append(words, f.Name)
	}
	return words
}

// answer handles one input, and reports whether the session continues.
func (r *repl) answer(ctx context.Context, text string) bool {
	if r.pending == "" && strings.HasPrefix(strings.TrimSpace(text), ":") {
		word, rest, _ := strings.Cut(strings.TrimSpace(text)[1:], " ")
		if word == "quit" || word == "q" {
			return false
		}
		if err := r.colon(ctx, word, strings.TrimSpace(rest)); err != nil {
			r.refuse(err)
		}
		return true
	}
	if r.pending == "" && forShell(text) {
		r.refuse(errors.New("here are programs only, in parentheses: SQL, and commands such as " +
			"Open and Post, are for juno shell"))
		return true
	}
	text = strings.TrimPrefix(r.pending+"\n"+text, "\n")
	r.pending = ""
	if hopper.Unclosed(text) > 0 {
		r.pending = text
		return true
	}
	r.try(text)
	return true
}

// forShell reports whether a text is not Hopper, but SQL or another input for juno shell.
func forShell(text string) bool {
	word, _, _ := strings.Cut(strings.ToUpper(strings.TrimSpace(text)), " ")
	return !strings.HasPrefix(word, "(") && juno.CommandLanguage(text) != juno.LanguageHopper ||
		slices.Contains([]string{"SELECT", "EXPLAIN", "WITH", "VALUES"}, word) ||
		strings.HasPrefix(word, `\`)
}

// refuse prints the error of an input, and counts it.
func (r *repl) refuse(err error) {
	r.refused++
	r.unknown = r.unknown || errors.Is(err, juno.ErrUnknown)
	fmt.Fprintln(r.console.Out, explained(err))
}

// colon runs a REPL command such as :save. word is its name, and rest its argument.
func (r *repl) colon(ctx context.Context, word, rest string) error {
	switch word {
	case "help", "h", "?":
		if rest != "" {
			return hopperDoc(ctx, r.console, []string{rest})
		}
		_, err := io.WriteString(r.console.Out, replHelp)
		return err
	case "source":
		text, err := r.session.Source(rest)
		if err == nil && text == "" {
			err = fmt.Errorf("there is no module %q; (load \"hold\") tries one of juno's",
				rest)
		}
		fmt.Fprintln(r.console.Out, text)
		return err
	case "reset":
		return r.begin(ctx)
	case "save":
		return r.save(rest)
	case "send":
		return r.send(ctx)
	}
	return fmt.Errorf("there is no :%s; :help says what there is", word)
}
