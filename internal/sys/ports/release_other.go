//go:build !linux

package ports

import "net"

func release(l *net.TCPListener) error { return l.Close() }
