package caller

import "net"

// TokensHint tells a caller whom a server without tokens has refused how to get access.
const TokensHint = "Create a token with juno token NAME admin >> FILE, start the gateway with " +
	"--tokens FILE, and send that token."

// UserChecker is a connection whose listener admits only some users of the system.
type UserChecker interface {
	// CheckUser fails unless such a user has opened the other end of the connection.
	CheckUser() error
}

// CheckUser is how a port without tokens authenticates a connection. It admits a connection that is
// nil, or whose listener checks no users.
func CheckUser(conn net.Conn) error {
	if checker, ok := conn.(UserChecker); ok {
		return checker.CheckUser()
	}
	return nil
}
