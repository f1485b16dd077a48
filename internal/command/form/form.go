// Package form says where the signature of an encoded command is, without decoding it.
//
// The form is the second byte of the encoding, which the comment of juno.Command describes in full.
// Code that looks at every entry of a log uses it to find the few commands that may have cosigners,
// which are signers other than the sender. The package is pure. It does not check that a payload is
// a valid command.
package form

// The forms.
const (
	Signed  = 0 // the signature is the last 64 bytes of the command
	Batched = 1 // the preceding BatchHead signs all commands of the batch
	Several = 2 // the signatures of all signers follow the command
)

// Is reports whether the payload of a command has a form.
func Is(payload []byte, form byte) bool {
	const at = 1 // after the version
	return len(payload) > at && payload[at] == form
}
