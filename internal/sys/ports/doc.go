// Package ports helps to run several nodes on one machine, in the demo, in benchmarks and in tests.
// It finds free ports, and divides the processors.
//
// A port is tested by listening on it for a moment. It is not reserved, so the node should listen
// soon. Letting the system choose would be simpler. But the system chooses from the ephemeral ports
// that it also gives to outgoing connections, and in a cluster whose nodes all connect to each
// other, such a port is soon taken.
package ports
