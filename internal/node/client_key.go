package node

import (
	"errors"

	"juno"
	"juno/datadir"
	"juno/internal/write/submit"
)

// currentKey returns the key with which the client signs. If that key is no longer valid, another
// program may have rotated it, so a valid key of the same client from the directory replaces it. If
// the key has ended and there is no replacement, currentKey returns it with an error. None of this
// applies if the application has supplied the key, or if the node runs in another process.
func (c *Client) currentKey() (juno.PrivateKey, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	// A client whose node runs in another process cannot look keys up, and a key that the
	// application has supplied is never replaced.
	if c.elsewhere != nil || c.ownKey || c.isValid(c.key.Public()) {
		return c.key, nil
	}
	var unreadable error
	// A rotation stores the new key in a second file, and later renames that file to the client's
	// key file. The second file is read first, so that a rename between the two reads hides
	// nothing.
	dir := c.ledger.dir
	for _, file := range []struct {
		public func(string) (juno.PublicKey, error)
		key    func(string) (juno.PrivateKey, error)
	}{{dir.NextPublic, dir.NextKey}, {dir.ClientPublic, dir.ClientKey}} {
		if public, err := file.public(c.name); err != nil || !c.isValid(public) {
			continue
		}
		key, err := file.key(c.name)
		if err == nil {
			c.key = key
			return key, nil
		}
		if !errors.Is(err, datadir.ErrNoKey) {
			unreadable = err
		}
	}
	id := c.key.Public().ID()
	// A key that the node does not know has not ended: the node may not have its enrolment yet.
	if r, _ := c.ledger.node.Key(id); r.Until == 0 {
		return c.key, nil
	}
	return c.key, errors.Join(submit.EndedKeyError{ID: id, Name: c.name}, unreadable)
}

// isValid reports whether the node knows key as a key of this client that has not ended.
func (c *Client) isValid(key juno.PublicKey) bool {
	r, known := c.ledger.node.Key(key.ID())
	return known && r.Until == 0 && r.Subject == c.name
}

// currentPublic adapts currentKey to submit.Rekeying. It ignores the error, because the ledger
// refuses a key that has ended anyway. It also ignores the argument, which says that a command has
// just been refused: if currentKey may replace the key, it asks the node at every call.
func (c *Client) currentPublic(bool) juno.PublicKey {
	key, _ := c.currentKey()
	return key.Public()
}

// ClientKey returns the key with which a client signs now, and an error if it has ended.
func (i internals) ClientKey(name string) (juno.PrivateKey, error) {
	c, err := i.l.Client(name)
	if err != nil {
		return juno.PrivateKey{}, err
	}
	return c.currentKey()
}
