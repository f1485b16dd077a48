package query

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
	"sync"

	"juno"
	"juno/internal/command/outcome"
)

// This file recognizes errors by their texts, which is right only for texts that come without a
// cause. There are two kinds, and tests pin both.
//
// A node sends an error as a text and a coarse code. Its frames have no field for a cause, and a
// client rejects a code that it does not know, so the nodes and clients of every release depend on
// these texts. The receiver recovers the cause once, and other code looks only at the cause.
//
// A refusal by the rules of the ledger is a code and a message. Logs, receipts and audit packages
// hold it, so its message is frozen, and it cannot be given a more exact code.

// pattern compiles an expression on first use, because most runs of a program need none.
func pattern(expression string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expression) })
}

// missingHistory is tried in order. The capture group of each pattern is MissingHistory.Last.
var missingHistory = []struct {
	message func() *regexp.Regexp
	kind    MissingKind
}{
	{pattern(`^entries 1 to (\d+) are not held here yet`), MissingEntriesYet},
	{pattern(`^(?:receipt of entry .*)?entries 1 to (\d+) are not held here`), MissingEntries},
	{pattern(`^the report needs entries(?: 1 to (\d+))?`), MissingForReport},
	{pattern(`^a receipt needs entry (\d+)`), MissingForReceipt},
	{pattern(`^there is no state at index ()`), MissingStateAtIndex},
	{pattern(`^there is no state at ()`), MissingStateAtTime},
}

// states maps the messages of errors that come without a SQLSTATE to their SQLSTATEs. Those are the
// errors of juno.CheckArgs and NotThereYet, and the refusals of a contract that a query has called.
// The list is tried in order.
var states = []struct {
	message func() *regexp.Regexp
	state   state
}{
	{pattern(`^\d+ arguments, at most`), "54023"},
	{pattern(`^arguments of more than`), "54000"},
	{pattern(`is not (a time|a date)$`), "22007"},
	{pattern(`is not an amount$`), "22P02"},
	{pattern(`(overflow|out of range)`), "22003"},
	{pattern(`division by zero`), "22012"},
	{pattern(`memory`), "53200"},
	{pattern(`^entry \d+ is not there`), stateArgument},
	{pattern(` (wants|takes) `), "42804"},
}

// RecoverCause sets the Cause of an error that was made from a bare text, and returns the error.
func RecoverCause(q *juno.QueryError) *juno.QueryError {
	for _, m := range missingHistory {
		if found := m.message().FindStringSubmatch(q.Message); found != nil {
			last, _ := strconv.ParseUint(found[1], 10, 63) // 0 if the message has no entry
			q.Cause = MissingHistory{m.kind, juno.Index(last)}
			return q
		}
	}
	if rest, ok := strings.CutPrefix(q.Message, refusalPrefix); ok {
		code, message, _ := strings.Cut(rest, ": ")
		q.Cause = refusal{juno.Code(code), message}
		return q
	}
	for _, s := range states {
		if q.Code == "" && s.message().MatchString(q.Message) {
			q.Cause = s.state
			break
		}
	}
	return q
}

var commandTooLong = pattern(`text of \d+ bytes, at most`)

// RecoverState returns the SQLSTATE of a node's error that is no error of a query, or "". Only the
// error of juno.Command.Check for a text beyond juno.CommandTextBytesMax has one.
func RecoverState(text string) string {
	if commandTooLong().MatchString(text) {
		return "54000"
	}
	return ""
}

// IsQueued reports whether a node's refusal of a reused request number is about a command that is
// only in the node's queue.
func IsQueued(text string) bool { return strings.HasSuffix(text, outcome.Queued) }

