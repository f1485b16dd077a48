package journal

import (
	"fmt"
	"strconv"
	"strings"
)

// Conditional reports whether the command has a precondition.
func (c *Command) Conditional() bool { return len(c.Expect) > 0 || c.Moves != "" }

// Sole returns the only statement of a command that is no group, or of a group that merely wraps
// one statement with a key or "expect moves". It returns nil for any other group.
func (c *Command) Sole() *Statement {
	wraps := (c.Key != "" || c.Moves != "") && c.Reference == "" && len(c.Expect) == 0
	if c.Group && (!wraps || len(c.Statements) != 1) {
		return nil
	}
	return &c.Statements[0]
}

const locatedFormat = "statement %d of the group: "

// Locate returns the refusal message of a group of several statements, given the message of its
// statement i, counted from 0.
func Locate(i int, message string) string { return fmt.Sprintf(locatedFormat, i+1) + message }

// Refused returns which statement of a refused group was refused, from 0, and its own message. ok
// is false if the group as a whole was refused, or has only one statement.
func Refused(message string) (i int, own string, ok bool) {
	before, after, _ := strings.Cut(locatedFormat, "%d")
	rest, located := strings.CutPrefix(message, before)
	number, own, found := strings.Cut(rest, after)
	n, err := strconv.ParseUint(number, 10, 31)
	if !located || !found || err != nil || n == 0 {
		return 0, message, false
	}
	return int(n) - 1, own, true
}

// AppendValue appends the value of statement i, counted from 0, to the value of a group of several
// statements. Each line begins with the statement's number, counted from 1, and a tab.
func AppendValue(b []byte, i int, value string) []byte {
	for line := range strings.Lines(value) {
		b = append(strconv.AppendInt(b, int64(i+1), 10), '\t')
		b = append(append(b, strings.TrimSuffix(line, "\n")...), '\n')
	}
	return b
}

// StatementValue is the value of one statement of a group.
type StatementValue struct {
	Statement int // from 0
	Value     string
}

// Values splits what AppendValue has built. It returns nil for any other text.
func Values(group string) (all []StatementValue) {
	for line := range strings.Lines(group) {
		number, rest, found := strings.Cut(line, "\t")
		n, err := strconv.ParseUint(number, 10, 31)
		if !found || err != nil || n == 0 {
			return nil
		}
		if i := int(n) - 1; len(all) == 0 || all[len(all)-1].Statement != i {
			all = append(all, StatementValue{Statement: i})
		}
		all[len(all)-1].Value += rest
	}
	return all
}
