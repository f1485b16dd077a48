// Package script runs files of contracts and their tests: commands in Hopper, and forms that say
// who signs, what time it is, and what has to come out.
//
//	(as $alice $bob)              who signs from here on: the client alice, with a key of its own
//	(at @2026-02-01)              the time; it begins with Runner.Time, or else 2026-01-01
//	(gas-limit 500000)
//	(expect e v)                  e gives v
//	(expect-error E-FUNDS e…)     e… ends with that error and changes nothing
//	(expect-diff e item…)         e writes just these items, in sorted order: "bal/alice/USD"
//	(expect-gas-below n e)
//	(begin) (rollback)            back to how the ledger was at begin
//	(account-status "bob" "frozen")     or "closed", or "open"
//	(account-ceiling "bob" "USD" 100)   or none
//	(load "other.hop")            runs the text that Runner.Load returns for that name
//
// Every other form is run as a command. Runner.ModulesOnly skips all forms of a file but module and
// load. Anywhere in the text, $name stands for the key of that name, and &sign(name "text") or
// (sign $name "text") stands for its signature over the text, in the form that check-signed
// expects. Signatures are always made with the name's test key, even if Runner.Signer gives the
// name another key.
//
// Unless Runner.Base is set, a file begins on a ledger that has a guard named "ops", which the test
// key of $ops satisfies. With Runner.Base, account-status and account-ceiling are errors. The
// prelude always runs before the file. [Runner] in script.go is the entry point.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
package script

import (
	"cmp"
	_ "embed"
	"fmt"
	"regexp"
	"strings"

	"juno"
	"juno/db/hopper"
)

// Prelude is the usual value of Runner.Prelude. It creates two currencies, USD and EUR, and
// accounts with some money for alice, bob and carol.
//
//go:embed prelude.hop
var Prelude string

// Failure is an expectation that was not met, or a command that failed unexpectedly.
type Failure struct {
	Pos     hopper.Pos // in the file
	Message string
}

// String returns "escrow.hop:12:1: …".
func (f Failure) String() string { return f.Pos.String() + ": " + f.Message }

// Runner runs files, one after the other, each on a ledger of its own.
type Runner struct {
	// Prelude is a script that runs before each file, to prepare the ledger.
	Prelude string
	// Load returns the text of the file that a (load …) form names.
	Load func(name string) (string, error)
	// Ran, if not nil, is called for each command that succeeds as expected, except those in the
	// prelude.
	Ran func(c *Command)
	// Base, if not nil, is the state that a file begins on, instead of an empty test ledger. It is
	// not modified.
	Base hopper.State
	// Signer, if not nil, returns the signer that $name stands for, instead of a test key.
	Signer func(name string) (hopper.Signer, error)
	// Time is the time at which a file begins. 0 means 2026-01-01.
	Time hopper.Time
	// ModulesOnly runs the forms that deploy modules or load files, and no others.
	ModulesOnly bool

	// Watch, if not nil, is called with every command and its outcome, before the changes are
	// applied to state.
	Watch func(state Memory, env *hopper.Env, text string, out *hopper.Outcome)

	interpreter *hopper.Interpreter
}

// Command is a command of a script that succeeded.
type Command struct {
	Form    *hopper.Form
	Text    string // as it would be sent to a ledger, with keys instead of names
	Signers []hopper.Signer
	*hopper.Outcome
	// Warning says why a new ledger would refuse the command, if it would.
	Warning string
}

// loadsMax limits the nesting of loaded files, which stops a file that loads itself.
const loadsMax = 16

// Run runs the text of a file and returns the failures of its tests. An error means that the text
// or the prelude is not a valid script, that the prelude has a failure, or that Load, Signer or
// Base has failed.
func (r *Runner) Run(name, text string) ([]Failure, error) {
	s, err := r.begin()
	if err != nil {
		return nil, err
	}
	err = s.file(name, text, 0)
	return s.failures, err
}

