//go:build !linux

package peer

import (
	"errors"
	"net"
)

var errSystem = errors.New("only Linux reports the user of a connection")

// Check fails, because User does not work on this system.
func Check() error { return errSystem }

// User fails on this system.
func User(net.Conn) (int, error) { return -1, errSystem }
