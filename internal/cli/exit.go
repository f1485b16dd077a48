package cli

import (
	"context"
	"errors"
	"flag"
	"fmt"
)

// ExitCode is the exit code of a process, on which scripts can rely. When a subcommand returns one
// as its error, the process ends with that code and no further message.
type ExitCode int

// The exit codes.
const (
	ExitOK          ExitCode = 0
	ExitFailed      ExitCode = 1
	ExitUsage       ExitCode = 2   // invalid flags or arguments
	ExitVerify      ExitCode = 3   // a verification failed
	ExitUnknown     ExitCode = 4   // the outcome of a command is unknown
	ExitInterrupted ExitCode = 130 // ended by a signal; shells report SIGINT so
)

// Error implements error.
func (c ExitCode) Error() string { return fmt.Sprintf("exit code %d", int(c)) }

// Exit returns the error for a subcommand that has printed its own messages, or nil for code 0.
func Exit(code int) error {
	if code == int(ExitOK) {
		return nil
	}
	return ExitCode(code)
}

// usageError reports invalid flags or arguments.
type usageError struct{ text string }

func (e *usageError) Error() string { return e.text }

// Usagef returns an error for invalid flags or arguments. It ends the process with ExitUsage, and
// its message is followed by a line that names the subcommand's help.
func Usagef(format string, args ...any) error {
	return &usageError{fmt.Sprintf(format, args...)}
}

// isUsage reports whether an error comes from Usagef.
func isUsage(err error) bool { return errors.As(err, new(*usageError)) }

// Code returns the exit code for the error of a subcommand. unknown lists the errors that mean that
// the outcome of a command is unknown.
func Code(err error, unknown ...error) ExitCode {
	var code ExitCode
	switch {
	case err == nil, errors.Is(err, flag.ErrHelp):
		return ExitOK
	case errors.As(err, &code):
		return code
	case isUsage(err):
		return ExitUsage
	}
	for _, u := range unknown {
		if errors.Is(err, u) {
			return ExitUnknown
		}
	}
	if errors.Is(err, context.Canceled) {
		return ExitInterrupted
	}
	return ExitFailed
}