// begin starts a session, and runs the prelude in it.
func (r *Runner) begin() (*session, error) {
	if r.interpreter == nil {
		r.interpreter = hopper.New()
	}
	s := &session{
		Runner: r, state: Memory{}, env: hopper.Env{Time: cmp.Or(r.Time, start), Index: 1},
		keys: make(map[string]hopper.Key), signers: make(map[hopper.Key]hopper.Signer),
	}
	if r.Base == nil {
		ops, err := hopper.KeysGuard(1, keyOf("ops"))
		if err != nil {
			return nil, err
		}
		s.state[hopper.Item{Kind: hopper.ItemGuard, Name: "ops"}] = ops
	}
	if err := s.file("prelude", r.Prelude, 0); err != nil {
		return nil, err
	}
	if len(s.failures) > 0 {
		return nil, fmt.Errorf("the prelude does not run: %s", s.failures[0])
	}
	s.modulesOnly, s.prepared = r.ModulesOnly, true
	return s, nil
}

// start is the default of Runner.Time: 2026-01-01.
const start = hopper.Time(1767225600_000000)

// session is the state of a running script.
type session struct {
	*Runner
	state    Memory
	saved    []Memory                     // the states that (begin) saved, innermost last
	keys     map[string]hopper.Key        // the key that each $name stands for
	signers  map[hopper.Key]hopper.Signer // the signer that owns each of those keys
	env      hopper.Env
	name     string // the name of the running file
	text     string // its text, after expand
	depth    int    // the number of loads that led to it
	failures []Failure
	warning  string // about the last command

	modulesOnly bool
	prepared    bool // the prelude has finished
}

// file runs a text within the session.
func (s *session) file(name, text string, depth int) error {
	text, err := s.expand(name, text)
	if err != nil {
		return err
	}
	forms, err := hopper.ReadScript(name, text)
	if err != nil {
		return err
	}
	outerName, outerText, outerDepth := s.name, s.text, s.depth
	s.name, s.text, s.depth = name, text, depth
	for _, f := range forms {
		if err := s.form(f); err != nil {
			return err
		}
	}
	s.name, s.text, s.depth = outerName, outerText, outerDepth
	return nil
}

// fail notes a failure at a form.
func (s *session) fail(f *hopper.Form, format string, args ...any) {
	_, pos := s.place(f.Pos)
	s.failures = append(s.failures, Failure{Pos: pos, Message: fmt.Sprintf(format, args...)})
}

// advice replaces the hints of package hopper, which are about real ledgers, with hints for
// scripts.
var advice = map[juno.Code]string{
	juno.CodeAuth:       "(as $bob) says who signs from here on, (as $alice $bob) that both do",
	hopper.CodeNoModule: `(load "hold") brings a contract of juno's, (load "my.hop") a file`,
	hopper.CodeGas:      "(gas-limit 5000000) allows as much as there is",
}

// refused records the error of a command as a failure. The failure has the position of the error if
// that is in the running file, and otherwise the position of the form f.
func (s *session) refused(f *hopper.Form, e *hopper.Error) {
	if better := advice[e.Code]; better != "" {
		e.Advice = better
	}
	if e.Pos.Source != s.name {
		s.fail(f, "%s %s", e.Code, e.Explain())
		return
	}
	text := strings.TrimPrefix(e.Explain(), e.Pos.String()+": ")
	s.failures = append(s.failures, Failure{Pos: e.Pos, Message: string(e.Code) + " " + text})
}

// place returns the line of the running text that contains pos, and pos itself, both as they were
// before names were replaced by keys.
func (s *session) place(pos hopper.Pos) (line string, at hopper.Pos) {
	lines := strings.Split(s.text, "\n")
	line, pos.Column = s.written(lines[pos.Line-1], pos.Column)
	return line, pos
}

