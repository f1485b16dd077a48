package types

import (
	"cmp"
	"strings"
	"time"
)

// Env holds what functions may know of their statement.
type Env struct {
	Profile *Profile
	// ExactQuotients makes a quotient without a finite decimal form a fraction, as the profile or
	// the settings ask.
	ExactQuotients bool
	Zone           *time.Location
	// DateOrder is times.DMY or times.YMD if a date such as 01/03/26 does not begin with the month.
	DateOrder string
	// Now returns the time of the transaction. It is nil while the resolver reads literals, because
	// the resulting plan may be run again later: see ErrNeedsClock.
	Now func() time.Time
	// StatementTime returns the time of the statement. If it is nil, Now is used instead.
	StatementTime func() time.Time
	// Codec returns the codec of a type, or nil.
	Codec func(Type) *Codec
	// Budget may be nil.
	Budget Budget
	// Warnings collects warnings. It is nil if nobody takes them.
	Warnings *Warnings
	// Session is the session of the PostgreSQL server, for the functions that have the flag
	// ReadsCatalog.
	Session any
}

// ErrNeedsClock is the error of a literal such as 'today' while Env.Now is nil. The resolver then
// leaves it to be read at run time. Functions that need the session, or must warn, return it for
// the same purpose.
var ErrNeedsClock error = Errorf(FeatureNotSupported, "the current time is not known here")

// Budget limits the time and memory of a statement.
type Budget interface {
	// Work counts steps of some nanoseconds each. It returns an error if the statement must end.
	Work(steps int) error
	// Borrow takes memory until the current call returns.
	Borrow(bytes int) error
	// Keep takes memory for the life of the current aggregate state or iterator. A negative number
	// gives it back.
	Keep(bytes int) error
}

// Work is Budget.Work. A function whose cost grows faster than its arguments must call it.
func (e *Env) Work(steps int) error {
	if e.Budget == nil {
		return nil
	}
	return e.Budget.Work(steps)
}

// Borrow is Budget.Borrow.
func (e *Env) Borrow(bytes int) error {
	if e.Budget == nil {
		return nil
	}
	return e.Budget.Borrow(bytes)
}

// Keep is Budget.Keep.
func (e *Env) Keep(bytes int) error {
	if e.Budget == nil {
		return nil
	}
	return e.Budget.Keep(bytes)
}

// Reserve checks and counts the length of a text. A function must call it before it builds a text
// that may be much longer than its arguments.
func (e *Env) Reserve(bytes int) error {
	if bytes > TextBytesMax || bytes < 0 {
		return Errorf("54000", "a value is longer than %d MiB", TextBytesMax>>20)
	}
	return e.Borrow(bytes)
}

// Input reads the text form of a value.
func (e *Env) Input(t Type, text string) (Value, error) {
	c := e.Codec(t)
	if c == nil || c.Input == nil {
		return Value{}, Unsupported("input of type %s", t)
	}
	return c.Input(e, text, Modifier{})
}

// Output returns the text form of a value that is not NULL.
func (e *Env) Output(t Type, v Value) (string, error) {
	c := e.Codec(t)
	if c == nil || c.Output == nil {
		return "", Unsupported("output of type %s", t)
	}
	return c.Output(e, v)
}

// Compare orders two values of one type, with NULL last.
func (e *Env) Compare(t Type, a, b Value) int {
	switch {
	case a.IsNull() != b.IsNull():
		// Null is the lowest class, so the reversed comparison puts it last.
		return cmp.Compare(b.Class, a.Class)
	case a.Class != b.Class:
		return cmp.Compare(a.Class, b.Class)
	case a.Class == Integer:
		return cmp.Compare(a.Int, b.Int)
	case a.Class == Float:
		return cmp.Compare(a.Float, b.Float)
	}
	if c := e.Codec(t); c != nil && c.Compare != nil && a.Class == String {
		return c.Compare(e, a.Text, b.Text)
	}
	return strings.Compare(a.Text, b.Text)
}

// Call is one call site of a function in a statement, during one execution.
type Call struct {
	*Env
	Args   []Type // the actual types, which are no pseudo-types
	Result Type
	// Cache is for the function's own use, such as its last compiled pattern. Texts in it must be
	// copies.
	Cache any
}
