package transaction

import "strings"

// ModeSetting is the name of the setting whose value is a Mode.
const ModeSetting = "juno.transactions"

// Mode says whether the rows of a statement outside a block apply together.
type Mode string

const (
	// Strict is the default. A statement applies whole or not at all, and no write of a block
	// applies before its commit.
	Strict Mode = "strict"
	// Immediate sends each row by itself, so that a refused row does not stop the others. A block
	// could not undo such rows, and therefore refuses writes in this mode.
	Immediate Mode = "immediate"
)

// ParseMode reads the name of a mode. The empty text is Strict.
func ParseMode(text string) (Mode, error) {
	switch m := Mode(strings.ToLower(text)); m {
	case "":
		return Strict, nil
	case Strict, Immediate:
		return m, nil
	}
	return "", fail("22023", "%s %.40q: want strict, which is the default, or immediate",
		ModeSetting, text)
}

// ModeUsage is the help of the flag --transactions.
const ModeUsage = "`mode` of SQL writes: strict (default), or immediate for row by row"

// String implements flag.Value.
func (m *Mode) String() string { return string(*m) }

// Set implements flag.Value.
func (m *Mode) Set(text string) (err error) {
	*m, err = ParseMode(text)
	return err
}

// Isolation is an isolation level, as SHOW prints it.
type Isolation string

// The levels. As in PostgreSQL, ReadUncommitted behaves as ReadCommitted.
const (
	ReadUncommitted Isolation = "read uncommitted"
	ReadCommitted   Isolation = "read committed"
	RepeatableRead  Isolation = "repeatable read"
	Serializable    Isolation = "serializable"
)

// fixed reports whether a transaction of the level has one snapshot.
func (level Isolation) fixed() bool { return level == RepeatableRead || level == Serializable }

// ParseIsolation reads the name of a level.
func ParseIsolation(text string) (Isolation, error) {
	switch level := Isolation(strings.ToLower(text)); level {
	case ReadUncommitted, ReadCommitted, RepeatableRead, Serializable:
		return level, nil
	}
	return "", fail("22023", "isolation level %.40q: want read committed, repeatable read or "+
		"serializable", text)
}
