package state

import (
	"fmt"

	"juno"
)

// SignatureError reports an entry whose signature does not verify, or cannot be checked.
type SignatureError struct {
	Index juno.Index
	Err   error // wraps juno.ErrBadSignature, juno.ErrUnknownKey or juno.ErrMalformed
}

// Error names the entry and what is wrong with it.
func (e *SignatureError) Error() string { return fmt.Sprintf("entry %d: %v", e.Index, e.Err) }

// Unwrap returns the cause.
func (e *SignatureError) Unwrap() error { return e.Err }

// Verify checks the client signatures of commands and batch heads that are about to be appended. It
// checks them in one batch, which takes about 10 to 20 µs for each. It also knows the keys that
// these entries themselves introduce. Whether a key is valid at its entry is left to Append.
//
// The error is a *SignatureError. It names the first entry that is malformed or has an unknown key
// or, if there is none, the first with a bad signature.
func (p *Prefix) Verify(entries []juno.Entry) error {
	fresh := newKeys(entries)
	batch := juno.NewBatchVerifier(len(entries))
	var added []juno.Index
	var message []byte
	for i := range entries {
		e := &entries[i]
		envelope, signed, err := juno.ClientEnvelope(e)
		if err != nil {
			return &SignatureError{e.Index, err}
		}
		if !signed {
			continue
		}
		public, known := fresh[envelope.Key]
		if r, ok := p.ring.Lookup(envelope.Key); ok {
			public, known = r.Public, true
		}
		if !known {
			return &SignatureError{
				e.Index,
				fmt.Errorf("key %s: %w", envelope.Key, juno.ErrUnknownKey),
			}
		}
		message = juno.AppendSigningBytes(message[:0], envelope.Kind, p.ring.Cluster(),
			envelope.Body)
		batch.Add(public, message, envelope.Signature)
		added = append(added, e.Index)
	}
	for i, ok := range batch.Verify() {
		if !ok {
			return &SignatureError{added[i], juno.ErrBadSignature}
		}
	}
	return nil
}

// newKeys returns the keys that some entries introduce.
func newKeys(entries []juno.Entry) map[juno.KeyID]juno.PublicKey {
	keys := make(map[juno.KeyID]juno.PublicKey)
	for i := range entries {
		if entries[i].Type != juno.EntryKeyOp {
			continue
		}
		if o, err := juno.ParseKeyOp(entries[i].Payload); err == nil && o.Action != juno.KeyRevoke {
			keys[o.Public.ID()] = o.Public
		}
	}
	return keys
}
