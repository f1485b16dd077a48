//go:build !linux

package serve

import "net"

// stopHandshakes needs the socket filters of Linux.
func stopHandshakes(net.Listener) {}
