package optional

import "juno"

// CheckpointReceiver is a snapshot.Receiver that wants checkpoint certificates.
type CheckpointReceiver interface {
	// Checkpoint comes at any time before the entry of the certificate, which is not verified.
	Checkpoint(k *juno.CheckpointCertificate)
}

// ShowCheckpoint passes a certificate to a snapshot.Receiver, if that wants it.
func ShowCheckpoint(receiver any, k *juno.CheckpointCertificate) {
	if r, ok := receiver.(CheckpointReceiver); ok {
		r.Checkpoint(k)
	}
}

// ContinuingReceiver is a snapshot.Receiver that has a history already. A source may leave out
// earlier entries, but shows its newest commit certificate in any case.
type ContinuingReceiver interface {
	// After returns the last entry of that history.
	After() juno.Pos
}

// After returns the last entry that a snapshot.Receiver has already, or zero.
func After(receiver any) juno.Pos {
	if r, ok := receiver.(ContinuingReceiver); ok {
		return r.After()
	}
	return juno.Pos{}
}
