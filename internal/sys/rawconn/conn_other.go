//go:build !linux

package rawconn

import "net"

// Wrap returns conn.
func Wrap(conn net.Conn) net.Conn { return conn }

// Listener returns l.
func Listener(l net.Listener) net.Listener { return l }

// Unwrap returns conn.
func Unwrap(conn net.Conn) net.Conn { return conn }
