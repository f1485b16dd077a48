package backend

import (
	"context"
	"sync/atomic"

	"juno"
	"juno/internal/keys/keyfile"
	"juno/internal/write/submit"
)

// KeyCheck returns the current key of a Signer, and an error if that key is no longer valid. For
// example, keys/bank.key may be rotated or revoked while a gateway runs.
type KeyCheck func() (juno.PrivateKey, error)

// NewKeyCheck returns the check of the key with which b signs as a client. It returns nil if b
// is not a Local, a Standby or a Remote.
func NewKeyCheck(b Backend, client string) (KeyCheck, error) {
	switch b := b.(type) {
	case *Local:
		return func() (juno.PrivateKey, error) {
			return b.Internal().ClientKey(client)
		}, nil
	case *Standby:
		key, err := b.dir.ClientKey(client)
		var known atomic.Pointer[juno.PrivateKey]
		known.Store(&key)
		return func() (juno.PrivateKey, error) { return b.clientKey(client, &known) }, err
	case *Remote:
		return func() (juno.PrivateKey, error) { return b.SigningKey() }, nil
	}
	return nil, nil
}

// clientKey is the KeyCheck of a standby. While the standby is passive it returns the key
// that is in the directory, with an error if the log has ended it. known is the key that was read
// last, because decrypting a file is slow. After a takeover the node's ledger supplies the key.
func (s *Standby) clientKey(
	client string, known *atomic.Pointer[juno.PrivateKey],
) (juno.PrivateKey, error) {
	o := s.current.Load()
	if o.prefix == nil {
		return o.Internal().ClientKey(client)
	}
	public, err := s.dir.ClientPublic(client)
	if r, _ := o.prefix.Keyring().Lookup(public.ID()); r.Until != 0 {
		err = submit.EndedKeyError{ID: r.ID, Name: client}
	}
	if err == nil && public != known.Load().Public() {
		var key juno.PrivateKey
		if key, err = s.dir.ClientKey(client); err == nil {
			known.Store(&key)
		}
	}
	return *known.Load(), err
}

// CheckKey returns why the key cannot be used now. If an SSH agent holds the key, it also asks that
// agent. A nil KeyCheck always passes.
func (c KeyCheck) CheckKey(context.Context) error {
	if c == nil {
		return nil
	}
	key, err := c()
	if err == nil && key.External() {
		return keyfile.CheckAgent(key.Public())
	}
	return err
}
