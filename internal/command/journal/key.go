package journal

import "juno"

// CodeKeyReused refuses a group whose idempotency key was used for other content.
const CodeKeyReused juno.Code = "E-IDEMPOTENCY"

// KeyPrefix precedes an idempotency key where the state keeps it as a reference. No name has this
// byte, so keys and references never collide.
const KeyPrefix = "\x01"

// WithKey returns the command as a group with an idempotency key, and a Digest that may be empty.
func (c Command) WithKey(key, digest string) *Command {
	c.Group, c.Key, c.Digest = true, key, digest
	return &c
}

// AppendKeyContent appends what the key of the group stands for: its digest if it has one, else
// its content.
func (c *Command) AppendKeyContent(b []byte) []byte {
	if c.Digest != "" {
		return appendClause(b, "digest ", c.Digest)
	}
	return c.AppendContent(b)
}
