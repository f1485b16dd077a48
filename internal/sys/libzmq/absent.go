//go:build !libzmq

package libzmq

// Descriptors is how many file descriptors a connection takes.
const Descriptors = 1

// VersionSuffix returns what the program adds to its version: nothing without libzmq.
func VersionSuffix() string { return "" }
