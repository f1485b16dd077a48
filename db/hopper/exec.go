package hopper

import (
	"errors"

	"juno/db/hopper/hoplite"
)

// Outcome is the result of a command. Err is nil if the command ran to its end; otherwise the
// command has no effect, and Value, Ops and Diff are empty.
type Outcome struct {
	Err   *Error
	Gas   int64 // the gas used
	Value Value // the value of the last form that is not a (use …)
	Ops   []Op
	Diff  []Change // sorted by item
}

// Interpreter runs commands. It caches compiled modules, which does not affect outcomes: two
// interpreters give equal outcomes for equal states and commands. It is not safe for concurrent
// use.
type Interpreter struct {
	loader *loader
	idle   *machine // the machine of the last command, kept to reuse its memory
}

// New returns an interpreter.
func New() *Interpreter {
	l := &loader{
		natives: declareNatives(builtIns()), payments: declareNatives(paymentFunctions),
		pending: declareNatives(pendingFunctions), compiled: make(map[string]*module),
	}
	return &Interpreter{loader: l}
}

// Exec runs the text of a command against a state, which it does not change: the caller applies the
// Diff of the outcome. An error of the program is returned in Outcome.Err. The error result is for
// a state that fails or does not match env (see Env.Rules), and then there is no outcome.
func (x *Interpreter) Exec(state State, env *Env, text string) (*Outcome, error) {
	return x.exec(state, env, text, (*machine).command)
}

// ExecHoplite is Exec for a program in Hoplite, the language of Juno's 2016 prototype, which
// package hoplite implements. All its transfers are in the given currency. It uses one gas for each
// step, and at least one. If the ledger refuses a transfer, the gas is instead what the transfers
// have cost up to then.
func (x *Interpreter) ExecHoplite(
	state State, env *Env, text, currency string,
) (*Outcome, error) {
	return x.exec(state, env, text, func(m *machine, text string) Value {
		return m.hoplite(text, currency)
	})
}

// Satisfied reports whether the signers in env satisfy the guard g.
func (x *Interpreter) Satisfied(state State, env *Env, g *Guard) (bool, error) {
	out, err := x.TestGuard(state, env, g)
	return err == nil && out.Value == Bool(true), err
}

// TestGuard is Satisfied with the gas that the test used, and the error that ended it, if any.
func (x *Interpreter) TestGuard(state State, env *Env, g *Guard) (*Outcome, error) {
	return x.exec(state, env, "", func(m *machine, _ string) Value {
		return Bool(m.satisfied(start, g, context{}, 0))
	})
}

// exec calls run with a machine for the text, and returns the outcome. Errors leave run as panics,
// which exec recovers.
func (x *Interpreter) exec(
	state State, env *Env, text string, run func(*machine, string) Value,
) (out *Outcome, err error) {
	m := x.machine(state, env, text)
	defer func() {
		if p := recover(); p != nil {
			out, err = m.ended(p)
		}
		x.idle = m
	}()
	if err := m.bind(); err != nil {
		return nil, err
	}
	value := run(m, text)
	m.conserves(start)
	return &Outcome{Gas: m.gas, Value: value, Ops: m.ops, Diff: m.diff()}, nil
}

// machine returns a machine that is ready to run a command. It takes the idle machine away until
// the command has ended, because the State may run nested commands in this interpreter.
func (x *Interpreter) machine(state State, env *Env, text string) *machine {
	m := x.idle
	if x.idle = nil; m == nil {
		m = &machine{}
	}
	m.reset()
	m.state, m.env, m.loader, m.limit = state, env, x.loader, env.Gas
	if m.limit == 0 {
		m.limit = GasDefault
	}
	m.texts[CommandSource] = text
	return m
}

// start is the position of the beginning of a command, for errors that have no better position.
var start = Pos{Source: CommandSource, Line: 1, Column: 1}

// ended converts p, the value that a command panicked with, into the results of Exec.
func (m *machine) ended(p any) (*Outcome, error) {
	out := &Outcome{Gas: min(m.gas, m.limit)}
	defer func() {
		if out.Err != nil {
			out.Err.Line = lineOf(m.texts[out.Err.Pos.Source], out.Err.Pos)
			m.advise(out.Err)
		}
	}()
	switch p := p.(type) {
	case stateError:
		return nil, p.err
	case *Error:
		out.Err = p
	case error:
		if !errors.As(p, &out.Err) {
			out.Err = failure(start, CodeInternal, "%v", p)
		}
	default:
		out.Err = failure(start, CodeInternal, "%v", p)
	}
	return out, nil
}

// CommandSource names the text of the command in positions.
const CommandSource = "cmd"

// command parses and runs the forms of a text, and returns the value of the last one that is not a
// (use …). It then checks the invariants of the modules that the command changed.
func (m *machine) command(text string) (value Value) {
	forms, err := readInto(m.forms[:], CommandSource, text)
	if err != nil {
		panic(err)
	}
	m.charge(start, int64(len(text))/16)
	deploys := false
	for _, f := range forms {
		m.charge(f.Pos, 2*int64(f.count()))
		deploys = deploys || f.head() == "module"
	}
	if len(text) > CommandBytesMax && !deploys {
		m.fail(start, CodeSize, "a command of %d bytes, at most %d", len(text), CommandBytesMax)
	}
	if len(forms) == 0 {
		m.fail(start, CodeSyntax, "there is nothing in the command")
	}
	value = Unit{}
	for _, f := range forms {
		switch f.head() {
		case "module":
			m.deploy(f, text[f.From:f.To])
			value = Unit{}
		case "use":
			// A command needs no (use …) to call a module. The form only checks that the module
			// exists, and has or blesses the given hash if there is one.
			m.pinned(f)
		default:
			value = m.run(f, nil)
		}
	}
	m.holds(start)
	return value
}

// hoplite runs a program in the language of the prototype. Its transfers follow the same rules as
// all other transfers.
func (m *machine) hoplite(text, currency string) Value {
	// Package hoplite limits the steps itself, and their number replaces m.gas below. So the
	// command's own limit must not stop the transfers.
	m.limit = GasMax
	steps, err := hoplite.Run(text, func(t hoplite.Transfer) error {
		amount, in := ratOf(t.Amount), context{}
		// Before juno.RulesAtomic both accounts must exist, and that is checked before anything
		// else. Under later rules transfer decides, and may create them.
		if m.payments == nil {
			m.account(start, t.Source)
			m.payee(start, t.Target)
		}
		m.transfer(start, in, t.Source, t.Target, currency, amount)
		m.did(start, Op{
			Kind: OpTransfer, Account: t.Source, Target: t.Target, Currency: currency,
			Amount: amount,
			Name:   t.Label,
		})
		return nil
	})
	m.gas = max(1, int64(steps))
	if refusal := (*hoplite.Error)(nil); errors.As(err, &refusal) {
		m.fail(start, refusal.Code, "%s", refusal.Message)
	}
	return Unit{}
}

// count returns how many forms a form has, itself included.
func (f *Form) count() int {
	n := 1
	for _, part := range f.List {
		n += part.count()
	}
	return n
}
