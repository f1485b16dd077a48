package cli

import (
	"errors"
	"fmt"
	"io"
	"os"
	"sync"
	"syscall"
)

// exitBrokenPipe is the exit code that a shell reports for a process that SIGPIPE ended.
const exitBrokenPipe ExitCode = 141

// checkedOutput is standard output that remembers its first failed write, so that no subcommand has
// to check what it prints.
type checkedOutput struct {
	to io.Writer

	mu  sync.Mutex
	err error
}

// Write implements io.Writer.
func (o *checkedOutput) Write(b []byte) (int, error) {
	n, err := o.to.Write(b)
	if err != nil {
		o.mu.Lock()
		defer o.mu.Unlock()
		if o.err == nil {
			o.err = err
		}
	}
	return n, err
}

// File returns the file that is written to, or nil if the destination is no file. Callers use it to
// ask, for example, whether the output is a terminal.
func (o *checkedOutput) File() *os.File { return File(o.to) }

// File returns the file behind a stream of a Console, or nil if there is none.
func File(stream io.Writer) *os.File {
	if o, ok := stream.(*checkedOutput); ok {
		return o.File()
	}
	file, _ := stream.(*os.File)
	return file
}

// OutputLost reports whether a write to a stream of a Console has failed, for another reason than
// that its reader has gone.
func OutputLost(stream io.Writer) bool { return failureOf(stream) != nil && !ReaderGone(stream) }

// ReaderGone reports whether a write to a stream of a Console has found its pipe closed.
func ReaderGone(stream io.Writer) bool { return errors.Is(failureOf(stream), syscall.EPIPE) }

func failureOf(stream io.Writer) error {
	o, ok := stream.(*checkedOutput)
	if !ok {
		return nil
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.err
}

// verdict returns the error that a subcommand ends with, given the one that it returned. path is
// the subcommand's full name.
//
// If a write has failed, verdict prints a message, unless the pipe was closed. It then returns an
// exit code in place of success, or of an error that has no other cause than that write. Any other
// error is returned as it is.
func (o *checkedOutput) verdict(returned error, path string, messages io.Writer) error {
	failed := failureOf(o)
	if failed == nil {
		return returned
	}
	code := ExitFailed
	if errors.Is(failed, syscall.EPIPE) {
		code = exitBrokenPipe // the reader has seen enough, and SIGPIPE is ignored
	} else {
		fmt.Fprintf(messages, "%s: cannot write standard output: %v; changes that were made are "+
			"not undone\n", path, failed)
	}
	if Code(returned) == ExitOK || onlyError(returned, failed) {
		return code
	}
	return returned
}

// onlyError reports whether err has no other cause than target.
func onlyError(err, target error) bool {
	if err == target {
		return true
	}
	switch err := err.(type) {
	case interface{ Unwrap() error }:
		return onlyError(err.Unwrap(), target)
	case interface{ Unwrap() []error }:
		for _, each := range err.Unwrap() {
			if !onlyError(each, target) {
				return false
			}
		}
		return true
	}
	return false
}
