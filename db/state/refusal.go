package state

import (
	"fmt"
	"unicode/utf8"

	"juno"
)

// These are the codes of refusals that this package defines itself. Others come from the packages
// juno, journal and hopper.
const (
	CodeUsed   juno.Code = "E-USED" // the request id was used before, or has left the window
	CodeDivide juno.Code = "E-DIV0" // (% n 0) as an argument of #transfer

	CodeSignature juno.Code = "E-SIG" // a cosigner's signature does not match the command
)

// Refusal is the reason for which a command does not apply. The parser returns it as an error, and
// execution turns it into a result.
type Refusal struct {
	Code    juno.Code
	Message string
}

// Error returns the code and the message.
func (r *Refusal) Error() string { return string(r.Code) + ": " + r.Message }

// Result returns the refusal as the result of a command.
func (r *Refusal) Result() juno.Result {
	return juno.Result{Status: juno.StatusRefused, Code: r.Code, Message: r.Message}
}

// messageBytesMax bounds the message of a refusal, which is stored with its command for ever. A
// message may quote the client's text three times, and that text can be 64 KiB of digits.
const messageBytesMax = 2048

// This fails to compile if a message could be too long for a result to be read back.
const _ = uint(juno.ResultTextBytesMax - messageBytesMax)

// refuse returns a refusal. It truncates a message that is too long, so the arguments may have any
// length.
func refuse(code juno.Code, format string, args ...any) *Refusal {
	message := fmt.Sprintf(format, args...)
	if len(message) > messageBytesMax {
		const mark = "…"
		end := messageBytesMax - len(mark)
		for !utf8.RuneStart(message[end]) {
			end--
		}
		message = message[:end] + mark
	}
	return &Refusal{Code: code, Message: message}
}
