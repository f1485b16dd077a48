package transaction

import "strings"

// ModeSetting is the name of the setting whose value is a Mode.
const ModeSetting = "juno.transactions"

// Mode says when writes are sent to the ledger.
type Mode string

const (
	// Atomic is the default. It is like Strict, except for the rules of implicit blocks (see
	// Session.Joins and reference.go) and in these cases:
	//
	//   - A statement whose RETURNING names status or error_code is normally sent row by row.
	//   - A write that returns a position in the log is normally sent at once, if nothing is
	//     buffered.
	//   - Outside a block, each row normally has its own request number, and a statement that is
	//     too large for one atomic batch may be sent in parts.
	Atomic Mode = "atomic"
	// Strict buffers every write of a block, and applies a statement whole or not at all.
	Strict Mode = "strict"
	// Immediate sends every write at once, normally row by row.
	Immediate Mode = "immediate"
)

// ParseMode reads the name of a mode. The empty text is Atomic.
func ParseMode(text string) (Mode, error) {
	switch m := Mode(strings.ToLower(text)); m {
	case "":
		return Atomic, nil
	case Atomic, Strict, Immediate:
		return m, nil
	}
	return "", fail("22023", "%s %.40q: want atomic, strict or immediate", ModeSetting, text)
}

// ModeUsage is the help of the flag --transactions.
const ModeUsage = "`mode` of SQL transactions: atomic (default), strict or immediate"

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
