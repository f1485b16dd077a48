package socket

import (
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
)

// addressBytesMax is the longest address that Linux, macOS and Windows all take.
const addressBytesMax = 103

// withAddress calls use with an address of a directory's socket. The address is the socket's path
// if that is usable. If the path is too long, or would name an abstract socket, the address leads
// to the same file by another name, which is valid only during the call.
func withAddress(dir string, use func(address string) error) error {
	path := filepath.Join(dir, Name)
	var err error
	if len(path) <= addressBytesMax && !strings.HasPrefix(path, "@") { // @: an abstract socket
		err = use(path)
	} else if _, absent := os.Stat(descriptors); absent == nil {
		err = byDescriptor(dir, use)
	} else {
		err = byLink(dir, use)
	}
	if op, ok := errors.AsType[*net.OpError](err); ok {
		return fmt.Errorf("%s: %w", path, op.Err) // without the address, which may be a detour
	}
	return err
}

// descriptors is where Linux has a name for each open file.
const descriptors = "/proc/self/fd"

// byDescriptor opens the directory, and reaches it by its name under /proc/self/fd.
func byDescriptor(dir string, use func(address string) error) error {
	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	defer d.Close()
	return use(fmt.Sprintf("%s/%d/%s", descriptors, d.Fd(), Name))
}

// byLink reaches the directory by a symbolic link among the temporary files.
func byLink(dir string, use func(address string) error) error {
	target, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	private, err := os.MkdirTemp("", "juno")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(private) }() // it holds only the link
	address := filepath.Join(private, "d", Name)
	if len(address) > addressBytesMax {
		return fmt.Errorf("%s is too long for a socket: use a shorter path or TMPDIR", dir)
	}
	if err := os.Symlink(target, filepath.Dir(address)); err != nil {
		return fmt.Errorf("%s is too long for a socket: use a shorter path: %w", dir, err)
	}
	return use(address)
}
