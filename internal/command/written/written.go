// Package written keeps the fields of the rows of a juno.Write beside its Texts. A juno.Write is a
// parsed INSERT or CALL, with the text of one command for each row. It passes
// from the SQL parser to the front ends. It embeds [Rows], and so has the fields too, although
// package juno exports no name for them. Package command reads them, to avoid parsing the texts.
//
// The package is pure and imports no other package of the module, so that the root package can use
// it. For that reason the type parameter A stands for juno.Amount.
package written

import "errors"

// ErrNullKey refuses a row without the reference or id by which ON CONFLICT or RETURNING replayed
// would recognize it. NULL conflicts with nothing, so the row would be paid each time that the
// statement runs.
var ErrNullKey = errors.New("a row without a value here cannot be recognized, so a retry would " +
	"pay again")

// StateNullKey is the SQLSTATE of ErrNullKey, not_null_violation, and NullKeyHint is its remedy.
const (
	StateNullKey = "23502"
	NullKeyHint  = "give every row a value in that column; || gives NULL if one of its operands " +
		"is NULL"
)

// ErrNull refuses a NULL in a column that needs a value.
var ErrNull = errors.New("NULL where a value is wanted")

// StateOf returns the SQLSTATE for a row that cannot become a command: not_null_violation, or else
// invalid_parameter_value.
func StateOf(err error) string {
	if errors.Is(err, ErrNull) || errors.Is(err, ErrNullKey) {
		return StateNullKey
	}
	return "22023"
}

// CellBytesMax limits one value of a written row. Parsing a value such as a list of tags takes many
// times its length in memory, so a value that cannot fit into a command is refused unparsed. The
// limit is eight times the text of a command, which leaves space for escapes and blanks.
const CellBytesMax = 512 << 10

// Row is one row of an INSERT, checked, or the command of a CALL.
type Row[A any] struct {
	Source, Target string // set for a row of transfers
	Account, Side  string // set for a row of postings, and Account also for one of accounts
	Amount         A
	Currency       string
	Memo           string
	Reference      string
	Date           string // YYYY-MM-DD
	ID             string // payment_id
	Tagged         bool   // it has tags, which are only in Text

	// Text is the row's element of Texts, and Post says that it is a Post.
	Text string
	Post bool
	// Called is the *command.Parsed of a CALL. The only other field of such a row is Text.
	Called any
}

// Rows is what a juno.Write embeds.
type Rows[A any] struct {
	all      []Row[A]
	conflict string
	optional bool
}

func (r *Rows[A]) writtenRows() *[]Row[A] { return &r.all }

func (r *Rows[A]) conflictColumn() *string { return &r.conflict }

func (r *Rows[A]) optionalKeys() *bool { return &r.optional }

// OptionalKeys returns a pointer to whether a *juno.Write with ON CONFLICT accepts a row that has
// neither a reference nor an id.
func OptionalKeys(w interface{ optionalKeys() *bool }) *bool { return w.optionalKeys() }

// Conflict returns a pointer to the column that ON CONFLICT names in a *juno.Write. "" stands for
// any column.
func Conflict(w interface{ conflictColumn() *string }) *string { return w.conflictColumn() }

// Of returns the rows of a *juno.Write.
func Of[A any](w interface{ writtenRows() *[]Row[A] }) *[]Row[A] { return w.writtenRows() }
