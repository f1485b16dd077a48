package juno

import (
	"bytes"
	"crypto"
	"errors"
	"fmt"
)

// ErrSigner is wrapped by the error of an external signer that failed, refused to sign or returned
// an invalid signature. What was to be signed has not been sent, so the call can be repeated.
var ErrSigner = errors.New("signing failed")

// externalKey is a key whose secret is held by a crypto.Signer.
type externalKey struct {
	public PublicKey
	sign   func(message []byte) (Signature, error)
}

// NewSignerKey returns a key that signs through an Ed25519 signer, such as an HSM, a KMS or an SSH
// agent. The signer must be safe for concurrent use. It is given the whole message, no source of
// randomness and crypto.Hash(0), and each signature that it returns is verified.
//
// Such a key serves clients and administrators, not nodes. Packages client and embedded report its
// failures as errors that wrap [ErrSigner]; code that calls a signing method itself uses
// [PrivateKey.Try].
func NewSignerKey(signer crypto.Signer) (PrivateKey, error) {
	if signer == nil {
		return PrivateKey{}, errors.New("external signer is nil")
	}
	public, err := ed25519Public(signer.Public())
	if err != nil {
		return PrivateKey{}, fmt.Errorf("external signer: %w", err)
	}
	sign := func(message []byte) (Signature, error) {
		s, err := signWith(signer, public, message)
		if err != nil && !errors.Is(err, ErrSigner) {
			err = fmt.Errorf("%w with key %s: %w", ErrSigner, public.ID(), err)
		}
		return s, err
	}
	return PrivateKey{external: &externalKey{public, sign}}, nil
}

// signWith returns a verified signature, or the zero signature and an error.
func signWith(signer crypto.Signer, public PublicKey, message []byte) (s Signature, err error) {
	defer func() { // signing may run in a goroutine where the application cannot recover
		if r := recover(); r != nil {
			s, err = Signature{}, fmt.Errorf("the signer panicked: %v", r)
		}
	}()
	b, err := signer.Sign(nil, bytes.Clone(message), crypto.Hash(0))
	if err != nil {
		return Signature{}, err
	}
	if len(b) != SignatureBytes || !VerifySignature(public, message, Signature(b)) {
		return Signature{}, errors.New("the signer returned an invalid signature")
	}
	return Signature(b), nil
}

// External reports whether the key signs through an external signer, and so has no seed.
func (k PrivateKey) External() bool { return k.external != nil }

// Try calls sign with a copy of the key, and returns the first failure of that copy's external
// signer, which is not asked again afterwards. After an error, discard what sign has signed. The
// copy is for one goroutine and for this call only. A key with a seed never fails.
//
//	err := admin.Try(func(k juno.PrivateKey) { change.Approve(k, cluster) })
func (k PrivateKey) Try(sign func(PrivateKey)) error {
	if k.external == nil {
		sign(k)
		return nil
	}
	var failure error
	sign(PrivateKey{external: &externalKey{k.external.public, func(m []byte) (Signature, error) {
		var s Signature
		if failure == nil {
			s, failure = k.external.sign(m)
		}
		return s, failure
	}}})
	return failure
}
