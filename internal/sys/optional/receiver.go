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
