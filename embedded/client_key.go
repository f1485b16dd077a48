package embedded

import (
	"errors"

	"juno"
	"juno/datadir"
	"juno/internal/command/submit"
)

// currentKey returns the key that signs. If that has ended, a valid key of the same client in the
// directory takes its place: another program has rotated it. The error says that there is none.
func (c *Client) currentKey() (juno.PrivateKey, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.elsewhere != nil || c.ownKey || c.isValid(c.key.Public()) {
		return c.key, nil
	}
	var unreadable error
	// The next key comes first, because it may be renamed to the other file at any moment.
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
	if r, _ := c.ledger.node.Key(id); r.Until == 0 { // the node may lack its enrolment yet
		return c.key, nil
	}
	return c.key, errors.Join(submit.EndedKeyError{ID: id, Name: c.name}, unreadable)
}

func (c *Client) isValid(key juno.PublicKey) bool {
	r, known := c.ledger.node.Key(key.ID())
	return known && r.Until == 0 && r.Subject == c.name
}

// currentPublic is currentKey for submit.Rekeying. The ledger refuses a key that has ended.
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
