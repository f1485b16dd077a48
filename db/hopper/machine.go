package hopper

import (
	"fmt"

	"juno"
)

// Limits of one command. They are part of the language, so that a program has the same outcome on
// every node.
const (
	GasDefault   = 100_000   // some 340 transfers, or 30 signatures to check
	GasMax       = 5_000_000 // the most that a command may ask for
	memoryMax    = 16 << 20  // bytes of values and frames; only frames are ever released
	callsMax     = 256       // nested calls
	opsMax       = 10_000    // changes of the ledger, and events
	textBytesMax = 64 << 10  // of a Text or Bytes
	rangeMax     = 10_000    // the length of a list that range makes
)

// Env holds the inputs of a command other than its text and the state.
type Env struct {
	Signers []Signer // verified by the caller; the first one sent the command
	Time    Time     // the time of the log entry, or of a hold of deadlines
	Index   juno.Index
	Hash    juno.Hash // the hash of the command
	Data    string    // the memo: the part of the command before the mark ##CODE
	Args    map[string]Value
	Gas     int64 // the limit; 0 is GasDefault
	// AnyAmount also allows amounts that are not juno.Amount.Movable. It is set for ledgers whose
	// rules version is below juno.ContractsMovable.
	AnyAmount bool
	// Rules is the rules version of the ledger, and Limited says that the command has a scope,
	// which restricts the accounts that it may use. Exec returns an error if the State lacks the
	// methods that enforce them, which can happen when one State wraps another. If Rules is 0, the
	// methods of the State decide which rules apply.
	Rules   uint8
	Limited bool
}

// frame holds the variables of one call.
type frame struct {
	m     *machine
	up    *frame // the frame of the code around a lambda
	slots []Value
	kept  bool // a closure refers to the frame, and may outlive the call
	few   [4]Value
}

// frame allocates a frame with the given number of variables. The caller calls leave when the call
// returns.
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

// frameBytes is the memory that is counted for a frame in addition to its variables.
const frameBytes = 112

// leave releases the memory counted for the frame, unless a closure was made in it.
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
	policy   Policy       // nil before juno.RulesJournal
	terms    AccountTerms // nil before juno.RulesJournal
	payments PaymentRules // nil before juno.RulesAtomic
	limits   limits       // nil unless the command has a scope
	env      *Env
	gas      int64 // used
	limit    int64 // the most gas that the command may use
	memory   int64 // bytes counted against memoryMax
	loaded   int   // bytes of module sources loaded
	replaced int   // bytes of the rows that were overwritten or deleted
	calls    []Call
	few      [8]entry        // the first items accessed; most commands need no more
	seen     int             // the number of items accessed
	items    map[Item]*entry // the items that did not fit into few
	written  []*entry        // in the order of their first writes
	ops      []Op
	touched  map[string]bool    // the modules whose code, rows or vaults changed
	modules  map[string]*module // the modules loaded by this command
	stack    []Value            // the arguments of running natives and closures
	loader   *loader
	texts    map[string]string // sources by their names, for errors
	forms    [16]Form          // storage for the first forms of the command, reused by the next
}

// reset prepares the machine for another command. It keeps its buffers and maps, unless the last
// command made them large.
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

// stateError wraps an error of the State in a panic. It is not the program's fault, so Exec returns
// it as an error and without an outcome.
type stateError struct{ err error }

// fail ends the command by panicking with an *Error that lists the current calls.
func (m *machine) fail(pos Pos, code juno.Code, format string, args ...any) {
	e := failure(pos, code, format, args...)
	for i := len(m.calls) - 1; i >= 0; i-- {
		e.Calls = append(e.Calls, m.calls[i])
	}
	panic(e)
}

// charge uses up gas for work that is about to be done, and fails if the limit is exceeded.
func (m *machine) charge(pos Pos, gas int64) {
	if m.gas += gas; m.gas > m.limit {
		m.exhausted(pos)
	}
}

// exhausted fails with CodeGas. It is a separate function so that charge can be inlined.
func (m *machine) exhausted(pos Pos) {
	m.fail(pos, CodeGas, "the command needs more than its %d gas", m.limit)
}

// allocate charges for bytes that are about to be allocated.
func (m *machine) allocate(pos Pos, bytes int64) {
	m.charge(pos, bytes/32)
	m.hold(pos, bytes)
}

// hold counts bytes against the memory limit of the command.
func (m *machine) hold(pos Pos, bytes int64) {
	if m.memory += bytes; m.memory > memoryMax {
		m.fail(pos, CodeMemory, "the command needs more than %d MiB", memoryMax>>20)
	}
}

// enter pushes a call onto m.calls. The caller pops it when the function has returned.
func (m *machine) enter(pos Pos, function string) {
	if len(m.calls) == callsMax {
		m.fail(pos, CodeDepth, "more than %d calls within each other", callsMax)
	}
	m.calls = append(m.calls, Call{Function: function, At: pos})
}

// push evaluates arguments and appends them to m.stack. The caller truncates the stack to first
// when it is done with them.
func (m *machine) push(f *frame, runs []code) (first int) {
	first = len(m.stack)
	for _, run := range runs {
		v := run(f) // run may grow m.stack, so it must finish before the append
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

// Op is one operation that a command performed. Kind says which of the other fields are set.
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

// MovesMoney reports whether the operation has an amount. An operation without one has the zero
// Rat, whose denominator is 0; the amount zero has the denominator 1.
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

// did records an operation in the outcome.
func (m *machine) did(pos Pos, o Op) {
	if len(m.ops) == opsMax {
		m.fail(pos, CodeWrites, "more than %d operations", opsMax)
	}
	m.ops = append(m.ops, o)
}
