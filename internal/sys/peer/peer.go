// Package peer finds the system user at the other end of a TCP connection within one machine.
//
// Only Linux can tell. Its kernel finds a socket by its addresses in a hash table, so the cost does
// not depend on the number of open connections, as reading /proc/net/tcp would.
//
// [User] names a user only while a process has that end open. Call [Check] first, to learn whether
// the system can tell at all. Read peer_linux.go for the details.
package peer

import "errors"

// ErrUnknown says that no process of this machine has the other end of a connection open.
var ErrUnknown = errors.New("no process of this machine has the connection open")
