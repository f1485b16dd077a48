package types

// Family is one package's part of the list of types and functions.
type Family struct {
	Codecs     []*Codec
	Casts      []*Cast
	Signatures []*Signature
}

// Codec implements a type. None of its functions is called with NULL.
type Codec struct {
	Type Type
	// Input reads PostgreSQL's text form. m is the modifier of a cast of a literal, which only an
	// interval needs here; the caller applies Modify afterwards.
	Input func(e *Env, text string, m Modifier) (Value, error)
	// Output returns PostgreSQL's text form.
	Output func(e *Env, v Value) (string, error)
	// Modify applies the modifier of an explicit cast, as in numeric(5,2); nil: the type has none.
	Modify func(e *Env, v Value, m Modifier) (Value, error)
	// Compare orders two values of class String; nil: the order of the storage class is right. It
	// is a total order even on malformed input, and uses only e.Codec.
	Compare func(e *Env, a, b string) int
	// Unordered says that the type has neither equality nor order, as json.
	Unordered bool
}

// Modifier is what follows the name of a type, such as (5,2) in numeric(5,2).
type Modifier struct {
	Args   []int
	Fields string // of an interval, in lower case: "year", "minute to second"
}

// Context says where a cast applies. Each context includes those before it.
type Context uint8

// The contexts.
const (
	Implicit Context = iota + 1
	Loose            // implicit only with Profile.LooseTypes, and after all else has failed
	Explicit         // also PostgreSQL's assignment casts
)

// Cast converts between two types. Some explicit casts need no entry: a cast to a string type that
// is the codec's Output, a cast from one that is its Input, and casts between arrays.
type Cast struct {
	From, To Type
	Context  Context
	// Only limits the cast to one profile, where it hides a cast between the same types that is not
	// limited. nil means both profiles.
	Only    *Profile
	Convert Scalar // nil: the representation is the same
}

// Scalar computes one value. The texts of args are valid only until it returns; the result may
// share their memory.
type Scalar func(c *Call, args []Value) (Value, error)

// Signature is one overload of a function or operator. It has exactly one implementation: Scalar,
// Aggregate, Rows, Native or Refused. The comparison operators, CASE, COALESCE, NULLIF, GREATEST
// and LEAST have no signatures: they work on every ordered type.
//
// Operators are named by their symbol; LIKE is "~~" and ILIKE "~~*". Other syntax is named as in
// PostgreSQL's catalog: extract, timezone, substring, position, btrim, overlay, like_escape and
// similar_to_escape.
type Signature struct {
	Name     string
	Args     []Type
	Variadic bool // the last of Args occurs once or more
	Result   Type
	// Only limits the signature to one profile, in which it hides all unmarked signatures of its
	// name that take as many arguments.
	Only *Profile

	Scalar Scalar
	// Aggregate returns a new state. For an ordered-set aggregate, Direct is the number of
	// arguments before WITHIN GROUP, and the state receives its rows in the requested order.
	Aggregate func() Aggregator
	Direct    int
	// Rows is a set-returning function. It has Columns if its Result is Record.
	Rows    func(c *Call, args []Value) (Iterator, error)
	Columns []Column
	// Native is the name of a function that the executor itself implements, and Role says what kind
	// of function it is.
	Native string
	Role   Role
	// Refused is the hint for an overload that PostgreSQL has and Juno does not. It is listed so
	// that a call does not resolve to another overload.
	Refused string

	Flags Flags
	// Usage and Doc describe the function to users, on one of the signatures of its name:
	// "round(x [, places])" and one line on what it returns.
	Usage, Doc string
}

// Role says how a native function is called.
type Role uint8

// The roles.
const (
	ScalarRole Role = iota
	AggregateRole
	WindowRole
)

// Flags are properties of a signature.
type Flags uint16

// The flags.
const (
	// TakesNull calls the implementation with NULL arguments. Otherwise a NULL argument makes the
	// result NULL, or the set empty, and an aggregate skips the row. A Native function may get NULL
	// without this flag.
	TakesNull Flags = 1 << iota
	// Volatile functions may return another value each time, and on each node.
	Volatile
	// KeepsCurrency says that the result is in the currency of the arguments that have one.
	KeepsCurrency
	// OneCurrency aggregates refuse amounts in different currencies, or warn of them if the
	// currencies are not certain.
	OneCurrency
	// ReadsCatalog functions need Env.Session, which only the PostgreSQL port has.
	ReadsCatalog
	// ReadsLedger functions need the ledger.
	ReadsLedger
	// HasEffects says that a Volatile function does something besides returning a value, as
	// set_config does. The executor aims to run its calls when and as often as PostgreSQL does.
	HasEffects
)

// Column is a column of a set-returning function.
type Column struct {
	Name string
	Type Type
}

// Iterator returns the next row, which is valid until the next call, or nil at the end.
type Iterator func() ([]Value, error)

// Aggregator is the state of an aggregate. It may keep the values of its arguments, though not the
// slice of them, if it counts their memory with Call.Keep.
type Aggregator interface {
	// Step adds a row.
	Step(c *Call, args []Value) error
	// Result returns the value so far. More steps may follow.
	Result(c *Call) (Value, error)
}

// Inverter is an Aggregator that can remove the oldest row of a moving window frame. For other
// aggregators the executor keeps the frame and begins again.
type Inverter interface {
	// Inverse removes a row.
	Inverse(c *Call, args []Value) error
}
