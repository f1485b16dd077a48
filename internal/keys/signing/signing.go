// Package signing signs with the key of a client or an administrator, whose external signer may
// fail or never answer.
//
// The signing methods of package juno return no error. Call them inside [Do], and send or write
// nothing that they have signed if it fails. A key whose secret is in memory has no overhead here
// and never fails. A goroutine stays blocked in an external signer until that answers.
package signing

import (
	"bytes"
	"context"
	"crypto"
	"crypto/ed25519"
	"fmt"
	"io"
	"time"

	"juno"
)

// Timeout bounds one signature of an external signer. It leaves a person time to confirm.
const Timeout = 30 * time.Second

// Do is [juno.PrivateKey.Try] that gives up on a signature after Timeout, or when ctx ends. Its
// error wraps juno.ErrSigner.
func Do(ctx context.Context, key juno.PrivateKey, sign func(juno.PrivateKey)) (err error) {
	if key.External() {
		if key, err = juno.NewSignerKey(bounded{ctx, key}); err != nil {
			return err
		}
	}
	return key.Try(sign)
}

// CheckPayload refuses the payload of a command or a key change that ends with an all-zero
// signature. A failed signer leaves such a signature if its caller has ignored the error.
func CheckPayload(payload []byte) error {
	if bytes.HasSuffix(payload, make([]byte, juno.SignatureBytes)) {
		return fmt.Errorf("%w: the payload has no signature", juno.ErrSigner)
	}
	return nil
}

// bounded is a crypto.Signer that stops waiting for an external key.
type bounded struct {
	ctx context.Context
	key juno.PrivateKey
}

// Public implements crypto.Signer.
func (b bounded) Public() crypto.PublicKey {
	public := b.key.Public()
	return ed25519.PublicKey(public[:])
}

// Sign implements crypto.Signer.
func (b bounded) Sign(_ io.Reader, message []byte, _ crypto.SignerOpts) ([]byte, error) {
	if err := b.ctx.Err(); err != nil {
		return nil, err
	}
	var s juno.Signature
	done := make(chan error, 1)
	go func() { done <- b.key.Try(func(k juno.PrivateKey) { s = k.Sign(message) }) }()
	select {
	case err := <-done:
		return s[:], err
	case <-b.ctx.Done():
		return nil, fmt.Errorf("the signer has not answered: %w", b.ctx.Err())
	case <-time.After(Timeout):
		return nil, fmt.Errorf("the signer has not answered within %s", Timeout)
	}
}
