//go:build !linux

package serve

import "net"

// stopHandshakes does nothing here, because it needs the socket filters of Linux.
func stopHandshakes(net.Listener) {}