// form runs one top-level form: a script form of the package comment, or else a command.
func (s *session) form(f *hopper.Form) error {
	head, args := "", []*hopper.Form(nil)
	if len(f.List) > 0 {
		head, args = f.List[0].Name, f.List[1:]
	}
	if s.modulesOnly && head != "module" && head != "load" {
		return nil
	}
	least, ok := scriptForms[head]
	if ok && len(args) < least {
		return fmt.Errorf("%s: %s has %d arguments, want at least %d", f.Pos, head, len(args),
			least)
	}
	switch head {
	case "as", "at", "gas-limit":
		return s.set(head, f, args)
	case "account-status", "account-ceiling":
		return s.setTerms(head, f, args)
	case "begin":
		s.saved = append(s.saved, s.state.clone())
	case "rollback":
		if len(s.saved) == 0 {
			return fmt.Errorf("%s: nothing was begun", f.Pos)
		}
		last := len(s.saved) - 1
		s.state, s.saved = s.saved[last], s.saved[:last]
	case "load":
		return s.load(f, args[0])
	case "expect":
		return s.expect(f, args)
	case "expect-error":
		return s.expectError(f, args)
	case "expect-diff":
		return s.expectDiff(f, args)
	case "expect-gas-below":
		return s.expectGas(f, args)
	default:
		_, err := s.well(f, f)
		return err
	}
	return nil
}

// well runs a command that is expected to succeed. f is the script form that contains the command.
// If the command fails, well records a failure and returns a nil outcome.
func (s *session) well(f, command *hopper.Form) (*hopper.Outcome, error) {
	out, err := s.run(command.Pos, s.text[command.From:command.To])
	if err != nil {
		return nil, err
	}
	if out.Err != nil {
		s.refused(f, out.Err)
		return nil, nil
	}
	s.notifyRan(command, out)
	return out, nil
}

// notifyRan passes a successful command to Runner.Ran, unless it belongs to the prelude.
func (s *session) notifyRan(command *hopper.Form, out *hopper.Outcome) {
	if s.Ran != nil && s.prepared {
		text := s.text[command.From:command.To]
		s.Ran(&Command{
			Form: command, Text: text, Signers: s.env.Signers, Outcome: out, Warning: s.warning,
		})
	}
}

// scriptForms gives the minimum number of arguments of each script form.
var scriptForms = map[string]int{
	"as": 0, "at": 1, "gas-limit": 1, "begin": 0, "rollback": 0, "load": 1, "expect": 2,
	"expect-error": 2, "expect-diff": 1, "expect-gas-below": 2,
	"account-status": 2, "account-ceiling": 3,
}

// set runs (as …), (at …) and (gas-limit …), which set the environment of later commands.
func (s *session) set(head string, f *hopper.Form, args []*hopper.Form) error {
	ok := true
	switch head {
	case "as":
		s.env.Signers = nil
		for _, a := range args {
			k, is := a.Value.(hopper.Key)
			signer, known := s.signers[k]
			s.env.Signers = append(s.env.Signers, signer)
			ok = ok && is && known
		}
	case "at":
		s.env.Time, ok = args[0].Value.(hopper.Time)
	case "gas-limit":
		n, is := args[0].Value.(hopper.Int)
		s.env.Gas, ok = n.Int64()
		ok = ok && is && 0 < s.env.Gas && s.env.Gas <= hopper.GasMax
	}
	if !ok {
		return fmt.Errorf("%s: %s cannot be; want (as $alice), (at @2026-02-01) or (gas-limit N) "+
			"with N up to %d", f.Pos, f, hopper.GasMax)
	}
	return nil
}

// load runs the form f, which is (load name), in the same session.
func (s *session) load(f, name *hopper.Form) error {
	t, ok := name.Value.(hopper.Text)
	if !ok || s.Load == nil || s.depth == loadsMax {
		return fmt.Errorf("%s: want (load \"FILE\"), nested at most %d deep", f.Pos, loadsMax)
	}
	text, err := s.Load(string(t))
	if err != nil {
		return fmt.Errorf("%s: %w", f.Pos, err)
	}
	return s.file(string(t), text, s.depth+1)
}

// moduleName finds the name in a command that deploys a module.
var moduleName = regexp.MustCompile(`^\(module\s+([a-z0-9/-]+)\s`)

