package bookfile

import (
	"errors"
	"slices"
	"strconv"
	"strings"
)

// Unknown is the value in an answer that nothing in the file suggests, as for a missing currency.
const Unknown = "?"

// RepeatableOptions are the options of answers whose values add up. The others replace their value.
var RepeatableOptions = []string{
	"balance-label", "payment-label", "skip", "skip-undated", "post-status", "skip-status",
}

// Ask makes a fault of a file an open question. See [Error.Answers] for answers, of which it leaves
// out the empty ones.
func Ask(err error, answers ...string) error {
	if fault, ok := errors.AsType[*Error](err); ok {
		fault.Answers = slices.DeleteFunc(answers, func(line string) bool { return line == "" })
	}
	return err
}

// askUndecided is Ask for a question whose answers are equally likely. See [Error.Undecided].
func askUndecided(err error, answers ...string) error {
	if fault, ok := errors.AsType[*Error](err); ok {
		fault.Undecided = true
	}
	return Ask(err, answers...)
}

// ruleAnswer returns the answer that adds a rule, or "" if there is no pattern for it.
func ruleAnswer(name, pattern string) string {
	if pattern == "" {
		return ""
	}
	return name + " " + pattern
}

// roleAnswer returns the answer that gives column i a role, or "" if only a list by position could.
func (f *File) roleAnswer(i int, to role) string {
	if f.options.positional() && i < len(f.options.columns) {
		columns := slices.Clone(f.options.columns)
		columns[i].role = to
		return "columns " + listOf(columns)
	}
	if name, ok := f.optionName(i); ok {
		return "columns " + f.options.columnsWith(name+"="+roleNames[to])
	}
	return ""
}

// signAnswers returns the answers that reverse every sign, and that confirm them.
func (f *File) signAnswers() []string {
	reverse, confirm := "negate true", "unmarked in"
	if f.options.negate {
		reverse, confirm = "negate false", "negate true\nunmarked in"
	}
	if f.recall != nil {
		// The reversal contradicts the stored reading, so it needs a new one.
		o := f.initial
		o.negation, o.unmarked = strconv.FormatBool(!o.negate), ""
		reverse = "new-reading true\n" + strings.Join(o.lines(), "\n")
	}
	return []string{reverse, confirm}
}

// signsRemedy returns signAnswers as advice.
func (f *File) signsRemedy() string {
	confirm := "--unmarked in if the signs are right"
	if f.options.negate {
		confirm = "--negate --unmarked in if the signs are right once --negate has reversed them"
	}
	return f.reversal() + " if every sign is reversed, or give " + confirm
}
