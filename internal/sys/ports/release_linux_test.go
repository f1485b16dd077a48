package ports

import (
	"net"
	"net/netip"
	"testing"
)

func TestReleaseDespiteAFork(t *testing.T) {
	address, err := Free(1)
	if err != nil {
		t.Fatal(err)
	}
	port := int(netip.MustParseAddrPort(address).Port())
	l, err := listen(port)
	if err != nil {
		t.Fatal(err)
	}
	child, err := l.(*net.TCPListener).File() // a copy of the descriptor, as after a fork
	if err != nil {
		t.Fatal(err)
	}
	defer child.Close()
	if err := release(l.(*net.TCPListener)); err != nil || !allFree(port, 1) {
		t.Errorf("port %d is not free after its release: %v", port, err)
	}
}
