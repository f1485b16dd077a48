package backend

import (
	"context"
	"fmt"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/keys/keyfile"
	"juno/internal/sys/optional"
)

// keyLookupWithin keeps a ledger that is busy with queries from delaying a probe.
const keyLookupWithin = 500 * time.Millisecond

// KeyCheck watches the key of a Signer, such as keys/bank.key in an SSH agent that may stop.
type KeyCheck struct {
	key juno.PrivateKey
	// local is nil for a cluster. Its nodes disconnect a key that has ended, which Report shows.
	local Queried
}

var _ optional.KeyChecker = KeyCheck{}

// NewKeyCheck returns the check of the key with which b signs as a client.
func NewKeyCheck(b Backend, client string) (c KeyCheck, err error) {
	var dir *datadir.Directory
	switch b := b.(type) {
	case *Local:
		c.local, dir = b, b.Directory()
	case *Standby:
		c.local, dir = b, b.dir
	case *Remote:
		dir, err = datadir.Open(b.Path)
	}
	if dir != nil {
		c.key, err = dir.ClientKey(client)
	}
	return c, err
}

// CheckKey implements optional.KeyChecker.
func (c KeyCheck) CheckKey(ctx context.Context) error {
	if c.key.External() {
		if err := keyfile.CheckAgent(c.key.Public()); err != nil {
			return err
		}
	}
	if c.local == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, keyLookupWithin)
	defer cancel()
	id := c.key.Public().ID()
	ended, err := OneInteger(ctx, c.local, juno.Query{
		Text: "SELECT count(valid_to_index) FROM keys WHERE key_id = ?",
		Args: juno.Args(juno.TextValue(id.String())),
	})
	// A failed query says nothing about the key.
	if err == nil && ended > 0 {
		return fmt.Errorf("key %s was rotated or revoked", id)
	}
	return nil
}
