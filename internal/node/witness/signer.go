package witness

import (
	"crypto/mldsa"
	"fmt"

	"juno"
	"juno/verify"
)

// signFunc signs a message with a witness's secret key.
type signFunc func(message []byte) ([]byte, error)

// newSigner derives a witness's keys from its seed.
func newSigner(
	name string, kind verify.NoteKind, seed [juno.SeedBytes]byte,
) (signFunc, *verify.NoteKey, error) {
	switch kind {
	case verify.NoteByWitness:
		secret := juno.NewPrivateKey(seed)
		key, err := verify.NewNoteKey(name, kind, secret.Public())
		return func(message []byte) ([]byte, error) {
			signature := secret.Sign(message)
			return signature[:], nil
		}, key, err
	case verify.NoteByWitnessMLDSA:
		secret, err := mldsa.NewPrivateKey(mldsa.MLDSA44(), seed[:])
		if err != nil {
			return nil, nil, err
		}
		key, err := verify.NewMLDSANoteKey(name, secret.PublicKey().Bytes())
		return func(message []byte) ([]byte, error) {
			return secret.Sign(nil, message, nil)
		}, key, err
	}
	return nil, nil, fmt.Errorf("signatures of type %d are not cosignatures", kind)
}
