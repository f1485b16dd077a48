package journal

import (
	"errors"

	"juno"
)

// CodeKeyReused refuses a group whose idempotency key was used for other content.
const CodeKeyReused juno.Code = "E-IDEMPOTENCY"

// KeyPrefix precedes an idempotency key where the state keeps it as a reference. No name has this
// byte, so keys and references never collide.
const KeyPrefix = "\x01"

// ErrKeyed refuses a key in a text that a front end is to sign for its callers: with it, one caller
// could use up or read the keys of another.
var ErrKeyed = errors.New("only the gateway sets the key of a Group: send an Idempotency-Key " +
	"header, or use ref")

// HasKey reports whether a text is a group with an idempotency key.
func HasKey(text string) bool {
	if juno.CommandLanguage(text) != juno.LanguageJournal {
		return false
	}
	var c Command
	return c.Parse(text) == nil && c.Key != ""
}

// WithKey returns a text as a group that has its meaning, and an idempotency key. A text that is no
// valid command is refused by the ledger as it would be without the key.
func WithKey(text, key string) string { return WithDigest(text, key, "") }

// WithDigest is WithKey with a Command.Digest, which may be empty.
func WithDigest(text, key, digest string) string {
	c := new(Command)
	if juno.CommandLanguage(text) != juno.LanguageJournal || c.Parse(text) != nil {
		c = &Command{Statements: []Statement{{Verb: Do, Text: text}}}
	}
	c.Group, c.Key, c.Digest = true, key, digest
	return c.String()
}

// AppendKeyContent appends what the key of the group stands for: its digest if it has one, else
// its content.
func (c *Command) AppendKeyContent(b []byte) []byte {
	if c.Digest != "" {
		return appendClause(b, "digest ", c.Digest)
	}
	return c.AppendContent(b)
}