// Caution returns a warning about the advice in a refusal's message, or "". Front ends add it. The
// message itself cannot be changed, because receipts and audit packages hold the messages as they
// were released.
func Caution(code juno.Code, message string) string {
	switch {
	case code == juno.CodeAccount:
		return "check the name first; whoever opens an account owns it, so let another party " +
			"open its own"
	case code == juno.CodeFunds && strings.Contains(message, "an operator runs SetAccount"):
		return "fund the account first, or pay less; that setting lets the account's owner " +
			"create money, and pay it to anybody"
	case code == juno.CodeExcess && unknownSide().MatchString(message):
		return "check the account and the currency: the entry may never have had such a posting"
	}
	return ""
}

var (
	// unknownSide matches the refusal of an amount for which the entry has no debit or credit left.
	unknownSide = pattern(`" has no (debit|credit) of .* left$`)
	// A typed write, such as a call of a client library, sends its conditions on balances as
	// statements of a group. failedBound matches the refusal for a condition that does not hold,
	// and unreadBound the refusal for one whose balance cannot be read.
	failedBound = pattern(`^statement \d+ of the group: cmd:\d+:1: (expect\[\d+\]\.\w+: .*)`)
	// A long source line is shortened in the message, which can cut off the name of the condition.
	// The second capture group is therefore optional.
	unreadBound = pattern(`^statement \d+ of the group: cmd:\d+:14: (.*)\n +\d+ \| ` +
		`\(require \([<>]= \((?:balance|available) (?:.*?\) "(expect\[\d+\]\.\w+): )?`)
	// usedReference matches the refusal of a reference that an entry has. Its capture groups are
	// the text up to the end of the reference, and the entry.
	usedReference = pattern(`^((?:statement \d+ of the group: )?reference "(?:[^"\\]|\\.)*") ` +
		`was used by entry (\d+) for `)
	changedID = pattern(`^the payment (".*") has changed: it is not in the expected state$`)
)

// ChangedID returns the quoted payment id if a refusal says that a precondition on that id has
// failed.
func ChangedID(code juno.Code, message string) (quoted string, ok bool) {
	if code != juno.CodeConflict {
		return "", false
	}
	found := changedID().FindStringSubmatch(message)
	if found == nil {
		return "", false
	}
	return found[1], true
}

// UsedTwice follows a reference that two writes of one statement, transaction or batch have.
const UsedTwice = " is used twice: another row of this statement, transaction or batch has it"

// RestateUnapplied rewords a refusal that blames a reference on an entry from first on. first is
// the index at which a trial or a refused atomic batch begins, so that entry was never applied.
func RestateUnapplied(r *juno.Result, first juno.Index) {
	if r.Code != juno.CodeReference {
		return
	}
	if found := usedReference().FindStringSubmatch(r.Message); found != nil {
		if entry, err := strconv.ParseUint(found[2], 10, 64); err == nil && entry >= uint64(first) {
			r.Message = found[1] + UsedTwice
		}
	}
}

// Plain returns the message of a refusal without the parts that mislead the sender of a typed
// write, who has written no group and no program.
func Plain(code juno.Code, message string) string {
	switch code {
	case "E-REQUIRE":
		if found := failedBound().FindStringSubmatch(message); found != nil {
			return found[1]
		}
	case juno.CodeReference:
		const partlyNew = ", and other parts of the group are new or have no ref"
		if used, ok := strings.CutSuffix(message, partlyNew); ok {
			return used + ": it is already applied, but with other conditions or beside other " +
				"commands, and nothing is applied now"
		}
	case juno.CodeNoEntry:
		return strings.TrimSuffix(message,
			"; one from before rules version 5 is found only by its reference")
	}
	if found := unreadBound().FindStringSubmatch(message); found != nil {
		return cmp.Or(found[2], "a condition") + ": " + found[1]
	}
	return message
}

// WithCaution returns a Plain message followed by its Caution, for a front end that has no
// field for a hint.
func WithCaution(code juno.Code, message string) string {
	message = Plain(code, message)
	if caution := Caution(code, message); caution != "" {
		return message + " (" + caution + ")"
	}
	return message
}
