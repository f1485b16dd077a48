//go:build !unix

package socket

import "syscall"

// makePrivate does nothing: the socket gets the access rights of its directory, as the keys do.
func makePrivate(string, string, syscall.RawConn) error { return nil }

// checkPrivate accepts every socket, because these systems have no Unix file modes.
func checkPrivate(string) error { return nil }
