package hopper

import (
	"fmt"

	"juno"
)

// Limits of a run. All of them are part of the language: a program ends in the same way everywhere.
const (
	GasDefault   = 100_000   // some 340 transfers, or 30 signatures to check
	GasMax       = 5_000_000 // that a command may ask for
	memoryMax    = 16 << 20  // bytes of values and variables; those of values are never given back
	callsMax     = 256       // functions that have not returned
	opsMax       = 10_000    // changes of the ledger, and events
	textBytesMax = 64 << 10  // of a Text or Bytes
	rangeMax     = 10_000    // numbers of one range
)

// Env is what a program may know besides the state.
type Env struct {
	Signers []Signer // checked; the first one sent the command
	Time    Time     // of the entry
	Index   juno.Index
	Hash    juno.Hash // of the command
	Data    string    // what stood before ##CODE
	Args    map[string]Value
	Gas     int64 // the limit; 0 is GasDefault
	// AnyAmount is whether also amounts move that are not juno.Amount.Movable: in ledgers that are
	// older than the rule.
	AnyAmount bool
	// Rules is the rules version of the ledger, and Limited says that the command has a scope. A
	// State that does not enforce them, such as a wrapper that hides methods, is an error. With
	// Rules 0 the State decides.
	Rules   uint8
	Limited bool
}

// frame holds the variables of one call.
type frame struct {
	m     *machine
	up    *frame // of the code around a lambda
	slots []Value
	kept  bool // a lambda has seen it, and may use it when the call has ended
	few   [4]Value
}

// frame makes the frame of a call that has so many variables. The caller leaves it in the end.
func (m *machine) frame(pos Pos, up *frame, slots int) *frame {
	m.charge(pos, int64(slots)/4)
	m.hold(pos, frameBytes+16*int64(slots))
	f := &frame{m: m, up: up}
	if slots <= len(f.few) {
		f.slots = f.few[:slots]
	} else {
		f.slots = make([]Value, slots)
	}
	return f
}

// frameBytes is what a frame needs beside its variables.
const frameBytes = 112

// leave gives back the memory of a frame.
func (f *frame) leave() {
	if !f.kept {
		f.m.memory -= frameBytes + 16*int64(len(f.slots))
	}
}

// code is an expression, ready to run.
type code func(*frame) Value

// machine runs one command.
type machine struct {
	state    State
	policy   policy       // nil before juno.RulesJournal
	terms    accountTerms // likewise
	payments paymentRules // nil before juno.RulesAtomic
	limits   limits       // nil unless the command has a scope
	env      *Env
	gas      int64 // used
	limit    int64
	memory   int64
	loaded   int // bytes of modules
	replaced int // bytes of the rows that were overwritten or deleted
	calls    []Call
	few      [8]entry        // the first items, which for most commands are all
	seen     int             // how many items there are
	items    map[Item]*entry // those behind the first
	written  []*entry        // in the order of their first writes
	ops      []Op
	touched  map[string]bool    // modules of which rows or vaults changed
	modules  map[string]*module // that were looked up
	stack    []Value            // arguments of the native functions that run
	loader   *loader
	texts    map[string]string // sources by their names, for errors
	forms    [16]Form          // the first of the command; nothing keeps them when it has ended
}

// reset makes a machine as good as new. It keeps the memory of what commands need, but not that of
// a command that needed much.
func (m *machine) reset() {
	const itemsMax, stackMax = 64, 1024
	if m.items == nil || m.seen > itemsMax || cap(m.stack) > stackMax {
		*m = machine{
			items: make(map[Item]*entry), modules: make(map[string]*module),
			touched: make(map[string]bool), texts: make(map[string]string),
		}
		return
	}
	clear(m.few[:min(m.seen, len(m.few))])
	clear(m.touched)
	clear(m.items)
	clear(m.modules)
	clear(m.texts)
	clear(m.written)
	clear(m.stack[:cap(m.stack)])
	m.written, m.stack, m.calls, m.ops = m.written[:0], m.stack[:0], m.calls[:0], nil
	m.gas, m.memory, m.loaded, m.replaced, m.seen = 0, 0, 0, 0, 0
}

// stateError is an error of the state: no fault of the program, so no outcome either.
type stateError struct{ err error }