// run runs a command and applies its changes if it succeeds. pos is where the command begins in the
// file; an error's positions within the command are converted to positions in the file.
func (s *session) run(pos hopper.Pos, text string) (*hopper.Outcome, error) {
	out, err := s.exec(text)
	if err != nil {
		return nil, err
	}
	if s.Watch != nil {
		s.Watch(s.state, &s.env, text, out)
	}
	s.env.Index++
	if out.Err != nil {
		if deployed := moduleName.FindStringSubmatch(text); deployed != nil &&
			strings.HasPrefix(out.Err.Pos.Source, deployed[1]+"@") {
			// The source of the module is the command itself.
			out.Err.Pos.Source = hopper.CommandSource
		}
		move(&out.Err.Pos, pos)
		for i := range out.Err.Calls {
			move(&out.Err.Calls[i].At, pos)
		}
		if out.Err.Pos.Source == s.name {
			out.Err.Line, out.Err.Pos = s.place(out.Err.Pos)
		}
		return out, nil
	}
	s.state.Apply(out.Diff)
	return out, nil
}

// move turns a position in a command into one in the file that the command is a part of.
func move(p *hopper.Pos, start hopper.Pos) {
	if p.Source != hopper.CommandSource {
		return
	}
	if p.Line == 1 {
		p.Column += start.Column - 1
	}
	p.Source, p.Line = start.Source, p.Line+start.Line-1
}

// expect runs (expect a b).
func (s *session) expect(f *hopper.Form, args []*hopper.Form) error {
	if len(args) != 2 {
		return fmt.Errorf("%s: want (expect EXPRESSION VALUE)", f.Pos)
	}
	before := s.state.clone()
	// Turn (expect a b) into (= a b), padded to the same length so that positions stay valid.
	text := "(=     " + s.text[f.List[0].To:f.To]
	out, err := s.run(f.Pos, text)
	if err != nil {
		return err
	}
	if out.Err == nil && out.Value == hopper.Bool(true) {
		s.notifyRan(args[0], out)
		return nil
	}
	if out.Err != nil {
		s.refused(f, out.Err)
		return nil
	}
	// The values differ. Evaluate each by itself, from the state before the comparison, so that the
	// failure can show them. Then go on from the state that the comparison left.
	after := s.state
	s.state = before
	values := make([]string, 2)
	for i, a := range args {
		got, err := s.run(a.Pos, s.text[a.From:a.To])
		if err != nil {
			return err
		}
		if values[i] = "an error"; got.Err == nil {
			values[i] = hopper.Format(got.Value)
		}
	}
	s.state = after
	s.fail(f, "expected %s, got %s", values[1], values[0])
	return nil
}

// expectError runs (expect-error CODE e…). The forms after the code run as one command.
func (s *session) expectError(f *hopper.Form, args []*hopper.Form) error {
	want := juno.Code(args[0].Name)
	out, err := s.run(args[1].Pos, s.text[args[1].From:args[len(args)-1].To])
	switch {
	case err != nil:
		return err
	case out.Err == nil:
		s.fail(f, "expected %s, got %s", want, hopper.Format(out.Value))
	case out.Err.Code != want:
		s.fail(f, "expected %s, got %s %s", want, out.Err.Code, out.Err.Explain())
	}
	return nil
}

// expectDiff runs (expect-diff e item…). The items must be listed in the order of Outcome.Diff.
func (s *session) expectDiff(f *hopper.Form, args []*hopper.Form) error {
	out, err := s.well(f, args[0])
	if out == nil {
		return err
	}
	var want, got []string
	for _, a := range args[1:] {
		t, ok := a.Value.(hopper.Text)
		if !ok {
			return fmt.Errorf("%s: want an item such as \"bal/alice/USD\"", a.Pos)
		}
		want = append(want, string(t))
	}
	for _, c := range out.Diff {
		got = append(got, c.Item.String())
	}
	if strings.Join(want, "\n") != strings.Join(got, "\n") {
		s.fail(f, "expected changes of %q, got %q", want, got)
	}
	return nil
}

// expectGas runs (expect-gas-below n e).
func (s *session) expectGas(f *hopper.Form, args []*hopper.Form) error {
	n, ok := args[0].Value.(hopper.Int)
	most, fits := n.Int64()
	if !ok || !fits {
		return fmt.Errorf("%s: want (expect-gas-below N EXPRESSION)", f.Pos)
	}
	out, err := s.well(f, args[1])
	if out != nil && out.Gas >= most {
		s.fail(f, "expected less than %d gas, got %d", most, out.Gas)
	}
	return err
}
