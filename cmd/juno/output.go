package main

import (
	"bufio"
	"errors"
	"io"
	"os"

	"juno/internal/cli"
)

// outputBufferBytes is the size of the write buffer. Rows are short, and a system call for each
// would be slow.
const outputBufferBytes = 1 << 20

// output is the destination of an export: a new file, an existing pipe or device, or standard
// output.
type output struct {
	*bufio.Writer
	// messages receives the subcommand's report, which must not be mixed with the data.
	messages io.Writer
	file     *os.File // nil for standard output
	fresh    bool     // a new file, which is removed if it is not complete
}

// createOutput opens the named output. "-" means standard output. So does another name of the same
// file, such as /dev/stdout, because opening it again would write from its first byte.
func createOutput(c cli.Console, name string) (*output, error) {
	there, err := os.Stat(name)
	if name == "-" || err == nil && isStream(c.Out, there) {
		return &output{Writer: bufio.NewWriterSize(c.Out, outputBufferBytes), messages: c.Err}, nil
	}
	o := &output{messages: c.Out}
	how := os.O_WRONLY
	switch {
	case err == nil && !there.Mode().IsRegular() && !there.IsDir():
		// The reader of the pipe or device may print to the same terminal.
		o.messages = c.Err
	default:
		how |= os.O_CREATE | os.O_EXCL
		o.fresh = true
	}
	if o.file, err = os.OpenFile(name, how, 0o600); err != nil {
		return nil, err
	}
	o.Writer = bufio.NewWriterSize(o.file, outputBufferBytes)
	return o, nil
}

// isPipeOrDevice reports whether a name stands for standard output, or for an existing pipe or
// device.
func isPipeOrDevice(c cli.Console, name string) bool {
	there, err := os.Stat(name)
	return name == "-" || err == nil && !there.IsDir() &&
		(!there.Mode().IsRegular() || isStream(c.Out, there))
}

// isStream reports whether stream writes to the given file.
func isStream(stream io.Writer, file os.FileInfo) bool {
	f := cli.File(stream)
	if f == nil {
		return false
	}
	info, err := f.Stat()
	return err == nil && os.SameFile(info, file)
}

// end closes the output. written is the error, if any, of writing to it. A new file is synced if
// end returns nil, and is removed otherwise.
func (o *output) end(written error) error {
	err := errors.Join(written, o.Flush())
	if o.file == nil {
		return err
	}
	if o.fresh {
		err = errors.Join(err, o.file.Sync())
	}
	if err = errors.Join(err, o.file.Close()); err != nil && o.fresh {
		err = errors.Join(err, os.Remove(o.file.Name()))
	}
	return err
}