// fail ends the command.
func (m *machine) fail(pos Pos, code juno.Code, format string, args ...any) {
	e := failure(pos, code, format, args...)
	for i := len(m.calls) - 1; i >= 0; i-- {
		e.Calls = append(e.Calls, m.calls[i])
	}
	panic(e)
}

// charge takes gas for what is about to be done.
func (m *machine) charge(pos Pos, gas int64) {
	if m.gas += gas; m.gas > m.limit {
		m.exhausted(pos)
	}
}

// exhausted stands apart from charge, which is small enough to be a part of those who call it.
func (m *machine) exhausted(pos Pos) {
	m.fail(pos, CodeGas, "the command needs more than its %d gas", m.limit)
}

// allocate charges for bytes that are about to be allocated.
func (m *machine) allocate(pos Pos, bytes int64) {
	m.charge(pos, bytes/32)
	m.hold(pos, bytes)
}

// hold notes bytes that are in use until the command ends.
func (m *machine) hold(pos Pos, bytes int64) {
	if m.memory += bytes; m.memory > memoryMax {
		m.fail(pos, CodeMemory, "the command needs more than %d MiB", memoryMax>>20)
	}
}

// enter notes a call. The caller takes it off the list when the function has returned.
func (m *machine) enter(pos Pos, function string) {
	if len(m.calls) == callsMax {
		m.fail(pos, CodeDepth, "more than %d calls within each other", callsMax)
	}
	m.calls = append(m.calls, Call{Function: function, At: pos})
}

// push evaluates arguments and puts them on the stack. The caller takes off all from first on.
func (m *machine) push(f *frame, runs []code) (first int) {
	first = len(m.stack)
	for _, run := range runs {
		v := run(f) // which may use the stack above
		m.stack = append(m.stack, v)
	}
	return first
}

// apply calls a function value.
func (m *machine) apply(pos Pos, c *closure, args ...Value) Value {
	m.charge(pos, 6)
	m.enter(pos, "a lambda")
	f := m.frame(pos, c.up, c.slots)
	copy(f.slots, args)
	v := c.body(f)
	f.leave()
	m.calls = m.calls[:len(m.calls)-1]
	return v
}

// OpKind says what an operation did.
type OpKind string

// The operations. Account, Currency and Amount are set where they apply.
const (
	OpTransfer OpKind = "transfer" // from Account to Target
	OpDebit    OpKind = "debit"
	OpCredit   OpKind = "credit"
	OpMint     OpKind = "mint"
	OpBurn     OpKind = "burn"
	OpAccount  OpKind = "account" // Account was made
	OpRotate   OpKind = "rotate"  // Account has another guard
	OpGuard    OpKind = "guard"   // the guard Name was set
	OpCurrency OpKind = "currency"
	OpPut      OpKind = "put"    // the row Item
	OpDelete   OpKind = "del"    // the row Item
	OpEvent    OpKind = "event"  // Name with Value
	OpDeploy   OpKind = "deploy" // module Name in version Version
)

// Op is one thing that a command did, in its order.
type Op struct {
	Kind     OpKind
	Account  string
	Target   string
	Currency string
	Amount   Rat
	Name     string
	Item     Item
	Value    Value
	Version  int
}

// MovesMoney reports whether the operation has an amount.
func (o *Op) MovesMoney() bool { return o.Amount.large != nil || o.Amount.den != 0 }

// String returns the operation on one line.
func (o Op) String() string {
	switch {
	case o.Target != "":
		return fmt.Sprintf("%s %s -> %s %s %s", o.Kind, o.Account, o.Target, o.Amount.decimal(),
			o.Currency)
	case o.MovesMoney():
		return fmt.Sprintf("%s %s%s %s", o.Kind, spaced(o.Account), o.Amount.decimal(), o.Currency)
	}
	what := o.Account + o.Name
	switch o.Kind {
	case OpPut, OpDelete:
		what = o.Item.String()
	case OpCurrency:
		what = o.Currency
	case OpDeploy:
		what = sourceName(o.Name, o.Version)
	}
	if o.Value != nil {
		what += " " + Format(o.Value)
	}
	return string(o.Kind) + " " + what
}

func spaced(s string) string {
	if s != "" {
		s += " "
	}
	return s
}

func (m *machine) did(pos Pos, o Op) {
	if len(m.ops) == opsMax {
		m.fail(pos, CodeWrites, "more than %d operations", opsMax)
	}
	m.ops = append(m.ops, o)
}
