package api

import (
	"juno"
	"juno/internal/write/typed"
)

// Command is an argument of Apply, ApplyAll, ApplyEach and DryRun. The functions that return one
// correspond to the clients' methods. If their arguments are invalid, the call that gets the
// command returns the error and sends nothing.
type Command struct{ write typed.Write }

// Text returns the text that is signed, or the *juno.RefusalError of invalid arguments.
func (c Command) Text() (string, error) {
	if err := c.write.Err(); err != nil {
		return "", err
	}
	return c.write.Command().Text, nil
}

// MarshalText returns the result of Text, so a command is a string in JSON.
func (c Command) MarshalText() ([]byte, error) {
	text, err := c.Text()
	return []byte(text), err
}

// UnmarshalText reads a command as the function Text does, and returns the error of an invalid one.
func (c *Command) UnmarshalText(text []byte) error {
	*c = Text(string(text))
	return c.write.Err()
}

// Post posts a journal entry.
func Post(entry juno.JournalEntry) Command {
	return Command{typed.Post(entry).RequireReference(entry.NoReference)}
}

// PostPending reserves the money of an entry.
func PostPending(entry juno.JournalEntry, hold juno.Hold) Command {
	return Command{typed.PostPending(entry, hold).RequireDeadline(hold.NoDeadline)}
}

// CapturePart posts the part of a pending entry that the amendment gives as an amount or as
// postings. With neither, the command is invalid.
func CapturePart(reference string, a juno.Amendment) Command {
	if !hasPart(&a) {
		return Command{invalid("amount: a part has an amount or postings; " +
			"CaptureAll takes the whole entry")}
	}
	return Command{typed.Capture(reference, a).RequireReference(a.NoReference)}
}

// CaptureAll posts all that is left of a pending entry. If the amendment has an amount or postings,
// the command is invalid.
func CaptureAll(reference string, a juno.Amendment) Command {
	if hasPart(&a) {
		return Command{invalid("amount: CaptureAll takes no part: use CapturePart")}
	}
	return Command{typed.Capture(reference, a).RequireReference(a.NoReference)}
}

func invalid(message string) typed.Write {
	return typed.Failed(&juno.RefusalError{Code: juno.CodeSyntax, Message: message})
}

// hasPart reports whether an amendment names a part of the entry. An empty list of postings counts,
// if it is not nil.
func hasPart(a *juno.Amendment) bool {
	return a.Postings != nil || a.Currency != "" || a.Amount.Sign() != 0
}

// Adjust changes the amount or the deadline of a pending entry.
func Adjust(reference string, a juno.Amendment) Command {
	return Command{typed.Adjust(reference, a)}
}

// Void releases all that is left of a pending entry.
func Void(reference string, a juno.Amendment) Command { return Command{typed.Void(reference, a)} }

// Refund reverses a part of an entry.
func Refund(entry string, a juno.Amendment) Command {
	return Command{typed.Refund(entry, a).RequireReference(a.NoReference)}
}

// RefundAll reverses all that is left of an entry.
func RefundAll(entry string, a juno.Amendment) Command { return Command{typed.RefundAll(entry, a)} }

// Tag sets a tag of a journal entry or a pending entry.
func Tag(reference, key, value string, a juno.Amendment) Command {
	return Command{typed.Tag(reference, key, value, a)}
}

// OpenAccount creates an account, which takes only the given currencies if there are any.
func OpenAccount(name string, settings juno.AccountSettings, currencies ...string) Command {
	return Command{typed.OpenAccount(name, settings, currencies...)}
}

// SetAccount changes an account. Currencies are as for SetCurrencies.
func SetAccount(name string, settings juno.AccountSettings, currencies ...string) Command {
	return Command{typed.SetAccount(name, settings, currencies...)}
}

// Call is a command with parameters, written as after CALL in SQL.
func Call(text string, args ...juno.Value) Command { return Command{typed.Call(text, args)} }

// Text is a command of any language, exactly as it is written. To put values into a command, use
// Call, which never reads them as syntax.
func Text(text string) Command { return Command{typed.Text(text)} }
