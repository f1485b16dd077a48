package submit

import (
	"fmt"
	"slices"

	"juno"
)

// CheckAtomic returns a *juno.RefusalError if that many commands, with that many bytes of text
// together, are too much for an atomic batch.
func CheckAtomic(commands, textBytes int) error {
	if commands <= juno.AtomicCommandsMax && textBytes <= juno.AtomicTextBytesMax {
		return nil
	}
	return &juno.RefusalError{Code: juno.CodeSize, Message: fmt.Sprintf(
		"an atomic batch holds at most %d commands and %d MiB of text",
		juno.AtomicCommandsMax, juno.AtomicTextBytesMax>>20)}
}

// CheckMode refuses texts that cannot be sent in a mode.
func CheckMode(texts []string, mode juno.Mode) error {
	if mode != juno.Atomic {
		return nil
	}
	size := 0
	for _, t := range texts {
		size += len(t)
	}
	return CheckAtomic(len(texts), size)
}

// Culprit returns the index of the command that caused the refusal of an atomic batch, or -1 if
// none of the outcomes is a refusal.
func Culprit(outcomes []juno.Outcome) int {
	// The other commands of the batch are refused with juno.CodeAtomic, unless they repeat an
	// earlier command under its idempotency key.
	refused := func(o juno.Outcome) bool { return o.Result.Status == juno.StatusRefused }
	own := func(o juno.Outcome) bool { return refused(o) && o.Result.Code != juno.CodeAtomic }
	if i := slices.IndexFunc(outcomes, own); i >= 0 {
		return i
	}
	return slices.IndexFunc(outcomes, refused)
}
